import { EXIT_NO_READING, EXIT_USAGE, WHAT_IF_EXIT_CODES } from '../../../basics/exit-codes.ts'
import { formatJsonOutput } from '../../../basics/visible-text.ts'
import type { Source } from '../../../connections/find-source.ts'
import type { Options } from '../../../dashboard/options.ts'
import { isMeasuring } from '../../../dashboard/state/node-reports.ts'
import { addInventoryToCases, listMovesOfOutages } from '../../../operations/what-if/add-inventory.ts'
import { compareCases } from '../../../operations/what-if/explain-case.ts'
import { selectOutages } from '../../../operations/what-if/outage.ts'
import {
  findWorstResult,
  type WhatIfCase,
  type WhatIfReport,
  type WhatIfRequest,
} from '../../../operations/what-if/what-if-case.ts'
import { findCasesInWorker, startWorker } from '../../../planning/worker-calls.ts'
import { printMessage } from '../../../process/messages.ts'
import { createProgressLine, type ShowProgress } from '../../../process/progress-line.ts'
import type { ApiReading } from '../../../swarm/api/info.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import type { Inventory } from '../../../swarm/cluster/data/inventory.ts'
import { hasMovableVolume } from '../../../swarm/cluster/data/node-volumes.ts'
import type { OutputFormat, ParsedCommand } from '../../parser/parsed-command.ts'
import { readTextOptions } from '../../printer.ts'
import { openNodeReader } from '../../reading/node-reader.ts'
import type { SourceContext } from '../../reading/open-source.ts'
import { startReading } from '../../reading/read-once.ts'
import { formatWhatIfAsMarkdown, formatWhatIfAsText } from './format-what-if.ts'

/** Prints what the loss of nodes would do, and resolves with the exit code. */
export async function runWhatIf(
  command: ParsedCommand & { kind: 'what-if' },
  { options, source }: SourceContext,
): Promise<number> {
  const showProgress = createProgressLine(process.stderr)
  process.once('exit', () => showProgress(null))
  const warn = (text: string): void => {
    showProgress(null)
    printMessage(text, options.isAscii)
  }
  const prepared = await prepareRequest(command, source, { options, showProgress, warn })
  if ('exitCode' in prepared) {
    warn(prepared.text)
    return prepared.exitCode
  }
  const report = await collectCases(prepared, showProgress)
  if (typeof report === 'string') {
    warn(`The simulation failed: ${report}`)
    return EXIT_NO_READING
  }
  showProgress(null)
  process.stdout.write(formatReport(report, command.format, options))
  return WHAT_IF_EXIT_CODES[findWorstResult(report.cases)]
}

type Context = { readonly options: Options; readonly showProgress: ShowProgress; readonly warn: (text: string) => void }

type Prepared = {
  readonly reading: ApiReading
  readonly request: WhatIfRequest
  readonly cluster: Cluster
  readonly inventory: Inventory
}

/** The connection ends here, before the first simulation. */
async function prepareRequest(
  command: ParsedCommand & { kind: 'what-if' },
  source: Source,
  context: Context,
): Promise<Prepared | { readonly exitCode: number; readonly text: string }> {
  const { connection, read } = startReading(context.options, source)
  try {
    const found = await read(command.waitMs)
    if (!found.ok) return { exitCode: EXIT_NO_READING, text: found.text }
    const outages = selectOutages(command.words, found.shown.cluster, context.options.preferences.zoneLabel)
    if (typeof outages === 'string') return { exitCode: EXIT_USAGE, text: outages }
    if (outages.length === 0)
      return { exitCode: EXIT_NO_READING, text: 'The manager lists no node that is up: see swarmtop status' }
    const { options, showProgress, warn } = context
    const mayLogIn = command.measuresMemory || isMeasuring(found.state)
    const reader = openNodeReader(found, { engines: connection.engines, options, mayLogIn, showProgress })
    const { cluster } = found.shown
    const memoryByTask = await reader.measureMemory()
    const moves = listMovesOfOutages(outages, cluster)
    const inventory = await reader.readInventory(moves)
    const moved = moves.flatMap(({ serviceId }) => cluster.serviceById.get(serviceId) ?? [])
    const nodeVolumes = moved.some(entry => hasMovableVolume(entry, cluster)) ? await reader.readVolumes() : undefined
    const problem = reader.close()
    if (problem !== null) warn(problem)
    return { reading: { ...found.reading, nodeVolumes }, request: { outages, memoryByTask }, cluster, inventory }
  } finally {
    await connection.close()
  }
}

/** A worker simulates, so that this thread handles Ctrl+C at once. Resolves with its error if it fails. */
async function collectCases(
  { reading, request, cluster, inventory }: Prepared,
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
  return (
    error ?? {
      cases: addInventoryToCases(cases, request.outages, cluster, inventory).toSorted(compareCases),
      presumptions,
    }
  )
}

function formatReport(report: WhatIfReport, format: OutputFormat, options: Options): string {
  if (format === 'json') return formatJsonOutput({ result: findWorstResult(report.cases), ...report })
  return format === 'markdown' ? formatWhatIfAsMarkdown(report) : formatWhatIfAsText(report, readTextOptions(options))
}
