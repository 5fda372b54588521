import { sum } from '../../basics/amounts.ts'
import { memoize } from '../../basics/memoize.ts'
import type { ConnectionStatus } from '../../recording/entry.ts'
import type { ApiLoad } from '../../swarm/api/simulation.ts'
import type { Cluster, SwarmEvent } from '../../swarm/cluster/cluster.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { withSwarm } from './change-state.ts'
import { displayNow } from './clock.ts'
import { findNodeUsage } from './node-reports.ts'
import type { Reading, RequestRates, TrendSample } from './observations.ts'
import type { State } from './state.ts'
import { mergeUsage, sampleUsage } from './usage-sample.ts'

/** Enough for one sample per second of the last minutes, and for charts of several days. */
export const MAX_TREND_SAMPLES = 1000

/** Adds a sample for a new reading. `events`: the events since the previous reading. */
export function addReadingToTrends(state: State, next: Reading, events: readonly SwarmEvent[]): readonly TrendSample[] {
  const { cluster, roundTripMs } = next
  const updated = withSwarm(state, { reading: next })
  const usage = new Map([...state.swarm.nodeReports.usage].filter(([id]) => findNodeUsage(updated, id) !== null))
  return addCountsToTrends(state.swarm.trends, {
    at: displayNow(updated),
    isSameSwarm: state.swarm.reading?.cluster.snapshot.clusterId === cluster.snapshot.clusterId,
    link: state.swarm.polling.link,
    loads: listLoads(state, cluster),
    counts: {
      running: cluster.running,
      desired: cluster.desired,
      failures: countEndedTasks(events),
      roundTripMs,
      ...sampleUsage({ usage }, state.now, state.swarm.trends.at(-1)?.usage, (taskId, nodeId) =>
        mapServiceIds(cluster.nodeById.get(nodeId)?.tasks ?? []).get(taskId),
      ),
    },
  })
}

const mapServiceIds = memoize((tasks: readonly Task[]) => new Map(tasks.map(({ id, serviceId }) => [id, serviceId])))

/** A scenario can have a load for a service that the user has not created yet. */
function listLoads({ swarm: { simulation } }: State, { services, snapshot }: Cluster): readonly ApiLoad[] {
  const loads = snapshot.scenario === '' ? [] : (simulation?.status?.load ?? [])
  return loads.filter(
    load => load.requestsPerSecond + load.requests > 0 && services.some(({ service }) => service.name === load.service),
  )
}

export const countEndedTasks = (events: readonly SwarmEvent[]): number =>
  events.filter(({ kind }) => kind === 'task-ended').length

/**
 * Like `addReadingToTrends`, for known counts. `at`: by the clock of `displayNow`. `isSameSwarm`: whether the previous
 * reading was of the same swarm. `link`: the connection before this reading.
 */
export function addCountsToTrends(
  trends: readonly TrendSample[],
  next: {
    readonly at: number
    readonly isSameSwarm: boolean
    readonly link: ConnectionStatus
    readonly loads?: readonly ApiLoad[] | undefined
    readonly counts: Omit<TrendSample, 'from' | 'at'>
  },
): readonly TrendSample[] {
  const { at, isSameSwarm, link, loads = [], counts } = next
  const before = isSameSwarm ? dropLaterSamples(trends, at) : []
  const wasGone = link.kind !== 'live' && link.kind !== 'late'
  const last = before.at(-1)
  return appendTrendSample(last?.loads === undefined ? before : before.with(-1, withoutLoads(last)), {
    from: wasGone ? at : (last?.at ?? at),
    at,
    ...counts,
    ...(loads.length > 0 && { loads, requests: measureRequests(loads, wasGone ? [] : (last?.loads ?? [])) }),
  })
}

const withoutLoads = ({ loads: _, ...sample }: TrendSample): TrendSample => sample

/** Uses the counts since the previous sample if there are any, so that failures between two samples are not missed. */
function measureRequests(loads: readonly ApiLoad[], previous: readonly ApiLoad[]): RequestRates {
  const failureRates = loads.map(load => {
    const before = previous.find(({ service }) => service === load.service)
    if (before === undefined || load.requests <= before.requests) return measureFailureRate(load)
    const share = (load.failures - before.failures) / (load.requests - before.requests)
    return load.requestsPerSecond * Math.min(1, Math.max(0, share))
  })
  const failed = sum(failureRates)
  return { served: sum(loads.map(({ requestsPerSecond }) => requestsPerSecond)) - failed, failed }
}

/** The requests a second that fail at present. */
export const measureFailureRate = ({ requestsPerSecond, backends, answeringBackends }: ApiLoad): number =>
  requestsPerSecond * (backends === 0 ? 1 : 1 - answeringBackends / backends)

/** `1,000/s`, `7.5/s`. */
export const formatRate = (perSecond: number): string =>
  `${perSecond.toLocaleString('en', { maximumFractionDigits: perSecond < 10 ? 1 : 0 })}/s`

/** Adds a sample. If there are too many, merges older ones. */
export function appendTrendSample(samples: readonly TrendSample[], sample: TrendSample): readonly TrendSample[] {
  const more = [...samples, sample]
  return more.length > MAX_TREND_SAMPLES ? mergeOldSamples(more, sample.at).slice(-MAX_TREND_SAMPLES) : more
}

/**
 * Drops samples after this time. They exist if the clock was set back, for example because a simulation was restarted.
 */
function dropLaterSamples(samples: readonly TrendSample[], at: number): readonly TrendSample[] {
  const last = samples.at(-1)
  return last === undefined || last.at <= at ? samples : samples.filter(sample => sample.at <= at)
}

/** Keeps samples apart if readings failed between them, so that the gap stays visible. */
function mergeOldSamples(samples: readonly TrendSample[], now: number): readonly TrendSample[] {
  const thinned: TrendSample[] = []
  for (const sample of samples) {
    const before = thinned.at(-1)
    const isNext = before !== undefined && sample.from <= before.at
    if (isNext && sample.at - before.from <= (now - sample.at) / MIN_CHART_POINTS) {
      thinned[thinned.length - 1] = mergeTrendSamples(before, sample)
    } else {
      thinned.push(sample)
    }
  }
  return thinned
}

/**
 * A sample covers at most this fraction of its age. So a chart has at least this many points, whatever its time span.
 */
const MIN_CHART_POINTS = 60

/** Keeps the worst values, because short problems are what users look for later. */
export function mergeTrendSamples(one: TrendSample, other: TrendSample): TrendSample {
  const { running, desired } = one.desired - one.running > other.desired - other.running ? one : other
  return {
    from: one.from,
    at: other.at,
    running,
    desired,
    failures: one.failures + other.failures,
    roundTripMs: Math.max(one.roundTripMs, other.roundTripMs),
    ...mergeUsage(one.usage, other.usage),
    ...findWorstRequests([one, other]),
  }
}

export function findWorstRequests(samples: readonly TrendSample[]): Pick<TrendSample, 'requests'> {
  const rates = samples.flatMap(({ requests }) => requests ?? [])
  return rates.length === 0 ? {} : { requests: rates.reduce((one, other) => (one.failed > other.failed ? one : other)) }
}
