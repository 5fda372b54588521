import { memoizeLast } from '../../basics/memoize.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import type { NodeStatusTimes, StatusTimes } from './observations.ts'

/** The parts of a cluster that have a status time. */
export type ClusterStatus = {
  readonly snapshot: { readonly nodes: readonly NodeStatus[] }
  readonly quorum: { readonly leader: { readonly nodeId: string } | null }
}

type NodeStatus = Pick<Node, 'id' | 'state' | 'role' | 'manager' | 'availability'>

/**
 * Updates the times after a reading. Returns the same object if no status changed. `now`: by the clock of `displayNow`.
 */
export function updateStatusTimes(before: StatusTimes, cluster: ClusterStatus, now: number): StatusTimes {
  const leader = updateLeaderTime(before, cluster, now)
  const { nodes } = cluster.snapshot
  if (areUpToDate(nodes, before.nodes)) return leader === before.leader ? before : { ...before, leader }
  return {
    firstReadAt: before.firstReadAt ?? now,
    leader,
    nodes: Object.fromEntries(nodes.map(node => [node.id, updateNodeTimes(before.nodes[node.id], node, now)])),
  }
}

/** Cached, because most readings have the same list of nodes as the one before. */
const areUpToDate = memoizeLast(
  (nodes: readonly NodeStatus[], times: StatusTimes['nodes']): boolean =>
    nodes.length === Object.keys(times).length &&
    nodes.every(node => updateNodeTimes(times[node.id], node, 0) === times[node.id]),
)

function updateLeaderTime(before: StatusTimes, cluster: ClusterStatus, now: number): StatusTimes['leader'] {
  const { leader } = cluster.quorum
  if (leader === null) return before.leader
  if (leader.nodeId === before.leader?.nodeId) return before.leader
  return { nodeId: leader.nodeId, since: now, isExact: before.leader !== null }
}

function updateNodeTimes(before: NodeStatusTimes | undefined, node: NodeStatus, now: number): NodeStatusTimes {
  const { state, availability } = node
  const reachability = node.manager?.reachability ?? ''
  const role = node.manager === null ? node.role : `${node.role} in raft`
  const isSame = {
    role: before?.role === role,
    state: before?.state === state,
    reachability: before?.reachability === reachability,
    availability: before?.availability === availability,
  }
  if (before !== undefined && isSame.state && isSame.reachability && isSame.availability && isSame.role) return before
  return {
    state,
    reachability,
    availability,
    role,
    roleSince: before !== undefined && isSame.role ? before.roleSince : now,
    stateSince: before !== undefined && isSame.state ? before.stateSince : now,
    reachabilitySince: before !== undefined && isSame.reachability ? before.reachabilitySince : now,
    availabilitySince: before !== undefined && isSame.availability ? before.availabilitySince : now,
  }
}
