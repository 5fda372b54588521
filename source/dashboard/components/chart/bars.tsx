import type { ReactNode } from 'react'
import { useTypesetter } from '../contexts.ts'
import { Line } from '../line.tsx'
import { mergeSpans, span } from '../text/row.ts'
import type { Look } from '../theme/theme.ts'
import { QUIET } from '../theme/theme.ts'
import { asciiOf, BARS } from './drawing-rows.ts'
import { useCharts } from './with-charts.tsx'

/** `null`: unknown. */
type Values = readonly (number | null)[]

type SparklineProps = { readonly values: Values; readonly look: Look }

/** One row of bars, from the smallest value to the largest. Small values stay visible beside zeros. */
export function Sparkline({ values, look }: SparklineProps): ReactNode {
  const { isCoarse } = useTypesetter()
  const numbers = values.map(value => value ?? 0)
  const hasZero = numbers.includes(0)
  const spans = Array.from(useCharts().drawSparkline(numbers), (character, index) => {
    const isPositive = (numbers[index] ?? 0) > 0
    const bar = isPositive && hasZero && character === BARS.charAt(0) ? BARS.charAt(1) : character
    return span(values[index] == null ? ' ' : isCoarse ? asciiOf(bar) : bar, isPositive ? look : QUIET)
  })
  return <Line isTableRow>{mergeSpans(spans)}</Line>
}

/** One cell for each value, on a scale from 0 to `top`. Unknown values are blank. */
export function formatBars(values: Values, top: number, isCoarse: boolean): string {
  const cells = values.map(value => {
    if (value === null) return ' '
    const bar = BARS.charAt(Math.round(Math.min(1, top > 0 ? value / top : 0) * (BARS.length - 1)))
    return isCoarse ? asciiOf(bar) : bar
  })
  return cells.join('')
}
