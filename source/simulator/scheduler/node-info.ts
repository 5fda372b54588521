import { MINUTE_MS } from '../../basics/time-units.ts'
import { hasReservations, isLiveTask, type StoredTask } from '../state/objects.ts'
import type { NodeReservations, SchedulerMemory, Swarm } from '../state/swarm.ts'
import type { World } from '../state/world.ts'

const FAILURE_WINDOW_MS = 5 * MINUTE_MS
export const MIN_RELEVANT_FAILURES = 5

/**
 * The scheduler avoids nodes on which a service has failed often. Tasks that are bound to their node are not counted.
 *
 * Source: moby/swarmkit manager/scheduler/nodeinfo.go (taskFailed, countRecentFailures)
 */
export function recordTaskFailure(
  world: World,
  swarm: Swarm,
  before: StoredTask | null,
  after: StoredTask | null,
): void {
  if (before === null || after === null || before.status.state === after.status.state) return
  if (after.nodeId === '' || after.isBound) return
  if (after.status.state !== 'failed' && after.status.state !== 'rejected') return
  const { failures } = swarm.leaderMemory.scheduler
  const key = specKey(after)
  if (failures[key] === undefined) dropExpiredFailures(world, failures)
  const byNode = failures[key] ?? {}
  failures[key] = byNode
  byNode[after.nodeId] = [...filterRecent(world, byNode[after.nodeId]), world.now]
}

/** Returns a function that counts the recent failures on a node. Fewer than `MIN_RELEVANT_FAILURES` count as 0. */
export function countRecentFailuresByNode(
  world: World,
  memory: SchedulerMemory,
  task: StoredTask,
): (nodeId: string) => number {
  const byNode = memory.failures[specKey(task)]
  if (byNode === undefined) return () => 0
  for (const [nodeId, times] of Object.entries(byNode)) {
    const recentTimes = filterRecent(world, times)
    if (recentTimes.length === 0) delete byNode[nodeId]
    else byNode[nodeId] = recentTimes
  }
  return nodeId => {
    const count = byNode[nodeId]?.length ?? 0
    return count < MIN_RELEVANT_FAILURES ? 0 : count
  }
}

export function dropFailuresOfService(memory: SchedulerMemory, serviceId: string): void {
  for (const key of Object.keys(memory.failures)) {
    if (key.startsWith(`${serviceId} `)) delete memory.failures[key]
  }
}

/**
 * Adds a task to the usage of its node, or subtracts it. Reservations count as long as the task holds its resources. The
 * numbers of active tasks include only tasks that are meant to keep running.
 *
 * The usage is updated with each change of a task, so that a scheduler pass need not go through all tasks.
 *
 * Source: moby/swarmkit manager/scheduler/nodeinfo.go
 * Generic resources and host-mode ports are looked up task by task instead, because few services request them.
 */
export function updateNodeUsage(memory: SchedulerMemory, task: StoredTask, sign: 1 | -1): void {
  if (!hasReservations(task)) return
  const usage = getNodeUsage(memory, task.nodeId)
  const { Reservations: reservations } = task.spec.Resources ?? {}
  usage.nanoCpus += sign * Number(reservations?.NanoCPUs ?? 0)
  usage.memoryBytes += sign * Number(reservations?.MemoryBytes ?? 0)
  if (task.volumes !== undefined) {
    memory.tasksWithVolumes ??= {}
    if (sign > 0) memory.tasksWithVolumes[task.id] = true
    else delete memory.tasksWithVolumes[task.id]
  }
  if (!isLiveTask(task)) return
  usage.activeTasks += sign
  const active = (usage.activeByService[task.serviceId] ?? 0) + sign
  if (active > 0) usage.activeByService[task.serviceId] = active
  else delete usage.activeByService[task.serviceId]
}

/** Most changes are steps of a task on its node, which leave the usage as it is. */
export function applyTaskChange(memory: SchedulerMemory, before: StoredTask | null, after: StoredTask | null): void {
  if (before !== null && after !== null && isSameUsage(before, after)) return
  if (before !== null) updateNodeUsage(memory, before, -1)
  if (after !== null) updateNodeUsage(memory, after, 1)
}

function isSameUsage(one: StoredTask, other: StoredTask): boolean {
  return (
    one.nodeId === other.nodeId &&
    hasReservations(one) === hasReservations(other) &&
    isLiveTask(one) === isLiveTask(other)
  )
}

export function getNodeUsage(memory: SchedulerMemory, nodeId: string): NodeReservations {
  memory.nodes[nodeId] ??= { nanoCpus: 0, memoryBytes: 0, activeTasks: 0, activeByService: {} }
  return memory.nodes[nodeId]
}

/** Most old entries belong to replaced specs, which are never looked up again. */
function dropExpiredFailures(world: World, failures: SchedulerMemory['failures']): void {
  for (const [key, byNode] of Object.entries(failures)) {
    const isOld = Object.values(byNode).every(times => filterRecent(world, times).length === 0)
    if (isOld) delete failures[key]
  }
}

function filterRecent(world: World, times: readonly number[] | undefined): number[] {
  return (times ?? []).filter(at => at > world.now - FAILURE_WINDOW_MS)
}

/** Tasks of one service and spec version are interchangeable. */
export function specKey(task: StoredTask): string {
  return `${task.serviceId} ${task.specVersion}`
}
