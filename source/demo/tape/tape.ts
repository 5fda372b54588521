import type { ThemeName } from '../../text/theme/themes.ts'
import type { OutputKind } from '../output-files.ts'
import { DEFAULT_PIXEL_SETTINGS, type PixelSettings } from '../pixels/picture-layout.ts'

/**
 * A parsed tape: the script of a demo. The commands are those of VHS tapes, but there is no shell. The dashboard
 * receives all keys.
 * Source: charmbracelet/vhs README.md, parser/parser.go
 */
export type Tape = {
  readonly file: string
  readonly settings: TapeSettings
  /** The files for the whole demo. Screenshots have their own. */
  readonly outputs: readonly TapeOutput[]
  readonly commands: readonly TapeCommand[]
}

export type TapeOutput = { readonly place: TapePlace; readonly file: string; readonly kind: OutputKind }

/** Lines and columns are counted from 1. `file`: can be a tape that the main tape includes with `Source`. */
export type TapePlace = { readonly file: string; readonly line: number; readonly column: number }

export type TapeSettings = PixelSettings & {
  /** The name of a built-in scenario, or the file of a scenario or of a recording to simulate. */
  readonly scenario: string
  /** The place in the tape that chooses the scenario. Null for the default scenario. */
  readonly scenarioPlace: TapePlace | null
  /** The file of a recording to show instead of a scenario. Null if there is none. */
  readonly recording: string | null
  readonly recordingPlace: TapePlace | null
  readonly seed: number
  /** Seconds of the simulation or of the replay per second of the demo. */
  readonly speed: number
  /** The time on the dashboard's clock when the demo begins, milliseconds since 1970. */
  readonly startAt: number
  /** Null: not set. `findTerminalSize` then chooses it. */
  readonly columns: number | null
  readonly rows: number | null
  readonly theme: ThemeName
  /** Seconds of the demo per second of the cast. */
  readonly playbackSpeed: number
  /**
   * The moment that a picture shows where animations are off, from 0 (the start of the demo) to 1 (the end). Null: the
   * end, and for a GIF the start.
   */
  readonly stillFraction: number | null
  readonly showsKeys: boolean
}

/** `press`: keys with the names from the key table. `delayMs`: the time after each key. */
export type TapeCommand = { readonly place: TapePlace } & (
  | { readonly kind: 'press'; readonly keys: readonly string[]; readonly delayMs: number }
  | { readonly kind: 'sleep'; readonly ms: number }
  | { readonly kind: 'wait'; readonly where: 'screen' | 'line'; readonly pattern: RegExp; readonly limitMs: number }
  | { readonly kind: 'hide' | 'show' | 'paste' }
  | { readonly kind: 'copy' | 'caption'; readonly text: string }
  | { readonly kind: 'screenshot'; readonly output: TapeOutput }
)

/** The time that a command takes on the dashboard's clock. That of a `Wait` is unknown, and counts as 0. */
export function measureCommandMs(command: TapeCommand): number {
  if (command.kind === 'press') return command.keys.length * command.delayMs
  return command.kind === 'sleep' ? command.ms : 0
}

/** The start time is fixed, so that a tape has the same result every day. */
export const DEFAULT_TAPE_SETTINGS: TapeSettings = {
  scenario: 'quiet-day',
  scenarioPlace: null,
  recording: null,
  recordingPlace: null,
  seed: 1,
  speed: 1,
  startAt: Date.UTC(2026, 0, 5, 12),
  columns: null,
  rows: null,
  theme: 'safe',
  playbackSpeed: 1,
  stillFraction: null,
  showsKeys: false,
  ...DEFAULT_PIXEL_SETTINGS,
}

/** An error or a notice about a place in a tape. An error also says how to correct it. */
export type TapeMessage = { readonly place: TapePlace; readonly text: string }

/** Returns a line `file:line:column: text` for each of the first messages, and the number of the others. */
export function formatTapeMessages(messages: readonly TapeMessage[]): string {
  const shown = messages.slice(0, MAX_MESSAGES).map(formatTapeMessage)
  const rest = messages.length - shown.length
  return [...shown, ...(rest > 0 ? [`${messages[0]?.place.file}: and ${rest} more`] : [])].join('\n')
}

const MAX_MESSAGES = 10

export const formatTapeMessage = ({ place, text }: TapeMessage): string =>
  `${place.file}:${place.line}:${place.column}: ${text}`
