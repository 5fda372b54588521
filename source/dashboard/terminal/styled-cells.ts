import { memoizeText } from '../../basics/memoize.ts'

/** Characters that take one cell each, and the codes of each one's style. `PLAIN_STYLE`: no codes. */
export type StyledCells = { readonly text: string; readonly styles: readonly string[] }

export const PLAIN_STYLE = ''

/**
 * The cells of a line in which every character takes one cell. Equal looks have equal styles, whatever the order of
 * their codes.
 */
export function readCells(line: string): StyledCells {
  const text = line.replace(SEQUENCES, '')
  const styles = Array<string>(text.length)
  let [style, column] = [PLAIN_STYLE, 0]
  for (const piece of line.match(PIECES) ?? []) {
    if (piece.startsWith('\u001b')) style = reduceCodes(style + piece)
    else {
      styles.fill(style, column, column + piece.length)
      column += piece.length
    }
  }
  return { text, styles }
}

const SEQUENCES = /\u001b\[[\d;]*m/g
const PIECES = /(?:\u001b\[[\d;]*m)+|[^\u001b]+/g

/** A colour is one of 16, one of 256, or RGB. */
const CODES = /[34]8;5;\d+|[34]8;2;\d+;\d+;\d+|\d+/g

/** The style after these codes. A frame has hundreds of such changes, but few different ones. */
const reduceCodes = memoizeText((codes: string): string => {
  const attributes = new Map<string, string>()
  for (const code of codes.replaceAll('[m', '[0m').match(CODES) ?? []) {
    const number = Number.parseInt(code, 10)
    if (number === 0) attributes.clear()
    else if (RESETS[number] === undefined) attributes.set(attributeOf(number), code)
    else for (const kind of RESETS[number]) attributes.delete(kind)
  }
  return [...attributes.keys()]
    .toSorted()
    .map(kind => attributes.get(kind))
    .join(';')
})

/** By code, the attributes that it resets. Code 22 resets both bold and dim. */
const RESETS: Readonly<Record<number, readonly string[]>> = {
  22: ['1', '2'],
  23: ['3'],
  24: ['4'],
  25: ['5'],
  27: ['7'],
  28: ['8'],
  29: ['9'],
  39: ['text'],
  49: ['background'],
}

/** A later code replaces an earlier one with the same attribute. */
function attributeOf(code: number): string {
  if ((code >= 30 && code <= 38) || (code >= 90 && code <= 97)) return 'text'
  if ((code >= 40 && code <= 48) || (code >= 100 && code <= 107)) return 'background'
  return String(code === 21 ? 4 : code === 6 ? 5 : code)
}
