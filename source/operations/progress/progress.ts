import type { Integer } from '../../basics/exact-json.ts'
import { formatCount } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { countDownSteady, STEADY_MS, type SteadyTime } from '../../swarm/cluster/slots/stability.ts'
import type { SlotState } from './recorded-values.ts'
import { formatResultDetail, type ResultDetail } from './result-detail.ts'
import { formatSlotState } from './slot-state.ts'

/**
 * The progress of an accepted operation. `done` and `total` count tasks; they are 0 and 1 for a single change.
 * `steadySince`: the time from which all tasks run and are only monitored, by the engine's clock.
 */
export type Progress =
  | {
      readonly kind: 'running'
      readonly text: string
      readonly done: number
      readonly total: number
      readonly wait?: ProgressWait
      readonly steadySince?: number
    }
  | { readonly kind: 'converged'; readonly detail: ResultDetail }
  | { readonly kind: 'failed'; readonly detail: ResultDetail }

/** The thing that an operation waits for. `trouble` will probably not end by itself, and `countdown` has the time left. */
export type ProgressWait = { readonly kind: 'usual' | 'countdown' | 'trouble'; readonly text: string }

export const running = (text: string, done: number, total: number, wait?: ProgressWait): Progress => ({
  kind: 'running',
  text,
  done,
  total,
  ...(wait && { wait }),
})
export const converged = (detail: ResultDetail): Progress => ({ kind: 'converged', detail })
export const failed = (detail: ResultDetail): Progress => ({ kind: 'failed', detail })

/** No reading shows the change yet. */
export const AWAITING_READING = running('accepted, waiting for new data', 0, 1)

/** Contains names and errors from the cluster: untrusted text. */
export const formatProgress = (progress: Progress): string =>
  progress.kind === 'running'
    ? [progress.text, progress.wait?.text].filter(Boolean).join(', ')
    : formatResultDetail(progress.detail)

export const countDown = (leftMs: number): ProgressWait => ({
  kind: 'countdown',
  text: `${Math.ceil(leftMs / SECOND_MS)} s of monitoring left`,
})

/** `undefined` for a slot that runs. */
export const waitForSlotState = (state: SlotState | null, isTrouble: boolean): ProgressWait | undefined =>
  state === null ? undefined : { kind: isTrouble ? 'trouble' : 'usual', text: formatSlotState(state) }

/** `2 of 3 running`, or `0 of 1 task completed` for a service that is not meant to keep running. */
export const formatReplicaProgress = ({ kind, running, idle, desired }: ClusterService): string =>
  kind === 'server' ? `${running} of ${desired} running` : `${idle} of ${formatCount(desired, 'task')} completed`

/** The result for a service whose slots all run, or have all completed. */
export const describeReplicas = ({ kind, running, desired }: ClusterService): ResultDetail =>
  kind === 'server' || desired === 0 ? { kind: 'running', running } : { kind: 'tasks-completed', tasks: desired }

/** An accepted operation, with the data to find its progress. */
export type WatchedOperation = {
  /** The cluster when the operation was requested, and now. */
  readonly before: Cluster
  readonly after: Cluster
  /** Readings with this version of the object, or an older one, do not show the change. */
  readonly version: number
  /** The counter of a forced update; otherwise `null`. */
  readonly forceUpdate: Integer | null
  readonly elapsedMs: number
  /** The progress at the previous reading; left out at the first one. */
  readonly previous?: Progress
  /** The operation was reported as failed. Only the present state counts, and the caller monitors it. */
  readonly isReview?: true
}

/** Counts down the monitor time while all tasks run. It starts again after a progress without `steadySince`. */
export function monitorTasks({ previous, after }: WatchedOperation, monitorMs = STEADY_MS.tasks): SteadyTime {
  const since = previous?.kind === 'running' ? (previous.steadySince ?? null) : null
  return countDownSteady(since, after.snapshot.takenAt, monitorMs)
}
