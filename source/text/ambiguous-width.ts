import stringWidth from 'string-width'

/*
 * Some East Asian terminals give two cells to the characters whose width Unicode calls ambiguous, such as é, ① and all
 * of Cyrillic. Ink always counts one. So a filler stands for the second cell, until the frame is written.
 * Source: https://www.unicode.org/reports/tr11/#Ambiguous
 */

/** A sound mark of Katakana. It takes one cell and joins the character before it, so no cut separates the two. */
const FILLER = '\uff9e'

/** Makes each ambiguous character of a visible text measure two cells. The function is idempotent. */
export const addFillers = (text: string): string =>
  text.replace(WITHOUT_FILLER, character => (isAmbiguous(character) ? character + FILLER : character))

export const removeFillers = (text: string): string =>
  text.replace(WITH_FILLER, (both, character: string) => (isAmbiguous(character) ? character : both))

const WITHOUT_FILLER = new RegExp(`[^ -~](?!${FILLER})`, 'gu')
const WITH_FILLER = new RegExp(`([^ -~])${FILLER}`, 'gu')

const isAmbiguous = (character: string): boolean =>
  stringWidth(character) === 1 && stringWidth(character, { ambiguousIsNarrow: false }) === 2
