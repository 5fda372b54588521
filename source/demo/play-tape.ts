import { assertNever } from '../basics/assert-never.ts'
import { runWithTimeout } from '../basics/clock.ts'
import { SECOND_MS } from '../basics/time-units.ts'
import type { Cast } from './cast/cast.ts'
import type { CastSpool } from './cast/cast-spool.ts'
import { startCast, type TypedCommand } from './cast-builder.ts'
import { RefusalTracker } from './refusal-tracker.ts'
import { RenderFailed } from './render-failed.ts'
import {
  formatTapeMessage,
  measureCommandMs,
  type Tape,
  type TapeCommand,
  type TapeMessage,
  type TapeOutput,
} from './tape/tape.ts'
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
  /** A command of the tape failed. `text`: its place and the reason, the text of the screen, and the last refusal. */
  | { readonly ok: false; readonly text: string }

/** `cast`: contains only the frame of the screenshot. */
type Screenshot = { readonly output: TapeOutput; readonly text: string; readonly cast: Cast }

/**
 * Runs the commands of a tape on a program that has just been started, and closes the program. The same tape and
 * program result in the same bytes. `typedCommand`: the shell command of the tape that started the program. Without
 * such a command, keys after the end of the dashboard are an error. `spool` receives the events of the cast.
 * `onProgress` receives the time so far and the length of the tape, which grows during a `Wait`.
 */
export async function playTape(
  tape: Tape,
  program: VirtualTimeProgram,
  typedCommand: TypedCommand | null,
  spool: CastSpool,
  onProgress: (doneMs: number, totalMs: number) => void,
): Promise<PlayedTape> {
  const { startAt } = tape.settings
  try {
    const cast = await startCast(program, tape, typedCommand, spool)
    const refusals = new RefusalTracker(program)
    const screenshots: Screenshot[] = []
    const notices: TapeMessage[] = []
    let copiedText: string | null = null
    let totalMs = tape.commands.reduce((sum, command) => sum + measureCommandMs(command), 0)
    await program.advanceTo(startAt, onStep)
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
        const lastRefusal = refusals.list('Last refusal').slice(-1).map(formatTapeMessage)
        return { ok: false, text: [text, await cast.screenText(), ...lastRefusal].join('\n') }
      }
    }
    notices.push(...refusals.list('Refused'))
    return { ok: true, cast: await cast.finish(), lastScreen: await cast.screenText(), screenshots, notices }

    /** Returns the reason if the command fails, otherwise null. */
    async function runCommand(command: TapeCommand): Promise<string | null> {
      switch (command.kind) {
        case 'press':
          for (const key of command.keys) {
            if (program.hasQuit()) return typedCommand === null ? QUIT : null
            await cast.captureKey(key)
            refusals.onInput(command.place, key)
            await program.dispatch({ kind: 'key-pressed', key })
            await cast.captureFrame()
            await sleep(command.delayMs)
          }
          return null
        case 'copy':
          copiedText = command.text
          return null
        case 'caption':
          if (!(await cast.setCaption(command.text)))
            notices.push({ place: command.place, text: 'Cut the caption, which needs more than two rows: shorten it' })
          return null
        case 'paste': {
          const text = copiedText ?? program.clipboard()
          if (program.hasQuit()) return QUIT
          if (text === '') return 'Nothing to paste: nothing was copied before'
          refusals.onInput(command.place)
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

    function onStep(): Promise<false> {
      onProgress(program.now() - startAt, totalMs)
      return cast.captureFrame()
    }

    async function sleep(ms: number): Promise<void> {
      await program.advanceTo(program.now() + ms, onStep)
    }

    async function waitForPattern(command: WaitCommand): Promise<string | null> {
      const { where, pattern, limitMs } = command
      const restMs = startAt + totalMs - program.now()
      let isFound = false
      const findPattern = async () => {
        totalMs = program.now() - startAt + restMs
        await onStep()
        isFound = isOnScreen(command, await cast.screenText())
        return isFound
      }
      if (await findPattern()) return null
      await program.advanceTo(program.now() + limitMs, findPattern)
      const place = where === 'screen' ? 'the screen' : 'the last line of the screen'
      return isFound ? null : `Nothing on ${place} matched /${pattern.source}/ within ${limitMs / SECOND_MS} s`
    }
  } finally {
    await program.close()
  }
}

type WaitCommand = TapeCommand & { readonly kind: 'wait' }

/** A pattern can backtrack for years, and no signal handler runs meanwhile. */
function isOnScreen({ place, where, pattern }: WaitCommand, screen: string): boolean {
  const text = where === 'screen' ? screen : (screen.split('\n').at(-1) ?? '')
  const search = () => runWithTimeout(MAX_SEARCH_MS, () => pattern.test(text))
  // The limit also expires while the process is suspended.
  const searched = search() ?? search()
  if (searched !== null) return searched.result
  throw new RenderFailed(formatTapeMessage({ place, text: `/${pattern.source}/ takes too long to match: simplify it` }))
}

const MAX_SEARCH_MS = 3000

const NEEDS_DASHBOARD: ReadonlySet<TapeCommand['kind']> = new Set(['press', 'paste', 'wait'])

const QUIT = "The dashboard has quit, so it can't take more keys"
