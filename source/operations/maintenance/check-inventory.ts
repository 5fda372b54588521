import { memoizePair } from '../../basics/memoize.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import type { Inventory } from '../../swarm/cluster/data/inventory.ts'
import { findInventoryRisks, isAboutData, isConfirmed } from '../risks/inventory-risks.ts'
import { listEvictionMoves } from '../risks/service-moves.ts'
import { failCheck } from './accepted-risks.ts'
import type { NodeCheck } from './maintenance.ts'

/** `isAwaited`: registries or nodes are still being asked. */
export type CheckedInventory = { readonly known: Inventory; readonly isAwaited: boolean }

/** Checks the images and volumes of the tasks on a node. A suspicion is shown, and passes. */
export function checkInventory(
  entry: ClusterNode,
  cluster: Cluster,
  { known, isAwaited }: CheckedInventory,
): readonly NodeCheck[] {
  const moves = listMovesFromNode(entry, cluster)
  if (isAwaited && moves.length > 0) return [{ kind: 'image', verdict: 'waits', text: 'Reading images and volumes…' }]
  const risks = findInventoryRisks(moves, cluster, known)
  return [...Map.groupBy(risks, risk => (isAboutData(risk) ? 'data' : 'image'))].flatMap(([kind, alike]) => {
    const confirmed = alike.filter(isConfirmed)
    const suspected = alike.filter(risk => !isConfirmed(risk))
    return [
      ...(confirmed.length === 0 ? [] : [failCheck(kind, confirmed)]),
      ...suspected.map(
        ({ text, fullText = text }): NodeCheck => ({ kind, verdict: 'good', text: fullText, isUnchecked: true }),
      ),
    ]
  })
}

/** Ignores the plan, because the other nodes have other tasks at this node's turn. */
export const listMovesFromNode = memoizePair(({ node }: ClusterNode, cluster: Cluster) =>
  listEvictionMoves([node.id], cluster),
)
