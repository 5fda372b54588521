import { compareNaturally, compareTexts } from '../../basics/text.ts'
import { decideActivity } from '../rules/task-activity.ts'
import { holdsResources } from '../rules/task-states.ts'
import type { Node, Resources } from '../snapshot/node.ts'
import type { Service } from '../snapshot/service.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import type { Task } from '../snapshot/task.ts'
import type { ClusterNode } from './cluster.ts'
import { isNodeAbsent } from './engines/absent-node.ts'
import { isGivenUp } from './slots/find-activity.ts'

/** Links a node with its tasks. */
export function buildNode(node: Node, name: string, tasks: readonly Task[], { self, takenAt }: Snapshot): ClusterNode {
  const reserved = sumReservations(tasks)
  return {
    node,
    name,
    isSelf: node.id === self.nodeId,
    tasks,
    ...countNodeTasks(node, tasks, isNodeAbsent(node, takenAt)),
    reserved,
    reservedShare: findReservedShare(reserved, node.capacity),
  }
}

export function countNodeTasks(
  node: Node,
  tasks: readonly Task[],
  isAbsent: boolean,
): Pick<ClusterNode, 'isAbsent' | 'running' | 'stopping' | 'unknown'> {
  const { running = [], stopping = [], unknown = [] } = Object.groupBy(tasks, task => decideActivity(task, isAbsent))
  return {
    isAbsent,
    running: running.length,
    stopping: stopping.length,
    unknown: unknown.filter(task => !isGivenUp(task, node)).length,
  }
}

/** The order of `docker node ls`. */
export const compareNodes = ({ node: a }: ClusterNode, { node: b }: ClusterNode): number =>
  compareNaturally(a.hostname, b.hostname) || compareTexts(a.id, b.id)

/**
 * Returns the order of `docker node ps` for the tasks in these lists: by name, then newest first. Tasks of a global
 * service have no slot number, so those on one node all have the same name.
 */
export function createTaskOrder(
  lists: readonly (readonly Task[])[],
  services: readonly Service[],
): (a: Task, b: Task) => number {
  const ranks = rankServices(lists, services)
  return (a, b) =>
    (ranks.get(a.serviceId) ?? 0) - (ranks.get(b.serviceId) ?? 0) || a.slot - b.slot || b.createdAt - a.createdAt
}

/** The position of each service in the order of names, by ID. A removed service is sorted by its ID. */
function rankServices(lists: readonly (readonly Task[])[], services: readonly Service[]): ReadonlyMap<string, number> {
  const names = new Map<string, string>()
  for (const tasks of lists)
    for (const { serviceId } of tasks) if (!names.has(serviceId)) names.set(serviceId, `${serviceId}.`)
  for (const { id, name } of services) if (name !== '' && names.has(id)) names.set(id, `${name}.`)
  const ordered = [...names].toSorted(([, a], [, b]) => compareNaturally(a, b))
  const ranks = new Map<string, number>()
  let rank = 0
  for (const [index, [id, name]] of ordered.entries()) {
    if (ordered[index - 1]?.[1] !== name) rank += 1
    ranks.set(id, rank)
  }
  return ranks
}

/**
 * The resources that the scheduler counts as used: the reservations of all tasks that have a node and have not ended,
 * stopping ones included.
 * Source: moby/swarmkit manager/scheduler/nodeinfo.go.
 */
export function sumReservations(tasks: readonly Task[]): Resources {
  let nanoCpus = 0
  let memoryBytes = 0
  for (const { state, reservation } of tasks) {
    if (!holdsResources(state)) continue
    nanoCpus += reservation.nanoCpus
    memoryBytes += reservation.memoryBytes
  }
  return { nanoCpus, memoryBytes }
}

function findReservedShare(reserved: Resources, capacity: Resources): number | null {
  const shares = [
    capacity.nanoCpus > 0 ? reserved.nanoCpus / capacity.nanoCpus : 0,
    capacity.memoryBytes > 0 ? reserved.memoryBytes / capacity.memoryBytes : 0,
  ]
  return capacity.nanoCpus > 0 || capacity.memoryBytes > 0 ? Math.max(...shares) : null
}
