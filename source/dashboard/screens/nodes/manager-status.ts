import { formatManagerStatus } from '../../../swarm/cluster/docker-format.ts'
import { findMember } from '../../../swarm/cluster/quorum.ts'
import type { Node } from '../../../swarm/snapshot/node.ts'
import { type Span, span } from '../../components/text/row.ts'
import { DANGER, GOOD, PLAIN } from '../../components/theme/theme.ts'
import { toKnownQuorum } from '../../state/manager-states.ts'
import type { State } from '../../state/state.ts'

/** The manager status of a node in a list. Empty for a node outside raft. */
export function drawManagerStatus(state: State, node: Node): Span {
  const { reading } = state.swarm
  if (node.manager === null || reading === null) return span('')
  const quorum = toKnownQuorum(state, reading.cluster.quorum)
  const look = quorum.leader?.nodeId === node.id ? GOOD : findMember(quorum, node.id)?.canVote ? PLAIN : DANGER
  return span(formatManagerStatus(node, quorum), look)
}

/** The role of a node in raft: `Leader`, `Manager`, or `Manager, no vote`. */
export function drawManagerRole(state: State, node: Node): Span {
  const { reading } = state.swarm
  if (reading === null) return span('')
  const quorum = toKnownQuorum(state, reading.cluster.quorum)
  if (quorum.leader?.nodeId === node.id) return span('Leader', GOOD)
  return findMember(quorum, node.id)?.canVote ? span('Manager') : span('Manager, no vote', DANGER)
}
