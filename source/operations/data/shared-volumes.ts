import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts, formatSharedVolumes } from '../../swarm/cluster/data/local-data.ts'
import { type SortedVolumes, sortVolumes } from '../../swarm/cluster/data/node-volumes.ts'
import { fillMountsForTasks } from '../../swarm/cluster/data/task-volumes.ts'
import type { Mount } from '../../swarm/snapshot/mount.ts'
import { createClauseRisk, type Risk } from '../risks/risk.ts'
import type { ServiceData } from './service-data.ts'

/** Leaves out the volumes that the engines show as shared, for a move of the service to one of these nodes. */
export function selectLocalData(data: ServiceData, to: readonly string[], cluster: Cluster): ServiceData {
  if (cluster.snapshot.nodeVolumes === undefined || data.persistentMounts.length === 0) return data
  const present = data.nodes.flatMap(({ nodeId, tasks }) => (tasks > 0 ? nodeId : []))
  const from = data.isDown ? (data.placeIds ?? []) : present
  const { left, unchecked } = sortVolumes(data.persistentMounts, { from, to }, cluster)
  const leftByName = new Map(left.map(volume => [volume.source, volume]))
  const mayMove = data.isReplicated && data.placeIds?.length !== 0 && to.some(id => !from.includes(id))
  return {
    ...data,
    persistentMounts: left,
    slots: data.slots.map(slot => ({
      ...slot,
      volumes: slot.volumes.flatMap(({ source }) => leftByName.get(source) ?? []),
    })),
    uncheckedVolumes: mayMove ? unchecked : [],
  }
}

export const listNodeIds = (nodes: readonly ClusterNode[]): readonly string[] => nodes.map(({ node }) => node.id)

/** Sorts the mounts of a service for a move of its running tasks to one of these nodes. */
export function sortServiceVolumes(
  entry: ClusterService,
  to: readonly string[],
  cluster: Cluster,
): SortedVolumes<Mount> {
  const from = entry.slots.flatMap(({ runningTasks }) => runningTasks.map(({ nodeId }) => nodeId))
  return sortVolumes(fillMountsForTasks(findNodeLocalMounts(entry.service), entry, cluster), { from, to }, cluster)
}

type MovedService = Pick<ServiceData, 'id' | 'name'> & { readonly uncheckedVolumes?: readonly Mount[] }

export function explainUncheckedVolumes({ id, name, uncheckedVolumes = [] }: MovedService): readonly Risk[] {
  if (uncheckedVolumes.length === 0) return []
  return [createClauseRisk('warning', 'unchecked-volume', { id, name }, formatNeededVolumes(uncheckedVolumes))]
}

export const formatNeededVolumes = (volumes: readonly Mount[]): string =>
  `its ${formatSharedVolumes(volumes)} must exist on the next node too`
