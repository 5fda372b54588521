import { findLargestPassing } from '../../../basics/sorted-lists.ts'
import type { LogLine } from '../../../swarm/logs/line.ts'
import type { LogChunk, OpenLog } from '../../state/log.ts'
import type { LogOptions } from '../../state/screen.ts'
import { findChunkHits, parseSearch, searchWithTimeout } from './log-search.ts'

/** The lines of a log that are shown. A line is looked up when it is needed. */
export type LogLineList = {
  readonly count: number
  /** The line at an index, with its number. */
  readonly at: (index: number) => NumberedLine | null
  /** The index of the line with this number, or of the next line in the list. `count` if there is none. */
  readonly indexOf: (number: number) => number
}

export type NumberedLine = { readonly number: number; readonly line: LogLine }

/** All lines, or only those that match the search. */
export function filterLogLines(log: OpenLog, { search, showsOnlyHits }: LogOptions): LogLineList {
  return showsOnlyHits && parseSearch(search).pattern !== null
    ? findMatchingLines(log, search)
    : createLineList(log.chunks, null)
}

/** The lines that match the search. Empty without a search. */
export function findMatchingLines(log: OpenLog, search: string): LogLineList {
  const { pattern } = parseSearch(search)
  return (
    (pattern === null ? null : searchWithTimeout(pattern, () => createLineList(log.chunks, pattern))) ??
    createLineList([], null)
  )
}

function createLineList(chunks: readonly LogChunk[], pattern: RegExp | null): LogLineList {
  const parts = chunks.map(chunk => ({ chunk, hits: pattern === null ? null : findChunkHits(chunk, pattern) }))
  const firstIndexes: number[] = []
  let count = 0
  for (const { chunk, hits } of parts) {
    firstIndexes.push(count)
    count += hits?.length ?? chunk.lines.length
  }
  return {
    count,
    at: index => {
      const chunkIndex = findLastIndexUpTo(firstIndexes, index)
      const part = parts[chunkIndex]
      const indexInChunk = index - (firstIndexes[chunkIndex] ?? 0)
      const lineIndex = part?.hits === null ? indexInChunk : part?.hits[indexInChunk]
      const line = lineIndex === undefined ? undefined : part?.chunk.lines[lineIndex]
      return part === undefined || lineIndex === undefined || line === undefined
        ? null
        : { number: part.chunk.firstLineNumber + lineIndex, line }
    },
    indexOf: number => {
      const chunkIndex = findLastIndexUpTo(
        parts.map(({ chunk }) => chunk.firstLineNumber),
        number,
      )
      const part = parts[chunkIndex]
      if (part === undefined) return 0
      const lineIndex = number - part.chunk.firstLineNumber
      const indexInChunk = part.hits === null ? lineIndex : part.hits.filter(hit => hit < lineIndex).length
      return Math.min(
        count,
        (firstIndexes[chunkIndex] ?? 0) + Math.min(indexInChunk, part.hits?.length ?? part.chunk.lines.length),
      )
    },
  }
}

/** The index of the last number that is not above the limit, in an ascending list. -1 if there is none. */
const findLastIndexUpTo = (ascending: readonly number[], limit: number): number =>
  findLargestPassing(ascending.length, count => (ascending[count - 1] ?? 0) <= limit) - 1
