import { rewordQuestion } from '../../../operations/questions/summary.ts'
import { notify, withNavigation, withQuestion, withView } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { REVEAL_KEY } from '../../state/form.ts'
import { isNonLatinKey, LAYOUT_NOTICE } from '../../state/keyboard-layout.ts'
import type { ChangeRequest, OpenQuestion, RejectedKey } from '../../state/operations.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { readForDecision } from '../connection/polling.ts'
import { isFullReadingAwaited } from '../connection/reading-scope.ts'
import { type EditLine, editLine, insertText } from '../navigation/line-edit.ts'
import { pageStep } from '../navigation/page-step.ts'
import { closeAsImpossible, closeQuestion, findOtherDrain, replaceQuestion } from './ask-question.ts'
import { findEndOfPlanWait, isLookupAwaited, isPlanAwaited } from './plan-question.ts'
import { findEndOfRegistryWait, READ_NODES_KEY } from './question-inventory.ts'
import { reviewRequest } from './review-request.ts'
import { scrollQuestion } from './scroll-question.ts'
import { sendAction } from './send-action.ts'
import { sendCommand } from './send-operation.ts'

/**
 * Handles a key while a question is open. Only a deliberate answer confirms, because a user who has not noticed the
 * question may be typing the next command. Esc always closes the question.
 * `isBatched`: the key arrived together with others. Typed text does that over a slow connection, and so does a paste
 * from a terminal that does not mark pastes.
 */
export function answerQuestion(state: State, key: string, isBatched = false): Step {
  const openQuestion = state.swarm.operations.question
  if (openQuestion === null) return stay(state)
  if (key === 'esc') return stay(returnToForm(cancelQuestion(state, openQuestion), openQuestion))
  if (key === REVEAL_KEY && hasMaskedValues(openQuestion))
    return stay(withQuestion(state, { ...openQuestion, isRevealed: !openQuestion.isRevealed }))
  if (isDetailsKey(openQuestion, key))
    return stay(withQuestion(state, { ...openQuestion, hasDetails: !openQuestion.hasDetails, scrollOffset: 0 }))
  if (key === READ_NODES_KEY) return stay(withQuestion(state, { ...openQuestion, mayLogIn: true }))
  const needsName = openQuestion.question.confirmation.kind === 'type'
  if (!isReadyForAnswer(state))
    return stay(rejectKey(state, openQuestion, needsName || isAnswer(key) ? 'early' : classifyRejectedKey(key), key))
  if (openQuestion.isConfirmed) return stay(pressKeyAfterYes(state, openQuestion, key))
  const otherDrain = key === 'g' ? findOtherDrain(openQuestion.request) : null
  const isText = needsName || isBatched || hasStrayText(openQuestion)
  if (otherDrain !== null && !isText) return replaceQuestion(state, otherDrain)
  const scrolled = scrollQuestion(state, revealQuestion(openQuestion), key, needsName)
  if (scrolled !== null) return stay(withQuestion(state, { ...openQuestion, hasDetails: true, scrollOffset: scrolled }))
  const { obstacle } = openQuestion.question
  if (obstacle !== undefined) {
    if (key === 'n' || key === 'q') return stay(closeQuestion(state))
    return stay(notify(state, 'info', isNonLatinKey(key) ? LAYOUT_NOTICE : `${obstacle}. Esc closes this.`))
  }
  if (needsName) return pressNameKey(state, openQuestion, key)
  return isBatched ? stay(rejectKey(state, openQuestion, 'typed', key)) : pressAnswerKey(state, openQuestion, key)
}

/** Sends the change, or stores the yes for `confirmIfDue`. Before sending, the guards run again on a full reading. */
function confirm(state: State, openQuestion: OpenQuestion): Step {
  if (mustWait(state, openQuestion) || isFullReadingAwaited(state))
    return confirmIfDue(withQuestion(state, { ...openQuestion, isConfirmed: true, rejectedKey: null }))
  const { request, question } = openQuestion
  const review = reviewRequest(state, request)
  if (review.kind === 'refused') return stay(closeAsImpossible(state, review.reason))
  if (request.kind === 'command') return sendCommand(closeQuestion(state), request)
  const usesMarks = request.kind === 'operations' || request.kind === 'image'
  return sendAction(
    usesMarks ? clearMarks(closeQuestion(state)) : closeQuestion(state),
    question.action,
    question.risks,
  )
}

/** Sends the change of a stored yes when its wait is over. Runs after each reading, plan, inventory and tick. */
export function confirmIfDue(state: State): Step {
  const openQuestion = state.swarm.operations.question
  if (openQuestion?.isConfirmed !== true || mustWait(state, openQuestion)) return stay(state)
  return isFullReadingAwaited(state) ? readForDecision(state) : confirm(state, openQuestion)
}

const mustWait = (state: State, openQuestion: OpenQuestion): boolean =>
  isLookupAwaited(openQuestion) ||
  isPlanAwaited(state) ||
  findEndOfRegistryWait(state, openQuestion) !== null ||
  findEndOfSwarmWait(state, openQuestion) !== null

/** A yes waits through a short gap in the readings, such as a change of the manager. `null` if it does not wait. */
function findEndOfSwarmWait({ swarm: { polling }, now }: State, { request }: OpenQuestion): number | null {
  if (polling.link.kind === 'live' || !WAITING_REQUESTS.includes(request.kind)) return null
  const until = polling.link.since + MAX_GAP_MS
  return now < until ? until : null
}

/** A command is not among them, because its plan may be outdated after the gap. */
const WAITING_REQUESTS: readonly ChangeRequest['kind'][] = [
  'operations',
  'sequence',
  'graceful-drain',
  'stacks',
  'image',
]
const MAX_GAP_MS = 10_000

/** When the question starts to accept answers or ends a wait, in milliseconds since 1970; otherwise infinity. */
export function questionDueAt(state: State): number {
  const { question } = state.swarm.operations
  if (question === null) return Number.POSITIVE_INFINITY
  const readyAt = isReadyForAnswer(state) ? null : question.openedAt + MIN_ANSWER_DELAY_MS
  const endOfWait = question.isConfirmed
    ? (findEndOfRegistryWait(state, question) ?? findEndOfSwarmWait(state, question))
    : null
  return Math.min(...[readyAt, findEndOfPlanWait(state), endOfWait].filter(time => time !== null))
}

/** Whether the question accepts answers. Earlier keys were typed before it was on the screen. */
export function isReadyForAnswer({ swarm: { operations }, now }: State): boolean {
  return operations.question === null || now >= operations.question.openedAt + MIN_ANSWER_DELAY_MS
}

/** Too short to read and answer, but long enough for keys that were typed ahead on a slow connection. */
const MIN_ANSWER_DELAY_MS = 200

/** Whether the user has typed text, probably without seeing the question. A yes then needs `y` twice. */
export const hasStrayText = ({ rejectedKey }: OpenQuestion): boolean =>
  rejectedKey?.kind === 'typed' || rejectedKey?.kind === 'repeat'

/** Clears the marks of the panel in focus, because the operation on the marked items has started. */
function clearMarks(state: State): State {
  const { focus, marks } = currentView(state)
  return (marks[focus] ?? []).length === 0 ? state : withView(state, { marks: { ...marks, [focus]: [] } })
}

/** Opens the question's form again. Otherwise the correction that the user types next would run as keys. */
const returnToForm = (state: State, { form }: OpenQuestion): State =>
  form === undefined
    ? state
    : withNavigation(state, { prompt: { kind: 'form', form, text: form.values[form.focus] ?? '' } })

export const hasMaskedValues = ({ question }: OpenQuestion): boolean =>
  question.consequences.some(({ revealed }) => revealed !== undefined)

/** The question with its masked values, if the user has asked for them. */
export function revealQuestion(open: OpenQuestion): OpenQuestion {
  if (open.isRevealed !== true) return open
  return { ...open, question: rewordQuestion(open.question, ({ revealed }) => revealed) }
}

/** `?` shows the details, unless it is the next character of the required name. */
const isDetailsKey = ({ question: { confirmation }, typedName }: OpenQuestion, key: string): boolean =>
  key === '?' && !(confirmation.kind === 'type' && confirmation.name.startsWith(typedName + key))

function pressAnswerKey(state: State, openQuestion: OpenQuestion, key: string): Step {
  const isTyping = hasStrayText(openQuestion)
  const isYesSelected = openQuestion.selectedAnswer === 'yes'
  switch (key) {
    case 'y':
      if (hasJustGotWorse(state, openQuestion))
        return stay(rejectKey(state, { ...openQuestion, selectedAnswer: 'no' }, 'overtaken', key))
      return openQuestion.rejectedKey?.kind === 'typed'
        ? stay(withQuestion(state, { ...openQuestion, rejectedKey: { kind: 'repeat', key } }))
        : confirm(state, openQuestion)
    case 'enter':
      if (isTyping) return stay(rejectKey(state, openQuestion, 'typed', key))
      if (!isYesSelected)
        return stay(returnToForm(notify(closeQuestion(state), 'info', 'Cancelled (No was selected)'), openQuestion))
      return canConfirmWithEnter(openQuestion)
        ? confirm(state, openQuestion)
        : stay(rejectKey(state, openQuestion, 'other', key))
    case 'n':
    case 'q':
      if (isTyping && isWithinText(openQuestion, key)) return stay(rejectKey(state, openQuestion, 'typed', key))
      return stay(closeQuestion(state))
    case 'left':
    case 'right':
    case 'tab':
    case 'shift+tab':
      if (isTyping) return stay(rejectKey(state, openQuestion, 'typed', key))
      return stay(withQuestion(state, { ...openQuestion, selectedAnswer: isYesSelected ? 'no' : 'yes' }))
    default:
      return stay(rejectKey(state, openQuestion, classifyRejectedKey(key), key))
  }
}

/** While a yes waits, `n` and `q` cancel it, as Esc does. Other answers and typed text change nothing. */
function pressKeyAfterYes(state: State, openQuestion: OpenQuestion, key: string): State {
  if ((key === 'n' || key === 'q') && !isWithinText(openQuestion, key)) return cancelQuestion(state, openQuestion)
  return isAnswer(key) ? state : rejectKey(state, openQuestion, classifyRejectedKey(key), key)
}

/** Enter is often pressed by mistake, so it confirms only while the question is as it was when it opened. */
export const canConfirmWithEnter = ({ rejectedKey, newRisks }: OpenQuestion): boolean =>
  newRisks === null && (rejectedKey === null || rejectedKey.kind === 'early')

/** Whether the key follows a different character. The same character twice is an answer, not text. */
const isWithinText = ({ rejectedKey }: OpenQuestion, key: string): boolean =>
  rejectedKey !== null && rejectedKey.key !== key && isCharacter(rejectedKey.key)

const isAnswer = (key: string): boolean => ANSWERS.has(key)
const ANSWERS: ReadonlySet<string> = new Set(['y', 'n', 'q', 'enter', 'tab', 'shift+tab', 'left', 'right'])

/** Keys that scroll are pressed on purpose. Any other character may be the start of a command. */
const classifyRejectedKey = (key: string): RejectedKey['kind'] =>
  pageStep(key, 1) === null && isCharacter(key) ? 'typed' : 'other'

const isCharacter = (key: string): boolean => [...key].length === 1 || key === 'space'

function rejectKey(state: State, openQuestion: OpenQuestion, kind: RejectedKey['kind'], key: string): State {
  return withQuestion(state, {
    ...openQuestion,
    rejectedKey: { kind: hasStrayText(openQuestion) ? 'typed' : kind, key },
  })
}

/** Whether the question became more serious a moment ago: the answer was meant for the earlier text. */
const hasJustGotWorse = ({ now }: State, { newRisks }: OpenQuestion): boolean =>
  newRisks !== null && now < newRisks.at + MIN_TIME_TO_READ_MS

const MIN_TIME_TO_READ_MS = 1000

function cancelQuestion(state: State, { isConfirmed, question }: OpenQuestion): State {
  return isConfirmed ? notify(closeQuestion(state), 'info', `Cancelled: ${question.title}`) : closeQuestion(state)
}

/** Handles a key while the user must type a name. `y`, `n` and `q` are ordinary letters then. */
function pressNameKey(state: State, openQuestion: OpenQuestion, key: string): Step {
  const { confirmation } = openQuestion.question
  const name = confirmation.kind === 'type' ? confirmation.name : ''
  if (key === 'enter')
    return openQuestion.typedName === name
      ? confirm(state, openQuestion)
      : stay(rejectTypedName(state, openQuestion, name))
  const line = editLine(typedLineOf(openQuestion), key)
  return stay(line === null ? state : setTypedName(state, openQuestion, line))
}

function rejectTypedName(state: State, { typedName }: OpenQuestion, name: string): State {
  const cause = typedName === name.toUpperCase() ? ': turn Caps Lock off' : ''
  const wrong = typedName === '' ? '' : `"${typedName}" doesn't match${cause}. `
  return notify(state, 'warning', `${wrong}Type "${name}" to confirm, or press Esc to cancel`)
}

/** Pastes a name. The line break at its end does not confirm. */
export function pasteIntoQuestion(state: State, text: string): State {
  const openQuestion = state.swarm.operations.question
  if (openQuestion === null) return state
  if (openQuestion.question.confirmation.kind !== 'type') {
    return notify(state, 'warning', 'Pasted text is ignored here. Press y or n.')
  }
  if (!isReadyForAnswer(state)) return rejectKey(state, openQuestion, 'early', 'Pasted text')
  return setTypedName(state, openQuestion, insertText(typedLineOf(openQuestion), text.trim()))
}

/** Cuts a long text that was pasted by mistake. */
function setTypedName(state: State, openQuestion: OpenQuestion, { text, caret }: EditLine): State {
  const typedName = text.slice(0, MAX_ANSWER_LENGTH)
  const typedAfterCaret = Math.max(0, typedName.length - caret)
  return withQuestion(state, { ...openQuestion, rejectedKey: null, typedName, typedAfterCaret })
}

export const typedLineOf = ({ typedName, typedAfterCaret = 0 }: OpenQuestion): EditLine => ({
  text: typedName,
  caret: Math.max(0, typedName.length - typedAfterCaret),
})

const MAX_ANSWER_LENGTH = 100
