import { assertNever } from '../../basics/assert-never.ts'
import { matchesConstraints } from '../scheduler/filters.ts'
import {
  isAvailableNode,
  isInvalidNode,
  isLiveTask,
  isTerminalTask,
  type StoredService,
  type StoredTask,
} from '../state/objects.ts'
import { type Transaction, tasksOfService, transact } from '../state/store.ts'
import type { StoreChange, Swarm } from '../state/swarm.ts'
import type { World } from '../state/world.ts'
import { restartTask } from './restart.ts'
import { createTask } from './task.ts'

/**
 * Reconciles a job when its service changes or when one of its tasks ends. Node events are ignored.
 *
 * Each event reconciles the job again, even if one report has ended several tasks. The first run frees the slots of
 * tasks that must not be restarted, and the next run fills them again.
 *
 * Source: moby/swarmkit manager/orchestrator/jobs/orchestrator.go
 */
export function orchestrateJobs(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  /** By service ID: the store index at which a run changed nothing, so that another run would not either. */
  let unchangedIndexes: Map<string, number> | undefined
  for (const { kind, before, after } of changes) {
    const isEnd = kind === 'task' && before !== null && after !== null && isEndedJobTask(after)
    const id = kind === 'service' ? after?.id : isEnd ? after.serviceId : undefined
    if (id === undefined || unchangedIndexes?.get(id) === swarm.commitIndex) continue
    const { commitIndex } = swarm
    reconcileJob(world, swarm, swarm.services[id])
    unchangedIndexes ??= new Map()
    if (swarm.commitIndex === commitIndex) unchangedIndexes.set(id, commitIndex)
  }
}

export function reconcileJob(world: World, swarm: Swarm, service: StoredService | undefined): void {
  if (service === undefined) return
  const mode = readJobMode(service)
  switch (mode) {
    case 'none':
      return
    case 'replicated':
      reconcileReplicatedJob(world, swarm, service)
      return
    case 'global':
      reconcileGlobalJob(world, swarm, service)
      return
    default:
      assertNever(mode)
  }
}

function readJobMode({ spec }: StoredService): 'none' | 'replicated' | 'global' {
  if (spec.Mode?.ReplicatedJob !== undefined) return 'replicated'
  return spec.Mode?.GlobalJob === undefined ? 'none' : 'global'
}

function isEndedJobTask(task: StoredTask): boolean {
  return task.jobIteration !== null && isTerminalTask(task) && isLiveTask(task)
}

/**
 * Starts the missing tasks, up to the number that may run at once. Each task gets its own slot, counted from 0.
 * Unfinished tasks of earlier iterations are removed.
 *
 * Source: moby/swarmkit manager/orchestrator/jobs/replicated/reconciler.go
 */
function reconcileReplicatedJob(world: World, swarm: Swarm, service: StoredService): void {
  const { MaxConcurrent: concurrent = 0, TotalCompletions: total = 0 } = service.spec.Mode?.ReplicatedJob ?? {}
  const tasks = tasksOfService(swarm, service.id)
  const current = tasks.filter(task => task.jobIteration === service.job?.iteration)
  const completed = current.filter(isCompleted)
  const active = current.filter(task => !isCompleted(task) && isLiveTask(task))
  const missing = Math.min(Number(concurrent) - active.length, Number(total) - completed.length - active.length)
  const outdated = tasks.filter(task => task.jobIteration !== service.job?.iteration && !isTerminalTask(task))

  transact(world, swarm, transaction => {
    for (const number of findFreeSlots([...completed, ...active], missing)) {
      createTask(world, transaction, service, { kind: 'slot', number }, 'complete')
    }
    for (const task of active) {
      if (isTerminalTask(task)) restartTask(world, swarm, transaction, task)
    }
    markForRemoval(transaction, outdated)
  })
}

function isCompleted(task: StoredTask): boolean {
  return task.status.state === 'complete'
}

function findFreeSlots(tasks: readonly StoredTask[], count: number): readonly number[] {
  const used = new Set(tasks.map(task => task.slot))
  const free: number[] = []
  for (let number = 0; free.length < count; number++) {
    if (!used.has(number)) free.push(number)
  }
  return free
}

/**
 * Starts one task on every node that is active, ready and meets the constraints. Tasks of earlier iterations are
 * removed, even if they have ended.
 *
 * Source: moby/swarmkit manager/orchestrator/jobs/global/reconciler.go
 */
function reconcileGlobalJob(world: World, swarm: Swarm, service: StoredService): void {
  const nodes = Object.values(swarm.nodes).filter(node => matchesConstraints(service.spec.TaskTemplate, node))
  const tasks = tasksOfService(swarm, service.id)
  const outdated = tasks.filter(task => task.jobIteration !== service.job?.iteration)
  const current = tasks.filter(task => task.jobIteration === service.job?.iteration && isLiveTask(task))
  const taskByNode = new Map(current.map(task => [task.nodeId, task.id]))

  transact(world, swarm, transaction => {
    for (const node of nodes) {
      if (!isAvailableNode(node) || taskByNode.has(node.id)) continue
      createTask(world, transaction, service, { kind: 'node', nodeId: node.id }, 'complete')
    }
    for (const task of current) {
      if (isTerminalTask(task) && task.status.state !== 'complete') restartTask(world, swarm, transaction, task)
    }
    markForRemoval(transaction, outdated)
    for (const node of nodes.filter(isInvalidNode)) {
      const task = swarm.tasks[taskByNode.get(node.id) ?? '']
      if (task !== undefined && (!isLiveTask(task) || !isTerminalTask(task))) {
        transaction.updateTask(task.id, { desiredState: 'shutdown' })
      }
    }
  })
}

function markForRemoval(transaction: Transaction, tasks: readonly StoredTask[]): void {
  for (const task of tasks) {
    if (task.desiredState !== 'remove') transaction.updateTask(task.id, { desiredState: 'remove' })
  }
}
