import type { Cluster, ClusterNode } from '../cluster.ts'

/**
 * The nodes for which a rotation of the root CA waits. It ends when every node reports the new issuer, also those that
 * are down. The leader gets its new certificate within seconds, so nodes with another issuer than its own are behind.
 * Source: moby/swarmkit ca/reconciler.go (hasIssuer, runReconcilerLoop)
 */
export function findUnrotatedNodes({ snapshot, nodes }: Cluster): readonly ClusterNode[] {
  if (!snapshot.isRootRotating) return []
  const newKey = nodes.find(({ node }) => node.manager?.isLeader)?.node.issuerKey ?? ''
  return newKey === '' ? [] : nodes.filter(({ node }) => node.issuerKey !== newKey)
}
