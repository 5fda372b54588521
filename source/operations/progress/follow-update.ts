import { assertNever } from '../../basics/assert-never.ts'
import type { Cluster, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { isAlwaysServer } from '../../swarm/cluster/service-kind.ts'
import { findActivity } from '../../swarm/cluster/slots/find-activity.ts'
import { isUnlikelyToRun } from '../../swarm/cluster/slots/slot-condition.ts'
import { findTaskThatStoppedUpdate, findUpdateStop } from '../../swarm/cluster/updates/update-progress.ts'
import { hasEndedByItself, hasFailedOrWasLost } from '../../swarm/life/outcome.ts'
import { isLive, isTerminal } from '../../swarm/rules/task-states.ts'
import type { UpdateState } from '../../swarm/rules/update-states.ts'
import type { Service, ServiceUpdateStatus } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { converged, failed, type Progress, running, type WatchedOperation, waitForSlotState } from './progress.ts'
import type { SlotState } from './recorded-values.ts'
import { formatReplaced } from './result-detail.ts'
import { describeSlot, findPlainCause } from './slot-state.ts'

/** The update to follow. */
type RequestedUpdate = {
  /** Whether the update has created the task. */
  readonly isNew: (task: Task) => boolean
  /**
   * The cluster before the operation; `null` if it is unknown. Slots that already ran a new task then are not replaced.
   */
  readonly before: Cluster | null
  /** The update is a rollback that the user requests. */
  readonly isRollback: boolean
  /** Whether the orchestrator has had time to begin. Before that, a missing update status means nothing. */
  readonly hasBegun: boolean
}

/** The orchestrator handles a changed service at once, and writes the update status in its next transaction. */
export const hasBegun = ({ elapsedMs }: Pick<WatchedOperation, 'elapsedMs'>): boolean => elapsedMs >= BEGINS_WITHIN_MS

const BEGINS_WITHIN_MS = 2_000

/** Whether the service has changed so recently that its update may have no status yet. */
export const mayUpdateBegin = ({ update, updatedAt }: Service, { snapshot }: Cluster): boolean =>
  update === null && !hasBegun({ elapsedMs: Math.abs(snapshot.takenAt - updatedAt) })

/**
 * An update has converged when Swarm reports it as completed and every slot runs a new task. Swarm reports this after
 * it has monitored the last new task. There is no status if nothing had to be changed, or if the service was updated
 * again. If the service is not meant to keep running, the new tasks must have completed.
 */
export function followUpdate(entry: ClusterService, after: Cluster, requested: RequestedUpdate): Progress {
  if (entry.kind === 'job') return followJob(entry, after)
  const replacement = findReplacement(entry, after, requested)
  const { update } = entry.service
  if (update === null) {
    return replacement.open.length === 0 && requested.hasBegun
      ? reportReplaced(replacement)
      : reportReplacing(replacement, after, requested)
  }
  const stage = stageOf(update.state, requested)
  switch (stage) {
    case 'running':
      return reportReplacing(replacement, after, requested)
    case 'completed':
      return followCompletedUpdate(replacement, update, after, requested)
    case 'paused':
      return mayPauseBeHarmless(entry, after)
        ? reportReplacing(replacement, after, requested)
        : failed({ kind: 'update-paused', stop: findUpdateStop(entry, after) })
    case 'rolled-back':
      return failed({ kind: 'rolled-back', stop: findUpdateStop(entry, after) })
    case 'replaced':
      return failed({ kind: 'update-replaced' })
    default:
      return assertNever(stage)
  }
}

/**
 * Swarm also pauses an update when a new task completes as it should. Such an update counts as completed as soon as the
 * reading shows this for each slot. Until then the pause is no verdict: the tasks may have been read before the service,
 * and the new tasks of other slots may still run.
 */
export function mayPauseBeHarmless(entry: ClusterService, after: Cluster): boolean {
  const { service, kind, slots } = entry
  if (isAlwaysServer(service)) return false
  const cause = findTaskThatStoppedUpdate(entry)?.task
  if (cause === undefined || !isTerminal(cause.state)) return !isReadingFinal(service, after)
  if (kind === 'server' || cause.state !== 'complete') return false
  const isUnderWay = ({ liveTask, idleReason }: Slot): boolean =>
    idleReason === null && liveTask !== null && liveTask.createdAt >= (service.update?.startedAt ?? 0)
  return slots.some(isUnderWay) && !slots.some(isUnlikelyToRun)
}

/** Whether the tasks of the reading show what has followed from the last change of the service. */
export const isReadingFinal = ({ updatedAt }: Service, { snapshot }: Cluster): boolean =>
  snapshot.takenAt - updatedAt >= SETTLES_MS

type Stage = 'running' | 'completed' | 'paused' | 'rolled-back' | 'replaced'

/** Swarm also reports a rollback as `completed` if the failure action is `rollback`. */
function stageOf(state: UpdateState, { isRollback }: RequestedUpdate): Stage {
  switch (state) {
    case 'updating':
      return isRollback ? 'replaced' : 'running'
    case 'completed':
      return 'completed'
    case 'paused':
      return isRollback ? 'replaced' : 'paused'
    case 'rollback_started':
      return isRollback ? 'running' : 'rolled-back'
    case 'rollback_completed':
      return isRollback ? 'completed' : 'rolled-back'
    case 'rollback_paused':
      return isRollback ? 'paused' : 'rolled-back'
    default:
      return assertNever(state)
  }
}

/** The slots whose tasks the update replaces. `open`: those whose new task has not reached the `goal`. */
type Replacement = {
  readonly goal: 'replaced' | 'completed'
  readonly done: number
  readonly total: number
  readonly open: readonly Slot[]
}

function findReplacement(
  { service, kind, slots }: ClusterService,
  after: Cluster,
  { isNew, before }: RequestedUpdate,
): Replacement {
  const oldIds = new Set(before?.serviceById.get(service.id)?.slots.flatMap(({ tasks }) => tasks.map(({ id }) => id)))
  const isOld = ({ id }: Task): boolean => oldIds.has(id)
  const runsNew = (task: Task): boolean => isNew(task) && findActivity(task, after) === 'running'
  const isDone = (slot: Slot): boolean =>
    kind === 'server' ? slot.tasks.some(runsNew) : hasCompletedRun(slot, isNew, isOld)
  const wanted = slots.filter(
    slot =>
      (slot.liveTask ?? slot.downReason ?? slot.idleReason) !== null &&
      !isSkipped(slot, service, after, isNew) &&
      !(kind === 'server' && slot.tasks.some(task => isOld(task) && runsNew(task))),
  )
  const open = wanted.filter(slot => !isDone(slot))
  const goal = kind === 'server' || wanted.length === 0 ? 'replaced' : 'completed'
  return { goal, done: wanted.length - open.length, total: wanted.length, open }
}

/**
 * Only the last run counts, because an earlier one may have had the same image. A timer with a short delay may have begun
 * its next run.
 */
function hasCompletedRun(
  { tasks, idleReason }: Slot,
  isNew: RequestedUpdate['isNew'],
  isOld: (task: Task) => boolean,
): boolean {
  const last = tasks.find(hasEndedByItself)
  return last?.state === 'complete' && isNew(last) && (idleReason !== null || !isOld(last))
}

/**
 * Whether an update leaves the old task of a global service on its node, because that node is paused.
 * Source: moby/swarmkit manager/orchestrator/global/global.go
 */
export function isSkipped(
  { liveTask }: Slot,
  { mode }: Service,
  { nodeById }: Cluster,
  isNew: RequestedUpdate['isNew'],
): boolean {
  if (mode.kind !== 'global' || liveTask === null || isNew(liveTask)) return false
  return nodeById.get(liveTask.nodeId)?.node.availability === 'pause'
}

/**
 * Swarm does nothing more for a completed update. The restart policy handles tasks that do not run now. The result is
 * only final after some seconds: a node's clock can be ahead of the managers', and the tasks may have been read before
 * the service.
 */
function followCompletedUpdate(
  replacement: Replacement,
  update: ServiceUpdateStatus,
  after: Cluster,
  requested: RequestedUpdate,
): Progress {
  if (replacement.open.length === 0) return reportReplaced(replacement)
  if (after.snapshot.takenAt - (update.completedAt ?? 0) < SETTLES_MS)
    return reportReplacing(replacement, after, requested)
  const obstacle = replacement.open.find(slot => isUnlikelyToRun(slot) && !isRetried(slot, update))
  const slot = obstacle === undefined ? null : describeSlot(obstacle, after)
  return slot === null
    ? reportReplacing(replacement, after, requested)
    : failed({ kind: 'update-incomplete', isRollback: requested.isRollback, slot })
}

const SETTLES_MS = 10_000

/** The task failed during the update, and Swarm is starting another one. */
function isRetried({ liveTask, tasks }: Slot, { completedAt }: ServiceUpdateStatus): boolean {
  const failedAt = Math.max(...tasks.filter(hasFailedOrWasLost).map(({ stateAt }) => stateAt))
  return liveTask !== null && !isTerminal(liveTask.state) && failedAt <= (completedAt ?? 0)
}

const reportReplaced = ({ goal, done }: Replacement): Progress => converged({ kind: `tasks-${goal}`, tasks: done })

function reportReplacing(replacement: Replacement, after: Cluster, requested: RequestedUpdate): Progress {
  const { goal, done, total, open } = replacement
  const slot = findBlockedSlot(replacement, after, requested)
  // In a start-first update, the slot still runs while its new task has an error.
  const isTrouble = open.some(isUnlikelyToRun) || (slot?.reason.kind === 'new-task' && slot.reason.error !== '')
  return running(formatReplaced(replacement, null, goal), done, total, waitForSlotState(slot, isTrouble))
}

/** The number of replaced tasks, and the slot that the update waits for. */
export function describeReplaced(
  entry: ClusterService,
  after: Cluster,
  requested: RequestedUpdate,
): { readonly done: number; readonly total: number; readonly slot: SlotState | null } {
  const replacement = findReplacement(entry, after, requested)
  return { done: replacement.done, total: replacement.total, slot: findBlockedSlot(replacement, after, requested) }
}

/** In a start-first update the old task still runs while the new one is blocked. `null`: no slot is being replaced. */
function findBlockedSlot({ open }: Replacement, after: Cluster, { isNew }: RequestedUpdate): SlotState | null {
  const slots = open.toSorted((a, b) => Number(isUnlikelyToRun(b)) - Number(isUnlikelyToRun(a)))
  for (const slot of slots) {
    const state = describeSlot(slot, after) ?? stateOfNewTask(slot, after, isNew)
    if (state !== null) return state
  }
  return null
}

function stateOfNewTask(slot: Slot, after: Cluster, isNew: RequestedUpdate['isNew']): SlotState | null {
  const task = slot.tasks.find(candidate => isNew(candidate) && isLive(candidate.desired))
  if (task === undefined) return null
  const { state, error } = task
  const reason = { kind: 'new-task', state, error } as const
  const cause = findPlainCause(task, after)
  return { slot: slot.name, reason, node: '', at: after.snapshot.takenAt, ...(cause !== null && { cause }) }
}

/** An update of a job starts a new iteration, and has converged when this iteration is completed. */
export function followJob({ service, slots, desired }: ClusterService, after: Cluster): Progress {
  const isDone = (task: Task) => task.jobIteration === service.jobIteration && task.state === 'complete'
  const done = slots.filter(({ tasks }) => tasks.some(isDone)).length
  if (done >= desired) return converged({ kind: 'job-completed', done, desired })
  const obstacle = slots.find(isUnlikelyToRun)
  const state = obstacle === undefined ? null : describeSlot(obstacle, after)
  return running(`${done} of ${desired} completed`, done, desired, waitForSlotState(state, true))
}
