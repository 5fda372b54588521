import type { NodeHealth } from '../../nodes/health.ts'
import type { Cluster, ClusterNode } from '../cluster.ts'

/**
 * The nodes whose engines measure no memory and ignore memory limits. Swarm does not report this, so only the connected
 * engine and those in `health` are known.
 * Source: moby/moby daemon/daemon_unix.go (verifyPlatformContainerResources)
 */
export function findNodesWithoutMemoryCgroup(
  { snapshot, nodeById }: Cluster,
  health: ReadonlyMap<string, NodeHealth>,
): readonly ClusterNode[] {
  const { nodeId: selfId } = snapshot.self
  const others = [...health].flatMap(([id, { lacksMemoryCgroup }]) => (lacksMemoryCgroup && id !== selfId ? id : []))
  return [...(snapshot.lacksMemoryCgroup ? [selfId] : []), ...others].flatMap(id => nodeById.get(id) ?? [])
}

export const ENABLE_MEMORY_CGROUP = 'add cgroup_enable=memory to the kernel command line and reboot'
