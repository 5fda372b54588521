/**
 * Makes untrusted text safe for the terminal. Control characters and invisible characters are written out (`␛`, `␊`,
 * `\x9b`, `\u202e`), so that a name or an error from the cluster shows its content and cannot control the terminal.
 * `isAscii` writes out everything outside ASCII too. The function is idempotent.
 */
export function visibleText(text: string, isAscii = false): string {
  if ((isAscii ? PRINTABLE_ASCII : PRINTABLE).test(text)) return text
  const drawn = text.toWellFormed().replace(PICTOGRAPH_VARIANTS, '')
  if (isAscii) return drawn.replace(NOT_ASCII, writeInAscii)
  return drawn
    .replace(THAI_AM, splitAm)
    .replace(LETTER_DIVIDER, '')
    .replace(INVISIBLE, writeInvisible)
    .replace(ISOLATED_JAMO, escapeCharacter)
    .replace(JOINED_LETTERS, '\u200c')
    .replace(ISOLATED_MARK, '◌')
}

/** Spells the symbols of the program's own texts in ASCII, and keeps all other characters. */
export const spellSymbols = (text: string): string =>
  text.replace(NOT_ASCII, symbol => ASCII_SPELLINGS[symbol] ?? symbol)

/** The output of `--json`. */
export const formatJsonOutput = (value: unknown): string => `${visibleJson(JSON.stringify(value, null, 2))}\n`

/**
 * Makes JSON safe for the terminal without changing its meaning: escapes the control characters and invisible
 * characters that JSON allows in strings. JSON itself escapes the other control characters.
 */
export function visibleJson(json: string): string {
  return json.replace(INVISIBLE_IN_JSON, character =>
    Array.from({ length: character.length }, (_, index) => escapeForJson(character.charCodeAt(index))).join(''),
  )
}

const INVISIBLE_IN_JSON = /[\x7f-\x9f\p{Cf}\u2028\u2029]/gu

const escapeForJson = (unit: number): string => `\\u${unit.toString(16).padStart(4, '0')}`

const PRINTABLE_ASCII = /^[\x20-\x7e]*$/

/**
 * The characters outside ASCII that frames consist of: Latin letters, punctuation, arrows, lines, blocks, and Braille
 * for charts. Each is a grapheme of its own and one cell wide. For a character class of a regular expression.
 */
export const NARROW =
  '\\u00a0-\\u00ac\\u00ae-\\u024f\\u2010-\\u2027\\u203a\\u2190-\\u2193\\u221a\\u2260-\\u2265\\u2500-\\u259f\\u25a0\\u25b2\\u25b8\\u25be\\u25c6\\u25cb\\u25cf\\u25d0\\u2605\\u2717\\u2800-\\u28ff'

/** Text that needs neither escapes nor measuring: each character takes one cell. Nearly every text matches. */
export const PRINTABLE = new RegExp(`^[\\x20-\\x7e${NARROW}]*$`)

/**
 * Control characters, line separators and everything without a width: bidi and zero-width characters, tags, soft
 * hyphens. Also characters that would pull their neighbour into their own cell: skin tones without a pictograph,
 * letters that are written before the next one, and more than four marks in a row, which also cover the rows above.
 */
const INVISIBLE =
  /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\p{Emoji_Modifier}\u0d4e\u{111c2}\u{111c3}\u{113d1}\u{1193f}\u{11941}\u{11a84}-\u{11a89}\u{11d46}\u{11f02}]|(?<=\p{Mark}{4})\p{Mark}/gu

/**
 * These only select a variant of a pictograph. Terminals disagree on the width of the variants, but agree on plain
 * pictographs.
 */
const PICTOGRAPH_VARIANTS =
  /(?<=\p{Extended_Pictographic})(?:\u200d|[\ufe0e\ufe0f\p{Emoji_Modifier}])+|[\ufe0e\ufe0f]/gu

/*
 * Terminals give each letter its own cell, also where Unicode combines it with the letter before into one character. A
 * zero-width character separates such letters, so that both are counted.
 */

/** Signs of Indic scripts that join the next letter to the syllable. */
const LINKER = '[\\u094d\\u09cd\\u0acd\\u0b4d\\u0c4d\\u0d4d\\u1039\\u17d2\\u1a60\\u1b44\\u1bab\\ua9c0\\uaaf6]'
const JOINED_LETTERS = new RegExp(`(?<=${LINKER}\\p{Mark}{0,3})(?=\\p{Letter})`, 'gu')
const LETTER_DIVIDER = new RegExp(`(?<=${LINKER}\\p{Mark}{0,3})\\u200c`, 'gu')

/** Thai and Lao vowels that combine a mark and a letter. */
const THAI_AM = /[\u0e33\u0eb3]/g
const splitAm = (vowel: string): string => (vowel === '\u0e33' ? '\u0e4d\u0e32' : '\u0ecd\u0eb2')

/** A mark without a letter would combine with the character before it, such as the border of a panel. */
const ISOLATED_MARK = /(?<=^| )(?=[\p{Mark}\u06de])/gu

/** The parts of Korean syllables. Outside a syllable, a vowel or final is measured as one cell but drawn in none. */
const INITIAL = '[\\u1100-\\u115f\\ua960-\\ua97c]'
const VOWEL = '[\\u1160-\\u11a7\\ud7b0-\\ud7c6]'
const FINAL = '[\\u11a8-\\u11ff\\ud7cb-\\ud7fb]'
const ISOLATED_JAMO = new RegExp(`(?<!${INITIAL})${VOWEL}|(?<!${INITIAL}${VOWEL}|[\\uac00-\\ud7a3])${FINAL}`, 'gu')

const NOT_ASCII = /[^\x20-\x7e]/gu

/** Control characters have pictures from U+2400 on. */
function writeInvisible(character: string): string {
  const code = character.codePointAt(0) ?? 0
  if (code < 0x20) return String.fromCodePoint(0x2400 + code)
  return code === 0x7f ? '␡' : escapeCharacter(character)
}

function escapeCharacter(character: string): string {
  const code = character.codePointAt(0) ?? 0
  const hex = code.toString(16)
  if (code <= 0xff) return `\\x${hex.padStart(2, '0')}`
  return code <= 0xffff ? `\\u${hex.padStart(4, '0')}` : `\\u{${hex}}`
}

function writeInAscii(character: string): string {
  return ASCII_SPELLINGS[character] ?? escapeCharacter(character)
}

/** The characters outside ASCII in the program's own texts. */
const ASCII_SPELLINGS: Readonly<Record<string, string>> = {
  '→': '->',
  '✗': 'x',
  '✓': '+',
  '←': '<-',
  '↑': 'Up',
  '↓': 'Down',
  '≥': '>=',
  '≤': '<=',
  '×': 'x',
  '·': '-',
  '–': '-',
  '—': '-',
  '…': '...',
  '•': '*',
  '▲': '!',
  '“': '"',
  '”': '"',
  '‘': "'",
  '’': "'",
  '\u00a0': ' ',
}
