import { textWidth } from '../basics/cells.ts'
import { convertCommandToAscii, showMaskedValues, wrapCommand } from '../basics/shell-command.ts'
import { visibleText } from '../basics/visible-text.ts'
import { type Row, span } from './row.ts'
import { KEY, type Look, QUIET } from './theme/theme.ts'

/** A printable command after a prompt sign, in rows that can be selected as a block and pasted. */
export function commandRows(command: string, width: number, look: Look = KEY): readonly Row[] {
  const room = width - PROMPT.length
  const lines = wrapCommand(command, { width: room, cellsOf: textWidth, breaksWords: true })
  return lines.map((line, index) => [span((index === 0 ? PROMPT : INDENT) + line, look)])
}

const PROMPT = '$ '
const INDENT = ' '.repeat(PROMPT.length)

/**
 * The first rows that fit. A command is shown whole or not at all: without its second row, `docker node promote a \`
 * promotes one node instead of two.
 */
export function cutRows(rows: readonly Row[], height: number): readonly Row[] {
  if (rows.length <= height) return rows
  const kept = rows.slice(0, Math.max(0, height))
  const end = kept.findLastIndex(row => !row.at(-1)?.text.endsWith('\\')) + 1
  return end === kept.length ? kept : [...kept.slice(0, end), [span(TOO_LONG, QUIET)]]
}

const TOO_LONG = 'make the window taller to see the command'

/** The command in characters that the terminal shows unchanged. Others would be pasted in their visible form. */
export function toPrintableCommand(command: string, isAscii: boolean): string {
  const printable = visibleText(command, isAscii) === command ? command : convertCommandToAscii(command)
  return isAscii ? printable : showMaskedValues(printable)
}

/** `docker service update --force …`: has no target, so pasting it changes nothing. */
export function commandStart(command: string, cutSign: string): string {
  const [start] = /^docker [a-z]+ [a-z]+(?: --[a-z-]+)*(?= )/.exec(command) ?? []
  return [start, cutSign].filter(Boolean).join(' ')
}
