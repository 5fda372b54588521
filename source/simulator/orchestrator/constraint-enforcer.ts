import { compareTexts } from '../../basics/text.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import { countsCompletedJobs } from '../../swarm/rules/task-states.ts'
import { hasGenericResources, matchesConstraints } from '../scheduler/filters.ts'
import { distinct } from '../state/key-set.ts'
import { isLiveTask, isTerminalTask, type StoredNode, type StoredTask } from '../state/objects.ts'
import { type Transaction, tasksOfNode, transact } from '../state/store.ts'
import type { StoreChange, Swarm } from '../state/swarm.ts'
import type { World } from '../state/world.ts'

/**
 * Rejects tasks whose node no longer meets the constraints of their service, or has fewer resources than they reserve.
 * Paused and drained nodes are skipped. A new leader checks all nodes that are not down, because it first sets their
 * status to `unknown`.
 *
 * Source: moby/swarmkit manager/orchestrator/constraintenforcer/constraint_enforcer.go
 */
export function enforceConstraints(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  const nodes: string[] = []
  for (const change of changes) {
    if (change.kind === 'node' && change.before !== null && change.after !== null) nodes.push(change.after.id)
  }
  for (const id of distinct(nodes)) enforceOnNode(world, swarm, id)
}

function enforceOnNode(world: World, swarm: Swarm, nodeId: string): void {
  const node = swarm.nodes[nodeId]
  if (node?.spec.availability !== 'active') return
  const rejected = findNoncompliantTasks(swarm, node)
  if (rejected.length > 0) transact(world, swarm, transaction => rejectTasks(world, transaction, rejected))
}

/**
 * Checks the tasks in the order of their IDs: if resources run short, the later ones are rejected. Pending tasks of global
 * services count too. On older engines, so do completed job tasks, which run again if they are rejected.
 */
function findNoncompliantTasks(swarm: Swarm, node: StoredNode): readonly StoredTask[] {
  const available = { nanoCpus: node.description.nanoCpus, memoryBytes: node.description.memoryBytes }
  const rejected: StoredTask[] = []
  const countsJobs = countsCompletedJobs(swarm.nodes[swarm.raft.leaderId]?.description.engineVersion ?? '')
  for (const task of tasksOfNode(swarm, node.id).toSorted((one, other) => compareTexts(one.id, other.id))) {
    const isCompletedJob = task.desiredState === 'complete' && task.status.state === 'complete'
    if (!isLiveTask(task) || (isTerminalTask(task) && !(isCompletedJob && countsJobs))) continue
    const { NanoCPUs: nanoCpus = 0, MemoryBytes: memoryBytes = 0 } = task.spec.Resources?.Reservations ?? {}
    const fits = nanoCpus <= available.nanoCpus && memoryBytes <= available.memoryBytes
    if (!fits || !matchesConstraints(findTemplate(swarm, task), node) || !hasGenericResources(node, task)) {
      rejected.push(task)
      continue
    }
    available.nanoCpus -= Number(nanoCpus)
    available.memoryBytes -= Number(memoryBytes)
  }
  return rejected
}

function rejectTasks(world: World, transaction: Transaction, tasks: readonly StoredTask[]): void {
  for (const task of tasks) {
    transaction.updateTask(task.id, {
      status: {
        ...task.status,
        at: world.now,
        state: 'rejected',
        message: 'task rejected by constraint enforcer',
        error: 'assigned node no longer meets constraints',
      },
    })
  }
}

/** Returns the current template of the service, or the task's own spec if the service has been removed. */
function findTemplate(swarm: Swarm, task: StoredTask): ApiTaskSpec | undefined {
  const service = swarm.services[task.serviceId]
  return service === undefined ? task.spec : service.spec.TaskTemplate
}
