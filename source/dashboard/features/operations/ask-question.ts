import { assertNever } from '../../../basics/assert-never.ts'
import type { Consequence } from '../../../operations/consequences/consequence.ts'
import { formatOperation, type Operation } from '../../../operations/operation.ts'
import { listOperations } from '../../../operations/plan/explain-plan.ts'
import type { Plan } from '../../../operations/plan/plan.ts'
import { stricterConfirmation } from '../../../operations/questions/confirmation.ts'
import { askAboutImage } from '../../../operations/questions/image-question.ts'
import type { Fault, NewCluster, Question, RequestedAction } from '../../../operations/questions/question.ts'
import { findNewRisks } from '../../../operations/risks/find-new-risks.ts'
import { summariseRisks } from '../../../operations/risks/summarise-risks.ts'
import type { Sequence } from '../../../operations/sequence.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { isSameSpec } from '../../../swarm/rules/same-spec.ts'
import { notify, notifyNotDone, withView } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { ChangeRequest, ImageRequest, OpenQuestion, OperationsState } from '../../state/operations.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { readForDecision } from '../connection/polling.ts'
import { isFullReadingAwaited } from '../connection/reading-scope.ts'
import { sendFault } from '../connection/simulation.ts'
import { sendProbes } from '../network/run-network-check.ts'
import {
  explainWithPlan,
  isLookupAwaited,
  isPlanAwaited,
  isWaitingForPlan,
  planTimeoutAt,
  requestPlan,
} from './plan-question.ts'
import { findRisksOnNodes, waitForRegistryUntil } from './question-inventory.ts'
import { acceptMaintenanceRisks } from './review-maintenance.ts'
import { addRisks, findOutsideChanges, fingerprintSpecs, reviewRequest } from './review-request.ts'
import { sendMembership } from './send-membership.ts'
import { sendNewCluster } from './send-new-cluster.ts'
import { findReasonToWait, sendCommand, sendOperation, withOperations } from './send-operation.ts'
import { startSequence } from './sequences.ts'

/**
 * Opens the question about these operations, or shows why none of them is possible. Impossible ones are left out, and
 * the question lists them.
 */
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

/** Asks to drain a node by updating its services, as far as that is possible. */
export function askForGracefulDrain(state: State, nodeId: string, name: string): Step {
  return requestChange(state, { kind: 'graceful-drain', nodeId, name })
}

/** Asks about a fault in a machine of a simulation. A harmless fault is injected at once. */
export function askForFault(state: State, fault: Fault): Step {
  return requestChange(state, { kind: 'fault', fault })
}

/** Asks to force a new cluster from one manager of a simulation. */
export function askForNewCluster(state: State, newCluster: NewCluster): Step {
  return requestChange(state, { kind: 'new-cluster', newCluster })
}

/** Reviews a request. Opens a question, runs the change without one, or shows why it is impossible. */
export function requestChange(state: State, request: ChangeRequest): Step {
  const review = reviewRequest(state, request)
  switch (review.kind) {
    case 'refused':
      return stay(notify(state, 'warning', review.reason))
    case 'no-question':
      return execute(state, review.action)
    case 'question':
      return andThen(requestPlan(showQuestion(state, request, review.question)), readForDecision)
    default:
      return assertNever(review)
  }
}

/** A late answer must not take the keys that are meant for something else. */
export const isUserBusy = ({ ui, swarm }: State): boolean =>
  ui.navigation.prompt !== null || swarm.operations.question !== null

/** Replaces the open question. The details stay open if the user was reading them. */
export function replaceQuestion(state: State, request: ChangeRequest): Step {
  const { hasDetails = false, isNoPreselected = false, mayLogIn, form } = state.swarm.operations.question ?? {}
  return andThen(requestChange(decline(state), request), asked => {
    const { question } = asked.swarm.operations
    const replaced =
      question === null
        ? asked
        : withQuestion(asked, { ...question, hasDetails, ...(mayLogIn && { mayLogIn }), ...(form && { form }) })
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

/**
 * The other way to drain the same node: graceful instead of plain, or plain instead of graceful. Null if the request is
 * not the drain of one node.
 */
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

/** Whether the question accepts answers. Earlier keys were typed before it was on the screen. */
export function isArmed({ swarm: { operations }, now }: State): boolean {
  return operations.question === null || now >= operations.question.openedAt + MIN_ANSWER_DELAY_MS
}

export const isTypedInto = ({ rejectedKey }: OpenQuestion): boolean =>
  rejectedKey?.kind === 'typed' || rejectedKey?.kind === 'repeat'

/**
 * Less time than anyone needs to read and answer. Over a slow connection, keys that were typed ahead arrive together.
 */
const MIN_ANSWER_DELAY_MS = 200

/**
 * When the question starts to accept answers or stops waiting for its plan, in milliseconds since 1970. Infinity if
 * neither is pending.
 */
export function questionDueAt(state: State): number {
  const { question } = state.swarm.operations
  const armed = question === null || isArmed(state) ? Number.POSITIVE_INFINITY : question.openedAt + MIN_ANSWER_DELAY_MS
  const heldUntil =
    question?.isConfirmed === true
      ? (waitForRegistryUntil(state, question) ?? waitForSwarmUntil(state, question))
      : null
  return Math.min(armed, planTimeoutAt(state), heldUntil ?? Number.POSITIVE_INFINITY)
}

/**
 * A yes survives a short gap in the readings, such as the change to another manager. The next reading reviews the
 * question again. Returns the end of that wait, in milliseconds since 1970; null if the yes does not wait. A command
 * never waits, because its plan may be outdated afterwards.
 */
function waitForSwarmUntil({ swarm: { polling }, now }: State, { request }: OpenQuestion): number | null {
  if (polling.link.kind === 'live' || !WAITING_REQUESTS.includes(request.kind)) return null
  const until = polling.link.since + MAX_GAP_MS
  return now < until ? until : null
}

const WAITING_REQUESTS: readonly ChangeRequest['kind'][] = [
  'operations',
  'sequence',
  'graceful-drain',
  'stacks',
  'image',
]
const MAX_GAP_MS = 10_000

/**
 * Reviews the open question after each reading. The user has to read it again if the operation became more dangerous,
 * or if someone else changed a target. Other changes only update the text. If the request is no longer possible, the
 * question closes.
 * `running`: our operations before this reading, which may have completed them.
 */
export function refreshQuestion(state: State, running: OperationsState['running']): Step {
  const openQuestion = state.swarm.operations.question
  if (openQuestion === null || state.swarm.reading === null) return stay(state)
  const review = reviewRequest(state, openQuestion.request)
  if (review.kind === 'refused') return stay(refuse(state, review.reason))
  if (review.kind === 'no-question') {
    return stay(
      notifyNotDone(decline(state), 'info', 'The swarm changed and the confirmation was closed. Nothing was done.'),
    )
  }
  const baseQuestion = review.question
  const isSameAction = JSON.stringify(baseQuestion.action) === JSON.stringify(openQuestion.baseQuestion.action)
  const operations = listOperations(baseQuestion.action)
  const specFingerprints = fingerprintSpecs(operations, state.swarm.reading.cluster)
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
  return andThen(
    stay(updateQuestion(state, updated, state.swarm.reading.cluster, { changes, isRead: true })),
    requestPlan,
  )
}

/**
 * Adds the registry's answer to the open question. An earlier yes stays unless there are new risks. The guards are left
 * to the next reading if the swarm does not respond, as for every open question.
 */
export function completeRequest(state: State, request: ImageRequest): Step {
  const { reading, operations } = state.swarm
  if (operations.question === null || reading === null) return stay(state)
  const review = reviewRequest(state, request)
  if (review.kind === 'refused' && findReasonToWait(state, request.operation) === null)
    return stay(refuse(state, review.reason))
  const baseQuestion = review.kind === 'question' ? review.question : askAboutImage(request, reading.cluster)
  const updated = { ...operations.question, request, baseQuestion }
  return requestPlan(updateQuestion(state, updated, reading.cluster, { changes: [], isRead: false }))
}

/**
 * Adds the plan to the question. An earlier yes is executed if the plan shows no new risks; otherwise the question is
 * asked again.
 */
export function onPlanReceived(state: State, requestId: number, plan: Plan): Step {
  const openQuestion = state.swarm.operations.question
  if (!isWaitingForPlan(openQuestion, requestId) || state.swarm.reading === null) return stay(state)
  const planRequest = { ...openQuestion.planRequest, requestId: null, result: { kind: 'plan', plan } as const }
  const isRead = openQuestion.planRequest.result !== null || !isPlanAwaited(state)
  const { cluster } = state.swarm.reading
  return confirmIfDue(updateQuestion(state, { ...openQuestion, planRequest }, cluster, { changes: [], isRead }))
}

/** Leaves the question without a plan. An earlier yes is executed. */
export function onPlanFailed(state: State, requestId: number, text: string): Step {
  const openQuestion = state.swarm.operations.question
  if (!isWaitingForPlan(openQuestion, requestId)) return stay(state)
  const { planRequest } = openQuestion
  const result = planRequest.result ?? { kind: 'failed', text }
  return confirmIfDue(
    withQuestion(state, { ...openQuestion, planRequest: { ...planRequest, requestId: null, result } }),
  )
}

/** Adds an answer of a registry or a node to the open question. An earlier yes stays unless there are new risks. */
export function followInventory(state: State, before: State): Step {
  const { reading, operations, inventory } = state.swarm
  const open = operations.question
  if (open === null || reading === null || inventory === before.swarm.inventory) return stay(state)
  const review = reviewRequest(state, open.request)
  const isRenewed = review.kind === 'question' && open.request.kind === 'command'
  const updated = isRenewed ? { ...open, baseQuestion: review.question } : open
  const isRead = state.now >= open.openedAt + UNREAD_MS
  return confirmIfDue(updateQuestion(state, updated, reading.cluster, { changes: [], isRead }))
}

/** An answer within this time belongs to the first text of the question. */
const UNREAD_MS = 2000

/** Executes a yes that waited for the plan or the swarm, as soon as the wait is over. */
export function confirmIfDue(state: State): Step {
  const openQuestion = state.swarm.operations.question
  if (openQuestion?.isConfirmed !== true || mustWait(state, openQuestion)) return stay(state)
  return isFullReadingAwaited(state) ? readForDecision(state) : confirm(state, openQuestion)
}

const mustWait = (state: State, openQuestion: OpenQuestion): boolean =>
  isLookupAwaited(openQuestion) ||
  isPlanAwaited(state) ||
  waitForRegistryUntil(state, openQuestion) !== null ||
  waitForSwarmUntil(state, openQuestion) !== null

/** `changes`: the news apart from the risks. `isRead`: the user may have read the earlier text. */
type News = { readonly changes: readonly string[]; readonly isRead: boolean }

/** Updates the question. New risks withdraw a yes that was given or selected before. */
function updateQuestion(state: State, updated: OpenQuestion, cluster: Cluster, { changes, isRead }: News): State {
  const question = addPlanResult(state, updated, cluster)
  const added = findNewRisks(updated.question.risks, question.risks)
  const newsCount = changes.length + summariseRisks(added).length
  const { confirmation } = question
  const before = updated.question.confirmation
  const isSameName = confirmation.kind === 'type' && before.kind === 'type' && before.name === confirmation.name
  const isStricter = confirmation.kind !== before.kind
  const next = { ...updated, question, typedName: isSameName ? updated.typedName : '' }
  if (newsCount === 0 && !isStricter) return withQuestion(state, next)
  const texts = newsCount === 0 ? ['running tasks may be stopped or moved'] : changes
  const { isConfirmed, rejectedKey } = updated
  // The first measurement takes the place of its warning, and needs no second line.
  const isMeasurement =
    newsCount === 1 &&
    added[0]?.kind === 'out-of-memory' &&
    updated.question.risks.some(({ kind }) => kind === 'unmeasured')
  const isHighlighted = (isRead && !isMeasurement) || isConfirmed
  return withQuestion(state, {
    ...next,
    selectedAnswer: isHighlighted || isStricter ? 'no' : updated.selectedAnswer,
    isConfirmed: false,
    rejectedKey: isConfirmed && !isTypedInto(updated) ? { kind: 'overtaken', key: 'y' } : rejectedKey,
    newRisks: { at: state.now, risks: added, texts, isHighlighted },
  })
}

/** The question with its plan and the inventory. The confirmation never gets easier. */
function addPlanResult(state: State, open: OpenQuestion, cluster: Cluster): Question {
  const { baseQuestion, planRequest, question } = open
  const planned = explainWithPlan(addRisks(baseQuestion, findRisksOnNodes(state, open)), planRequest, cluster)
  return { ...planned, confirmation: stricterConfirmation(question.confirmation, planned.confirmation) }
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

/** Executes the request, or lets it wait. Guards run again on a full reading, because the swarm may have changed. */
export function confirm(state: State, openQuestion: OpenQuestion): Step {
  if (mustWait(state, openQuestion) || isFullReadingAwaited(state))
    return confirmIfDue(withQuestion(state, { ...openQuestion, isConfirmed: true, rejectedKey: null }))
  const { request, question } = openQuestion
  const review = reviewRequest(state, request)
  if (review.kind === 'refused') return stay(refuse(state, review.reason))
  if (request.kind === 'command') return sendCommand(decline(state), request)
  const usesMarks = request.kind === 'operations' || request.kind === 'image'
  return execute(usesMarks ? clearMarks(decline(state)) : decline(state), question.action)
}

function execute(state: State, action: RequestedAction): Step {
  switch (action.kind) {
    case 'fault':
      return sendFault(state, action)
    case 'new-cluster':
      return sendNewCluster(state, action)
    case 'membership':
      return sendMembership(state, action)
    case 'probes':
      return sendProbes(state, action)
    case 'maintenance':
      return stay(acceptMaintenanceRisks(state, action))
    case 'sequence':
      return startSequence(state, action)
    default:
      return sendOperation(selectWithdrawnNode(state, action), action)
  }
}

/** A command can drain or pause any node. Selecting that node lets one key undo the change. */
function selectWithdrawnNode(state: State, operation: Operation): State {
  const { screen, selection } = currentView(state)
  const isWithdrawn = operation.kind === 'drain' || operation.kind === 'pause'
  return isWithdrawn && screen.kind === 'overview'
    ? withView(state, { selection: { ...selection, nodes: operation.nodeId } })
    : state
}

const refuse = (state: State, reason: string): State => notifyNotDone(decline(state), 'warning', `Not done. ${reason}`)

/** Closes the question without doing anything. */
export function decline(state: State): State {
  return withQuestion(state, null)
}

export function withQuestion(state: State, question: OpenQuestion | null): State {
  return withOperations(state, { question })
}

/** Clears the marks of the panel in focus, because the operation on the marked items has started. */
function clearMarks(state: State): State {
  const { focus, marks } = currentView(state)
  return (marks[focus] ?? []).length === 0 ? state : withView(state, { marks: { ...marks, [focus]: [] } })
}
