import type { Consequence } from '../../operations/consequences/consequence.ts'
import type { Question } from '../../operations/questions/question.ts'
import type { Area } from '../drawing/area.ts'
import { Card } from '../drawing/card.tsx'
import { cardTextWidth, paragraph } from '../drawing/card-text.ts'
import { commandRows } from '../drawing/command-rows.ts'
import { cutStart, type Row, rowWidth, span } from '../drawing/row.ts'
import { glyphsOf, KEY, type Look, type Looks, PLAIN, QUIET, STRONG, weightLook } from '../drawing/theme.ts'
import { visibleText } from '../drawing/visible-text.ts'
import { formatKey } from '../state/key-groups.ts'
import type { OpenQuestion } from '../state/operations.ts'
import { canConfirmWithEnter } from './answer-question.ts'
import { findOtherDrain, isTypedInto } from './ask-question.ts'
import { questionRemarks } from './question-remarks.ts'
import { fitCommands, NO_PLAN_PREFIX } from './scroll-question.ts'

type Props = {
  readonly body: Area
  readonly openQuestion: OpenQuestion
  /** Whether the question accepts answers. */
  readonly isArmed: boolean
  /** Whether answers have to wait for the plan. */
  readonly isPlanAwaited: boolean
  readonly looks: Looks
}

/** Shows the consequences of an operation and its docker commands before it runs. */
export function QuestionCard({ body, openQuestion, isArmed, isPlanAwaited, looks }: Props) {
  const { question } = openQuestion
  const width = cardTextWidth(body)
  const remarks = questionRemarks(openQuestion).flatMap(remark => consequenceRows(remark, width, looks))
  const answers = [...switchRows(question), ...remarks, ...answerRows(openQuestion, isArmed, width, looks)]
  const commands = listedCommandRows(question.commands, body.height - FRAME_ROWS - answers.length - 1, width, looks)
  const room = Math.max(1, body.height - FRAME_ROWS - commands.length - answers.length)
  const consequences = question.consequences.flatMap(consequence => consequenceRows(consequence, width, looks))
  const lines = [...consequences, ...planningRows(openQuestion, isPlanAwaited, width, looks)]
  const rows = [[], ...visibleRows(lines, openQuestion.scrollOffset, room), [], ...commands, [], ...answers]
  return <Card body={body} title={question.title} rows={rows} looks={looks} />
}

/** The border and three blank lines. Only the consequences are cut if the card is too small. */
const FRAME_ROWS = 5

/** The commands of many targets are alike, so the first ones are enough. */
function listedCommandRows(commands: readonly string[], room: number, width: number, looks: Looks): readonly Row[] {
  const shown = fitCommands(commands, width, room)
  const left = commands.length - shown.length
  const others = left === 1 ? 'the command' : `all ${commands.length} commands`
  const more = shown.length === 0 ? `make the window taller to see ${others}` : `and ${left} more`
  return [
    ...shown.flatMap(command => commandRows(command, width, looks)),
    ...(left === 0 ? [] : [[span(`  ${more}`, QUIET)]]),
  ]
}

/** The rows from the scroll position, with a note if some of them are hidden. */
function visibleRows(lines: readonly Row[], offset: number, room: number): readonly Row[] {
  if (lines.length <= room) return lines
  const height = Math.max(1, room - 1)
  const first = Math.min(offset, lines.length - height)
  const where = `  lines ${first + 1}-${first + height} of ${lines.length}: arrows, PgUp and PgDn scroll`
  return [...lines.slice(first, first + height), [span(where, STRONG)]].slice(0, room)
}

/** Says that there is no plan yet, or none at all. Without this note, a missing plan would look like a harmless one. */
function planningRows({ planRequest }: OpenQuestion, isAwaited: boolean, width: number, looks: Looks): readonly Row[] {
  if (planRequest === null || planRequest.result?.kind === 'plan') return []
  if (planRequest.result?.kind === 'failed') {
    const text = `${NO_PLAN_PREFIX}${planRequest.result.text}`
    return paragraph(text, width, looks, weightLook('warning'), `${glyphsOf(looks).warning} `)
  }
  const text = isAwaited ? PLANNING : PLANNING_TAKES_LONG
  return paragraph(text, width, looks, QUIET, '  ')
}

const PLANNING = 'Still working out the effects…'
const PLANNING_TAKES_LONG = 'Working out the effects takes long. You can answer without them.'

/** `[x] --prune Ctrl+P`. */
function switchRows({ switches = [] }: Question): readonly Row[] {
  const row = switches.flatMap(({ name, key, isOn }) => [
    span(`  [${isOn ? 'x' : ' '}] ${name} `, isOn ? STRONG : PLAIN),
    span(formatKey(key), KEY),
  ])
  return row.length === 0 ? [] : [row]
}

function consequenceRows({ weight, text, label, remedy }: Consequence, width: number, looks: Looks): readonly Row[] {
  if (label !== undefined) {
    const labelLook = weight === 'danger' ? weightLook(weight) : STRONG
    return paragraph(text, width - label.length, looks, weightLook(weight)).map((row, index) => [
      span(index === 0 ? label : ' '.repeat(label.length), labelLook),
      ...row,
    ])
  }
  const sign = weight === 'info' ? '  ' : `${glyphsOf(looks).warning} `
  const rows = paragraph(text, width, looks, weightLook(weight), sign)
  if (remedy === undefined) return rows
  return [...rows, ...paragraph(remedy.text, width, looks, PLAIN, '  '), ...commandRows(remedy.command, width, looks)]
}

/** Marks the selected answer with pointers, which are visible without colours too. */
function answerRows(openQuestion: OpenQuestion, isArmed: boolean, width: number, looks: Looks): readonly Row[] {
  const { request, question, selectedAnswer, typedName } = openQuestion
  const { confirmation } = question
  if (openQuestion.isConfirmed) {
    return [[span('  Yes, once the effects are known', STRONG), span('   Esc takes it back', QUIET)]]
  }
  if (question.obstacle !== undefined) return [[span(`  ${question.obstacle}`), span('   Esc closes', QUIET)]]
  if (confirmation.kind === 'type') return typedNameRows(confirmation.name, typedName, isArmed, width, looks)
  const { pointer } = glyphsOf(looks)
  return [
    [
      ...button('Yes', selectedAnswer === 'yes', pointer),
      span('   '),
      ...button('No', selectedAnswer === 'no', pointer),
      ...(isArmed ? answerHint(openQuestion, findOtherDrain(request), looks) : [span(READ_FIRST, QUIET)]),
    ],
  ]
}

function answerHint(openQuestion: OpenQuestion, other: ReturnType<typeof findOtherDrain>, looks: Looks): Row {
  const between = ` ${glyphsOf(looks).separator} `
  if (isTypedInto(openQuestion)) return [span(`   press y twice for yes${between}Esc no`, QUIET)]
  const hint = span(`   y yes${between}n no`, QUIET)
  if (other === null || !canConfirmWithEnter(openQuestion)) return [hint]
  const label = other.kind === 'graceful-drain' ? ' graceful drain' : ' plain drain'
  return [hint, span(between, QUIET), span('g', KEY), span(label)]
}

const READ_FIRST = '   read first'

/** The required name and the typed one, in one row if both fit. A long typed name loses its start. */
function typedNameRows(name: string, typed: string, isArmed: boolean, width: number, looks: Looks): readonly Row[] {
  const requestRow: Row = [span('Type "'), span(name, STRONG), span('" to confirm: ')]
  const hint = span(isArmed ? '   Esc cancels' : READ_FIRST, QUIET)
  const fixedWidth = rowWidth([span(glyphsOf(looks).caret), hint], looks)
  const left = width - rowWidth(requestRow, looks) - fixedWidth
  const fitsOneRow = left > rowWidth([span(name)], looks)
  const shown = cutStart(visibleText(typed, looks.isAscii), fitsOneRow ? left : width - fixedWidth, looks)
  const typedRow: Row = [span(shown, KEY), span(glyphsOf(looks).caret, KEY), hint]
  return fitsOneRow ? [[...requestRow, ...typedRow]] : [requestRow, typedRow]
}

function button(name: string, isChosen: boolean, pointer: string): Row {
  const look: Look = isChosen ? { ...KEY, inverse: true } : PLAIN
  return [span(isChosen ? `${pointer} ` : '  ', KEY), span(`[ ${name} ]`, look)]
}
