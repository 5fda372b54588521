// Answers three questions about a service's update or rollback: how far it is, which tasks have failed, and why it
// stopped. An update is "unfinished" while it runs or is paused. It has "stopped" if Swarm paused it or rolled it back.

import { memoize } from '../../../basics/memoize.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { hasEndedByItself, hasFailed, hasFailedOrWasLost } from '../../life/outcome.ts'
import { isLive } from '../../rules/task-states.ts'
import { isPausedState, isUnfinishedUpdateState, isUpdatingState } from '../../rules/update-states.ts'
import type { Node } from '../../snapshot/node.ts'
import { isJob, type Service, wasRolledBack } from '../../snapshot/service.ts'
import { formatNodeName, type Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService, Slot, SwarmEvent, UpdateStop } from '../cluster.ts'
import { hasProbablyFailedHealthCheck, shortenPullError } from '../slots/task-end.ts'
import { createWantedFilter } from './task-version.ts'

type ServiceWithSlots = Pick<ClusterService, 'service' | 'slots'>
type NodeNames = Pick<Cluster, 'nodeById'>
type UpdateEvent = SwarmEvent & { readonly kind: 'update-changed' }
/** A task with the name of its slot, such as `web.2`. */
type NamedTask = { readonly name: string; readonly task: Task }

/**
 * The progress of a slot in an update or a rollback. `task`: the task to which `stage` refers. `failed`: the new task
 * ended, and no other one is running yet. `waiting`: the slot has no live task.
 */
export type SlotProgress = { readonly slot: Slot } & (
  | { readonly stage: 'new' | 'starting' | 'failed' | 'old'; readonly task: Task }
  | { readonly stage: 'waiting' }
)

// How far is the update?

/** False for jobs, which have iterations instead: the rollback of a job stays in `rollback_started` for ever. */
export const hasUnfinishedUpdate = (service: Service): boolean =>
  isUnfinishedUpdateState(service.update?.state) && !isJob(service)

export const isUpdateRunning = ({ update }: Service): boolean => isUpdatingState(update?.state)

/** The progress of each slot that the update has to replace; empty without an unfinished update. */
export const findUpdateSlots = memoize((entry: ClusterService): readonly SlotProgress[] => {
  if (!hasUnfinishedUpdate(entry.service)) return []
  const isNew = createNewTaskFilter(entry)
  return entry.slots
    .filter(slot => slot.liveTask !== null || slot.downReason !== null)
    .map(slot => judgeSlotProgress(slot, isNew))
})

/** Counts the slots that run a task of the new version; `null` without an unfinished update. */
export const countUpdatedSlots = memoize((entry: ClusterService) => {
  if (!hasUnfinishedUpdate(entry.service)) return null
  return {
    renewed: findUpdateSlots(entry).filter(({ stage }) => stage === 'new').length,
    total: entry.desired,
  } as const
})

/** Counts the running tasks that an unfinished update has yet to replace. */
export function countOldTasks(entry: ClusterService): number {
  const isNew = createNewTaskFilter(entry)
  return entry.slots.flatMap(({ runningTasks }) => runningTasks).filter(task => !isNew(task)).length
}

// Which tasks have failed?

/** The tasks of an unfinished update that failed or were lost, newest first. Includes slots that run again. */
export function listUpdateFailures({ service, slots }: ServiceWithSlots): readonly Task[] {
  if (!hasUnfinishedUpdate(service)) return []
  const startedAt = service.update?.startedAt ?? 0
  return slots
    .flatMap(({ tasks }) => tasks.filter(task => hasFailedOrWasLost(task) && task.createdAt >= startedAt))
    .toSorted((one, other) => other.stateAt - one.stateAt)
}

/** This need not be the task that paused the update: Swarm soon deletes that task if the next ones fail too. */
export const findNewestFailureIfPaused = (entry: ServiceWithSlots): Task | null =>
  isPausedState(entry.service.update?.state) ? (listUpdateFailures(entry)[0] ?? null) : null

// Why has the update stopped?

/** The task that made Swarm stop the update; `null` if Swarm has deleted the task, or if no task was the cause. */
export const findTaskThatStoppedUpdate = memoize((entry: ServiceWithSlots): NamedTask | null => {
  const { update } = entry.service
  // Swarm's message names the task, except after a completed rollback.
  if (update?.state === 'rollback_completed') return inferRollbackCause(entry)
  const taskId = TASK_ID_IN_MESSAGE.exec(update?.message ?? '')?.[1]
  return taskId === undefined ? null : findNamedTask(entry, taskId)
})

/**
 * The best known reason for the stop: the task that caused it, else a later failure of the same version, else Swarm's
 * message. Without `names`, the node is left out.
 */
export function findUpdateStop(entry: ServiceWithSlots, names: NodeNames | null = null): UpdateStop {
  const cause = findTaskThatStoppedUpdate(entry) ?? findSubstituteCause(entry)
  if (cause === null) return { kind: 'message', message: readUpdateMessage(entry.service) }
  const { state, error, nodeId } = cause.task
  return {
    kind: 'task',
    task: cause.name,
    state,
    node: nodeId === '' || names === null ? '' : formatNodeName(nodeId, names),
    error,
    ...(hasProbablyFailedHealthCheck(cause.task) && { isProbablyUnhealthy: true }),
    ...(isStoppedByDrain(cause.task, names?.nodeById.get(nodeId)?.node) && { isDrained: true }),
  }
}

/** `web.2 rejected on w1: No such image: web:2`. Untrusted text. */
export function formatUpdateStop(stop: UpdateStop): string {
  if (stop.kind === 'message') return stop.message
  if (stop.isDrained) return `the drain of ${stop.node} stopped ${stop.task}`
  const where = stop.node === '' ? '' : ` on ${stop.node}`
  if (stop.isProbablyUnhealthy) return `${stop.task} probably unhealthy${where}`
  // While Swarm monitors a new task, even an exit without an error counts as a failure.
  const end = stop.state === 'complete' ? 'exited without an error' : stop.state
  return `${stop.task} ${end}${where}${stop.error === '' ? '' : `: ${shortenPullError(stop.error)}`}`
}

/** The result of `findUpdateStop` as text. Untrusted text. */
export const explainStoppedUpdate = (entry: ServiceWithSlots, names: NodeNames | null = null): string =>
  formatUpdateStop(findUpdateStop(entry, names))

/** The reason that an event gives for a new state of an update. Untrusted text. */
export const explainUpdateChange = ({ message, stop }: Pick<UpdateEvent, 'message' | 'stop'>): string =>
  stop === undefined ? message : formatUpdateStop(stop)

/** Swarm's message about an update, without the ID of a task. Swarm deletes tasks, so IDs can't be looked up. */
export const readUpdateMessage = ({ update }: Service): string =>
  (update?.message ?? '').replace(/ of task [0-9a-z]{25}\b/, ' of a task')

/**
 * Selects the tasks that were created since the start of the update. An automatic rollback keeps the start time of the
 * failed update, and the tasks that the update did not reach, so there the specs are compared instead.
 */
function createNewTaskFilter({ service, slots }: ClusterService): (task: Task) => boolean {
  const startedAt = service.update?.startedAt ?? Number.POSITIVE_INFINITY
  const isRecent = (task: Task) => task.createdAt >= startedAt
  if (!wasRolledBack(service)) return isRecent
  const hasWantedSpec = createWantedFilter({ service, slots })
  const areSpecsEqual = slots.every(({ tasks }) => tasks.every(hasWantedSpec))
  return areSpecsEqual ? isRecent : hasWantedSpec
}

function judgeSlotProgress(slot: Slot, isNew: (task: Task) => boolean): SlotProgress {
  const running = slot.runningTasks.find(isNew)
  if (running !== undefined) return { slot, stage: 'new', task: running }
  const failed = slot.tasks.find(task => isNew(task) && hasFailedOrWasLost(task))
  if (failed !== undefined) return { slot, stage: 'failed', task: failed }
  const live = slot.tasks.filter(task => isLive(task.desired))
  const starting = live.find(isNew)
  if (starting !== undefined) return { slot, stage: 'starting', task: starting }
  const [old] = live
  return old === undefined ? { slot, stage: 'waiting' } : { slot, stage: 'old', task: old }
}

/**
 * The first new task that ended by itself. An automatic rollback keeps the start time of the failed update. A rollback
 * requested by a user has its own start time, and its new tasks have the previous version.
 */
function inferRollbackCause({ service, slots }: ServiceWithSlots): NamedTask | null {
  const { startedAt = null, completedAt = null } = service.update ?? {}
  if (startedAt === null || isJob(service)) return null
  const isDuringUpdate = (task: Task) => task.createdAt >= startedAt && task.stateAt <= (completedAt ?? task.stateAt)
  const hasWantedSpec = createWantedFilter({ service, slots })
  const ended = slots
    .flatMap(({ name, tasks }) => tasks.filter(isDuringUpdate).map(task => ({ name, task })))
    .filter(({ task }) => hasEndedByItself(task))
    .toSorted((one, other) => one.task.stateAt - other.task.stateAt)
  // If an update changes only ports, the specs of the tasks stay the same.
  return ended.find(({ task }) => !hasWantedSpec(task)) ?? ended[0] ?? null
}

/** The newest failed task of the version whose update is paused. Skips lost tasks, because they show no cause. */
function findSubstituteCause(entry: ServiceWithSlots): NamedTask | null {
  if (findNewestFailureIfPaused(entry) === null) return null
  const task = listUpdateFailures(entry).filter(hasFailed).find(createWantedFilter(entry))
  return task === undefined ? null : findNamedTask(entry, task.id)
}

function findNamedTask({ slots }: ServiceWithSlots, taskId: string): NamedTask | null {
  for (const { name, tasks } of slots) {
    const task = tasks.find(({ id }) => id === taskId)
    if (task !== undefined) return { name, task }
  }
  return null
}

/** A much later drain has not stopped the task. The minute allows for the node's last change, after its tasks end. */
function isStoppedByDrain({ state, stateAt, lostWith, isRestarted }: Task, node: Node | undefined): boolean {
  const wasStoppedBySwarm = state === 'shutdown' && lostWith === null && isRestarted !== true
  return wasStoppedBySwarm && node?.availability === 'drain' && node.updatedAt <= stateAt + MINUTE_MS
}

const TASK_ID_IN_MESSAGE = / of task (\S+)/
