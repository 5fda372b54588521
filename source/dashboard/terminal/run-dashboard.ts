import { existsSync } from 'node:fs'
import {
  EXIT_CRASHED,
  EXIT_INPUT,
  EXIT_NO_READING,
  EXIT_OK,
  EXIT_OUTPUT,
  EXIT_SIGINT,
} from '../../basics/exit-codes.ts'
import { LIMITS } from '../../basics/limits.ts'
import { detectTerminal } from '../../process/capabilities.ts'
import { exitBySignal } from '../../process/exit-process.ts'
import { watchMemory } from '../../process/limit-memory.ts'
import { failCommand, printMessage } from '../../process/messages.ts'
import { exitOnCrash, explainCrash } from '../../process/report-crash.ts'
import { toPrintableCommand } from '../../text/command.ts'
import type { Options } from '../options.ts'
import type { Connection, Listener, Program } from '../runtime/program.ts'
import { explainFailure } from '../state/explain-failure.ts'
import { liveStateOf } from '../state/live-state.ts'
import type { State } from '../state/state.ts'
import { explainDeletedParts, explainMaintenance, explainRecordings } from './exit-message.ts'
import type { ExternalPrograms } from './external-program.ts'
import { waitForFirstReading } from './first-reading.ts'
import { showDashboard } from './live-dashboard.tsx'
import { disableBlockingWrites, waitUntilStalled } from './non-blocking-output.ts'

export type DashboardHooks = {
  readonly openCast: OpenCast
  /** Called once the dashboard handles signals. */
  readonly onListening: () => void
  /** Called when all code of the start has run. `hasData`: the screen shows a swarm. */
  readonly onStarted: (hasData: boolean) => void
}

/** Records the frames of the terminal in a file. `onStop` receives a message if an error ends the recording. */
type OpenCast = (options: {
  readonly file: string
  readonly initialState: State
  readonly onStop: (text: string) => void
}) => Promise<
  | {
      readonly ok: true
      readonly recorder: {
        readonly recordFrame: (state: State) => void
        readonly recordEvent: Listener
        readonly close: () => Promise<void>
      }
    }
  | { readonly ok: false; readonly text: string }
>

/**
 * Runs the dashboard on this terminal until the user quits, and resolves with the exit code. The screen is also
 * restored after a signal and after a crash. The error of a crash is printed below it.
 */
export async function runDashboard(
  options: Options,
  connection: Connection,
  externalPrograms: ExternalPrograms,
  { openCast, onListening, onStarted }: DashboardHooks,
): Promise<number> {
  const { program, whenQuit, close } = connection
  const size = () => ({ columns: process.stdout.columns || 80, rows: process.stdout.rows || 24 })
  program.dispatch({ kind: 'terminal-detected', terminal: detectTerminal(options, process.env, process.stdout) })
  await waitForFirstReading(program)
  let castError: string | null = null
  const onStop = (text: string) => {
    castError = text
    program.dispatch({ kind: 'recording-stopped', recorder: 'cast', text })
  }
  const { castFile: file } = options
  const cast = file === null ? NO_CAST : await openCast({ file, initialState: program.state(), onStop })
  if (!cast.ok) {
    await close()
    return failCommand(cast.text, EXIT_INPUT)
  }
  if (cast.recorder !== null) program.subscribe(cast.recorder.recordEvent)
  // Node would print warnings across the screen.
  process.removeAllListeners('warning')
  let crash: unknown = null
  const end = Promise.withResolvers<void>()
  void whenQuit.then(end.resolve)
  let backgroundSignal: NodeJS.Signals | null = null
  const removeHandlers = handleSignals(program, size, externalPrograms, {
    onCrash: error => {
      crash ??= error
      end.resolve()
    },
    onBackgroundSignal: signal => {
      backgroundSignal = signal
      // The shell has the terminal, and the sequences that restore it would move the cursor away from the prompt.
      discardOutput(process.stdout)
    },
  })
  onListening()
  const restoreBlockingWrites = disableBlockingWrites(process.stdout)
  let stopWatchingMemory = () => {}
  program.dispatch({ kind: 'resized', ...size() })
  const whenUnmounted = showDashboard({
    program,
    limits: options.frameLimits,
    queryTopics: {
      background: !options.preferences.isThemeChosen,
      widths: !options.isAscii && !options.isUnicodeChosen,
    },
    externalPrograms,
    onDrawn: state => cast.recorder?.recordFrame(state),
    onStarted: async () => {
      await connection.onFirstFrame()
      onStarted(program.state().swarm.reading !== null)
      stopWatchingMemory = watchMemory(connection.onMemoryShort)
    },
    whenEnded: end.promise,
  }).catch((error: unknown) => {
    crash ??= error
  })
  // A stalled connection accepts no exit messages, and waiting for it could take forever.
  const isResponsive = await Promise.race([
    whenUnmounted.then(() => true),
    end.promise.then(() => waitUntilStalled(process.stdout)).then(() => false),
  ])
  if (isResponsive) restoreBlockingWrites()
  removeHandlers()
  stopWatchingMemory()
  await cast.recorder?.close()
  await close()
  // On exit, Ink shows the cursor again by writing to standard error, even if that is a file or a stalled terminal.
  if (!process.stderr.isTTY) process.once('exit', () => discardOutput(process.stderr))
  if (!isResponsive) {
    disableBlockingWrites(process.stderr)
    process.exit(EXIT_OUTPUT)
  }
  const exitCode = printExitMessages(
    liveStateOf(program.state()),
    crash,
    castError,
    connection.countDeletedBytes?.() ?? 0,
  )
  if (backgroundSignal !== null) exitBySignal(backgroundSignal)
  return exitCode
}

const NO_CAST = { ok: true, recorder: null } as const

type SignalHandlers = {
  readonly onCrash: (error: unknown) => void
  /** A signal asked the process to end while it was in the background of a shell. */
  readonly onBackgroundSignal: (signal: NodeJS.Signals) => void
}

function handleSignals(
  program: Program,
  size: () => { columns: number; rows: number },
  externalPrograms: ExternalPrograms,
  { onCrash, onBackgroundSignal }: SignalHandlers,
): () => void {
  const onResize = () => program.dispatch({ kind: 'resized', ...size() })
  const onSignal = (signal?: NodeJS.Signals | Error) => {
    program.dispatch({ kind: 'quit-requested' })
    if (typeof signal === 'string' && externalPrograms.isInBackground()) onBackgroundSignal(signal)
  }
  // The terminal sends Ctrl+C to all foreground processes. It is meant for the pager if one is open.
  const onInterrupt = () => {
    if (!externalPrograms.isOpen()) onSignal()
  }
  // Node emits `resize` only for a new size. A terminal that was made smaller and larger again has lost a part of the
  // frame.
  process.on('SIGWINCH', onResize)
  // The terminal is gone.
  process.stdout.on('error', onSignal)
  // A message that no terminal receives must not interrupt the cleanup.
  process.stderr.on('error', () => {})
  process.on('SIGINT', onInterrupt)
  process.on('SIGTSTP', externalPrograms.suspendProcess)
  // These signals can arrive twice: from a closed terminal and its shell, or from `timeout`, which also signals the
  // process group. The handlers are never removed, because the second signal would interrupt the cleanup.
  process.on('SIGTERM', onSignal)
  process.on('SIGHUP', onSignal)
  // The write that exceeds the file size limit reports an error itself. Without this listener, Ink would end the
  // process because of the signal. The listener is never removed: without any listener left, the signal is fatal.
  process.on('SIGXFSZ', () => {})
  process.off('uncaughtException', exitOnCrash)
  process.on('uncaughtException', onCrash)
  process.on('unhandledRejection', onCrash)
  return () => {
    process.off('SIGWINCH', onResize)
    process.off('SIGINT', onInterrupt)
    process.off('SIGTSTP', externalPrograms.suspendProcess)
    // Lets the user stop the wait for a disk that does not respond, but not the removal of probes.
    const hasProbes = liveStateOf(program.state()).swarm.networkCheck?.runs.traffic?.phase === 'running'
    const protectedUntil = performance.now() + (hasProbes ? LIMITS.probesMs.removal : 0)
    process.on('SIGINT', () =>
      performance.now() < protectedUntil ? printMessage('removing the probes') : process.exit(EXIT_SIGINT),
    )
    process.off('uncaughtException', onCrash)
    process.on('uncaughtException', exitOnCrash)
    process.off('unhandledRejection', onCrash)
  }
}

/** Prints the last messages on the restored screen and returns the exit code. */
function printExitMessages(state: State, crash: unknown, castError: string | null, deletedBytes: number): number {
  if (crash !== null) {
    process.stderr.write(explainCrash(crash))
    return EXIT_CRASHED
  }
  const { running } = state.swarm.operations
  for (const { command, phase } of running) {
    const status = phase === 'sent' ? 'no answer yet, so check if this was done' : 'still running'
    printMessage(`${status}: ${toPrintableCommand(command, false)}`)
  }
  const texts = [
    explainMaintenance(state),
    ...explainRecordings(state, castError, existsSync),
    explainDeletedParts(state, deletedBytes),
  ]
  for (const text of texts) if (text !== null) printMessage(text)
  const { link } = state.swarm.polling
  if (state.past !== null || state.swarm.reading !== null || link.kind !== 'failed') return EXIT_OK
  return failCommand(explainFailure(state, link.problem), EXIT_NO_READING)
}

/** Discards all further output. Callbacks of `write` are still called. */
function discardOutput(stream: NodeJS.WriteStream): void {
  stream.write = (_: unknown, ...rest: unknown[]) => {
    const whenWritten = rest.at(-1)
    if (typeof whenWritten === 'function') process.nextTick(whenWritten)
    return true
  }
}
