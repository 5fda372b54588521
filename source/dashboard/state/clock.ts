import { formatShortDuration } from '../../basics/durations.ts'
import type { ConnectionStatus } from '../../recording/entry.ts'
import type { ApiSimulation } from '../../swarm/api/simulation.ts'
import { toDisplayTime } from './display-clock.ts'
import type { State } from './state.ts'

/**
 * The present by the clock of the swarm's managers, which also dates the tasks: their ages are counted from it.
 * In a simulation this clock runs at the simulation's speed. It is then counted from the last report, which may be a
 * reading or an answer of the control socket. The control socket answers even if no engine does.
 */
export function swarmNow(state: State): number {
  const { now } = state
  const { reading, simulation } = state.swarm
  if (reading === null) return now
  if (isReadFromSimulation(state) && hasDisplayClock(state)) return displayNow(state)
  const reported = simulation?.clock.at(-1) ?? null
  const isReadLast = reported === null || reported.at < reading.receivedAt
  const fromReading = { displayTime: reading.receivedAt - reading.clockOffsetMs, at: reading.receivedAt }
  const last = isReadLast ? fromReading : reported
  return last.displayTime + (now - last.at) * swarmPace(state)
}

/** The seconds that pass in the swarm per real second. Always 1 for a real swarm; 0 for a paused simulation. */
export const swarmPace = ({ swarm: { reading, simulation } }: State): number =>
  reading?.pace ?? paceOfSimulation(simulation?.status ?? null)

export function paceOfSimulation(status: ApiSimulation | null): number {
  return status?.isPaused ? 0 : (status?.speed ?? 1)
}

/**
 * The present by the clock that dates the dashboard's observations, such as journal entries.
 * For a real swarm this is this machine's clock, because the clocks of its nodes differ. For a simulation it is the
 * simulated time: an hour of downtime may take a real second. In the past it is the time that this clock showed at
 * that moment.
 */
export function displayNow(state: State): number {
  if (hasDisplayClock(state)) return toDisplayTime(state.past?.outline?.clock ?? [], state.now)
  return isReadFromSimulation(state) ? swarmNow(state) : state.now
}

/**
 * The time that has passed on the clock of `displayNow` between two values of `State.now`. Use it for durations on the
 * screen, so that they agree with the ages of tasks at every speed of a simulation.
 */
export function measureDisplayMs(state: State, from: number, to = state.now): number {
  const clock = state.swarm.simulation?.clock ?? state.past?.outline?.clock ?? []
  return Math.max(0, toDisplayTime(clock, to) - toDisplayTime(clock, from))
}

/** `28 s`, since an earlier value of `State.now`. */
export const formatTimeSince = (state: State, from: number): string =>
  formatShortDuration(measureDisplayMs(state, from))

const hasDisplayClock = ({ past }: State): boolean => (past?.outline?.clock ?? []).length > 0

/** Whether the last reading came from a simulated engine. */
export function isReadFromSimulation({ swarm: { reading } }: State): boolean {
  return (reading?.cluster.snapshot.scenario ?? '') !== ''
}

export function moveLinkBack(link: ConnectionStatus, byMs: number): ConnectionStatus {
  if (link.kind === 'live') return link
  const since = link.since - byMs
  return link.kind === 'failed' ? { ...link, since, retryAt: link.retryAt - byMs } : { ...link, since }
}
