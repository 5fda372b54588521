import { READ_ONLY } from '../../../operations/guard-operation.ts'
import { askBeforeInit, askBeforeLeave, type FormerSwarm } from '../../../operations/membership/ask-membership.ts'
import type { InitSwarm, LeaveSwarm } from '../../../operations/membership/membership-change.ts'
import type { Question } from '../../../operations/questions/question.ts'
import type { ApiMachine } from '../../../swarm/api/simulation.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { findMember } from '../../../swarm/cluster/managers/quorum.ts'
import { isPlainHostname } from '../../../swarm/nodes/node-problem.ts'
import { listDroppedManagers } from '../../state/dropped-managers.ts'
import { hostUrl } from '../../state/hosts.ts'
import { hasLeftSwarm } from '../../state/journal.ts'
import { keyHint } from '../../state/key-hints.ts'
import { explainNoChangeNow, findLinkProblem, NO_DATA_YET } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { formatMachineUrl } from '../connection/simulation.ts'

/** The question before an engine creates or leaves a swarm, or the reason why it can't. */
export function reviewMembership(state: State, change: InitSwarm | LeaveSwarm): Question | string {
  if (change.action === 'leave') return explainNoChange(state) ?? reviewLeave(state, change)
  return explainNoInit(state) ?? askBeforeInit(change, formatHost(state, change.host), findFormerSwarm(state, change))
}

function findFormerSwarm(state: State, { host }: InitSwarm): FormerSwarm {
  if (listDroppedManagers(state).some(dropped => dropped.host === host)) return 'dropped'
  if (state.swarm.reading !== null) return 'shown'
  return state.swarm.simulation === null ? 'unknown' : 'none'
}

/** Why no engine can create, join or leave a swarm now; `null` if one can. */
export function explainNoChange(state: State): string | null {
  const { pendingMembership: pending } = state.swarm.operations
  const busy = pending === null ? null : `docker swarm ${pending.action} on ${pending.name} is still running`
  return explainNoChangeNow(state) ?? (state.settings.isReadOnly ? READ_ONLY : busy)
}

export function explainNoInit(state: State): string | null {
  const reason = explainNoChange(state)
  const problem = findLinkProblem(state)?.kind
  if (reason !== null || problem === 'not-a-swarm') return reason
  if (problem === 'worker') return 'This engine is a worker of a swarm: :leave takes it out first'
  const { kind } = state.swarm.polling.link
  return kind === 'live' || kind === 'no-leader' ? 'This engine is already in a swarm' : "The engine isn't responding"
}

/** A last reading from the time when the engine was a manager says nothing about it. */
export const isConnectedToWorker = (state: State): boolean =>
  state.settings.hosts.length === 1 && findLinkProblem(state)?.kind === 'worker'

/** The simulated machines that run and are in no swarm. */
export const listFreeMachines = ({ swarm: { simulation } }: State): readonly ApiMachine[] =>
  (simulation?.status?.machines ?? []).filter(({ power, swarm }) => power === 'on' && swarm === 'inactive')

function reviewLeave(state: State, change: LeaveSwarm): Question | string {
  const { reading } = state.swarm
  if (isConnectedToWorker(state)) {
    const isOwn = change.nodeId === null && !change.isForced
    return isOwn
      ? askBeforeLeave(change, formatHost(state, change.host), null)
      : 'This engine is no longer a manager: try :leave again'
  }
  if (reading === null) return NO_DATA_YET
  const { cluster } = reading
  const entry = cluster.nodeById.get(change.nodeId ?? cluster.snapshot.self.nodeId)
  if (entry === undefined) return `Node ${change.name} is no longer in the swarm`
  if (change.nodeId === null && change.host !== reading.host)
    return 'The connection changed to another manager: try again'
  const way =
    change.docker === undefined ? formatNodeHost(state, entry, cluster) : checkRoute(change.docker, entry, cluster)
  const engine = entry.isSelf ? formatHost(state, change.host) : way
  const { kind } = state.swarm.polling.link
  const hasQuorum = cluster.quorum.hasQuorum && (kind === 'live' || kind === 'late')
  return explainNoLeave(state, entry, cluster) ?? askBeforeLeave(change, engine, { entry, cluster, hasQuorum })
}

function explainNoLeave(state: State, entry: ClusterNode, { quorum }: Cluster): string | null {
  const { name, node, isSelf } = entry
  const machine = state.swarm.simulation?.status?.machines.find(one => one.name === node.hostname)
  const remove = keyHint(state, 'remove-node', key => `: ${key} removes it from the list`)
  const hasLeft =
    findMember(quorum, node.id)?.successor != null || (machine?.swarm === 'inactive' && machine.power === 'on')
  if (hasLeft || hasLeftSwarm(state.swarm.journal, entry)) return `${name} has already left the swarm${remove}`
  if (machine !== undefined && machine.power !== 'on') return `${name} isn't running, so it can't leave${remove}`
  if (isSelf && findLinkProblem(state)?.kind === 'not-a-swarm') return `${name} has already left the swarm`
  return node.state === 'down' && !isSelf ? `${name} is down, so it can't leave${remove}` : null
}

/** The value of `docker -H`. A command for the only engine needs none. */
export const formatHost = (state: State, host: number): string =>
  state.settings.hosts.length === 1 && state.swarm.simulation === null ? '' : hostUrl(state, host)

/** Unlike swarmtop, a printed command does not compare the node ID. `null` if it could lead to another node. */
function checkRoute(docker: readonly string[], { node }: ClusterNode, { nodes }: Cluster): readonly string[] | null {
  const isAmbiguous = (field: 'hostname' | 'address'): boolean =>
    docker.some(word => word.includes(node[field])) &&
    (/^(?:localhost(?:\.|$)|127\.|::1$)/i.test(node[field]) ||
      nodes.some(({ node: other }) => other.id !== node.id && other[field] === node[field] && other.state !== 'down'))
  return docker.length === 0 || isAmbiguous('hostname') || isAmbiguous('address') ? null : docker
}

/** The value of `docker -H`; `null` if the hostname is unsafe there, or could take another node out of the swarm. */
function formatNodeHost({ swarm: { simulation } }: State, { node }: ClusterNode, { nodes }: Cluster): string | null {
  const { id, hostname } = node
  if (!isPlainHostname(hostname)) return null
  if (simulation !== null) return formatMachineUrl(simulation, hostname)
  const isShared = nodes.some(
    ({ node: other }) => other.id !== id && other.hostname === hostname && other.state !== 'down',
  )
  return isShared || /^localhost(?:\.|$)/i.test(hostname) ? null : `ssh://${hostname}`
}
