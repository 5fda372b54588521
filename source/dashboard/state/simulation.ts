import type { State } from './state.ts'

/** Whether the swarm or the recording on the screen is simulated, even if its control socket cannot be reached. */
export function isSimulated({ settings, swarm: { simulation, reading } }: State): boolean {
  return (
    settings.source.kind === 'simulator' || simulation !== null || (reading?.cluster.snapshot.scenario ?? '') !== ''
  )
}

/** Whether the user may pause the simulation or change its speed. The copy of a what-if has no other user. */
export function canControlClock(state: State): boolean {
  return isSimulated(state) && (!state.settings.isReadOnly || state.settings.playedOutage !== undefined)
}
