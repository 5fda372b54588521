import type { Palette } from '../theme/theme.ts'
import { type Look, styleOf } from '../theme/theme.ts'
import type { Style } from '../theme/themes.ts'
import type { Row } from './row.ts'

/** A visible row with the escape sequences of its looks. */
export const paintRow = (row: Row, palette: Palette): string =>
  row.map(({ text, look }) => paint(addOwnColours(text, look, palette), styleOf(look, palette))).join('')

/** Adds the colours of a log line. Terminals without colours have none. */
const addOwnColours = (text: string, { ownColours }: Look, { depth, isFaded }: Palette): string =>
  ownColours === undefined || depth === 1 || isFaded ? text : `\u001b[${ownColours}m${text}\u001b[0m`

/** A text with the escape sequences that give it this style, and those that end it. */
export function paint(text: string, { colour, bold, dim, inverse }: Style): string {
  let opening = ''
  let closing = ''
  if (colour !== undefined) {
    opening += `\u001b[${colourCode(colour)}m`
    closing += '\u001b[39m'
  }
  if (bold) opening += '\u001b[1m'
  if (dim) opening += '\u001b[2m'
  if (bold || dim) closing += '\u001b[22m'
  if (inverse) {
    opening += '\u001b[7m'
    closing += '\u001b[27m'
  }
  return opening + text + closing
}

/** The first 16 have short codes of their own, which terminals without the others understand. */
function colourCode(colour: number): string {
  if (colour < 8) return String(30 + colour)
  return colour < 16 ? String(90 + colour - 8) : `38;5;${colour}`
}
