import type { NewCluster } from '../../../operations/questions/question.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { notify, withSwarm } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { RecoveryState, State } from '../../state/state.ts'
import { SIMULATION_NOT_RESPONDING } from '../connection/simulation.ts'

/** Forces a new cluster on a machine of a simulation. The next readings show the result. */
export function sendNewCluster(state: State, newCluster: NewCluster): Step {
  const { simulation } = state.swarm
  if (simulation === null) return stay(notify(state, 'warning', SIMULATION_NOT_RESPONDING))
  const noted = addToJournal(state, [{ kind: 'new-cluster', name: newCluster.name, result: { kind: 'asked' } }])
  return {
    state: withRecovery(noted, { forcingOn: newCluster.name }),
    effects: [{ kind: 'force-new-cluster', controlSocket: simulation.controlSocket, newCluster }],
  }
}

/** The state with changes to the recovery from a lost quorum. */
export function withRecovery(state: State, change: Partial<RecoveryState>): State {
  return withSwarm(state, { recovery: { ...state.swarm.recovery, ...change } })
}
