import { memoizePair } from '../../basics/memoize.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import type { Inventory } from '../../swarm/nodes/inventory.ts'
import { findInventoryRisks, isConfirmedByNodes } from '../risks/inventory-risks.ts'
import { listEvictionMoves } from '../risks/service-moves.ts'
import { failCheck } from './accepted-risks.ts'
import type { NodeCheck } from './maintenance.ts'

/** `isAwaited`: registries or nodes are still being asked. */
export type CheckedInventory = { readonly known: Inventory; readonly isAwaited: boolean }

/** Checks the images and volumes of the tasks on a node. A risk that no node has confirmed is shown, and passes. */
export function checkInventory(
  entry: ClusterNode,
  cluster: Cluster,
  { known, isAwaited }: CheckedInventory,
): readonly NodeCheck[] {
  const moves = listMovesFromNode(entry, cluster)
  if (isAwaited && moves.length > 0) return [{ kind: 'image', verdict: 'waits', text: 'Reading images and volumes…' }]
  const risks = findInventoryRisks(moves, cluster, known)
  const confirmed = risks.filter(isConfirmedByNodes)
  return [
    ...(confirmed.length === 0 ? [] : [failCheck('image', confirmed)]),
    ...risks
      .filter(risk => !isConfirmedByNodes(risk))
      .map(
        ({ text, fullText = text }): NodeCheck => ({
          kind: 'image',
          verdict: 'good',
          text: fullText,
          isUnchecked: true,
        }),
      ),
  ]
}

/** Ignores the plan, because the other nodes have other tasks at this node's turn. */
export const listMovesFromNode = memoizePair(({ node }: ClusterNode, cluster: Cluster) =>
  listEvictionMoves([node.id], cluster),
)
