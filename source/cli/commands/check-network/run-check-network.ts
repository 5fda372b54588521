import { createInterface } from 'node:readline'
import { convertProcessSignalToExitCode } from 'node:util'
import { SYSTEM_CLOCK } from '../../../basics/clock.ts'
import { EXIT_NO_READING, EXIT_USAGE, NETWORK_EXIT_CODES } from '../../../basics/exit-codes.ts'
import { ALL_NAMES, formatList } from '../../../basics/name-lists.ts'
import { formatJsonOutput } from '../../../basics/visible-text.ts'
import { runCheckPart } from '../../../connections/check-network.ts'
import type { Engines } from '../../../connections/engines.ts'
import { createNodeLinks } from '../../../connections/node-links.ts'
import type { Options } from '../../../dashboard/options.ts'
import { readAllNetworks } from '../../../engine/network/part-context.ts'
import { EXIT_SIGNALS } from '../../../process/exit-process.ts'
import { failCommand, printMessage } from '../../../process/messages.ts'
import { explainEngineProblem } from '../../../swarm/connection/engine-problem.ts'
import {
  createCheckScope,
  explainUnknownOverlay,
  listSkippableNodes,
  type PartChoice,
  type PartRequest,
} from '../../../swarm/network/network-check.ts'
import { createNetworkReport, type PartResults } from '../../../swarm/network/network-report.ts'
import {
  explainLeftProbes,
  findExpiredProbes,
  listRemovalCommands,
  type ProbeObject,
} from '../../../swarm/network/probes.ts'
import type { ParsedCommand } from '../../parser/parsed-command.ts'
import type { SourceContext } from '../../reading/open-source.ts'
import { startReading } from '../../reading/read-once.ts'
import { formatNetworkReport, toNetworkJson } from './format-network-report.ts'

/** Checks the overlay networks, prints the result, and resolves with the exit code. */
export async function runCheckNetwork(
  { network, image, triesPorts, skipsDrained, asJson, waitMs }: ParsedCommand & { kind: 'check-network' },
  { options, source, removeSignalHandlers }: SourceContext,
): Promise<number> {
  const { connection, read } = startReading(options, source)
  const interrupted = new AbortController()
  const { signal } = interrupted
  try {
    const found = await read(waitMs)
    if (!found.ok) return failCommand(found.text, EXIT_NO_READING)
    const { host, cluster } = found.shown
    const networks = await readAllNetworks(connection.engines.at(host), { clock: SYSTEM_CLOCK, signal })
    if (!networks.ok) return failCommand(explainEngineProblem(networks.problem), EXIT_NO_READING)
    const unknown = network === null ? null : explainUnknownOverlay(network, networks.value)
    if (unknown !== null) return failCommand(unknown, EXIT_USAGE)

    const { services, takenAt, scenario } = cluster.snapshot
    const choices: PartChoice[] = triesPorts ? [{ part: 'tables' }, { part: 'ports' }] : [{ part: 'tables' }]
    if (image !== null)
      choices.push({
        part: 'traffic',
        image,
        expired: await offerRemoval(findExpiredProbes(services, networks.value, takenAt)),
      })
    const scope = createCheckScope(cluster, network, skipsDrained)
    const requests = choices.map(choice => ({ ...choice, host, scope, isSimulated: scenario !== '' }))

    // A second signal must not interrupt the removal, nor must a closed terminal.
    for (const name of EXIT_SIGNALS) process.on(name, () => interrupted.abort(name))
    process.stderr.on('error', () => {})
    removeSignalHandlers()
    const parts = await runParts(requests, connection.engines, options, signal)
    if (signal.aborted) return convertProcessSignalToExitCode(signal.reason as NodeJS.Signals)
    const report = createNetworkReport(scope, parts)
    process.stdout.write(
      asJson
        ? formatJsonOutput(toNetworkJson(report))
        : formatNetworkReport(report, options.isAscii, listSkippableNodes(cluster)),
    )
    return NETWORK_EXIT_CODES[report.verdict]
  } finally {
    await connection.close()
  }
}

async function runParts(
  requests: readonly PartRequest[],
  engines: Engines,
  { nodeRules: rules }: Options,
  signal: AbortSignal,
): Promise<PartResults> {
  const links = createNodeLinks(engines, { rules, environment: process.env }, SYSTEM_CLOCK)
  // A login to a node ignores the signal.
  signal.addEventListener('abort', links.close)
  const onLeft = (objects: readonly ProbeObject[]): void => printMessage(explainLeftProbes(objects))
  const running = requests.map(async request => {
    const onProgress = createProgressPrinter(request.part)
    return [
      request.part,
      await runCheckPart(request, { engines, links, clock: SYSTEM_CLOCK, signal, onProgress, onLeft }),
    ] as const
  })
  // Even after a crash of another part, the probes are removed first.
  await Promise.allSettled(running)
  links.close()
  return Object.fromEntries(await Promise.all(running))
}

/** Prints each step once, without its countdown, and only on a terminal. */
function createProgressPrinter(part: string): (text: string) => void {
  let lastStep = ''
  return text => {
    const step = text.replaceAll(/\d+/g, '')
    if (step !== lastStep && process.stderr.isTTY) printMessage(`${part}: ${text}`)
    lastStep = step
  }
}

/** Resolves with the objects to remove. Without a terminal, it prints the commands instead of asking. */
async function offerRemoval(expired: readonly ProbeObject[]): Promise<readonly ProbeObject[]> {
  if (expired.length === 0) return []
  const found = 'Probes of an earlier check are past their time limit'
  if (!process.stdin.isTTY || !process.stderr.isTTY) {
    printMessage(`${found}. To remove them: ${listRemovalCommands(expired).join('; ')}`)
    return []
  }
  printMessage(
    `${found}: ${formatList(
      expired.map(({ name }) => name),
      ALL_NAMES,
    )}`,
  )
  process.stderr.write('Remove them? [y/N] ')
  const lines = createInterface({ input: process.stdin })
  const { value: answer = '' } = await lines[Symbol.asyncIterator]().next()
  lines.close()
  return /^y(?:es)?$/i.test(answer.trim()) ? expired : []
}
