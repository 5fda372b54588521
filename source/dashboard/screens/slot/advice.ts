import { guardRemedies } from '../../../operations/remedies/guard-remedies.ts'
import {
  remediesForEndedTask,
  remediesForFailure,
  remediesForStuckTask,
} from '../../../operations/remedies/remedies-for-failure.ts'
import { remediesForPendingSlot } from '../../../operations/remedies/remedies-for-pending.ts'
import type { Proposal, Remedy } from '../../../operations/remedies/remedy.ts'
import { explainSuspectPeer, findSuspectPeer } from '../../../swarm/cluster/down-peers.ts'
import { explainTaskState } from '../../../swarm/cluster/explain-state.ts'
import { hasCondition } from '../../../swarm/cluster/slot-condition.ts'
import { SLOT_PROOF } from '../../../swarm/cluster/stability.ts'
import { findPausingFailure } from '../../../swarm/cluster/update-progress.ts'
import { explainError } from '../../../swarm/errors/explain-error.ts'
import { isEvicted } from '../../../swarm/life/outcome.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { PLAIN, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, fact } from '../../components/facts/fact.ts'
import { screenOf } from '../../state/screen.ts'
import { remedyFacts } from '../problems/advice-facts.ts'
import { isUpdateStopped, listFinishSteps } from '../service/finish-update.ts'
import { MAX_FAILURE_AGE_MS } from './explained-error.ts'
import { findFailureLook } from './failures.ts'
import { findHeldUpTask, hasExhaustedNetwork } from './next-steps.ts'
import { findOwnUpdateFailure, type SlotContext } from './slot-context.ts'

/** The cause of the slot's problem. `isKnown`: an error shows it; otherwise it is a list of usual causes. */
type SlotCause = { readonly text: string; readonly isKnown: boolean }

export function findSlotCause(context: SlotContext): SlotCause | null {
  const { service, cluster, networks } = context
  const heldUp = findHeldUpTask(context)
  const updateFailure = context.slot.isRunning ? findOwnUpdateFailure(context) : null
  const task = heldUp ?? findEndedTask(context) ?? updateFailure ?? findEviction(context)
  if (task === null) return null
  const { cause } = explainError(
    task,
    cluster,
    networks,
    context.tasks.map(observed => observed.task),
  )
  if (cause !== '') return { text: cause, isKnown: true }
  if (heldUp === null || hasExhaustedNetwork(context)) return null
  const { causes } = explainTaskState(task, { service: service.service, node: formatNodeName(task.nodeId, cluster) })
  return causes === '' ? null : { text: `Usually ${causes}`, isKnown: false }
}

/** The cause, and the error that holds a start. Sentences after the first are guesses, and have no colour. */
export function causeFacts(context: SlotContext, cause: SlotCause | null): readonly Fact[] {
  const startupError = findHeldUpTask(context)?.error ?? ''
  const [first = '', ...others] = cause?.text.split(/(?=\. )/) ?? []
  const look = cause?.isKnown ? findFailureLook(context) : PLAIN
  return [
    ...(cause === null ? [] : [fact('cause', span(first, look), span(others.join('')))]),
    ...(startupError === '' ? [] : [fact('error', span(startupError, cause?.isKnown ? PLAIN : WARNING))]),
  ]
}

/** Another service whose outage may be the cause. `cause`: that of the error, which has the label then. */
export function peerFacts({ service, cluster, seen }: SlotContext, cause: SlotCause | null): readonly Fact[] {
  const peer = findSuspectPeer(service, cluster, seen)
  if (peer === null) return []
  const opens = screenOf({ kind: 'service', id: peer.service.id })
  return [{ id: 'peer', label: cause === null ? 'cause' : '', parts: [span(explainSuspectPeer(peer), WARNING)], opens }]
}

export const adviceFacts = (context: SlotContext): readonly Fact[] => remedyFacts(listAdvice(context))

/** The remedies for the slot, then the ways to finish the update of its service. */
function listAdvice(context: SlotContext): readonly Remedy[] {
  const { service: entry, cluster, seen } = context
  // The page shows the last lines of the log itself.
  const remedies = listSlotRemedies(context).filter(({ keyAction }) => keyAction !== 'logs')
  const steps = isUpdateStopped(entry, cluster) ? listFinishSteps(entry, cluster, remedies) : remedies
  return guardRemedies(steps, cluster, { service: entry, seen })
}

function listSlotRemedies(context: SlotContext): readonly Proposal[] {
  const { service } = context.service
  const { slot, cluster } = context
  const heldUp = findHeldUpTask(context)
  if (heldUp !== null) return remediesForStuckTask(heldUp, service, formatNodeName(heldUp.nodeId, cluster), cluster)
  const ended = findEndedTask(context)
  if (ended === null) return remediesForPendingSlot(slot, context.service, cluster)
  return slot.downReason?.kind === 'ended'
    ? remediesForEndedTask(ended, service, cluster)
    : remediesForFailure(ended, service, cluster)
}

/** The task whose end keeps the slot down or the update paused, or the last failure of a crash loop. */
function findEndedTask({ service: entry, slot, tasks, cluster }: SlotContext): Task | null {
  if (hasCondition(slot, ['unproven', 'failing', 'ended'], { proof: SLOT_PROOF.screen, entry, cluster }))
    return tasks.find(({ task }) => isTerminal(task.state))?.task ?? null
  // With start-first, the old task keeps the slot running.
  const failed = slot.isRunning ? findPausingFailure(entry) : null
  return failed !== null && slot.tasks.includes(failed) ? failed : null
}

/** The last ended task, if the managers have rejected it while it ran. That error alone misleads, so it gets its cause. */
function findEviction({ slot, tasks, now }: SlotContext): Task | null {
  const last = tasks.find(({ task }) => isTerminal(task.state))?.task
  const isRelevant = last !== undefined && (slot.downReason !== null || now - last.stateAt < MAX_FAILURE_AGE_MS)
  return isRelevant && isEvicted(last) ? last : null
}
