/**
 * Swarm examines a job only when the job changes, when one of its tasks ends, and when a manager becomes the leader. It
 * then fills each empty slot, whatever the restart policy says.
 * Source: moby/swarmkit manager/orchestrator/jobs/orchestrator.go, replicated/reconciler.go, global/reconciler.go
 */

import type { Service } from '../../snapshot/service.ts'
import type { ClusterService, Slot, SlotOwner } from '../cluster.ts'
import { findFailureSeries } from './failure-series.ts'
import { LOOP_CRASHES, RECENT_CRASH_MS } from './stability.ts'

/** Whether a task of a job has failed and is not restarted. */
export const isFailedJob = ({ kind, slots }: ClusterService): boolean =>
  kind === 'job' && slots.some(({ downReason }) => downReason?.kind === 'ended')

/**
 * Whether Swarm soon tries a failed task of a job again, and the failures are too few for a crash loop. After a long
 * restart delay, a loop would show only after hours.
 */
export function isAwaitingRetry({ liveTask, tasks }: Slot, owner: SlotOwner): boolean {
  const isSoon = owner.service.settings.restart.delayMs <= RECENT_CRASH_MS
  if (owner.kind !== 'job' || liveTask === null || !isSoon) return false
  return findFailureSeries(tasks, owner).length < LOOP_CRASHES
}

export const FAILED_JOB_RUNS_AGAIN = 'But each new leader runs it again, and so does the end of another task of the job'

export function explainJobOnDownNode({ mode, restartCondition }: Service): string {
  if (mode.kind === 'global-job') return 'The job has one task for each node, so it waits for this node'
  return restartCondition === 'none'
    ? "The job waits for the node. With the restart condition none, Swarm doesn't restart the task, not even when the node is removed"
    : 'The job waits for the node. Swarm only starts a task on another node when this one is removed, or down for 24 hours'
}
