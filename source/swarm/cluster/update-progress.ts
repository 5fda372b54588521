import { memoize } from '../../basics/memoize.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import { hasEndedByItself, hasFailed, hasFailedOrWasLost } from '../life/outcome.ts'
import { isLive } from '../rules/task-states.ts'
import { isPausedState, isUnfinishedUpdateState, isUpdatingState } from '../rules/update-states.ts'
import type { Node } from '../snapshot/node.ts'
import { isJob, type Service, wasRolledBack } from '../snapshot/service.ts'
import { formatNodeName, type Task } from '../snapshot/task.ts'
import type { Cluster, ClusterService, Slot, SwarmEvent, UpdateStop } from './cluster.ts'
import { hasProbablyFailedHealthCheck, shortenPullError } from './task-end.ts'
import { createWantedFilter } from './task-version.ts'

/**
 * The progress of a slot in an update or a rollback. `task`: the task to which `stage` refers. `failed`: the new task
 * ended, and no other one is running yet. `waiting`: the slot has no live task.
 */
export type SlotProgress = { readonly slot: Slot } & (
  | { readonly stage: 'new' | 'starting' | 'failed' | 'old'; readonly task: Task }
  | { readonly stage: 'waiting' }
)

/** The slots that the update has to replace; empty if no update is in progress. */
export const findUpdateSlots = memoize((entry: ClusterService): readonly SlotProgress[] => {
  if (!hasUnfinishedUpdate(entry.service)) return []
  const isNew = createNewTaskFilter(entry)
  return entry.slots
    .filter(slot => slot.liveTask !== null || slot.downReason !== null)
    .map((slot): SlotProgress => findSlotProgress(slot, isNew))
})

/** Counts the slots that run a task of the new version. `null` if no update or rollback is in progress. */
export const countUpdatedSlots = memoize(
  (entry: ClusterService): { readonly renewed: number; readonly total: number } | null =>
    hasUnfinishedUpdate(entry.service)
      ? { renewed: findUpdateSlots(entry).filter(({ stage }) => stage === 'new').length, total: entry.desired }
      : null,
)

/** The running tasks that an unfinished update or rollback has yet to replace. */
export function countOldTasks(entry: ClusterService): number {
  const isNew = createNewTaskFilter(entry)
  return entry.slots.flatMap(({ runningTasks }) => runningTasks).filter(task => !isNew(task)).length
}

/** The newest failure of a paused update. Swarm soon deletes the task that paused it, if the next ones fail too. */
export function findPausingFailure(entry: Pick<ClusterService, 'service' | 'slots'>): Task | null {
  const state = entry.service.update?.state
  return isPausedState(state) ? (findUpdateFailures(entry)[0] ?? null) : null
}

/** The tasks that have failed since the update began, newest first. Tasks of slots that run again are included. */
export function findUpdateFailures(entry: Pick<ClusterService, 'service' | 'slots'>): readonly Task[] {
  const { update } = entry.service
  if (update === null || !hasUnfinishedUpdate(entry.service)) return []
  const since = update.startedAt ?? 0
  return entry.slots
    .flatMap(({ tasks }) => tasks.filter(task => hasFailedOrWasLost(task) && task.createdAt >= since))
    .toSorted((one, other) => other.stateAt - one.stateAt)
}

/**
 * Whether an update or a rollback is in progress or paused. Jobs have iterations instead: the rollback of a job stays
 * in `rollback_started` for ever.
 */
export const hasUnfinishedUpdate = (service: Service): boolean =>
  isUnfinishedUpdateState(service.update?.state) && !isJob(service)

export const isUpdateRunning = ({ update }: Service): boolean => isUpdatingState(update?.state)

/**
 * The updater creates new tasks after the start time of the update. An automatic rollback keeps the start time of the
 * failed update, and the tasks that it did not reach, so there the specs are compared instead.
 */
function createNewTaskFilter({ service, slots }: ClusterService): (task: Task) => boolean {
  const startedAt = service.update?.startedAt ?? Number.POSITIVE_INFINITY
  const isRecent = (task: Task) => task.createdAt >= startedAt
  const isRollback = wasRolledBack(service)
  if (!isRollback) return isRecent
  const isWanted = createWantedFilter({ service, slots })
  return slots.every(({ tasks }) => tasks.every(isWanted)) ? isRecent : isWanted
}

function findSlotProgress(slot: Slot, isNew: (task: Task) => boolean): SlotProgress {
  const live = slot.tasks.filter(task => isLive(task.desired))
  const running = slot.runningTasks.find(isNew)
  if (running !== undefined) return { slot, stage: 'new', task: running }
  const failed = slot.tasks.find(task => isNew(task) && hasFailedOrWasLost(task))
  if (failed !== undefined) return { slot, stage: 'failed', task: failed }
  const starting = live.find(isNew)
  if (starting !== undefined) return { slot, stage: 'starting', task: starting }
  const [old] = live
  return old === undefined ? { slot, stage: 'waiting' } : { slot, stage: 'old', task: old }
}

/** The task that made Swarm pause an update or roll it back. `name`: `web.2`. */
type StoppingTask = { readonly name: string; readonly task: Task }

/** If Swarm has deleted the task that paused an update, a later failure stands for it. Without `names`, the node is left out. */
export function findUpdateStop(
  entry: Pick<ClusterService, 'service' | 'slots'>,
  names: Pick<Cluster, 'nodeById'> | null = null,
): UpdateStop {
  const failure = findTaskThatStoppedUpdate(entry) ?? findLaterFailure(entry)
  if (failure === null) return { kind: 'message', message: readUpdateMessage(entry.service) }
  const { state, error, nodeId } = failure.task
  const node = nodeId === '' || names === null ? '' : formatNodeName(nodeId, names)
  return {
    kind: 'task',
    task: failure.name,
    state,
    node,
    error,
    ...(hasProbablyFailedHealthCheck(failure.task) && { isProbablyUnhealthy: true }),
    ...(isStoppedByDrain(failure.task, names?.nodeById.get(nodeId)?.node) && { isDrained: true }),
  }
}

/** A node that was drained much later has not stopped the task. It changes once more when its tasks have ended. */
function isStoppedByDrain({ state, stateAt, lostWith, isRestarted }: Task, node: Node | undefined): boolean {
  const wasStopped = state === 'shutdown' && lostWith === null && isRestarted !== true
  return wasStopped && node?.availability === 'drain' && node.updatedAt <= stateAt + MINUTE_MS
}

/** The newest failed task of the version whose update is paused. A task that was lost with its node shows no cause. */
function findLaterFailure(entry: Pick<ClusterService, 'service' | 'slots'>): StoppingTask | null {
  if (findPausingFailure(entry) === null) return null
  const task = findUpdateFailures(entry).filter(hasFailed).find(createWantedFilter(entry))
  const slot = task && entry.slots.find(({ tasks }) => tasks.includes(task))
  return task && slot ? { name: slot.name, task } : null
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

type UpdateEvent = SwarmEvent & { readonly kind: 'update-changed' }

/** Explains why the state of an update changed. Untrusted text. */
export const explainUpdateChange = ({ message, stop }: Pick<UpdateEvent, 'message' | 'stop'>): string =>
  stop === undefined ? message : formatUpdateStop(stop)

/** Explains why Swarm stopped an update. Without `names`, the node is left out. Untrusted text. */
export const explainStoppedUpdate = (
  entry: Pick<ClusterService, 'service' | 'slots'>,
  names: Pick<Cluster, 'nodeById'> | null = null,
): string => formatUpdateStop(findUpdateStop(entry, names))

/**
 * Finds the task whose ID is in Swarm's message. The message of a completed rollback contains no ID, so the cause is
 * searched among the tasks. `null` if Swarm has deleted the task, or if no task caused the stop.
 */
export const findTaskThatStoppedUpdate = memoize(
  (entry: Pick<ClusterService, 'service' | 'slots'>): StoppingTask | null => {
    const { update } = entry.service
    if (update?.state === 'rollback_completed') return findTaskThatCausedRollback(entry)
    const [, taskId] = / of task (\S+)/.exec(update?.message ?? '') ?? []
    if (taskId === undefined) return null
    for (const { name, tasks } of entry.slots) {
      const task = tasks.find(({ id }) => id === taskId)
      if (task !== undefined) return { name, task }
    }
    return null
  },
)

/**
 * The first new task that ended by itself. An automatic rollback keeps the start time of the failed update. A rollback
 * requested by a user has its own start time, and its new tasks have the previous version.
 */
function findTaskThatCausedRollback({
  service,
  slots,
}: Pick<ClusterService, 'service' | 'slots'>): StoppingTask | null {
  const { startedAt = null, completedAt = null } = service.update ?? {}
  if (startedAt === null || isJob(service)) return null
  const isOfUpdate = (task: Task) => task.createdAt >= startedAt && task.stateAt <= (completedAt ?? task.stateAt)
  const isWanted = createWantedFilter({ service, slots })
  const ended = slots
    .flatMap(({ name, tasks }) => tasks.filter(isOfUpdate).map(task => ({ name, task })))
    .filter(({ task }) => hasEndedByItself(task))
    .toSorted((one, other) => one.task.stateAt - other.task.stateAt)
  // If an update changes only ports, the specs of the tasks stay the same.
  return ended.find(({ task }) => !isWanted(task)) ?? ended[0] ?? null
}

/** Returns Swarm's message about an update, without the ID of a task. Swarm deletes tasks, so IDs can't be looked up. */
export const readUpdateMessage = ({ update }: Service): string =>
  (update?.message ?? '').replace(/ of task [0-9a-z]{25}\b/, ' of a task')
