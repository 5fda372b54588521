import { formatOperation } from '../../../operations/operation.ts'
import { listOperations } from '../../../operations/plan/explain-plan.ts'
import type { Plan } from '../../../operations/plan/plan.ts'
import { stricterConfirmation } from '../../../operations/questions/confirmation.ts'
import { askAboutImage } from '../../../operations/questions/image-question.ts'
import type { Question } from '../../../operations/questions/question.ts'
import { findNewRisks } from '../../../operations/risks/find-new-risks.ts'
import { summariseRisks } from '../../../operations/risks/summarise-risks.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { isSameSpec } from '../../../swarm/rules/same-spec.ts'
import { notifyNotDone, withQuestion } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { ImageRequest, OpenQuestion } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { confirmIfDue, hasStrayText } from './answer-question.ts'
import { closeAsImpossible, closeQuestion } from './ask-question.ts'
import { explainWithPlan, hasRequestedPlan, isPlanAwaited, requestPlan } from './plan-question.ts'
import { findRisksOnNodes } from './question-inventory.ts'
import { addRisks, findOutsideChanges, fingerprintSpecs, reviewRequest } from './review-request.ts'
import { findReasonToWait } from './send-operation.ts'

/**
 * Reviews the open question after each reading. The user has to read it again if the operation became more dangerous,
 * or if someone else changed a target. Other changes only update the text. If the request is no longer possible, the
 * question closes.
 */
export function refreshQuestion(state: State, before: State): Step {
  const openQuestion = state.swarm.operations.question
  if (openQuestion === null || state.swarm.reading === null) return stay(state)
  const review = reviewRequest(state, openQuestion.request)
  if (review.kind === 'refused') return stay(closeAsImpossible(state, review.reason))
  if (review.kind === 'no-question') {
    const text = 'The swarm changed and the confirmation was closed. Nothing was done.'
    return stay(notifyNotDone(closeQuestion(state), 'info', text))
  }
  const baseQuestion = review.question
  const isSameAction = JSON.stringify(baseQuestion.action) === JSON.stringify(openQuestion.baseQuestion.action)
  const operations = listOperations(baseQuestion.action)
  const specFingerprints = fingerprintSpecs(operations, state.swarm.reading.cluster)
  // An operation that this reading has completed is still ours.
  const { running } = before.swarm.operations
  const changedNames = findOutsideChanges(operations, openQuestion.specFingerprints, specFingerprints, running)
  // The plan for the old spec would contradict the new question.
  const planRequest = isSameAction && changedNames === '' ? openQuestion.planRequest : null
  const updated = { ...openQuestion, baseQuestion, planRequest, specFingerprints }
  const known = listOperations(openQuestion.baseQuestion.action)
  // The operation on a stack follows the specs of its services, which `changedNames` covers.
  const added =
    isSameAction || openQuestion.request.kind === 'stacks'
      ? []
      : operations.filter(operation => !known.some(old => isSameSpec(old, operation)))
  const changes = [
    ...(changedNames === '' ? [] : [`someone else changed ${changedNames}`]),
    ...added.map(operation => `Also does this: ${formatOperation(operation)}`),
  ]
  return requestPlan(updateQuestion(state, updated, state.swarm.reading.cluster, { changes, wasSeen: true }))
}

/**
 * Adds the registry's answer to the open question. An earlier yes stays unless there are new risks. The guards are left
 * to the next reading if the swarm does not respond, as for every open question.
 */
export function addLookupToQuestion(state: State, request: ImageRequest): Step {
  const { reading, operations } = state.swarm
  if (operations.question === null || reading === null) return stay(state)
  const review = reviewRequest(state, request)
  if (review.kind === 'refused' && findReasonToWait(state, request.operation) === null)
    return stay(closeAsImpossible(state, review.reason))
  const baseQuestion = review.kind === 'question' ? review.question : askAboutImage(request, reading.cluster)
  const updated = { ...operations.question, request, baseQuestion }
  return requestPlan(updateQuestion(state, updated, reading.cluster, { changes: [], wasSeen: false }))
}

/** Adds the plan to the question. An earlier yes is executed, unless the plan shows new risks. */
export function onPlanReceived(state: State, requestId: number, plan: Plan): Step {
  const openQuestion = state.swarm.operations.question
  if (!hasRequestedPlan(openQuestion, requestId) || state.swarm.reading === null) return stay(state)
  const planRequest = { ...openQuestion.planRequest, requestId: null, result: { kind: 'plan', plan } as const }
  const wasSeen = openQuestion.planRequest.result !== null || !isPlanAwaited(state)
  const { cluster } = state.swarm.reading
  return confirmIfDue(updateQuestion(state, { ...openQuestion, planRequest }, cluster, { changes: [], wasSeen }))
}

/** Leaves the question without a plan. An earlier yes is executed. */
export function onPlanFailed(state: State, requestId: number, text: string): Step {
  const openQuestion = state.swarm.operations.question
  if (!hasRequestedPlan(openQuestion, requestId)) return stay(state)
  const { planRequest } = openQuestion
  const result = planRequest.result ?? { kind: 'failed', text }
  return confirmIfDue(
    withQuestion(state, { ...openQuestion, planRequest: { ...planRequest, requestId: null, result } }),
  )
}

/** Adds an answer of a registry or a node to the open question. An earlier yes stays unless there are new risks. */
export function addInventoryToQuestion(state: State, before: State): Step {
  const { reading, operations, inventory } = state.swarm
  const open = operations.question
  if (open === null || reading === null || inventory === before.swarm.inventory) return stay(state)
  const review = reviewRequest(state, open.request)
  const isRenewed = review.kind === 'question' && open.request.kind === 'command'
  const updated = isRenewed ? { ...open, baseQuestion: review.question } : open
  const wasSeen = state.now >= open.openedAt + SEEN_AFTER_MS
  return confirmIfDue(updateQuestion(state, updated, reading.cluster, { changes: [], wasSeen }))
}

/** Risks that arrive within this time count as part of the first text, and are not highlighted. */
const SEEN_AFTER_MS = 2000

/** `changes`: clauses about changes other than risks. `wasSeen`: the user may have read the earlier text. */
type Update = { readonly changes: readonly string[]; readonly wasSeen: boolean }

/** Updates the question. New risks withdraw a yes that was given or selected before. */
function updateQuestion(state: State, updated: OpenQuestion, cluster: Cluster, { changes, wasSeen }: Update): State {
  const question = completeQuestion(state, updated, cluster)
  const added = findNewRisks(updated.question.risks, question.risks)
  const changeCount = changes.length + summariseRisks(added).length
  const { confirmation } = question
  const before = updated.question.confirmation
  const isSameName = confirmation.kind === 'type' && before.kind === 'type' && before.name === confirmation.name
  const isStricter = confirmation.kind !== before.kind
  const next = { ...updated, question, typedName: isSameName ? updated.typedName : '' }
  if (changeCount === 0 && !isStricter) return withQuestion(state, next)
  const texts = changeCount === 0 ? ['running tasks may be stopped or moved'] : changes
  const { isConfirmed, rejectedKey } = updated
  // A measured lack of memory replaces the warning that it was not measured, so it needs no highlight.
  const isMeasurement =
    changeCount === 1 &&
    added[0]?.kind === 'out-of-memory' &&
    updated.question.risks.some(({ kind }) => kind === 'unmeasured')
  const isHighlighted = (wasSeen && !isMeasurement) || isConfirmed
  return withQuestion(state, {
    ...next,
    selectedAnswer: isHighlighted || isStricter ? 'no' : updated.selectedAnswer,
    isConfirmed: false,
    rejectedKey: isConfirmed && !hasStrayText(updated) ? { kind: 'overtaken', key: 'y' } : rejectedKey,
    newRisks: { at: state.now, risks: added, texts, isHighlighted },
  })
}

/** The question with its plan and the inventory. The confirmation never gets easier. */
function completeQuestion(state: State, open: OpenQuestion, cluster: Cluster): Question {
  const { baseQuestion, planRequest, question } = open
  const planned = explainWithPlan(addRisks(baseQuestion, findRisksOnNodes(state, open)), planRequest, cluster)
  return { ...planned, confirmation: stricterConfirmation(question.confirmation, planned.confirmation) }
}
