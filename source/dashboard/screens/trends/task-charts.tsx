import type { ReactNode } from 'react'
import { formatShortDuration } from '../../../basics/durations.ts'
import { Bar } from '../../components/bar.tsx'
import { Sparkline } from '../../components/chart/bars.tsx'
import { axisTop, Chart, countChartPoints } from '../../components/chart/chart.tsx'
import { useGlyphs, useTypesetter, useWidth } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import type { Row } from '../../components/text/row.ts'
import { span } from '../../components/text/row.ts'
import { DANGER, GOOD, PLAIN, QUIET, SERIES, STRONG, WARNING } from '../../components/theme/theme.ts'
import type { TrendSample } from '../../state/observations.ts'
import type { TimeRange } from './trend-points.ts'
import { trendPoints } from './trend-points.ts'

/** `samples`: all of them. The range selects those that are drawn. */
export type TrendData = { readonly samples: readonly TrendSample[]; readonly range: TimeRange }

/** `height`: without the title. */
export type TrendChartProps = TrendData & { readonly height: number }

/** Running and desired tasks, below a title with the current numbers. */
export function RunningChart({ samples, range, height }: TrendChartProps): ReactNode {
  const { dotted } = useGlyphs()
  const width = useWidth()
  const shown = samplesIn(samples, range)
  const max = axisTop(Math.max(...shown.flatMap(({ running, desired }) => [running, desired])))
  const points = trendPoints(samples, range, countChartPoints(width, max))
  const desired = { values: points.map(point => point?.desired ?? null), pen: { look: PLAIN, sign: dotted } }
  return (
    <>
      <RunningTitle samples={shown} range={range} />
      <Chart
        height={height}
        spanMs={range.to - range.from}
        max={max}
        first={points.map(point => point?.running ?? null)}
        look={GOOD}
        second={desired}
      />
    </>
  )
}

function RunningTitle({ samples, range }: TrendData): ReactNode {
  const { measure, glyphs } = useTypesetter()
  const width = useWidth()
  const now = samples.at(-1)
  if (now === undefined) return <Line>{[]}</Line>
  const missing = now.desired - now.running
  const worst = samples.reduce((one, other) =>
    other.desired - other.running >= one.desired - one.running ? other : one,
  )
  const worstMissing = worst.desired - worst.running
  const left: Row = [
    span('Tasks  ', STRONG),
    span(`${glyphs.line.repeat(2)} running ${now.running}`, GOOD),
    span(`   ${glyphs.dotted.repeat(2)} target ${now.desired}`),
    ...(missing > 0 ? [span(`   ▲ ${missing} below target`, now.running === 0 ? DANGER : WARNING)] : []),
  ]
  const right = [span(`worst: ${worstMissing} below target, ${formatAgo(range.to - worst.at)}`, QUIET)]
  const hasWorst = worstMissing > Math.max(0, missing) && measure(left) + measure(right) + 3 <= width
  return hasWorst ? <Bar left={left} right={right} /> : <Line>{left}</Line>
}

export function FailureBars({ samples, range }: TrendData): ReactNode {
  const points = trendPoints(samples, range, useWidth())
  const shown = samplesIn(samples, range)
  const count = shown.reduce((sum, { failures }) => sum + failures, 0)
  const last = shown.findLast(({ failures }) => failures > 0)
  const summary =
    last === undefined
      ? [span('no task failed')]
      : [
          span(`${count} ${count === 1 ? 'task' : 'tasks'} failed`, DANGER),
          span(`, last ${formatAgo(range.to - last.at)}`),
        ]
  return (
    <>
      <Line>{[span('Failures  ', STRONG), ...summary]}</Line>
      <Sparkline values={points.map(point => point?.failures ?? null)} look={DANGER} />
    </>
  )
}

export function RoundTripChart({ height, ...data }: TrendChartProps): ReactNode {
  const { samples, range } = data
  const max = axisTop(Math.max(1, ...samplesIn(samples, range).map(({ roundTripMs }) => roundTripMs)))
  const values = listRoundTrips(data, countChartPoints(useWidth(), max))
  return (
    <>
      <Line>{roundTripTitle(data)}</Line>
      <Chart height={height} spanMs={range.to - range.from} max={max} first={values} look={ROUND_TRIP_LOOK} />
    </>
  )
}

export function RoundTripBars(data: TrendData): ReactNode {
  return (
    <>
      <Line>{roundTripTitle(data)}</Line>
      <Sparkline values={listRoundTrips(data, useWidth())} look={ROUND_TRIP_LOOK} />
    </>
  )
}

/** Response times are neither good nor bad. */
const [ROUND_TRIP_LOOK] = SERIES

const listRoundTrips = ({ samples, range }: TrendData, count: number): readonly (number | null)[] =>
  trendPoints(samples, range, count).map(point => (point === null ? null : Math.round(point.roundTripMs)))

function roundTripTitle({ samples, range }: TrendData): Row {
  const trips = samplesIn(samples, range).map(({ roundTripMs }) => Math.round(roundTripMs))
  const [min, max] = [Math.min(...trips), Math.max(...trips)]
  const spread = min === max ? '' : `, from ${min} to ${max} ms`
  return [span('Engine response time  ', STRONG), span(`${trips.at(-1) ?? '?'} ms`, ROUND_TRIP_LOOK), span(spread)]
}

export const samplesIn = (samples: readonly TrendSample[], { from, to }: TimeRange): readonly TrendSample[] =>
  samples.filter(({ at }) => at > from && at <= to)

const formatAgo = (ms: number): string => (ms < 1000 ? 'just now' : `${formatShortDuration(ms)} ago`)
