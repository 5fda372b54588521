/* The slot whose page is on the screen. */

import { EXIT_SIGKILL } from '../../../basics/exit-codes.ts'
import { hasEndedBadly } from '../../../swarm/cluster/service-kind.ts'
import { normaliseError } from '../../../swarm/cluster/slots/failure-series.ts'
import { UNHEALTHY_ERROR } from '../../../swarm/life/outcome.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { findShownService, findShownSlot } from '../shown-service.ts'
import { explainSlot } from './explanation.ts'
import { findSlotContext, type SlotContext } from './slot-context.ts'

/** `null` on other screens, and if the service does not have the slot. */
export function findShownContext(state: State): SlotContext | null {
  const [slot, service, cluster] = [findShownSlot(state), findShownService(state), state.swarm.reading?.cluster]
  return slot === null || service === null || cluster === undefined
    ? null
    : findSlotContext(state, slot, service, cluster)
}

/** The slot whose why page has the focus, and is therefore shown in full. */
export const findFocusedContext = (state: State): SlotContext | null =>
  currentView(state).focus === 'story' ? findShownContext(state) : null

/** Whether that page explains this error. Other parts of the screen then don't repeat it. */
export function isErrorExplained(state: State, error: string): boolean {
  const context = findFocusedContext(state)
  const own = (context && explainSlot(context).task?.error) ?? ''
  return own !== '' && normaliseError(own) === normaliseError(error)
}

/** The last failed task of the shown slot, if its container may settle the cause and has not been read. */
export function listUnreadTasks(state: State): readonly Task[] {
  const [slot, service] = [findShownSlot(state), findShownService(state)]
  if (slot === null || service === null || state.past !== null) return []
  const task = slot.tasks.find(one => hasEndedBadly(one, service.kind))
  if (task === undefined || task.containerId === '' || state.swarm.containerEnds.has(task.id)) return []
  // A program that its health check has stopped can exit with 0.
  const mayShowCause = task.state === 'complete' || task.exitCode === EXIT_SIGKILL || UNHEALTHY_ERROR.test(task.error)
  return mayShowCause ? [task] : []
}
