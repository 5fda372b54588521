import { explainMissingSubnet } from '../simulator/allocator/endpoints.ts'
import {
  isLiveTask,
  isReplicated,
  isTaskBefore,
  isTerminalTask,
  replicasOf,
  type StoredService,
  type StoredTask,
  slotKey,
} from '../simulator/state/objects.ts'
import { tasksOfNode, tasksOfService, tasksOfSlot } from '../simulator/state/store.ts'
import type { StoreChange, Swarm, Update } from '../simulator/state/swarm.ts'
import { PLAN_LOOP_CRASHES, PLAN_PROOF_MS } from '../swarm/cluster/slots/stability.ts'
import { hasEndedByItself, isEvicted } from '../swarm/life/outcome.ts'
import { decideActivity } from '../swarm/rules/task-activity.ts'
import { avoidsCause, type FailureSeries } from './failure-causes.ts'
import { findKindInCopy, hasFailedInCopy } from './service-kinds.ts'

/** The number of failures of tasks with the same spec version, by `slotKey`. */
export type SlotFailures = Map<string, FailureSeries & { readonly specVersion: number; readonly count: number }>

/** An eviction says nothing about the next task, so it does not count. */
export function countFailure(failures: SlotFailures, last: StoredTask): void {
  if (isEvicted(last.status)) return
  const key = slotKey(last)
  const previous = failures.get(key)
  const { specVersion } = last
  if (previous?.specVersion !== specVersion) failures.set(key, { specVersion, count: 1, last, isOnOneNode: true })
  else {
    const isOnOneNode = previous.isOnOneNode && previous.last.nodeId === last.nodeId
    failures.set(key, { specVersion, count: previous.count + 1, last, isOnOneNode })
  }
}

/**
 * Whether the simulation predicts that this task fails too. It shares only its thresholds with `judgeSlot`: a simulation has
 * no readings, and counts each failure when it happens.
 */
export function isCrashLooping(failures: SlotFailures, task: StoredTask): boolean {
  const entry = failures.get(slotKey(task))
  return (
    entry !== undefined &&
    entry.specVersion === task.specVersion &&
    entry.count >= PLAN_LOOP_CRASHES &&
    !avoidsCause(entry, task)
  )
}

/** Like `isCrashLooping`, but a loop from before the simulation counts too, unless the task had outlived it by then. */
export function keepsFailing(
  { failures, failuresBefore }: { readonly failures: SlotFailures; readonly failuresBefore: SlotFailures },
  task: StoredTask,
): boolean {
  const hasOutlivedLoop = task.status.state === 'running' && task.status.at < -PLAN_PROOF_MS
  return isCrashLooping(failures, task) || (isCrashLooping(failuresBefore, task) && !hasOutlivedLoop)
}

/**
 * Returns whether a service has converged: no task is being started, stopped or replaced. Tasks that keep failing do
 * not delay this. Nor do tasks that wait for a suitable node or for a removed network, and updates that wait for such
 * tasks. Nor do the later runs of a timer.
 */
export function isServiceSettled(swarm: Swarm, serviceId: string, failures: SlotFailures): boolean {
  const update = swarm.leaderMemory.updates[serviceId]
  if (update !== undefined && !isUpdateBlocked(swarm, update)) return false
  const tasks = tasksOfService(swarm, serviceId)
  // A pending task may need the port, the memory or the place of a task that is still stopping.
  if (tasks.some(task => isStopping(swarm, task))) return false
  if (update !== undefined) return true
  const isTimer = findKindInCopy(swarm, serviceId) === 'timer'
  return tasks.every(task => isTaskSettled(swarm, task, failures) || (isTimer && isLaterRun(swarm, task)))
}

/** Whether each worker of the update waits for a task without a node or a network. */
function isUpdateBlocked(swarm: Swarm, { awaitedTasks, busyWorkers }: Update): boolean {
  const awaited = Object.keys(awaitedTasks).map(id => swarm.tasks[id])
  if (busyWorkers === 0 || awaited.length !== busyWorkers) return false
  return awaited.every(task => task !== undefined && lacksNodeOrNetwork(swarm, task))
}

/** The task follows one that has ended by itself, so it starts after the restart delay, whatever the operations do. */
function isLaterRun(swarm: Swarm, task: StoredTask): boolean {
  const previous = tasksOfSlot(swarm, slotKey(task)).findLast(
    other => other.id !== task.id && other.createdAt <= task.createdAt,
  )
  return isLiveTask(task) && previous !== undefined && hasEndedByItself(previous.status)
}

function isTaskSettled(swarm: Swarm, task: StoredTask, failures: SlotFailures): boolean {
  if (!isLiveTask(task) || isCrashLooping(failures, task)) return true
  return task.status.state === 'running' || task.status.state === 'complete' || lacksNodeOrNetwork(swarm, task)
}

const isStopping = (swarm: Swarm, task: StoredTask): boolean =>
  !isLiveTask(task) &&
  !isTerminalTask(task) &&
  !isTaskBefore(task, 'assigned') &&
  swarm.nodes[task.nodeId]?.status.state === 'ready'

function lacksNodeOrNetwork(swarm: Swarm, task: StoredTask): boolean {
  const { status, spec } = task
  if (status.state !== 'new') return status.state === 'pending' && status.error !== ''
  const hasRemovedNetwork = (spec.Networks ?? []).some(({ Target = '' }) => !Object.hasOwn(swarm.networks, Target))
  return hasRemovedNetwork || explainMissingSubnet(swarm, task) !== null
}

/** The slots that have to wait for a node or a network, by `slotKey`, with the names of their services. */
export const findUnplacedSlots = (swarm: Swarm): ReadonlyMap<string, string> =>
  new Map(
    Object.values(swarm.tasks)
      .filter(task => isLiveTask(task) && lacksNodeOrNetwork(swarm, task))
      .map(task => [slotKey(task), task.serviceName]),
  )

/**
 * The number of running and of desired slots over time, with an entry for each change. As on the screen, a task that is
 * stopping does not count.
 */
export type ReplicaHistory = {
  readonly serviceId: string
  /** The last version of the service, also after it was removed. */
  service: StoredService
  readonly counts: [ReplicaCount, ...ReplicaCount[]]
}

type ReplicaCount = { readonly at: number; readonly running: number; readonly desired: number }

export function startReplicaHistory(swarm: Swarm, service: StoredService): ReplicaHistory {
  return { serviceId: service.id, service, counts: [countReplicas(swarm, service.id, 0)] }
}

/** Adds an entry if a number has changed. */
export function updateReplicaHistory(swarm: Swarm, history: ReplicaHistory, now: number): void {
  history.service = swarm.services[history.serviceId] ?? history.service
  const count = countReplicas(swarm, history.serviceId, now)
  const last = latestReplicaCount(history)
  if (count.running !== last.running || count.desired !== last.desired) history.counts.push(count)
}

export const latestReplicaCount = ({ counts }: ReplicaHistory): ReplicaCount => counts.at(-1) ?? counts[0]

/**
 * Returns the lowest number of running slots, and how long it was too low in total. Too low is a number below the first
 * one, below the last one and below the desired one. So the delay between two slots of an update does not count,
 * because enough tasks run during it.
 */
export function measureShortage(
  { counts }: ReplicaHistory,
  finalCount: number,
): { readonly lowestRunning: number; readonly durationMs: number } {
  const usualCount = Math.min(counts[0].running, finalCount)
  const shortages = counts.flatMap((count, index) => {
    const { at, running, desired } = count
    return running < Math.min(usualCount, desired) ? [{ running, ms: (counts[index + 1]?.at ?? at) - at }] : []
  })
  return {
    lowestRunning: Math.min(usualCount, ...shortages.map(({ running }) => running)),
    durationMs: shortages.reduce((sum, { ms }) => sum + ms, 0),
  }
}

/** Returns the services whose numbers may have changed. */
export function findAffectedServices(swarm: Swarm, changes: readonly StoreChange[]): ReadonlySet<string> {
  const ids = new Set<string>()
  for (const { kind, before, after } of changes) {
    if (kind === 'task') ids.add((after ?? before)?.serviceId ?? '')
    else if (kind === 'service') ids.add((after ?? before)?.id ?? '')
    else if (kind === 'node' && before?.status.state !== after?.status.state) {
      for (const task of tasksOfNode(swarm, (after ?? before)?.id ?? '')) ids.add(task.serviceId)
    }
  }
  return ids
}

export function countReplicas(swarm: Swarm, serviceId: string, at: number): ReplicaCount {
  const service = swarm.services[serviceId]
  const running = new Set(
    tasksOfService(swarm, serviceId)
      .filter(task => isServing(swarm, task))
      .map(slotKey),
  ).size
  return { at, running, desired: service === undefined ? 0 : countDesired(swarm, service) }
}

/** After a change of the leader all nodes are `unknown` for a moment, so only a node that is down counts as absent. */
function isServing(swarm: Swarm, { status, desiredState, nodeId }: StoredTask): boolean {
  const isAbsent = swarm.nodes[nodeId]?.status.state === 'down'
  return decideActivity({ state: status.state, desired: desiredState }, isAbsent) === 'running'
}

/**
 * For a global service, the number of nodes with a live task. Tasks that are meant to end are not missed when they do not
 * run, unless the last one of a slot has failed and is not replaced.
 */
function countDesired(swarm: Swarm, service: StoredService): number {
  const kind = findKindInCopy(swarm, service.id)
  if (kind === 'job') return 0
  if (kind !== 'server')
    return findLastTasks(swarm, service.id).filter(
      task => hasFailedInCopy(swarm, task) && task.desiredState === 'shutdown',
    ).length
  if (isReplicated(service)) return replicasOf(service)
  return new Set(
    tasksOfService(swarm, service.id)
      .filter(isLiveTask)
      .map(({ nodeId }) => nodeId),
  ).size
}

/** The newest task of each slot of a service. */
export function findLastTasks(swarm: Swarm, serviceId: string): readonly StoredTask[] {
  const oldestFirst = tasksOfService(swarm, serviceId).toSorted((one, other) => one.createdAt - other.createdAt)
  return [...new Map(oldestFirst.map(task => [slotKey(task), task])).values()]
}
