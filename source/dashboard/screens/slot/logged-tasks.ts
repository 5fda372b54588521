/* Chooses the logs that explain a slot, for the why page and for the line in Problems. */

import type { LogTailRef } from '../../../swarm/api/references.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { explainLogDriver } from '../../../swarm/cluster/engines/log-driver.ts'
import { hasEndedUnexpectedly } from '../../../swarm/cluster/service-kind.ts'
import { createFailureKey } from '../../../swarm/cluster/slots/failures.ts'
import { hasFailedToStart } from '../../../swarm/life/outcome.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { isStale } from '../../state/last-known.ts'
import type { State } from '../../state/state.ts'
import { explainSlot } from './explanation.ts'
import type { SlotContext } from './slot-context.ts'

/** The newest log that explains the slot. A log that cannot be read is not requested: the call could hang. */
export function findReadableLog(state: State, context: SlotContext): readonly LogTailRef[] {
  const [latest] = listLoggedTasks(state, context)
  return latest === undefined || explainUnreadable(latest, context.cluster) !== null ? [] : [tailRef(latest.task)]
}

export const tailRef = (task: Task): LogTailRef => ({
  kind: 'log-tail',
  taskId: task.id,
  serviceId: task.serviceId,
  end: isTerminal(task.state) ? `${task.template.unforcedVersion} ${createFailureKey(task)}` : null,
  endedAt: isTerminal(task.state) ? task.seen.at : null,
})

/**
 * The tasks of the failing version whose program has run, newest first. Without failures, the task that runs or has completed.
 * The past has none, because log lines are not recorded.
 */
export function listLoggedTasks(state: State, context: SlotContext): readonly ObservedTask[] {
  if (state.past !== null) return []
  const { service, slot, tasks } = context
  const { task: explained, failures } = explainSlot(context)
  const failed = tasks.filter(
    ({ task }) =>
      failures !== null &&
      task.template.unforcedVersion === explained?.template.unforcedVersion &&
      hasEndedUnexpectedly(task, service.kind) &&
      !hasFailedToStart(task),
  )
  if (explained !== null || isStale(state)) return failed
  const last = slot.idleReason === null ? slot.runningTasks[0] : slot.tasks.find(({ state }) => state === 'complete')
  return tasks.filter(({ task }) => task === last)
}

export function explainUnreadable({ task, removedAt }: ObservedTask, cluster: Cluster): string | null {
  const setting = explainLogDriver(task, cluster)
  if (setting !== null) return `No lines: ${setting}`
  const entry = cluster.nodeById.get(task.nodeId)
  if (entry === undefined) return 'No lines: its node has left the swarm'
  if (removedAt !== null) {
    const owner = cluster.serviceById.get(task.serviceId)
    const isLimited = owner?.kind !== 'job' && owner?.service.settings.restart.maxAttempts === 0
    return `Deleted with its task${isLimited ? `: the task history limit is ${cluster.snapshot.swarm.historyLimit}` : ''}`
  }
  const { name, node } = entry
  return node.state === 'ready' ? null : `Can't be read while ${name} is ${node.state}`
}
