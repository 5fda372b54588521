import { assertNever } from '../../../basics/assert-never.ts'
import { hasEndedByItself } from '../../life/outcome.ts'
import type { Task } from '../../snapshot/task.ts'
import type { ClusterService, Slot, StartupState } from '../cluster.ts'

/**
 * Finds the task that best shows the state of a slot. If the tasks of the slot keep failing, this is the last failed
 * task and not the new one that waits for the restart delay.
 */
export function findMostRelevantTask(slot: Slot): Task | null {
  const { downReason, tasks } = slot
  const failed = downReason?.kind === 'failing' ? tasks.find(hasEndedByItself) : null
  return failed ?? findCurrentTask(slot) ?? tasks[0] ?? null
}

/** The live task of a slot. In a start-first update, this is the old task while it still runs. */
export const findCurrentTask = ({ runningTasks, liveTask }: Slot): Task | null => runningTasks[0] ?? liveTask

/** Like `findCurrentTask`, but the old task while the slot waits for its stop or has no other one. */
export const findActiveTask = (slot: Slot): Task | null =>
  (slot.downReason?.kind === 'stopping' ? null : findCurrentTask(slot)) ?? slot.stoppingTasks[0] ?? null

/** Rates how urgently a slot needs attention: 0 if it is fine, 1 if it is only starting. */
export function rateSlotUrgency({ downReason }: Slot): number {
  if (downReason === null) return 0
  switch (downReason.kind) {
    case 'failing':
      return downReason.times > 1 ? 6 : 4
    case 'on-down-node':
      return 5
    case 'pending':
      return downReason.error === '' ? 1 : 5
    case 'ended':
      return downReason.state === 'shutdown' ? 2 : 4
    case 'unreported':
    case 'no-task':
      return 3
    case 'under-way':
      if (downReason.error !== undefined) return 5
      return SHORT_STATES.has(downReason.state) ? 2 : 1
    case 'waiting-to-start':
    case 'stopping':
      return 1
    default:
      return assertNever(downReason)
  }
}

/** Tasks leave these states within a second, so a task that is seen in one of them is probably stuck. */
const SHORT_STATES: ReadonlySet<StartupState> = new Set(['new', 'allocated', 'assigned', 'accepted'])

/** The slot that needs attention most; `null` if all slots are fine. */
export function findWorstSlot({ slots }: ClusterService): Slot | null {
  let worst: Slot | null = null
  for (const slot of slots) if (rateSlotUrgency(slot) > (worst === null ? 0 : rateSlotUrgency(worst))) worst = slot
  return worst
}
