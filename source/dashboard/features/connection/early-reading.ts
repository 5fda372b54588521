import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { withSwarm } from '../../state/change-state.ts'
import { lacksTasks } from '../../state/live-state.ts'
import type { State } from '../../state/state.ts'

/**
 * The first reading of a large swarm brings its nodes and services before its tasks. They are shown while the link is
 * `connecting`. Nothing is recorded, compared or changed on this basis.
 */
export const wantsEarlyReading = ({ settings, swarm: { reading, polling } }: State): boolean =>
  settings.showsEarlyReading === true && reading === null && polling.link.kind === 'connecting'

export function onEarlyReadingReceived(state: State, requestId: number, cluster: Cluster): State {
  const { inFlight, host } = state.swarm.polling
  if (inFlight?.requestId !== requestId || !wantsEarlyReading(state)) return state
  const { now } = state
  const [roundTripMs, clockOffsetMs] = [now - inFlight.startedAt, now - cluster.snapshot.takenAt]
  return withSwarm(state, { reading: { cluster, receivedAt: now, roundTripMs, clockOffsetMs, host, isEarly: true } })
}

/** The state as it would be without an early reading, for the answer or the failure that ends the first reading. */
export const withoutEarlyReading = (state: State): State =>
  lacksTasks(state) ? withSwarm(state, { reading: null }) : state
