import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import {
  formatClockComparison,
  formatDiskSpace,
  formatUnusedImages,
  isClockOff,
  isDiskLow,
  type NodeHealth,
} from '../../../swarm/nodes/health.ts'
import type { NodeAdvice } from '../../../swarm/nodes/node-problem.ts'
import { commandLine, type Fact, fact, heading, piece } from '../fact.ts'

const NOT_REPORTED = piece('not reported', 'quiet')

/** The disk, images and clock of a node, or why they are not known. `isLive`: false in the past. */
export function healthFacts(
  entry: ClusterNode,
  health: NodeHealth | undefined,
  advice: NodeAdvice | null,
  isLive: boolean,
): readonly Fact[] {
  const title = heading('Health', piece("  read from the node's own engine", 'quiet'))
  if (entry.node.state === 'down') return []
  if (advice !== null) {
    const { text, command } = advice
    const fix = command === '' ? [] : [{ id: 'access command', label: '', ...commandLine('', command) }]
    return [title, fact('access', piece(text, 'warning')), ...fix]
  }
  if (health === undefined) return isLive ? [title, fact('disk', piece('reading…', 'quiet'))] : []
  const { disk, images, clock } = health
  const pruneHint = piece(isLive && images?.count ? '  :prune lists them' : '', 'quiet')
  return [
    title,
    disk === null
      ? fact('disk', piece('not reported: only ssh and local sockets show it', 'quiet'))
      : fact(
          'disk',
          isDiskLow(disk) ? piece(`low: ${formatDiskSpace(disk)}`, 'warning') : piece(formatDiskSpace(disk)),
        ),
    fact('images', images === null ? NOT_REPORTED : piece(formatUnusedImages(images)), pruneHint),
    entry.isSelf
      ? fact('clock', piece('the other nodes are compared with it', 'quiet'))
      : clock === null
        ? fact('clock', NOT_REPORTED)
        : fact('clock', piece(formatClockComparison(clock), isClockOff(clock) ? 'warning' : 'plain')),
  ]
}
