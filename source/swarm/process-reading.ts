import type { ApiReading } from './api/info.ts'
import { buildClusterInSteps, type ClusterOptions } from './cluster/build-cluster.ts'
import type { Cluster } from './cluster/cluster.ts'
import { prepareDiagnosis } from './doctor/diagnose.ts'
import { readSnapshotInSteps } from './snapshot/snapshot.ts'

/** The cluster of a reading, and the earlier cluster with which it was built. */
export type ProcessedReading = { readonly cluster: Cluster; readonly previous: Cluster | null }

/**
 * Turns an API reading into a cluster and runs the doctor on it. Yields between small steps, because ten
 * thousand tasks would block key presses for too long.
 */
export function* processReading(reading: ApiReading, options: ClusterOptions): Generator<undefined, ProcessedReading> {
  const snapshot = yield* readSnapshotInSteps(reading, options.previous?.snapshot)
  const cluster = yield* buildClusterInSteps(snapshot, options)
  yield* prepareDiagnosis(cluster)
  return { cluster, previous: options.previous ?? null }
}
