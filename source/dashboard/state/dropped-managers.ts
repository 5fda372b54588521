import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import { withPolling, withRecovery } from './change-state.ts'
import { MAX_STEP_DOWN_MS, measureLeaderlessMs } from './lost-quorum.ts'
import type { State } from './state.ts'

/** A manager that had no quorum, and then reported no swarm. Its disk may have the last copy of the swarm. */
type DroppedManager = { readonly host: number; readonly name: string }

export const listDroppedManagers = ({ swarm: { polling } }: State): readonly DroppedManager[] =>
  Object.entries(polling.droppedManagers).map(([host, name]) => ({ host: Number(host), name }))

/** The dropped manager that has reported this problem; `null` for other engines and other problems. */
export const findDroppedManager = (state: State, problem: EngineProblem | null): DroppedManager | null =>
  listDroppedManagers(state).find(({ name }) => problem?.kind === 'not-a-swarm' && problem.node === name) ?? null

/** Stores what a host's problem shows about its manager. A drop opens the recovery card, which has the next step. */
export function trackDroppedManager(state: State, host: number, problem: EngineProblem): State {
  const { polling } = state.swarm
  const { leaderlessHosts, droppedManagers, link } = polling
  if (problem.kind === 'no-leader' || problem.kind === 'locked' || problem.kind === 'worker') {
    const { [host]: _, ...otherDropped } = droppedManagers
    const others = leaderlessHosts.filter(other => other !== host)
    return withPolling(state, {
      leaderlessHosts: problem.kind === 'no-leader' ? [...others, host] : others,
      droppedManagers: otherDropped,
    })
  }
  if (problem.kind !== 'not-a-swarm' || problem.node === '' || host in droppedManagers) return state
  // The host in use may have answered only pings.
  const wasLeaderless = leaderlessHosts.includes(host) || (host === polling.host && link.kind === 'no-leader')
  const isUsualElection = polling.leaderless?.phase !== 'no-quorum' && measureLeaderlessMs(state) < MAX_STEP_DOWN_MS
  if (!wasLeaderless || isUsualElection) return state
  const dropped = withPolling(state, { droppedManagers: { ...droppedManagers, [host]: problem.node } })
  return withRecovery(dropped, { isCardClosed: false, hasDetails: false })
}
