import Line from 'blessed-contrib/lib/widget/charts/line.js'
import Donut from 'blessed-contrib/lib/widget/donut.js'
import Gauge from 'blessed-contrib/lib/widget/gauge.js'
import Sparkline from 'blessed-contrib/lib/widget/sparkline.js'
import type { Area } from '../area.ts'
import type { ChartInk, Drawing } from './drawing-rows.ts'
import { type BlessedCell, drawInMemory } from './memory-screen.ts'

/** The inks as colours of blessed-contrib, and the numbers of these colours in the cells. */
const COLOUR_NAMES = { axis: 'black', first: 'green', second: 'blue', text: 'white' } as const
const INKS: ReadonlyMap<number, ChartInk> = new Map([
  [0, 'axis'],
  [2, 'first'],
  [4, 'second'],
  [7, 'text'],
])

export type LineChart = {
  readonly area: Area
  /** Of equal length. The first series is drawn over the second. */
  readonly series: readonly (readonly number[])[]
  readonly max: number
}

/** One or two lines over time with their axes. The vertical axis has whole numbers up to `max`. The last row is blank. */
export function drawLines({ area, series, max }: LineChart): Drawing {
  const box = { width: area.width + LINE_MARGINS.width, height: area.height + LINE_MARGINS.height }
  const options = {
    style: { line: COLOUR_NAMES.first, text: COLOUR_NAMES.text, baseline: COLOUR_NAMES.axis },
    numYLabels: Math.max(1, Math.floor((area.height - 2) / 2)),
    wholeNumbersOnly: true,
    maxY: max,
  }
  return drawInMemory(
    box,
    place => new Line({ ...place, ...options }),
    (line, read) => {
      const lines = series.map((y, index) => ({
        x: y.map(() => ''),
        y,
        style: { line: index === 0 ? COLOUR_NAMES.first : COLOUR_NAMES.second },
      }))
      line.setData(lines.toReversed())
      return crop(read(), area)
    },
  )
}

/** The part of its box that a line chart reserves for a border and a legend, which are not drawn. */
const LINE_MARGINS = { width: 6, height: 3 }

/** Numbers as one row of small bars, scaled from the smallest to the largest. */
export function drawSparkline(numbers: readonly number[]): string {
  const box = { width: Math.max(numbers.length, TITLE_COLUMNS) + 2, height: 4 }
  return drawInMemory(
    box,
    place => new Sparkline(place),
    (sparkline, read) => {
      sparkline.setData([''], [numbers])
      const row = read()[ROW_BELOW_TITLE] ?? []
      return row
        .slice(0, numbers.length)
        .map(({ character }) => character)
        .join('')
    },
  )
}

const ROW_BELOW_TITLE = 2
/** The empty title has invisible tags, and must not wrap into a second row. */
const TITLE_COLUMNS = 40

/** The number of filled cells of each gauge. `shares`: from 0 to 1. `width`: the cells of a full gauge. */
export function drawGauges(shares: readonly number[], width: number): readonly number[] {
  const box = { width: width + GAUGE_MARGIN, height: 3 }
  return drawInMemory(
    box,
    place => new Gauge({ ...place, stroke: COLOUR_NAMES.first, showLabel: false }),
    (gauge, read) =>
      shares.map(share => {
        if (share <= 0) return 0
        gauge.setData(Math.min(1, share))
        const row = read()[GAUGE_ROW] ?? []
        return Math.min(width, row.filter(({ background }) => background !== null).length)
      }),
  )
}

/** A gauge leaves one cell free before its bar and fills one cell too many. */
const GAUGE_MARGIN = 4
const GAUGE_ROW = 2

/**
 * A ring for each share from 0 to 1, with the percentage inside and its name below. The empty part of the ring has the
 * ink of axes.
 */
export function drawDonuts(shares: readonly { readonly label: string; readonly share: number }[], area: Area): Drawing {
  const radius = donutRadius(area.height)
  const box = { width: area.width + 3, height: area.height + 3 }
  const data = shares.map(({ label, share }, index) => ({
    label,
    percent: Math.min(1, Math.max(0, share)),
    color: index === 0 ? COLOUR_NAMES.first : COLOUR_NAMES.second,
  }))
  const options = {
    radius,
    arcWidth: Math.ceil(radius / 4),
    fill: COLOUR_NAMES.text,
    remainColor: COLOUR_NAMES.axis,
    data,
  }
  return drawInMemory(
    box,
    place => new Donut({ ...place, ...options }),
    (_, read) => crop(read(), area),
  )
}

/** In dots. A cell is four dots high. The name needs a row below the ring. */
const donutRadius = (rows: number): number => Math.max(2, 2 * rows - 4)

/** The width of several rings side by side, in cells. */
export const donutsWidth = (count: number, rows: number): number => count * (donutRadius(rows) + 3) + 3

/** The cells inside the area. The default colour is no ink. */
const crop = (lines: readonly (readonly BlessedCell[])[], { width, height }: Area): Drawing =>
  lines
    .slice(0, height)
    .map(line =>
      line
        .slice(0, width)
        .map(({ character, colour }) => ({ character, ink: colour === null ? null : (INKS.get(colour) ?? null) })),
    )
