import { sum } from '../../basics/amounts.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import type { CheckedNode } from '../../swarm/cluster/placement/placement.ts'
import { readTaskNeeds, viewCluster } from '../../swarm/cluster/placement/scheduler-view.ts'
import {
  acceptsNewTasks,
  countAllowedReplicas,
  countFittingTasks,
  countVolumeRoom,
  type PlacementObstacle,
  preparePipeline,
  type SchedulerView,
} from '../../swarm/rules/scheduler-filters.ts'
import type { Service } from '../../swarm/snapshot/service.ts'

/** The nodes that take new tasks. Whether a certain task fits is not checked. */
export const findOpenNodes = ({ nodes }: Cluster): readonly ClusterNode[] =>
  nodes.filter(({ node }) => acceptsNewTasks(node.state, node.availability))

export const findOtherOpenNodes = ({ node }: ClusterNode, cluster: Cluster): readonly ClusterNode[] =>
  findOpenNodes(cluster).filter(({ node: { id } }) => id !== node.id)

/**
 * Whether a task of the service can start on a node outside `closed`, which contains node IDs. `perhaps`: only after
 * another task has ended there.
 */
export function checkOtherNodes(
  service: Service,
  closed: ReadonlySet<string>,
  cluster: Cluster,
): 'open' | 'perhaps' | 'none' {
  const { findObstacle } = preparePipeline(readTaskNeeds(service, null, cluster), viewAfterLeaving(closed, cluster))
  let places: 'perhaps' | 'none' = 'none'
  for (const entry of cluster.nodes) {
    if (closed.has(entry.node.id)) continue
    const obstacle = findObstacle(entry)
    if (obstacle === null) return 'open'
    if (isTemporary(obstacle)) places = 'perhaps'
  }
  return places
}

function isTemporary(obstacle: PlacementObstacle): boolean {
  if (obstacle.kind === 'generic') return obstacle.wanted <= obstacle.total
  if (obstacle.kind === 'volume') return obstacle.refused.some(({ problem }) => problem.kind === 'in-use')
  return ['cpu', 'memory', 'port', 'max-replicas'].includes(obstacle.kind)
}

/** `room`: the number of tasks that fit on all of `nodes` together. Infinity if nothing limits the number. */
type RoomElsewhere = { readonly nodes: readonly CheckedNode[]; readonly room: number }

/**
 * Checks the other nodes for the tasks of a service that leave the nodes with the IDs `closed`. With `start-first`, the old tasks keep their
 * cluster volumes while the new ones are placed. The needs of other services that move at the same time do not count.
 */
export function findRoomElsewhere(
  service: Service,
  closed: ReadonlySet<string>,
  order: 'stop-first' | 'start-first',
  cluster: Cluster,
): RoomElsewhere {
  const needs = readTaskNeeds(service, null, cluster)
  const view = order === 'stop-first' ? viewAfterLeaving(closed, cluster) : viewCluster(cluster)
  const { findObstacle } = preparePipeline(needs, view)
  const nodes = cluster.nodes
    .filter(({ node }) => !closed.has(node.id))
    .map(node => ({ node, obstacle: findObstacle(node) }))
  const countRoom = (node: ClusterNode): number =>
    Math.min(
      countFittingTasks(needs, view, node),
      countAllowedReplicas(needs.maxReplicas, view.countActiveTasks(node, service.id)),
    )
  const open = nodes.flatMap(({ node, obstacle }) => (obstacle === null ? [node] : []))
  return { nodes, room: Math.min(sum(open.map(countRoom)), countVolumeRoom(needs, view, open)) }
}

/** The nodes outside `closed` on which a task of the service can start now. */
export const listNodesWithRoom = (
  service: Service,
  closed: ReadonlySet<string>,
  cluster: Cluster,
): readonly ClusterNode[] =>
  findRoomElsewhere(service, closed, 'stop-first', cluster).nodes.flatMap(({ node, obstacle }) =>
    obstacle === null ? node : [],
  )

/** The swarm after the tasks on these nodes have released their cluster volumes. */
function viewAfterLeaving(nodeIds: ReadonlySet<string>, cluster: Cluster): SchedulerView<ClusterNode> {
  const view = viewCluster(cluster)
  return { ...view, listVolumeUsers: id => view.listVolumeUsers(id).filter(({ nodeId }) => !nodeIds.has(nodeId)) }
}
