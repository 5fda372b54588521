import { sum } from '../basics/amounts.ts'
import type { TimeSpan, Visibility, VisibilityPeriod } from '../dashboard/features/history/replay/visibility.ts'
import type { HeaderLine, RecordedEntry } from '../recording/line.ts'
import type { SwarmEvent } from '../swarm/cluster/cluster.ts'
import type { EndedTaskGroup } from '../swarm/cluster/slots/failures.ts'
import type { Blocker } from '../swarm/doctor/blockers.ts'
import type { SwarmProblem } from '../swarm/doctor/verdict.ts'
import type { Bounds } from '../swarm/life/node-times.ts'
import type { ObservedTask } from '../swarm/life/task-life.ts'
import type { Task } from '../swarm/snapshot/task.ts'

/**
 * The facts about one swarm in a span of a recording. Times are milliseconds since 1970, by the recorder's clock or by
 * the clock of the simulation. Changes have the time of the reading that showed them. Texts and names are untrusted.
 */
export type ReportFacts = {
  readonly header: HeaderLine
  readonly span: TimeSpan
  readonly readingCount: number
  /** The hosts that were read, as the user names them. */
  readonly hosts: readonly string[]
  /** The swarm is a simulation that did not always run in real time. */
  readonly hasCustomPace: boolean
  /** They cover the whole span without gaps. */
  readonly visibilityPeriods: readonly VisibilityPeriod[]
  /** The numbers at the last reading; `null` if there was no reading. */
  readonly size: { readonly nodes: number; readonly services: number } | null
  /** One for each episode, in the order in which they began. */
  readonly problems: readonly RecordedProblem[]
  readonly services: readonly ServiceShortage[]
  readonly failures: readonly ServiceFailures[]
  /** The same failures by their episodes, oldest first. */
  readonly failureEpisodes: readonly FailureGroup[]
  /** When each task failed or was lost, also if its node has never reported that. */
  readonly taskLosses: readonly (Bounds & { readonly serviceId: string })[]
  /** Without failures, and without tasks that started, stopped or finished normally. */
  readonly changes: readonly SwarmChange[]
  readonly specChanges: readonly ChangedSettings[]
  readonly updates: readonly UpdateProgress[]
  readonly commands: readonly SentCommand[]
  /** Journal entries about sequences, maintenance, injected faults and new clusters. */
  readonly journalEntries: readonly { readonly at: number; readonly entry: RecordedEntry }[]
}

/** A reading for the trackers. `readAt`: the time of the previous one; `null` at the first. */
export type TrackedReading = {
  readonly at: number
  readonly readAt: number | null
  /** The clock of the report minus the swarm's. */
  readonly clockOffsetMs: number
  readonly observe: (task: Task) => ObservedTask
  readonly heartbeatMs: number
  /** All times without data, also those outside the span, oldest first. */
  readonly gaps: readonly (TimeSpan & { readonly cause: Visibility })[]
  /** The leaders up to this reading, oldest first. */
  readonly leaders: readonly { readonly since: number; readonly nodeId: string | undefined }[]
}

/** A time within bounds, which are equal if it was seen. `isEstimate`: it was not, but `at` is at most a heartbeat off. */
export type ReportTime = Bounds & { readonly at: number; readonly isEstimate: boolean }

/** A duration between two such times. */
export type ReportDuration = { readonly minMs: number; readonly maxMs: number; readonly isEstimate: boolean }

/** The worst problem of an object in one episode. */
export type RecordedProblem = Omit<SwarmProblem, 'kinds'> & {
  readonly firstAt: number
  readonly lastAt: number
  /** Without breaks. Only an outage includes time in which the swarm did not answer. */
  readonly totalMs: number
  /** The episode had not ended at the last reading. */
  readonly isOpen: boolean
  readonly isOutage?: true
  /** A time without data hides a part of it, so it may have been longer. */
  readonly isMinimum?: boolean
  /** How long such an outage can have been. */
  readonly maxMs?: number
  readonly isEstimate?: boolean
  readonly blocker?: Blocker
}

/** A period in which a server had no running task. It ends with the last time at which the swarm answered. */
export type ServiceOutage = TimeSpan & {
  /** The numbers and the cause. */
  readonly text: string
  readonly isOpen: boolean
  /** How much earlier it may have begun: in a time without data, or with an engine that was back before Swarm missed it. */
  readonly maxUnseenMs: number
  /** The task whose end began it has only a range for that time. */
  readonly isStartUnknown: boolean
  /** Its time without data in which Swarm has replaced a task. That task may have run. */
  readonly doubtfulMs: number
  /** Its start is the estimate of a loss, with a long heartbeat. */
  readonly isEstimate: boolean
}

/**
 * The time that a service was below target. A first start does not count, unless it fails. Only the time in which the
 * swarm answered counts.
 */
export type ServiceShortage = {
  readonly id: string
  readonly name: string
  readonly belowTargetMs: number
  /** The part of `belowTargetMs` in which a server had no running slot. */
  readonly noneRunningMs: number
  /** A time without data hides a part of `belowTargetMs`. */
  readonly isBelowTargetMinimum: boolean
  /** The same for `noneRunningMs`, or the span ends while only tasks on silent nodes may run. */
  readonly isNoneRunningMinimum: boolean
  /** A period begins with the estimate of a loss, with a long heartbeat. */
  readonly isEstimate: boolean
  /** The periods below target, oldest first. */
  readonly periods: readonly TimeSpan[]
  readonly outages: readonly ServiceOutage[]
  /** When the most slots were missing for the longest time; `null` if the service was never below target. */
  readonly worst: { readonly at: number; readonly running: number; readonly desired: number } | null
  /** In order of first appearance. */
  readonly causes: readonly string[]
}

export type ServiceFailures = {
  readonly service: string
  readonly count: number
  /** The most frequent cause first. */
  readonly groups: readonly FailureGroup[]
}

/** The failures of one service that have the same cause, or tasks that were lost together. `slots`: their names. */
export type FailureGroup = EndedTaskGroup & {
  readonly service: string
  readonly isProbablyUnhealthy?: true
  /** When the first failure was reported, if its node had been away; otherwise `null`. */
  readonly reportedAt: number | null
  readonly slots: readonly string[]
  readonly first: ReportTime
  readonly last: ReportTime
  readonly recovery: {
    /** The number of failures before which another task was already running. */
    readonly replacedCount: number
    /** For each other failure after which the slot ran again, the time until then. The shortest comes first. */
    readonly durations: readonly ReportDuration[]
    /** The number of failures after which the slot has run only in a gap, if at all. */
    readonly unseenCount: number
    /** Slots that did not run again before the end of the span, although they still existed. */
    readonly stillDown: readonly string[]
  }
}

/**
 * `earliestAt`: set if nothing was recorded for a while before the change was seen. The change happened at some time
 * between `earliestAt` and `at`.
 */
export type ChangeTime = { readonly at: number; readonly earliestAt: number | null }

export type SwarmChange = ChangeTime & { readonly event: SwarmEvent }

/** The changed settings of a service, such as `secret cert added`. Its image and its replicas have events. */
export type ChangedSettings = ChangeTime & { readonly service: string; readonly settings: readonly string[] }

/**
 * An update of a service. `startedAt`: `null` if no reading in the span showed its start. `replaced`: the service was
 * changed again or removed before the update was complete.
 */
export type UpdateProgress = {
  readonly service: string
  readonly startedAt: number | null
  readonly steps: readonly UpdateStep[]
  readonly replaced: { readonly at: number; readonly by: 'change' | 'removal' } | null
}

type UpdateStep = { readonly at: number } & Pick<
  Extract<SwarmEvent, { readonly kind: 'update-changed' }>,
  'to' | 'message' | 'stop' | 'below'
>

/** A command that swarmtop sent to the swarm. */
export type SentCommand = {
  readonly sentAt: number
  readonly command: string
  readonly outcome:
    | { readonly kind: 'converged' | 'failed'; readonly at: number; readonly text: string }
    /** swarmtop stopped tracking the command before it had a result. */
    | { readonly kind: 'left'; readonly at: number }
    /** The recording has no result before the end of the span. */
    | { readonly kind: 'open' }
}

/** Sums up the periods that have one of these visibilities. */
export function totalDurationMs(periods: readonly VisibilityPeriod[], ...visibilities: readonly Visibility[]): number {
  return measureSpans(periods.filter(({ visibility }) => visibilities.includes(visibility)))
}

export const measureBetween = (from: Bounds, to: Bounds): ReportDuration => ({
  minMs: Math.max(0, to.earliest - from.latest),
  maxMs: Math.max(0, to.latest - from.earliest),
  isEstimate: false,
})

/** Their total length in milliseconds. */
export const measureSpans = (spans: Iterable<TimeSpan>): number => sum(Array.from(spans, ({ from, to }) => to - from))

/** Yields the parts of the spans that lie in the periods. Both lists must be in order of time. */
export function* intersectPeriods<Span extends TimeSpan>(
  spans: readonly Span[],
  periods: readonly TimeSpan[],
): Generator<Span> {
  let [spanIndex, periodIndex] = [0, 0]
  for (;;) {
    const [span, period] = [spans[spanIndex], periods[periodIndex]]
    if (span === undefined || period === undefined) return
    const [from, to] = [Math.max(span.from, period.from), Math.min(span.to, period.to)]
    if (from < to) yield { ...span, from, to }
    if (span.to < period.to) spanIndex += 1
    else periodIndex += 1
  }
}
