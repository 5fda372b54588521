import { textWidth } from '../../basics/cells.ts'
import { memoizeText } from '../../basics/memoize.ts'
import { PAINTED_COLOURS } from '../../text/theme/themes.ts'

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

/**
 * Replaces the terminal's default colours in a line with those of the theme `painted`. Spaces fill the line, because GNU
 * screen erases with the default background.
 */
export function paintBackground(line: string, columns: number): string {
  const spaces = ' '.repeat(Math.max(0, columns - textWidth(line.replace(SEQUENCES, ''))))
  const painted = line.replace(SEQUENCES, sequence => PAINTED_RESETS[sequence] ?? sequence)
  return `${PAINTED_BACKGROUND}${PAINTED_TEXT}${painted}${spaces}\u001b[m`
}

const PAINTED_TEXT = `\u001b[38;5;${PAINTED_COLOURS.text}m`
const PAINTED_BACKGROUND = `\u001b[48;5;${PAINTED_COLOURS.background}m`

/** Ink writes one code in each sequence. */
const PAINTED_RESETS: Readonly<Record<string, string>> = {
  '\u001b[39m': PAINTED_TEXT,
  '\u001b[49m': PAINTED_BACKGROUND,
  '\u001b[0m': `\u001b[0m${PAINTED_BACKGROUND}${PAINTED_TEXT}`,
}

/** The shortest codes that change one style into another. */
export const changeStyle = memoizeText((from: string) =>
  memoizeText((to: string): string => {
    if (to === PLAIN_STYLE) return ''
    const [before, after] = [readAttributes(from), readAttributes(to)]
    const ends = Object.entries(RESETS).filter(([, kinds]) => kinds.some(kind => before.has(kind) && !after.has(kind)))
    for (const kind of ends.flatMap(([, kinds]) => kinds)) before.delete(kind)
    const starts = [...after].filter(([kind, code]) => before.get(kind) !== code)
    const codes = [...ends.map(([code]) => code), ...starts.map(([, code]) => code)].join(';')
    return codes.length < `0;${to}`.length ? codes : `0;${to}`
  }),
)

/** The part of a style that a space shows. The colour and the weight of text show only in inverse and in lines. */
export const styleOfSpace = memoizeText((style: string): string => {
  const attributes = readAttributes(style)
  return ['4', '7', '9'].some(kind => attributes.has(kind)) ? style : (attributes.get('background') ?? PLAIN_STYLE)
})

const SEQUENCES = /\u001b\[[\d;]*m/g
const PIECES = /(?:\u001b\[[\d;]*m)+|[^\u001b]+/g

/** A colour is one of 16, one of 256, or RGB. */
const CODES = /[34]8;5;\d+|[34]8;2;\d+;\d+;\d+|\d+/g

/** The style after these codes. A frame has hundreds of such changes, but few different ones. */
const reduceCodes = memoizeText((codes: string): string => {
  const attributes = readAttributes(codes)
  return [...attributes.keys()]
    .toSorted()
    .map(kind => attributes.get(kind))
    .join(';')
})

/** By attribute, the code that applies after these codes. */
function readAttributes(codes: string): Map<string, string> {
  const attributes = new Map<string, string>()
  for (const code of codes.replaceAll('[m', '[0m').match(CODES) ?? []) {
    const number = Number.parseInt(code, 10)
    if (number === 0) attributes.clear()
    else if (RESETS[number] === undefined) attributes.set(attributeOf(number), code)
    else for (const kind of RESETS[number]) attributes.delete(kind)
  }
  return attributes
}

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
