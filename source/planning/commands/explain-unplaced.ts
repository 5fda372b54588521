import { formatCores, formatMemory } from '../../basics/amounts.ts'
import { formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import {
  evaluatePlacement,
  findPlacementObstacle,
  formatPlacementObstacle,
  type PlacementObstacle,
} from '../../swarm/cluster/placement.ts'
import { isLive } from '../../swarm/rules/task-states.ts'
import type { SwarmCopy } from '../copy-swarm.ts'
import { readCluster } from '../read-copy.ts'

/**
 * Returns a function that explains why no node takes the pending tasks of a service, with the numbers that the
 * scheduler's message lacks. It returns null if the nodes do not show the reason.
 */
export function createUnplacedExplainer(copy: SwarmCopy): (serviceId: string) => string | null {
  let cluster: Cluster | undefined
  return serviceId => {
    cluster ??= readCluster(copy)
    return explainUnplaced(serviceId, cluster)
  }
}

function explainUnplaced(serviceId: string, cluster: Cluster): string | null {
  const entry = cluster.serviceById.get(serviceId)
  const pending = entry?.slots
    .flatMap(({ tasks }) => tasks)
    .filter(task => task.state === 'pending' && isLive(task.desired))
  const [task] = pending ?? []
  if (entry === undefined || task === undefined) return null
  const { constraints, availableNodes, unavailableNodes } = evaluatePlacement(entry.service, cluster.nodes)
  if (availableNodes.length + unavailableNodes.length === 0) {
    const unmet = constraints.filter(({ met }) => met.length === 0)
    return `no node meets ${(unmet.length > 0 ? unmet : constraints).map(({ text }) => text).join(' and ')}`
  }
  const boundIds = new Set(pending?.map(({ nodeId }) => nodeId))
  const nodes = (availableNodes.length > 0 ? availableNodes : unavailableNodes).filter(
    ({ node }) => boundIds.has('') || boundIds.has(node.id),
  )
  const blocked = nodes.flatMap(node => {
    const obstacle = findPlacementObstacle(node, entry.service, task, cluster)
    return obstacle === null ? [] : [{ node, obstacle }]
  })
  if (blocked.length === 0 || blocked.length < nodes.length) return null
  const groups = Map.groupBy(blocked, ({ obstacle }) =>
    'free' in obstacle ? obstacle.kind : formatPlacementObstacle(obstacle),
  )
  return [...groups].map(([text, group]) => formatObstacles(text, group)).join('; ')
}

type BlockedNode = { readonly node: ClusterNode; readonly obstacle: PlacementObstacle }

/** Of nodes without room, names the one with the most. */
function formatObstacles(text: string, group: readonly BlockedNode[]): string {
  const freeOf = ({ obstacle }: BlockedNode) => ('free' in obstacle ? obstacle.free : 0)
  const { node, obstacle } = group.reduce((most, other) => (freeOf(other) > freeOf(most) ? other : most))
  if (!('free' in obstacle)) return `${text} (${formatList(group.map(({ node }) => node.name))})`
  const format = obstacle.kind === 'cpu' ? (amount: number) => `${formatCores(amount)} CPU` : formatMemory
  return `no node has room, ${format(obstacle.wanted)} asked, ${format(obstacle.free)} free on ${node.name}`
}
