import type { Row, Span } from '../text/row.ts'
import { span } from '../text/row.ts'
import type { Typesetter } from '../text/typesetter.ts'
import { FAINT, type Look } from '../theme/theme.ts'
import { COARSE_FILLS, FILLS } from './area-chart.tsx'
import { asciiOf, BARS } from './ascii-strokes.ts'
import type { Charts } from './load-charts.ts'
import { DOTS_PER_ROW, toDots, type ValueAxis } from './value-axis.ts'

/** The numbers of one thing over time. */
export type Curve = {
  /** One for each column, oldest first. `null` where nothing is known. */
  readonly values: readonly (number | null)[]
  readonly look: Look
  /** `area`: filled up to the values. `bars`: nothing is drawn for 0. Omitted: a line. */
  readonly shape?: 'area' | 'bars'
  /** Stands in the row of each value instead of a line, so that the curve differs without colours too. */
  readonly sign?: string
}

type Stroke = ReturnType<Charts['drawLines']>[number][number]

/** `isFill`: inside an area, where the guide of a mark can cover it. */
type Cell = Span & { readonly isFill?: boolean }

/** The cells between the axes, row by row. `null` for a blank. The first curve is drawn over the others. */
export function drawPlot(
  charts: Charts,
  { isCoarse, glyphs }: Typesetter,
  curves: readonly Curve[],
  axis: ValueAxis,
  columns: number,
): readonly (readonly (Cell | null)[])[] {
  const rows = axis.labels.length
  const lines = curves.filter(({ shape, sign }) => shape === undefined && sign === undefined)
  const dots = lines.map(({ values }) => listDots(values, axis))

  function drawCell(curve: Curve, stroke: Stroke, row: number, column: number): Cell | null {
    const { values, look, shape, sign } = curve
    const value = values[column]
    if (value == null) return null
    const bottom = (rows - 1 - row) * DOTS_PER_ROW
    const height = toDots(axis, value) + 1 - bottom
    if (sign !== undefined) return height > 0 && height <= DOTS_PER_ROW ? span(sign, look) : null
    if (shape === 'bars') {
      const block = isCoarse ? glyphs.running : BARS.charAt(2 * Math.min(DOTS_PER_ROW, height) - 1)
      return value > 0 && height > 0 ? span(block, look) : null
    }
    if (shape === 'area') {
      const fill = (isCoarse ? COARSE_FILLS : FILLS).charAt(Math.min(DOTS_PER_ROW, height))
      return height > 0 ? { text: fill, look, isFill: height > DOTS_PER_ROW } : null
    }
    if (stroke.line === null || lines[stroke.line] !== curve) return null
    return span(isCoarse ? asciiOf(stroke.character) : stroke.character, look)
  }

  return charts
    .drawLines({ width: columns, height: rows }, dots)
    .map((strokes, row) =>
      strokes.map((stroke, column) =>
        curves.reduce<Cell | null>((cell, curve) => cell ?? drawCell(curve, stroke, row, column), null),
      ),
    )
}

/** A column is two dots wide. The first dot is halfway from the previous value. */
const listDots = (values: Curve['values'], axis: ValueAxis): readonly (number | null)[] =>
  values.flatMap((value, column) =>
    value === null ? [null, null] : [toDots(axis, (value + (values[column - 1] ?? value)) / 2), toDots(axis, value)],
  )

/** Gives blanks the look of the cell before them, because each change of colour costs bytes. */
export function fillBlanks(cells: readonly (Span | null)[]): Row {
  let look = FAINT
  return cells.map(cell => {
    look = cell?.look ?? look
    return cell ?? span(' ', look)
  })
}
