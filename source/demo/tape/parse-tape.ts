import { formatDuration } from '../../basics/durations.ts'
import { HOUR_MS } from '../../basics/time-units.ts'
import { LineReader, TapeError } from './line-reader.ts'
import { type ParserState, readCommand } from './read-command.ts'
import {
  DEFAULT_TAPE_SETTINGS,
  formatTapeMessages,
  measureCommandMs,
  type Tape,
  type TapeCommand,
  type TapeMessage,
  type TapePlace,
} from './tape.ts'

export type ParsedTape =
  /** `notices`: the commands and settings that are ignored, and why. */
  | { readonly ok: true; readonly tape: Tape; readonly notices: readonly TapeMessage[] }
  /** `text`: a line `file:line:column: message` for each error. */
  | { readonly ok: false; readonly text: string }

/** Returns the text of another tape, or a message if the file cannot be read. */
export type ReadTape = (
  file: string,
) => { readonly ok: true; readonly text: string } | { readonly ok: false; readonly text: string }

/**
 * Parses a tape. Continues after an error, to report all of them. `readTape`: reads the tapes that `Source` includes.
 */
export function parseTape(text: string, file: string, readTape: ReadTape): ParsedTape {
  const errors: TapeMessage[] = []
  const notices: TapeMessage[] = []
  const ignored: TapeMessage[] = []
  let here = { file, line: 0 }
  const state: ParserState = {
    settings: DEFAULT_TAPE_SETTINGS,
    typingMs: DEFAULT_TYPING_MS,
    waitMs: DEFAULT_WAIT_MS,
    waitPattern: null,
    hasCommands: false,
    outputs: [],
    commands: [],
    placeAt: column => ({ ...here, column }),
    addNotice: (column, message) => notices.push({ place: { ...here, column }, text: message }),
    ignoreSetting: (column, name, hint) =>
      ignored.push({ place: { ...here, column }, text: hint === undefined ? name : `${name} (${hint})` }),
    includeTape: include,
  }
  parseLines(text, file)
  errors.push(...checkDuration(state.commands))
  if (errors.length > 0) return { ok: false, text: formatTapeMessages(errors) }
  const { settings, outputs, commands } = state
  return { ok: true, tape: { file, settings, outputs, commands }, notices: [...joinIgnored(ignored), ...notices] }

  function parseLines(source: string, sourceFile: string): void {
    const lines = source.split('\n')
    for (let index = 0; index < lines.length; index += 1) {
      here = { file: sourceFile, line: index + 1 }
      let line = lines[index] ?? ''
      if (OPEN_THEME.test(line)) {
        const end = lines.findIndex((later, at) => at > index && later.includes('}'))
        line = lines.slice(index, end === -1 ? lines.length : end + 1).join(' ')
        index = end === -1 ? lines.length : end
      }
      parseLine(new LineReader(line))
    }
  }

  /** Parses all commands of a line. Skips the rest of the line after an error. */
  function parseLine(line: LineReader): void {
    try {
      while (!line.isAtEnd()) readCommand(line, state)
    } catch (error) {
      if (!(error instanceof TapeError)) throw error
      errors.push({ place: { ...here, column: error.column }, text: error.message })
    }
  }

  /** Adds the commands of another tape. As in VHS, its outputs are ignored, and it cannot include a third tape. */
  function include(name: string, place: TapePlace): void {
    if (here.file !== file)
      throw new TapeError(place.column, "A tape that is included with Source can't include another one")
    const included = readTape(name)
    if (!included.ok) throw new TapeError(place.column, included.text)
    const [previous, outputCount] = [here, state.outputs.length]
    parseLines(included.text, name)
    state.outputs.length = outputCount
    here = previous
  }
}

/** Returns an error for the first command that ends after the limit. */
function checkDuration(commands: readonly TapeCommand[]): readonly TapeMessage[] {
  let durationMs = 0
  for (const command of commands) {
    durationMs += measureCommandMs(command)
    if (durationMs > MAX_TAPE_MS) return [{ place: command.place, text: TOO_LONG }]
  }
  return []
}

const MAX_TAPE_MS = 48 * HOUR_MS
const TOO_LONG = `The tape is longer than ${formatDuration(MAX_TAPE_MS)} at this command: shorten it, or use Set Speed for a faster swarm`

/** Returns one notice, at the place of the first setting. */
function joinIgnored(ignored: readonly TapeMessage[]): readonly TapeMessage[] {
  const names = [...new Set(ignored.map(({ text }) => text))].join(', ')
  return ignored.slice(0, 1).map(({ place }) => ({ place, text: `Ignored these settings: ${names}` }))
}

const DEFAULT_TYPING_MS = 50
const DEFAULT_WAIT_MS = 15_000

/** Matches a theme whose colours continue on the next lines. */
const OPEN_THEME = /^\s*Set\s+Theme\s*\{[^}]*$/i
