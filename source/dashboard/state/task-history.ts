import { sum } from '../../basics/amounts.ts'
import { CopyOnWrite } from '../../basics/copy-on-write.ts'
import { memoize, memoizeLast, shareText } from '../../basics/memoize.ts'
import { isSameData } from '../../basics/objects.ts'
import { diffLists } from '../../basics/sorted-lists.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { ConnectionStatus } from '../../recording/entry.ts'
import type { Cluster, RememberedTasks } from '../../swarm/cluster/cluster.ts'
import { rememberTasks } from '../../swarm/cluster/data/remembered-tasks.ts'
import type { ObservedTask, Period } from '../../swarm/life/task-life.ts'
import { DEFAULT_HEARTBEAT_MS } from '../../swarm/rules/heartbeat.ts'
import { createNodeNames, type Node } from '../../swarm/snapshot/node.ts'
import type { SeenState } from '../../swarm/snapshot/seen-state.ts'
import type { Service, ServiceMode } from '../../swarm/snapshot/service.ts'
import { followTask, type Task, withSeenState } from '../../swarm/snapshot/task.ts'
import { type TaskDifference, toTaskDifference } from '../../swarm/snapshot/task-difference.ts'
import {
  type NodeAbsences,
  type NodeHistory,
  observeTask,
  type ReadingTime,
  updateNodeAbsences,
} from './node-absences.ts'

/** Observed data about tasks that Swarm does not keep: deleted tasks, earlier states, and times without answers. */
export type TaskHistory = NodeHistory & {
  readonly clusterId: string
  /** The time of the first reading, by the swarm's clock. */
  readonly firstReadAt: number
  /** The services as that reading showed them, by ID; `null` before it. Their earlier events outlast later changes. */
  readonly firstServices: ReadonlyMap<string, Service> | null
  /** By service ID. */
  readonly services: ReadonlyMap<string, ServiceHistory>
  /** The deleted tasks that show where local data is. The limits of `services` don't apply to them. */
  readonly remembered: RememberedTasks
  /**
   * The seen states of the listed tasks that have changed, by service ID and task ID. A moment of the past gets them from
   * here, because it does not follow from the reading before.
   */
  readonly seenStates: ReadonlyMap<string, ReadonlyMap<string, SeenState>>
  /** How many deleted tasks are stored for all services together. */
  readonly taskCount: number
  /** The last known name of each node by its ID, also after its removal. */
  readonly nodeNames: ReadonlyMap<string, string>
  /** The periods without readings, oldest first. */
  readonly gaps: readonly Period[]
}

/** The deleted tasks of each slot by `Slot.key`, in the order of their deletion. */
type ServiceHistory = {
  readonly slots: ReadonlyMap<string, readonly ObservedTask[]>
  readonly taskCount: number
  /** When the service was removed, by the swarm's clock; `null` while it exists. */
  readonly removedAt: number | null
  /** The latest creation time of all tasks that were ever deleted, by the swarm's clock. */
  readonly newestCreatedAt: number
}

export const NO_TASK_HISTORY: TaskHistory = {
  clusterId: '',
  firstReadAt: 0,
  firstServices: null,
  services: new Map(),
  remembered: new Map(),
  seenStates: new Map(),
  taskCount: 0,
  nodeAbsences: new Map(),
  heartbeatMs: DEFAULT_HEARTBEAT_MS,
  nodeNames: new Map(),
  gaps: [],
}

export type TaskHistoryLimits = {
  /** For all services together. */
  readonly totalTasks: number
  readonly tasksPerSlot: number
}

const TASK_HISTORY_LIMITS: TaskHistoryLimits = { totalTasks: 20_000, tasksPerSlot: 1_000 }

/** For a program that shows no slots. */
export const ONLY_REMEMBERED_TASKS: TaskHistoryLimits = { totalTasks: 0, tasksPerSlot: 1 }

/**
 * Updates the history after a reading. Returns the same object if nothing changed. `before`: `null` for the first
 * reading.
 */
export function updateTaskHistory(
  history: TaskHistory,
  before: Cluster | null,
  after: Cluster,
  limits = TASK_HISTORY_LIMITS,
): TaskHistory {
  const updated = addTaskDifference(
    history,
    before,
    after,
    () =>
      before === null
        ? NO_DIFFERENCE
        : toTaskDifference(diffLists(before.snapshot.reportedTasks, after.snapshot.reportedTasks, ({ id }) => id)),
    { limits },
  )
  return addNodeAbsences(updated, after.snapshot.nodes, after.snapshot)
}

/** How a reading has followed the one before. Durations are by this machine's clock: a simulation may run faster. */
type Arrival = {
  /** The connection just before the reading. */
  readonly link: ConnectionStatus
  readonly roundTripMs: number
  readonly sinceLastMs: number
  readonly intervalMs: number
}

/** Adds the time between two readings as a gap, if readings failed meanwhile or it is much longer than the interval. */
export function addGap(
  history: TaskHistory,
  { link, roundTripMs, sinceLastMs, intervalMs }: Arrival,
  before: ReadingContext | null,
  after: ReadingContext,
): TaskHistory {
  if (before?.snapshot.clusterId !== after.snapshot.clusterId) return history
  const [from, { takenAt }] = [before.snapshot.takenAt, after.snapshot]
  // An engine reports its time at some moment of a reading: after a login, but before it waits for a leader.
  const to = Math.min(Math.max(from + sinceLastMs, takenAt), takenAt + roundTripMs)
  const isOverdue = sinceLastMs >= 2 * intervalMs + MIN_GAP_MS
  const isGap = (isOverdue || (link.kind !== 'live' && link.kind !== 'late')) && to - from >= MIN_GAP_MS
  return isGap ? { ...history, gaps: [...history.gaps, { from, to }].slice(-MAX_GAPS) } : history
}

/** A change to another manager takes less. */
const MIN_GAP_MS = 5_000
const MAX_GAPS = 100

/** Updates the names of nodes, and their absences, which show whose tasks Swarm cannot reach. */
export function addNodeAbsences(
  history: TaskHistory,
  nodes: readonly Node[],
  reading: ReadingTime,
  copies = new CopyOnWrite(),
): TaskHistory {
  const { heartbeatMs } = reading.swarm
  const nodeAbsences = updateNodeAbsences(history.nodeAbsences, nodes, reading, copies)
  const nodeNames = updateNodeNames(history.nodeNames, nodes, nodeAbsences)
  const isSame = nodeAbsences === history.nodeAbsences && nodeNames === history.nodeNames
  return isSame && heartbeatMs === history.heartbeatMs ? history : { ...history, nodeAbsences, nodeNames, heartbeatMs }
}

/** The name of a removed node is kept as long as its absences. */
const updateNodeNames = memoizeLast(
  (known: TaskHistory['nodeNames'], nodes: readonly Node[], absences: NodeAbsences): TaskHistory['nodeNames'] => {
    const changed = [...createNodeNames(nodes)].filter(([id, name]) => known.get(id) !== name)
    return changed.length === 0 ? known : new Map([...known, ...changed].filter(([id]) => absences.has(id)))
  },
)

/** The data of a reading that is needed in addition to its tasks. A `Cluster` has all of it. */
export type ReadingContext = {
  readonly serviceById: ReadonlyMap<string, { readonly service: Service }>
  readonly snapshot: { readonly clusterId: string; readonly takenAt: number }
}

const NO_DIFFERENCE: TaskDifference = { removed: [], added: [], changed: [] }

/**
 * Like `updateTaskHistory`, for a known difference. `differenceBetween` is called only if both readings are of the same
 * swarm.
 * `copies`: the copies made for earlier histories, if nothing else uses those.
 */
export function addTaskDifference(
  history: TaskHistory,
  before: ReadingContext | null,
  after: ReadingContext,
  differenceBetween: () => TaskDifference,
  {
    limits = TASK_HISTORY_LIMITS,
    copies = new CopyOnWrite(),
  }: { readonly limits?: TaskHistoryLimits; readonly copies?: CopyOnWrite } = {},
): TaskHistory {
  const { clusterId } = after.snapshot
  if (history.clusterId !== clusterId) return addFirstReading({ ...NO_TASK_HISTORY, clusterId }, after)
  const known = history.firstServices === null ? addFirstReading(history, after) : history
  if (before?.snapshot.clusterId !== clusterId) return known
  const updated = applyDifference(known, differenceBetween(), { before, after, limits, copies })
  return enforceLimits(dropRemovedServices(updated, after), limits)
}

const addFirstReading = (history: TaskHistory, { snapshot, serviceById }: ReadingContext): TaskHistory => ({
  ...history,
  firstReadAt: snapshot.takenAt,
  firstServices: new Map(Array.from(serviceById, ([id, { service }]) => [id, service])),
})

type DifferenceInput = {
  readonly before: ReadingContext
  readonly after: ReadingContext
  readonly limits: TaskHistoryLimits
  readonly copies: CopyOnWrite
}

function applyDifference(
  history: TaskHistory,
  { removed, added: addedTasks, changed }: TaskDifference,
  { before, after, limits, copies }: DifferenceInput,
): TaskHistory {
  if (removed.length + addedTasks.length + changed.length === 0) return history
  const removedAt = after.snapshot.takenAt
  const deleted = removed.map(task => recallTask(history, task)).map(task => observeTask(history, task, removedAt))
  const services = copies.mutableMap(history.services)
  let { taskCount } = history
  const replace = (id: string, known: ServiceHistory, next: ServiceHistory) => {
    if (next !== known) services.set(id, next)
    taskCount += next.taskCount - known.taskCount
  }
  for (const [id, added] of Map.groupBy(deleted, ({ task }) => task.serviceId)) {
    const known = services.get(id) ?? EMPTY_SERVICE_HISTORY
    replace(id, known, addDeletedTasks(known, added, { services: before, maxTasks: limits.tasksPerSlot, copies }))
  }
  for (const [id, returned] of Map.groupBy(addedTasks, ({ serviceId }) => serviceId)) {
    const known = services.get(id)
    if (known !== undefined) replace(id, known, removeReturnedTasks(known, returned, after, copies))
  }
  return {
    ...history,
    services,
    remembered: rememberTasks(
      history.remembered,
      deleted.map(({ task }) => task),
      before.snapshot.takenAt,
      after.serviceById,
    ),
    seenStates: updateSeenStates(history.seenStates, { changed, removed }, before.snapshot.takenAt, copies),
    taskCount,
  }
}

/** Copies only the maps of services with changed tasks: one reading changes few. */
function updateSeenStates(
  known: TaskHistory['seenStates'],
  { changed, removed }: Pick<TaskDifference, 'changed' | 'removed'>,
  lastReadAt: number,
  copies: CopyOnWrite,
): TaskHistory['seenStates'] {
  if (changed.length + removed.length === 0) return known
  const seenStates = copies.mutableMap(known)
  for (const { before, after } of changed) {
    const { id, serviceId } = after
    const ofTasks = seenStates.get(serviceId)
    const { seen } = followTask(withSeenState(before, ofTasks?.get(id) ?? before.seen), after, lastReadAt)
    seenStates.set(serviceId, copies.mutableMap(ofTasks).set(id, seen))
  }
  for (const { id, serviceId } of removed) {
    const ofTasks = seenStates.get(serviceId)
    if (ofTasks?.has(id) !== true) continue
    const left = copies.mutableMap(ofTasks)
    left.delete(id)
    if (left.size === 0) seenStates.delete(serviceId)
    else seenStates.set(serviceId, left)
  }
  return seenStates
}

/** Gives a task from a recording the seen states that it had in the live dashboard. */
export const recallTask = ({ seenStates }: TaskHistory, task: Task): Task =>
  withSeenState(task, seenStates.get(task.serviceId)?.get(task.id) ?? task.seen)

const EMPTY_SERVICE_HISTORY: ServiceHistory = { slots: new Map(), taskCount: 0, removedAt: null, newestCreatedAt: 0 }

function addDeletedTasks(
  known: ServiceHistory,
  added: readonly ObservedTask[],
  {
    services,
    maxTasks,
    copies,
  }: { readonly services: ServiceModes; readonly maxTasks: number; readonly copies: CopyOnWrite },
): ServiceHistory {
  const slots = copies.mutableMap(known.slots)
  let { taskCount } = known
  for (const [key, inSlot] of Map.groupBy(added, ({ task }) => slotKeyOf(task, services))) {
    const before = slots.get(key) ?? []
    const after = [...before, ...inSlot.map(observed => shareValues(observed, before.at(-1)))].slice(-maxTasks)
    slots.set(key, after)
    taskCount += after.length - before.length
  }
  const newestCreatedAt = added.reduce((newest, { task }) => Math.max(newest, task.createdAt), known.newestCreatedAt)
  return { ...known, slots, taskCount, newestCreatedAt }
}

/** Makes a deleted task use the equal values of the one before it. Own copies would double its memory. */
function shareValues(
  { task, removedAt, nodeLostAt, noticeMs }: ObservedTask,
  before: ObservedTask | undefined,
): ObservedTask {
  const share = <Name extends keyof Task>(name: Name): Task[Name] =>
    before !== undefined && isSameData(task[name], before.task[name]) ? before.task[name] : task[name]
  const shared: Task = {
    ...task,
    serviceId: share('serviceId'),
    nodeId: shareText(task.nodeId),
    image: shareText(task.image),
    error: share('error'),
    reservation: share('reservation'),
    limit: share('limit'),
    logDriver: share('logDriver'),
    ports: share('ports'),
    networkIds: share('networkIds'),
    // A copy has no spare capacity.
    addresses: task.addresses.slice(),
  }
  return { task: shared, removedAt, nodeLostAt, noticeMs }
}

/**
 * Removes tasks from the history that Swarm lists again. Most added tasks are new and need no search, because they were
 * created after all deleted ones.
 */
function removeReturnedTasks(
  known: ServiceHistory,
  returned: readonly Task[],
  services: ServiceModes,
  copies: CopyOnWrite,
): ServiceHistory {
  let { slots, taskCount } = known
  for (const task of returned) {
    if (task.createdAt > known.newestCreatedAt) continue
    const key = slotKeyOf(task, services)
    const inSlot = slots.get(key) ?? []
    const left = inSlot.filter(({ task: deleted }) => deleted.id !== task.id)
    if (left.length === inSlot.length) continue
    const rest = copies.mutableMap(slots)
    if (left.length === 0) rest.delete(key)
    else rest.set(key, left)
    slots = rest
    taskCount += left.length - inSlot.length
  }
  return taskCount === known.taskCount ? known : { ...known, slots, taskCount }
}

/** Stores when services were removed, and deletes those removed long ago. Events still lists those of the first reading. */
function dropRemovedServices(
  history: TaskHistory,
  { serviceById, snapshot: { takenAt } }: ReadingContext,
): TaskHistory {
  let services: Map<string, ServiceHistory> | null = null
  for (const [id, known] of history.services) {
    const removedAt = serviceById.has(id) ? null : (known.removedAt ?? takenAt)
    const isExpired =
      removedAt !== null && takenAt - removedAt > KEPT_AFTER_REMOVAL_MS && !history.firstServices?.has(id)
    if (removedAt === known.removedAt && !isExpired) continue
    services ??= new Map(history.services)
    if (isExpired) services.delete(id)
    else services.set(id, { ...known, removedAt })
  }
  return services === null ? history : { ...history, services, taskCount: countAllTasks(services) }
}

/** How long the tasks of a removed service are stored. */
const KEPT_AFTER_REMOVAL_MS = 15 * MINUTE_MS

/**
 * Keeps the newest tasks of every slot before older ones of any slot, so that one slot that fails all night does not
 * displace the others.
 * Deletes more than necessary, so that it does not run after every reading.
 */
function enforceLimits(history: TaskHistory, limits: TaskHistoryLimits): TaskHistory {
  if (history.taskCount <= limits.totalTasks) return history
  const ranked = [...history.services].flatMap(([serviceId, { slots }]) =>
    [...slots].flatMap(([key, tasks]) =>
      tasks.map((observed, index) => ({ serviceId, key, observed, rank: tasks.length - index })),
    ),
  )
  const kept = ranked
    .toSorted((a, b) => a.rank - b.rank || (b.observed.removedAt ?? 0) - (a.observed.removedAt ?? 0))
    .slice(0, Math.floor(limits.totalTasks * 0.9))
  const services = new Map<string, ServiceHistory>()
  for (const [id, inService] of Map.groupBy(kept, ({ serviceId }) => serviceId)) {
    const slots = [...Map.groupBy(inService, ({ key }) => key)].map(
      ([key, inSlot]) => [key, inSlot.toReversed().map(({ observed }) => observed)] as const,
    )
    services.set(id, {
      ...(history.services.get(id) ?? EMPTY_SERVICE_HISTORY),
      slots: new Map(slots),
      taskCount: inService.length,
    })
  }
  return { ...history, services, taskCount: countAllTasks(services) }
}

/** Returns a function that changes each deleted task of a history. It reuses its results for unchanged tasks. */
export function createDeletedTaskMapper(change: (task: Task) => Task): (history: TaskHistory) => TaskHistory {
  const mapTask = memoize((one: ObservedTask) => ({ ...one, task: change(one.task) }))
  const mapSlot = memoize((tasks: readonly ObservedTask[]) => tasks.map(mapTask))
  const mapService = memoize((known: ServiceHistory) => ({
    ...known,
    slots: new Map(Array.from(known.slots, ([key, tasks]) => [key, mapSlot(tasks)])),
  }))
  const mapRemembered = memoize(
    (slots: ReadonlyMap<number, readonly Task[]>) =>
      new Map(Array.from(slots, ([slot, tasks]) => [slot, tasks.map(change)])),
  )
  return memoize(history => ({
    ...history,
    remembered: new Map(Array.from(history.remembered, ([id, slots]) => [id, mapRemembered(slots)])),
    services: new Map(Array.from(history.services, ([id, known]) => [id, mapService(known)])),
  }))
}

/** Drops the tasks that Swarm deleted before this time, by the swarm's clock. */
export function dropTasksBefore(history: TaskHistory, at: number): TaskHistory {
  const services = new Map([...history.services].map(([id, known]) => [id, keepTasksSince(known, at)]))
  return { ...history, services, taskCount: countAllTasks(services) }
}

function keepTasksSince(known: ServiceHistory, at: number): ServiceHistory {
  const slots = [...known.slots].flatMap(([key, tasks]) => {
    const kept = tasks.filter(({ removedAt }) => removedAt === null || removedAt >= at)
    return kept.length === 0 ? [] : [[key, kept] as const]
  })
  return { ...known, slots: new Map(slots), taskCount: sum(slots.map(([, tasks]) => tasks.length)) }
}

const countAllTasks = (services: ReadonlyMap<string, ServiceHistory>): number =>
  sum(Array.from(services.values(), ({ taskCount }) => taskCount))

/** The services of tasks, as far as needed to find the slots of tasks. A `Cluster` has all of it. */
type ServiceModes = {
  readonly serviceById: ReadonlyMap<string, { readonly service: { readonly mode: Pick<ServiceMode, 'kind'> } }>
}

/** The `Slot.key` of a task's slot: the slot number, or the node ID for a global service. */
export function slotKeyOf(task: Task, services: ServiceModes | null): string {
  const mode = services?.serviceById.get(task.serviceId)?.service.mode.kind
  const isByNode = mode === undefined ? task.slot === 0 : mode === 'global' || mode === 'global-job'
  return isByNode ? task.nodeId : String(task.slot)
}
