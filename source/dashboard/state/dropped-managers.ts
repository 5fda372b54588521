import { listMissingManagers } from '../../swarm/cluster/quorum.ts'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import { withPolling, withRecovery } from './change-state.ts'
import { findManagerOfHost } from './hosts.ts'
import type { Polling } from './polling.ts'
import type { State } from './state.ts'

/** A manager that had no quorum, and then reported no swarm. Its disk may have the last copy of the swarm. */
type DroppedManager = { readonly host: number; readonly name: string }

/** Once the other managers have a quorum, a dropped manager counts only while they miss it. */
export function listDroppedManagers(state: State): readonly DroppedManager[] {
  const { polling, reading } = state.swarm
  const isMissed = (host: number): boolean =>
    polling.link.kind !== 'live' ||
    reading === null ||
    listMissingManagers(reading.cluster.quorum).some(({ nodeId }) => nodeId === findManagerOfHost(state, host)?.id)
  return Object.entries(polling.droppedManagers).flatMap(([host, name]) =>
    isMissed(Number(host)) ? { host: Number(host), name } : [],
  )
}

/** The dropped manager that has reported this problem; `null` for other engines and other problems. */
export const findDroppedManager = (state: State, problem: EngineProblem | null): DroppedManager | null =>
  listDroppedManagers(state).find(({ name }) => problem?.kind === 'not-a-swarm' && problem.node === name) ?? null

/** Stores what a host's problem shows about its manager. A drop opens the recovery card, which has the next step. */
export function trackDroppedManager(state: State, host: number, problem: EngineProblem): State {
  const { polling } = state.swarm
  const { leaderlessHosts, droppedManagers, link } = polling
  if (problem.kind === 'no-leader' || problem.kind === 'locked')
    return withPolling(state, {
      leaderlessHosts: [...new Set([...leaderlessHosts, host])],
      droppedManagers: withoutDroppedManager(polling, host),
    })
  if (problem.kind === 'worker') return withPolling(state, { droppedManagers: withoutDroppedManager(polling, host) })
  // The host in use may have answered only pings.
  const wasLeaderless = leaderlessHosts.includes(host) || (host === polling.host && link.kind === 'no-leader')
  if (!wasLeaderless || problem.kind !== 'not-a-swarm' || problem.node === '' || host in droppedManagers) return state
  const dropped = withPolling(state, { droppedManagers: { ...droppedManagers, [host]: problem.node } })
  return withRecovery(dropped, { isCardClosed: false, hasDetails: false })
}

export function withoutDroppedManager({ droppedManagers }: Polling, host: number): Polling['droppedManagers'] {
  const { [host]: _, ...others } = droppedManagers
  return others
}
