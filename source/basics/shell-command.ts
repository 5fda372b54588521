/** A word of a command. `maskedAfter`: the visible text before a masked value, such as `db.password=`. */
export type ShellWord = string | { readonly maskedAfter: string }

/**
 * Formats a command for bash in one line, whatever its words contain. `operands`: the names at the end of the command.
 * If one of them begins with `-`, a `--` stands before them.
 */
export function formatShellCommand(words: readonly ShellWord[], operands: readonly string[] = []): string {
  const isOption = operands.some(operand => operand.startsWith('-'))
  return [...words, ...(isOption ? ['--'] : []), ...operands].map(quoteWord).join(' ')
}

/**
 * Formats a command for an unknown login shell, not for the screen. fish reads backslashes inside single quotes, and
 * neither fish nor dash has `$'…'`.
 */
export const formatPortableCommand = (words: readonly string[]): string => words.map(quotePortably).join(' ')

const quotePortably = (word: string): string =>
  /^[\w./-][\w.:@+/=,-]*$/.test(word) ? word : `'${word.replaceAll('\0', '␀').replaceAll(/['\\]/g, "'\\$&'")}'`

/**
 * Folds a script into one line, because some login shells refuse line breaks in quotes. It does not parse the script: give
 * each comment its own line, and break a command only after `&&`, `||` or `|`.
 */
export const foldScript = (script: string): string =>
  script
    .split('\n')
    .map(line => line.trim())
    .filter(line => line !== '' && !line.startsWith('#'))
    .map((line, index, lines) => {
      const endsList = index === lines.length - 1 || lines[index + 1] === ';;'
      return endsList ? line : `${line}${TAKES_NO_SEMICOLON.test(line) ? ' ' : '; '}`
    })
    .join('')

/** A line that ends with an operator, opens a block, or is a pattern of `case`. */
const TAKES_NO_SEMICOLON = /(?:[&|;{]|(?:^|; )(?:then|else|do)|^case .* in|^[^(]*\))$/

/**
 * Replaces a masked value in a command. Bash prints `MASKED: parameter null or not set` and does not start the program
 * until the user has inserted the value.
 */
export const MASKED_VALUE = `"\${MASKED:?}"`

/** A command for readers. Shells refuse the parentheses, so a copy from the screen fails too. */
export const showMaskedValues = (command: string): string => command.replaceAll(MASKED_VALUE, '(•••)')

function quoteWord(word: ShellWord): string {
  if (typeof word === 'string') return quoteForShell(word)
  return `${word.maskedAfter === '' ? '' : quoteForShell(word.maskedAfter)}${MASKED_VALUE}`
}

export function quoteForShell(word: string): string {
  if (/^[\w.:@%+/-][\w.:@%+/=,-]*$/.test(word)) return word
  return isPrintable(word) ? `'${word.replaceAll("'", String.raw`'\''`)}'` : `$'${escapeForShell(word)}'`
}

/** Other characters act on a terminal or cannot be seen. As a constant, the expression would delay the start. */
const isPrintable = (text: string): boolean =>
  /^(?:(?!\p{Default_Ignorable_Code_Point})[ \p{L}\p{M}\p{N}\p{P}\p{S}])*$/u.test(text)

/**
 * Escapes a text to ASCII, for use between `$'` and `'`. Characters are written as bytes, since bash reads `\u` only in
 * some locales. NUL is replaced: bash would end the word there, and the shorter word could be the name of another
 * object.
 */
const escapeForShell = (text: string): string =>
  text
    .toWellFormed()
    .replaceAll('\0', '␀')
    .replace(/[^ -~]|['\\!]/gu, character => ESCAPES[character] ?? escapeBytes(character))

/** Without `\'`: the history of bash 3.2 takes it for the closing quote, and then expands a `!` in a later word. */
const ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\t': '\\t', '\\': '\\\\' }

const escapeBytes = (character: string): string =>
  Array.from(new TextEncoder().encode(character), byte => `\\x${byte.toString(16).padStart(2, '0')}`).join('')

type WrapOptions = {
  readonly width: number
  readonly cellsOf: (text: string) => number
  /** Also breaks words that are longer than a row. Such a word changes if its next row is pasted with an indent. */
  readonly breaksWords: boolean
}

/**
 * Wraps a command into rows that bash joins again. Every row but the last one ends with a `\` in the last column: a
 * terminal can add spaces after it when the user copies a block, and a space after the `\` ends the command.
 */
export function wrapCommand(command: string, { width, cellsOf, breaksWords }: WrapOptions): readonly string[] {
  if (cellsOf(command) <= width) return [command]
  const rows: string[] = []
  let row = ''
  const words = splitWords(command)
  for (const [index, word] of words.entries()) {
    const end = index === words.length - 1 ? '' : ' '
    const room = width - (end === '' ? 0 : SPACE_AND_BACKSLASH_CELLS)
    const text = formatWord(word)
    if (row !== '' && cellsOf(row + text) > room) {
      rows.push(`${row}${' '.repeat(Math.max(0, width - 1 - cellsOf(row)))}\\`)
      row = ''
    }
    const parts = row === '' && breaksWords && cellsOf(text) > room ? breakWord(word, width - 1, cellsOf) : [text]
    const rest = cellsOf(parts.at(-1) ?? '') > room && breaksWords ? '' : (parts.pop() ?? '')
    rows.push(...parts.map(part => `${part}\\`))
    row += rest + end
  }
  return [...rows, row]
}

const SPACE_AND_BACKSLASH_CELLS = 2

/** Reverses `escapeForShell`. Other characters of the text stay as they are. */
export const parseShellEscapes = (text: string): string =>
  text.replace(/((?:\\x[\da-f]{2})+)|\\(.)/gs, (_, bytes: string | undefined, character: string) =>
    bytes === undefined
      ? ({ n: '\n', t: '\t' }[character] ?? character)
      : Buffer.from(bytes.replaceAll('\\x', ''), 'hex').toString('utf8'),
  )

/** Escapes all characters that are not ASCII, for a terminal that can't show them unchanged. */
export const convertCommandToAscii = (command: string): string =>
  splitWords(command)
    .map(word => formatWord(word.flatMap(piece => (/^[ -~]*$/.test(piece.text) ? piece : escapePiece(piece)))))
    .join(' ')

/** A part of a word that is never broken: a character, an escape sequence, or a text between `"`. */
type Piece = { readonly quote: keyof typeof QUOTE_CELLS; readonly text: string }

const QUOTE_CELLS = { '': 0, "'": 2, "$'": 3 } as const

const escapePiece = ({ text }: Piece): readonly Piece[] => splitPieces("$'", escapeForShell(text))

const splitPieces = (quote: Piece['quote'], text: string): readonly Piece[] =>
  (text.match(quote === "$'" ? /\\x..|\\.|./gsu : /\P{M}\p{M}{0,3}|./gsu) ?? ['']).map(part => ({ quote, text: part }))

function splitWords(command: string): readonly (readonly Piece[])[] {
  const words: Piece[][] = [[]]
  for (const [token] of command.matchAll(TOKENS)) {
    if (token.startsWith(' ')) words.push([])
    else words.at(-1)?.push(...parseToken(token))
  }
  return words
}

const TOKENS = / +|'[^']*'|\$'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|\\?\P{M}\p{M}{0,3}|./gsu

function parseToken(token: string): readonly Piece[] {
  if (token.length > 1 && token.endsWith("'")) {
    if (token.startsWith("'")) return splitPieces("'", token.slice(1, -1))
    if (token.startsWith("$'")) return splitPieces("$'", token.slice(2, -1))
  }
  return [{ quote: '', text: token }]
}

function formatWord(word: readonly Piece[]): string {
  let formatted = ''
  let open: Piece['quote'] = ''
  for (const { quote, text } of word) {
    if (quote !== open) formatted += `${open === '' ? '' : "'"}${quote}`
    formatted += text
    open = quote
  }
  return open === '' ? formatted : `${formatted}'`
}

/** Each part but the last one has exactly `width` cells, so that the `\` can follow it in the last column. */
function breakWord(word: readonly Piece[], width: number, cellsOf: WrapOptions['cellsOf']): string[] {
  const parts: string[] = []
  let part: Piece[] = []
  let left = width
  const cost = (piece: Piece): number =>
    cellsOf(piece.text) + (piece.quote === part.at(-1)?.quote ? 0 : QUOTE_CELLS[piece.quote])
  for (const piece of word) {
    if (cost(piece) > left && part.length > 0) {
      // One cell cannot be filled.
      const moved = left === 1 && part.length > 1 ? part.splice(-1) : []
      const text = formatWord(part)
      parts.push(text + fillWithEmptyQuotes(width - cellsOf(text)))
      part = []
      left = width
      for (const movedPiece of moved) {
        left -= cost(movedPiece)
        part.push(movedPiece)
      }
    }
    left -= cost(piece)
    part.push(piece)
  }
  return [...parts, formatWord(part)]
}

/** Fills the given number of cells with empty quotes, which do not change the word. One cell can't be filled. */
const fillWithEmptyQuotes = (cells: number): string =>
  cells < 2 ? '' : cells % 2 === 0 ? "''".repeat(cells / 2) : `$''${"''".repeat((cells - 3) / 2)}`
