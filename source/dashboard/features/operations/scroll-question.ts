import { wrapCommand } from '../../../basics/shell-command.ts'
import type { Question } from '../../../operations/questions/question.ts'
import { span } from '../../../text/row.ts'
import { BORDER_COLUMNS } from '../../components/area.ts'
import { cardColumns } from '../../components/card-size.ts'
import type { OpenQuestion } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { bodySize, type TerminalSize } from '../../state/terminal-size.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { pageStep } from '../navigation/page-step.ts'
import { listDetails } from './question-details.ts'
import { questionRemarks } from './question-remarks.ts'

/**
 * The scroll position after a key. Null if the key does not scroll, or if the whole question is visible. `isTyped`: the
 * user is typing a name, so letters do not scroll. A step down from the summary leads to the start of the details.
 */
export function scrollQuestion(state: State, openQuestion: OpenQuestion, key: string, isTyped: boolean): number | null {
  const room = countVisibleRows(state, openQuestion)
  const by = isTyped && !SCROLL_KEYS.has(key) ? null : pageStep(key, Math.max(1, room - 1))
  const maxOffset = Math.max(0, countTextRows(state, openQuestion) - room)
  if (by === null || maxOffset === 0) return null
  if (!openQuestion.hasDetails && Math.abs(by) <= room) return 0
  return Math.min(maxOffset, Math.max(0, Math.min(maxOffset, openQuestion.scrollOffset) + by))
}

/** The keys that scroll while a name is typed. */
const SCROLL_KEYS: ReadonlySet<string> = new Set(['down', 'up', 'pagedown', 'pageup'])

/** The border, two blank lines, the keys, and the line with the scroll position. */
const FIXED_ROWS = 6
/** The border with its padding, and the sign before a consequence. */
const FIXED_COLUMNS = 6
/** The commands of many targets are alike. */
const MAX_COMMANDS = 3

function countVisibleRows(state: State, openQuestion: OpenQuestion): number {
  const { size } = state.ui
  const { question } = openQuestion
  const banner = state.swarm.polling.link.kind === 'live' ? 0 : 1
  const remarks = questionRemarks(openQuestion).reduce(
    (sum, { text }) => sum + countLines(state, text, textColumns(size)),
    0,
  )
  const room =
    bodySize(state.ui.size).rows - banner - FIXED_ROWS - remarks - countInputRows(question, textColumns(size))
  const shown = fitCommands(question.commands, textColumns(size), room)
  const more = question.commands.length > shown.length ? 1 : 0
  const commands = shown.reduce((sum, command) => sum + countCommandLines(command, textColumns(size)), more)
  return Math.max(1, room - commands)
}

/** The rows above the keys: the switches, the obstacle, and the name to type. */
function countInputRows({ switches, obstacle, confirmation }: Question, columns: number): number {
  const name = confirmation.kind !== 'type' ? 0 : fitsNameInRow(confirmation.name, columns) ? 1 : 2
  return name + (switches === undefined ? 0 : 1) + (obstacle === undefined ? 0 : 1)
}

/** Whether `Type "name" to confirm: name` and the caret fit into one row. */
export const fitsNameInRow = (name: string, columns: number): boolean => 2 * countCells(name) + 22 <= columns

/**
 * The first commands that fit. Each is shown whole, because a part of a command is a different command. `rows`:
 * includes the row with the number of hidden commands.
 */
export function fitCommands(commands: readonly string[], columns: number, rows: number): readonly string[] {
  let left = rows
  const end = commands.findIndex((command, index) => {
    left -= countCommandLines(command, columns)
    return index === MAX_COMMANDS || left < (index === commands.length - 1 ? 0 : 1)
  })
  return end < 0 ? commands : commands.slice(0, end)
}

const textColumns = ({ columns }: TerminalSize): number => Math.max(1, cardColumns(columns) - FIXED_COLUMNS)

function countTextRows(state: State, openQuestion: OpenQuestion): number {
  const width = cardColumns(state.ui.size.columns) - BORDER_COLUMNS
  return typesetterOf(state).layOut(listDetails(state, { ...openQuestion, hasDetails: true }, width), width).length
}

/** The rows of a command on the screen. */
const countCommandLines = (command: string, width: number): number =>
  wrapCommand(command, { width, cellsOf: countCells, breaksWords: true }).length

/** Counts two cells for every character outside ASCII, which is the maximum. */
const countCells = (text: string): number => [...text].reduce((sum, letter) => sum + (letter < '\u007f' ? 1 : 2), 0)

const countLines = (state: State, text: string, columns: number): number =>
  typesetterOf(state).wrap([span(text)], columns).length
