import { memoizeLast } from '../../../basics/memoize.ts'
import { type Constraint, meetsConstraints, parseConstraints } from '../../rules/constraints.ts'
import { type PlacementObstacle, preparePipeline } from '../../rules/scheduler-filters.ts'
import type { Node, Resources } from '../../snapshot/node.ts'
import type { Service } from '../../snapshot/service.ts'
import { hasSlotPerNode } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterNode, ClusterService } from '../cluster.ts'
import { readTaskNeeds, toPlacementNode, viewCluster } from './scheduler-view.ts'

type NodeEntry = { readonly node: Node }

/**
 * Finds the nodes on which a global service should have a task: those that are up and active and meet its constraints.
 * Source: moby/swarmkit manager/orchestrator/global/global.go (reconcileServices), which leaves paused nodes alone.
 */
export function findEligibleNodes<N extends NodeEntry>(service: Service, nodes: readonly N[]): readonly N[] {
  return findAllowedNodes(service, nodes).filter(({ node }) => canTakeTasks(node))
}

/** Finds the nodes that meet the constraints of a service, whatever their state. */
export function findAllowedNodes<N extends NodeEntry>(service: Service, nodes: readonly N[]): readonly N[] {
  const parsed = parseConstraints(service.constraints)
  return parsed.ok ? nodes.filter(({ node }) => nodeMeetsConstraints(node, parsed.constraints)) : []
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

/** The only node that meets the constraints of a service, if it is down, drained or paused. */
export const findAwaitedNode = memoizeLast((service: Service, nodeById: Cluster['nodeById']): ClusterNode | null => {
  const { availableNodes, unavailableNodes } = evaluatePlacement(service, [...nodeById.values()])
  return availableNodes.length === 0 && unavailableNodes.length === 1 ? (unavailableNodes[0] ?? null) : null
})

/** Whether a constraint of the service asks for a label of the node or of its engine. */
export const needsLabel = ({ constraints }: Pick<Service, 'constraints'>): boolean =>
  constraints.some(constraint => /^\s*(?:node|engine)\.labels\.[^!]*==/i.test(constraint))

/** Whether a constraint of the service names its node. */
export const isTiedToNode = ({ constraints }: Service): boolean =>
  constraints.some(constraint => /^\s*node\.(?:hostname|id)\s*==/i.test(constraint))

export const formatUnavailability = ({ state, availability }: Node): string =>
  state === 'down' ? 'down' : availability === 'drain' ? 'drained' : 'paused'

/** Whether the state and availability of a node allow new tasks. */
export const canTakeTasks = (node: Node): boolean => node.state !== 'down' && node.availability === 'active'

/** Whether Swarm takes the tasks away from a node. A paused node keeps them. */
export const isDownOrDrained = (node: Node): boolean => node.state === 'down' || node.availability === 'drain'

export const nodeMeetsConstraints = (node: Node, constraints: readonly Constraint[]): boolean =>
  meetsConstraints(toPlacementNode(node), constraints)

export type CheckedNode = { readonly node: ClusterNode; readonly obstacle: PlacementObstacle | null }

/**
 * Finds for each node the reason why it cannot take the task; `null` if the reading shows none. A constraint comes first,
 * because no other change would help. Without a task, a new task of the service is checked.
 */
export function findPlacementObstacles(service: Service, task: Task | null, cluster: Cluster): readonly CheckedNode[] {
  const { listObstacles } = preparePipeline(readTaskNeeds(service, task, cluster), viewCluster(cluster))
  return listNodesForTask(task, cluster).map(node => {
    const obstacles = listObstacles(node)
    return { node, obstacle: obstacles.find(({ kind }) => kind === 'constraint') ?? obstacles[0] ?? null }
  })
}

/** The first obstacle in the order in which the scheduler checks. */
export const findPlacementObstacle = (
  entry: ClusterNode,
  service: Service,
  task: Task | null,
  cluster: Cluster,
): PlacementObstacle | null =>
  preparePipeline(readTaskNeeds(service, task, cluster), viewCluster(cluster)).findObstacle(entry)

/** A task of a global service has its node from the start. */
export function listNodesForTask(task: Task | null, { nodes, nodeById }: Cluster): readonly ClusterNode[] {
  if (task === null || task.nodeId === '') return nodes
  const node = nodeById.get(task.nodeId)
  return node === undefined ? [] : [node]
}

/** The resources of a node that no remedy gives to tasks. The engine needs some, and a manager more memory: it holds the swarm's state. */
export function findHeadroom({ capacity, manager }: Node): Resources {
  return { nanoCpus: capacity.nanoCpus * 0.1, memoryBytes: capacity.memoryBytes * (manager === null ? 0.1 : 0.25) }
}

/**
 * Swarm creates no task for a global service that no node can take, so nothing is pending. A job or a one-shot service
 * that has run needs no node.
 */
export const hasNoNode = ({ service, kind, desired, slots }: ClusterService): boolean =>
  hasSlotPerNode(service) &&
  desired === 0 &&
  (kind === 'job' || kind === 'one-shot' ? slots.length === 0 : slots.every(slot => slot.idleReason === null))
