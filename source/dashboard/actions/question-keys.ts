import { formatVerb } from '../../operations/questions/summary.ts'
import { cutStart, joinRows, type Row, rowWidth, span } from '../drawing/row.ts'
import { glyphsOf, KEY, type Looks, QUIET, STRONG } from '../drawing/theme.ts'
import { visibleText } from '../drawing/visible-text.ts'
import type { EditLine } from '../navigation/line-edit.ts'
import type { OpenQuestion } from '../state/operations.ts'
import type { State } from '../state/state.ts'
import { canConfirmWithEnter, typedLineOf } from './answer-question.ts'
import { findOtherDrain, isArmed, isTypedInto } from './ask-question.ts'
import { fitsNameInRow } from './scroll-question.ts'

/** The last rows of a question: the name to type, if there is one, and one row of keys. */
export function answerRows(state: State, openQuestion: OpenQuestion, width: number, looks: Looks): readonly Row[] {
  const { question, isConfirmed, hasDetails } = openQuestion
  const { confirmation, obstacle } = question
  const details = keyRow('?', hasDetails ? 'summary' : 'details')
  if (isConfirmed) {
    const awaited = state.swarm.polling.link.kind === 'live' ? 'the effects are known' : 'the swarm responds'
    return [joinKeys([[span(`Yes, once ${awaited}`, STRONG)], keyRow('Esc', 'takes it back')])]
  }
  if (obstacle !== undefined) return [[span(`  ${obstacle}`)], joinKeys([keyRow('Esc', 'close'), details])]
  const keys = joinKeys(isArmed(state) ? [...answerKeys(openQuestion), details] : [[span('read first', QUIET)]])
  return confirmation.kind === 'type'
    ? [...typedNameRows(confirmation.name, typedLineOf(openQuestion), width, looks), keys]
    : [keys]
}

/** Enter stands beside the answer that it gives. */
function answerKeys(openQuestion: OpenQuestion): readonly Row[] {
  const { request, question, selectedAnswer } = openQuestion
  const verb = formatVerb(question.action)
  if (question.confirmation.kind === 'type') return [keyRow('Enter', verb), keyRow('Esc', 'cancel')]
  if (isTypedInto(openQuestion)) return [keyRow('y twice', verb), keyRow('Esc', 'cancel')]
  const other = findOtherDrain(request)
  return [
    keyRow('y', verb, selectedAnswer === 'yes' && canConfirmWithEnter(openQuestion)),
    keyRow('Esc', 'cancel', selectedAnswer === 'no'),
    ...(other === null ? [] : [keyRow('g', other.kind === 'graceful-drain' ? 'graceful' : 'plain')]),
  ]
}

const keyRow = (key: string, label: string, isDefault = false): Row =>
  isDefault ? [span(`Enter/${key} ${label}`, { ...KEY, inverse: true })] : [span(key, KEY), span(` ${label}`)]

const joinKeys = (keys: readonly Row[]): Row => [span('  '), ...joinRows(keys, span('   '))]

/** The required name and the typed one, in one row if both fit. A long typed name loses its start. */
function typedNameRows(name: string, { text, caret }: EditLine, width: number, looks: Looks): readonly Row[] {
  const request: Row = [span('  Type "'), span(name, STRONG), span('" to confirm: ')]
  const start = fitsNameInRow(name, width - 2) ? request : [span('  ')]
  const before = cutStart(visibleText(text.slice(0, caret), looks.isAscii), width - rowWidth(start, looks) - 1, looks)
  const typedRow: Row = [...start, span(before + glyphsOf(looks).caret + text.slice(caret), KEY)]
  return start === request ? [typedRow] : [request, typedRow]
}
