import { assertNever } from '../../../basics/assert-never.ts'
import type { Consequence } from '../../../operations/consequences/consequence.ts'
import type { Operation } from '../../../operations/operation.ts'
import { listOperations } from '../../../operations/plan/explain-plan.ts'
import { stricterConfirmation } from '../../../operations/questions/confirmation.ts'
import type { Question } from '../../../operations/questions/question.ts'
import type { Sequence } from '../../../operations/sequence.ts'
import { notifyNotDone, warn, withQuestion } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { ChangeRequest } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { readForDecision } from '../connection/polling.ts'
import { requestPlan } from './plan-question.ts'
import { findRisksOnNodes } from './question-inventory.ts'
import { addRisks, fingerprintSpecs, reviewRequest } from './review-request.ts'
import { sendAction } from './send-action.ts'

/** Opens the question about these operations. It lists the impossible ones, and leaves them out. */
export function askForOperations(state: State, operations: readonly Operation[]): Step {
  return requestChange(state, { kind: 'operations', operations })
}

/**
 * Asks about a sequence, which runs as a whole or not at all. `extraConsequences`: consequences that its operations do
 * not show. If one of them is a danger, Enter alone does not confirm.
 */
export function askForSequence(state: State, sequence: Sequence, extraConsequences: readonly Consequence[] = []): Step {
  return requestChange(state, { kind: 'sequence', sequence, extraConsequences })
}

/** Reviews a request. Opens a question, runs the change without one, or shows why it is impossible. */
export function requestChange(state: State, request: ChangeRequest): Step {
  const review = reviewRequest(state, request)
  switch (review.kind) {
    case 'refused':
      return warn(state, review.reason)
    case 'no-question':
      return sendAction(state, review.action)
    case 'question':
      return andThen(requestPlan(showQuestion(state, request, review.question)), readForDecision)
    default:
      return assertNever(review)
  }
}

/** Whether a prompt or a question has the keys. A late result must not open another one then. */
export const isUserBusy = ({ ui, swarm }: State): boolean =>
  ui.navigation.prompt !== null || swarm.operations.question !== null

/** Replaces the open question. The details stay open if the user was reading them. */
export function replaceQuestion(state: State, request: ChangeRequest): Step {
  const { hasDetails = false, isNoPreselected = false, mayLogIn, form } = state.swarm.operations.question ?? {}
  return andThen(requestChange(closeQuestion(state), request), asked => {
    const { question } = asked.swarm.operations
    if (question === null) return stay(asked)
    const replaced = withQuestion(asked, {
      ...question,
      hasDetails,
      ...(mayLogIn && { mayLogIn }),
      ...(form && { form }),
    })
    return stay(isNoPreselected ? preselectNo(replaced) : replaced)
  })
}

/** Makes Enter say no in the open question. */
export function preselectNo(state: State): State {
  const open = state.swarm.operations.question
  if (open === null) return state
  const confirmation = stricterConfirmation(open.question.confirmation, { kind: 'default-no' })
  return withQuestion(state, {
    ...open,
    question: { ...open.question, confirmation },
    selectedAnswer: 'no',
    isNoPreselected: true,
  })
}

/** The graceful drain for a plain one, and the reverse. `null` unless the request drains one node. */
export function findOtherDrain(
  request: ChangeRequest,
): (ChangeRequest & { readonly kind: 'operations' | 'graceful-drain' }) | null {
  if (request.kind === 'graceful-drain') {
    const { nodeId, name } = request
    return { kind: 'operations', operations: [{ kind: 'drain', nodeId, name }] }
  }
  if (request.kind !== 'operations') return null
  const [operation, ...others] = request.operations
  return operation?.kind === 'drain' && others.length === 0
    ? { kind: 'graceful-drain', nodeId: operation.nodeId, name: operation.name }
    : null
}

function showQuestion(state: State, request: ChangeRequest, baseQuestion: Question): State {
  const { reading } = state.swarm
  const question = addRisks(baseQuestion, findRisksOnNodes(state, { request, baseQuestion, planRequest: null }))
  return withQuestion(state, {
    request,
    baseQuestion,
    specFingerprints: reading === null ? {} : fingerprintSpecs(listOperations(baseQuestion.action), reading.cluster),
    question,
    planRequest: null,
    selectedAnswer: question.confirmation.kind === 'enter' ? 'yes' : 'no',
    isConfirmed: false,
    rejectedKey: null,
    newRisks: null,
    typedName: '',
    // One yes covers many drains, so none of their risks and remedies is folded away.
    hasDetails: request.kind === 'maintenance',
    scrollOffset: 0,
    openedAt: state.now,
  })
}

export const closeAsImpossible = (state: State, reason: string): State =>
  notifyNotDone(closeQuestion(state), 'warning', `Not done. ${reason}`)

export const closeQuestion = (state: State): State => withQuestion(state, null)
