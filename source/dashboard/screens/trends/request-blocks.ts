import type { Area } from '../../components/area.ts'
import { drawBars } from '../../components/chart/bars.ts'
import { fitRow, type Row, span } from '../../components/text/row.ts'
import { DANGER, GOOD, glyphsOf, QUIET, STRONG } from '../../components/theme/theme.ts'
import type { RequestRates } from '../../state/observations.ts'
import { formatRate } from '../../state/trends.ts'
import { axisTop, countChartPoints, lineChartRows } from './line-chart.ts'
import { samplesIn, type TrendContext } from './trend-blocks.ts'
import { trendPoints } from './trend-points.ts'
import { CHART_GAP } from './trends-layout.ts'

/** Served and failed requests of a simulation: a title, and a chart with the size of `area`. */
export function requestsBlock(context: TrendContext, area: Area): readonly Row[] {
  const { line, failed } = glyphsOf(context.looks)
  const rates = listRates(context)
  const max = axisTop(findPeak(rates))
  const points = ratePoints(context, countChartPoints(area.width, max))
  return [
    [
      span('Requests  ', STRONG),
      span(`${line}${line} served ${formatRate(rates.at(-1)?.served ?? 0)}`, GOOD),
      span('   '),
      ...failureFigures(`${failed} failed `, rates),
    ],
    ...lineChartRows({
      ...context,
      area,
      first: points.map(point => point?.served ?? null),
      second: { values: points.map(point => point?.failed || null), pen: { look: DANGER, sign: failed } },
      max,
      look: GOOD,
    }),
  ]
}

/** The same for a narrow terminal: two titles and two rows of bars side by side, on one scale. */
export function requestBars(context: TrendContext, width: number): readonly Row[] {
  const { looks } = context
  const partWidth = Math.floor((width - CHART_GAP.length) / 2)
  const rates = listRates(context)
  const points = ratePoints(context, partWidth)
  const top = findPeak(rates)
  const served = points.map(point => point?.served ?? null)
  const failedBars = points.map(point => {
    const rate = point?.failed ?? null
    return rate
      ? span(drawBars([Math.max(rate, top * LOWEST_SHARE)], top, looks), DANGER)
      : span(drawBars([rate], top, looks), QUIET)
  })
  const beside = (left: Row, right: Row): Row => [...fitRow(left, partWidth, looks), span(CHART_GAP), ...right]
  return [
    beside(
      [span('Requests served  ', STRONG), span(formatRate(rates.at(-1)?.served ?? 0))],
      [span('Requests failed  ', STRONG), ...failureFigures('', rates)],
    ),
    beside([span(drawBars(served, top, looks), GOOD)], failedBars),
  ]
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

const listRates = ({ samples, range }: TrendContext): readonly RequestRates[] =>
  samplesIn(samples, range).flatMap(({ requests }) => requests ?? [])

const findPeak = (rates: readonly RequestRates[]): number =>
  Math.max(0, ...rates.map(({ served, failed }) => served + failed))

const ratePoints = ({ samples, range }: TrendContext, count: number): readonly (RequestRates | null)[] =>
  trendPoints(samples, range, count).map(point => point?.requests ?? null)
