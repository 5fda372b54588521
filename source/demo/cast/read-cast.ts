import { formatMemory } from '../../basics/amounts.ts'
import { isLightColour } from '../../basics/luminance.ts'
import { isJsonObject, type JsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { DAY_SECONDS, SECOND_MS } from '../../basics/time-units.ts'
import type { TerminalSize } from '../../dashboard/state/terminal-size.ts'
import { NOT_UTF8 } from '../../files/read-text-file.ts'
import { RenderFailed } from '../render-failed.ts'
import { type CastEvent, isLastOutput } from './cast.ts'

/** A cast whose events can be read once. */
type CastFile = TerminalSize & {
  readonly title: string
  readonly isLight: boolean
  readonly events: AsyncIterable<CastEvent>
}

/**
 * Reads the header of a file in the format asciicast v2 or v3. The events are read on demand. Both throw `RenderFailed`
 * for a damaged or huge file. A last line that is cut off is skipped with a notice: the recorder was killed.
 * Source: https://docs.asciinema.org/manual/asciicast/v2 and /v3
 */
export async function readCast(
  file: string,
  bytes: AsyncIterable<Buffer>,
  addNotice: (text: string) => void,
): Promise<CastFile> {
  const lines = readLines(file, bytes)
  const first = await lines.next()
  if (first.done) throw new RenderFailed(`${file} is empty: ${HOW_TO_RECORD}`)
  const header = await readHeader(file, first.value.text, lines)
  const term = isJsonObject(header.term) ? header.term : {}
  const [columns, rows] = header.version === 3 ? [term.cols, term.rows] : [header.width, header.height]
  const theme = header.version === 3 ? term.theme : header.theme
  const { title, idle_time_limit: limit } = header
  const maxGap = typeof limit === 'number' && limit > 0 ? limit : Number.POSITIVE_INFINITY
  return {
    ...checkSize(`${file}:${first.value.number}`, columns, rows),
    title: typeof title === 'string' ? title.slice(0, MAX_TITLE_LENGTH) : '',
    isLight: isJsonObject(theme) && typeof theme.bg === 'string' && isLightColour(theme.bg),
    events: readEvents(file, lines, { hasIntervals: header.version === 3, maxGap, addNotice }),
  }
}

const HOW_TO_RECORD = 'record a cast with swarmtop --cast demo.cast'
const MAX_TITLE_LENGTH = 500

async function readHeader(file: string, text: string, nextLines: AsyncIterable<Line>): Promise<JsonObject> {
  if (text.includes('\0')) throw new RenderFailed(`${file} ${NOT_UTF8}`)
  const parsed = parseJsonOrNull(text)
  const header = isJsonObject(parsed) ? parsed : {}
  if (header.version === 2 || header.version === 3) return header
  if (header.kind === 'header')
    throw new RenderFailed(
      `${file} is a recording of a swarm: to record a cast of it, run ${formatShellCommand(['swarmtop', 'replay', '--cast', 'demo.cast'], [file])}`,
    )
  if (header.version === 1 || (parsed === null && (await isVersion1(text, nextLines)))) {
    const command = formatShellCommand(['asciinema', 'convert'], [file, 'converted.cast'])
    throw new RenderFailed(`${file} has the format asciicast v1: to convert it with asciinema 3, run ${command}`)
  }
  if (isCount(header.version))
    throw new RenderFailed(`${file} has the format asciicast v${header.version}: convert it to v2 or v3 with asciinema`)
  throw new RenderFailed(`${file} does not begin with the header of asciicast v2 or v3: ${HOW_TO_RECORD}`)
}

/** Asciicast v1 is one JSON object, usually indented. Its version can follow the long list `stdout`. */
async function isVersion1(firstLine: string, nextLines: AsyncIterable<Line>): Promise<boolean> {
  if (!firstLine.trimStart().startsWith('{')) return false
  let start = firstLine
  for await (const { text } of nextLines) {
    start += text
    if (start.length > MAX_VERSION_1_HEADER_LENGTH) break
  }
  return /"stdout"\s*:\s*\[/.test(start)
}

const MAX_VERSION_1_HEADER_LENGTH = 4096

function checkSize(place: string, columns: unknown, rows: unknown): TerminalSize {
  if (!isCount(columns) || !isCount(rows))
    throw new RenderFailed(`${place}: The size of the terminal is missing or damaged: correct this line`)
  if (columns <= MAX_SIZE.columns && rows <= MAX_SIZE.rows) return { columns, rows }
  const limit = `${MAX_SIZE.columns}x${MAX_SIZE.rows}`
  throw new RenderFailed(`${place}: A terminal of ${columns}x${rows} is too large: record one of at most ${limit}`)
}

const isCount = (value: unknown): value is number => Number.isInteger(value) && (value as number) > 0

const MAX_SIZE: TerminalSize = { columns: 500, rows: 200 }

type EventOptions = {
  /** Each time is counted from the event before, not from the start. */
  readonly hasIntervals: boolean
  /** The longest time between two events, in seconds. Players shorten longer ones. */
  readonly maxGap: number
  readonly addNotice: (text: string) => void
}

async function* readEvents(
  file: string,
  lines: AsyncIterable<Line>,
  { hasIntervals, maxGap, addNotice }: EventOptions,
): AsyncGenerator<CastEvent> {
  let [seconds, latest] = [0, 0]
  let hasOutput = false
  for await (const { text, number, hasLineEnd } of lines) {
    if (text.startsWith('#')) continue
    const place = `${file}:${number}`
    const fields = parseJsonOrNull(text)
    if (!isEvent(fields)) {
      if (hasLineEnd) throw new RenderFailed(`${place}: This line is not an event like [1.5, "o", "text"]: remove it`)
      addNotice(`${place}: Skipped the last line, which is cut off`)
      break
    }
    const [time, code, data] = fields
    // Threads of a recorder can write their events slightly out of order.
    seconds += Math.min(hasIntervals ? time : Math.max(0, time - latest), maxGap)
    latest = Math.max(latest, time)
    const event = toEvent(place, Math.round(seconds * SECOND_MS), code, data)
    hasOutput ||= event?.kind === 'output' && event.data !== ''
    if (event !== null) yield event
  }
  if (!hasOutput) throw new RenderFailed(`${file} has no output of a terminal: ${HOW_TO_RECORD}`)
}

function isEvent(fields: unknown): fields is readonly [time: number, code: string, data: unknown] {
  if (!Array.isArray(fields) || fields.length < 3) return false
  const [time, code, data] = fields
  return (
    typeof time === 'number' &&
    time >= 0 &&
    time <= MAX_SECONDS &&
    typeof code === 'string' &&
    (code !== 'o' || typeof data === 'string')
  )
}

const MAX_SECONDS = 366 * DAY_SECONDS

/** Returns null for events that no picture shows. Raw input is one of them: it can contain passwords. */
function toEvent(place: string, at: number, code: string, data: unknown): CastEvent | null {
  const text = typeof data === 'string' ? data : ''
  switch (code) {
    case 'o':
      return { at, kind: 'output', data: isLastOutput(text) ? '' : text }
    case 'r': {
      const [columns, rows] = text.split('x').map(Number)
      return { at, kind: 'resize', ...checkSize(place, columns, rows) }
    }
    case 'k':
      return text.length <= MAX_KEY_LENGTH ? { at, kind: 'key', key: text } : null
    case 't':
      return { at, kind: 'theme', isLight: text === 'light' }
    default:
      return null
  }
}

const MAX_KEY_LENGTH = 20

type Line = { readonly text: string; readonly number: number; readonly hasLineEnd: boolean }

/** Yields the lines that are not blank, without a byte-order mark. */
async function* readLines(file: string, bytes: AsyncIterable<Buffer>): AsyncGenerator<Line> {
  const decoder = new TextDecoder('utf-8', { fatal: true })
  const decode = (chunk: Buffer): string => {
    try {
      return decoder.decode(chunk, { stream: true })
    } catch {
      throw new RenderFailed(`${file} ${NOT_UTF8}`)
    }
  }
  let [rest, number, byteCount] = ['', 0, 0]
  for await (const chunk of bytes) {
    byteCount += chunk.length
    if (byteCount > MAX_FILE_BYTES)
      throw new RenderFailed(`${file} is larger than ${formatMemory(MAX_FILE_BYTES)}: choose its first part with --to`)
    const [first = '', ...others] = decode(chunk).split('\n')
    const texts = [rest + first, ...others]
    rest = texts.pop() ?? ''
    for (const text of texts) {
      number += 1
      if (text.trim() !== '') yield { text, number, hasLineEnd: true }
    }
    if (rest.length > MAX_LINE_LENGTH)
      throw new RenderFailed(
        `${file}:${number + 1}: This line is longer than ${formatMemory(MAX_LINE_LENGTH)}: remove it`,
      )
  }
  if (rest.trim() !== '') yield { text: rest, number: number + 1, hasLineEnd: false }
}

const MAX_FILE_BYTES = 256 * 2 ** 20
/** A frame of the largest terminal, with two colours for each cell, has about half of this. */
const MAX_LINE_LENGTH = 8 * 2 ** 20
