import { sum } from '../../../basics/amounts.ts'
import { span } from '../../../text/row.ts'
import { DANGER, FAINT, GOOD, type Look, PLAIN, SERIES, WARNING } from '../../../text/theme/theme.ts'
import { COUNT, MILLISECONDS, PER_SECOND } from '../../components/chart/value-axis.ts'
import type { TrendSample } from '../../state/observations.ts'
import { fixedWindowMs } from '../../state/time-window.ts'
import { formatRate } from '../../state/trends.ts'
import { colourValues, type Series, type TrendList } from './series.ts'
import { listSwarmIncidents } from './trend-marks.ts'
import { type TimeRange, type TrendPoint, trendPoints, trendRange } from './trend-points.ts'

/** The numbers that the managers report, which need no access to the nodes. Only a simulation has requests. */
export const SWARM_TRENDS: TrendList = {
  title: 'Swarm',
  rows: ({ swarm: { trends } }) => (trends.some(({ requests }) => requests !== undefined) ? ROWS : ROWS_WITHOUT_LOAD),
  empty: '',
  findRange: state => trendRange(state.swarm.trends, fixedWindowMs(state)),
  listSeries: ({ swarm: { trends } }, id, range) => {
    const shown = trends.filter(({ at }) => at > range.from)
    return ROWS.find(row => row.id === id)?.series.map(create => create(shown, range)) ?? []
  },
  listIncidents: listSwarmIncidents,
}

const ROWS = [
  { id: 'tasks', name: 'Tasks', series: [createRunningSeries, createFailureSeries] },
  { id: 'requests', name: 'Requests', series: [createServedSeries, createLostSeries] },
  { id: 'engine', name: 'Engine', series: [createResponseSeries] },
] as const
const ROWS_WITHOUT_LOAD = ROWS.filter(({ id }) => id !== 'requests')

/** A line, because its axis does not begin at 0: one missing task of a hundred must be visible. */
export function createRunningSeries(samples: readonly TrendSample[], range: TimeRange): Series {
  const { running = 0, desired = 0 } = samples.at(-1) ?? {}
  return {
    title: 'Running',
    present: span(`${running}/${desired}`, running < desired ? findRunningLook({ running, desired }) : PLAIN),
    quantity: COUNT,
    shape: 'line',
    createCurve: columns => {
      const points = listPoints(samples, range, columns)
      return {
        values: points.map(point => point?.running ?? null),
        looks: points.map(point => (point === null ? PLAIN : findRunningLook(point))),
        targets: points.map(point => (point === null || point.desired === point.running ? null : point.desired)),
      }
    },
    widenScale: ({ base, top }) => ({ base: Math.max(0, base - TASKS_BELOW), top: top + 1 }),
  }
}

/** One missing task must not look like an outage. */
const TASKS_BELOW = 2

const findRunningLook = ({ running, desired }: Pick<TrendSample, 'running' | 'desired'>): Look =>
  running >= desired ? GOOD : running === 0 ? DANGER : WARNING

/** A bar for the tasks that failed during each column. */
function createFailureSeries(samples: readonly TrendSample[], range: TimeRange): Series {
  const count = sum(samples.map(({ failures }) => failures))
  return {
    title: 'Failed',
    present: span(String(count), count > 0 ? DANGER : PLAIN),
    detail: 'in this time',
    quantity: COUNT,
    shape: 'bars',
    createCurve: columns =>
      colourValues(
        listPoints(samples, range, columns).map(point => point?.failures ?? null),
        findFailureLook,
      ),
  }
}

const findFailureLook = (failures: number): Look => (failures > 0 ? DANGER : FAINT)

function createServedSeries(samples: readonly TrendSample[], range: TimeRange): Series {
  return {
    title: 'Served',
    present: span(formatRate(samples.at(-1)?.requests?.served ?? 0)),
    quantity: PER_SECOND,
    shape: 'area',
    createCurve: columns =>
      colourValues(
        listPoints(samples, range, columns).map(point => point?.requests?.served ?? null),
        () => GOOD,
      ),
  }
}

function createLostSeries(samples: readonly TrendSample[], range: TimeRange): Series {
  const failed = samples.at(-1)?.requests?.failed ?? 0
  return {
    title: 'Failed',
    present: span(formatRate(failed), failed > 0 ? DANGER : PLAIN),
    quantity: PER_SECOND,
    shape: 'bars',
    createCurve: columns =>
      colourValues(
        listPoints(samples, range, columns).map(point => point?.requests?.failed ?? null),
        findFailureLook,
      ),
    formatPeak: formatRate,
  }
}

/** Leaves out the samples after the range: each has another time, and would cost a frame. */
function createResponseSeries(samples: readonly TrendSample[], range: TimeRange): Series {
  const last = samples.findLast(({ from }) => from <= range.to)
  return {
    title: 'Response',
    present: span(MILLISECONDS.format(Math.round(last?.roundTripMs ?? 0))),
    quantity: MILLISECONDS,
    shape: 'area',
    createCurve: columns =>
      colourValues(
        trendPoints(samples, range, columns).map(point => point && Math.round(point.roundTripMs)),
        () => SERIES[0],
      ),
    widenScale: ({ top }) => ({ base: 0, top: Math.max(top, MIN_RESPONSE_TOP_MS) }),
    formatPeak: MILLISECONDS.format,
  }
}

/** The noise of a fast engine must not fill the chart. */
const MIN_RESPONSE_TOP_MS = 100

const listPoints = (samples: readonly TrendSample[], range: TimeRange, columns: number): readonly TrendPoint[] =>
  trendPoints(samples, range, columns, Number.POSITIVE_INFINITY)
