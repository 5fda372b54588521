import type { ConnectionStatus } from '../../recording/entry.ts'
import type { SwarmEvent } from '../../swarm/cluster/cluster.ts'
import { withSwarm } from './change-state.ts'
import { displayNow } from './clock.ts'
import { measureUsedShares } from './node-reports.ts'
import type { Reading, TrendSample } from './observations.ts'
import type { State } from './state.ts'

/** Enough for one sample per second of the last minutes, and for charts of several days. */
export const MAX_TREND_SAMPLES = 1000

/** Adds a sample for a new reading. `events`: the events since the previous reading. */
export function addReadingToTrends(state: State, next: Reading, events: readonly SwarmEvent[]): readonly TrendSample[] {
  const { cluster, roundTripMs } = next
  return addCountsToTrends(state.swarm.trends, {
    at: displayNow(withSwarm(state, { reading: next })),
    isSameSwarm: state.swarm.reading?.cluster.snapshot.clusterId === cluster.snapshot.clusterId,
    link: state.swarm.polling.link,
    counts: {
      running: cluster.running,
      desired: cluster.desired,
      failures: countEndedTasks(events),
      roundTripMs,
      ...measureUsedShares(state.swarm.nodeReports, state.now),
    },
  })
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
    readonly counts: Omit<TrendSample, 'from' | 'at'>
  },
): readonly TrendSample[] {
  const { at, isSameSwarm, link, counts } = next
  const before = isSameSwarm ? dropLaterSamples(trends, at) : []
  const wasGone = link.kind === 'no-leader' || link.kind === 'failed'
  return appendTrendSample(before, { from: wasGone ? at : (before.at(-1)?.at ?? at), at, ...counts })
}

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
    ...findPeakUse([one, other]),
  }
}

export function findPeakUse(samples: readonly TrendSample[]): Pick<TrendSample, 'usedCpu' | 'usedMemory'> {
  const peaks = (['usedCpu', 'usedMemory'] as const).flatMap(name => {
    const shares = samples.flatMap(sample => sample[name] ?? [])
    return shares.length === 0 ? [] : [[name, Math.max(...shares)]]
  })
  return Object.fromEntries(peaks)
}
