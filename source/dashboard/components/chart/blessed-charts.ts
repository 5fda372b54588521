import Line from 'blessed-contrib/lib/widget/charts/line.js'
import Gauge from 'blessed-contrib/lib/widget/gauge.js'
import type { Area } from '../area.ts'
import { drawInMemory } from './memory-screen.ts'

/** `line`: the index of the line that was drawn last in this cell; `null` for a blank. */
type PlotCell = { readonly character: string; readonly line: number | null }

/**
 * Up to six lines in Braille, without axes. Each has two heights for each column, in dots from the bottom, and `null` in
 * a gap. The first line is drawn over the others.
 */
export function drawLines(
  area: Area,
  lines: readonly (readonly (number | null)[])[],
): readonly (readonly PlotCell[])[] {
  const { width, height } = area
  // With these margins, a label is one dot wide and a unit is one dot high.
  const x = Array<string>(2 * width + 2).fill('')
  const options = { numYLabels: 1, maxY: 4 * height + 1 }
  const data = lines.map((dots, index) => ({
    x,
    // The widget draws no stroke from or to NaN.
    y: dots.map(dot => dot ?? Number.NaN),
    style: { line: LINE_COLOURS[index] ?? 'white' },
  }))
  return drawInMemory(
    { width: width + 12, height: height + 5 },
    place => new Line({ ...place, ...options }),
    (line, read) => {
      if (data.length > 0) line.setData(data.toReversed())
      return read()
        .slice(0, height)
        .map(cells =>
          cells.slice(AXIS_COLUMNS, AXIS_COLUMNS + width).map(({ character, colour }) => ({
            character,
            line: character === ' ' || colour === null ? null : colour - 1,
          })),
        )
    },
  )
}

/** The colours 1 to 6 of a terminal. They only identify the lines. */
const LINE_COLOURS = ['red', 'green', 'yellow', 'blue', 'magenta', 'cyan']
/** The widget's own axis is cut off, because it cannot put round numbers on whole rows. */
const AXIS_COLUMNS = 6

/** The number of filled cells of each gauge. `shares`: from 0 to 1. `width`: the cells of a full gauge. */
export function drawGauges(shares: readonly number[], width: number): readonly number[] {
  const box = { width: width + GAUGE_MARGIN, height: 3 }
  return drawInMemory(
    box,
    place => new Gauge({ ...place, stroke: 'green', showLabel: false }),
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
