import { formatNames } from '../../basics/name-lists.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import {
  formatClockComparison,
  formatDiskSpace,
  formatUnusedImages,
  isClockOff,
  isDiskLow,
  type NodeHealth,
} from '../../swarm/nodes/health.ts'
import { findOtherOpenNodes } from '../consequences/open-nodes.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import { warning } from '../risks/risk.ts'
import { failCheck } from './accepted-risks.ts'
import type { NodeCheck } from './maintenance.ts'

/** `byNode`: the nodes that were read, by ID. `isAwaited`: others are still being read. */
export type CheckedHealth = { readonly byNode: ReadonlyMap<string, NodeHealth>; readonly isAwaited: boolean }

/** A node that cannot be read does not stop a maintenance, and the check says that it was not read. */
export function checkNodeHealth(entry: ClusterNode, cluster: Cluster, health: CheckedHealth): readonly NodeCheck[] {
  if (health.isAwaited) return [{ kind: 'disk', verdict: 'waits', text: 'Reading disks and clocks…' }]
  const { clock = null } = health.byNode.get(entry.node.id) ?? {}
  const disk = checkDisks(entry, cluster, health)
  if (clock === null || entry.isSelf) return [disk]
  const text = `The clock of ${entry.name} is ${formatClockComparison(clock)}`
  return [
    disk,
    isClockOff(clock)
      ? failCheck('clock', [warning('wrong-clock', entry, text)])
      : { kind: 'clock', verdict: 'good', text },
  ]
}

/** The node needs space for its own upgrade. The nodes that may get its tasks need space for their images. */
function checkDisks(entry: ClusterNode, cluster: Cluster, { byNode }: CheckedHealth): NodeCheck {
  const others =
    byNode.size > 0 && tasksOnNode(entry, cluster).moving.length > 0 ? findOtherOpenNodes(entry, cluster) : []
  const [first, ...rest] = [entry, ...others].flatMap(({ node, name }) => {
    const { disk = null, images = null } = byNode.get(node.id) ?? {}
    return disk !== null && isDiskLow(disk) ? [{ id: node.id, name, disk, images }] : []
  })
  if (first !== undefined) {
    const { name, disk, images } = first
    const role = name === entry.name ? '' : ' may get tasks and'
    const remedy = images?.count ? `; :prune ${name} deletes ${formatUnusedImages(images)}` : ''
    const more = rest.length === 0 ? '' : `; also low: ${formatNames(rest.map(other => other.name))}`
    const text = `${name}${role} is low on disk: ${formatDiskSpace(disk)}${remedy}${more}`
    return failCheck('disk', [warning('low-disk', [first, ...rest], text)])
  }
  const { disk = null } = byNode.get(entry.node.id) ?? {}
  const text =
    disk === null
      ? `The disk of ${entry.name} was not checked: its page says why`
      : `${entry.name} has ${formatDiskSpace(disk)}`
  return { kind: 'disk', verdict: 'good', text, ...(disk === null && { isUnchecked: true }) }
}
