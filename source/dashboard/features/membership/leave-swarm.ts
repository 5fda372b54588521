import type { LeaveSwarm } from '../../../operations/membership/membership-change.ts'
import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import type { Action } from '../../state/action.ts'
import { warn } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { findLinkProblem, NO_DATA_YET } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { endNodeCall, startNodeCall } from '../connection/node-calls.ts'
import { activeKeyGroups } from '../navigation/active-keys.ts'
import { requestChange } from '../operations/ask-question.ts'
import { explainNoChange, isConnectedToWorker, reviewMembership } from '../operations/review-membership.ts'
import { targetNodes } from '../operations/targets.ts'

export const LEAVE_SWARM: Action = {
  name: 'leave-swarm',
  menuLabel: 'leave swarm',
  keys: ['E'],
  yieldsKeys: true,
  group: 'node',
  description: 'leave the swarm',
  effect: 'lets a node leave the swarm',
  run: leaveSelected,
  whyNot: explainNoChange,
  command: {
    name: 'leave',
    argument: ['node'],
    description: 'make a node leave the swarm',
    runOn: (state, { id }) => askToLeave(state, state.swarm.reading?.cluster.nodeById.get(id)),
  },
}

/** Without a selected node, the connected engine leaves, as with `docker swarm leave`. */
function leaveSelected(state: State): Step {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined || isConnectedToWorker(state)) return leaveAsWorker(state)
  if (!activeKeyGroups(state).includes('node'))
    return askToLeave(state, cluster.nodeById.get(cluster.snapshot.self.nodeId))
  const [nodeId = '', other] = targetNodes(state)
  return other === undefined
    ? askToLeave(state, cluster.nodeById.get(nodeId))
    : warn(state, 'Nodes leave one at a time. Clear the marks first.')
}

function askToLeave(state: State, entry: ClusterNode | undefined): Step {
  const { reading } = state.swarm
  if (entry === undefined || reading === null) return warn(state, 'Nothing is selected here')
  const { name, node, isSelf } = entry
  const target = { name, host: reading.host, nodeId: isSelf ? null : node.id }
  const isForced = node.role === 'manager' || node.manager !== null
  const change: LeaveSwarm = { kind: 'membership', action: 'leave', ...target, isForced }
  const needsRoute = !isSelf && state.settings.hosts[reading.host]?.startsWith('ssh://')
  if (!needsRoute || typeof reviewMembership(state, change) === 'string')
    return requestChange(state, { kind: 'membership', change })
  const call = { task: '', text: `Reading the ssh configuration for ${name}…` }
  return startNodeCall(state, entry, call, sent => ({ kind: 'find-leave-route', ...sent, change }))
}

/** Asks the question, whose command takes the same way to the node as swarmtop. */
export function onLeaveRouteFound(state: State, requestId: number, change: LeaveSwarm): Step {
  if (state.ui.nodeCall?.requestId !== requestId) return stay(state)
  return requestChange(endNodeCall(state), { kind: 'membership', change })
}

/** A worker gives no reading, but it can leave. */
function leaveAsWorker(state: State): Step {
  const problem = findLinkProblem(state)
  if (problem?.kind === 'not-a-swarm') return warn(state, 'This engine is in no swarm')
  if (problem?.kind !== 'worker' || state.settings.hosts.length > 1) return warn(state, NO_DATA_YET)
  const target = { name: problem.node, host: 0, nodeId: null, isForced: false }
  return requestChange(state, { kind: 'membership', change: { kind: 'membership', action: 'leave', ...target } })
}
