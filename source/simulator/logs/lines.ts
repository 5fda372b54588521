import { sortFields } from '../../basics/objects.ts'
import { MILLISECOND_NS } from '../../basics/time-units.ts'
import type { Container, LogLoop } from '../state/container.ts'
import type { LogFormat } from '../state/world.ts'

type LogLine = {
  /** In the world's time, in milliseconds. */
  readonly at: number
  /** The part of the time below a millisecond. */
  readonly nanoseconds: number
  readonly isError: boolean
  readonly text: string
}

/** An engine keeps only this number of lines per container. */
const MAX_LINES = 1_000
const ERROR_MARK = '2> '

/**
 * Returns the newest lines from `since` to `until`, oldest first, and at most `limit` lines.
 *
 * Log lines are not stored. Each line and its time are computed from the container and the number of the line, so the
 * last ten lines cost the same after a month as after a minute.
 */
export function readLogLines(
  container: Container,
  { since, until, limit }: { readonly since: number; readonly until: number; readonly limit: number },
): readonly LogLine[] {
  const end = countLines(container, until)
  const begin = Math.max(end - Math.min(MAX_LINES, limit), countLines(container, since - 1), 0)
  return Array.from({ length: Math.max(0, end - begin) }, (_, index) => lineAt(container, begin + index))
}

/** Returns the time of the next line after `after`. `null` if no line will follow, except at the exit. */
export function findNextLineTime(container: Container, after: number): number | null {
  if (container.state !== 'running' || container.startedAt === null || !container.log.isReadable) return null
  const count = countLines(container, after)
  const { firstLines, loop } = container.log
  if (count >= firstLines.length && loop === null) return null
  return lineAt(container, count).at
}

/** Counts the lines up to and including `until`. */
function countLines(container: Container, until: number): number {
  const { startedAt, finishedAt, log } = container
  if (startedAt === null || until < startedAt || !log.isReadable) return 0
  const written = Math.min(until, finishedAt ?? until)
  const regular = countFirstLines(container, written) + countLoopLines(container, written)
  const last = hasLastLines(container) && finishedAt !== null && until >= finishedAt ? log.lastLines.length : 0
  return regular + last
}

function countFirstLines({ startedAt, log }: Container, until: number): number {
  return log.firstLines.filter(({ afterMs }) => (startedAt ?? 0) + afterMs <= until).length
}

function countLoopLines(container: Container, until: number): number {
  const { loop, jitterMs } = container.log
  if (loop === null) return 0
  const rounds = Math.floor((until - (container.startedAt ?? 0) - loop.fromMs + jitterMs) / loop.periodMs) + 1
  let count = Math.max(0, rounds * loop.lines.length)
  while (count > 0 && loopLineTime(container, loop, count - 1) > until) count--
  return count
}

function lineAt(container: Container, index: number): LogLine {
  const { firstLines, loop, lastLines } = container.log
  const startedAt = container.startedAt ?? 0
  const nanoseconds = Math.floor(hashLine(container, index, 1) * MILLISECOND_NS)
  const { finishedAt } = container
  const firstLine = firstLines[index]
  const firstCount = finishedAt === null ? firstLines.length : countFirstLines(container, finishedAt)
  if (firstLine !== undefined && index < firstCount) {
    return { at: startedAt + firstLine.afterMs, nanoseconds: index * 1_000, ...readText(firstLine.text, index) }
  }
  const looped = index - firstCount
  const loopEnd = finishedAt === null ? Number.POSITIVE_INFINITY : countLoopLines(container, finishedAt)
  if (looped < loopEnd && loop !== null) {
    const text = loop.lines[looped % loop.lines.length]?.text ?? ''
    return { at: loopLineTime(container, loop, looped), nanoseconds, ...readText(text, looped) }
  }
  const lastIndex = looped - loopEnd
  return {
    at: finishedAt ?? startedAt,
    nanoseconds: 999_000 + lastIndex,
    ...readText(lastLines[lastIndex] ?? '', lastIndex),
  }
}

function loopLineTime(container: Container, { fromMs, periodMs, lines }: LogLoop, index: number): number {
  const { afterMs = 0 } = lines[index % lines.length] ?? {}
  const jitter = (hashLine(container, index, 0) - 0.5) * container.log.jitterMs
  const roundMs = Math.floor(index / lines.length) * periodMs
  return Math.round((container.startedAt ?? 0) + fromMs + roundMs + afterMs + jitter)
}

/** A container writes its last lines only if it exits by itself, and not if it is killed or stopped. */
function hasLastLines({ plan, finishedAt }: Container): boolean {
  return finishedAt !== null && plan.exitAt === finishedAt
}

function readText(text: string, index: number): Pick<LogLine, 'isError' | 'text'> {
  const isError = text.startsWith(ERROR_MARK)
  return { isError, text: (isError ? text.slice(ERROR_MARK.length) : text).replaceAll('{n}', String(index)) }
}

/** Returns a number from 0 up to 1. It looks random, but is always the same for one line of a container. */
function hashLine({ id }: Container, index: number, salt: number): number {
  let hash = Number.parseInt(id.slice(0, 8), 16) ^ Math.imul(index + 1, 0x9e3779b1) ^ Math.imul(salt + 1, 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 16), 0x21f0aaad)
  hash = Math.imul(hash ^ (hash >>> 15), 0x735a2d97)
  return ((hash ^ (hash >>> 15)) >>> 0) / 0x1_0000_0000
}

const STDOUT = 1
const STDERR = 2
const SYSTEM_ERROR = 3

/** A line with its attributes, which are sent if the client asks for `details`. */
export type LogLineWithDetails = LogLine & { readonly details: Readonly<Record<string, string>> }

/**
 * Encodes lines for the response body, with one frame per line.
 * Source: moby/moby api/server/httputils/write_log_stream.go, pkg/stdcopy/stdcopy.go
 */
export function encodeLogLines(epochMs: number, lines: readonly LogLineWithDetails[], format: LogFormat): Buffer {
  const frames = lines
    .filter(({ isError }) => (isError && !format.isTty ? format.hasStderr : format.hasStdout))
    .map(line => encodeFrame(line.isError ? STDERR : STDOUT, formatLine(epochMs, line, format), format.isTty))
  return Buffer.concat(frames)
}

/** Engines report missing parts of a log within the stream. */
export function encodeLogProblem(problem: string, { isTty }: LogFormat): Buffer {
  return encodeFrame(SYSTEM_ERROR, `Error grabbing logs: ${problem}\n`, isTty)
}

function formatLine(
  epochMs: number,
  { at, nanoseconds, text, details }: LogLineWithDetails,
  format: LogFormat,
): string {
  const iso = new Date(epochMs + at).toISOString()
  const timestamp = `${iso.slice(0, -1)}${String(nanoseconds).padStart(6, '0')}Z `
  const lineBreak = format.isTty ? '\r\n' : '\n'
  return `${format.hasTimestamps ? timestamp : ''}${format.hasDetails ? `${formatDetails(details)} ` : ''}${insertDate(text, epochMs + at)}${lineBreak}`
}

/** Replaces `{date}` by the time in the format of the program `date`. */
function insertDate(text: string, ms: number): string {
  if (!text.includes('{date}')) return text
  const [weekday, day = '', month, year, time] = new Date(ms).toUTCString().replace(',', '').split(' ')
  return text.replaceAll('{date}', `${weekday} ${month} ${day.replace(/^0/, ' ')} ${time} UTC ${year}`)
}

function formatDetails(details: Readonly<Record<string, string>>): string {
  return Object.entries(sortFields(details))
    .map(([key, value]) => `${encodeURIComponent(key)}=${encodeURIComponent(value)}`)
    .join(',')
}

/** Source: moby/moby pkg/stdcopy/stdcopy.go: the stream's number, three zeros and the length in four bytes. */
function encodeFrame(stream: number, text: string, isTty: boolean): Buffer {
  const payload = Buffer.from(text)
  if (isTty) return payload
  const header = Buffer.alloc(8)
  header.writeUInt8(stream, 0)
  header.writeUInt32BE(payload.length, 4)
  return Buffer.concat([header, payload])
}
