import { LIMITS } from '../../basics/limits.ts'
import type { LogSource } from '../../swarm/api/references.ts'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { LogLine, LogOrigin } from '../../swarm/logs/line.ts'
import type { LogSubject } from './screen.ts'

/** The log on the screen. Lines are numbered in order of arrival, and identified by these numbers. */
export type OpenLog = {
  readonly subject: LogSubject
  /** The start time: the `choice` of the key intent `log-since`. */
  readonly since: number
  readonly openedAt: number
  /** Lines of earlier requests are dropped. */
  readonly requestId: number
  readonly host: number
  readonly sources: readonly LogSource[]
  readonly streams: readonly FollowedLogStream[]
  /** Oldest first. A chunk never changes, so results can be cached by it. */
  readonly chunks: readonly LogChunk[]
  readonly lineCount: number
  readonly characterCount: number
  readonly nextLineNumber: number
  /** How many received lines were deleted again. */
  readonly droppedLines: number
  /** How many lines were never stored because too many came at once. */
  readonly skippedLines: number
  /** The tasks that wrote lines, by `logOriginKey`, in order of their first line. */
  readonly writers: ReadonlyMap<string, LogWriter>
  /** The number of the top line on the screen; `null` while the end is followed. */
  readonly topLine: number | null
  /** The `nextLineNumber` at the time when the user stopped following the end. */
  readonly pausedAtLine: number
  /** The number of the line with the selected search hit; `null` if none is selected. */
  readonly currentHit: number | null
  /** Reading has stopped: more lines would displace those on the screen. */
  readonly isFull: boolean
  /** The connection to the host was lost. The streams are opened again when the host answers. */
  readonly isInterrupted: boolean
}

/** Lines that arrived together. */
export type LogChunk = {
  readonly firstLineNumber: number
  readonly lines: readonly LogLine[]
  readonly characterCount: number
}

/** `index`: counts the writers in order of their first line. `name`: `''` until a reading contains the task. */
export type LogWriter = {
  readonly index: number
  readonly origin: LogOrigin
  readonly name: string
  readonly node: string
}

export type FollowedLogStream = {
  readonly source: LogSource
  /** `ended` and `broken` streams are opened again after a while, except that of a task that ended normally. */
  readonly state: 'opening' | 'open' | 'ended' | 'broken'
  /** Why the stream is broken. */
  readonly problem: EngineProblem | null
  /** The engine's message about logs that it could not read; `''` if there is none. */
  readonly missingLogs: string
}

export const logOriginKey = ({ taskId, serviceId, nodeId }: LogOrigin): string => taskId || `${serviceId}@${nodeId}`

/** The limits of a log. Twice as much is kept while the user looks at lines that would be deleted. */
export const MAX_LOG_LINES = LIMITS.streams.logLines

/** Adds lines at the end and deletes the oldest if there are too many. */
export function appendLogLines(log: OpenLog, lines: readonly LogLine[], characterCount: number): OpenLog {
  if (lines.length === 0) return log
  const grown: OpenLog = {
    ...log,
    chunks: appendChunk(log.chunks, { firstLineNumber: log.nextLineNumber, lines, characterCount }),
    lineCount: log.lineCount + lines.length,
    characterCount: log.characterCount + characterCount,
    nextLineNumber: log.nextLineNumber + lines.length,
  }
  return dropOldLines(grown, { lines: MAX_LOG_LINES, characters: LIMITS.streams.logLength })
}

/** Deletes the older half, except lines that the user looks at. */
export const dropOlderHalf = (log: OpenLog): OpenLog =>
  dropOldLines(log, { lines: log.lineCount / 2, characters: log.characterCount / 2 })

/** Whether the log is read from its beginning instead of its end. */
export const isFromBeginning = ({ since }: Pick<OpenLog, 'since'>): boolean => since === 1

function dropOldLines(log: OpenLog, limits: { readonly lines: number; readonly characters: number }): OpenLog {
  if (log.lineCount <= limits.lines && log.characterCount <= limits.characters) return log
  if (isFromBeginning(log)) return { ...log, isFull: true }
  let [dropped, characters, chunks] = [0, 0, 0]
  for (const { firstLineNumber, lines, characterCount } of log.chunks) {
    const isEnough = log.lineCount - dropped <= limits.lines && log.characterCount - characters <= limits.characters
    const isVisible = log.topLine !== null && firstLineNumber + lines.length > log.topLine
    if (isEnough || isVisible || chunks === log.chunks.length - 1) break
    dropped += lines.length
    characters += characterCount
    chunks += 1
  }
  const [lineCount, characterCount] = [log.lineCount - dropped, log.characterCount - characters]
  return {
    ...log,
    chunks: chunks === 0 ? log.chunks : log.chunks.slice(chunks),
    lineCount,
    characterCount,
    droppedLines: log.droppedLines + dropped,
    isFull: log.topLine !== null && (lineCount > 2 * MAX_LOG_LINES || characterCount > 2 * LIMITS.streams.logLength),
  }
}

function appendChunk(chunks: readonly LogChunk[], added: LogChunk): readonly LogChunk[] {
  const last = chunks.at(-1)
  const isSmall = last !== undefined && last.lines.length < MIN_CHUNK_LINES
  const whole = isSmall
    ? {
        firstLineNumber: last.firstLineNumber,
        lines: [...last.lines, ...added.lines],
        characterCount: last.characterCount + added.characterCount,
      }
    : added
  return [...(isSmall ? chunks.slice(0, -1) : chunks), ...splitChunk(whole)]
}

/** Chunks are deleted as a whole, so they must not be large. Each frame checks all chunks, so they must not be many. */
const MIN_CHUNK_LINES = 256
const MAX_CHUNK_LINES = 1024

function splitChunk({ firstLineNumber, lines, characterCount }: LogChunk): readonly LogChunk[] {
  if (lines.length <= MAX_CHUNK_LINES) return [{ firstLineNumber, lines, characterCount }]
  return Array.from({ length: Math.ceil(lines.length / MAX_CHUNK_LINES) }, (_, index) => {
    const part = lines.slice(index * MAX_CHUNK_LINES, (index + 1) * MAX_CHUNK_LINES)
    return {
      firstLineNumber: firstLineNumber + index * MAX_CHUNK_LINES,
      lines: part,
      characterCount: part.reduce((sum, { text }) => sum + text.length, 0),
    }
  })
}

/** Adds new writers. If there are too many, the oldest are deleted. */
export function addLogWriters(log: OpenLog, origins: readonly LogOrigin[]): OpenLog {
  if (origins.length === 0) return log
  const writers = new Map(log.writers)
  for (const origin of origins) {
    const index = ([...writers.values()].at(-1)?.index ?? -1) + 1
    writers.set(logOriginKey(origin), { index, origin, name: '', node: '' })
  }
  const kept = [...writers].slice(-MAX_WRITERS)
  return { ...log, writers: new Map(kept) }
}

const MAX_WRITERS = 2000
