import { assertNever } from '../../../basics/assert-never.ts'
import { formatShortDuration } from '../../../basics/durations.ts'
import { memoize } from '../../../basics/memoize.ts'
import type { ObservedTask } from '../../life/task-life.ts'
import { removePort } from '../../rules/subnets.ts'
import type { Node, NodeState } from '../../snapshot/node.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { formatNodeName, type Task } from '../../snapshot/task.ts'
import type { ClusterNode, NodeIndex } from '../cluster.ts'
import { findActivity } from '../slots/find-activity.ts'

/** The state of a node that does not report to Swarm. */
type AbsentState = Exclude<NodeState, 'ready'> | 'removed'

/**
 * Returns the state of the task's node if the node is absent. The state of the task is then only the last known one.
 * `null` if the node reports, or if the task has ended.
 */
export function findAbsentNodeState(task: Task, nodes: NodeIndex): AbsentState | null {
  if (task.nodeId === '' || findActivity(task, nodes) === 'ended') return null
  const entry = nodes.nodeById.get(task.nodeId)
  if (entry === undefined) return 'removed'
  return entry.isAbsent && entry.node.state !== 'ready' ? entry.node.state : null
}

type NodeStatus = Pick<Node, 'state' | 'stateMessage' | 'manager' | 'updatedAt'>

/**
 * Whether the node does not report, so that the states of its tasks are only the last known ones. `now`: by the swarm's
 * clock.
 */
export const isNodeAbsent = (node: NodeStatus, now: number): boolean =>
  node.state !== 'ready' && !isAwaitingFirstReport(node, now)

/** The nodes whose `isAbsent` is wrong at the time `now`, although they have not changed. */
export const listOutdatedAbsences = (nodes: readonly ClusterNode[], now: number): readonly Node[] =>
  listUnknownNodes(nodes).flatMap(({ node, isAbsent }) => (isNodeAbsent(node, now) === isAbsent ? [] : node))

const listUnknownNodes = memoize((nodes: readonly ClusterNode[]) =>
  nodes.filter(({ node }) => node.state === 'unknown'),
)

/**
 * A new leader marks every node as unknown until the node reports, usually for one or two seconds, and at most for
 * the agent's longest backoff of 8 seconds. An old leader that has failed is absent at once: raft already reports it as
 * unreachable.
 * Source: moby/swarmkit manager/dispatcher/dispatcher.go (markNodesUnknown).
 */
export const isAwaitingFirstReport = ({ state, stateMessage, manager, updatedAt }: NodeStatus, now: number): boolean =>
  state === 'unknown' &&
  stateMessage.includes('leadership change') &&
  manager?.reachability !== 'unreachable' &&
  now - updatedAt < FIRST_REPORT_LIMIT_MS

const FIRST_REPORT_LIMIT_MS = 10_000

/**
 * Explains why the current state of a task is unknown, without a full stop: `Node w1 is down (5 min)`. `null` if
 * the state is known. `now`: by the swarm's clock.
 */
export function explainAbsence({ task, nodeLostAt }: ObservedTask, cluster: NodeIndex, now: number): string | null {
  const state = findAbsentNodeState(task, cluster)
  if (state === null) return null
  const name = formatNodeName(task.nodeId, cluster)
  const age = nodeLostAt === null || nodeLostAt === 0 ? '' : formatShortDuration(now - nodeLostAt)
  const duration = age === '' ? '' : ` (${age})`
  switch (state) {
    case 'down':
    case 'disconnected':
      return `Node ${name} is ${state}${duration}`
    case 'unknown':
      return `Node ${name} does not report${duration}`
    case 'removed':
      return `Node ${name} was removed${age === '' ? '' : ` ${age} ago`}`
    default:
      return assertNever(state)
  }
}

/**
 * `listed`: the address that the swarm has for the engine that answered. `own`: the address that the engine itself
 * reports. They differ after the machine has moved to another network, because a manager keeps advertising the address
 * with which it joined. Either may be `''`.
 */
export function findEngineAddresses(
  { node }: ClusterNode,
  { self }: Snapshot,
): { readonly listed: string; readonly own: string } {
  const listed = removePort(node.manager?.address ?? '') || node.address
  return { listed, own: self.address }
}
