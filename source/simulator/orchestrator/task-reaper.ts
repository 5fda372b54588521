import { addKey, deleteKey, listKeys } from '../state/key-set.ts'
import {
  compareByTimestamp,
  hasJobMode,
  isLiveTask,
  isTaskBefore,
  isTerminalTask,
  type StoredTask,
  slotKey,
} from '../state/objects.ts'
import { tasksOfService, tasksOfSlot, transact } from '../state/store.ts'
import type { StoreChange, Swarm } from '../state/swarm.ts'
import { setLeaderTimer } from '../state/timers.ts'
import type { World } from '../state/world.ts'
import { clearRestartHistory } from './restart.ts'

const BATCH_DELAY_MS = 250
const BATCH_SIZE = 1_000

/**
 * Queues task objects for deletion: tasks with the desired state `remove` once they have stopped, and old history. The
 * history of a slot is checked only when a task is created in it.
 *
 * Source: moby/swarmkit manager/orchestrator/taskreaper/task_reaper.go
 */
export function notifyReaper(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  const { reaper } = swarm.leaderMemory
  for (const change of changes) {
    if (change.kind !== 'task') continue
    const { before, after } = change
    if (after === null) {
      if (before !== null) deleteKey(reaper.tasks, before.id)
      continue
    }
    if (before === null) addKey(reaper.slots, slotKey(after))
    else if (isRemovable(after)) addKey(reaper.tasks, after.id)
  }
  const queued = reaper.slots.size + reaper.tasks.size
  if (queued > BATCH_SIZE) deleteQueuedTasks(world, swarm)
  else if (queued > 0 && reaper.due === null) {
    reaper.due = world.now + BATCH_DELAY_MS
    setLeaderTimer(world, swarm, BATCH_DELAY_MS, { kind: 'reap' })
  }
}

/**
 * A new leader deletes at once the stopped tasks that are to be removed. The history of a slot waits until the next
 * task is created there.
 */
export function initialiseReaper(world: World, swarm: Swarm): void {
  const removable = Object.values(swarm.tasks).filter(isRemovable)
  if (removable.length === 0) return
  transact(world, swarm, transaction => {
    for (const task of removable) transaction.deleteTask(task.id)
  })
}

/** If a full batch has triggered an early run, the old timer still fires. It is then ignored. */
export function onReaperBatchDue(world: World, swarm: Swarm): void {
  const { due } = swarm.leaderMemory.reaper
  if (due !== null && due <= world.now) deleteQueuedTasks(world, swarm)
}

/**
 * Sets the desired state `remove` on all tasks of a deleted service. The reaper deletes them when they have stopped.
 *
 * Source: moby/swarmkit manager/orchestrator/service.go (SetServiceTasksRemove)
 */
export function markTasksOfDeletedServices(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  for (const change of changes) {
    if (change.kind !== 'service' || change.after !== null || change.before === null) continue
    const serviceId = change.before.id
    const tasks = tasksOfService(swarm, serviceId)
    delete swarm.leaderMemory.updates[serviceId]
    clearRestartHistory(swarm, tasks)
    transact(world, swarm, transaction => {
      for (const task of tasks) transaction.updateTask(task.id, { desiredState: 'remove' })
    })
  }
}

function deleteQueuedTasks(world: World, swarm: Swarm): void {
  const { reaper } = swarm.leaderMemory
  reaper.due = null
  transact(world, swarm, transaction => {
    for (const id of listKeys(reaper.tasks)) {
      transaction.deleteTask(id)
      deleteKey(reaper.tasks, id)
    }
    for (const slot of listKeys(reaper.slots)) {
      const { excess, isStillStopping } = findExcessTasks(swarm, slot)
      for (const task of excess) transaction.deleteTask(task.id)
      if (!isStillStopping) deleteKey(reaper.slots, slot)
    }
  })
}

type SlotHistory = { readonly excess: readonly StoredTask[]; readonly isStillStopping: boolean }

/** Finds the tasks beyond the history limit, oldest first. The limit includes the current task. */
function findExcessTasks(swarm: Swarm, slot: string): SlotHistory {
  const history = tasksOfSlot(swarm, slot)
  const limit = readHistoryLimit(swarm, history[0])
  if (history.length <= limit) return { excess: [], isStillStopping: false }
  const excess: StoredTask[] = []
  let kept = 0
  for (const task of history.toSorted(compareByTimestamp)) {
    if (history.length - excess.length <= limit) break
    if (isTerminalTask(task) || (isTaskBefore(task, 'assigned') && !isLiveTask(task))) excess.push(task)
    else kept++
  }
  return { excess, isStillStopping: kept >= 2 }
}

/** Tasks of jobs and of removed services have no limit. */
function readHistoryLimit(swarm: Swarm, task: StoredTask | undefined): number {
  const service = swarm.services[task?.serviceId ?? '']
  if (service === undefined || hasJobMode(service)) return Number.POSITIVE_INFINITY
  const maxAttempts = service.spec.TaskTemplate?.RestartPolicy?.MaxAttempts ?? 0
  if (maxAttempts > 0) return Number(maxAttempts) + 1
  const limit = swarm.cluster.spec.Orchestration?.TaskHistoryRetentionLimit ?? 0
  return limit < 0 ? Number.POSITIVE_INFINITY : Number(limit)
}

function isRemovable(task: StoredTask): boolean {
  return task.desiredState === 'remove' && (isTaskBefore(task, 'assigned') || isTerminalTask(task))
}
