import { isCoarse, type Looks } from '../theme/theme.ts'
import { asciiOf } from './drawing-rows.ts'

const BARS = '▁▂▃▄▅▆▇█'

/** One cell for each value, on a scale from 0 to `top`. Unknown values are blank. */
export function drawBars(values: readonly (number | null)[], top: number, looks: Looks): string {
  const cells = values.map(value => {
    if (value === null) return ' '
    const bar = BARS.charAt(Math.round(Math.min(1, top > 0 ? value / top : 0) * (BARS.length - 1)))
    return isCoarse(looks) ? asciiOf(bar) : bar
  })
  return cells.join('')
}
