import type { Duplex } from 'node:stream'
import { formatMemory } from '../../basics/amounts.ts'
import { SYSTEM_CLOCK, withTimeout } from '../../basics/clock.ts'
import { formatShortDuration } from '../../basics/durations.ts'
import { LIMITS } from '../../basics/limits.ts'
import type { Engines } from '../../connections/engines.ts'
import { withDockerHost } from '../../engine/endpoints/docker-environment.ts'
import { type ProgramEnd, runProgram } from '../../engine/run-program.ts'
import { withLocalSocket } from '../../engine/ssh/local-socket.ts'
import { createDialCommand } from '../../engine/ssh/ssh-arguments.ts'
import { readSshConfiguration } from '../../engine/ssh/ssh-configuration.ts'
import { digestStackFiles } from '../../files/stack-files.ts'
import { acceptedOutcome, type Outcome, refusedOutcome } from '../../operations/changes/calls.ts'
import type { CommandPlanResult } from '../../operations/commands/ask-command.ts'
import { type UserCommand, wordsOf } from '../../operations/commands/user-command.ts'
import { type PlannedCommand, type PlanOptions, planCommand } from '../../planning/sandbox/plan-command.ts'
import { openCopyInWorker, type StartPlanWorker } from '../../planning/worker-calls.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import { explainOtherContent, findLastError, OTHER_CONTENT } from '../../swarm/masking/docker-output.ts'
import { listSecretValues } from '../../swarm/masking/find-passwords.ts'
import { createOutputMasker } from '../../swarm/masking/mask-output.ts'
import type { WatchedReading } from '../../swarm/snapshot/seen-state.ts'
import type { Effect } from '../state/effect.ts'

export type CommandContext = {
  readonly engines: Engines
  readonly environment: NodeJS.ProcessEnv
  readonly startPlanWorker: StartPlanWorker
}

type CommandEffect = Pick<WatchedReading, 'sharedPaths' | 'seenStates' | 'nodeVolumes'> & {
  readonly host: number
  readonly command: UserCommand
}

/** Plans a command in a worker thread of its own, so that no frame waits for the copy. `signal` ends both. */
export async function planUserCommand(
  effect: CommandEffect,
  context: CommandContext,
  signal: AbortSignal,
): Promise<CommandPlanResult> {
  const worker = context.startPlanWorker()
  try {
    const filesDigest = await digestFiles(effect.command)
    const planned = await readAndPlan(effect, context, initial => openCopyInWorker(worker, initial, signal), signal)
    return planned.ok ? { kind: 'plan', plan: planned.plan, filesDigest } : { kind: 'failed', text: planned.text }
  } catch (error) {
    return { kind: 'failed', text: `The plan failed: ${error instanceof Error ? error.message : String(error)}` }
  } finally {
    void worker.terminate()
  }
}

/** Reads the swarm again, on a connection of its own: the dashboard's readings may lack the latest tasks. */
export async function readAndPlan(
  { host, command, sharedPaths = [], seenStates, nodeVolumes }: CommandEffect,
  { engines, environment }: Omit<CommandContext, 'startPlanWorker'>,
  openCopy: PlanOptions['openCopy'],
  signal: AbortSignal,
): Promise<PlannedCommand> {
  const engine = engines.openAgain(host)
  try {
    const read = await withTimeout(SYSTEM_CLOCK, LIMITS.callsMs.planReading, limit =>
      engine.readSwarm(AbortSignal.any([signal, limit]), () => {}),
    )
    if (!read.ok) return { ok: false, reason: 'no-reading', text: explainEngineProblem(read.problem) }
    const words = wordsOf(command)
    const reading: WatchedReading = { ...read.value, sharedPaths, seenStates, nodeVolumes }
    return await planCommand({ words, environment, engine, reading, openCopy, signal })
  } finally {
    engine.close()
  }
}

/**
 * Runs a planned command on the real swarm. It continues if the dashboard quits. `keepLoginUntil` receives the end of a
 * command that uses swarmtop's own ssh login.
 */
export async function runUserCommand(
  { host, command, filesDigest }: Effect & { readonly kind: 'run-command' },
  context: CommandContext,
  keepLoginUntil: (whenEnded: Promise<unknown>) => void,
): Promise<Outcome> {
  const notRun = (text: string) => refusedOutcome({ kind: 'not-run', text })
  const environment = context.engines.dockerEnvironment(host, context.environment)
  if (environment === null)
    return notRun("the docker CLI can't use the certificates of the context for this manager; use a context for it")
  if ((await digestFiles(command)) !== filesDigest)
    return notRun('a file of the stack changed after the plan; deploy again')
  const runIn = (variables: NodeJS.ProcessEnv): Promise<ProgramEnd> =>
    runProgram(wordsOf(command), { environment: variables, limit: LIMITS.programs.confirmed })
  try {
    const connect = await findSharedConnection(context.engines, host)
    const running =
      connect === null ? runIn(environment) : withLocalSocket(connect, url => runIn(withDockerHost(environment, url)))
    if (connect !== null) keepLoginUntil(Promise.allSettled([running]))
    const ended = await running
    const { exitCode, exceededLimit } = ended
    if (exitCode === 0 && exceededLimit === null) return acceptedOutcome()
    const text = exceededLimit === null ? findError(command, ended, environment) : STOP_REASONS[exceededLimit]
    return refusedOutcome({ kind: 'command-failed', exitCode, text })
  } catch (error) {
    return notRun(error instanceof Error ? error.message : String(error))
  }
}

/**
 * Null if the docker CLI can connect by itself. Its ssh can't ask the user, lacks the keys for a found manager, and fails
 * on a `RemoteCommand`.
 */
async function findSharedConnection(engines: Engines, host: number): Promise<(() => Duplex) | null> {
  const endpoint = engines.endpointAt(host)
  if (endpoint.kind !== 'ssh') return null
  const { logins } = engines.at(host)
  const isNeeded =
    logins.needsUser ||
    endpoint.foundThrough !== undefined ||
    (await readSshConfiguration(endpoint)).remotecommand !== undefined
  return isNeeded ? () => logins.connect(endpoint, createDialCommand(endpoint)) : null
}

const STOP_REASONS = {
  output: `stopped after ${formatMemory(LIMITS.programs.confirmed.bytes)} of output; check what it has changed`,
  time: `stopped after ${formatShortDuration(LIMITS.programs.confirmed.ms)}; check what it has changed`,
} as const

/** The last error of the docker CLI, masked for the journal and for recordings. */
function findError(command: UserCommand, ended: ProgramEnd, environment: NodeJS.ProcessEnv): string {
  const mask = createOutputMasker(wordsOf(command), { variables: [], secrets: listSecretValues(environment) })
  const error = findLastError(mask(ended.output))
  // No plan predicts this refusal for a secret.
  const [, kind, name] = (error.includes(OTHER_CONTENT) && FAILED_UPDATE.exec(error)) || []
  return kind && name ? explainOtherContent(kind, name) : error
}

const FAILED_UPDATE = /failed to update (secret|config) (\S+): /

const digestFiles = (command: UserCommand): Promise<string> =>
  digestStackFiles(command.kind === 'deploy' ? command.files : [])
