import { assertNever } from '../../../basics/assert-never.ts'
import type { Consequence } from '../../../operations/consequences/consequence.ts'
import { isRed } from '../../../operations/consequences/consequence.ts'
import type { Question } from '../../../operations/questions/question.ts'
import { summariseQuestion } from '../../../operations/questions/summary.ts'
import type { Risk } from '../../../operations/risks/risk.ts'
import { summariseRisks } from '../../../operations/risks/summarise-risks.ts'
import { formatKey } from '../../state/key-groups.ts'
import { isNonLatinKey, LAYOUT_NOTICE } from '../../state/keyboard-layout.ts'
import type { OpenQuestion, RejectedKey } from '../../state/operations.ts'

/** Marks the lines with new risks. The order is: new red lines, other red ones, other new ones, the rest. */
export function markNewRisks(open: OpenQuestion): Question {
  const { question } = open
  const risks = listHighlightedRisks(open)
  if (risks.length === 0) return question
  const mark = (lines: readonly Consequence[]): readonly Consequence[] => {
    const marked = lines.map(line => ({ ...line, isNew: risks.some(risk => describesRisk(line, risk)) }))
    const news = marked.filter(({ isNew }) => isNew)
    return news.length === 0
      ? lines
      : [...new Set([...news.filter(isRed), ...marked.filter(isRed), ...news, ...marked])]
  }
  const summary = summariseQuestion(question)
  return { ...question, consequences: mark(question.consequences), summary: { ...summary, risks: mark(summary.risks) } }
}

const listHighlightedRisks = ({ newRisks, rejectedKey }: OpenQuestion): readonly Risk[] =>
  newRisks?.isHighlighted || rejectedKey?.kind === 'overtaken' ? (newRisks?.risks ?? []) : []

const describesRisk = ({ kind, subjects = [] }: Consequence, risk: Risk): boolean =>
  kind === risk.kind && subjects.some(({ id }) => risk.subjects.some(subject => subject.id === id))

/** Sentences above the answers: the news without a marked line, and why the last key was not an answer. */
export function questionRemarks(open: OpenQuestion): readonly Consequence[] {
  const { rejectedKey, newRisks, question } = open
  const isName = question.confirmation.kind === 'type'
  const news = formatUnmarkedNews(open)
  if (rejectedKey?.kind === 'overtaken') {
    const reason = news === '' ? 'see the note marked NEW' : `this is new: ${news}`
    return [warning(`Not done yet, ${reason}${isName ? '' : '. Press y again to confirm'}`)]
  }
  return [
    ...(newRisks?.isHighlighted && news !== '' ? [warning(`New while you were reading: ${news}`)] : []),
    ...(rejectedKey === null ? [] : [warning(explainRejectedKey(rejectedKey, isName))]),
  ]
}

/** The details may have scrolled past their marked lines, or many red lines may stand before them. */
function formatUnmarkedNews({ newRisks, question, hasDetails, scrollOffset }: OpenQuestion): string {
  if (newRisks === null) return ''
  const areMarksVisible = scrollOffset === 0 && question.consequences.filter(isRed).length <= MAX_RED_LINES_IN_SIGHT
  const details = areMarksVisible ? question.consequences : []
  const lines = hasDetails ? details : summariseQuestion(question).risks
  const unmarked = newRisks.risks.filter(risk => !lines.some(line => describesRisk(line, risk)))
  // Another sentence may follow.
  const [first = '', ...more] = [
    ...newRisks.texts,
    ...summariseRisks(unmarked).map(({ text }) => text.replace(/\.$/, '')),
  ]
  return more.length === 0 ? first : `${first}, and ${more.length} more`
}

/** More red lines, with their remedies, can fill the details of a small terminal. */
const MAX_RED_LINES_IN_SIGHT = 2

const warning = (text: string): Consequence => ({ weight: 'warning', text })

const CAPITAL_ANSWERS: readonly string[] = ['Y', 'N']

function explainRejectedKey({ kind, key }: RejectedKey, isName: boolean): string {
  if (!isName && isNonLatinKey(key)) return LAYOUT_NOTICE
  if (!isName && kind === 'typed' && CAPITAL_ANSWERS.includes(key))
    return 'Is Caps Lock on? Press a small y twice to confirm, or Esc to cancel.'
  const name = formatKey(key)
  switch (kind) {
    case 'early':
      return `${name} came before you could read this. ${isName ? 'Type the name now.' : 'Press it again.'}`
    case 'typed':
      return 'Typed text is ignored. Press y twice to confirm, or Esc to cancel.'
    case 'repeat':
      return 'Press y once more to confirm, or Esc to cancel'
    case 'other':
    case 'overtaken':
      return `${name} isn't an answer. Press y or n.`
    default:
      return assertNever(kind)
  }
}
