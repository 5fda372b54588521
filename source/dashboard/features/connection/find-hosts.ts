import type { ConnectionSettings } from '../../../swarm/connection/connection-settings.ts'
import { isUniqueHostname } from '../../../swarm/snapshot/node.ts'
import { withSwarm } from '../../state/change-state.ts'
import { isReadFromSimulation } from '../../state/clock.ts'
import { type Step, stay } from '../../state/effect.ts'
import { isDiscoveredHost } from '../../state/hosts.ts'
import type { State } from '../../state/state.ts'

/** Searches for hosts that lead to the swarm's managers whenever the list of managers changes. */
export function findHostsIfManagersChanged(state: State): Step {
  const { settings } = state
  const { reading, simulation, polling } = state.swarm
  if (reading === null) return stay(state)
  const { host, cluster } = reading
  const { quorum, nodeById, snapshot } = cluster
  const isSimulated = simulation?.status != null
  // The addresses of a simulation are made up. Its sockets are used only if its control socket is beside them.
  if (isReadFromSimulation(state) && !isSimulated) return stay(state)
  // The host in use already leads to this manager.
  const isKnown = (nodeId: string) =>
    !isSimulated && !isDiscoveredHost(settings, host) && nodeId === snapshot.self.nodeId
  const managers = quorum.members
    .filter(({ nodeId, successor }) => successor === null && !isKnown(nodeId))
    .toSorted((a, b) => Number(b.canVote) - Number(a.canVote))
    .map(({ nodeId, address }) => {
      const hostname = nodeById.get(nodeId)?.node.hostname ?? ''
      return { hostname, hasUniqueHostname: isUniqueHostname(hostname, snapshot.nodes), address }
    })
  const knownManagers = JSON.stringify([host, isSimulated, managers])
  if (knownManagers === polling.knownManagers) return stay(state)
  return {
    state: withSwarm(state, { polling: { ...polling, knownManagers } }),
    effects: [{ kind: 'find-hosts', host, isSimulated, managers }],
  }
}

export function onHostsFound(state: State, connection: ConnectionSettings): State {
  return { ...state, settings: { ...state.settings, ...connection } }
}
