import { memoize } from '../../basics/memoize.ts'
import { getField } from '../../basics/objects.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { listHostPorts, readTaskNeeds, viewCluster } from '../../swarm/cluster/placement/scheduler-view.ts'
import {
  countFittingTasks,
  keepFixedNeeds,
  NO_NEEDS,
  preparePipeline,
  type SchedulerView,
  type TaskClaims,
} from '../../swarm/rules/scheduler-filters.ts'
import { holdsResources, isLive } from '../../swarm/rules/task-states.ts'
import type { Node, Resources } from '../../swarm/snapshot/node.ts'
import type { Service } from '../../swarm/snapshot/service.ts'

/** Number of tasks of one service on each node, by node ID. */
export type TaskSpread = ReadonlyMap<string, number>

/** By node ID. */
export type Occupancy = ReadonlyMap<string, NodeOccupancy>

/**
 * The active tasks on a node, and the reservations of all tasks that have not ended. The scheduler uses these values.
 */
type NodeOccupancy = {
  readonly active: number
  readonly nanoCpus: number
  readonly memoryBytes: number
  /** The number of tasks of each service whose tasks have moved to or from the node since the reading. */
  readonly moved?: ReadonlyMap<Service, number>
}

/** Returns one node ID for each task that has not ended, in the order of the slots. */
export const listTaskNodeIds = ({ slots }: ClusterService): readonly string[] =>
  slots.flatMap(({ liveTask }) => (liveTask !== null && holdsResources(liveTask.state) ? [liveTask.nodeId] : []))

export function countTasksByNode(places: readonly string[]): TaskSpread {
  const spread = new Map<string, number>()
  for (const place of places) spread.set(place, (spread.get(place) ?? 0) + 1)
  return spread
}

/** Source: moby/swarmkit manager/scheduler/nodeinfo.go (addTask) */
export function measureOccupancy(nodes: readonly ClusterNode[]): Occupancy {
  return new Map(
    nodes.map(({ node, tasks, reserved }) => [
      node.id,
      { ...reserved, active: tasks.filter(({ state, desired }) => holdsResources(state) && isLive(desired)).length },
    ]),
  )
}

export const findNodeOccupancy = (occupancy: Occupancy, nodeId: string): NodeOccupancy =>
  occupancy.get(nodeId) ?? EMPTY_NODE

const EMPTY_NODE: NodeOccupancy = { active: 0, nanoCpus: 0, memoryBytes: 0 }

/** Returns the occupancy after tasks of one service have moved. */
export function updateOccupancy(
  occupancy: Occupancy,
  service: Service,
  before: TaskSpread,
  after: TaskSpread,
): Occupancy {
  const { reservation } = service
  const changed = new Map(occupancy)
  for (const nodeId of new Set([...before.keys(), ...after.keys()])) {
    const change = (after.get(nodeId) ?? 0) - (before.get(nodeId) ?? 0)
    const { active, nanoCpus, memoryBytes, moved } = findNodeOccupancy(occupancy, nodeId)
    changed.set(nodeId, {
      active: active + change,
      nanoCpus: nanoCpus + change * reservation.nanoCpus,
      memoryBytes: memoryBytes + change * reservation.memoryBytes,
      moved: new Map(moved).set(service, after.get(nodeId) ?? 0),
    })
  }
  return changed
}

/**
 * A measure of how unevenly the tasks of a service are spread. Each level of the placement preferences has one number:
 * the largest difference between the task counts of two branches. The last number is the largest difference between two
 * nodes of one branch. The scheduler balances the first levels first, so values are compared from left to right.
 */
export type Unevenness = readonly number[]

export function measureUnevenness(branch: PreferenceBranch, spread: TaskSpread): Unevenness {
  if (branch.branches.length === 0) return [findDifference(branch.rooms.map(room => countTasksOn(room, spread)))]
  const topDifference = findDifference(branch.branches.map(({ rooms }) => countTasksIn(rooms, spread)))
  const inner = branch.branches.map(subBranch => measureUnevenness(subBranch, spread))
  const depth = Math.max(...inner.map(({ length }) => length))
  return [
    topDifference,
    ...Array.from({ length: depth }, (_, level) => Math.max(...inner.map(levels => levels[level] ?? 0))),
  ]
}

/** Returns a negative number if the first value is more even. */
export function compareUnevenness(one: Unevenness, other: Unevenness): number {
  const level = one.findIndex((difference, index) => difference !== other[index])
  return level < 0 ? 0 : (one[level] ?? 0) - (other[level] ?? 0)
}

const countTasksIn = (rooms: readonly NodeRoom[], spread: TaskSpread): number =>
  rooms.reduce((sum, room) => sum + countTasksOn(room, spread), 0)

const countTasksOn = ({ node }: NodeRoom, spread: TaskSpread): number => spread.get(node.node.id) ?? 0

function findDifference(counts: readonly number[]): number {
  let least = Number.POSITIVE_INFINITY
  let most = Number.NEGATIVE_INFINITY
  for (const count of counts) {
    least = Math.min(least, count)
    most = Math.max(most, count)
  }
  return counts.length === 0 ? 0 : most - least
}

/**
 * Returns the largest difference between the task counts of two nodes. Does not visit nodes without tasks, to be fast.
 */
export function findTaskCountDifference(nodes: readonly ClusterNode[], spread: TaskSpread): number {
  const ids = collectNodeIds(nodes)
  const counts = [...spread].flatMap(([nodeId, count]) => (count > 0 && ids.has(nodeId) ? [count] : []))
  return findDifference(counts.length < nodes.length ? [...counts, 0] : counts)
}

/** Cached, because many services have the same list of nodes. */
export const collectNodeIds = memoize(
  (nodes: readonly ClusterNode[]): ReadonlySet<string> => new Set(nodes.map(({ node }) => node.id)),
)

/** An eligible node with its room for tasks of one service. The present tasks of the service do not count. */
export type NodeRoom = {
  /** Position in the list of rooms. */
  readonly index: number
  readonly node: ClusterNode
  /** Active tasks of other services. */
  readonly otherTasks: number
  /**
   * The largest number of tasks of the service for which the node has resources and ports. Stopping tasks count, too.
   */
  readonly maxTasks: number
}

/** Returns the nodes on which the scheduler could place at least one task of a service. */
export function findRoomsForService(
  service: Service,
  cluster: Cluster,
  occupancy: Occupancy,
  ownSpread: TaskSpread,
): readonly NodeRoom[] {
  const needs = readTaskNeeds(service, null, cluster)
  const view = viewOccupancy(service, cluster, occupancy, ownSpread)
  const volumes = preparePipeline({ ...NO_NEEDS, clusterMounts: needs.clusterMounts }, view)
  return findNodesForService(service, cluster)
    .filter(node => volumes.findObstacle(node) === null)
    .map(node => ({
      node,
      otherTasks: findNodeOccupancy(occupancy, node.node.id).active - (ownSpread.get(node.node.id) ?? 0),
      maxTasks: countFittingTasks(needs, view, node),
    }))
    .filter(({ maxTasks }) => maxTasks > 0)
    .map((room, index) => ({ ...room, index }))
}

/** The swarm without the resources and ports of the service. Only the task that is being replaced frees its volumes. */
function viewOccupancy(
  service: Service,
  cluster: Cluster,
  occupancy: Occupancy,
  ownSpread: TaskSpread,
): SchedulerView<ClusterNode> {
  const view = viewCluster(cluster)
  const isStopFirst = service.settings.updateConfig.order === 'stop-first'
  const findFree = ({ id, capacity }: Node, amount: keyof Resources): number =>
    capacity[amount] - findNodeOccupancy(occupancy, id)[amount] + (ownSpread.get(id) ?? 0) * service.reservation[amount]
  return {
    ...view,
    freeNanoCpusOf: ({ node }) => findFree(node, 'nanoCpus'),
    freeMemoryBytesOf: ({ node }) => findFree(node, 'memoryBytes'),
    listClaims: node => {
      const moved = [...new Map(findNodeOccupancy(occupancy, node.node.id).moved).set(service, 0)]
      const kept = view.listClaims(node).filter(claims => !moved.some(([{ name }]) => name === claims.service))
      return [...kept, ...moved.flatMap(([other, count]) => Array.from({ length: count }, () => claimsOf(other)))]
    },
    listVolumeUsers: id => {
      const users = view.listVolumeUsers(id)
      const replaced = isStopFirst ? users.find(user => user.service === service.name) : undefined
      return users.filter(user => user !== replaced)
    },
  }
}

const claimsOf = (service: Service): TaskClaims => ({
  service: service.name,
  hostPorts: listHostPorts(service),
  genericResources: service.settings.genericReservations,
})

/** Returns the nodes that could run the service if they had room. Cached for services with the same requirements. */
export function findNodesForService(service: Service, cluster: Cluster): readonly ClusterNode[] {
  const needs = keepFixedNeeds(readTaskNeeds(service, null, cluster))
  const key = JSON.stringify([needs.constraints, needs.platforms, needs.plugins])
  return nodesByRequirements(cluster).getOrInsertComputed(key, () => {
    const { findObstacle } = preparePipeline(needs, viewCluster(cluster))
    return cluster.nodes.filter(node => findObstacle(node) === null)
  })
}

const nodesByRequirements = memoize((_: Cluster) => new Map<string, readonly ClusterNode[]>())

/** Whether eligible nodes may differ for the service, because of resources, volumes, ports or preferences. */
export function needsRoomCheck(service: Service): boolean {
  const { nanoCpus, memoryBytes } = service.reservation
  return (
    nanoCpus > 0 ||
    memoryBytes > 0 ||
    service.settings.genericReservations.length > 0 ||
    service.mounts.some(({ type }) => type === 'cluster') ||
    listHostPorts(service).length > 0 ||
    service.settings.spreadPreferences.length > 0
  )
}

/** A tree of rooms with one level for each placement preference. The last level has no `branches`. */
export type PreferenceBranch = { readonly rooms: readonly NodeRoom[]; readonly branches: readonly PreferenceBranch[] }

/**
 * Ignores unknown preferences. Nodes without the label form one branch.
 * Source: moby/swarmkit manager/scheduler/nodeset.go (tree)
 */
export function groupRoomsByPreferences({ settings }: Service, rooms: readonly NodeRoom[]): PreferenceBranch {
  return groupByLabels(
    rooms,
    settings.spreadPreferences.flatMap(spread => createLabelReader(spread) ?? []),
  )
}

type LabelReader = (node: Node) => string

function groupByLabels(rooms: readonly NodeRoom[], [level, ...deeper]: readonly LabelReader[]): PreferenceBranch {
  if (level === undefined) return { rooms, branches: [] }
  const byLabel = Map.groupBy(rooms, ({ node }) => level(node.node))
  return { rooms, branches: [...byLabel.values()].map(inner => groupByLabels(inner, deeper)) }
}

function createLabelReader(descriptor: string): LabelReader | null {
  const [, prefix = '', name = ''] = /^(node|engine)\.labels\.(.+)$/i.exec(descriptor) ?? []
  if (prefix === '') return null
  const isNodeLabel = prefix.toLowerCase() === 'node'
  return node => getField(isNodeLabel ? node.labels : node.engineLabels, name) ?? ''
}
