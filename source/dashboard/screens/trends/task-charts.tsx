import type { ReactNode } from 'react'
import { sum } from '../../../basics/amounts.ts'
import { COUNT, MILLISECONDS, PER_SECOND } from '../../components/chart/value-axis.ts'
import { useDashboardState, useGlyphs } from '../../components/contexts.ts'
import { type Row, span } from '../../components/text/row.ts'
import { DANGER, GOOD, QUIET, SERIES, STRONG, WARNING } from '../../components/theme/theme.ts'
import { formatClockTime } from '../../state/calendar.ts'
import type { TrendSample } from '../../state/observations.ts'
import { formatRate } from '../../state/trends.ts'
import { type ChartPlace, TrendChart } from './trend-chart.tsx'
import { type TimeRange, type TrendPoint, trendPoints } from './trend-points.ts'

/** Running tasks against their target. The target shows where it differs. An area would need an axis from 0. */
export function RunningChart(place: ChartPlace): ReactNode {
  const { line } = useGlyphs()
  const { shown, listValues } = useSamples(place.range)
  const { running = 0, desired = 0 } = shown.at(-1) ?? {}
  const counts = [span(`running ${running}`, GOOD), span(`  ${line}`, WARNING), span(` target ${desired}`)]
  const missing = running < desired ? [span(`  ▲ ${desired - running} below`, running === 0 ? DANGER : WARNING)] : []
  return (
    <TrendChart
      {...place}
      title="Tasks"
      notes={[[...counts, ...missing], counts, [span(`${running} of ${desired}`)]]}
      quantity={COUNT}
      findLowest={(lowest, highest) => Math.min(highest - MIN_TASKS_ON_AXIS, lowest - 1)}
      listCurves={columns => [
        {
          values: listValues(columns, point => (point.desired === point.running ? null : point.desired)),
          look: WARNING,
          sign: line,
        },
        { values: listValues(columns, point => point.running), look: GOOD },
      ]}
    />
  )
}

/** One missing task must not look like an outage. */
const MIN_TASKS_ON_AXIS = 4

/** A bar for the tasks that failed during each column. */
export function FailuresChart(place: ChartPlace): ReactNode {
  const { timeZone } = useDashboardState().ui.preferences
  const { shown, listValues } = useSamples(place.range)
  const last = shown.findLast(({ failures }) => failures > 0)
  const count = span(`${sum(shown.map(({ failures }) => failures))} failed`, DANGER)
  return (
    <TrendChart
      {...place}
      title="Failures"
      notes={
        last === undefined
          ? [[span('no task failed', GOOD)], [span('none', GOOD)]]
          : [[count, span(`, last ${formatClockTime(last.at, timeZone)}`, QUIET)], [count]]
      }
      quantity={COUNT}
      listCurves={columns => {
        const values = listValues(columns, point => point.failures)
        return [
          { values, look: DANGER, shape: 'bars' },
          { values: values.map(value => value && 0), look: GOOD },
        ]
      }}
    />
  )
}

/** Served and failed requests of a simulation. */
export function RequestsChart(place: ChartPlace): ReactNode {
  const { failed: sign } = useGlyphs()
  const { shown, listValues } = useSamples(place.range)
  const rates = shown.flatMap(({ requests }) => requests ?? [])
  const { served = 0, failed = 0 } = rates.at(-1) ?? {}
  const peak = formatRate(Math.max(0, ...rates.map(rate => rate.failed)))
  const servedText = span(`served ${formatRate(served)}`, GOOD)
  const failedText = span(`${sign} failed ${formatRate(failed)}`, failed > 0 ? DANGER : QUIET)
  const peakText = peak === formatRate(failed) ? [] : [span(`, peak ${peak}`, QUIET)]
  const both = [servedText, span('  '), failedText]
  const calm = peakText.length === 0 ? servedText : span(`failures: peak ${peak}`, QUIET)
  return (
    <TrendChart
      {...place}
      title="Requests"
      notes={[[...both, ...peakText], [failed > 0 ? failedText : calm]]}
      quantity={PER_SECOND}
      listCurves={columns => [
        { values: listValues(columns, point => point.requests?.failed || null), look: DANGER, sign },
        { values: listValues(columns, point => point.requests?.served ?? null), look: GOOD, shape: 'area' },
      ]}
    />
  )
}

export function ResponseTimeChart(place: ChartPlace): ReactNode {
  const { trends } = useDashboardState().swarm
  const note = formatResponseTime(trends, place.range)
  return (
    <TrendChart
      {...place}
      title={RESPONSE_TIME}
      notes={[note, note.slice(0, 1)]}
      quantity={MILLISECONDS}
      listCurves={columns => [
        {
          values: trendPoints(trends, place.range, columns).map(point => point && Math.round(point.roundTripMs)),
          look: RESPONSE_TIME_LOOK,
          shape: 'area',
        },
      ]}
    />
  )
}

/** Replaces the chart if there is no room for it. */
export const drawResponseTime = (samples: readonly TrendSample[], range: TimeRange): Row => [
  span(`  ${RESPONSE_TIME}  `, STRONG),
  ...formatResponseTime(samples, range),
]

const RESPONSE_TIME = 'Engine response time'
/** Response times are neither good nor bad. */
const [RESPONSE_TIME_LOOK] = SERIES

/** Leaves out the samples after the range: each has another time, and would cost a frame. */
function formatResponseTime(samples: readonly TrendSample[], range: TimeRange): Row {
  const times = listSamplesIn(samples, range).flatMap(({ from, roundTripMs }) =>
    from <= range.to ? Math.round(roundTripMs) : [],
  )
  return [span(`${times.at(-1) ?? '?'} ms`, RESPONSE_TIME_LOOK), span(`, peak ${Math.max(0, ...times)} ms`, QUIET)]
}

export const listSamplesIn = (samples: readonly TrendSample[], { from }: TimeRange): readonly TrendSample[] =>
  samples.filter(({ at }) => at > from)

function useSamples(range: TimeRange) {
  const shown = listSamplesIn(useDashboardState().swarm.trends, range)
  const listValues = (columns: number, read: (point: NonNullable<TrendPoint>) => number | null) =>
    trendPoints(shown, range, columns, Number.POSITIVE_INFINITY).map(point => point && read(point))
  return { shown, listValues }
}
