import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import type { NodeProblem } from '../../../swarm/nodes/node-problem.ts'
import type { NodeTarget } from '../../../swarm/nodes/node-target.ts'
import { notify, notifyNoEffect, warn, withNavigation, withPolling, withUi } from '../../state/change-state.ts'
import { type Effect, type Step, stay } from '../../state/effect.ts'
import { createNodeTarget } from '../../state/hosts.ts'
import { adviseOnNode } from '../../state/node-reports.ts'
import type { NodeCall } from '../../state/node-requests.ts'
import type { State } from '../../state/state.ts'

/** Starts a call that the user waits for. Until its answer, keys reach neither the dashboard nor the node. */
export function startNodeCall(
  state: State,
  entry: ClusterNode,
  { task, text }: Pick<NodeCall, 'task' | 'text'>,
  createEffect: (request: { readonly requestId: number; readonly target: NodeTarget }) => Effect,
): Step {
  const { name, node } = entry
  if (node.state === 'down') return warn(state, `${name} is down: start it first`)
  const requestId = state.swarm.polling.lastRequestId + 1
  const nodeCall = { requestId, nodeId: node.id, name, task, text: `${text}   Esc cancels` }
  return {
    state: notify(withUi(withPolling(state, { lastRequestId: requestId }), { nodeCall }), 'info', nodeCall.text),
    effects: [createEffect({ requestId, target: createNodeTarget(state, entry) })],
  }
}

export function pressKeyDuringCall(state: State, { text }: NodeCall, key: string): Step {
  if (key !== 'esc' && key !== 'ctrl+c') return stay(notifyNoEffect(state, text))
  return { state: notify(endNodeCall(state), 'info', 'Cancelled'), effects: [{ kind: 'cancel-node-call' }] }
}

export const endNodeCall = (state: State): State => withNavigation(withUi(state, { nodeCall: null }), { notice: null })

export function showNodeProblem(state: State, name: string, problem: NodeProblem): State {
  const { text, command } = adviseOnNode(state.settings.bindings, name, problem)
  return notify(state, 'warning', text, command)
}
