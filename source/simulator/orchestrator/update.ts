import { assertNever } from '../../basics/assert-never.ts'
import { newRecord } from '../../basics/objects.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { isPausedState, isUpdatingState } from '../../swarm/rules/update-states.ts'
import {
  isLiveTask,
  isTaskBefore,
  isTerminalTask,
  type StoredService,
  type StoredTask,
  slotKey,
} from '../state/objects.ts'
import { tasksOfSlot, tasksWithIds, transact } from '../state/store.ts'
import type { DirtySlot, StoreChange, Swarm, Update } from '../state/swarm.ts'
import { setLeaderTimer } from '../state/timers.ts'
import { pickRandomOrder, type World } from '../state/world.ts'
import { delayStart } from './restart.ts'
import type { TaskSlot } from './slots.ts'
import { createTask, isTaskDirty, placeForReplacement, shutDownTasks } from './task.ts'
import {
  handleUpdateFailure,
  markUpdateCompleted,
  markUpdateStarted,
  readUpdateConfig,
  type UpdateConfig,
} from './update-status.ts'

/**
 * Starts a rolling update of the dirty slots of a service. An update that is already running to the same spec
 * continues. Any other running update is dropped. `slotOrder`: whether slots are updated in random or in the given
 * order.
 *
 * Source: moby/swarmkit manager/orchestrator/update/updater.go
 */
export function startUpdate(
  world: World,
  swarm: Swarm,
  service: StoredService,
  slots: readonly TaskSlot[],
  slotOrder: 'random' | 'given',
): void {
  const { leaderMemory } = swarm
  const current = leaderMemory.updates[service.id]
  if (current !== undefined && isSameSpec(current.spec, service.spec)) return
  delete leaderMemory.updates[service.id]

  const state = service.updateStatus?.state
  if (isPausedState(state)) return
  const dirty = slots.filter(slot => isSlotDirty(swarm, service, slot))
  const isResumed = leaderMemory.isResuming && isUpdatingState(state)
  if (dirty.length === 0 && !isResumed) {
    if (isUpdatingState(state)) markUpdateCompleted(world, swarm, service.id)
    return
  }

  const update: Update = {
    serial: leaderMemory.updateSerial++,
    spec: service.spec,
    isRollback: state === 'rollback_started',
    waitingSlots: (slotOrder === 'random' ? pickRandomOrder(world, dirty) : dirty).map(({ tasks }) => ({
      tasks: tasks.map(({ id }) => id),
      isLive: tasks.some(isLiveTask),
    })),
    busyWorkers: 0,
    dirtySlotCount: (isResumed ? slots : dirty).length,
    awaitedTasks: newRecord(),
    newTasks: newRecord(),
    uncheckedTasks: [],
    failureCount: 0,
    isStopped: false,
    isMonitoring: false,
  }
  leaderMemory.updates[service.id] = update
  if (isResumed) {
    awaitSecondTasks(swarm, service, dirty, update)
    awaitBegunSlots(swarm, service, slots, update)
  }
  markUpdateStarted(world, swarm, service.id)
  startNextSlots(world, swarm, service.id, update)
}

/**
 * Gives the free workers to slots whose old task is already shut down, and whose new task is still starting or pending.
 * Further slots in that state got their task from a restart.
 */
function awaitBegunSlots(swarm: Swarm, service: StoredService, slots: readonly TaskSlot[], update: Update): void {
  for (const task of slots.filter(slot => !isSlotDirty(swarm, service, slot)).flatMap(({ tasks }) => tasks)) {
    if (!isLiveTask(task) || !isTaskBefore(task, 'running') || !hasFreeWorker(update)) continue
    const previous = tasksOfSlot(swarm, slotKey(task)).findLast(({ id }) => id !== task.id)
    if (previous === undefined || !isTaskDirty(service, previous, swarm.nodes[previous.nodeId])) continue
    update.awaitedTasks[task.id] = 'running'
    update.newTasks[task.id] = { oldTaskIds: [], noticedAt: null, hasFailed: false }
    update.busyWorkers++
  }
}

/** Gives a worker to each slot of a start-first update whose old task runs until its new task has started. */
function awaitSecondTasks(swarm: Swarm, service: StoredService, slots: readonly TaskSlot[], update: Update): void {
  if (readUpdateConfig(service.spec, update.isRollback).order !== 'start-first') return
  for (const { tasks } of slots) {
    const task = findCleanTask(swarm, service, tasks)
    if (task === undefined || !isTaskBefore(task, 'running')) continue
    const oldTaskIds = tasks.flatMap(other => (other !== task && isLiveTask(other) ? other.id : []))
    update.waitingSlots = update.waitingSlots.filter(slot => !slot.tasks.includes(task.id))
    update.awaitedTasks[task.id] = 'running'
    update.newTasks[task.id] = { oldTaskIds, noticedAt: null, hasFailed: false }
    update.busyWorkers++
  }
}

/** Advances the running updates when tasks start or end. */
export function advanceUpdates(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  for (const change of changes) {
    if (change.kind !== 'task') continue
    const task = change.after ?? change.before
    const update = swarm.leaderMemory.updates[task?.serviceId ?? '']
    if (task === null || update === undefined) continue
    if (isSlotDone(update, task, change.after === null)) {
      finishSlot(world, swarm, update, task)
    }
    if (change.after !== null && isTerminalTask(task) && update.newTasks[task.id] !== undefined) {
      onTaskEnded(world, swarm, task.serviceId, update, task.id)
    }
  }
}

/** The delay after a slot is over, so its worker takes the next slot. */
export function onUpdateDelayOver(world: World, swarm: Swarm, serviceId: string, serial: number): void {
  const update = swarm.leaderMemory.updates[serviceId]
  if (update?.serial !== serial) return
  update.busyWorkers--
  startNextSlots(world, swarm, serviceId, update)
}

/** Called when the final monitoring period is over. */
export function finishUpdate(world: World, swarm: Swarm, serviceId: string, serial: number): void {
  if (swarm.leaderMemory.updates[serviceId]?.serial !== serial) return
  delete swarm.leaderMemory.updates[serviceId]
  markUpdateCompleted(world, swarm, serviceId)
}

/** A worker watches the new task only after the old one has stopped, so an earlier rejection is noticed only then. */
function isSlotDone(update: Update, task: StoredTask, isRemoved: boolean): boolean {
  const awaited = update.awaitedTasks[task.id]
  const canStart = task.desiredState !== 'ready'
  if (awaited === 'start') return isRemoved || canStart
  return awaited === 'running' && !isRemoved && canStart && !isTaskBefore(task, 'running')
}

/** Gives waiting slots to free workers. When all slots are done, the final monitoring period starts. */
function startNextSlots(world: World, swarm: Swarm, serviceId: string, update: Update): void {
  const service = swarm.services[serviceId]
  if (service === undefined) return
  const config = readUpdateConfig(update.spec, update.isRollback)
  while (update.waitingSlots.length > 0 && hasFreeWorker(update)) {
    const slot = update.waitingSlots.shift()
    if (slot === undefined) break
    update.busyWorkers++
    if (updateSlot(world, swarm, service, update, config, slot) === 'done')
      delayNextSlot(world, swarm, serviceId, update)
  }
  if (update.waitingSlots.length > 0 || update.busyWorkers > 0) return
  if (update.isStopped) delete swarm.leaderMemory.updates[serviceId]
  else startMonitoring(world, swarm, serviceId, update, config)
}

function hasFreeWorker({ spec, isRollback, busyWorkers, dirtySlotCount }: Update): boolean {
  const { parallelism } = readUpdateConfig(spec, isRollback)
  return busyWorkers < (parallelism === 0 ? dirtySlotCount : parallelism)
}

/** Starts the final monitoring period and first handles the failures that `onTaskEnded` has put off. */
function startMonitoring(world: World, swarm: Swarm, serviceId: string, update: Update, config: UpdateConfig): void {
  update.isMonitoring = true
  const { serial } = update
  setLeaderTimer(world, swarm, monitoringPeriodMs(config), { kind: 'update-monitored', serviceId, update: serial })
  for (const taskId of update.uncheckedTasks.splice(0)) {
    if (swarm.leaderMemory.updates[serviceId] === update) onTaskEnded(world, swarm, serviceId, update, taskId)
  }
}

/** The delay also applies after the last slot. */
function delayNextSlot(world: World, swarm: Swarm, serviceId: string, update: Update): void {
  const { delayMs } = readUpdateConfig(update.spec, update.isRollback)
  setLeaderTimer(world, swarm, delayMs, { kind: 'update-delay', serviceId, update: update.serial })
}

/** The task that the worker waited for has started. In a start-first update, the old tasks are now shut down. */
function finishSlot(world: World, swarm: Swarm, update: Update, task: StoredTask): void {
  delete update.awaitedTasks[task.id]
  const newTask = update.newTasks[task.id]
  if (newTask !== undefined) {
    newTask.noticedAt = world.now
    if (task.status.state === 'running') {
      const oldTasks = tasksWithIds(swarm, newTask.oldTaskIds)
      transact(world, swarm, transaction => shutDownTasks(transaction, oldTasks))
    }
  }
  delayNextSlot(world, swarm, task.serviceId, update)
}

/** Handles failures while slots are waiting and during the final monitoring period. In between, they are put off. */
function onTaskEnded(world: World, swarm: Swarm, serviceId: string, update: Update, taskId: string): void {
  const config = readUpdateConfig(update.spec, update.isRollback)
  if (config.failureAction === 'continue' || update.isStopped || swarm.leaderMemory.updates[serviceId] !== update)
    return
  if (update.waitingSlots.length === 0 && !update.isMonitoring) {
    update.uncheckedTasks.push(taskId)
    return
  }
  const windowMs = update.isMonitoring ? monitoringPeriodMs(config) : config.monitorMs
  const outcome = handleUpdateFailure(world, swarm, serviceId, update, config, taskId, windowMs)
  switch (outcome) {
    case 'none':
      return
    case 'stopped':
      update.isStopped = true
      update.waitingSlots = []
      if (update.busyWorkers === 0) delete swarm.leaderMemory.updates[serviceId]
      return
    case 'paused-rollback':
      // SwarmKit treats this as the end of the monitoring period, and the rollback as completed.
      if (update.isMonitoring) finishUpdate(world, swarm, serviceId, update.serial)
      else {
        update.waitingSlots = []
        if (update.busyWorkers === 0) startMonitoring(world, swarm, serviceId, update, config)
      }
      return
    default:
      assertNever(outcome)
  }
}

function monitoringPeriodMs({ delayMs, monitorMs }: UpdateConfig): number {
  return delayMs >= monitorMs ? delayMs + SECOND_MS : monitorMs
}

/** A slot with more than one task always needs an update. */
function isSlotDirty(swarm: Swarm, service: StoredService, { tasks }: TaskSlot): boolean {
  return tasks.length > 1 || tasks.some(task => isTaskDirty(service, task, swarm.nodes[task.nodeId]))
}

/**
 * Updates one slot, based on the tasks that it had when the update began. Returns `'waits'` if the slot is done only
 * after a task has started.
 *
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (worker, updateTask, useExistingTask)
 */
function updateSlot(
  world: World,
  swarm: Swarm,
  service: StoredService,
  update: Update,
  config: UpdateConfig,
  slot: DirtySlot,
): 'done' | 'waits' {
  const tasks = tasksWithIds(swarm, slot.tasks)
  const cleanTask = findCleanTask(swarm, service, tasks)
  if (cleanTask !== undefined) return keepCleanTask(world, swarm, update, cleanTask, tasks)

  const [first] = tasks
  // The slot was refilled since the update began. The new task already has the new spec.
  if (first === undefined || (slot.isLive && !tasks.some(isLiveTask)) || hasNewTask(swarm, slot, first)) return 'done'
  replaceTask(world, swarm, service, update, config, first, tasks.filter(isLiveTask))
  return 'waits'
}

/** SwarmKit skips this check if the slot's last task had ended for good, and briefly has two tasks in the slot. */
function hasNewTask(swarm: Swarm, slot: DirtySlot, first: StoredTask): boolean {
  return tasksOfSlot(swarm, slotKey(first)).some(task => isLiveTask(task) && !slot.tasks.includes(task.id))
}

/** Prefers a task whose desired state is `running` over one that is only `ready`. */
function findCleanTask(swarm: Swarm, service: StoredService, tasks: readonly StoredTask[]): StoredTask | undefined {
  const clean = tasks.filter(task => !isTaskDirty(service, task, swarm.nodes[task.nodeId]))
  return clean.find(task => task.desiredState === 'running') ?? clean.findLast(task => task.desiredState === 'ready')
}

/**
 * Shuts down the other tasks of the slot. A clean task that is only `ready` starts when they have stopped, without its
 * restart delay.
 */
function keepCleanTask(
  world: World,
  swarm: Swarm,
  update: Update,
  clean: StoredTask,
  tasks: readonly StoredTask[],
): 'done' | 'waits' {
  transact(world, swarm, transaction => {
    const others = tasks.filter(task => task.id !== clean.id && isLiveTask(task))
    shutDownTasks(transaction, others)
    if (clean.desiredState === 'ready')
      delayStart(world, swarm, clean.id, { delayMs: 0, oldTaskId: findLastRunning(others) })
  })
  if (swarm.tasks[clean.id]?.desiredState !== 'ready') return 'done'
  update.awaitedTasks[clean.id] = 'start'
  return 'waits'
}

function replaceTask(
  world: World,
  swarm: Swarm,
  service: StoredService,
  update: Update,
  { order }: UpdateConfig,
  first: StoredTask,
  live: readonly StoredTask[],
): void {
  transact(world, swarm, transaction => {
    const isStopFirst = order === 'stop-first'
    const taskId = createTask(
      world,
      transaction,
      service,
      placeForReplacement(first),
      isStopFirst ? 'ready' : 'running',
    )
    update.newTasks[taskId] = {
      oldTaskIds: isStopFirst ? [] : live.map(({ id }) => id),
      noticedAt: null,
      hasFailed: false,
    }
    update.awaitedTasks[taskId] = 'running'
    if (!isStopFirst) return
    shutDownTasks(transaction, live)
    delayStart(world, swarm, taskId, { delayMs: 0, oldTaskId: findLastRunning(live) })
  })
}

/** If several tasks are shut down, the new task waits only for the last one. */
function findLastRunning(tasks: readonly StoredTask[]): string | null {
  const last = tasks.at(-1)
  return last === undefined || isTerminalTask(last) ? null : last.id
}
