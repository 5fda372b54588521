import { assertNever } from '../basics/assert-never.ts'
import { EXIT_INPUT, EXIT_USAGE } from '../basics/exit-codes.ts'
import { visibleText } from '../basics/visible-text.ts'
import { describeSource } from '../connections/find-source.ts'
import type { GivenOptions, Options } from '../dashboard/options.ts'
import { DEFAULT_PREFERENCES } from '../dashboard/state/initial-state.ts'
import { MAX_ELECTION_MS } from '../dashboard/state/lost-quorum.ts'
import { explainUnusableTerminal } from '../process/capabilities.ts'
import { exitOnSignals, failCommand } from '../process/exit-process.ts'
import { type LoadedConfiguration, loadConfiguration } from './configuration/load-configuration.ts'
import { resolveOptions } from './configuration/resolve-options.ts'
import type { Start } from './loader/bundle.ts'
import type { ParsedCommand } from './parser/parsed-command.ts'
import { openSource, resolveSource } from './reading/open-source.ts'

type ConfiguredCommand = ParsedCommand & {
  kind: 'report' | 'export' | 'plan' | 'what-if' | 'check-network' | 'print-config' | 'watch' | 'status' | 'dashboard'
}

/** Runs a command that reads the configuration file, and sets the exit code. */
export async function runConfiguredCommand(command: ConfiguredCommand, start: Start): Promise<void> {
  switch (command.kind) {
    case 'report':
      return printReport(command)
    case 'export':
      return exportSource(command)
    case 'plan':
      return plan(command)
    case 'what-if':
      return whatIf(command)
    case 'check-network':
      return checkNetwork(command)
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

/** Uses the same time zone as the dashboard. */
async function printReport({ file, from, to }: ParsedCommand & { kind: 'report' }): Promise<void> {
  const loaded = await loadConfiguration(process.env)
  if (!loaded.ok) return failCommand(loaded.text, EXIT_INPUT)
  printNotice(loaded)
  const { runReport } = await import('./commands/run-report.ts')
  const reported = await runReport(file, { from, to }, loaded.configuration.timeZone ?? DEFAULT_PREFERENCES.timeZone)
  for (const notice of reported.notices) process.stderr.write(`swarmtop: ${visibleText(notice)}\n`)
  if (!reported.ok) return failCommand(reported.text, reported.isUsageError ? EXIT_USAGE : EXIT_INPUT)
  process.stdout.write(reported.markdown)
}

async function exportSource(command: ParsedCommand & { kind: 'export' }): Promise<void> {
  const removeSignalHandlers = exitOnSignals()
  const { exportRecording, exportMoment } = await import('./commands/export/run-export.ts')
  if (command.source.kind === 'recording') process.exitCode = await exportRecording(command.source.file, command)
  else {
    const options = await loadOptions({ ...DEFAULT_OPTIONS, source: command.source })
    if (options === null) return
    const source = await openSource(command.source)
    if (source === null) return
    process.exitCode = await exportMoment(command, options, source)
  }
  removeSignalHandlers()
}

async function plan(command: ParsedCommand & { kind: 'plan' }): Promise<void> {
  const removeSignalHandlers = exitOnSignals()
  const options = await loadOptions(command.options)
  if (options === null) return
  const source = await openSource(options.source)
  if (source === null) return
  const { runPlan } = await import('./commands/plan/run-plan.ts')
  process.exitCode = await runPlan(command, { options, source, removeSignalHandlers })
}

async function whatIf(command: ParsedCommand & { kind: 'what-if' }): Promise<void> {
  exitOnSignals()
  const options = await loadOptions(command.options)
  if (options === null) return
  const source = await openSource(options.source)
  if (source === null) return
  const { runWhatIf } = await import('./commands/what-if/run-what-if.ts')
  process.exitCode = await runWhatIf(command, options, source)
}

async function checkNetwork(command: ParsedCommand & { kind: 'check-network' }): Promise<void> {
  const removeSignalHandlers = exitOnSignals()
  const options = await loadOptions(command.options)
  if (options === null) return
  if (options.isReadOnly && command.image !== null)
    return failCommand('--traffic creates services, which read-only mode refuses: check without --traffic', EXIT_USAGE)
  const source = await openSource(options.source)
  if (source === null) return
  const { runCheckNetwork } = await import('./commands/check-network/run-check-network.ts')
  process.exitCode = await runCheckNetwork(command, { options, source, removeSignalHandlers })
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
  const source = await resolveSource(options.source, describeSource)
  if (source === null) return
  const { formatConfig } = await import('./configuration/format-config.ts')
  process.stdout.write(formatConfig(options, source))
}

async function watchForProblems(
  { command, forMs, options: given }: ParsedCommand & { kind: 'watch' },
  start: Start,
): Promise<void> {
  exitOnSignals()
  const options = await loadOptions(given)
  if (options === null) return
  const source = await openSource(options.source)
  if (source === null) return
  const { runWatch } = await import('./commands/watch/run-watch.ts')
  start.saveCompileCache(false)
  runWatch(options, source, { command, forMs })
}

async function runStatusOrDashboard(
  command: ParsedCommand & { kind: 'status' | 'dashboard' },
  start: Start,
): Promise<void> {
  const removeSignalHandlers = exitOnSignals()
  const options = await loadOptions(command.options)
  if (options === null) return
  if (command.kind === 'dashboard' && isDashboardPossible()) {
    const { startDashboard } = await import('./commands/start-dashboard.ts')
    return startDashboard(options, start, removeSignalHandlers)
  }
  if (options.source.kind === 'recording') return printEndOfRecording(options, options.source.file)
  if (options.record !== null || options.castFile !== null)
    process.stderr.write('swarmtop: nothing is recorded, since the dashboard needs a terminal\n')
  const source = await openSource(options.source)
  if (source === null) return
  const { runStatus } = await import('./commands/status/run-status.ts')
  const { asJson, waitMs } = command.kind === 'status' ? command : { asJson: false, waitMs: MAX_ELECTION_MS }
  process.exitCode = await runStatus(options, source, { asJson, waitMs })
}

/** Whether the dashboard can run on this terminal. If not, prints the reason. */
function isDashboardPossible(): boolean {
  if (!process.stdin.isTTY || !process.stdout.isTTY) return false
  const reason = explainUnusableTerminal(process.env)
  if (reason !== null) process.stderr.write(`swarmtop: ${reason}. The status is printed once instead\n`)
  return reason === null
}

/** A replay without a terminal. */
async function printEndOfRecording(options: Options, file: string): Promise<void> {
  const { stateAtReplayEnd, openReplay } = await import('../dashboard/entry-points/open-replay.ts')
  const opened = await openReplay(file)
  if (!opened.ok) return failCommand(opened.text, EXIT_INPUT)
  for (const notice of opened.replay.notices) {
    if (!opened.replay.printedNotices.has(notice)) process.stderr.write(`swarmtop: ${visibleText(notice)}\n`)
  }
  const { printVerdict } = await import('./commands/status/run-status.ts')
  const last = stateAtReplayEnd(options, opened.replay)
  const source = { kind: 'recording', name: `${opened.replay.name} at ${new Date(last.now).toISOString()}` } as const
  process.exitCode = printVerdict(last, source, { asJson: false, isAscii: options.isAscii })
}

/** Adds the configuration file to the options. On an error, prints it, sets the exit code and returns null. */
async function loadOptions(given: GivenOptions): Promise<Options | null> {
  const loaded = await loadConfiguration(process.env)
  if (loaded.ok) {
    printNotice(loaded)
    return resolveOptions(given, loaded, DEFAULT_PREFERENCES, process.env)
  }
  failCommand(loaded.text, EXIT_INPUT)
  return null
}

function printNotice({ notice }: LoadedConfiguration & { readonly ok: true }): void {
  if (notice !== undefined) process.stderr.write(`swarmtop: ${visibleText(notice)}\n`)
}
