import { SECOND_MS } from '../../../source/basics/time-units.ts'
import { followOperation, type Operation } from '../../../source/operations/operation.ts'
import { formatProgress, type Progress } from '../../../source/operations/progress/progress.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { clusterOf } from '../builders/cluster.ts'

type ProgressAsText =
  Extract<Progress, { readonly kind: 'running' }> | { readonly kind: 'converged' | 'failed'; readonly text: string }

/**
 * The progress of an accepted operation as the screen shows it. By default `after` shows the change, which was requested three
 * seconds ago, and the cluster had no services before. `version`: older readings do not show the change.
 */
export function followAsText(
  operation: Operation,
  after: Partial<ApiReading>,
  more: {
    readonly before?: Partial<ApiReading>
    readonly version?: number
    readonly forceUpdate?: number
    readonly elapsedMs?: number
    readonly previous?: ProgressAsText
  } = {},
): ProgressAsText {
  const { before = {}, version = 0, forceUpdate = null, elapsedMs = 3 * SECOND_MS, previous } = more
  const progress = followOperation(operation, {
    before: clusterOf({ ...(after.nodes && { nodes: after.nodes }), ...before }),
    after: clusterOf(after),
    version,
    forceUpdate,
    elapsedMs,
    ...(previous?.kind === 'running' && { previous }),
  })
  const text = formatProgress(progress)
  if (progress.kind !== 'running') return { kind: progress.kind, text }
  const { wait: _, ...rest } = progress
  return { ...rest, text }
}
