import { assertNever } from '../basics/assert-never.ts'
import { EXIT_INPUT, EXIT_OK, EXIT_USAGE, PLAN_EXIT_CODES } from '../basics/exit-codes.ts'
import { describeSource } from '../connections/find-source.ts'
import type { GivenOptions, Options } from '../dashboard/options.ts'
import { DEFAULT_PREFERENCES } from '../dashboard/state/initial-state.ts'
import { MAX_ELECTION_MS } from '../dashboard/state/lost-quorum.ts'
import { findPlannableWords } from '../operations/commands/plannable-command.ts'
import { explainUnusableTerminal } from '../process/capabilities.ts'
import { exitOnSignals } from '../process/exit-process.ts'
import { failCommand, printMessage } from '../process/messages.ts'
import { loadConfiguration } from './configuration/load-configuration.ts'
import { resolveOptions } from './configuration/resolve-options.ts'
import type { Start } from './loader/bundle.ts'
import type { ParsedCommand } from './parser/parsed-command.ts'
import { openSource, reportSource, type SourceContext } from './reading/open-source.ts'

type SwarmCommand = ParsedCommand & {
  kind: 'export' | 'plan' | 'what-if' | 'check-network' | 'watch' | 'status' | 'wait'
}

type ConfiguredCommand = SwarmCommand | (ParsedCommand & { kind: 'report' | 'print-config' | 'dashboard' })

/** Runs a command that reads the configuration file, and resolves with the exit code. */
export async function runConfiguredCommand(command: ConfiguredCommand, start: Start): Promise<number> {
  // These two have nothing to clean up, and a handler would have to wait for the long steps of a report.
  const needsCleanUp = command.kind !== 'report' && command.kind !== 'print-config'
  const removeSignalHandlers = needsCleanUp ? exitOnSignals() : () => {}
  const loaded = await loadConfiguration(process.env)
  if (!loaded.ok) return failCommand(loaded.text.split('\n'), EXIT_INPUT)
  for (const warning of loaded.warnings ?? []) printMessage(warning)
  if (command.kind === 'report') {
    const { runReport } = await import('./commands/run-report.ts')
    return runReport(command, loaded.configuration.timeZone ?? DEFAULT_PREFERENCES.timeZone)
  }

  const given = command.kind === 'export' ? { ...EXPORT_OPTIONS, source: command.source } : command.options
  const options = resolveOptions(given, loaded, DEFAULT_PREFERENCES, process.env)
  const context = { options, removeSignalHandlers }
  if (command.kind === 'print-config') return printConfig(options)
  return command.kind === 'dashboard'
    ? runDashboardOrStatus(command, context, start)
    : runSwarmCommand(command, context, start)
}

type OptionsContext = Omit<SourceContext, 'source'>

const EXPORT_OPTIONS: Omit<GivenOptions, 'source'> = {
  intervalMs: null,
  isReadOnly: true,
  isAscii: false,
  hasColour: false,
  record: null,
  castFile: null,
  bytesPerSecond: null,
}

async function runSwarmCommand(
  command: SwarmCommand,
  { options, removeSignalHandlers }: OptionsContext,
  start: Start,
): Promise<number> {
  if (command.kind === 'check-network' && command.image !== null && options.isReadOnly)
    return failCommand('--traffic creates services, which read-only mode refuses: check without --traffic', EXIT_USAGE)
  const plannable = command.kind === 'plan' ? findPlannableWords(command.words) : null
  if (typeof plannable === 'string') return failCommand(plannable, PLAN_EXIT_CODES.failed, options.isAscii)
  const source = await openSource(options.source)
  if (typeof source === 'number') return source
  const context = { options, source, removeSignalHandlers }
  switch (command.kind) {
    case 'status':
      return (await import('./commands/status/run-status.ts')).runStatus(command, context)
    case 'wait':
      return (await import('./commands/wait/run-wait.ts')).runWait(command, context)
    case 'export':
      return (await import('./commands/export/run-export.ts')).exportMoment(command, context)
    case 'plan':
      return (await import('./commands/plan/run-plan.ts')).runPlan(command, context)
    case 'what-if':
      return (await import('./commands/what-if/run-what-if.ts')).runWhatIf(command, context)
    case 'check-network':
      return (await import('./commands/check-network/run-check-network.ts')).runCheckNetwork(command, context)
    case 'watch': {
      const { runWatch } = await import('./commands/watch/run-watch.ts')
      start.saveCompileCache(false)
      runWatch(command, context)
      return EXIT_OK
    }
    default:
      return assertNever(command)
  }
}

async function printConfig(options: Options): Promise<number> {
  const source = reportSource(await describeSource(options.source))
  if (typeof source === 'number') return source
  const { formatConfig } = await import('./configuration/format-config.ts')
  process.stdout.write(formatConfig(options, source))
  return EXIT_OK
}

async function runDashboardOrStatus(
  command: ParsedCommand & { kind: 'dashboard' },
  context: OptionsContext,
  start: Start,
): Promise<number> {
  const { options, removeSignalHandlers } = context
  if (isDashboardPossible())
    return (await import('./commands/start-dashboard.ts')).startDashboard(options, start, removeSignalHandlers)
  if (options.source.kind === 'recording')
    return (await import('./commands/status/run-status.ts')).printRecordedStatus(options, options.source)
  if (options.record !== null || options.castFile !== null)
    printMessage('nothing is recorded, since the dashboard needs a terminal')
  return runSwarmCommand({ ...command, kind: 'status', asJson: false, waitMs: MAX_ELECTION_MS }, context, start)
}

/** Whether the dashboard can run on this terminal. If not, prints the reason. */
function isDashboardPossible(): boolean {
  if (!process.stdin.isTTY || !process.stdout.isTTY) return false
  const reason = explainUnusableTerminal(process.env)
  if (reason !== null) printMessage(`${reason}. The status is printed once instead`)
  return reason === null
}
