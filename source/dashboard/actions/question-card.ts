import { formatCount } from '../../basics/text.ts'
import type { Consequence } from '../../operations/consequences/consequence.ts'
import type { Question } from '../../operations/questions/question.ts'
import { summariseQuestion } from '../../operations/questions/summary.ts'
import type { Area } from '../drawing/area.ts'
import type { Card } from '../drawing/card.ts'
import { cardTextWidth, paragraph } from '../drawing/card-text.ts'
import { commandRows } from '../drawing/command-rows.ts'
import { BORDER_ROWS } from '../drawing/panel.ts'
import { type Row, span } from '../drawing/row.ts'
import { glyphsOf, KEY, type Looks, PLAIN, QUIET, STRONG, weightLook } from '../drawing/theme.ts'
import { formatKey } from '../state/key-groups.ts'
import type { OpenQuestion } from '../state/operations.ts'
import type { State } from '../state/state.ts'
import { isPlanAwaited } from './plan-question.ts'
import { answerRows } from './question-keys.ts'
import { questionRemarks } from './question-remarks.ts'
import { countRiskRows, effectRows, riskRows } from './question-summary.ts'
import { fitCommands, NO_PLAN_PREFIX } from './scroll-question.ts'

/** Shows the effect of an operation, its risks and its docker command before it runs, or all its consequences. */
export function questionCard(state: State, openQuestion: OpenQuestion, body: Area, looks: Looks): Card {
  const { question } = openQuestion
  const width = cardTextWidth(body)
  const remarks = questionRemarks(openQuestion).flatMap(remark => consequenceRows(remark, width, looks))
  const answers = [...switchRows(question), ...remarks, ...answerRows(state, openQuestion, width, looks)]
  const area = { width, height: body.height - BORDER_ROWS - answers.length }
  const planning = planningRows(openQuestion, isPlanAwaited(state), width, looks)
  const rows = openQuestion.hasDetails
    ? detailRows(openQuestion, planning, area, looks)
    : summaryRows(question, planning, area, looks)
  return { title: question.title, rows: [...rows, ...answers] }
}

/** If the area is too small, the risks keep their rows longest. */
function summaryRows(question: Question, planning: readonly Row[], area: Area, looks: Looks): readonly Row[] {
  const { width, height } = area
  const { effects, risks } = summariseQuestion(question)
  const effect = effectRows(effects, width, looks)
  const room = Math.max(2, Math.min(countRiskRows(risks, width, looks), height - effect.length - planning.length - 2))
  const text = [...effect, ...riskRows(risks, width, room, looks), ...planning]
  const [first = '', ...others] = question.commands
  const wanted = Math.max(MAX_COMMAND_ROWS, commandRows(first, width, looks).length + Math.min(1, others.length))
  const left = height - text.length - 1
  const commands = listedCommandRows(question.commands, others.length > 0 ? Math.min(wanted, left) : left, width, looks)
  return [...text, ...commands, []].slice(0, Math.max(0, height))
}

const MAX_COMMAND_ROWS = 3

/** Only the consequences are cut if the area is too small. */
function detailRows(
  { question, scrollOffset }: OpenQuestion,
  planning: readonly Row[],
  { width, height }: Area,
  looks: Looks,
): readonly Row[] {
  const commands = listedCommandRows(question.commands, height - BLANK_ROWS - 1, width, looks)
  const room = Math.max(1, height - BLANK_ROWS - commands.length)
  const consequences = question.consequences.flatMap(consequence => consequenceRows(consequence, width, looks))
  return [[], ...visibleRows([...consequences, ...planning], scrollOffset, room), [], ...commands, []]
}

const BLANK_ROWS = 3

/** The commands of many targets are alike, so the first ones are enough. */
function listedCommandRows(commands: readonly string[], room: number, width: number, looks: Looks): readonly Row[] {
  const shown = fitCommands(commands, width, room)
  const left = commands.length - shown.length
  const others = left === 1 ? 'the command' : `all ${commands.length} commands`
  const more =
    shown.length === 0 ? `make the window taller to see ${others}` : `and ${formatCount(left, 'more command')}`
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
