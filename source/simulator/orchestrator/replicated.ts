import { distinct } from '../state/key-set.ts'
import {
  isInvalidNode,
  isLiveTask,
  isReplicated,
  replicasOf,
  type StoredService,
  type StoredTask,
} from '../state/objects.ts'
import { type Transaction, tasksOfNode, transact } from '../state/store.ts'
import type { StoreChange, Swarm } from '../state/swarm.ts'
import type { World } from '../state/world.ts'
import { needsRestart, restartTask } from './restart.ts'
import { classifySlots, sortSlotsForScaleDown, type TaskSlot } from './slots.ts'
import { createTask } from './task.ts'
import { startUpdate } from './update.ts'

/**
 * Keeps each replicated service at its number of replicas. Tasks are restarted first, then services are reconciled.
 *
 * Source: moby/swarmkit manager/orchestrator/replicated/{replicated,services,slot,tasks}.go
 */
export function orchestrateReplicatedServices(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  const tasks: string[] = []
  const services: string[] = []

  for (const change of changes) {
    if (change.kind === 'service' && change.after !== null) services.push(change.after.id)
    else if (change.kind === 'task') {
      const task = change.after ?? change.before
      if (task === null || task.isBound || task.jobIteration !== null || !isLiveTask(task)) continue
      if (change.after === null) services.push(task.serviceId)
      else tasks.push(task.id)
    } else if (change.kind === 'node' && (change.after === null || isInvalidNode(change.after))) {
      for (const task of tasksOfNode(swarm, change.before?.id ?? '').toSorted(compareBySlot)) tasks.push(task.id)
    }
  }

  if (tasks.length > 0) restartReplicatedTasks(world, swarm, tasks)
  for (const id of distinct(services)) reconcileReplicatedService(world, swarm, swarm.services[id])
}

/** Restarts the tasks that have ended, and those whose node is down, drained or removed. */
export function restartReplicatedTasks(world: World, swarm: Swarm, ids: Iterable<string>): void {
  transact(world, swarm, transaction => {
    for (const id of ids) {
      const task = swarm.tasks[id]
      const service = swarm.services[task?.serviceId ?? '']
      if (task === undefined || service === undefined || !isReplicated(service) || !isLiveTask(task)) continue
      if (needsRestart(swarm, task)) restartTask(world, swarm, transaction, task)
    }
  })
}

export function reconcileReplicatedService(world: World, swarm: Swarm, service: StoredService | undefined): void {
  if (service === undefined || !isReplicated(service)) return
  const { runnable, dead } = classifySlots(swarm, service)
  const wanted = replicasOf(service)

  if (wanted < runnable.length) {
    const kept = sortSlotsForScaleDown(world, runnable)
    transact(world, swarm, transaction => {
      deleteDeadSlots(transaction, dead)
      for (const slot of kept.slice(wanted)) {
        for (const task of slot.tasks) transaction.updateTask(task.id, { desiredState: 'remove' })
      }
    })
    startUpdate(world, swarm, service, kept.slice(0, wanted), 'given')
    return
  }

  if (wanted > runnable.length || dead.length > 0) {
    transact(world, swarm, transaction => {
      const filled = fillSlots(world, transaction, service, runnable, wanted)
      deleteDeadSlots(
        transaction,
        dead.filter(slot => !filled.has(slot.number)),
      )
    })
  }
  startUpdate(world, swarm, service, runnable, 'random')
}

/** Creates tasks in the lowest free slots until `wanted` slots are in use. Returns the numbers of the filled slots. */
function fillSlots(
  world: World,
  transaction: Transaction,
  service: StoredService,
  runnable: readonly TaskSlot[],
  wanted: number,
): ReadonlySet<number> {
  const used = new Set(runnable.map(slot => slot.number))
  const filled = new Set<number>()
  for (let number = 1; used.size + filled.size < wanted; number++) {
    if (used.has(number)) continue
    filled.add(number)
    createTask(world, transaction, service, { kind: 'slot', number }, 'running')
  }
  return filled
}

/** Deletes the tasks of dead slots at once, even if their containers still run. */
function deleteDeadSlots(transaction: Transaction, dead: readonly TaskSlot[]): void {
  for (const slot of dead) {
    for (const task of slot.tasks) transaction.deleteTask(task.id)
  }
}

function compareBySlot(one: StoredTask, other: StoredTask): number {
  if (one.serviceId !== other.serviceId) return one.serviceId < other.serviceId ? -1 : 1
  return one.slot - other.slot || one.createdAt - other.createdAt
}
