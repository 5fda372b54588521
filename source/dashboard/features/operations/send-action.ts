import type { Operation } from '../../../operations/operation.ts'
import type { NewCluster, RequestedAction } from '../../../operations/questions/question.ts'
import type { Risk } from '../../../operations/risks/risk.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { warn, withRecovery, withView } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { SIMULATION_NOT_RESPONDING, sendFault } from '../connection/simulation.ts'
import { sendProbes } from '../network/run-network-check.ts'
import { acceptMaintenanceRisks } from './review-maintenance.ts'
import { sendMembership } from './send-membership.ts'
import { sendOperation } from './send-operation.ts'
import { startSequence } from './sequences.ts'

/** Starts a change that is confirmed, or needs no confirmation. `risks`: those that the confirmation has shown. */
export function sendAction(state: State, action: RequestedAction, risks?: readonly Risk[]): Step {
  switch (action.kind) {
    case 'fault':
      return sendFault(state, action)
    case 'new-cluster':
      return sendNewCluster(state, action)
    case 'membership':
      return sendMembership(state, action)
    case 'probes':
      return sendProbes(state, action)
    case 'maintenance':
      return stay(acceptMaintenanceRisks(state, action))
    case 'sequence':
      return startSequence(state, action, risks)
    default:
      return sendOperation(selectDrainedOrPausedNode(state, action), action)
  }
}

/** Selects the node of a drain or a pause, so that one key undoes it. A command may have named any node. */
function selectDrainedOrPausedNode(state: State, operation: Operation): State {
  const { screen, selection } = currentView(state)
  const closesNode = operation.kind === 'drain' || operation.kind === 'pause'
  return closesNode && screen.kind === 'overview'
    ? withView(state, { selection: { ...selection, nodes: operation.nodeId } })
    : state
}

/** Forces a new cluster on a machine of a simulation. The next readings show the result. */
function sendNewCluster(state: State, newCluster: NewCluster): Step {
  const { simulation } = state.swarm
  if (simulation === null) return warn(state, SIMULATION_NOT_RESPONDING)
  const noted = addToJournal(state, [{ kind: 'new-cluster', name: newCluster.name, result: { kind: 'asked' } }])
  return {
    state: withRecovery(noted, { forcingOn: newCluster.name }),
    effects: [{ kind: 'force-new-cluster', controlSocket: simulation.controlSocket, newCluster }],
  }
}
