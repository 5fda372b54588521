/* The state of a slot that has no trouble of its own, or whose reading is stale. */

import { describeCompletion } from '../../../swarm/cluster/build-slots.ts'
import type { DownReason, IdleReason } from '../../../swarm/cluster/cluster.ts'
import { formatIdleReason } from '../../../swarm/cluster/docker-format.ts'
import { KEEPS_RUNNING_LABEL, type ServiceKind } from '../../../swarm/cluster/service-kind.ts'
import { createEndedReason, explainDownReason } from '../../../swarm/cluster/slots/down-reason.ts'
import { findCurrentTask } from '../../../swarm/cluster/slots/slot-task.ts'
import { isScaledToZero } from '../../../swarm/cluster/stacks.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import { hasSlotPerNode, isJob } from '../../../swarm/snapshot/service.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { findKnownUntil, findStoppedNodes } from '../../state/last-known.ts'
import type { State } from '../../state/state.ts'
import { formatTimeAtZero } from '../service/change-summary.ts'
import { mayHaveStoppedEarly } from './fixes.ts'
import { explainNodeObstacle } from './placement.ts'
import type { SlotContext } from './slot-context.ts'

export function formatPresentState(context: SlotContext): string {
  const { slot } = context
  if (slot.downReason !== null) return `${slot.name} is not running. ${formatDownReason(slot.downReason, context)}`
  if (slot.idleReason !== null) return explainIdleSlot(context, slot.idleReason)
  if (!slot.isRunning) return explainMissingTask(context)
  return `${slot.name} is running on ${nameNode(findCurrentTask(slot)?.nodeId ?? '', context)}`
}

/** Leaves out the error, which has its own place on the page. */
export function formatDownReason(reason: DownReason, context: SlotContext): string {
  const shorten = (): DownReason => {
    if (reason.kind === 'pending' && reason.error !== '') return { ...reason, error: 'no suitable node' }
    return reason.kind === 'under-way' ? { ...reason, error: '' } : reason
  }
  return explainDownReason(shorten(), id => nameNode(id, context), context.now)
}

/** For a stale reading. `null` if the slot has neither a problem nor a running task. */
export function formatLastKnown(state: State, context: SlotContext): string | null {
  const { slot } = context
  const time = formatClockTime(findKnownUntil(state), state.ui.preferences.timeZone)
  const task = findCurrentTask(slot)
  const node = nameNode(task?.nodeId ?? '', context)
  if (task !== null && !isTerminal(task.state) && findStoppedNodes(state).has(task.nodeId))
    return `Unknown: ${node} has stopped. ${slot.name} was ${task.state} there at ${time}`
  if (slot.downReason !== null && slot.downReason.kind !== 'unreported')
    return `${slot.name} was not running at ${time}. There is no newer data`
  return slot.isRunning || slot.downReason !== null
    ? `${slot.name} was ${task?.state} on ${node} at ${time}. There is no newer data`
    : null
}

const nameNode = (id: string, { cluster }: SlotContext): string => (id === '' ? 'no node' : formatNodeName(id, cluster))

function explainIdleSlot(context: SlotContext, reason: IdleReason): string {
  const { service, slot, cluster, now } = context
  const last = slot.tasks.find(({ state }) => state === 'complete')
  const end =
    last === undefined
      ? 'completed'
      : `${formatIdleReason(describeCompletion(last, cluster), now)} on ${nameNode(last.nodeId, context)}`
  const next = reason.kind === 'next-run' ? `; ${formatIdleReason(reason, now)}` : ''
  return `${slot.name} ${end}${next}${mayHaveStoppedEarly(context) ? NO_RESTART : KIND_REASONS[service.kind]}`
}

const NO_RESTART = '. The restart condition on-failure does not restart a task after exit code 0'

const KIND_REASONS: Readonly<Record<ServiceKind, string>> = {
  server: '',
  job: '',
  'one-shot': `. It counts as a service that runs once; the label ${KEEPS_RUNNING_LABEL}=true changes that`,
  cron: '. Its scheduler starts the next run',
  timer: ', after its restart delay',
}

/** Explains why the slot has no task that should run. */
function explainMissingTask({ service: entry, slot, cluster, now }: SlotContext): string {
  const { service, running, desired } = entry
  const [last] = slot.tasks
  const nodeName = (id: string) => formatNodeName(id, cluster)
  const [stopping] = slot.stoppingTasks
  if (stopping !== undefined) {
    return `${slot.name} is not needed, and its last task is stopping on ${nodeName(stopping.nodeId)}`
  }
  const obstacle = hasSlotPerNode(service) ? explainNodeObstacle(service, slot, cluster) : null
  if (obstacle !== null) return obstacle
  const isTaskMissing = hasSlotPerNode(service) || isJob(service) || running < desired
  return isTaskMissing && last !== undefined && last.desired !== 'remove'
    ? `${slot.name} is not running. ${explainDownReason(createEndedReason(last, service), nodeName, now)}`
    : `${slot.name} is not needed: ${service.name} ${isScaledToZero(service) ? `was scaled to 0 replicas ${formatTimeAtZero(service, now)}` : 'has enough tasks'}`
}
