import { formatNames } from '../../../basics/name-lists.ts'
import type { Cluster, ClusterNode } from '../cluster.ts'
import { listMissingManagers } from './quorum.ts'

export const UNLOCK_COMMAND = 'docker swarm unlock'
/** Works only while the swarm has a quorum. */
export const UNLOCK_KEY_COMMAND = 'docker swarm unlock-key'

type ClusterParts = Pick<Cluster, 'snapshot' | 'quorum'>

/** Whether the node's engine waits for the unlock key after a restart. */
export const locksOnRestart = ({ node }: ClusterNode, { snapshot }: ClusterParts): boolean =>
  snapshot.swarm.isAutolocked && node.role === 'manager'

/** The names of the managers that may be locked. The other managers see no difference to a machine that is off. */
export const listMaybeLocked = ({ snapshot, quorum }: ClusterParts): readonly string[] =>
  snapshot.swarm.isAutolocked ? listMissingManagers(quorum).map(({ name }) => name) : []

export const adviseUnlock = (names: readonly string[]): string =>
  `Run ${UNLOCK_COMMAND} on ${formatNames(names)} if ${names.length === 1 ? 'it has' : 'they have'} restarted`

export const formatLocked = (names: readonly string[]): string =>
  `${formatNames(names)} ${names.length === 1 ? 'is' : 'are'} locked`
