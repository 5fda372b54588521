import { SYSTEM_CLOCK, withTimeout } from '../basics/clock.ts'
import { EXIT_NO_READING, EXIT_USAGE, WHAT_IF_EXIT_CODES } from '../basics/exit-codes.ts'
import { LIMITS } from '../basics/limits.ts'
import { formatCount } from '../basics/text.ts'
import { visibleJson, visibleText } from '../basics/visible-text.ts'
import { listTaskContainers } from '../dashboard/features/connection/node-calls.ts'
import type { Engines } from '../dashboard/runtime/engines.ts'
import type { Source } from '../dashboard/runtime/find-source.ts'
import { createNodeLinks } from '../dashboard/runtime/node-links.ts'
import type { Options } from '../dashboard/runtime/options.ts'
import { findCasesInWorker, startWorker } from '../dashboard/runtime/planner.ts'
import { createNodeTarget } from '../dashboard/state/hosts.ts'
import { isMeasuring } from '../dashboard/state/node-reports.ts'
import type { State } from '../dashboard/state/state.ts'
import { compareCases } from '../operations/what-if/explain-case.ts'
import { selectOutages } from '../operations/what-if/outage.ts'
import {
  findWorstResult,
  type WhatIfCase,
  type WhatIfReport,
  type WhatIfRequest,
} from '../operations/what-if/what-if-case.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import { explainNodeProblem } from '../swarm/nodes/node-problem.ts'
import { formatWhatIfAsMarkdown, formatWhatIfAsText } from './format-what-if.ts'
import type { OutputFormat, ParsedCommand } from './parsed-command.ts'
import { readTextOptions } from './printer.ts'
import { startReading } from './read-once.ts'
import { createProgressLine, type ShowProgress } from './render-progress.ts'

/** Prints what the loss of nodes would do, and resolves with the exit code. */
export async function runWhatIf(
  command: ParsedCommand & { kind: 'what-if' },
  options: Options,
  source: Source,
): Promise<number> {
  const showProgress = createProgressLine(process.stderr)
  process.once('exit', () => showProgress(null))
  const warn = (text: string): void => {
    showProgress(null)
    process.stderr.write(`swarmtop: ${visibleText(text, options.isAscii)}\n`)
  }
  const prepared = await prepareRequest(command, source, { options, showProgress, warn })
  if ('exitCode' in prepared) {
    warn(prepared.text)
    return prepared.exitCode
  }
  const report = await collectCases(prepared.reading, prepared.request, showProgress)
  if (typeof report === 'string') {
    warn(`The simulation failed: ${report}`)
    return EXIT_NO_READING
  }
  showProgress(null)
  process.stdout.write(formatReport(report, command.format, options))
  return WHAT_IF_EXIT_CODES[findWorstResult(report.cases)]
}

type Context = { readonly options: Options; readonly showProgress: ShowProgress; readonly warn: (text: string) => void }

type Prepared =
  | { readonly reading: ApiReading; readonly request: WhatIfRequest }
  | { readonly exitCode: number; readonly text: string }

/** The connection ends here, before the first simulation. */
async function prepareRequest(
  command: ParsedCommand & { kind: 'what-if' },
  source: Source,
  context: Context,
): Promise<Prepared> {
  const { connection, read } = startReading(context.options, source)
  try {
    const found = await read(command.waitMs)
    if (!found.ok) return { exitCode: EXIT_NO_READING, text: found.text }
    const outages = selectOutages(command.words, found.shown.cluster, context.options.preferences.zoneLabel)
    if (typeof outages === 'string') return { exitCode: EXIT_USAGE, text: outages }
    if (outages.length === 0)
      return { exitCode: EXIT_NO_READING, text: 'The manager lists no node that is up: see swarmtop status' }
    const isWanted = command.measuresMemory || isMeasuring(found.state)
    const memoryByTask = isWanted ? await measureMemory(found.state, connection.engines, context) : new Map()
    return { reading: found.reading, request: { outages, memoryByTask } }
  } finally {
    await connection.close()
  }
}

const PARALLEL_NODES = 16

/** Warns of the first node that cannot be measured. The presumptions say how many were. */
async function measureMemory(
  state: State,
  engines: Engines,
  { options, showProgress, warn }: Context,
): Promise<WhatIfRequest['memoryByTask']> {
  const links = createNodeLinks(engines, { rules: options.nodeRules, environment: process.env }, SYSTEM_CLOCK)
  const nodes = state.swarm.reading?.cluster.nodes.filter(({ running }) => running > 0) ?? []
  const remaining = nodes.entries()
  const memoryByTask = new Map<string, number>()
  const problems: string[] = []
  const measureRemaining = async (): Promise<void> => {
    for (const [index, entry] of remaining) {
      showProgress(`Measuring memory: node ${index + 1} of ${nodes.length}`)
      const limitMs = entry.isSelf ? LIMITS.callsMs.sharedNodeRead : LIMITS.callsMs.nodeRead
      const read = await links.use(createNodeTarget(state, entry), link =>
        withTimeout(SYSTEM_CLOCK, limitMs, signal => link.readUsage(listTaskContainers(entry), signal)),
      )
      if (!read.ok) {
        const { text, command } = explainNodeProblem(entry.name, read.problem)
        problems.push([text, command].filter(Boolean).join(' '))
      } else
        for (const [taskId, { memoryBytes }] of read.value)
          if (memoryBytes !== null) memoryByTask.set(taskId, memoryBytes)
    }
  }
  await Promise.all(Array.from({ length: PARALLEL_NODES }, measureRemaining)).finally(links.close)
  if (problems.length > 0) warn(`Can't measure ${formatCount(problems.length, 'node')}. ${problems[0]}`)
  return memoryByTask
}

/** A worker simulates, so that this thread handles Ctrl+C at once. Resolves with its error if it fails. */
async function collectCases(
  reading: ApiReading,
  request: WhatIfRequest,
  showProgress: ShowProgress,
): Promise<WhatIfReport | string> {
  const cases: WhatIfCase[] = []
  let presumptions: readonly string[] = []
  const showCount = () => showProgress(`Simulating failures on a copy: ${cases.length} of ${request.outages.length}`)
  showCount()
  const error = await findCasesInWorker(startWorker(), reading, request, part => {
    cases.push(...part.cases)
    presumptions = part.presumptions ?? []
    showCount()
  })
  return error ?? { cases: cases.toSorted(compareCases), presumptions }
}

function formatReport(report: WhatIfReport, format: OutputFormat, options: Options): string {
  if (format === 'json')
    return `${visibleJson(JSON.stringify({ result: findWorstResult(report.cases), ...report }, null, 2))}\n`
  return format === 'markdown' ? formatWhatIfAsMarkdown(report) : formatWhatIfAsText(report, readTextOptions(options))
}
