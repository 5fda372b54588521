import { textWidth } from '../../basics/cells.ts'
import { NARROW } from '../../basics/visible-text.ts'
import { removeFillers } from '../../text/ambiguous-width.ts'

/**
 * Keeps text in its columns on every terminal: the width of an emoji or a combining mark depends on the terminal's
 * Unicode version. After each such character, the output moves the cursor to the intended column and erases the rest of
 * the line. Line wrapping is off meanwhile.
 */
export function pinColumns(output: string, columns: number): string {
  if (!UNKNOWN_WIDTH.test(output)) return output
  let column = 0
  const pinned = output.replace(PIECES, (piece, to: string, command?: string, text?: string) => {
    if (text === undefined) {
      if (command === 'G') column = Number(to || 1) - 1
      else if (command === undefined || command === 'E' || command === 'H') column = 0
      return piece
    }
    column += textWidth(text)
    return UNKNOWN_WIDTH.test(text) && column < columns ? `${text}\u001b[${column + 1}G\u001b[K` : text
  })
  return `\u001b[?7l${removeFillers(pinned)}\u001b[?7h`
}

const KNOWN_WIDTH = ` -~${NARROW}`
const UNKNOWN_WIDTH = new RegExp(`[^\\u0000-\\u001f${KNOWN_WIDTH}]`)

/**
 * A line end, an escape sequence, or text. Characters of unknown width include the character before, which they may
 * combine with.
 */
const PIECES = new RegExp(
  `[\\r\\n]|\\u001b\\[(?<to>[\\d;?]*)(?<command>[A-Za-z])|(?<text>[${KNOWN_WIDTH}]?[^\\u0000-\\u001f${KNOWN_WIDTH}]+|[${KNOWN_WIDTH}]+(?![^\\u0000-\\u001f${KNOWN_WIDTH}]))`,
  'g',
)
