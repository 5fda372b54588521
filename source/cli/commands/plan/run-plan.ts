import { once } from 'node:events'
import { isatty } from 'node:tty'
import { convertProcessSignalToExitCode } from 'node:util'
import { EXIT_NO_READING, PLAN_EXIT_CODES } from '../../../basics/exit-codes.ts'
import { formatJsonOutput } from '../../../basics/visible-text.ts'
import type { Engines } from '../../../connections/engines.ts'
import type { Options } from '../../../dashboard/options.ts'
import { isMeasuring } from '../../../dashboard/state/node-reports.ts'
import { type CommandPlan, judgePlan, type PlanResult, toPlanJson } from '../../../operations/commands/command-plan.ts'
import { addInventoryProblems, reportsNamedVolume } from '../../../operations/commands/inventory-problems.ts'
import { explainIncompletePlan } from '../../../operations/commands/list-trouble.ts'
import { type PlannedCommand, planCommand, type RemoteCopy } from '../../../planning/sandbox/plan-command.ts'
import { openCopyInWorker, startWorker } from '../../../planning/worker-calls.ts'
import { EXIT_SIGNALS } from '../../../process/exit-process.ts'
import { failCommand, printMessage } from '../../../process/messages.ts'
import { createProgressLine } from '../../../process/progress-line.ts'
import type { OutputFormat, ParsedCommand } from '../../parser/parsed-command.ts'
import { readTextOptions } from '../../printer.ts'
import { openNodeReader } from '../../reading/node-reader.ts'
import type { SourceContext } from '../../reading/open-source.ts'
import { type FirstReading, startReading } from '../../reading/read-once.ts'
import { formatPlanAsMarkdown, formatPlanAsText } from './format-plan.ts'

const EXIT_CODES = {
  ...PLAN_EXIT_CODES,
  'no-reading': EXIT_NO_READING,
  'not-run': PLAN_EXIT_CODES.failed,
} as const satisfies Record<PlanResult | (PlannedCommand & { ok: false })['reason'], number>

/** Prints the plan of a command, and resolves with the exit code. */
export async function runPlan(command: ParsedCommand & { kind: 'plan' }, context: SourceContext): Promise<number> {
  const { options, source } = context
  const { connection, read } = startReading(options, source)
  const interrupted = new AbortController()
  // The copy of a large swarm works for seconds without a pause, and this thread has to handle Ctrl+C meanwhile.
  const worker = startWorker()
  try {
    const found = await read(command.waitMs)
    if (!found.ok) return failCommand(found.text, EXIT_CODES['no-reading'], options.isAscii)
    for (const name of EXIT_SIGNALS) process.once(name, () => interrupted.abort(name))
    context.removeSignalHandlers()
    const whatIf = command.hasWhatIf ? { zoneLabel: options.preferences.zoneLabel } : undefined
    const planned = await planCommand({
      words: command.words,
      environment: process.env,
      engine: connection.engines.at(found.shown.host),
      reading: found.reading,
      openCopy: async initial => {
        const copy = await openCopyInWorker(worker, initial, interrupted.signal, whatIf)
        return command.hasWhatIf ? announceWhatIf(copy) : copy
      },
      onSlow: () => printMessage(STILL_RUNNING),
      signal: interrupted.signal,
      // The output is shown at the end, so the user could not see what a prompt asks for.
      hasInput: !isatty(0),
    })
    interrupted.signal.throwIfAborted()
    if (!planned.ok) return failCommand(planned.text, EXIT_CODES[planned.reason], options.isAscii)
    const plan = await Promise.race([
      addInventory(planned, found, connection.engines, options),
      once(interrupted.signal, 'abort').then(() => Promise.reject(interrupted.signal.reason)),
    ])
    // The text has the failure too, and its verdict has to be the last line of a terminal.
    const isShown = command.format === 'text' && isatty(1) && isatty(2)
    for (const text of isShown ? [] : explainIncompletePlan(plan)) printMessage(text, options.isAscii)
    process.stdout.write(formatPlan(plan, command.format, options))
    return EXIT_CODES[judgePlan(plan)]
  } catch (error) {
    if (!interrupted.signal.aborted) throw error
    return convertProcessSignalToExitCode(interrupted.signal.reason as NodeJS.Signals)
  } finally {
    void worker.terminate()
    await connection.close()
  }
}

/** Logs in to the other nodes only if the configuration has `measure`. */
async function addInventory(
  { plan, planAgain }: PlannedCommand & { readonly ok: true },
  found: FirstReading,
  engines: Engines,
  options: Options,
): Promise<CommandPlan> {
  const showProgress = createProgressLine(process.stderr)
  const reader = openNodeReader(found, { engines, options, mayLogIn: isMeasuring(found.state), showProgress })
  const inventory = await reader.readInventory(plan.moves ?? [])
  const { cluster } = found.shown
  const nodeVolumes = reportsNamedVolume(plan, cluster) ? await reader.readVolumes() : undefined
  const problem = reader.close()
  if (problem !== null) printMessage(problem, options.isAscii)
  return addInventoryProblems(nodeVolumes === undefined ? plan : await planAgain(nodeVolumes), cluster, inventory)
}

/** In a large swarm, the failures take much longer than the plan itself. */
const announceWhatIf = (copy: RemoteCopy): RemoteCopy => ({
  ...copy,
  finish: end => {
    const showProgress = createProgressLine(process.stderr)
    showProgress('Simulating failures before and after the change')
    return Promise.resolve(copy.finish(end)).finally(() => showProgress(null))
  },
})

const STILL_RUNNING = 'the command still runs on the copy. Its output follows at the end; Ctrl+C stops it'

function formatPlan(plan: CommandPlan, format: OutputFormat, options: Options): string {
  if (format === 'json') return formatJsonOutput(toPlanJson(plan))
  if (format === 'markdown') return formatPlanAsMarkdown(plan)
  return formatPlanAsText(plan, readTextOptions(options))
}
