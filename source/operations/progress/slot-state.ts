import type { Cluster, Slot } from '../../swarm/cluster/cluster.ts'
import { findPendingCause } from '../../swarm/cluster/placement/pending-tasks.ts'
import { explainDownReason } from '../../swarm/cluster/slots/down-reason.ts'
import { describeTaskEnd, shortenPullError } from '../../swarm/cluster/slots/task-end.ts'
import { formatErrorCause } from '../../swarm/errors/explain-error.ts'
import { isTerminal } from '../../swarm/rules/task-states.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatNodeName, type Task } from '../../swarm/snapshot/task.ts'
import type { SlotState } from './recorded-values.ts'

/** `null` for a slot that runs. */
export function describeSlot({ name, downReason, liveTask }: Slot, cluster: Cluster): SlotState | null {
  if (downReason === null) return null
  const node = 'nodeId' in downReason ? formatNodeName(downReason.nodeId, cluster) : ''
  const cause = findPlainCause(liveTask, cluster)
  return { slot: name, reason: downReason, node, at: cluster.snapshot.takenAt, ...(cause !== null && { cause }) }
}

/** The cause of the error of a task that has not ended. It is shorter than the error. `null` if it is unknown. */
export function findPlainCause(task: Task | null, cluster: Cluster): string | null {
  if (task === null || task.error === '' || isTerminal(task.state)) return null
  return task.state === 'pending' ? findPendingCause(task, cluster) : formatErrorCause(task, cluster) || null
}

export type TaskFailure = { readonly kind: 'task-failed'; readonly slot: SlotState }

export function describeFailedTask({ name }: Slot, task: Task, service: Service, after: Cluster): TaskFailure {
  const at = after.snapshot.takenAt
  const { state, error, nodeId, stateAt: since } = task
  if (state === 'complete') {
    const reason = { kind: 'failing', ...describeTaskEnd(task, service), nodeId, since, times: 1 } as const
    return { kind: 'task-failed', slot: { slot: name, reason, node: formatNodeName(nodeId, after), at } }
  }
  return { kind: 'task-failed', slot: { slot: name, reason: { kind: 'new-task', state, error }, node: '', at } }
}

/** `api.2 pending 5 seconds: w1 is drained`: one line. Contains errors from the cluster: untrusted text. */
export function formatSlotState({ slot, reason, node, at, cause }: SlotState): string {
  if (reason.kind === 'new-task')
    return `${slot} ${reason.state}${reason.error === '' ? '' : `: ${cause ?? shortenPullError(reason.error)}`}`
  const isExplained = cause !== undefined && (reason.kind === 'pending' || reason.kind === 'under-way')
  // A cause names the node itself.
  const line = isExplained
    ? explainDownReason({ ...reason, error: cause }, () => '', at)
    : explainDownReason(reason, () => node, at)
  return `${slot} ${line.charAt(0).toLowerCase()}${line.slice(1)}`
}
