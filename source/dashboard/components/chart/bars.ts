import { asciiOf, BARS } from './ascii-strokes.ts'
import type { ChartValues } from './blessed-charts.ts'

/** One block for each value, on a scale from 0 to `top`. For meters and tables, which are drawn without loading blessed. */
export function formatBars(values: ChartValues, top: number, isCoarse: boolean): string {
  const cells = values.map(value => {
    if (value === null) return ' '
    const bar = BARS.charAt(Math.round(Math.min(1, top > 0 ? value / top : 0) * (BARS.length - 1)))
    return isCoarse ? asciiOf(bar) : bar
  })
  return cells.join('')
}
