import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findPlacementObstacle } from '../../swarm/cluster/placement.ts'
import { findCurrentTask } from '../../swarm/cluster/slot-task.ts'
import type { Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { danger, type Risk } from '../risks/risk.ts'
import { formatMounts } from './explain-data-loss.ts'

/**
 * With start-first, the new task mounts the data while the old one still writes to it. Most databases do not survive
 * that. Data that several tasks of the service share already is left out. `next`: the new version, with the order.
 */
export function explainSharedWrites(
  entry: ClusterService,
  next: Service,
  cluster: Cluster,
  flag = '--update-order',
): readonly Risk[] {
  if (next.settings.updateConfig.order !== 'start-first') return []
  const { service, slots } = entry
  const written = service.mounts.filter(
    mount => isWritten(mount) && next.mounts.some(other => isWritten(other) && other.source === mount.source),
  )
  if (written.length === 0) return []
  const nodeIds = slots.flatMap(slot => (slot.isRunning ? (findCurrentTask(slot)?.nodeId ?? []) : []))
  const mayMeetOnNode =
    new Set(nodeIds).size === nodeIds.length &&
    nodeIds.some(id => {
      const node = cluster.nodeById.get(id)
      return node !== undefined && findPlacementObstacle(node, next, null, cluster) === null
    })
  const mounts = written.filter(mount =>
    isOnEveryNode(mount) ? entry.desired === 1 && nodeIds.length > 0 : mayMeetOnNode,
  )
  if (mounts.length === 0) return []
  const explain = (tasks: string, max?: number): string =>
    `${tasks} may write to the same data at once (${formatMounts(mounts, max)}): use ${flag} stop-first`
  return [
    {
      ...danger('shared-writes', entry, max => explain(`Two tasks of ${service.name}`, max)),
      clause: explain('two tasks'),
    },
  ]
}

/** The scheduler protects cluster volumes. A name with the ID or name of the task is a new volume for each task. */
const isWritten = (mount: Mount): boolean =>
  !mount.isReadOnly &&
  !/\.Task\.(?:ID|Name)\b/.test(mount.source) &&
  (mount.dataAfterMove === 'volume' || mount.dataAfterMove === 'path' || isOnEveryNode(mount))

/** A shared path, a network share, or a volume of a plugin. */
const isOnEveryNode = ({ type, source, dataAfterMove }: Mount): boolean =>
  dataAfterMove === 'shared' || (type === 'volume' && source !== '' && dataAfterMove === 'none')
