import { memoize } from '../../../basics/memoize.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { fillMountSource } from '../../../swarm/cluster/data/task-volumes.ts'
import { matchesMountSource } from '../../../swarm/rules/cluster-volumes.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import type { Volume } from '../../../swarm/snapshot/volume.ts'

/**
 * The names of the services that use a volume of the connected engine. `null` for a volume without a name while tasks
 * run on that node: only its container shows the mount.
 */
export function usersOfVolume(volume: Volume, cluster: Cluster): readonly string[] | null {
  const { name, scope, mountPoint, clusterVolume } = volume
  const isUsedBy = ({ type, source, nodeId }: MountUse): boolean => {
    const isHere = nodeId === cluster.snapshot.self.nodeId
    if (clusterVolume !== null) return type === 'cluster' && matchesMountSource(clusterVolume, source)
    // The name of a local volume means another volume on other nodes.
    if (type === 'volume') return source === name && (isHere || (scope === 'global' && nodeId !== ''))
    return type === 'bind' && isHere && mountPoint !== '' && `${source}/`.startsWith(`${mountPoint}/`)
  }
  const uses = clusterVolume === null && scope !== 'global' ? listLocalUses(cluster) : listAllUses(cluster)
  const users = [...new Set(uses.filter(isUsedBy).map(({ service }) => service))]
  const hasTasks = (cluster.nodeById.get(cluster.snapshot.self.nodeId)?.running ?? 0) > 0
  return users.length === 0 && hasTasks && GENERATED_NAME.test(name) ? null : users
}

const GENERATED_NAME = /^[0-9a-f]{64}$/

/** `nodeId`: `''` for the mounts of a service's spec. They count for cluster volumes, which belong to no node. */
type MountUse = { readonly service: string; readonly nodeId: string; readonly type: string; readonly source: string }

const listLocalUses = memoize((cluster: Cluster): readonly MountUse[] =>
  listUsesByTasks(cluster, ({ nodeId }) => nodeId === cluster.snapshot.self.nodeId),
)

const listAllUses = memoize((cluster: Cluster): readonly MountUse[] => [
  ...cluster.services.flatMap(({ service }) =>
    service.mounts.map(({ type, source }) => ({ service: service.name, nodeId: '', type, source })),
  ),
  ...listUsesByTasks(cluster, ({ nodeId }) => nodeId !== ''),
])

function listUsesByTasks(cluster: Cluster, isWanted: (task: Task) => boolean): readonly MountUse[] {
  return cluster.services.flatMap(({ service }) => {
    const tasks = service.mounts.length === 0 ? [] : (cluster.tasksByService.get(service.id) ?? [])
    return tasks
      .filter(task => isWanted(task) && !isTerminal(task.state))
      .flatMap(task =>
        service.mounts.map(mount => ({
          service: service.name,
          nodeId: task.nodeId,
          type: mount.type,
          source: fillMountSource(mount, service, task, cluster),
        })),
      )
  })
}
