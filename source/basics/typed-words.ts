import { parseShellEscapes } from './shell-command.ts'

/** `source`: as typed, from the index `start`. `value`: without its quotes. */
type TypedWord = { readonly source: string; readonly start: number; readonly value: string }

/** A quoted text, or a character after a backslash. */
export const QUOTED_PART = /\\.|\$'(?:\\.|[^'\\])*'|'[^']*'|"(?:\\.|[^"\\])*"/gs

const WORD = new RegExp(String.raw`(?:${QUOTED_PART.source}|[^ \t\r\n])+`, 'gs')

/**
 * Splits a typed line at spaces and line breaks. Quotes and backslashes work as in a shell, and nothing is expanded. A
 * quote that is not closed is an ordinary character.
 */
export const findTypedWords = (text: string): readonly TypedWord[] =>
  Array.from(text.matchAll(WORD), ({ 0: source, index: start }) => ({
    source,
    start,
    value: source.replace(QUOTED_PART, unquote),
  }))

export const splitTypedWords = (text: string): string[] => findTypedWords(text.trim()).map(({ value }) => value)

/** `null` if a quote is not closed. */
export const splitQuotedWords = (text: string): string[] | null =>
  findOpenQuote(text) === '' ? splitTypedWords(text) : null

/** The first quote that is not closed; `''` if there is none. */
export const findOpenQuote = (text: string): string => /['"]/.exec(text.replace(QUOTED_PART, ''))?.[0] ?? ''

function unquote(part: string): string {
  if (part.startsWith('\\')) return part.slice(1)
  if (part.startsWith('$')) return parseShellEscapes(part.slice(2, -1))
  return part.startsWith("'") ? part.slice(1, -1) : part.slice(1, -1).replace(/\\(["\\$`])/g, '$1')
}

export const expandHome = (file: string, home = '~'): string => file.replace(/^~(?=\/)/, () => home)
