import { isReadFromSimulation } from './clock.ts'
import type { SimulationState, State } from './state.ts'

/** Whether the swarm or the recording on the screen is simulated, even if its control socket cannot be reached. */
export function isSimulated(state: State): boolean {
  return state.settings.source.kind === 'simulator' || state.swarm.simulation !== null || isReadFromSimulation(state)
}

/** Whether the simulation is the copy of a real swarm, so that the data of its nodes' own engines is invented. */
export const isSimulatedCopy = ({ swarm }: State): boolean => swarm.reading?.cluster.snapshot.isSimulatedCopy ?? false

/** Whether the user may pause the simulation or change its speed. The copy of a what-if has no other user. */
export function canControlClock(state: State): boolean {
  return isSimulated(state) && (!state.settings.isReadOnly || state.settings.playedOutage !== undefined)
}

/** Whether requests to the control socket got no answer. */
export function isSimulationSilent({ status, lastAnsweredId }: SimulationState): boolean {
  return status === null && lastAnsweredId > 0
}
