import { findOutputKind, formatOutputKinds, OUTPUT_KINDS, type OutputKind } from '../output-files.ts'
import { findEntry, findWord, formatWordSuggestion, type LineReader, TapeError } from './line-reader.ts'
import { MODIFIERS, readKeyWithModifiers, TAPE_KEYS, UNUSED_KEY_NOTICES } from './read-keys.ts'
import { readSetting, readTimeLimitMs, type SettingsState } from './read-setting.ts'
import type { TapeCommand, TapeOutput, TapePlace } from './tape.ts'

type WithoutPlace<T> = T extends unknown ? Omit<T, 'place'> : never
type NewCommand = WithoutPlace<TapeCommand>

/** The state of the parser: the settings, outputs and commands of all lines so far. */
export type ParserState = SettingsState & {
  readonly outputs: TapeOutput[]
  readonly commands: TapeCommand[]
  /** Adds the commands of another tape. */
  readonly includeTape: (file: string, place: TapePlace) => void
}

/** Reads one command with its arguments and adds it to the parser's state. */
export function readCommand(line: LineReader, state: ParserState): void {
  const column = line.column()
  const name = line.readWord()
  if (name === '') throw new TapeError(column, `Expected a command, but found ${line.describeNext()}`)
  const place = state.placeAt(column)
  const readDirective = findEntry(DIRECTIVES, name)
  if (readDirective !== undefined) {
    readDirective(line, state, place)
    return
  }
  const command = readNewCommand(name, line, state, column)
  state.hasCommands = true
  if (command === null) return
  state.commands.push({ place, ...command } as TapeCommand)
}

/** Returns null for a command that is skipped with a notice. */
function readNewCommand(name: string, line: LineReader, state: ParserState, column: number): NewCommand | null {
  const key = findEntry(TAPE_KEYS, name)
  if (key !== undefined) return readPresses(line, [key], state)
  const modifier = findWord(name, MODIFIERS)
  if (modifier !== undefined) {
    const presses = readPresses(line, readKeyWithModifiers(line, modifier), state)
    if (presses.keys.length > 0) return presses
    state.addNotice(column, `Skipped a key with ${modifier}: the dashboard does not use it`)
    return null
  }
  const unusedKeyNotice = findEntry(UNUSED_KEY_NOTICES, name)
  if (unusedKeyNotice !== undefined) {
    readPresses(line, [], state)
    state.addNotice(column, unusedKeyNotice)
    return null
  }
  const read = findEntry(COMMANDS, name)
  if (read === undefined)
    throw new TapeError(column, `Unknown command "${name}": ${formatWordSuggestion(name, COMMAND_NAMES)}`)
  return read(line, state, column)
}

type ReadNewCommand = (line: LineReader, state: ParserState, column: number) => NewCommand | null

/** The steps of the demo, except for keys. */
const COMMANDS: Readonly<Record<string, ReadNewCommand>> = {
  Type: (line, state) => {
    const delayMs = readDelay(line) ?? state.typingMs
    return { kind: 'press', keys: Array.from(readTexts(line, 'Type'), keyOf), delayMs }
  },
  Sleep: line => ({ kind: 'sleep', ms: line.readDurationMs('Sleep needs a time, as in Sleep 500ms') }),
  Wait: readWait,
  Hide: () => ({ kind: 'hide' }),
  Show: () => ({ kind: 'show' }),
  Copy: line => ({ kind: 'copy', text: readTexts(line, 'Copy') }),
  Caption: line => ({ kind: 'caption', text: readTexts(line, 'Caption') }),
  Paste: () => ({ kind: 'paste' }),
  Screenshot: (line, state) => {
    const output = readOutput(line, 'Screenshot', state, SCREENSHOT_KINDS)
    return output === null ? null : { kind: 'screenshot', output }
  },
}

/** Commands that the parser carries out itself. They are not steps of the demo. */
const DIRECTIVES: Readonly<Record<string, (line: LineReader, state: ParserState, place: TapePlace) => void>> = {
  Set: readSetting,
  Output: (line, state) => {
    const output = readOutput(line, 'Output', state, OUTPUT_KINDS)
    if (output !== null) state.outputs.push(output)
  },
  Source: (line, { includeTape }, place) =>
    includeTape(line.readTextOrWord('Source needs a tape, as in Source opening.tape'), place),
  Require: (line, { ignoreSetting }, place) => {
    const program = line.readTextOrWord('Require needs the name of a program')
    if (program !== 'swarmtop') ignoreSetting(place.column, `Require ${program}`)
  },
  Env: (line, { ignoreSetting }, place) => {
    const name = line.readTextOrWord('Env needs a name and a value, as in Env NAME "value"')
    line.readTextOrWord(`Env needs a value for ${name}, as in Env ${name} "value"`)
    ignoreSetting(place.column, `Env ${name}`)
  },
}

const COMMAND_NAMES = [...Object.keys(COMMANDS), ...Object.keys(DIRECTIVES), ...Object.keys(TAPE_KEYS), ...MODIFIERS]

function readPresses(
  line: LineReader,
  keys: readonly string[],
  { typingMs }: ParserState,
): NewCommand & { readonly kind: 'press' } {
  const delayMs = readDelay(line) ?? typingMs
  const column = line.column()
  const count = line.readNumber() ?? 1
  if (!Number.isInteger(count) || count < 1 || count > MAX_PRESSES) {
    throw new TapeError(column, `A key can be pressed 1 to ${MAX_PRESSES} times, not ${count} times`)
  }
  return { kind: 'press', keys: Array.from({ length: count }, () => keys).flat(), delayMs }
}

const MAX_PRESSES = 1000

function readDelay(line: LineReader): number | null {
  return line.consume('@') ? line.readDurationMs('@ needs a time, as in @50ms') : null
}

/** Joins several texts with blanks. As in VHS, words may have no quotes. They end at the next command. */
function readTexts(line: LineReader, name: string): string {
  const texts: string[] = []
  while (line.isAtQuote() || isPartOfText(line.peekBareWord(), texts.length)) {
    texts.push(line.isAtQuote() ? line.readText('') : line.readBareWord())
  }
  return texts.length > 0 ? texts.join(' ') : line.readText(`${name} needs a text in quotes, as in ${name} "web"`)
}

const isPartOfText = (word: string, textCount: number): boolean =>
  word !== '' && (textCount === 0 || findWord(word, COMMAND_NAMES) === undefined)

const keyOf = (character: string): string => (character === ' ' ? 'space' : character === '\t' ? 'tab' : character)

function readWait(line: LineReader, state: ParserState, column: number): NewCommand | null {
  let where: 'screen' | 'line' = 'line'
  if (line.consume('+')) {
    const scopeColumn = line.column()
    const scope = findWord(line.readWord(), ['Screen', 'Line'])
    if (scope === undefined) throw new TapeError(scopeColumn, 'Wait needs Screen or Line, as in Wait+Screen /live/')
    where = scope === 'Screen' ? 'screen' : 'line'
  }
  const limitMs = line.consume('@') ? readTimeLimitMs(line, '@ needs a time, as in Wait@30s') : state.waitMs
  const pattern = line.isAtPattern() ? line.readPattern() : state.waitPattern
  if (pattern === null) {
    state.addNotice(column, 'Skipped Wait, which waits for a shell: write what to wait for, as in Wait+Screen /live/')
    return null
  }
  return { kind: 'wait', where, pattern, limitMs }
}

const SCREENSHOT_KINDS: readonly OutputKind[] = ['png', 'gif', 'svg', 'txt']

/** Returns null and adds a notice for a format that only VHS can write. */
function readOutput(
  line: LineReader,
  command: string,
  { placeAt, addNotice }: ParserState,
  kinds: readonly OutputKind[],
): TapeOutput | null {
  const column = line.column()
  const file = line.readTextOrWord(`${command} needs a file, as in ${command} demo.${kinds[0]}`)
  const kind = findOutputKind(file)
  if (kind !== null && kinds.includes(kind)) return { place: placeAt(column), file, kind }
  if (!VHS_FORMATS.test(file))
    throw new TapeError(column, `${command} can't write ${file}: use ${formatOutputKinds(kinds)}`)
  const supported = file.replace(VHS_FORMATS, /\.(?:ascii|test)$/i.test(file) ? '.txt' : `.${kinds[0]}`)
  addNotice(
    column,
    `Skipped ${file}, which can't be written: use ${command} ${/\s/.test(supported) ? `"${supported}"` : supported}`,
  )
  return null
}

/** The trailing slash is for a folder of frames, such as `frames/`. */
const VHS_FORMATS = /(?:\.(?:mp4|webm|ascii|test)|\/)$/i
