import { formatShortDuration } from '../../../basics/durations.ts'
import type { Area } from '../../components/area.ts'
import { asciiOf } from '../../components/chart/drawing-rows.ts'
import type { Charts } from '../../components/chart/load-charts.ts'
import { justifyRows, type Row, rowWidth, type Span, span } from '../../components/text/row.ts'
import {
  DANGER,
  GOOD,
  glyphsOf,
  isCoarse,
  type Looks,
  PLAIN,
  QUIET,
  SERIES,
  STRONG,
  WARNING,
} from '../../components/theme/theme.ts'
import type { TrendSample } from '../../state/observations.ts'
import { axisTop, countChartPoints, lineChartRows } from './line-chart.ts'
import { type TimeRange, type TrendPoint, trendPoints } from './trend-points.ts'

/** The same for all charts over time. */
export type TrendContext = {
  readonly charts: Charts
  /** All samples. The range selects those that are drawn. */
  readonly samples: readonly TrendSample[]
  readonly range: TimeRange
  readonly looks: Looks
}

/** Response times are neither good nor bad. */
const [ROUND_TRIP_LOOK] = SERIES

/** Running and desired tasks: a title with the current numbers, and a chart with the size of `area`. */
export function runningBlock(context: TrendContext, area: Area): readonly Row[] {
  const { samples, range, looks } = context
  const shown = samplesIn(samples, range)
  const max = axisTop(Math.max(...shown.flatMap(({ running, desired }) => [running, desired])))
  const points = trendPoints(samples, range, countChartPoints(area.width, max))
  return [
    runningTitle(shown, range, area.width, looks),
    ...lineChartRows({
      ...context,
      area,
      first: points.map(point => point?.running ?? null),
      second: {
        values: points.map(point => point?.desired ?? null),
        pen: { look: PLAIN, sign: glyphsOf(looks).dotted },
      },
      max,
      look: GOOD,
    }),
  ]
}

/** Response times: a title, and a chart with the size of `area`. */
export function roundTripBlock(context: TrendContext, area: Area): readonly Row[] {
  const { samples, range } = context
  const max = axisTop(Math.max(1, ...samplesIn(samples, range).map(({ roundTripMs }) => roundTripMs)))
  const points = trendPoints(samples, range, countChartPoints(area.width, max))
  return [
    roundTripTitle(context),
    ...lineChartRows({
      ...context,
      area,
      first: points.map(point => (point === null ? null : Math.round(point.roundTripMs))),
      max,
      look: ROUND_TRIP_LOOK,
    }),
  ]
}

/** Failed tasks over time: a title and a row of bars. */
export function failureBars(context: TrendContext, width: number): readonly Row[] {
  const shown = samplesIn(context.samples, context.range)
  const count = shown.reduce((sum, { failures }) => sum + failures, 0)
  const last = shown.findLast(({ failures }) => failures > 0)
  const summary: Row =
    last === undefined
      ? [span('no task failed')]
      : [
          span(`${count} ${count === 1 ? 'task' : 'tasks'} failed`, DANGER),
          span(`, last ${formatAgo(context.range.to - last.at)}`),
        ]
  return [[span('Failures  ', STRONG), ...summary], barsRow(context, width, point => point.failures, DANGER)]
}

/** Response times: a title and a row of bars. */
export const roundTripBars = (context: TrendContext, width: number): readonly Row[] => [
  roundTripTitle(context),
  barsRow(context, width, point => Math.round(point.roundTripMs), ROUND_TRIP_LOOK),
]

function runningTitle(shown: readonly TrendSample[], range: TimeRange, width: number, looks: Looks): Row {
  const { line, dotted, warning } = glyphsOf(looks)
  const now = shown.at(-1)
  const [first] = shown
  if (now === undefined || first === undefined) return []
  const missing = now.desired - now.running
  const worst = shown.reduce((one, other) => (other.desired - other.running >= one.desired - one.running ? other : one))
  const worstMissing = worst.desired - worst.running
  const left: Row = [
    span('Tasks  ', STRONG),
    span(`${line}${line} running ${now.running}`, GOOD),
    span(`   ${dotted}${dotted} target ${now.desired}`, PLAIN),
    ...(missing > 0 ? [span(`   ${warning} ${missing} below target`, now.running === 0 ? DANGER : WARNING)] : []),
  ]
  const right: Row =
    worstMissing > Math.max(0, missing)
      ? [span(`worst: ${worstMissing} below target, ${formatAgo(range.to - worst.at)}`, QUIET)]
      : []
  const hasRoom = rowWidth(left, looks) + rowWidth(right, looks) + 3 <= width
  return hasRoom ? justifyRows(left, right, width, looks) : left
}

function roundTripTitle({ samples, range }: TrendContext): Row {
  const trips = samplesIn(samples, range).map(({ roundTripMs }) => Math.round(roundTripMs))
  const [min, max] = [Math.min(...trips), Math.max(...trips)]
  const spread = min === max ? '' : `, from ${min} to ${max} ms`
  return [span('Engine response time  ', STRONG), span(`${trips.at(-1) ?? '?'} ms`, ROUND_TRIP_LOOK), span(spread)]
}

/** Small values stay visible beside large ones. Unknown values are blank. */
function barsRow(
  { charts, samples, range, looks }: TrendContext,
  width: number,
  numberOf: (point: NonNullable<TrendPoint>) => number,
  look: Span['look'],
): Row {
  const points = trendPoints(samples, range, width)
  const numbers = points.map(point => (point === null ? 0 : numberOf(point)))
  const hasZero = numbers.includes(0)
  const spans: Span[] = []
  for (const [index, character] of Array.from(charts.drawSparkline(numbers)).entries()) {
    const isPositive = (numbers[index] ?? 0) > 0
    const bar = isPositive && hasZero && character === LOWEST_BAR ? SECOND_BAR : character
    const text = points[index] == null ? ' ' : isCoarse(looks) ? asciiOf(bar) : bar
    const last = spans.at(-1)
    const shown = isPositive ? look : QUIET
    if (last?.look === shown) spans[spans.length - 1] = span(last.text + text, shown)
    else spans.push(span(text, shown))
  }
  return spans
}

const LOWEST_BAR = '▁'
const SECOND_BAR = '▂'

export const samplesIn = (samples: readonly TrendSample[], { from, to }: TimeRange): readonly TrendSample[] =>
  samples.filter(({ at }) => at > from && at <= to)

const formatAgo = (ms: number): string => (ms < 1000 ? 'just now' : `${formatShortDuration(ms)} ago`)
