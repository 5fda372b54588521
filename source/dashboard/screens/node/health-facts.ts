import { adviseMemoryCgroup } from '../../../operations/remedies/remedies-for-nodes.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import {
  formatClockComparison,
  formatDiskSpace,
  formatUnusedImages,
  isClockOff,
  isDiskLow,
  type NodeHealth,
} from '../../../swarm/nodes/health.ts'
import type { NodeAdvice } from '../../../swarm/nodes/node-problem.ts'
import { span } from '../../../text/row.ts'
import { PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { commandLine, type Fact, fact, heading } from '../../components/facts/fact.ts'

const NOT_REPORTED = span('not reported', QUIET)

/** The disk, images and clock of a node, or why they are not known. `isLive`: false in the past. */
export function healthFacts(
  entry: ClusterNode,
  health: NodeHealth | undefined,
  advice: NodeAdvice | null,
  isLive: boolean,
): readonly Fact[] {
  const title = heading('Health', span("  read from the node's own engine", QUIET))
  if (entry.node.state === 'down') return []
  if (advice !== null) {
    const { text, command } = advice
    const fix = command === '' ? [] : [{ id: 'access command', label: '', ...commandLine('', command) }]
    return [title, fact('access', span(text, WARNING)), ...fix]
  }
  if (health === undefined) return isLive ? [title, fact('disk', span('reading…', QUIET))] : []
  const { disk, images, clock } = health
  const pruneHint = span(isLive && images?.count ? '  :prune lists them' : '', QUIET)
  return [
    title,
    disk === null
      ? fact('disk', span('not reported: only ssh and local sockets show it', QUIET))
      : fact('disk', isDiskLow(disk) ? span(`low: ${formatDiskSpace(disk)}`, WARNING) : span(formatDiskSpace(disk))),
    fact('images', images === null ? NOT_REPORTED : span(formatUnusedImages(images)), pruneHint),
    entry.isSelf
      ? fact('clock', span('the other nodes are compared with it', QUIET))
      : clock === null
        ? fact('clock', NOT_REPORTED)
        : fact('clock', span(formatClockComparison(clock), isClockOff(clock) ? WARNING : PLAIN)),
  ]
}

export function memoryCgroupFacts(
  entry: ClusterNode,
  cluster: Cluster,
  health: NodeHealth | undefined,
): readonly Fact[] {
  if (!(entry.isSelf ? cluster.snapshot.lacksMemoryCgroup : health?.lacksMemoryCgroup)) return []
  return [
    fact('memory cgroups', span('off: no memory is measured, and limits are not enforced', WARNING)),
    { id: 'memory cgroups remedy', label: '', parts: [span(adviseMemoryCgroup(entry, cluster))] },
  ]
}
