import { assertNever } from '../../basics/assert-never.ts'
import { isJsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { TerminalSize } from '../../dashboard/state/terminal-size.ts'
import { createLightCastTheme } from '../picture/palette.ts'

/** A recording of a terminal in the format asciicast v2. Source: asciinema/asciinema doc/asciicast-v2.md */
export type Cast = {
  readonly columns: number
  readonly rows: number
  readonly title: string
  /** The colours are meant for a light background. */
  readonly isLight?: boolean
  /** Oldest first. They can be read more than once. Those of a long cast come from a file. */
  readonly events: Iterable<CastEvent> | AsyncIterable<CastEvent>
  /** Receives the time of each event that is played for a picture. */
  readonly onPlayed?: (at: number) => void
}

/** `at`: milliseconds since the start of the recording. */
export type CastEvent =
  | { readonly at: number; readonly kind: 'output'; readonly data: string }
  | { readonly at: number; readonly kind: 'resize'; readonly columns: number; readonly rows: number }
  /** A position that players can jump to. */
  | { readonly at: number; readonly kind: 'marker'; readonly label: string }
  /** A pressed key, with its name from the key table. The code `k` is swarmtop's own: players ignore unknown codes. */
  | { readonly at: number; readonly kind: 'key'; readonly key: string }
  /** The user has changed to or from the light theme. The code `t` is swarmtop's own too. */
  | { readonly at: number; readonly kind: 'theme'; readonly isLight: boolean }

/** Receives the events of a cast, oldest first. */
export type AddCastEvent = (event: CastEvent) => Promise<void>

/** `startedAt`: milliseconds since 1970; `null` keeps the time out of the file. */
export type CastHeader = Pick<Cast, 'columns' | 'rows' | 'title' | 'isLight'> & { readonly startedAt: number | null }

/**
 * Formats the first line of a cast file, with its line feed. `TERM` is the only environment variable in it. Source:
 * asciinema/asciinema doc/asciicast-v2.md
 */
export function formatCastHeader({ columns, rows, title, isLight, startedAt }: CastHeader): string {
  const header = {
    version: 2,
    width: columns,
    height: rows,
    ...(startedAt === null ? {} : { timestamp: Math.floor(startedAt / SECOND_MS) }),
    title,
    env: { TERM: 'xterm-256color' },
    ...(isLight ? { theme: createLightCastTheme() } : {}),
  }
  return `${JSON.stringify(header)}\n`
}

/** Whether `formatCast` has written the file with this first line. A cast of a real terminal has its time in the header. */
export function isRenderedHeader(line: string): boolean {
  const header = parseJsonOrNull(line)
  return (
    isJsonObject(header) &&
    header.timestamp === undefined &&
    /^swarmtop (?:--simulate|replay) /.test(String(header.title))
  )
}

/** Formats a line after the header: the seconds since the start, the code of the event, and its data. */
export function formatCastEvent(event: CastEvent): string {
  return `${JSON.stringify([event.at / SECOND_MS, getEventCode(event), formatEventData(event)])}\n`
}

/**
 * Creates the last event of a file. After playback in a terminal, it resets the style, shows the cursor, and puts the
 * prompt below the last frame. `rows`: the height of the recorded terminal.
 */
export function createLastEvent(at: number, rows: number): CastEvent {
  return { at, kind: 'output', data: `\u001b[0m\u001b[${rows};1H\r\n\u001b[?25h` }
}

/** Whether this is the output of `createLastEvent`. It scrolls the first row away, so pictures leave it out. */
export const isLastOutput = (data: string): boolean => /^\u001b\[0m\u001b\[\d+;1H\r\n\u001b\[\?25h$/.test(data)

/** Formats a complete cast file, line by line. */
export async function* formatCast(cast: Cast): AsyncGenerator<string> {
  let [at, rows] = [0, cast.rows]
  yield formatCastHeader({ ...cast, startedAt: null })
  for await (const event of cast.events) {
    at = event.at
    if (event.kind === 'resize') rows = event.rows
    yield formatCastEvent(event)
  }
  yield formatCastEvent(createLastEvent(at, rows))
}

/** Returns the time of the last event, and the largest size in which the terminal is visible. */
export async function measureCast(cast: Cast): Promise<TerminalSize & { readonly durationMs: number }> {
  let { columns, rows } = cast
  let durationMs = 0
  for await (const event of cast.events) {
    durationMs = event.at
    if (event.kind !== 'resize') continue
    columns = Math.max(event.columns, event.at === 0 ? 0 : columns)
    rows = Math.max(event.rows, event.at === 0 ? 0 : rows)
  }
  return { columns, rows, durationMs }
}

function getEventCode({ kind }: CastEvent): string {
  switch (kind) {
    case 'output':
      return 'o'
    case 'resize':
      return 'r'
    case 'marker':
      return 'm'
    case 'key':
      return 'k'
    case 'theme':
      return 't'
    default:
      return assertNever(kind)
  }
}

function formatEventData(event: CastEvent): string {
  switch (event.kind) {
    case 'output':
      return event.data
    case 'resize':
      return `${event.columns}x${event.rows}`
    case 'marker':
      return event.label
    case 'key':
      return event.key
    case 'theme':
      return event.isLight ? 'light' : 'dark'
    default:
      return assertNever(event)
  }
}
