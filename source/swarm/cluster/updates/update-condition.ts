import { hasFailedToStart } from '../../life/outcome.ts'
import { isTerminal } from '../../rules/task-states.ts'
import { isPausedState } from '../../rules/update-states.ts'
import { wasRolledBack } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService } from '../cluster.ts'
import { hasCrashed } from '../service-kind.ts'
import { hasBrokenSlot } from '../slots/slot-condition.ts'
import { findProofMs, lifetimeOf, UPDATE_PROOF, type UpdateProof } from '../slots/stability.ts'
import { findUpdateSlots, isUpdateRunning, listUpdateFailures } from './update-progress.ts'

/** The condition of the latest update or rollback of a service. */
export type UpdateCondition =
  /** The service was never updated, or longer ago than the proof looks back. */
  | 'none'
  /** No new task has failed, and none has given the proof yet. */
  | 'untried'
  /** New tasks have failed, and none has given the proof. In a paused update, each new task must give it. */
  | 'failing'
  /** The new tasks work, and some slots still have old ones. */
  | 'working'
  /** The new tasks work, and no slot is left to update, even if Swarm keeps the update paused. */
  | 'done'

export function judgeUpdate(
  entry: ClusterService,
  now: number,
  proof: UpdateProof = UPDATE_PROOF.version,
): UpdateCondition {
  const { service, kind, slots } = entry
  if (service.update === null) return 'none'
  if (isPausedState(service.update.state)) return judgePause(entry, now, proof)
  const since = service.update.startedAt ?? 0
  if (now - since >= (proof.maxAgeMs ?? Number.POSITIVE_INFINITY)) return 'none'
  const newTasks = slots.flatMap(({ tasks }) => tasks.filter(({ createdAt }) => createdAt >= since))
  const failures = newTasks.filter(task => hasCrashed(task, kind))
  const hasCompleted = kind !== 'server' && newTasks.some(({ state }) => state === 'complete')
  if (hasCompleted || newTasks.some(task => isProven(task, failures, now, proof)))
    return isUpdateRunning(service) ? 'working' : 'done'
  return failures.length > 0 ? 'failing' : 'untried'
}

/** A pause shows that a new task has failed, even if Swarm has deleted it. So a paused update is never `untried`. */
export type PausedUpdate = Extract<UpdateCondition, 'failing' | 'working' | 'done'>

/** Like `judgeUpdate`, but `null` unless the update or rollback is paused. */
export const judgePausedUpdate = (entry: ClusterService, now: number): PausedUpdate | null =>
  isPausedState(entry.service.update?.state) ? judgePause(entry, now, UPDATE_PROOF.version) : null

/** For advice. `promising`: all slots have run the new version for a short time. Warnings still treat that as `failing`. */
export type PauseOutlook = PausedUpdate | 'promising'

export function judgePauseOutlook(entry: ClusterService, now: number): PauseOutlook | null {
  const paused = judgePausedUpdate(entry, now)
  return paused === 'failing' && judgePause(entry, now, UPDATE_PROOF.pauseInDoubt) === 'done' ? 'promising' : paused
}

/** Like `judgeUpdate`, but a rollback does not count. If an update fails, a rollback is the way out. */
export const isUpdateFailing = (entry: ClusterService, now: number, proof?: UpdateProof): boolean =>
  !wasRolledBack(entry.service) && judgeUpdate(entry, now, proof) === 'failing'

/** Whether the service has a broken slot, a pause that has left work undone, or a recent update that fails. */
export function isServiceFailing(entry: ClusterService, cluster: Cluster): boolean {
  const now = cluster.snapshot.takenAt
  const paused = judgePausedUpdate(entry, now)
  const isUpdateAtFault = paused === null ? isUpdateFailing(entry, now, UPDATE_PROOF.recentUpdate) : paused !== 'done'
  return isUpdateAtFault || hasBrokenSlot(entry, cluster)
}

function judgePause(entry: ClusterService, now: number, proof: UpdateProof): PausedUpdate {
  const slots = findUpdateSlots(entry)
  const reached = slots.filter(({ stage }) => stage !== 'old')
  const failures = listUpdateFailures(entry)
  const works =
    reached.length > 0 && reached.every(one => one.stage === 'new' && isProven(one.task, failures, now, proof))
  if (!works) return 'failing'
  return reached.length === slots.length ? 'done' : 'working'
}

/** Whether a task has clearly outlived the failed ones. A task that has ended needs the longest run of the proof. */
function isProven(task: Task, failures: readonly Task[], now: number, { newTaskRun: run }: UpdateProof): boolean {
  if (task.state === 'running') return now - task.stateAt >= findProofMs(failures, run)
  return isTerminal(task.state) && !hasFailedToStart(task) && lifetimeOf(task) >= run.maxMs
}
