import type { ReactNode } from 'react'
import { useTypesetter, useWidth } from '../contexts.ts'
import { Lines } from '../line.tsx'
import { span } from '../text/row.ts'
import { type Look, QUIET } from '../theme/theme.ts'
import type { DrawingCell, Pen } from './drawing-rows.ts'
import { drawingRows } from './drawing-rows.ts'
import { useCharts } from './with-charts.tsx'

type ChartProps = {
  /** With the time axis. The chart has the available width. */
  readonly height: number
  /** The time from the first point to the last. */
  readonly spanMs: number
  /** `countChartPoints` numbers. `null` where nothing is known. */
  readonly first: readonly (number | null)[]
  readonly look: Look
  /** Drawn behind the first line. */
  readonly second?: { readonly values: readonly (number | null)[]; readonly pen: Pen }
  readonly max: number
}

/** Lines over time, on an axis from 0. Unknown values leave a gap. */
export function Chart({ height, spanMs, first, look, second, max }: ChartProps): ReactNode {
  const { isCoarse } = useTypesetter()
  const width = useWidth()
  const series = second === undefined ? [first] : [first, second.values]
  const drawing = useCharts().drawLines({ area: { width, height }, series: series.map(fillGaps), max })
  const [firstGaps, secondGaps] = series.map(values => findGapColumns(values, width, max))
  const isInGap = ({ ink }: DrawingCell, column: number) =>
    (ink === 'first' && firstGaps?.has(column)) || (ink === 'second' && secondGaps?.has(column))
  const rows = drawingRows(
    drawing.slice(0, -1).map(cells => cells.map((cell, column) => (isInGap(cell, column) ? BLANK : cell))),
    ink => {
      if (ink === 'first') return { look }
      return ink === 'second' && second !== undefined ? second.pen : { look: QUIET }
    },
    isCoarse,
  )
  return <Lines rows={[...rows, [span(formatTimeAxis(spanMs, first.length).padStart(width), QUIET)]]} isTable />
}

/** The end of an axis, with some room above the highest value. */
export const axisTop = (highest: number): number => Math.ceil(highest + Math.max(1, highest / 5))

/** Labels at round times before `now`, all in one unit. Each label ends at its time. */
function formatTimeAxis(spanMs: number, columns: number): string {
  const columnMs = spanMs / columns
  const { size, unit, unitMs } = STEPS.find(step => step.size * step.unitMs >= LABEL_COLUMNS * columnMs) ?? {
    ...DAYS,
    size: Math.ceil((LABEL_COLUMNS * columnMs) / DAYS.unitMs),
  }
  let axis = 'now'
  for (let count = size; ; count += size) {
    const longer = `-${count} ${unit}${axis.padStart(Math.round((count * unitMs) / columnMs))}`
    if (longer.length > columns) return axis
    axis = longer
  }
}

const LABEL_COLUMNS = 10
const DAYS = { unit: 'd', unitMs: 86_400_000 }
const STEPS = [
  ...[1, 2, 5, 10, 15, 30].map(size => ({ size, unit: 's', unitMs: 1000 })),
  ...[1, 2, 5, 10, 15, 30].map(size => ({ size, unit: 'min', unitMs: 60_000 })),
  ...[1, 2, 3, 6, 12].map(size => ({ size, unit: 'h', unitMs: 3_600_000 })),
]

/** How many points a chart of this width has. `max`: the greatest number on its axis. */
export const countChartPoints = (width: number, max: number): number => Math.max(2, width - measureAxis(max) - 1)

/** blessed-contrib's line chart gives the numbers of the axis five cells, or as many as they need. */
const measureAxis = (max: number): number => Math.max(5, String(max).length)

const BLANK: DrawingCell = { character: ' ', ink: null }

/** The chart only draws numbers. A gap repeats the last value, and its cells are cleared afterwards. */
function fillGaps(numbers: readonly (number | null)[]): readonly number[] {
  let last = numbers.find(number => number !== null) ?? 0
  return numbers.map(number => {
    last = number ?? last
    return last
  })
}

/** The columns of cells with unknown values. */
function findGapColumns(numbers: readonly (number | null)[], width: number, max: number): ReadonlySet<number> {
  const axis = measureAxis(max)
  const step = (width - axis) / numbers.length
  return new Set(numbers.flatMap((number, index) => (number === null ? [Math.floor(step * index + axis + 1)] : [])))
}
