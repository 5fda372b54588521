import { memo, type ReactNode } from 'react'
import { isSameData } from '../../../basics/objects.ts'
import { mergeSpans, type Row, type Span, span } from '../../../text/row.ts'
import { FAINT, type Look, QUIET, WARNING } from '../../../text/theme/theme.ts'
import type { Typesetter } from '../../../text/typesetter.ts'
import { useTypesetter } from '../contexts.ts'
import { Lines } from '../line.tsx'
import { asciiOf } from './ascii-strokes.ts'
import { labelGaps } from './bars.ts'
import type { ChartValues, CurveShape } from './blessed-charts.ts'
import type { Charts } from './load-charts.ts'
import { type AxisScale, findAxisRow, toDots, toShare, type ValueAxis } from './value-axis.ts'
import { useCharts } from './with-charts.tsx'

/** The numbers of one thing over time, with a look for each. */
export type Curve = {
  readonly values: ChartValues
  readonly looks: readonly Look[]
  /** The values that were wanted, in the columns where they differ. */
  readonly targets?: ChartValues
  /** `null` in the columns that were not measured. Omitted: all columns without a value. */
  readonly measured?: ChartValues
}

type ChartProps = {
  readonly curve: Curve
  readonly shape: CurveShape
  readonly axis: ValueAxis
  readonly axisWidth: number
  /** The columns of marks. Each gets a vertical line down to the curve. */
  readonly marked?: readonly number[]
}

/** One curve beside its axis. Drawing is slow, so equal data is not drawn again. */
export const Chart = memo(function Chart({ curve, shape, axis, axisWidth, marked = [] }: ChartProps): ReactNode {
  const { glyphs, isCoarse } = useTypesetter()
  const { values, looks, targets = [], measured = values } = curve
  const guides = marked.length * MIN_COLUMNS_PER_GUIDE <= values.length ? marked : []

  function drawCell(character: string, row: number, column: number): Span | null {
    if (measured[column] === null && row === axis.labels.length - 1) return span(character, QUIET)
    if (character !== ' ') return span(isCoarse ? asciiOf(character) : character, looks[column])
    const target = targets[column]
    if (target != null && findAxisRow(axis, target) === row) return span(glyphs.line, WARNING)
    const isAbove = row <= findAxisRow(axis, values[column] ?? axis.base)
    return isAbove && guides.includes(column) ? span(glyphs.border.left, FAINT) : null
  }

  const heights = values.map(value => (value === null ? null : toDots(axis, value)))
  const rows = useCharts()
    .drawCurve(heights, shape, axis.labels.length)
    .map((text, row) => (row === axis.labels.length - 1 ? labelGaps(text, measured, isCoarse) : text))
    .map((text, row) => [
      span(`${axis.labels[row]} `.padStart(axisWidth), QUIET),
      ...joinCells(Array.from(text, (character, column) => drawCell(character, row, column))),
    ])
  return <Lines rows={rows} isTable />
}, isSameData)

/** More guides would hide the curve. */
const MIN_COLUMNS_PER_GUIDE = 6

/** A curve in one row. */
export function drawSmallGraph(
  charts: Charts,
  { isCoarse }: Typesetter,
  { values, looks, measured = values }: Curve,
  scale: AxisScale,
): Row {
  const blocks = charts.drawSparkline(values.map(value => (value === null ? null : toShare(scale, value))))
  return joinCells(
    Array.from(labelGaps(blocks, measured, isCoarse), (block, column) =>
      block === ' ' ? null : span(isCoarse ? asciiOf(block) : block, measured[column] === null ? QUIET : looks[column]),
    ),
  )
}

/** Gives blanks the look of the cell before them, because each change of colour costs bytes. */
function joinCells(cells: readonly (Span | null)[]): Row {
  let look = FAINT
  return mergeSpans(
    cells.map(cell => {
      look = cell?.look ?? look
      return cell ?? span(' ', look)
    }),
  )
}
