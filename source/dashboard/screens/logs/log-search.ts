import QuickLRU from 'quick-lru'
import { runWithTimeout } from '../../../basics/clock.ts'
import { memoize } from '../../../basics/memoize.ts'
import type { LogLine } from '../../../swarm/logs/line.ts'
import { plainText } from '../../components/log/ansi-colours.ts'
import type { LogChunk } from '../../state/log.ts'

/** A parsed search. With a problem it finds nothing. */
export type Search = { readonly pattern: RegExp | null; readonly problem: SearchProblem | null }

/** `summary`: continues a sentence that begins with the search. `text`: the whole sentence. */
export type SearchProblem = { readonly summary: string; readonly text: string }

/** Plain text without regard to case, or a regular expression between slashes. `''` finds nothing. */
export const parseSearch = (text: string): Search => PARSED.getOrInsertComputed(text, parse)

/** A search that timed out in one log can succeed in another. Typing it again retries it. */
export function retrySearch(text: string): void {
  PARSED.delete(text)
}

const PARSED = new QuickLRU<string, Search>({ maxSize: 50 })

function parse(text: string): Search {
  const [, expression] = /^\/(.+)\/$/.exec(text) ?? []
  if (text === '') return { pattern: null, problem: null }
  try {
    const pattern = new RegExp(expression ?? RegExp.escape(text), 'giu')
    if (expression !== undefined) REGULAR_EXPRESSIONS.add(pattern)
    return { pattern, problem: null }
  } catch (error) {
    const reason = error instanceof Error ? error.message.replace(/^Invalid regular expression: \/.*\/\w*: /s, '') : ''
    const summary = 'is not a valid regular expression'
    return { pattern: null, problem: { summary, text: `${text} ${summary}: ${reason}` } }
  }
}

/** Characters of a line that are searched: some lines are whole files. */
const MAX_SEARCHED_LENGTH = 16_384

/** The indexes of the matching lines, in order. Cached for the last searches. */
export function findChunkHits(chunk: LogChunk, pattern: RegExp): readonly number[] {
  const cache = hitsBySearch(chunk)
  const cached = cache.get(pattern)
  if (cached !== undefined) return cached
  const hits = chunk.lines.flatMap((line, index) => (isHit(line, pattern) ? index : []))
  // While the user types, only the last search is drawn.
  if (cache.size >= 2) cache.clear()
  cache.set(pattern, hits)
  return hits
}

/**
 * Runs work that searches for this pattern. An expression such as `.*a.*b` can backtrack in a long line for seconds,
 * and would block all keys. After a timeout this returns `null`, and the search keeps a problem.
 */
export function searchWithTimeout<Result>(pattern: RegExp, work: () => Result): Result | null {
  const finished = REGULAR_EXPRESSIONS.has(pattern) ? runWithTimeout(SEARCH_TIMEOUT_MS, work) : { result: work() }
  if (finished !== null) return finished.result
  for (const [text, search] of PARSED) {
    if (search.pattern === pattern) PARSED.set(text, { pattern: null, problem: createTimeoutProblem(text) })
  }
  return null
}

/** Plain text cannot backtrack and needs no timeout. */
const REGULAR_EXPRESSIONS = new WeakSet<RegExp>()
const SEARCH_TIMEOUT_MS = 1000

function createTimeoutProblem(text: string): SearchProblem {
  const summary = 'takes too long'
  return { summary, text: `${text} ${summary}: use more plain text and fewer * and +` }
}

const hitsBySearch = memoize((_: LogChunk) => new Map<RegExp, readonly number[]>())

function isHit(line: LogLine, pattern: RegExp): boolean {
  pattern.lastIndex = 0
  return pattern.test(plainText(line).slice(0, MAX_SEARCHED_LENGTH))
}
