import { basename } from 'node:path'
import { splitTypedWords } from '../../../basics/typed-words.ts'
import type { SourceOptions } from '../../../connections/find-source.ts'
import type { TypedCommand, TypingStep } from '../../../demo/cast-builder.ts'
import type { Tape, TapeCommand, TapeMessage, TapePlace, TapeSettings } from '../../../demo/tape/tape.ts'
import { readCommandLine } from '../../parser/command-line.ts'
import type { ParsedCommand } from '../../parser/parsed-command.ts'

/** Tapes of VHS begin in a shell and type the command that starts the dashboard. */
type TapeStart =
  /**
   * `tape`: the rest of the tape, with the settings from the typed command. `typedCommand`: null if the tape does not
   * type such a command.
   */
  | {
      readonly ok: true
      readonly tape: Tape
      readonly typedCommand: TypedCommand | null
      readonly notices: readonly TapeMessage[]
    }
  | { readonly ok: false; readonly error: TapeMessage }

/**
 * Separates the command that starts the dashboard from the rest of the tape. Commands before it are skipped with a
 * notice. If the tape types only other commands, the first one is an error.
 */
export function readTapeStart(tape: Tape): TapeStart {
  const lines = readShellLines(tape.commands).map(line => ({ line, command: readSwarmtopCommand(line.text) }))
  const start = lines.findIndex(({ command }) => command?.kind === 'dashboard' || command?.kind === 'usage')
  const { line, command = null } = lines[start] ?? {}
  if (line === undefined || command === null) {
    const other = lines.find(
      ({ line, command }, index) => command !== null || (index === 0 && isShellCommand(line.text)),
    )
    if (other === undefined) return { ok: true, tape, typedCommand: null, notices: [] }
    const text = `A demo can't run "${other.line.text}": write Set Scenario lost-leader to show the dashboard`
    return { ok: false, error: { place: other.line.place, text } }
  }
  const fail = (text: string): TapeStart => ({ ok: false, error: { place: line.place, text } })
  if (command.kind === 'usage') return fail(command.text)
  if (command.kind !== 'dashboard') return fail(`A demo can't run "${line.text}"`)
  if (!line.isEntered) return fail(`"${line.text}" is never started: add Enter after it`)
  const settings = applySource(command.options.source, line, tape.settings)
  if (settings === null) return fail("A demo can't show a real swarm: write swarmtop --simulate lost-leader")
  const notices = lines
    .slice(0, start)
    .filter(({ line }) => !/^(?:clear)?$/.test(line.text))
    .map(({ line }) => ({ place: line.place, text: `Skipped "${line.text}": a demo runs no other program` }))
  const { record, castFile } = command.options
  if (record !== null || castFile !== null)
    notices.push({ place: line.place, text: 'Ignored --record and --cast: use Output demo.cast' })
  return {
    ok: true,
    tape: { ...tape, settings, commands: [...line.activeCommands, ...tape.commands.slice(line.end)] },
    typedCommand: { options: command.options, steps: line.steps },
    notices,
  }
}

type ShellLine = {
  readonly text: string
  readonly place: TapePlace
  readonly isEntered: boolean
  /** The index of the first command of the tape after this line. */
  readonly end: number
  readonly steps: readonly TypingStep[]
  /** Earlier `Hide`, `Copy` and `Caption` commands that still apply after this line. */
  readonly activeCommands: readonly TapeCommand[]
}

/** Returns the lines that are typed before the first key that a shell does not use. */
function readShellLines(commands: readonly TapeCommand[]): readonly ShellLine[] {
  const lines: ShellLine[] = []
  let [text, copiedText, place]: [string, string, TapePlace | null] = ['', '', null]
  let [hide, copy]: [TapeCommand | null, TapeCommand | null] = [null, null]
  let caption: TapeCommand | null = null
  let steps: TypingStep[] = []
  const endLine = (nextIndex: number, isEntered: boolean): void => {
    const activeCommands = [hide, copy, caption].filter(command => command !== null)
    if (place !== null) lines.push({ text: text.trim(), place, isEntered, end: nextIndex, steps, activeCommands })
    text = ''
    place = null
    steps = []
  }
  const addStep = (ms: number): void => void (hide === null && place !== null && steps.push({ text, ms }))
  for (const [index, command] of commands.entries()) {
    switch (command.kind) {
      case 'hide':
      case 'show':
        hide = command.kind === 'hide' ? command : null
        break
      case 'copy':
        copy = command
        copiedText = command.text
        break
      case 'caption':
        caption = command
        break
      case 'paste':
        place ??= command.place
        text += copiedText
        addStep(0)
        break
      case 'sleep':
        addStep(command.ms)
        break
      case 'press':
        for (const key of command.keys) {
          place ??= command.place
          if (key === 'enter') endLine(index + 1, true)
          else {
            const nextText = typeInShell(text, key)
            if (nextText === null) {
              endLine(index, false)
              return lines
            }
            text = nextText
            addStep(command.delayMs)
          }
        }
        break
      default:
        break
    }
  }
  endLine(commands.length, false)
  return lines
}

/** Returns the command line after this key. Null if only the dashboard uses the key. */
function typeInShell(text: string, key: string): string | null {
  if (key === 'space') return `${text} `
  if (key === 'backspace') return text.slice(0, -1)
  if (key === 'ctrl+u' || key === 'ctrl+c') return ''
  if (key === 'ctrl+l') return text
  return Array.from(key).length === 1 ? text + key : null
}

/**
 * Parses the swarmtop command in a line such as `clear && NO_COLOR=1 swarmtop --simulate`. Returns null for other
 * lines.
 */
function readSwarmtopCommand(line: string): ParsedCommand | null {
  for (const part of line.split(/&&|;/)) {
    // Removes the parts for the shell: a pipe, a redirection, `&` or a comment.
    const command = part.trim().replace(/ (?:[|&#]|\d?[<>]).*$/s, '')
    const words = splitTypedWords(command)
    const programAt = words.findIndex(word => !/^(?:\w+=.*|sudo|exec|npx|time)$/s.test(word))
    const [name = '', ...rest] = words.slice(Math.max(0, programAt))
    const environment = Object.fromEntries(words.slice(0, programAt).map(word => word.split('=', 2)))
    // `/swarmtop` is a search in the dashboard, not a path.
    if (basename(name) === 'swarmtop' && name !== '/swarmtop') return readCommandLine(rest, environment)
    const script = name === 'npm' && /^(?:run|start)$/.test(rest[0] ?? '') ? rest.findIndex(startsProgram) : -1
    if (script < 0) continue
    const options = rest.slice(script + 1).filter(word => word !== '--')
    return readCommandLine(rest[script] === 'start' ? ['--simulate', ...options] : options, environment)
  }
  return null
}

/** Whether this script of package.json starts swarmtop. */
const startsProgram = (word: string): boolean => word === 'start' || word === 'swarmtop'

/** Whether the text is meant for a shell. Other text can be keys for the dashboard. */
const isShellCommand = (line: string): boolean =>
  /^(?:clear|docker|exit)$|^(?:bash|cat|cd|curl|docker|echo|export|git|go|kubectl|ls|make|node|npm|npx|podman|sh|ssh|sudo|vhs|watch) /.test(
    line,
  )

/**
 * Adds the scenario or recording of the typed command. Returns null if only a real swarm is left, which a demo cannot
 * show.
 */
function applySource(source: SourceOptions, { text, place }: ShellLine, settings: TapeSettings): TapeSettings | null {
  switch (source.kind) {
    case 'engine':
      return settings.scenarioPlace === null && settings.recording === null ? null : settings
    case 'recording':
      return { ...settings, scenarioPlace: null, recording: source.file, recordingPlace: place }
    default: {
      const { scenario, seed, speed } = source
      return {
        ...settings,
        recording: null,
        recordingPlace: null,
        scenario,
        scenarioPlace: place,
        seed: text.includes('--seed') ? seed : settings.seed,
        speed: text.includes('--speed') ? speed : settings.speed,
      }
    }
  }
}
