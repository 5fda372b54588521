import type { ReactNode } from 'react'
import { formatBars } from '../../components/chart/bars.tsx'
import { axisTop, Chart, countChartPoints } from '../../components/chart/chart.tsx'
import { Columns } from '../../components/columns.tsx'
import { useGlyphs, useTypesetter, useWidth } from '../../components/contexts.ts'
import { Line, Lines } from '../../components/line.tsx'
import { mergeSpans, type Row, span } from '../../components/text/row.ts'
import { DANGER, GOOD, QUIET, STRONG } from '../../components/theme/theme.ts'
import type { RequestRates } from '../../state/observations.ts'
import { formatRate } from '../../state/trends.ts'
import type { TrendChartProps } from './task-charts.tsx'
import { samplesIn, type TrendData } from './task-charts.tsx'
import { trendPoints } from './trend-points.ts'
import { CHART_GAP, halveWidth } from './trends-layout.ts'

/** Served and failed requests of a simulation. */
export function RequestChart({ height, ...data }: TrendChartProps): ReactNode {
  const { line, failed } = useGlyphs()
  const rates = listRates(data)
  const max = axisTop(findPeak(rates))
  const points = ratePoints(data, countChartPoints(useWidth(), max))
  const served = span(`${line}${line} served ${formatRate(rates.at(-1)?.served ?? 0)}`, GOOD)
  return (
    <>
      <Line>{[span('Requests  ', STRONG), served, span('   '), ...failureFigures(`${failed} failed `, rates)]}</Line>
      <Chart
        height={height}
        spanMs={data.range.to - data.range.from}
        max={max}
        first={points.map(point => point?.served ?? null)}
        look={GOOD}
        second={{ values: points.map(point => point?.failed || null), pen: { look: DANGER, sign: failed } }}
      />
    </>
  )
}

/** The same for a narrow terminal: two rows of bars side by side, on one scale. */
export function RequestBars(data: TrendData): ReactNode {
  const { isCoarse } = useTypesetter()
  const available = useWidth()
  const width = halveWidth(available)
  const rates = listRates(data)
  const points = ratePoints(data, width)
  const top = findPeak(rates)
  const served = formatBars(
    points.map(point => point?.served ?? null),
    top,
    isCoarse,
  )
  const failed = points.map(point => {
    const rate = point?.failed ?? null
    return span(formatBars([rate && Math.max(rate, top * LOWEST_SHARE)], top, isCoarse), rate ? DANGER : QUIET)
  })
  return (
    <Columns widths={[width, available - width - CHART_GAP]} gap={CHART_GAP}>
      <Lines
        rows={[[span('Requests served  ', STRONG), span(formatRate(rates.at(-1)?.served ?? 0))], [span(served, GOOD)]]}
      />
      <Lines rows={[[span('Requests failed  ', STRONG), ...failureFigures('', rates)], mergeSpans(failed)]} />
    </Columns>
  )
}

/** A few failures must stand out from none. */
const LOWEST_SHARE = 1 / 7

/** The peak is left out while it is the present rate. */
function failureFigures(label: string, rates: readonly RequestRates[]): Row {
  const present = rates.at(-1)?.failed ?? 0
  const peak = formatRate(Math.max(0, ...rates.map(({ failed }) => failed)))
  return [
    span(label + formatRate(present), present > 0 ? DANGER : QUIET),
    span(peak === formatRate(present) ? '' : `  peak ${peak}`, QUIET),
  ]
}

const listRates = ({ samples, range }: TrendData): readonly RequestRates[] =>
  samplesIn(samples, range).flatMap(({ requests }) => requests ?? [])

const findPeak = (rates: readonly RequestRates[]): number =>
  Math.max(0, ...rates.map(({ served, failed }) => served + failed))

const ratePoints = ({ samples, range }: TrendData, count: number): readonly (RequestRates | null)[] =>
  trendPoints(samples, range, count).map(point => point?.requests ?? null)
