/* Finds the task that explains the state of a slot. */

import { HOUR_MS } from '../../../basics/time-units.ts'
import type { DownReason } from '../../../swarm/cluster/cluster.ts'
import { hasRun } from '../../../swarm/cluster/data/local-data.ts'
import { countsAsFailure, hasCrashed } from '../../../swarm/cluster/service-kind.ts'
import { findTaskStuckOnError, SLOW_STARTUP_MS } from '../../../swarm/cluster/slots/down-reason.ts'
import { hasCondition } from '../../../swarm/cluster/slots/slot-condition.ts'
import { findCurrentTask } from '../../../swarm/cluster/slots/slot-task.ts'
import { SLOT_PROOF } from '../../../swarm/cluster/slots/stability.ts'
import { isSameVersion } from '../../../swarm/cluster/updates/task-version.ts'
import { findNewestFailureIfPaused, findTaskThatStoppedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import { findOverbookingOf } from '../../../swarm/errors/exit-errors.ts'
import { hasEndedByItself, hasFailedToStart, isEvicted } from '../../../swarm/life/outcome.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { hasExhaustedNetwork } from './placement.ts'
import type { SlotContext } from './slot-context.ts'

/** An older failure no longer says anything about a slot, unless the same version still runs. */
export const MAX_FAILURE_AGE_MS = HOUR_MS

/** The task whose error or end still matters, so that it gets a cause. */
export function findTroubledTask(context: SlotContext): Task | null {
  const isRecovering = hasCondition(context.slot, ['working', 'starting'])
  return (
    findHeldUpTask(context) ??
    findLoopFailure(context) ??
    (isRecovering ? findOwnUpdateFailure(context) : null) ??
    findEviction(context) ??
    findEarlierCrash(context)
  )
}

/** The last failure of a slot that runs or starts again, if it is recent and at most its repair has followed. */
export function findRecentFailure({ service: { kind }, slot, tasks, now }: SlotContext): Task | null {
  const index = tasks.findIndex(({ task }) => countsAsFailure(task, kind))
  const last = tasks[index]?.task
  if (last === undefined || !hasCondition(slot, ['working', 'starting', 'finished'])) return null
  const versions = new Set(tasks.slice(0, index + 1).map(({ task }) => task.template.unforcedVersion))
  return versions.size <= 2 && now - last.stateAt < MAX_FAILURE_AGE_MS ? last : null
}

/** The live task of the slot, if a step of its start has an error or takes longer than usual. */
export function findHeldUpTask(context: SlotContext): Task | null {
  const { downReason, liveTask } = context.slot
  if (findTaskStuckOnError(context.slot) !== null) return liveTask
  if (downReason === null || downReason.kind === 'no-task' || !isOnItsWay(downReason)) return null
  return context.now - downReason.since >= SLOW_STARTUP_MS || hasExhaustedNetwork(context) ? liveTask : null
}

/** Whether the task is in a step of its start. A pending task without an error waits for the scheduler. */
export const isOnItsWay = (reason: DownReason): boolean =>
  reason.kind === 'under-way' || (reason.kind === 'pending' && reason.error === '')

/** The task whose end keeps the slot down or the update paused, or the last task that has ended in a crash loop. */
export function findEndedTask({ service: entry, slot, tasks, cluster }: SlotContext): Task | null {
  // A task that was lost with its node stays Running.
  if (hasCondition(slot, ['ended'])) return slot.tasks[0] ?? null
  if (hasCondition(slot, ['unproven', 'failing'], { proof: SLOT_PROOF.screen, entry, cluster }))
    return tasks.find(({ task }) => isTerminal(task.state))?.task ?? null
  // With start-first, the old task keeps the slot running.
  const failed = slot.isRunning ? findNewestFailureIfPaused(entry) : null
  return failed !== null && slot.tasks.includes(failed) ? failed : null
}

/** Like `findEndedTask`, but an update that has stopped a task of a crash loop does not hide the failures. */
function findLoopFailure(context: SlotContext): Task | null {
  const ended = findEndedTask(context)
  if (ended?.state !== 'shutdown' || context.slot.downReason?.kind === 'ended') return ended
  return context.tasks.find(({ task }) => hasEndedByItself(task))?.task ?? null
}

/** The task that made Swarm pause the last update or roll it back, if it belongs to this slot. */
export function findOwnUpdateFailure({ service, slot }: SlotContext): Task | null {
  const failure = findTaskThatStoppedUpdate(service)
  return failure !== null && slot.tasks.includes(failure.task) ? failure.task : null
}

/**
 * The task that the managers have rejected while it ran. That error alone misleads, so it gets its cause. Once a later
 * task has run, that cause is over, unless the node is still overbooked.
 */
function findEviction({ service: { service }, slot, tasks, cluster, now }: SlotContext): Task | null {
  const all = tasks.map(({ task }) => task)
  const last = all.find(task => (slot.isRunning ? isTerminal(task.state) : hasRun(task) || isEvicted(task)))
  if (last === undefined || !isEvicted(last)) return null
  if (slot.downReason !== null) return last
  const isRecent = now - last.stateAt < MAX_FAILURE_AGE_MS
  return isRecent && findOverbookingOf({ task: last, service, cluster }) !== null ? last : null
}

/** The last crash of the version that runs now. Nothing has removed its cause, so it may happen again. */
export function findEarlierCrash({ service: { service, kind }, slot, tasks }: SlotContext): Task | null {
  const current = slot.isRunning ? findCurrentTask(slot) : null
  const crash = tasks.find(({ task }) => hasCrashed(task, kind) && !isEvicted(task))?.task
  if (current === null || crash === undefined || hasFailedToStart(crash)) return null
  return isSameVersion(crash, current, service) ? crash : null
}
