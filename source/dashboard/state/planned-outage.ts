import { isNeededForQuorum } from '../../operations/maintenance/check-node.ts'
import { readLock } from '../../operations/maintenance/lock.ts'
import { isNodeAway } from '../../operations/maintenance/maintenance.ts'
import { DEFAULT_WORK_SETTINGS } from '../../operations/maintenance/node-work.ts'
import type { ClusterNode } from '../../swarm/cluster/cluster.ts'
import { isStale } from './last-known.ts'
import { isUnderWay } from './maintenance.ts'
import { listKnownManagers, mayVote } from './manager-states.ts'
import type { State } from './state.ts'

/**
 * The manager whose maintenance explains why the swarm does not answer. `null` if there is none, or after the time limit
 * of a reboot. Other users' dashboards recognise the manager by its lock.
 */
export function findAwaitedManager(state: State): ClusterNode | null {
  const { reading, maintenance, polling } = state.swarm
  if (reading === null || (!isStale(state) && reading.cluster.quorum.hasQuorum)) return null
  const { cluster, receivedAt } = reading
  const own = isUnderWay(maintenance.run) ? maintenance.run?.maintenance : undefined
  const { limitMs } = own?.work?.reboot ?? (state.settings.work ?? DEFAULT_WORK_SETTINGS).reboot
  const managers = listKnownManagers(state)
  const isAway = ({ node }: ClusterNode): boolean => {
    const maintained = own?.nodes.find(({ nodeId }) => nodeId === node.id)
    return maintained === undefined ? readLock(node) !== null : isNodeAway(maintained)
  }
  const entry = managers.flatMap(({ nodeId }) => cluster.nodeById.get(nodeId) ?? []).find(isAway)
  if (entry === undefined || state.now - receivedAt >= limitMs) return null
  if (managers.some(other => other.nodeId !== entry.node.id && !mayVote(other))) return null
  // An engine that fails belongs to the manager that swarmtop is connected to.
  if (polling.link.kind === 'failed' && polling.host === reading.host && !entry.isSelf) return null
  return isNeededForQuorum(entry, cluster) || (entry.isSelf && polling.link.kind === 'failed') ? entry : null
}
