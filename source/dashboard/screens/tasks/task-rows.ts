import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import { compareNaturally } from '../../../basics/text.ts'
import { HOUR_MS } from '../../../basics/time-units.ts'
import { joinedPartsOf, memoizeUntilChanged } from '../../../swarm/cluster/build-cluster.ts'
import type { Cluster, ClusterNode, ClusterService, JoinedParts } from '../../../swarm/cluster/cluster.ts'
import { formatEachPort } from '../../../swarm/cluster/docker-format.ts'
import { findNotableServices, findNotableSlots, findOldestRecentFailure } from '../../../swarm/cluster/notable.ts'
import { isInCrashLoop } from '../../../swarm/cluster/slots/crash-loops.ts'
import { findReplacementBlocker } from '../../../swarm/cluster/slots/down-reason.ts'
import { findActivity, hasWorkingContainer } from '../../../swarm/cluster/slots/find-activity.ts'
import { findMostRelevantTask, rateSlotUrgency } from '../../../swarm/cluster/slots/slot-task.ts'
import { servicesByStack } from '../../../swarm/cluster/stacks.ts'
import { hasUnfinishedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import { hasEndedByItself, hasFailedOrWasLost } from '../../../swarm/life/outcome.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { formatNodeName, formatTaskAddresses, formatTaskName, type Task } from '../../../swarm/snapshot/task.ts'
import { swarmNow } from '../../state/clock.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { slotKeyOf } from '../../state/task-history.ts'
import { formatTaskProblem } from '../problems/explain-problem.ts'
import { problemsOf } from '../problems/problems.ts'
import { findShownService, findShownSlot } from '../shown-service.ts'

/** A task as `docker service ps` lists it. `isHistory`: a newer task of the slot is above it. */
export type TaskRow = {
  readonly task: Task
  readonly name: string
  readonly isHistory: boolean
}

/** The texts that a filter searches. */
export function taskFields(cluster: Cluster, task: Task, name: string) {
  const service = cluster.serviceById.get(task.serviceId)?.service
  return {
    name,
    id: task.id,
    node: formatNodeName(task.nodeId, cluster),
    service: service?.name ?? '',
    stack: service === undefined ? '' : stackOf(service),
    state: task.state,
    desired: task.desired,
    image: task.image,
    slot: String(task.slot),
    error: task.error,
    port: formatEachPort(task),
    ip: formatTaskAddresses(task),
  }
}

/**
 * The tasks of the node, service, stack or slot that the screen is about, or all tasks. Deleted tasks are only in the history
 * of a service.
 */
export function listTaskRows(state: State): readonly TaskRow[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return NONE
  const { ref } = currentView(state).screen
  switch (ref?.kind) {
    case 'service': {
      const service = cluster.serviceById.get(ref.id)
      return service === undefined ? NONE : tasksOfService(service)
    }
    case 'slot': {
      const service = cluster.serviceById.get(ref.serviceId)
      return service === undefined ? NONE : (tasksBySlot(service).get(ref.slot) ?? NONE)
    }
    case 'stack': {
      const services = servicesByStack(cluster).get(ref.id)
      return services === undefined ? NONE : tasksOfServices(services)
    }
    case 'node': {
      const node = cluster.nodeById.get(ref.id)
      return node === undefined ? NONE : tasksOfNode(cluster)(node)
    }
    default:
      return isTopScreen(state) ? runningTasks(cluster) : allTasks(cluster)
  }
}

/** The task that the page of a slot is about. In a crash loop, this is the failed task also while the next one runs. */
export function findExplainedTask(state: State): Task | null {
  const [slot, service, cluster] = [findShownSlot(state), findShownService(state), state.swarm.reading?.cluster]
  if (slot === null || service === null || cluster === undefined) return null
  if (findReplacementBlocker(slot) !== null) return slot.liveTask
  const isBetweenCrashes = slot.isRunning && isInCrashLoop(service, slot, cluster)
  return (isBetweenCrashes ? slot.tasks.find(hasEndedByItself) : null) ?? findMostRelevantTask(slot)
}

export const isTopScreen = (state: State): boolean => currentView(state).screen.kind === 'top'

const runningTasks = memoizeUntilChanged((cluster): readonly TaskRow[] =>
  [...cluster.services.flatMap(tasksOfService), ...tasksWithoutService(cluster)]
    .filter(({ task }) => hasWorkingContainer(task, cluster))
    .map(clearHistoryMark),
)

const NONE: readonly TaskRow[] = []

const tasksBySlot = memoize(
  ({ slots }: ClusterService): ReadonlyMap<string, readonly TaskRow[]> =>
    new Map(
      slots.map(({ key, name, tasks }) => [key, tasks.map((task, index) => ({ task, name, isHistory: index > 0 }))]),
    ),
)

const tasksOfService = memoize((service: ClusterService): readonly TaskRow[] =>
  [...tasksBySlot(service).values()].flat(),
)

const tasksOfServices = memoize((services: readonly ClusterService[]): readonly TaskRow[] =>
  services.flatMap(tasksOfService),
)

/** Tasks that have ended come last. */
const tasksOfNode = memoizeUntilChanged(cluster =>
  memoize(({ tasks }: ClusterNode): readonly TaskRow[] => {
    const hasEnded = (task: Task): boolean => findActivity(task, cluster) === 'ended'
    return markHistory(cluster, [...tasks.filter(task => !hasEnded(task)), ...tasks.filter(hasEnded)])
  }),
)

function allTasks(cluster: Cluster): readonly TaskRow[] {
  const since = findOldestRecentFailure(cluster, at => at >= cluster.snapshot.takenAt - RECENT_MS)
  return orderAllTasks(joinedPartsOf(cluster), since)
}

/**
 * Problems first: for each slot that should run and does not, its most relevant task, by urgency. Then recent failures, the
 * latest first. Then all other tasks in their usual order.
 */
const orderAllTasks = memoizeLast((cluster: JoinedParts, since: number): readonly TaskRow[] => {
  const rows = [...cluster.services.flatMap(tasksOfService), ...tasksWithoutService(cluster)]
  const urgencies = new Map<Task, number>()
  for (const slot of findNotableServices(cluster.services).flatMap(findNotableSlots)) {
    const task = slot.downReason === null ? null : findMostRelevantTask(slot)
    if (task !== null) urgencies.set(task, rateSlotUrgency(slot))
  }
  const isRecentFailure = ({ task }: TaskRow) =>
    hasFailedOrWasLost(task) && task.stateAt >= since && !urgencies.has(task)
  const urgent = rows
    .filter(({ task }) => urgencies.has(task))
    .toSorted((a, b) => (urgencies.get(b.task) ?? 0) - (urgencies.get(a.task) ?? 0) || b.task.stateAt - a.task.stateAt)
  const recent = rows.filter(isRecentFailure).toSorted((a, b) => b.task.stateAt - a.task.stateAt)
  if (urgent.length + recent.length === 0) return rows
  const rest = rows.filter(row => !urgencies.has(row.task) && !isRecentFailure(row))
  return [...urgent, ...recent].map(clearHistoryMark).concat(markGroups(rest))
})

/** Swarm keeps tasks of a removed service until they have stopped. */
function tasksWithoutService(cluster: JoinedParts): readonly TaskRow[] {
  const tasks = [...cluster.tasksByService].flatMap(([id, ofService]) => (cluster.serviceById.has(id) ? [] : ofService))
  const byName = Map.groupBy(tasks, task => formatTaskName(task, cluster))
  return [...byName]
    .toSorted(([one], [other]) => compareNaturally(one, other))
    .flatMap(([, named]) =>
      markHistory(
        cluster,
        named.toSorted((a, b) => b.createdAt - a.createdAt),
      ),
    )
}

/** Whether a task has failed, and its slot has failed again since, or no present problem of its service comes from that. */
export function isPastFailure(state: State, task: Task): boolean {
  if (!hasFailedOrWasLost(task)) return false
  const cluster = state.swarm.reading?.cluster ?? null
  const entry = cluster?.serviceById.get(task.serviceId)
  if (entry === undefined || !problemsOf(state).has(task.serviceId)) return true
  const ofSlot = tasksBySlot(entry).get(slotKeyOf(task, cluster))
  if (ofSlot?.find(row => hasFailedOrWasLost(row.task))?.task.id !== task.id) return true
  const { service } = entry
  const updatingSince = hasUnfinishedUpdate(service) ? service.update?.startedAt : null
  const since = Math.min(swarmNow(state) - RECENT_MS, updatingSince ?? Number.POSITIVE_INFINITY)
  return task.stateAt < since && formatTaskProblem(state, task) === ''
}

const RECENT_MS = HOUR_MS

const clearHistoryMark = (row: TaskRow): TaskRow => (row.isHistory ? { ...row, isHistory: false } : row)

/** If the newest task of a slot moved to the top, the next one is the first of its group. */
function markGroups(rows: readonly TaskRow[]): readonly TaskRow[] {
  return rows.map((row, index) => (row.isHistory && rows[index - 1]?.name !== row.name ? clearHistoryMark(row) : row))
}

function markHistory(cluster: JoinedParts, tasks: readonly Task[]): readonly TaskRow[] {
  let above = ''
  return tasks.map(task => {
    const name = formatTaskName(task, cluster)
    const isHistory = name === above
    above = name
    return { task, name, isHistory }
  })
}
