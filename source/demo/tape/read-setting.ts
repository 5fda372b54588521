import { parseBoolean } from '../../basics/amounts.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { MAX_SPEED, MIN_SPEED } from '../../swarm/api/simulation.ts'
import { THEME_NAMES } from '../../text/theme/themes.ts'
import {
  compileWaitPattern,
  findEntry,
  findWord,
  formatWordSuggestion,
  type LineReader,
  TapeError,
} from './line-reader.ts'
import type { TapePlace, TapeSettings } from './tape.ts'
import { MAX_TAPE_SIZE } from './tape-size.ts'

/**
 * The part of the parser's state that settings change. `settings` applies to the whole demo, the others to the commands
 * after them.
 */
export type SettingsState = {
  settings: TapeSettings
  typingMs: number
  waitMs: number
  waitPattern: RegExp | null
  /** Whether a command was read. After that, settings of the whole demo cannot change. */
  hasCommands: boolean
  readonly placeAt: (column: number) => TapePlace
  /** Reports that a command is skipped, and why. */
  readonly addNotice: (column: number, text: string) => void
  /** Adds a setting to the one notice about all that are ignored. `hint`: what the user can do about it. */
  readonly ignoreSetting: (column: number, name: string, hint?: string) => void
}

/** Reads the name and the value after `Set`. */
export function readSetting(line: LineReader, state: SettingsState): void {
  const column = line.column()
  const name = line.readWord()
  if (name === '') throw new TapeError(column, `Set needs a setting, but found ${line.describeNext()}`)
  const applySetting = findEntry(COMMAND_SETTINGS, name)
  const readChange = findEntry(DEMO_SETTINGS, name)
  const ignored = findWord(name, IGNORED)
  if (applySetting !== undefined) applySetting(line, state)
  else if (ignored !== undefined) {
    readAnyValue(line)
    state.ignoreSetting(
      column,
      ignored,
      ignored === 'FontFamily' ? 'render --font FILE adds missing letters' : undefined,
    )
  } else if (readChange === undefined)
    throw new TapeError(column, `Unknown setting "${name}": ${formatWordSuggestion(name, SETTING_NAMES)}`)
  else if (!state.hasCommands) state.settings = { ...state.settings, ...readChange(line, state) }
  else if (findWord(name, IGNORED_AFTER_START) === undefined)
    throw new TapeError(column, `${name} applies to the whole demo: set it before the first key`)
  else {
    readChange(line, state)
    state.ignoreSetting(column, name, 'set it before the first key')
  }
}

/** VHS ignores these settings after the first key. The other settings of the whole demo are an error there. */
const IGNORED_AFTER_START = [
  'Theme',
  'PlaybackSpeed',
  'LoopOffset',
  'WindowBar',
  'Width',
  'Height',
  'FontSize',
  'Padding',
]

type SettingsChange = Partial<TapeSettings>

/** Settings of the whole demo. */
const DEMO_SETTINGS: Readonly<Record<string, (line: LineReader, state: SettingsState) => SettingsChange>> = {
  Scenario: (line, { settings, placeAt }) => {
    const column = line.column()
    const scenario = line.readTextOrWord('Scenario needs a name or a file, as in Set Scenario lost-leader')
    if (settings.recording !== null) throw new TapeError(column, TWO_SOURCES)
    return { scenario, scenarioPlace: placeAt(column) }
  },
  Recording: (line, { settings, placeAt }) => {
    const column = line.column()
    const recording = line.readTextOrWord('Recording needs a file, as in Set Recording incident.jsonl')
    if (settings.scenarioPlace !== null) throw new TapeError(column, TWO_SOURCES)
    return { recording, recordingPlace: placeAt(column) }
  },
  Seed: line => ({ seed: readNumber(line, 'Seed', { min: 0, max: 2 ** 32 - 1, isWhole: true }) }),
  Speed: line => ({ speed: readNumber(line, 'Speed', { min: MIN_SPEED, max: MAX_SPEED }) }),
  Columns: line => ({ columns: readNumber(line, 'Columns', { min: 20, max: MAX_TAPE_SIZE.columns, isWhole: true }) }),
  Rows: line => ({ rows: readNumber(line, 'Rows', { min: 5, max: MAX_TAPE_SIZE.rows, isWhole: true }) }),
  Width: (line, state) => ({ width: readPixels(line, state, 'Width', { min: 1, max: 8000 }) }),
  Height: (line, state) => ({ height: readPixels(line, state, 'Height', { min: 1, max: 8000 }) }),
  FontSize: (line, state) => ({ fontSize: readPixels(line, state, 'FontSize', { min: 1, max: 1000 }) }),
  Padding: (line, state) => ({ padding: readPixels(line, state, 'Padding', { min: 0, max: 1000 }) }),
  ShowKeys: line => {
    const column = line.column()
    const expected = 'ShowKeys needs true or false, as in Set ShowKeys true'
    const showsKeys = parseBoolean(line.readTextOrWord(expected))
    if (showsKeys === null) throw new TapeError(column, expected)
    return { showsKeys }
  },
  StartTime: line => ({ startAt: readStartTime(line) }),
  Theme: readTheme,
  PlaybackSpeed: line => ({ playbackSpeed: readNumber(line, 'PlaybackSpeed', { min: 0.01, max: 100 }) }),
  LoopOffset: line => {
    const percent = readNumber(line, 'LoopOffset', { min: 0, max: 100 })
    line.consume('%')
    return { stillFraction: percent / 100 }
  },
  WindowBar: line => {
    const column = line.column()
    const text = line.readTextOrWord('WindowBar needs a name, as in Set WindowBar Colorful')
    const name = findWord(text, WINDOW_BARS)
    if (name === undefined)
      throw new TapeError(column, `Unknown window bar "${text}": ${formatWordSuggestion(text, WINDOW_BARS)}`)
    return { hasTitleBar: name !== '' && name !== 'None' }
  },
}

const TWO_SOURCES = 'A demo shows a scenario or a recording, not both: remove one of them'

/** Source: charmbracelet/vhs parser/parser.go (isValidWindowBar); None is ours. */
const WINDOW_BARS = ['', 'None', 'Rings', 'RingsRight', 'Colorful', 'ColorfulRight']

/** Settings of the commands after them. They can change during the demo. */
const COMMAND_SETTINGS: Readonly<Record<string, (line: LineReader, state: SettingsState) => void>> = {
  TypingSpeed: (line, state) => {
    const column = line.column()
    const ms = line.readDurationMs('TypingSpeed needs a time, as in Set TypingSpeed 50ms')
    if (ms > MAX_TYPING_MS) throw new TapeError(column, `${ms / SECOND_MS} s per key is too slow: use a time like 50ms`)
    state.typingMs = ms
  },
  WaitTimeout: (line, state) => {
    state.waitMs = readTimeLimitMs(line, 'WaitTimeout needs a time, as in Set WaitTimeout 30s')
  },
  WaitPattern: (line, state) => {
    const column = line.column()
    const missing = 'WaitPattern needs a pattern, as in Set WaitPattern /live/'
    state.waitPattern = line.isAtPattern()
      ? line.readPattern()
      : compileWaitPattern(line.readTextOrWord(missing), column)
  },
}

const MAX_TYPING_MS = 10_000

/** Reads the time limit of a `Wait`. Zero is an error: nothing could appear in that time. */
export function readTimeLimitMs(line: LineReader, missing: string): number {
  const column = line.column()
  const ms = line.readDurationMs(missing)
  if (ms === 0) throw new TapeError(column, 'The time to wait is 0: use a time like 15s')
  return ms
}

/** Settings of VHS for its shell, its font, its window and its video. */
const IGNORED = [
  'Shell',
  'FontFamily',
  'LetterSpacing',
  'LineHeight',
  'Framerate',
  'Margin',
  'MarginFill',
  'BorderRadius',
  'WindowBarSize',
  'CursorBlink',
]

const SETTING_NAMES = [...Object.keys(DEMO_SETTINGS), ...Object.keys(COMMAND_SETTINGS), ...IGNORED]

/** Returns `''` for a colour without quotes, such as `#674EFF`, which is a comment. */
const readAnyValue = (line: LineReader): string => (line.isAtEnd() ? '' : line.readTextOrWord(''))

/** An invalid value gets a notice instead of an error, because only GIF and PNG need these settings. */
function readPixels(line: LineReader, state: SettingsState, name: string, { min, max }: Range): number | null {
  const column = line.column()
  const pixels = Math.round(Number(/^(\d+(?:\.\d*)?)(?:px)?$/i.exec(readAnyValue(line))?.[1]))
  if (pixels >= min && pixels <= max) return pixels
  state.ignoreSetting(column, name, `use ${min} to ${max} pixels`)
  return null
}

type Range = { readonly min: number; readonly max: number; readonly isWhole?: boolean }

function readNumber(line: LineReader, name: string, { min, max, isWhole = false }: Range): number {
  const column = line.column()
  const value = line.readNumber()
  const expected = `${name} needs ${isWhole ? 'a whole number' : 'a number'} from ${min} to ${max}`
  if (value === null) throw new TapeError(column, `${expected}, but found ${line.describeNext()}`)
  if (value < min || value > max || (isWhole && !Number.isInteger(value))) {
    throw new TapeError(column, `${expected}, not ${value}`)
  }
  return value
}

function readStartTime(line: LineReader): number {
  const column = line.column()
  const expected = 'StartTime needs a time in UTC, as in Set StartTime 2026-01-05T12:00:00Z'
  const text = line.readTextOrWord(expected)
  const at = UTC_TIME.test(text) ? Date.parse(text) : Number.NaN
  // `Date.parse` accepts the 31st of February and returns the 3rd of March.
  if (!(at >= 0) || !new Date(at).toISOString().startsWith(text.slice(0, 10)))
    throw new TapeError(column, `${expected}, not ${JSON.stringify(text)}`)
  return at
}

const UTC_TIME = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}(:\d{2})?Z$/

/** Themes of VHS are ignored. They are names from its own list, or colours as JSON. */
function readTheme(line: LineReader, { ignoreSetting }: SettingsState): SettingsChange {
  const column = line.column()
  const missing = `Theme needs a name: use one of ${THEME_NAMES.join(', ')}`
  const json = line.readBraces()
  const name = json === '' ? line.readTextOrWord(missing) : ''
  const theme = findWord(name, THEME_NAMES)
  if (theme !== undefined) return { theme }
  if (json === '' && name === '') throw new TapeError(column, missing)
  if (json !== '' && !json.endsWith('}'))
    throw new TapeError(column, 'The theme that starts here has no end: close it with }')
  ignoreSetting(column, 'Theme', formatWordSuggestion(name, THEME_NAMES))
  return {}
}
