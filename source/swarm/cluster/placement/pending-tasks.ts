import { formatCores, formatMemory } from '../../../basics/amounts.ts'
import { memoize } from '../../../basics/memoize.ts'
import { formatClause, formatList, formatNames } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import { hasKnownKey, parseConstraints } from '../../rules/constraints.ts'
import { type PlacementObstacle, preparePipeline } from '../../rules/scheduler-filters.ts'
import { holdsResources } from '../../rules/task-states.ts'
import type { Service } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterNode, ComparableCluster, DownReason } from '../cluster.ts'
import { formatOsAndArchitecture, formatPlacementObstacle, formatPlatforms, formatPlugins } from './format-obstacle.ts'
import { canTakeTasks, explainMissingNodes, formatUnavailability, listNodesForTask } from './placement.ts'
import { readTaskNeeds, viewCluster } from './scheduler-view.ts'

/**
 * The plain reason why the scheduler has refused a task: `the limit of 1 replica per node is reached on w1 and w2`. `null` for
 * other tasks, and if the reading does not show the reason. Untrusted text.
 */
export function findPendingCause(task: Task | null, cluster: ComparableCluster): string | null {
  if (task?.state !== 'pending' || task.error === '') return null
  const service = cluster.serviceById.get(task.serviceId)?.service
  if (service === undefined) return null
  const missing = explainMissingNodes(service, cluster.nodeById)
  if (missing !== null) return explainUnknownKey(service) ?? missing
  if (!hasTasksOnNodes(cluster)) return null
  const causes = causesIn(cluster)
  const key = `${service.id} ${task.nodeId} ${task.error}`
  return causes.getOrInsertComputed(key, () => explainPendingTasks(service, [task], cluster))
}

function explainUnknownKey({ constraints }: Service): string | null {
  const parsed = parseConstraints(constraints)
  const unknown = parsed.ok ? parsed.constraints.find(constraint => !hasKnownKey(constraint)) : undefined
  return unknown === undefined ? null : `a constraint has the unknown key ${unknown.key}`
}

/** Thousands of tasks can wait for the same reason, and each search examines all nodes. */
const causesIn = memoize((_: Cluster) => new Map<string, string | null>())

/** A report joins only parts of the swarm, so the room on its nodes is unknown. */
const hasTasksOnNodes = (cluster: ComparableCluster): cluster is Cluster =>
  'nodes' in cluster.snapshot && cluster.snapshot.tasks.length > 0

/** Replaces the scheduler's message about this task with the plain reason. */
export const withPendingCause = (reason: DownReason, task: Task | null, cluster: Cluster): DownReason =>
  reason.kind === 'pending' ? { ...reason, error: findPendingCause(task, cluster) ?? reason.error } : reason

/** `obstacles`: all of them, in the scheduler's order. */
export type RejectedNode = { readonly node: ClusterNode; readonly obstacles: readonly PlacementObstacle[] }

/**
 * Lists the nodes that are meant for these pending tasks of a service: those that meet its constraints, or all if none
 * does. Empty if the reading shows no obstacle on one of them.
 */
export function listRejectedNodes(service: Service, tasks: readonly Task[], cluster: Cluster): readonly RejectedNode[] {
  const [first] = tasks
  if (first === undefined) return []
  const { listObstacles } = preparePipeline(readTaskNeeds(service, first, cluster), viewCluster(cluster))
  const nodes =
    first.nodeId === '' ? cluster.nodes : [...new Set(tasks.flatMap(task => listNodesForTask(task, cluster)))]
  const checked = nodes.map(node => ignoreLostTask({ node, obstacles: listObstacles(node) }, first))
  if (checked.some(({ obstacles }) => obstacles.length === 0)) return []
  const matching = checked.filter(({ obstacles }) => !obstacles.some(({ kind }) => kind === 'constraint'))
  return matching.length > 0 ? matching : checked
}

/** A task on a node that is down holds its port and its reservation, but only until the node is back. */
function ignoreLostTask({ node, obstacles }: RejectedNode, { serviceId, reservation }: Task): RejectedNode {
  const { state, capacity } = node.node
  const isLargeEnough = reservation.nanoCpus <= capacity.nanoCpus && reservation.memoryBytes <= capacity.memoryBytes
  const hasLostTask =
    state === 'down' && node.tasks.some(task => task.serviceId === serviceId && holdsResources(task.state))
  if (!hasLostTask || !isLargeEnough) return { node, obstacles }
  return { node, obstacles: obstacles.filter(({ kind }) => !ROOM_OBSTACLES.includes(kind)) }
}

export const ROOM_OBSTACLES: readonly PlacementObstacle['kind'][] = ['cpu', 'memory', 'generic', 'port', 'max-replicas']

/** Whether the node would take the task if it were not down, drained or paused. */
export const isOnlyUnavailable = ({ obstacles }: RejectedNode): boolean =>
  obstacles.every(({ kind }) => kind === 'state' || kind === 'availability')

/**
 * Explains in one line why no node takes these tasks, with the names and numbers that the scheduler's message lacks.
 * `null` if the reading does not show the reason. Untrusted text.
 */
export function explainPendingTasks(service: Service, tasks: readonly Task[], cluster: Cluster): string | null {
  const unused = tasks[0] && findUnusedNode(tasks[0], service, cluster)
  if (unused) return `${unused.name} fits, but Swarm has probably dropped the task from its queue`
  const rejected = listRejectedNodes(service, tasks, cluster)
  const available = rejected.filter(({ node }) => canTakeTasks(node.node))
  const firstObstacles = (available.length > 0 ? available : rejected).flatMap(({ node, obstacles: [obstacle] }) =>
    obstacle === undefined ? [] : [{ name: node.name, obstacle }],
  )
  const cause = formatNamedObstacles(firstObstacles)
  const missing = available.length === 0 ? [] : formatMissingNodes(rejected, service)
  return missing.length === 0 ? cause : `${missing.join(', ')}, and ${cause}`
}

/**
 * Names the unavailable nodes that would take a task: `w1 is down`. A drained manager that has had no task of the service is
 * left out, because Docker recommends managers without tasks.
 */
function formatMissingNodes(rejected: readonly RejectedNode[], service: Service): readonly string[] {
  const isSetAside = ({ node, tasks }: ClusterNode): boolean =>
    node.role === 'manager' && node.availability === 'drain' && !tasks.some(({ serviceId }) => serviceId === service.id)
  const missing = rejected
    .filter(isOnlyUnavailable)
    .map(({ node }) => node)
    .filter(entry => !canTakeTasks(entry.node) && !isSetAside(entry))
  return [...Map.groupBy(missing, ({ node }) => formatUnavailability(node))].flatMap(([state, nodes]) => {
    const names = nodes.map(({ name }) => name)
    return formatClause(names, `is ${state}`, `are ${state}`)
  })
}

/** Each cause once, with its nodes. `null` for an empty list. */
export function formatNamedObstacles(obstacles: readonly NamedObstacle[]): string | null {
  const groups = [...Map.groupBy(obstacles, ({ obstacle }) => identifyCause(obstacle)).values()]
  return groups.length === 0 ? null : groups.map(group => formatCause(group, groups.length === 1)).join('; ')
}

/**
 * Whether the scheduler may have dropped a pending task. It does so when it finds no node for a task of an older spec,
 * even if the update changed nothing. Only a new leader tries such a task again. The API does not report a task's version.
 * Source: moby/swarmkit manager/scheduler/scheduler.go (noSuitableNode); moby/moby#53722
 */
export const mayBeDropped = (task: Task, { hasPreviousSpec, updatedAt, update }: Service): boolean =>
  task.state === 'pending' &&
  task.nodeId === '' &&
  task.error !== '' &&
  hasPreviousSpec &&
  (update?.startedAt ?? updatedAt) > task.createdAt

/**
 * A node that has room for a task that may be dropped; otherwise `null`. The API does not show since when it has room: a
 * node's `updatedAt` also changes when a task there joins a network.
 */
export function findUnusedNode(task: Task, service: Service, cluster: Cluster): ClusterNode | null {
  if (!mayBeDropped(task, service)) return null
  const { findObstacle } = preparePipeline(readTaskNeeds(service, task, cluster), viewCluster(cluster))
  return cluster.nodes.find(node => findObstacle(node) === null) ?? null
}

/**
 * Whether a pending task probably gets a node without help: a stopping task holds the room that it needs, or the room has
 * just become free. `slotTasks`: the tasks of its slot.
 */
export function mayGetNodeSoon(task: Task, slotTasks: readonly Task[], service: Service, cluster: Cluster): boolean {
  const { listObstacles } = preparePipeline(readTaskNeeds(service, task, cluster), viewCluster(cluster))
  const hasJustChanged = ({ stateAt }: Task): boolean => stateAt > cluster.snapshot.takenAt - SCHEDULED_WITHIN_MS
  return cluster.nodes.some(node => {
    const obstacles = listObstacles(node)
    return obstacles.length === 0
      ? slotTasks.some(hasJustChanged) || node.tasks.some(hasJustChanged)
      : node.stopping > 0 && obstacles.every(({ kind }) => HELD_BY_TASKS.includes(kind))
  })
}

const HELD_BY_TASKS: readonly PlacementObstacle['kind'][] = ['cpu', 'memory', 'generic', 'port', 'volume']

/** The scheduler needs about a second. */
const SCHEDULED_WITHIN_MS = 10_000

export type NamedObstacle = { readonly name: string; readonly obstacle: PlacementObstacle }

/** Nodes that differ only in the free amount of a resource have the same cause. */
function identifyCause(obstacle: PlacementObstacle): string {
  if (obstacle.kind === 'generic') return `generic ${obstacle.resource}`
  return 'free' in obstacle ? obstacle.kind : formatPlacementObstacle(obstacle)
}

/** Names only the best of the nodes without room. `isOnly`: no other node has another cause. */
function formatCause(group: readonly NamedObstacle[], isOnly: boolean): string {
  const { name, obstacle } = group.reduce((best, other) => (rateRoom(other) > rateRoom(best) ? other : best))
  const names = formatList(group.map(member => member.name))
  const formatLack = (wanted: string, free: string): string =>
    `${isOnly ? 'no node has room' : 'no room'}, ${wanted} asked, ${free} free on ${name}`
  switch (obstacle.kind) {
    case 'state':
    case 'availability':
      return `${names} ${group.length === 1 ? 'is' : 'are'} ${formatPlacementObstacle(obstacle)}`
    case 'cpu':
      return formatLack(`${formatCores(obstacle.wanted)} CPU`, `${formatCores(obstacle.free)} CPU`)
    case 'memory':
      return formatLack(formatMemory(obstacle.wanted), formatMemory(obstacle.free))
    case 'generic': {
      const { resource, wanted, free, total, heldBy } = obstacle
      if (total === 0) return `there is no ${resource} on ${names}`
      const holders = heldBy.length === 0 ? '' : `, ${total - free} held by ${formatNames(heldBy)}`
      return `${formatLack(`${wanted} ${resource}`, String(free))}${holders}`
    }
    case 'plugin':
      return `${names} ${group.length === 1 ? 'lacks' : 'lack'} ${formatPlugins(obstacle.plugins)}`
    case 'platform':
      return `the image is for ${formatPlatforms(obstacle.supported)}, not for ${formatOsAndArchitecture(obstacle.platform)} (${names})`
    case 'max-replicas':
      return `the limit of ${formatCount(obstacle.limit, 'replica')} per node is reached on ${names}`
    default:
      return `${formatPlacementObstacle(obstacle)}${obstacle.kind === 'volume' && isOnly ? '' : ` (${names})`}`
  }
}

/** A node whose resources are all taken is still better than a node without them. */
function rateRoom({ obstacle }: NamedObstacle): number {
  if (obstacle.kind === 'generic' && obstacle.total === 0) return -1
  return 'free' in obstacle ? obstacle.free : 0
}
