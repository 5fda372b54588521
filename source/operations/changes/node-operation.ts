import type { ApiNodeSpec } from '../../swarm/api/node.ts'
import type { ClusterNode } from '../../swarm/cluster/cluster.ts'
import { followExpelled } from '../progress/follow-drain.ts'
import { AWAITING_READING, failed, type Progress, type WatchedOperation } from '../progress/progress.ts'
import { type Calls, updateSpec } from './calls.ts'

/** `name`: for texts; only the ID decides which node is changed. */
export type OnNode = { readonly nodeId: string; readonly name: string }

export const nodePath = ({ nodeId }: OnNode): string => `/nodes/${encodeURIComponent(nodeId)}`

/** An update replaces the whole spec, so `change` must return all other fields as they were. */
export const updateNode = (operation: OnNode, change: (spec: ApiNodeSpec) => ApiNodeSpec): Calls =>
  updateSpec(nodePath(operation), spec => ({ body: change(spec as ApiNodeSpec) }))

/** Calls `follow` when a reading shows the change. Success also waits for tasks that constraints move away. */
export function followNode(
  { nodeId, name }: OnNode,
  watch: WatchedOperation,
  follow: (node: ClusterNode) => Progress,
): Progress {
  const node = watch.after.nodeById.get(nodeId)
  if (node === undefined) return failed({ kind: 'node-removed', node: name })
  if (node.node.version <= watch.version) return AWAITING_READING
  const progress = follow(node)
  return progress.kind === 'converged' ? (followExpelled(node, watch) ?? progress) : progress
}
