import { parseDuration } from '../../basics/durations.ts'
import { suggestWord } from '../../basics/text.ts'
import { HOUR_MS } from '../../basics/time-units.ts'

/**
 * Reads the parts of one line of a tape from left to right. Throws a `TapeError` with the column if a part is invalid.
 */
export class LineReader {
  readonly #text: string
  #at = 0

  constructor(text: string) {
    this.#text = text
  }

  /** The column of the next part, counted from 1. */
  column(): number {
    this.#skipBlanks()
    return this.#at + 1
  }

  /** Whether only blanks or a comment follow. */
  isAtEnd(): boolean {
    this.#skipBlanks()
    return this.#at >= this.#text.length || this.#text[this.#at] === '#'
  }

  /** Reads the next character only if it is this one, and returns whether it was. */
  consume(character: string): boolean {
    this.#skipBlanks()
    if (this.#text[this.#at] !== character) return false
    this.#at += 1
    return true
  }

  /** Reads letters. Returns `''` if there are none. */
  readWord(): string {
    return this.#readMatch(/[A-Za-z]*/y)
  }

  /** Returns the next word without reading it. */
  peekWord(): string {
    const at = this.#at
    const word = this.readWord()
    this.#at = at
    return word
  }

  /** Reads a word of a single character. Returns `''` if the next word is longer. */
  readCharacter(): string {
    return this.#readMatch(/\S(?=\s|$)/uy)
  }

  /** Quotes the next word for an error message. */
  describeNext(): string {
    if (this.isAtEnd()) return 'nothing'
    const rest = /^\S+/.exec(this.#text.slice(this.#at))?.[0] ?? ''
    return JSON.stringify(rest.length > 40 ? `${rest.slice(0, 40)}…` : rest)
  }

  isAtQuote(): boolean {
    this.#skipBlanks()
    return QUOTES.includes(this.#text[this.#at] ?? ' ')
  }

  /** Reads a text in quotes. There are no escapes. `missing`: the error message if there is no such text. */
  readText(missing: string): string {
    if (!this.isAtQuote()) throw new TapeError(this.column(), `${missing}, but found ${this.describeNext()}`)
    return this.#readDelimited(this.#text[this.#at] ?? '', false)
  }

  /** Reads a text in quotes, or a text without quotes up to the next blank. */
  readTextOrWord(missing: string): string {
    if (this.isAtQuote()) return this.readText(missing)
    const word = this.isAtEnd() ? '' : this.#readMatch(/\S+/y)
    if (word === '') throw new TapeError(this.column(), missing)
    return word
  }

  /** Reads a text without quotes that has only letters, digits and the characters of file names. */
  readBareWord(): string {
    return this.isAtEnd() ? '' : this.#readMatch(/[\w.%/-]+/y)
  }

  peekBareWord(): string {
    const at = this.#at
    const word = this.readBareWord()
    this.#at = at
    return word
  }

  /** Reads from a `{` to the next `}`. Returns `''` if there is no `{`. */
  readBraces(): string {
    return this.#readMatch(/\{[^}]*\}?/y)
  }

  isAtPattern(): boolean {
    this.#skipBlanks()
    return this.#text[this.#at] === '/'
  }

  /** Reads a regular expression between slashes. A slash within it is written `\/`. */
  readPattern(): RegExp {
    const column = this.column()
    const source = this.#readDelimited('/', true)
    return compileWaitPattern(source, column)
  }

  /** Reads a number. Returns null if there is none. */
  readNumber(): number | null {
    const column = this.column()
    const digits = this.#readMatch(/\d+(?:\.\d+)?|\.\d+/y)
    if (Number(digits) > Number.MAX_SAFE_INTEGER) throw new TapeError(column, 'This number is too large')
    return digits === '' ? null : Number(digits)
  }

  /**
   * Reads a duration such as `500ms`, `2s` or `1m30s`, and returns it in milliseconds. A number without a unit means
   * seconds.
   */
  readDurationMs(missing: string): number {
    const column = this.column()
    const text = this.#readMatch(/(?:\d+(?:\.\d+)?|\.\d+)(?: (?:ms|s|m)\b|[A-Za-z]+(?:[\d.]+[A-Za-z]+)*)?/y)
    if (text === '') throw new TapeError(column, `${missing}, but found ${this.describeNext()}`)
    const ms = parseDuration(text)
    if (ms === null) throw new TapeError(column, `"${text}" is not a time: use ms, s or m, as in 500ms`)
    if (ms > MAX_DURATION_MS) throw new TapeError(column, 'The time is too long: use one hour at most')
    return ms
  }

  #readDelimited(opening: string, hasEscapes: boolean): string {
    const column = this.column()
    const closing = findEntry(CLOSING_QUOTES, opening) ?? opening
    let end = this.#at + 1
    while (end < this.#text.length && this.#text[end] !== closing) end += hasEscapes && this.#text[end] === '\\' ? 2 : 1
    if (end >= this.#text.length)
      throw new TapeError(column, `The text that starts here has no end: close it with ${closing}`)
    const text = this.#text.slice(this.#at + 1, end)
    this.#at = end + 1
    return text
  }

  #readMatch(pattern: RegExp): string {
    this.#skipBlanks()
    pattern.lastIndex = this.#at
    const found = pattern.exec(this.#text)?.[0] ?? ''
    this.#at += found.length
    return found
  }

  #skipBlanks(): void {
    while (/[\s\u200b\u2060]/.test(this.#text[this.#at] ?? '')) this.#at += 1
  }
}

/** Word processors write curly quotes. */
const QUOTES = '"\'`“‘'
const CLOSING_QUOTES: Readonly<Record<string, string>> = { '“': '”', '‘': '’' }
const MAX_DURATION_MS = HOUR_MS

/**
 * Creates the regular expression of a `Wait` command. `^` and `$` match at each line of the screen. A leading `(?i)`,
 * which Go uses, ignores the letter case.
 */
export function compileWaitPattern(source: string, column: number): RegExp {
  if (source === '') throw new TapeError(column, 'The pattern is empty: write the text to wait for')
  try {
    return source.startsWith('(?i)') ? new RegExp(source.slice(4), 'im') : new RegExp(source, 'm')
  } catch (error) {
    throw new TapeError(column, `Invalid pattern: ${(error as Error).message.replace(/^.*: /, '')}`)
  }
}

/** An error in a line of a tape. `column`: counted from 1. */
export class TapeError extends Error {
  readonly column: number

  constructor(column: number, text: string) {
    super(text)
    this.column = column
  }
}

/** Returns the entry with this name. The letter case is ignored. */
export const findEntry = <T>(table: Readonly<Record<string, T>>, name: string): T | undefined => {
  const key = findWord(name, Object.keys(table))
  return key === undefined ? undefined : table[key]
}

/** Returns the known word that equals this word. The letter case is ignored. */
export const findWord = <Word extends string>(word: string, known: readonly Word[]): Word | undefined =>
  known.find(name => name.toLowerCase() === word.toLowerCase())

/** Returns `did you mean Type?`, or a list of the known words. */
export const formatWordSuggestion = (word: string, known: readonly string[]): string =>
  suggestWord(word, known, `use one of ${known.join(', ')}`)
