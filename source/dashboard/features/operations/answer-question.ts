import { rewordQuestion } from '../../../operations/questions/summary.ts'
import { notify, withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { REVEAL_KEY } from '../../state/form.ts'
import { isNonLatinKey, LAYOUT_NOTICE } from '../../state/keyboard-layout.ts'
import type { OpenQuestion, RejectedKey } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { type EditLine, editLine, insertText } from '../navigation/line-edit.ts'
import { pageStep } from '../navigation/page-step.ts'
import {
  confirm,
  decline,
  findOtherDrain,
  isArmed,
  isTypedInto,
  replaceQuestion,
  withQuestion,
} from './ask-question.ts'
import { READ_NODES_KEY } from './question-inventory.ts'
import { scrollQuestion } from './scroll-question.ts'

/**
 * Handles a key while a question is open. Only a deliberate answer confirms, because a user who has not noticed the
 * question may be typing the next command. Esc always closes the question.
 * `isTogether`: the key arrived together with others. Typed text does that over a slow connection, and so does a paste
 * from a terminal that does not mark pastes.
 */
export function answerQuestion(state: State, key: string, isTogether = false): Step {
  const openQuestion = state.swarm.operations.question
  if (openQuestion === null) return stay(state)
  if (key === 'esc') return stay(returnToForm(cancelQuestion(state, openQuestion), openQuestion))
  if (key === REVEAL_KEY && hasMaskedValues(openQuestion))
    return stay(withQuestion(state, { ...openQuestion, isRevealed: !openQuestion.isRevealed }))
  if (isDetailsKey(openQuestion, key))
    return stay(withQuestion(state, { ...openQuestion, hasDetails: !openQuestion.hasDetails, scrollOffset: 0 }))
  if (key === READ_NODES_KEY) return stay(withQuestion(state, { ...openQuestion, mayLogIn: true }))
  const isName = openQuestion.question.confirmation.kind === 'type'
  if (!isArmed(state))
    return stay(rejectKey(state, openQuestion, isName || isAnswer(key) ? 'early' : classifyRejectedKey(key), key))
  if (openQuestion.isConfirmed) return stay(pressKeyAfterYes(state, openQuestion, key))
  const otherWay = isName || isTogether || isTypedInto(openQuestion) ? null : findOtherDrain(openQuestion.request)
  if (key === 'g' && otherWay !== null) return replaceQuestion(state, otherWay)
  const scrolled = scrollQuestion(state, revealQuestion(openQuestion), key, isName)
  if (scrolled !== null) return stay(withQuestion(state, { ...openQuestion, hasDetails: true, scrollOffset: scrolled }))
  const { obstacle } = openQuestion.question
  if (obstacle !== undefined) {
    if (key === 'n' || key === 'q') return stay(decline(state))
    return stay(notify(state, 'info', isNonLatinKey(key) ? LAYOUT_NOTICE : `${obstacle}. Esc closes this.`))
  }
  if (isName) return pressNameKey(state, openQuestion, key)
  return isTogether ? stay(rejectKey(state, openQuestion, 'typed', key)) : pressAnswerKey(state, openQuestion, key)
}

/** Without its form, the correction that the user types next would run as keys. */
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

/** `?` is typed only if the required name continues with it. */
const isDetailsKey = ({ question: { confirmation }, typedName }: OpenQuestion, key: string): boolean =>
  key === '?' && !(confirmation.kind === 'type' && confirmation.name.startsWith(typedName + key))

function pressAnswerKey(state: State, openQuestion: OpenQuestion, key: string): Step {
  const isTyping = isTypedInto(openQuestion)
  switch (key) {
    case 'y':
      if (isOvertaken(state, openQuestion))
        return stay(rejectKey(state, { ...openQuestion, selectedAnswer: 'no' }, 'overtaken', key))
      return openQuestion.rejectedKey?.kind === 'typed'
        ? stay(withQuestion(state, { ...openQuestion, rejectedKey: { kind: 'repeat', key } }))
        : confirm(state, openQuestion)
    case 'enter':
      if (isTyping) return stay(rejectKey(state, openQuestion, 'typed', key))
      if (openQuestion.selectedAnswer === 'no')
        return stay(returnToForm(notify(decline(state), 'info', 'Cancelled (No was selected)'), openQuestion))
      return canConfirmWithEnter(openQuestion)
        ? confirm(state, openQuestion)
        : stay(rejectKey(state, openQuestion, 'other', key))
    case 'n':
    case 'q':
      return stay(
        isTyping && isWithinText(openQuestion, key) ? rejectKey(state, openQuestion, 'typed', key) : decline(state),
      )
    case 'left':
    case 'right':
    case 'tab':
    case 'shift+tab':
      return stay(
        isTyping
          ? rejectKey(state, openQuestion, 'typed', key)
          : withQuestion(state, {
              ...openQuestion,
              selectedAnswer: openQuestion.selectedAnswer === 'yes' ? 'no' : 'yes',
            }),
      )
    default:
      return stay(rejectKey(state, openQuestion, classifyRejectedKey(key), key))
  }
}

/**
 * A key after a yes that waits for the plan. A plain no cancels, as Esc does. Other answers and typed text change
 * nothing.
 */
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
    rejectedKey: { kind: isTypedInto(openQuestion) ? 'typed' : kind, key },
  })
}

/** Whether the question became more serious a moment ago: the answer was meant for the earlier text. */
const isOvertaken = ({ now }: State, { newRisks }: OpenQuestion): boolean =>
  newRisks !== null && now < newRisks.at + MIN_TIME_TO_READ_MS

const MIN_TIME_TO_READ_MS = 1000

function cancelQuestion(state: State, { isConfirmed, question }: OpenQuestion): State {
  return isConfirmed ? notify(decline(state), 'info', `Cancelled: ${question.title}`) : decline(state)
}

/** Letters are part of the name, also `y`, `n` and `q`. */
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
  const wrong = typedName === '' ? '' : `"${typedName}" doesn't match. `
  return notify(state, 'warning', `${wrong}Type "${name}" to confirm, or press Esc to cancel`)
}

/** Pastes a name. The line break at its end does not confirm. */
export function pasteIntoQuestion(state: State, text: string): State {
  const openQuestion = state.swarm.operations.question
  if (openQuestion === null) return state
  if (openQuestion.question.confirmation.kind !== 'type') {
    return notify(state, 'warning', 'Pasted text is ignored here. Press y or n.')
  }
  if (!isArmed(state)) return rejectKey(state, openQuestion, 'early', 'Pasted text')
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
