import { sum } from '../../basics/amounts.ts'
import { memoize, memoizeLast } from '../../basics/memoize.ts'
import {
  applyChanges,
  changedItem,
  diffLists,
  type Groups,
  type ItemChange,
  updateGroups,
} from '../../basics/sorted-lists.ts'
import { runToEnd } from '../../basics/steps.ts'
import { compareNaturally, compareTexts } from '../../basics/text.ts'
import { affectsTaskTimes, dateOutdatedSlots, listDependentOnNode, listDependentOnService } from '../life/date-tasks.ts'
import { createNodeNames, type Node } from '../snapshot/node.ts'
import { hasSlotPerNode, isJob, type Service } from '../snapshot/service.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import type { Task } from '../snapshot/task.ts'
import { buildNode, compareNodes, createTaskOrder } from './build-nodes.ts'
import { buildService, dependsOnClock, hasOutdatedKind } from './build-service.ts'
import type { NodeLookup } from './build-slots.ts'
import type { Cluster, ClusterNode, ClusterService, JoinedParts } from './cluster.ts'
import { listOutdatedAbsences } from './engines/absent-node.ts'
import { assessQuorum } from './managers/quorum.ts'

/**
 * `zoneLabel`: the node label that names the zone; `''` tries `ZONE_LABELS`. `previous`: the cluster of an earlier
 * reading, whose unchanged parts are reused.
 */
export type ClusterOptions = Pick<
  Cluster,
  'lastNodeNames' | 'lastNetworks' | 'deletedTasks' | 'rememberedTasks' | 'lastTasksByService'
> & {
  readonly zoneLabel?: string
  readonly previous?: Cluster | null
}

/**
 * Links the nodes, services and tasks of a snapshot, and dates its tasks. Only the nodes and services that a change
 * since `previous` affects are built. All other parts, lists included, stay the same objects. `previous` has no other
 * effect on the result.
 */
export const buildCluster = (snapshot: Snapshot, options: ClusterOptions = {}): Cluster =>
  runToEnd(buildClusterInSteps(snapshot, options))

/** Like `buildCluster`, but yields between small steps. */
export function* buildClusterInSteps(
  snapshot: Snapshot,
  { zoneLabel = '', previous = null, ...earlierFacts }: ClusterOptions,
): Generator<undefined, Cluster> {
  const before = previous ?? NOTHING_JOINED
  const changes = yield* findChanges(before, snapshot)
  const nodes = yield* updateNodes(before, snapshot, changes)
  const nodeById = indexNodes(nodes)
  const services = yield* updateServices(before, snapshot, changes, { nodes, nodeById })
  const quorum = assessQuorumOnce(nodes, zoneLabel)
  return {
    snapshot: changes.tasks === snapshot.tasks ? snapshot : { ...snapshot, tasks: changes.tasks },
    nodes,
    services,
    quorum,
    nodeById,
    ...earlierFacts,
    tasksByNode: changes.byNode.groups,
    tasksByService: changes.byService.groups,
    ...summarizeServices(services),
  }
}

type Previous = JoinedParts & { readonly snapshot: Pick<Snapshot, 'nodes' | 'services' | 'tasks' | 'reportedTasks'> }

/** The first reading is a change of an empty swarm. */
const NOTHING_JOINED: Previous = {
  snapshot: { nodes: [], services: [], tasks: [], reportedTasks: [] },
  nodes: [],
  services: [],
  nodeById: new Map(),
  serviceById: new Map(),
  tasksByNode: new Map(),
  tasksByService: new Map(),
}

type ChangedGroups = { readonly groups: Groups<Task>; readonly changedKeys: readonly string[] }

type Changes = {
  readonly nodes: readonly ItemChange<Node>[]
  readonly services: readonly ItemChange<Service>[]
  /** All tasks, dated. */
  readonly tasks: readonly Task[]
} & TaskGroups

type TaskGroups = { readonly byNode: ChangedGroups; readonly byService: ChangedGroups }

function* findChanges(before: Previous, after: Snapshot): Generator<undefined, Changes> {
  const nodes = [
    ...diffLists(before.snapshot.nodes, after.nodes, idOf),
    ...listOutdatedAbsences(before.nodes, after.takenAt).map(node => ({ before: node, after: node })),
  ]
  const services = diffLists(before.snapshot.services, after.services, idOf)
  const reported = diffLists(before.snapshot.reportedTasks, after.reportedTasks, idOf)
  yield
  const unchanged = (groups: Groups<Task>) => ({ groups, changedKeys: [] })
  const start = { byNode: unchanged(before.tasksByNode), byService: unchanged(before.tasksByService) }
  const grouped = yield* regroup(start, reported)
  const outdated = [...reported.map(changedItem), ...listAffectedTasks(before, grouped, services)]
  const groups = { tasksByNode: grouped.byNode.groups, tasksByService: grouped.byService.groups }
  const dated = yield* dateOutdatedSlots(outdated, id => indexServices(after.services).get(id), groups)
  const wasDated = before.snapshot.tasks !== before.snapshot.reportedTasks
  const tasks = wasDated ? applyChanges(before.snapshot.tasks, reported, idOf) : after.reportedTasks
  return { nodes, services, tasks: applyChanges(tasks, dated, idOf), ...(yield* regroup(grouped, dated)) }
}

function* regroup(before: TaskGroups, changes: readonly ItemChange<Task>[]): Generator<undefined, TaskGroups> {
  const update = (known: ChangedGroups, keyOf: (task: Task) => string): ChangedGroups => {
    const { groups, changedKeys } = updateGroups(known.groups, changes, keyOf, idOf)
    return { groups, changedKeys: [...known.changedKeys, ...changedKeys] }
  }
  const byNode = update(before.byNode, task => task.nodeId)
  yield
  const byService = update(before.byService, task => task.serviceId)
  yield
  return { byNode, byService }
}

/** The unchanged tasks whose times depend on something that has changed. */
function listAffectedTasks(
  before: Previous,
  { byNode, byService }: TaskGroups,
  services: readonly ItemChange<Service>[],
): readonly Task[] {
  const listGroups = (old: Groups<Task>, { groups, changedKeys }: ChangedGroups) =>
    changedKeys.flatMap(key => [old.get(key), groups.get(key)]).filter(group => group !== undefined)
  return [
    ...listGroups(before.tasksByNode, byNode).flatMap(listDependentOnNode),
    ...listGroups(before.tasksByService, byService).flatMap(listDependentOnService),
    ...services.filter(affectsTaskTimes).flatMap(change => before.tasksByService.get(idOfChange(change)) ?? []),
  ]
}

const indexServices = memoize((services: readonly Service[]) => new Map(services.map(one => [one.id, one])))

/** The tasks that were added, changed or removed between two readings, in the order of their IDs. */
export const diffTasks = (
  before: Pick<Snapshot, 'tasks'>,
  after: Pick<Snapshot, 'tasks'>,
): readonly ItemChange<Task>[] => diffLists(before.tasks, after.tasks, idOf)

const idOf = ({ id }: { readonly id: string }): string => id
const idOfChange = (change: ItemChange<{ readonly id: string }>): string => changedItem(change).id

/**
 * A node depends on its tasks, and on the names of their services, by which they are sorted. Its own name depends on the
 * hostnames of the other nodes.
 */
function* updateNodes(
  before: Previous,
  snapshot: Snapshot,
  { nodes, services, byNode }: Changes,
): Generator<undefined, readonly ClusterNode[]> {
  const names = nameNodes(snapshot.nodes)
  const renamedNodes = nodes.length === 0 ? [] : before.nodes.filter(({ node, name }) => names.get(node.id) !== name)
  const renamedServices = services.filter(change => change.before?.name !== change.after?.name)
  const [selfBefore, selfId] = [findSelfId(before.nodes), snapshot.self.nodeId]
  const outdated = new Set([
    ...nodes.map(idOfChange),
    ...byNode.changedKeys,
    ...renamedNodes.map(({ node }) => node.id),
    ...collectFromTasks(renamedServices, before.tasksByService, task => task.nodeId),
    ...(selfBefore === selfId ? [] : [selfBefore, selfId]),
  ])
  if (outdated.size === 0) return before.nodes
  const tasksOf = ({ id }: Node) => byNode.groups.get(id) ?? []
  const rebuilt = snapshot.nodes.filter(({ id }) => outdated.has(id))
  const order = createTaskOrder(rebuilt.map(tasksOf), snapshot.services)
  const entries = before.nodes.filter(({ node }) => !outdated.has(node.id))
  if (rebuilt.length === 0 && entries.length === before.nodes.length) return before.nodes
  for (const node of rebuilt) {
    entries.push(buildNode(node, names.get(node.id) ?? node.id, tasksOf(node).toSorted(order), snapshot))
    yield
  }
  return entries.sort(compareNodes)
}

/**
 * A service depends on its tasks and on the states of their nodes. A global service depends on all nodes, and so does one that
 * may wait for the room of its stopping tasks.
 */
function* updateServices(
  before: Previous,
  snapshot: Snapshot,
  { nodes, services, byService }: Changes,
  nodeLookup: NodeLookup,
): Generator<undefined, readonly ClusterService[]> {
  const outdated = new Set([
    ...services.map(idOfChange),
    ...byService.changedKeys,
    ...collectFromTasks(nodes, before.tasksByNode, task => task.serviceId),
    ...(nodes.length === 0 ? [] : snapshot.services.filter(hasSlotPerNode).map(idOf)),
    ...(nodeLookup.nodes === before.nodes
      ? []
      : before.services.filter(mayWaitForRoom).map(({ service }) => service.id)),
    ...listClockDependent(before.services)
      .filter(entry => hasOutdatedKind(entry, snapshot.takenAt))
      .map(({ service }) => service.id),
  ])
  if (outdated.size === 0) return before.services
  const entries = before.services.filter(({ service }) => !outdated.has(service.id))
  for (const service of snapshot.services.filter(({ id }) => outdated.has(id))) {
    entries.push(buildService(service, byService.groups.get(service.id) ?? [], nodeLookup, snapshot.takenAt))
    yield
  }
  return entries.sort(compareServices)
}

const mayWaitForRoom = ({ stopping, slots }: ClusterService): boolean =>
  stopping > 0 && slots.some(({ liveTask }) => liveTask?.state === 'pending')

export const compareServices = ({ service: a }: NamedEntry, { service: b }: NamedEntry): number =>
  compareNaturally(a.name, b.name) || compareTexts(a.id, b.id)

type NamedEntry = Pick<ClusterService, 'service'>

/** Collects an ID from each task of the changed nodes or services. Tasks that changed too need not be in `groups`. */
function collectFromTasks(
  changes: readonly ItemChange<{ readonly id: string }>[],
  groups: Groups<Task>,
  pickId: (task: Task) => string,
): ReadonlySet<string> {
  const ids = new Set<string>()
  for (const change of changes) for (const task of groups.get(idOfChange(change)) ?? []) ids.add(pickId(task))
  return ids
}

const listClockDependent = memoize((services: readonly ClusterService[]) => services.filter(dependsOnClock))
const nameNodes = memoize(createNodeNames)
const assessQuorumOnce = memoizeLast(assessQuorum)
const findSelfId = memoize((nodes: readonly ClusterNode[]) => nodes.find(({ isSelf }) => isSelf)?.node.id ?? '')
const indexNodes = memoize((nodes: readonly ClusterNode[]) => new Map(nodes.map(entry => [entry.node.id, entry])))

export const summarizeServices = memoize((services: readonly ClusterService[]) => {
  const withoutJobs = services.filter(({ service }) => !isJob(service))
  return {
    serviceById: new Map(services.map(entry => [entry.service.id, entry])),
    running: sum(withoutJobs.map(({ running }) => running)),
    desired: sum(withoutJobs.map(({ desired, idle }) => desired - idle)),
  }
})

/** Returns the same object until a node, a service or a task changes. */
export const joinedPartsOf = ({ nodes, services, tasksByNode, tasksByService }: JoinedParts): JoinedParts =>
  collectParts(nodes, services, tasksByNode, tasksByService)

const collectParts = memoizeLast(
  (
    nodes: JoinedParts['nodes'],
    services: JoinedParts['services'],
    tasksByNode: Groups<Task>,
    tasksByService: Groups<Task>,
  ): JoinedParts => {
    const { serviceById } = summarizeServices(services)
    return { nodes, services, nodeById: indexNodes(nodes), serviceById, tasksByNode, tasksByService }
  },
)

/** Caches a result until a node, a service or a task changes. `compute` has no access to the time of the reading. */
export function memoizeUntilChanged<Value>(compute: (parts: JoinedParts) => Value): (parts: JoinedParts) => Value {
  const cached = memoize(compute)
  return parts => cached(joinedPartsOf(parts))
}
