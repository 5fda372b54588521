import { asciiOf, BARS } from './ascii-strokes.ts'
import type { ChartValues } from './blessed-charts.ts'

/** One block for each value, on a scale from 0 to `top`. For meters and tables, which are drawn without loading blessed. */
export function formatBars(values: ChartValues, top: number, isCoarse: boolean): string {
  const cells = values.map(value => {
    if (value === null) return ' '
    const bar = BARS.charAt(Math.round(Math.min(1, top > 0 ? value / top : 0) * (BARS.length - 1)))
    return isCoarse ? asciiOf(bar) : bar
  })
  return labelGaps(cells.join(''), values, isCoarse)
}

/** Fills the gaps before the last value, which would look like outages: `▃▃·· not measured ··▃▃`. */
export function labelGaps(text: string, values: ChartValues, isCoarse: boolean): string {
  const [dot, label] = [gapSign(isCoarse), ' not measured ']
  const filled = findGaps(values)
    .map((isGap, column) => (isGap ? dot : text[column]))
    .join('')
  return filled.replace(WIDE_GAP, ({ length }) => label.padStart((length + label.length) / 2, dot).padEnd(length, dot))
}

export function findGaps(values: ChartValues): readonly boolean[] {
  const last = values.findLastIndex(value => value !== null)
  return values.map((value, column) => value === null && column < last)
}

export const gapSign = (isCoarse: boolean): string => (isCoarse ? '?' : '·')
const WIDE_GAP = /[·?]{14,}/g
