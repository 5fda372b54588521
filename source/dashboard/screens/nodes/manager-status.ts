import { formatManagerStatus } from '../../../swarm/cluster/docker-format.ts'
import { findMember } from '../../../swarm/cluster/managers/quorum.ts'
import type { Node } from '../../../swarm/snapshot/node.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import { DANGER, GOOD, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { isQuorumOutdated, listKnownManagers, mayVote, toKnownQuorum } from '../../state/manager-states.ts'
import type { State } from '../../state/state.ts'
import { drawManagerSign } from '../overview/manager-chain.ts'

/** The manager status of a node, as in `docker node ls`. Empty for a node outside raft. */
export function drawManagerStatus(state: State, node: Node): Span {
  const { reading } = state.swarm
  if (node.manager === null || reading === null) return span('')
  const quorum = toKnownQuorum(state, reading.cluster.quorum)
  const look = quorum.leader?.nodeId === node.id ? GOOD : findMember(quorum, node.id)?.canVote ? PLAIN : DANGER
  return span(formatManagerStatus(node, quorum), look)
}

/**
 * The role of a node on all screens: `★ Leader`, `manager`, `✗ manager` or `worker`. Tapes wait for `Leader`, as Docker
 * writes it. `indent` stands in for a missing symbol.
 */
export function drawRole(state: State, { id, role }: Pick<Node, 'id' | 'role'>, indent = ''): Row {
  const manager = listKnownManagers(state).find(({ nodeId }) => nodeId === id)
  if (manager === undefined)
    return [role === 'manager' ? span(`${indent}no vote`, WARNING) : span(`${indent}worker`, QUIET)]
  if (!manager.isLeader && mayVote(manager)) return [span(`${indent}manager`)]
  const leader = isQuorumOutdated(state) ? span(' leader?', QUIET) : span(' Leader', GOOD)
  const other = span(manager.condition === 'old-entry' ? ' no vote' : ' manager')
  return [drawManagerSign(state, manager), manager.isLeader ? leader : other]
}

/** The role, and the reason if a manager has no vote. */
export function describeRole(state: State, node: Pick<Node, 'id' | 'role'>): Row {
  const { canVote = true, successor } = listKnownManagers(state).find(({ nodeId }) => nodeId === node.id) ?? {}
  const reason = span(successor ? `: an old entry of ${successor.name}` : ', unreachable', DANGER)
  return [...drawRole(state, node), ...(canVote ? [] : [reason])]
}
