import type { Cluster } from '../swarm/cluster/cluster.ts'
import { listMissingManagers } from '../swarm/cluster/managers/quorum.ts'
import { formatOneOfMembers } from './consequences/tolerance.ts'
import { definitionOf, findSubject, type Operation } from './operation.ts'

/**
 * Returns the reason why the operation is not possible now, and what to do about it; `null` if it is possible. Called
 * when the user presses the key and again when the user confirms, because the swarm may have changed in between.
 */
export function guardOperation(
  operation: Operation,
  cluster: Cluster,
  { isReadOnly }: { readonly isReadOnly: boolean },
): string | null {
  if (isReadOnly) return READ_ONLY
  if (!cluster.quorum.hasQuorum) return explainLostQuorum(cluster)
  const subject = findSubject(operation, cluster)
  if (subject !== undefined) return definitionOf(operation).guard(operation, subject, cluster)
  return 'nodeId' in operation
    ? `Node ${operation.name} is no longer in the swarm`
    : `Service ${operation.name} no longer exists`
}

/** Checks each operation as if the previous ones were done: after a demotion, for example, there are fewer managers. */
export function guardOperations(
  operations: readonly Operation[],
  cluster: Cluster,
  settings: { readonly isReadOnly: boolean },
): string | null {
  let present = cluster
  for (const operation of operations) {
    const reason = guardOperation(operation, present, settings)
    if (reason !== null) return reason
    present = predictCluster(operation, present)
  }
  return null
}

export const predictCluster = (operation: Operation, cluster: Cluster): Cluster =>
  definitionOf(operation).applyTo?.(operation, cluster) ?? cluster

export const READ_ONLY = 'Nothing can be changed: swarmtop was started with --read-only'

export function explainLostQuorum({ quorum }: Cluster): string {
  const lost = listMissingManagers(quorum)
  const count = `${quorum.reachable} of ${quorum.members.length} managers can be reached`
  const advice = lost.length === 0 ? 'see :recovery' : `bring back ${formatOneOfMembers(lost)}`
  return `Nothing can be changed without a quorum: ${advice} (${count})`
}
