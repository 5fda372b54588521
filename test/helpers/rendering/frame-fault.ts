import stringWidth from 'string-width'
import { isTerminalTooSmall, type TerminalSize } from '../../../source/dashboard/state/terminal-size.ts'

/**
 * Returns the first error in the layout of a frame; `null` if the frame is correct. The first line is the header and
 * the last one shows the keys. Panels between them are as wide as the screen. Logs in full screen and the help have no
 * header.
 */
export function findFrameFault(lines: readonly string[], { columns, rows }: TerminalSize): string | null {
  const [first = ''] = lines
  if (isTerminalTooSmall({ columns, rows }))
    return first.startsWith('The terminal') ? null : `not too small for: ${first}`
  if (lines.length > rows) return `${lines.length} lines`
  if (!/SIMULATION|^Log of|^[┌┏]. Help: /.test(first)) return `no header in the first line: ${first}`
  // Questions and forms have their keys in their card.
  if (!lines[rows - 1] && !lines.some(line => /┏━ .*[?…] ━|┃ +Enter \w/.test(line))) return 'no keys in the last line'
  const torn = lines.find(line => {
    const width = stringWidth(line)
    return width > columns || (LEFT.test(line) && !(width === columns && RIGHT.test(line)))
  })
  return torn === undefined ? null : `a line does not fit: ${torn}`
}

const LEFT = /^[┌│└┏┃┗]/
const RIGHT = /[┐│┘┓┃┛]$/
