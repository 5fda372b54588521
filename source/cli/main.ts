import packageJson from '../../package.json' with { type: 'json' }
import { assertNever } from '../basics/assert-never.ts'
import { visibleText } from '../dashboard/components/text/visible-text.ts'
import type { OpenedRecorder } from '../dashboard/features/history/recorder/flight-recorder.ts'
import { connect } from '../dashboard/runtime/connect.ts'
import { describeSource, findSource, type Source } from '../dashboard/runtime/find-source.ts'
import type { GivenOptions, Options, SourceOptions } from '../dashboard/runtime/options.ts'
import { startWorker } from '../dashboard/runtime/planner.ts'
import { DEFAULT_PREFERENCES } from '../dashboard/state/initial-state.ts'
import { MAX_ELECTION_MS } from '../dashboard/state/lost-quorum.ts'
import { explainUnusableTerminal } from '../dashboard/terminal/capabilities.ts'
import { createExternalPrograms } from '../dashboard/terminal/external-program.ts'
import { exitOnCrash } from '../dashboard/terminal/report-crash.ts'
import { type DashboardHooks, runDashboard } from '../dashboard/terminal/run-dashboard.ts'
import { createTerminalPort } from '../dashboard/terminal/terminal-port.ts'
import type { openCast as createCast } from '../demo/cast-recorder.ts'
import type { Bundle } from './bundle.ts'
import { readCommandLine } from './command-line.ts'
import type { SaveCompileCache } from './compile-cache.ts'
import { exitAfterResult, exitOnSignals } from './exit-process.ts'
import { type LoadedConfiguration, loadConfiguration } from './load-configuration.ts'
import type { ParsedCommand } from './parsed-command.ts'
import { resolveOptions } from './resolve-options.ts'

/** As in sysexits.h. */
const EXIT_USAGE = 64
const EXIT_INPUT = 66

type Start = {
  readonly bundle: Bundle
  /** For commands that run until they are ended, perhaps by a kill. */
  readonly saveCompileCache: SaveCompileCache
}

/** Runs the command and sets the exit code. Modules that only some commands need are loaded by these commands. */
export async function main(arguments_: readonly string[], start: Start): Promise<void> {
  process.on('uncaughtException', exitOnCrash)
  process.stdout.on('error', ignoreBrokenPipe)
  const command = readCommandLine(arguments_, process.env)
  await runCommand(command, start)
  if (command.kind !== 'watch') exitAfterResult()
}

async function runCommand(command: ParsedCommand, start: Start): Promise<void> {
  switch (command.kind) {
    case 'help': {
      const { formatHelp } = await import('./help.ts')
      process.stdout.write(`${formatHelp(command.command)}\n`)
      return
    }
    case 'manual': {
      const { readManual } = await import('./manual.ts')
      const { ok, text } = await readManual(command.page)
      if (!ok) return fail(text, EXIT_INPUT)
      process.stdout.write(text)
      return
    }
    case 'version':
      process.stdout.write(`${packageJson.version}\n`)
      return
    case 'completion':
    case 'context-names': {
      const { printCompletion, printContextNames } = await import('./print-completion.ts')
      await (command.kind === 'completion' ? printCompletion(command.shell) : printContextNames())
      return
    }
    case 'usage':
      return fail(command.text, EXIT_USAGE)
    case 'simulate':
      return simulate(command)
    case 'machine':
    case 'machine-list': {
      const { runMachine } = await import('./run-machine.ts')
      process.exitCode = await runMachine(command)
      return
    }
    case 'report':
      return printReport(command)
    case 'render': {
      const { runRender } = await import('./run-render.ts')
      process.exitCode = await runRender(command, start.saveCompileCache)
      return
    }
    case 'export':
      return exportSource(command)
    case 'plan':
      return plan(command)
    case 'print-config':
      return runPrintConfig(command)
    case 'watch':
      return watchForProblems(command, start)
    case 'status':
    case 'dashboard':
      return runStatusOrDashboard(command, start)
    default:
      return assertNever(command)
  }
}

async function simulate({ options, directory }: ParsedCommand & { kind: 'simulate' }): Promise<void> {
  const { loadSimulationStart } = await import('../dashboard/runtime/load-scenario.ts')
  const loaded = await loadSimulationStart(options.scenario)
  if (!loaded.ok) return fail(loaded.text, loaded.isUsage ? EXIT_USAGE : EXIT_INPUT)
  const { runSimulation } = await import('./run-simulation.ts')
  process.exitCode = await runSimulation(loaded.start, options, directory)
}

/** Uses the same time zone as the dashboard. */
async function printReport({ file, from, to }: ParsedCommand & { kind: 'report' }): Promise<void> {
  const loaded = await loadConfiguration(process.env)
  if (!loaded.ok) return fail(loaded.text, EXIT_INPUT)
  printNotice(loaded)
  const { runReport } = await import('./run-report.ts')
  const reported = await runReport(file, { from, to }, loaded.configuration.timeZone ?? DEFAULT_PREFERENCES.timeZone)
  for (const notice of reported.notices) process.stderr.write(`swarmtop: ${visibleText(notice)}\n`)
  if (!reported.ok) return fail(reported.text, reported.isUsageError ? EXIT_USAGE : EXIT_INPUT)
  process.stdout.write(reported.markdown)
}

async function exportSource(command: ParsedCommand & { kind: 'export' }): Promise<void> {
  const removeSignalHandlers = exitOnSignals()
  const { exportRecording, exportSnapshot } = await import('./run-export.ts')
  if (command.source.kind === 'recording') process.exitCode = await exportRecording(command.source.file, command)
  else {
    const options = await loadOptions({ ...DEFAULT_OPTIONS, source: command.source })
    if (options === null) return
    const source = await openSource(command.source, findSource)
    if (source === null) return
    process.exitCode = await exportSnapshot(command, options, source)
  }
  removeSignalHandlers()
}

async function plan(command: ParsedCommand & { kind: 'plan' }): Promise<void> {
  const removeSignalHandlers = exitOnSignals()
  const options = await loadOptions(command.options)
  if (options === null) return
  const source = await openSource(options.source, findSource)
  if (source === null) return
  const { runPlan } = await import('./run-plan.ts')
  process.exitCode = await runPlan(command, { options, source, removeSignalHandlers })
}

/** For a program without a screen. */
const DEFAULT_OPTIONS: Omit<GivenOptions, 'source'> = {
  intervalMs: null,
  isReadOnly: true,
  isAscii: false,
  hasColour: false,
  record: null,
  castFile: null,
  bytesPerSecond: null,
}

async function runPrintConfig(command: ParsedCommand & { kind: 'print-config' }): Promise<void> {
  const options = await loadOptions(command.options)
  if (options === null) return
  const source = await openSource(options.source, describeSource)
  if (source === null) return
  const { formatConfig } = await import('./format-config.ts')
  process.stdout.write(formatConfig(options, source))
}

async function watchForProblems(
  { command, forMs, options: given }: ParsedCommand & { kind: 'watch' },
  start: Start,
): Promise<void> {
  exitOnSignals()
  const options = await loadOptions(given)
  if (options === null) return
  const source = await openSource(options.source, findSource)
  if (source === null) return
  const { runWatch } = await import('./run-watch.ts')
  start.saveCompileCache(false)
  runWatch(options, source, { command, forMs })
}

async function runStatusOrDashboard(
  command: ParsedCommand & { kind: 'status' | 'dashboard' },
  { bundle, saveCompileCache }: Start,
): Promise<void> {
  const removeSignalHandlers = exitOnSignals()
  const options = await loadOptions(command.options)
  if (options === null) return
  const hooks = { openCast, onListening: removeSignalHandlers, onStarted: saveCompileCache }
  if (options.source.kind === 'recording') return replay(options, options.source.file, hooks)
  if (command.kind === 'dashboard' && isDashboardPossible()) {
    const recording = await openRecorder(options)
    if (!recording.ok) return fail(recording.text, EXIT_INPUT)
    const { recorder } = recording
    const source = await openSource(options.source, findSource)
    if (source === null) return recorder?.close()
    const externalPrograms = createExternalPrograms()
    const terminal = createTerminalPort(externalPrograms)
    const startPlanWorker = () => startWorker(bundle.readCode)
    const connection = connect({ options, source, ...terminalSize(), terminal, recorder, startPlanWorker })
    bundle.watch(isReplaced => connection.program.dispatch({ kind: 'installation-changed', isReplaced }))
    process.exitCode = await runDashboard(options, connection, externalPrograms, hooks)
    return
  }
  if (options.record !== null || options.castFile !== null)
    process.stderr.write('swarmtop: nothing is recorded, since the dashboard needs a terminal\n')
  const source = await openSource(options.source, findSource)
  if (source === null) return
  const { runStatus } = await import('./run-status.ts')
  const { asJson, waitMs } = command.kind === 'status' ? command : { asJson: false, waitMs: MAX_ELECTION_MS }
  process.exitCode = await runStatus(options, source, { asJson, waitMs })
}

async function openCast(options: Parameters<typeof createCast>[0]): ReturnType<typeof createCast> {
  const { openCast: create } = await import('../demo/cast-recorder.ts')
  return create(options)
}

/**
 * Finds the source and prints its warning. Without a source it prints the reason, sets the exit code and returns null.
 */
async function openSource(options: SourceOptions, find: typeof findSource): Promise<Source | null> {
  const found = await find(options)
  if (!found.ok) {
    fail(found.text, found.isUsage ? EXIT_USAGE : EXIT_INPUT)
    return null
  }
  if (found.source.warning) process.stderr.write(`swarmtop: ${visibleText(found.source.warning)}\n`)
  return found.source
}

/** Whether the dashboard can run on this terminal. If not, prints the reason. */
function isDashboardPossible(): boolean {
  if (!process.stdin.isTTY || !process.stdout.isTTY) return false
  const reason = explainUnusableTerminal(process.env)
  if (reason !== null) process.stderr.write(`swarmtop: ${reason}. The status is printed once instead\n`)
  return reason === null
}

function terminalSize(): { readonly columns: number; readonly rows: number } {
  const { columns = 80, rows = 24 } = process.stdout
  return { columns, rows }
}

/** Shows a recording in the dashboard. Without a terminal, prints the status at its end. */
async function replay(options: Options, file: string, hooks: DashboardHooks): Promise<void> {
  const { connectReplay, stateAtReplayEnd, openReplay } = await import('../dashboard/runtime/open-replay.ts')
  const opened = await openReplay(file)
  if (!opened.ok) return fail(opened.text, EXIT_INPUT)
  if (isDashboardPossible()) {
    const externalPrograms = createExternalPrograms()
    const connection = connectReplay(options, opened.replay, terminalSize(), createTerminalPort(externalPrograms))
    process.exitCode = await runDashboard(options, connection, externalPrograms, hooks)
    return
  }
  for (const notice of opened.replay.notices) {
    if (!opened.replay.printedNotices.has(notice)) process.stderr.write(`swarmtop: ${visibleText(notice)}\n`)
  }
  const { printVerdict } = await import('./run-status.ts')
  const last = stateAtReplayEnd(options, opened.replay)
  const source = { kind: 'recording', name: `${opened.replay.name} at ${new Date(last.now).toISOString()}` } as const
  process.exitCode = printVerdict(last, source, { asJson: false, isAscii: options.isAscii })
}

/** Called before the dashboard starts, so that an error about the file is printed without a full screen. */
async function openRecorder({
  record,
}: Options): Promise<OpenedRecorder | { readonly ok: true; readonly recorder: null }> {
  if (record === null) return { ok: true, recorder: null }
  const { openFlightRecorder } = await import('../dashboard/features/history/recorder/flight-recorder.ts')
  return openFlightRecorder({ ...record, tool: packageJson.version })
}

/** Adds the configuration file to the options. On an error, prints it, sets the exit code and returns null. */
async function loadOptions(given: GivenOptions): Promise<Options | null> {
  const loaded = await loadConfiguration(process.env)
  if (loaded.ok) {
    printNotice(loaded)
    return resolveOptions(given, loaded, DEFAULT_PREFERENCES, process.env)
  }
  fail(loaded.text, EXIT_INPUT)
  return null
}

function printNotice({ notice }: LoadedConfiguration & { readonly ok: true }): void {
  if (notice !== undefined) process.stderr.write(`swarmtop: ${visibleText(notice)}\n`)
}

/**
 * `swarmtop status | head` closes the pipe early, which is not an error. The dashboard handles errors of a terminal
 * itself.
 */
function ignoreBrokenPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE' && !process.stdout.isTTY) throw error
}

/** `text`: may have several lines, for example one for each error in a scenario. */
function fail(text: string, exitCode: number): void {
  const lines = text.split('\n').map(line => visibleText(line))
  process.stderr.write(`swarmtop: ${lines.join('\n')}\n`)
  process.exitCode = exitCode
}
