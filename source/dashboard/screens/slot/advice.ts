import { guardRemedies } from '../../../operations/remedies/guard-remedies.ts'
import {
  keepRunningRemedy,
  listFixes,
  remediesForEndedTask,
  remediesForFailure,
  remediesForStuckTask,
} from '../../../operations/remedies/remedies-for-failure.ts'
import { remediesForPendingSlot } from '../../../operations/remedies/remedies-for-pending.ts'
import { remediesForStoppedUpdate } from '../../../operations/remedies/remedies-for-update.ts'
import type { Proposal, Remedy } from '../../../operations/remedies/remedy.ts'
import { explainSuspectPeer, findSuspectPeer } from '../../../swarm/cluster/down-peers.ts'
import { explainTaskState } from '../../../swarm/cluster/explain-state.ts'
import { hasRun } from '../../../swarm/cluster/local-data.ts'
import { hasCrashed, KEEPS_RUNNING_LABEL } from '../../../swarm/cluster/service-kind.ts'
import { hasCondition } from '../../../swarm/cluster/slot-condition.ts'
import { findCurrentTask } from '../../../swarm/cluster/slot-task.ts'
import { SLOT_PROOF } from '../../../swarm/cluster/stability.ts'
import { isSameVersion } from '../../../swarm/cluster/task-version.ts'
import { findPausingFailure } from '../../../swarm/cluster/update-progress.ts'
import { findOverbookingOf } from '../../../swarm/errors/exit-errors.ts'
import { explainError } from '../../../swarm/errors/explain-error.ts'
import { hasFailedToStart, isEvicted } from '../../../swarm/life/outcome.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { PLAIN, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, fact, textOfFact } from '../../components/facts/fact.ts'
import { screenOf } from '../../state/screen.ts'
import { remedyFacts } from '../problems/advice-facts.ts'
import { isUpdateStopped } from '../service/finish-update.ts'
import { MAX_FAILURE_AGE_MS } from './explained-error.ts'
import { withContainerEnd } from './failed-container.ts'
import { findFailureLook } from './failures.ts'
import { findHeldUpTask, hasExhaustedNetwork } from './next-steps.ts'
import { findOwnUpdateFailure, type SlotContext } from './slot-context.ts'

/** The cause of the slot's problem. `isKnown`: an error shows it; otherwise it is a list of usual causes. */
export type SlotCause = { readonly text: string; readonly isKnown: boolean }

/** The task whose error or end the page explains. */
export function findTroubledTask(context: SlotContext): Task | null {
  const updateFailure = context.slot.isRunning ? findOwnUpdateFailure(context) : null
  const task =
    findHeldUpTask(context) ??
    findEndedTask(context) ??
    updateFailure ??
    findEviction(context) ??
    findEarlierCrash(context)
  return task && withContainerEnd(task, context)
}

export function findSlotCause(context: SlotContext, task: Task | null): SlotCause | null {
  const { service, cluster, networks } = context
  if (task === null) return null
  const { cause } = explainError(
    task,
    cluster,
    networks,
    context.tasks.map(observed => observed.task),
  )
  if (cause !== '') return { text: cause, isKnown: true }
  if (findHeldUpTask(context) === null || hasExhaustedNetwork(context)) return null
  const { causes } = explainTaskState(task, { service: service.service, node: formatNodeName(task.nodeId, cluster) })
  return causes === '' ? null : { text: `Usually ${causes}`, isKnown: false }
}

/** Sentences after the first are guesses, and have no colour. */
export function causeFact(context: SlotContext, { text, isKnown }: SlotCause): Fact {
  const [first = '', ...others] = text.split(/(?=\. )/)
  return fact('cause', span(first, isKnown ? findFailureLook(context) : PLAIN), span(others.join('')))
}

/** The error that holds a start. */
export function startupErrorFacts(context: SlotContext, hasCause: boolean): readonly Fact[] {
  const error = findHeldUpTask(context)?.error ?? ''
  return error === '' ? [] : [fact('error', span(error, hasCause ? PLAIN : WARNING))]
}

/** Another service whose outage may be the cause. `cause`: that of the error, which has the label then. */
export function peerFacts({ service, cluster }: SlotContext, cause: SlotCause | null): readonly Fact[] {
  const peer = findSuspectPeer(service, cluster)
  if (peer === null) return []
  const opens = screenOf({ kind: 'service', id: peer.service.id })
  return [{ id: 'peer', label: cause === null ? 'cause' : '', parts: [span(explainSuspectPeer(peer), WARNING)], opens }]
}

export const adviceFacts = (context: SlotContext): readonly Fact[] => fixFacts(listAdvice(context))

/** Only the selected fix shows its warnings and its command, so that all of them fit below the cause. */
export const fixFacts = (remedies: readonly Remedy[], label?: string): readonly Fact[] =>
  remedyFacts(remedies, label).map(fix => ({
    ...fix,
    folded: textOfFact({ parts: fix.parts }).replace(fix.warnings?.length ? INLINE_COMMAND : '', ''),
  }))

/** Some instructions end with a command that has a placeholder. */
const INLINE_COMMAND = /: docker .*/

/** The remedies for the slot, then the ways to finish the update of its service. */
function listAdvice(context: SlotContext): readonly Remedy[] {
  const { service: entry, cluster } = context
  const own = listSlotRemedies(context)
  const isStopped = isUpdateStopped(entry, cluster)
  if (own.length === 0 && !isStopped)
    return guardRemedies(listPrecautions(context), cluster, { service: entry, isTip: true })
  const steps = isStopped ? remediesForStoppedUpdate(entry, cluster, own) : own
  // The page shows the last lines of the log itself.
  return guardRemedies(steps, cluster, { service: entry }).filter(({ keyAction }) => keyAction !== 'logs')
}

/** The remedies for a slot that has no problem now. */
function listPrecautions(context: SlotContext): readonly Proposal[] {
  const { service, cluster } = context
  if (mayHaveStoppedEarly(context)) return [keepRunningRemedy(service.service, cluster)]
  const crash = findEarlierCrash(context)
  return crash === null ? [] : listFixes(withContainerEnd(crash, context), service.service, cluster)
}

/** Whether the slot only counts as completed because of a guess. Many workers have `on-failure`, and should never end. */
export const mayHaveStoppedEarly = ({ service: { service, kind }, slot }: SlotContext): boolean =>
  kind === 'one-shot' &&
  slot.idleReason !== null &&
  service.restartCondition === 'on-failure' &&
  !Object.hasOwn(service.labels, KEEPS_RUNNING_LABEL)

function listSlotRemedies(context: SlotContext): readonly Proposal[] {
  const { service } = context.service
  const { slot, cluster } = context
  const heldUp = findHeldUpTask(context)
  if (heldUp !== null) return remediesForStuckTask(heldUp, service, formatNodeName(heldUp.nodeId, cluster), cluster)
  const ended = findEndedTask(context)
  if (ended === null) return remediesForPendingSlot(slot, context.service, cluster)
  const listRemedies = slot.downReason?.kind === 'ended' ? remediesForEndedTask : remediesForFailure
  return listRemedies(withContainerEnd(ended, context), service, cluster)
}

/** The task whose end keeps the slot down or the update paused, or the last failure of a crash loop. */
function findEndedTask({ service: entry, slot, tasks, cluster }: SlotContext): Task | null {
  if (hasCondition(slot, ['unproven', 'failing', 'ended'], { proof: SLOT_PROOF.screen, entry, cluster }))
    return tasks.find(({ task }) => isTerminal(task.state))?.task ?? null
  // With start-first, the old task keeps the slot running.
  const failed = slot.isRunning ? findPausingFailure(entry) : null
  return failed !== null && slot.tasks.includes(failed) ? failed : null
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
function findEarlierCrash({ service: { service, kind }, slot, tasks }: SlotContext): Task | null {
  const current = slot.isRunning ? findCurrentTask(slot) : null
  const crash = tasks.find(({ task }) => hasCrashed(task, kind) && !isEvicted(task))?.task
  if (current === null || crash === undefined || hasFailedToStart(crash)) return null
  return isSameVersion(crash, current, service) ? crash : null
}
