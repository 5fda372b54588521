import { memoizeLast } from '../../basics/memoize.ts'
import type { Cluster, ClusterNode, Slot } from '../cluster/cluster.ts'
import { findPendingCause } from '../cluster/placement/pending-tasks.ts'
import { findAwaitedNode } from '../cluster/placement/placement.ts'
import type { Service } from '../snapshot/service.ts'
import type { BrokenObject } from './broken-objects.ts'
import type { Finding } from './finding.ts'

/** A cause outside the service. `key`: the ID of the node, or else the reason why no node is suitable. */
export type Blocker = { readonly key: string; readonly node: ClusterNode | null }

/** By the ID of the service. A service with a second cause is left out, because a group would hide that cause. */
export const findBlockers = memoizeLast(
  (problems: ReadonlyMap<string, BrokenObject>, cluster: Cluster): ReadonlyMap<string, Blocker> => {
    const blockers = new Map<string, Blocker>()
    for (const { id, slots, findings } of problems.values()) {
      const service = cluster.serviceById.get(id)?.service
      if (service === undefined || findings.some(({ kind }) => OWN_CAUSES.has(kind))) continue
      const [first = null, ...others] = slots.map(slot => findBlocker(slot, service, cluster))
      if (first !== null && others.every(other => other?.key === first.key)) blockers.set(id, first)
    }
    return blockers
  },
)

export const formatWaitingServices = (count: number, node: Blocker['node']): string =>
  `${count} services wait${node === null ? '' : ` for ${node.name}`}`

const OWN_CAUSES: ReadonlySet<Finding['kind']> = new Set([
  'update-paused',
  'update-stalled',
  'stop-overdue',
  'duplicate-task',
])

/** Failures have no blocker: two services that exit with 1 seldom do so for one reason. */
export function findBlocker({ downReason, liveTask }: Slot, service: Service, cluster: Cluster): Blocker | null {
  const { nodeById } = cluster
  if (downReason?.kind === 'unreported' || downReason?.kind === 'on-down-node') {
    const node = nodeById.get(downReason.nodeId)
    return node === undefined ? null : { key: node.node.id, node }
  }
  if (downReason?.kind !== 'pending' || downReason.error === '') return null
  const node = findAwaitedNode(service, nodeById)
  return { key: node?.node.id ?? findPendingCause(liveTask, cluster) ?? downReason.error, node }
}
