import { findOpenQuote, findTypedWords, splitTypedWords } from '../../basics/typed-words.ts'
import type { Completion, Prompt } from '../state/state.ts'
import { findTypedCommand } from './commands.ts'

/**
 * The file name that the user is typing. `folder`: without quotes; empty or with a final `/`. `start`: the index of the
 * part after it. `quote`: the quote that is still open, or `''`.
 */
type TypedFile = { readonly folder: string; readonly start: number; readonly quote: string }

/** `text`: a command up to the caret. `null` if its last word is not a file. */
export function findTypedFile(text: string): TypedFile | null {
  const typed = findTypedCommand(text)
  if (typed?.command.isFileNext === undefined || typed.argumentAt === null) return null
  // The last quote may be open.
  const last = findTypedWords(text + findOpenQuote(text)).at(-1)
  const wordAt = last !== undefined && last.start + last.source.length >= text.length ? last.start : text.length
  const [option = ''] = /^--[a-z-]+=/.exec(text.slice(wordAt)) ?? []
  const path = text.slice(wordAt + option.length)
  const before = splitTypedWords(text.slice(typed.argumentAt, wordAt) + option.slice(0, -1))
  if (path.startsWith('-') || !typed.command.isFileNext(before)) return null
  const [head = ''] = /^(?:.*\/)?["']?/s.exec(path) ?? []
  const quote = findOpenQuote(head)
  const [folder = ''] = splitTypedWords(head + quote)
  return { folder, start: text.length - path.length + head.length, quote }
}

/** Completes with the names of the folder that Tab has read. As in a shell, hidden files need their dot. */
export function completeFile(text: string, { folder, start, quote }: TypedFile, listed: Prompt['folder']): Completion {
  const typed = text.slice(start)
  const candidates = (listed?.path === folder ? listed.names : [])
    .filter(name => typed !== '' || !name.startsWith('.'))
    .map(name =>
      quote === '' ? name.replace(/[ \\'"]/g, '\\$&') : name.replaceAll(quote, `${quote}\\${quote}${quote}`),
    )
    .map(name => (folder === '' && name.startsWith('-') ? `./${name}` : name))
    .filter(name => name.startsWith(typed))
  return { start, candidates, suffix: candidates[0]?.endsWith('/') ? '' : `${quote} ` }
}
