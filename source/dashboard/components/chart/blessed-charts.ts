import Line from 'blessed-contrib/lib/widget/charts/line.js'
import Sparkline from 'blessed-contrib/lib/widget/sparkline.js'
import { drawInMemory } from './memory-screen.ts'

/** One number for each column, oldest first. `null` where nothing is known. */
export type ChartValues = readonly (number | null)[]

/** `area`: filled below the line. `bars`: filled, without slopes between the columns. */
export type CurveShape = 'line' | 'area' | 'bars'

/** The rows of a curve in Braille, without axes. `heights`: in dots from the bottom. */
export function drawCurve(heights: ChartValues, shape: CurveShape, rows: number): readonly string[] {
  const y = heights.flatMap((height, column) =>
    height === null ? GAP : PATHS[shape](Math.round((height + (heights[column - 1] ?? height)) / 2), height),
  )
  // With these margins, two points share a dot's width, and a unit is one dot high.
  const x = Array<string>(y.length + GAP.length).fill('')
  return drawInMemory(
    { width: heights.length + 12, height: rows + 5 },
    place => new Line({ ...place, numYLabels: 1, maxY: 4 * rows + 1 }),
    line => line.setData([{ x, y }]),
  )
    .slice(0, rows)
    .map(row => row.slice(AXIS_COLUMNS, AXIS_COLUMNS + heights.length))
}

/** The way through the two dots of a column. The widget has no fill, so the line goes up the left dot and down the right. */
const PATHS: Readonly<Record<CurveShape, (left: number, right: number) => readonly number[]>> = {
  line: (left, right) => [left, left, right, right],
  area: (left, right) => [0, left, right, 0],
  bars: (_, right) => [0, right, right, 0],
}

/** The widget draws no stroke from or to NaN. */
const GAP = Array<number>(4).fill(Number.NaN)
/** The widget's own axis is cut off, because it cannot put round numbers on whole rows. */
const AXIS_COLUMNS = 6

/** One block for each share from 0 to 1, and a blank for each gap. */
export function drawSparkline(shares: ChartValues): string {
  // The widget scales from the lowest number to the highest, so two hidden numbers fix the scale.
  const ends = [0, FULL_BLOCK]
  const levels = [...ends, ...shares.map(share => Math.round((share ?? 0) * HIGHEST_BLOCK))]
  const rows = drawInMemory(
    { width: levels.length + 2, height: BLOCKS_ROW + 1 },
    place => new Sparkline({ ...place, wrap: false }),
    sparkline => sparkline.setData([''], [levels]),
  )
  return shares.map((share, column) => (share === null ? ' ' : rows[BLOCKS_ROW]?.[ends.length + column])).join('')
}

const FULL_BLOCK = 7
/** Full blocks would touch the graph above. */
const HIGHEST_BLOCK = FULL_BLOCK - 1
/** Below a blank row and the title. */
const BLOCKS_ROW = 2
