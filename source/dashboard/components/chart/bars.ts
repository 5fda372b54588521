import { asciiOf, BARS } from './ascii-strokes.ts'

/** `null`: unknown. */
type Values = readonly (number | null)[]

/** One cell for each value, on a scale from 0 to `top`. Unknown values are blank. */
export function formatBars(values: Values, top: number, isCoarse: boolean): string {
  const cells = values.map(value => {
    if (value === null) return ' '
    const bar = BARS.charAt(Math.round(Math.min(1, top > 0 ? value / top : 0) * (BARS.length - 1)))
    return isCoarse ? asciiOf(bar) : bar
  })
  return cells.join('')
}
