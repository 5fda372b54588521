import { assertNever } from '../basics/assert-never.ts'
import { formatShellCommand } from '../basics/shell-command.ts'
import type { GivenOptions } from '../dashboard/runtime/options.ts'
import { withUi } from '../dashboard/state/change-state.ts'
import type { State } from '../dashboard/state/state.ts'
import type { Terminal } from '../dashboard/state/terminal.ts'
import type { Cast, CastEvent } from './cast/cast.ts'
import { createFrameEncoder } from './cast/frame-encoder.ts'
import { createHeadlessScreen } from './cast/headless-screen.ts'
import { createMarkerTracker } from './cast-markers.ts'
import { drawFrame } from './draw-frame.tsx'
import { formatTapeMessage, type Tape, type TapeCommand, type TapeMessage, type TapeOutput } from './tape/tape.ts'
import type { VirtualTimeProgram } from './virtual-time-program.ts'

export type PlayedTape =
  | {
      readonly ok: true
      readonly cast: Cast
      /** The text of the last screen. */
      readonly lastScreen: string
      readonly screenshots: readonly Screenshot[]
      readonly notices: readonly TapeMessage[]
    }
  /** A command of the tape failed. `text`: the place in the tape and the reason, followed by the text of the screen. */
  | { readonly ok: false; readonly text: string }

/** `cast`: contains only the frame of the screenshot. */
type Screenshot = { readonly output: TapeOutput; readonly text: string; readonly cast: Cast }

/**
 * Runs the commands of a tape on a program that has just been started, and closes the program. The same tape and
 * program result in the same bytes. `typedCommand`: the shell command of the tape that started the program. Without
 * such a command, keys after the end of the dashboard are an error.
 */
export async function playTape(
  tape: Tape,
  program: VirtualTimeProgram,
  typedCommand: TypedCommand | null = null,
): Promise<PlayedTape> {
  const { startAt } = tape.settings
  try {
    const cast = createCastBuilder(program, tape, typedCommand)
    const screenshots: Screenshot[] = []
    const notices: TapeMessage[] = []
    let copiedText: string | null = null
    await program.advanceTo(startAt, cast.captureFrame)
    for (const command of tape.commands) {
      if (typedCommand !== null && program.hasQuit() && NEEDS_DASHBOARD.has(command.kind)) {
        notices.push({
          place: command.place,
          text: 'Skipped the rest: the dashboard has quit, and a demo has no shell',
        })
        break
      }
      const failure = await runCommand(command)
      if (failure !== null) {
        const text = formatTapeMessage({ place: command.place, text: `${failure}. The screen shows:` })
        return { ok: false, text: `${text}\n${await cast.screenText()}` }
      }
    }
    return { ok: true, cast: cast.finish(), lastScreen: await cast.screenText(), screenshots, notices }

    /** Returns the reason if the command fails, otherwise null. */
    async function runCommand(command: TapeCommand): Promise<string | null> {
      switch (command.kind) {
        case 'press':
          for (const key of command.keys) {
            if (program.hasQuit()) return typedCommand === null ? QUIT : null
            await program.dispatch({ kind: 'key-pressed', key })
            await cast.captureFrame()
            await sleep(command.delayMs)
          }
          return null
        case 'copy':
          copiedText = command.text
          return null
        case 'paste': {
          const text = copiedText ?? program.clipboard()
          if (program.hasQuit()) return QUIT
          if (text === '') return 'Nothing to paste: nothing was copied before'
          await program.dispatch({ kind: 'pasted', text })
          await cast.captureFrame()
          return null
        }
        case 'sleep':
          await sleep(command.ms)
          return null
        case 'wait':
          return waitForPattern(command)
        case 'hide':
          cast.hide()
          return null
        case 'show':
          await cast.show()
          return null
        case 'screenshot':
          screenshots.push({ output: command.output, text: await cast.screenText(), cast: await cast.stillFrame() })
          return null
        default:
          return assertNever(command)
      }
    }

    async function sleep(ms: number): Promise<void> {
      await program.advanceTo(program.now() + ms, cast.captureFrame)
    }

    async function waitForPattern({ where, pattern, limitMs }: TapeCommand & { kind: 'wait' }): Promise<string | null> {
      let isFound = false
      const findPattern = async () => {
        await cast.captureFrame()
        const screen = await cast.screenText()
        isFound = pattern.test(where === 'screen' ? screen : (screen.split('\n').at(-1) ?? ''))
        return isFound
      }
      if (await findPattern()) return null
      await program.advanceTo(program.now() + limitMs, findPattern)
      const place = where === 'screen' ? 'the screen' : 'the last line of the screen'
      return isFound ? null : `Nothing on ${place} matched /${pattern.source}/ within ${limitMs / 1000} s`
    }
  } finally {
    await program.close()
  }
}

const NEEDS_DASHBOARD: ReadonlySet<TapeCommand['kind']> = new Set(['press', 'paste', 'wait'])

const QUIT = "The dashboard has quit, so it can't take more keys"

type CastBuilder = {
  /**
   * Adds the current frame to the cast, unless a `Hide` is active. Returns false, so that the program's time continues.
   */
  readonly captureFrame: () => Promise<false>
  readonly hide: () => void
  readonly show: () => Promise<void>
  /** The text of the current screen, also while it is hidden. */
  readonly screenText: () => Promise<string>
  /** A cast that contains only the current frame. */
  readonly stillFrame: () => Promise<Cast>
  readonly finish: () => Cast
}

function createCastBuilder(
  program: VirtualTimeProgram,
  { settings }: Tape,
  typedCommand: TypedCommand | null,
): CastBuilder {
  const { scenario, recording, columns, rows, startAt, playbackSpeed } = settings
  const title = formatShellCommand(
    recording === null ? ['swarmtop', '--simulate', scenario] : ['swarmtop', 'replay', recording],
  )
  const events: CastEvent[] = []
  const castEncoder = createFrameEncoder({ columns, rows })
  const screenEncoder = createFrameEncoder({ columns, rows })
  const terminal = createHeadlessScreen(columns, rows)
  const takeNewMarkers = createMarkerTracker()
  const capabilities: Terminal = {
    depth: typedCommand?.options.hasColour === false ? 1 : 256,
    charset: typedCommand?.options.isAscii ? 'ascii' : 'unicode',
  }
  let typedMs = 0
  let hiddenMs = 0
  let hiddenSince: number | null = null
  let drawn: { readonly state: State; readonly frame: string } | null = null

  /** The current time in the cast, in milliseconds. */
  const castTime = () => Math.round((typedMs + program.now() - startAt - hiddenMs) / playbackSpeed)

  async function drawCurrentFrame(): Promise<string> {
    const shell = program.drawShell()
    if (shell !== null) return shell
    const state = program.state()
    if (drawn?.state !== state) drawn = { state, frame: await drawFrame(withUi(state, { terminal: capabilities })) }
    return drawn.frame
  }

  const addOutput = (data: string) => void events.push({ at: castTime(), kind: 'output', data })

  for (const { text, ms } of typedCommand?.steps ?? []) {
    const output = castEncoder.encode(`> ${text}`)
    if (output !== '') addOutput(output)
    typedMs += ms
  }

  async function captureFrame(): Promise<false> {
    const labels = takeNewMarkers(program.state())
    if (hiddenSince !== null) return false
    for (const label of labels) events.push({ at: castTime(), kind: 'marker', label })
    const output = castEncoder.encode(await drawCurrentFrame())
    if (output !== '') addOutput(output)
    return false
  }

  return {
    captureFrame,
    hide: () => {
      hiddenSince ??= program.now()
    },
    show: async () => {
      hiddenMs += hiddenSince === null ? 0 : program.now() - hiddenSince
      hiddenSince = null
      await captureFrame()
    },
    screenText: async () => {
      await terminal.write(screenEncoder.encode(await drawCurrentFrame()))
      return terminal.text()
    },
    stillFrame: async () => {
      const data = createFrameEncoder({ columns, rows }).encode(await drawCurrentFrame())
      return { columns, rows, title, events: [{ at: 0, kind: 'output', data }] }
    },
    finish: () => {
      // Players stop at the last event. An empty one keeps the last screen visible for as long as the tape says.
      if (hiddenSince === null && castTime() > (events.at(-1)?.at ?? 0)) addOutput('')
      return { columns, rows, title, events }
    },
  }
}

/** The command that starts the dashboard, and the steps in which it is typed. */
export type TypedCommand = { readonly options: GivenOptions; readonly steps: readonly TypingStep[] }

/** `text`: the command line after this step. `ms`: the time until the next step. */
export type TypingStep = { readonly text: string; readonly ms: number }
