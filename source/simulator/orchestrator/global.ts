import { matchesConstraints } from '../scheduler/filters.ts'
import { distinct } from '../state/key-set.ts'
import {
  isGlobal,
  isInvalidNode,
  isLiveTask,
  isTerminalTask,
  type StoredNode,
  type StoredService,
  type StoredTask,
} from '../state/objects.ts'
import { type Transaction, tasksOfNode, tasksOfService, transact } from '../state/store.ts'
import type { StoreChange, Swarm } from '../state/swarm.ts'
import type { World } from '../state/world.ts'
import { restartTask } from './restart.ts'
import { classifySlots, findUpdatableTasks, type TaskSlot } from './slots.ts'
import { createTask, isTaskDirty, shutDownTasks } from './task.ts'
import { startUpdate } from './update.ts'

/**
 * Keeps one task of each global service on every eligible node. Each node is a slot of the service.
 *
 * Source: moby/swarmkit manager/orchestrator/global/global.go
 */
export function orchestrateGlobalServices(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  const services: string[] = []
  const nodes: string[] = []
  const ended: string[] = []

  for (const change of changes) {
    if (change.kind === 'service' && change.after !== null && isGlobal(change.after)) services.push(change.after.id)
    else if (change.kind === 'node') nodes.push((change.after ?? change.before)?.id ?? '')
    else if (change.kind === 'task' && change.after !== null && hasEnded(change.after)) ended.push(change.after.id)
  }

  for (const id of distinct(services)) reconcileGlobalService(world, swarm, swarm.services[id])
  for (const id of distinct(nodes)) reconcileNode(world, swarm, id)
  if (ended.length > 0) restartGlobalTasks(world, swarm, distinct(ended))
}

export function reconcileGlobalService(world: World, swarm: Swarm, service: StoredService | undefined): void {
  if (service === undefined || !isGlobal(service)) return
  const { runnable } = classifySlots(swarm, service)
  const slotByNode = new Map(runnable.map(slot => [slot.tasks[0]?.nodeId ?? '', slot]))
  const toUpdate: TaskSlot[] = []

  transact(world, swarm, transaction => {
    for (const task of tasksOfService(swarm, service.id)) {
      if (isInvalidNode(swarm.nodes[task.nodeId])) shutDownTasks(transaction, [task])
    }
    for (const node of Object.values(swarm.nodes)) {
      if (isInvalidNode(node)) continue
      const slot = slotByNode.get(node.id)
      if (!matchesConstraints(service.spec.TaskTemplate, node)) shutDownTasks(transaction, slot?.tasks ?? [])
      else if (node.spec.availability === 'pause') continue
      else if (slot === undefined) createTask(world, transaction, service, { kind: 'node', nodeId: node.id }, 'running')
      else toUpdate.push(slot)
    }
  })
  if (toUpdate.length > 0) startUpdate(world, swarm, service, toUpdate, 'random')
}

/**
 * Restarts the tasks as their restart policy allows. If a node may no longer run the service, its task is only shut
 * down.
 */
export function restartGlobalTasks(world: World, swarm: Swarm, ids: Iterable<string>): void {
  transact(world, swarm, transaction => {
    for (const id of ids) {
      const task = swarm.tasks[id]
      const node = swarm.nodes[task?.nodeId ?? '']
      const service = swarm.services[task?.serviceId ?? '']
      if (task === undefined || !isLiveTask(task) || service === undefined || node === undefined) continue
      const canStay =
        node.spec.availability === 'active' &&
        !isInvalidNode(node) &&
        matchesConstraints(service.spec.TaskTemplate, node)
      if (canStay) restartTask(world, swarm, transaction, task)
      else shutDownTasks(transaction, [task])
    }
  })
}

/** Only tasks of global services that are still meant to run. */
function hasEnded(task: StoredTask): boolean {
  return task.isBound && task.jobIteration === null && isLiveTask(task) && isTerminalTask(task)
}

function reconcileNode(world: World, swarm: Swarm, nodeId: string): void {
  const node = swarm.nodes[nodeId]
  const services = Object.values(swarm.services).filter(isGlobal)
  if (services.length === 0) return
  transact(world, swarm, transaction => {
    if (node === undefined || isInvalidNode(node)) {
      const tasks = tasksOfNode(swarm, nodeId).filter(task => belongsToGlobalService(swarm, task))
      if (node !== undefined) shutDownTasks(transaction, tasks)
      else for (const task of tasks) transaction.deleteTask(task.id)
      return
    }
    if (node.spec.availability === 'pause') return
    const tasksByService = Map.groupBy(tasksOfNode(swarm, nodeId), task => task.serviceId)
    for (const service of services) {
      if (!matchesConstraints(service.spec.TaskTemplate, node)) continue
      reconcileServiceOnNode(world, swarm, transaction, service, node, tasksByService.get(service.id) ?? [])
    }
  })
}

/** Does not use a rolling update: the outdated tasks are shut down while the new task starts. */
function reconcileServiceOnNode(
  world: World,
  swarm: Swarm,
  transaction: Transaction,
  service: StoredService,
  node: StoredNode,
  tasksOnNode: readonly StoredTask[],
): void {
  const tasks = findUpdatableTasks(swarm, service, tasksOnNode)
  const [, ...duplicates] = tasks.filter(task => !isTaskDirty(service, task, node))
  const dirty = tasks.filter(task => isTaskDirty(service, task, node))
  if (dirty.length === tasks.length) {
    createTask(world, transaction, service, { kind: 'node', nodeId: node.id }, 'running')
  }
  shutDownTasks(transaction, [...dirty, ...duplicates])
}

function belongsToGlobalService(swarm: Swarm, task: StoredTask): boolean {
  const service = swarm.services[task.serviceId]
  return service !== undefined && isGlobal(service)
}
