import { formatCores } from '../../basics/amounts.ts'
import { assertNever } from '../../basics/assert-never.ts'
import { memoizeLast } from '../../basics/memoize.ts'
import { formatCount } from '../../basics/text.ts'
import { type Constraint, meetsConstraints, type PlacementNode, parseConstraints } from '../rules/constraints.ts'
import { holdsResources, isLive } from '../rules/task-states.ts'
import type { Node } from '../snapshot/node.ts'
import type { Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import type { Cluster, ClusterNode } from './cluster.ts'

type NodeEntry = { readonly node: Node }

/**
 * Finds the nodes on which a global service should have a task: those that are up and active and meet its constraints.
 * Source: moby/swarmkit manager/orchestrator/global/global.go (reconcileServices), which leaves paused nodes alone.
 */
export function findEligibleNodes<N extends NodeEntry>(service: Service, nodes: readonly N[]): readonly N[] {
  const parsed = parseConstraints(service.constraints)
  return parsed.ok
    ? nodes.filter(({ node }) => canTakeTasks(node) && nodeMeetsConstraints(node, parsed.constraints))
    : []
}

/** The nodes on which the constraints of a service allow its tasks. */
type Placement<N> = {
  /** In the order of the spec, each with the nodes that meet the constraint and those that do not. */
  readonly constraints: readonly { readonly text: string; readonly met: readonly N[]; readonly missed: readonly N[] }[]
  /** Swarm's error if it cannot parse the constraints. Then no node meets them. */
  readonly error: string | null
  /** The nodes that meet all constraints: those that are up and active, and the others. */
  readonly availableNodes: readonly N[]
  readonly unavailableNodes: readonly N[]
}

export function evaluatePlacement<N extends NodeEntry>(service: Service, nodes: readonly N[]): Placement<N> {
  const parsed = parseConstraints(service.constraints)
  if (!parsed.ok) return { constraints: [], error: parsed.error, availableNodes: [], unavailableNodes: [] }
  const matching = nodes.filter(({ node }) => nodeMeetsConstraints(node, parsed.constraints))
  return {
    constraints: parsed.constraints.map((constraint, index) => ({
      text: service.constraints[index] ?? '',
      met: nodes.filter(({ node }) => nodeMeetsConstraints(node, [constraint])),
      missed: nodes.filter(({ node }) => !nodeMeetsConstraints(node, [constraint])),
    })),
    error: null,
    availableNodes: matching.filter(({ node }) => canTakeTasks(node)),
    unavailableNodes: matching.filter(({ node }) => !canTakeTasks(node)),
  }
}

/**
 * Explains why the constraints of a service leave no node: `no node meets node.labels.edge == true`. The scheduler only
 * counts the nodes that it rejects. `null` if a node is left, and for a service without constraints. Untrusted text.
 */
export const explainMissingNodes = memoizeLast((service: Service, nodeById: Cluster['nodeById']): string | null => {
  if (service.constraints.length === 0) return null
  const { constraints, error, availableNodes, unavailableNodes } = evaluatePlacement(service, [...nodeById.values()])
  if (error !== null || availableNodes.length > 0) return null
  const all = service.constraints.join(' and ')
  const [only, ...others] = unavailableNodes
  if (others.length > 0) return `no available node meets ${all}`
  if (only !== undefined) return `${only.name} is ${formatUnavailability(only.node)}, and no other node meets ${all}`
  const unmet = constraints.find(({ met }) => met.length === 0)
  return unmet === undefined ? `no node meets ${all} together` : `no node meets ${unmet.text}`
})

const formatUnavailability = ({ state, availability }: Node): string =>
  state === 'down' ? 'down' : availability === 'drain' ? 'drained' : 'paused'

/** Whether the state and availability of a node allow new tasks. */
export const canTakeTasks = (node: Node): boolean => node.state !== 'down' && node.availability === 'active'

export const nodeMeetsConstraints = (node: Node, constraints: readonly Constraint[]): boolean =>
  meetsConstraints(toPlacementNode(node), constraints)

/** The fields of a node to which constraints can refer. */
export const toPlacementNode = (node: Node): PlacementNode => ({
  id: node.id,
  hostname: node.hostname,
  ip: node.address,
  role: node.manager === null ? 'worker' : 'manager',
  platform: node.platform,
  labels: node.labels,
  engineLabels: node.engineLabels,
})

export type PlacementObstacle =
  | { readonly kind: 'state'; readonly state: Node['state'] }
  | { readonly kind: 'availability'; readonly availability: Node['availability'] }
  | { readonly kind: 'cpu' | 'memory'; readonly wanted: number; readonly free: number }
  | { readonly kind: 'constraint'; readonly constraint: string }
  | { readonly kind: 'platform'; readonly platform: string }
  | { readonly kind: 'port'; readonly port: string; readonly heldBy: string }
  | { readonly kind: 'max-replicas'; readonly limit: number }

/**
 * Finds for each node why it cannot take the task. `null` if a reading shows no reason: plugins, cluster volumes and
 * generic resources are not checked. Only the first reason is returned, in the order in which the scheduler checks.
 * Source: moby/swarmkit manager/scheduler/filter.go, pipeline.go
 */
export function findPlacementObstacles(
  service: Service,
  task: Task | null,
  cluster: Cluster,
): readonly { readonly node: ClusterNode; readonly obstacle: PlacementObstacle | null }[] {
  const nodes =
    task !== null && task.nodeId !== '' ? cluster.nodes.filter(({ node }) => node.id === task.nodeId) : cluster.nodes
  return nodes.map(node => ({ node, obstacle: findPlacementObstacle(node, service, task, cluster) }))
}

export function findPlacementObstacle(
  entry: ClusterNode,
  service: Service,
  task: Task | null,
  cluster: Cluster,
): PlacementObstacle | null {
  const { node } = entry
  if (node.state !== 'ready') return { kind: 'state', state: node.state }
  if (node.availability !== 'active') return { kind: 'availability', availability: node.availability }
  return (
    findMissingResource(entry, service, task) ??
    findUnmetConstraint(node, service.constraints) ??
    findWrongPlatform(node, service) ??
    findUsedPort(entry, service, cluster) ??
    findReplicaLimit(entry, service)
  )
}

/** Free resources are the capacity without the reservations of all running tasks, including those that are stopping. */
function findMissingResource(
  { node, reserved }: ClusterNode,
  service: Service,
  task: Task | null,
): PlacementObstacle | null {
  const wanted = task?.reservation ?? service.reservation
  const freeCpus = node.capacity.nanoCpus - reserved.nanoCpus
  if (wanted.nanoCpus > 0 && wanted.nanoCpus > freeCpus) {
    return { kind: 'cpu', wanted: wanted.nanoCpus, free: Math.max(0, freeCpus) }
  }
  const freeBytes = node.capacity.memoryBytes - reserved.memoryBytes
  if (wanted.memoryBytes > 0 && wanted.memoryBytes > freeBytes) {
    return { kind: 'memory', wanted: wanted.memoryBytes, free: Math.max(0, freeBytes) }
  }
  return null
}

function findUnmetConstraint(node: Node, constraints: readonly string[]): PlacementObstacle | null {
  const unmet = constraints.find(constraint => {
    const parsed = parseConstraints([constraint])
    return !parsed.ok || !nodeMeetsConstraints(node, parsed.constraints)
  })
  return unmet === undefined ? null : { kind: 'constraint', constraint: unmet }
}

function findWrongPlatform(node: Node, service: Service): PlacementObstacle | null {
  const { os, architecture } = node.platform
  return isPlatformSupported(node, service) ? null : { kind: 'platform', platform: `${os}/${architecture}` }
}

/** Whether the image of a service supports the platform of a node. `true` if the spec names no platforms. */
export function isPlatformSupported({ platform }: Node, { settings }: Service): boolean {
  const { platforms } = settings
  const fits = platforms.some(
    ({ os, architecture }) =>
      (os === '' || os === platform.os) &&
      (architecture === '' || normaliseArchitecture(architecture) === normaliseArchitecture(platform.architecture)),
  )
  return platforms.length === 0 || fits
}

function normaliseArchitecture(architecture: string): string {
  if (architecture === 'x86_64') return 'amd64'
  return architecture === 'aarch64' ? 'arm64' : architecture
}

function findUsedPort({ tasks }: ClusterNode, service: Service, cluster: Cluster): PlacementObstacle | null {
  const wanted = new Set(listHostPorts(service))
  if (wanted.size === 0) return null
  for (const { serviceId } of tasks.filter(({ state }) => holdsResources(state))) {
    const holder = cluster.serviceById.get(serviceId)?.service
    const port = holder === undefined ? undefined : listHostPorts(holder).find(name => wanted.has(name))
    if (holder !== undefined && port !== undefined) return { kind: 'port', port, heldBy: holder.name }
  }
  return null
}

/** The host-mode ports of a service: `80/tcp`. Left out are ports without a number, for which Docker chooses one. */
export const listHostPorts = ({ ports }: Service): readonly string[] =>
  ports
    .filter(({ mode, published }) => mode === 'host' && published > 0)
    .map(({ published, protocol }) => `${published}/${protocol || 'tcp'}`)

function findReplicaLimit({ tasks }: ClusterNode, { id, maxReplicasPerNode }: Service): PlacementObstacle | null {
  if (maxReplicasPerNode === 0) return null
  const active = tasks.filter(task => task.serviceId === id && holdsResources(task.state) && isLive(task.desired))
  return active.length < maxReplicasPerNode ? null : { kind: 'max-replicas', limit: maxReplicasPerNode }
}

/** Nodes with the same text are shown in one line. */
export function formatPlacementObstacle(obstacle: PlacementObstacle): string {
  switch (obstacle.kind) {
    case 'state':
      return obstacle.state === 'down' ? 'down' : `not ready (${obstacle.state})`
    case 'availability':
      return obstacle.availability === 'drain' ? 'drained' : 'paused: gets no new tasks'
    case 'cpu':
      return `not enough CPU: needs ${formatCores(obstacle.wanted)}, ${formatCores(obstacle.free)} free`
    case 'memory':
      return `not enough memory: needs ${formatGibibytes(obstacle.wanted)}, ${formatGibibytes(obstacle.free)} free`
    case 'constraint':
      return `does not meet ${obstacle.constraint}`
    case 'platform':
      return `is ${obstacle.platform}, which the image doesn't support`
    case 'port':
      return `port ${obstacle.port} is used by ${obstacle.heldBy}`
    case 'max-replicas':
      return `already has ${formatCount(obstacle.limit, 'replica')}, the limit per node`
    default:
      return assertNever(obstacle)
  }
}

const formatGibibytes = (bytes: number): string =>
  bytes < 2 ** 30 ? `${Math.round(bytes / 2 ** 20)} MiB` : `${(bytes / 2 ** 30).toFixed(1)} GiB`
