import { type Clock, SYSTEM_CLOCK, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import type { Engine, ListedKind } from '../../engine/engine.ts'
import { runProgram } from '../../engine/run-program.ts'
import type { CommandPlan } from '../../operations/commands/command-plan.ts'
import { ListenError } from '../../simulator/server/unix-sockets.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import { listSecretValues } from '../../swarm/masking/find-passwords.ts'
import type { CommandEnd } from '../commands/build-command-plan.ts'
import type { CopyAnswer, CopyRequest } from '../commands/command-trial.ts'
import type { InitialSwarm } from '../initial-swarm.ts'
import { readDeployedServices } from './read-deploys.ts'
import { createSandbox, type Sandbox, SandboxError } from './sandbox.ts'
import { serveCopy } from './serve-copy.ts'

/** Finds out what a command would change, by running it in a sandbox against a simulated copy of the swarm. */
export async function planCommand(options: PlanOptions): Promise<PlannedCommand> {
  let sandbox: Sandbox | null = null
  try {
    sandbox = createSandbox(options.words, options.environment)
    const initial = await readInitialSwarm(options)
    if (typeof initial === 'string') return { ok: false, reason: 'no-reading', text: initial }
    return { ok: true, plan: await runOnCopy(await options.openCopy(initial), sandbox, options) }
  } catch (error) {
    if (error instanceof SandboxError || error instanceof ListenError)
      return { ok: false, reason: 'not-run', text: error.message }
    if (error instanceof Error && 'syscall' in error)
      return { ok: false, reason: 'not-run', text: `Can't run the command: ${error.message}` }
    throw error
  } finally {
    sandbox?.remove()
  }
}

/** `no-reading`: a part of the swarm can't be read. `not-run`: the command can't be started. `text`: one sentence. */
export type PlannedCommand =
  | { readonly ok: true; readonly plan: CommandPlan }
  | { readonly ok: false; readonly reason: 'no-reading' | 'not-run'; readonly text: string }

/** A `CommandCopy`, in this thread or in another one. */
export type RemoteCopy = {
  readonly answer: (request: CopyRequest, pausedMs: number) => Promise<CopyAnswer | null> | CopyAnswer | null
  readonly finish: (end: CommandEnd) => Promise<CommandPlan> | CommandPlan
}

export type PlanOptions = {
  /** The program and its arguments. */
  readonly words: readonly string[]
  readonly environment: NodeJS.ProcessEnv
  /** The real engine. It receives only GET requests. */
  readonly engine: Pick<Engine, 'fetchResource' | 'askRegistry'>
  /** A whole reading of that engine. */
  readonly reading: ApiReading
  readonly openCopy: (initial: InitialSwarm) => Promise<RemoteCopy> | RemoteCopy
  /** Ends the command and rejects the call. */
  readonly signal: AbortSignal
  readonly hasInput?: boolean
  /** Called once if the command still runs after a few seconds. */
  readonly onSlow?: () => void
  /** Measures the pauses between the requests of the command. */
  readonly clock?: Clock
}

const MISSING_KINDS: readonly ListedKind[] = ['networks', 'secrets', 'configs']

/** Fetches the objects that the copy needs and a reading lacks. Returns an error message if a list cannot be read. */
async function readInitialSwarm({ engine, reading, signal }: PlanOptions): Promise<InitialSwarm | string> {
  const answers = await withTimeout(SYSTEM_CLOCK, LIMITS.callsMs.lists, timeout =>
    Promise.all(MISSING_KINDS.map(kind => engine.fetchResource({ kind }, AbortSignal.any([signal, timeout])))),
  )
  const lists = []
  for (const [index, answer] of answers.entries()) {
    const need = `A plan needs the ${MISSING_KINDS[index]} of the swarm`
    if (!answer.ok) return `${need}: ${explainEngineProblem(answer.problem)}`
    if (!Array.isArray(answer.value)) return `${need}: the answer is not a list`
    lists.push(answer.value)
  }
  const [networks = [], secrets = [], configs = []] = lists
  return { reading, cluster: null, networks, secrets, configs, hasQuorum: true }
}

const SLOW_AFTER_MS = 5_000

/** Serves the copy on the sandbox's socket while the command runs. A `null` answer of the copy stops the command. */
async function runOnCopy(copy: RemoteCopy, sandbox: Sandbox, options: PlanOptions): Promise<CommandPlan> {
  const { words, engine, signal, hasInput = false, clock = SYSTEM_CLOCK } = options
  const stopped = new AbortController()
  const server = await serveCopy({
    socketPath: sandbox.socketPath,
    answer: async (request, pausedMs) => {
      const answer = await copy.answer(request, pausedMs)
      if (answer === null) stopped.abort()
      return answer
    },
    askRegistry: engine.askRegistry,
    onRequestLimit: () => stopped.abort('requests'),
    clock,
  })
  const { environment } = sandbox
  const runOptions = { environment, limit: LIMITS.programs.planned, hasInput, signal, stopSignal: stopped.signal }
  const slowTimer = setTimeout(() => options.onSlow?.(), SLOW_AFTER_MS)
  const ended = await runProgram(sandbox.words, runOptions).finally(() => {
    clearTimeout(slowTimer)
    return server.close()
  })
  signal.throwIfAborted()
  const wasStopped = stopped.signal.aborted || ended.exceededLimit !== null
  return copy.finish({
    ...ended,
    ...server.requests(),
    words,
    exitCode: wasStopped ? null : ended.exitCode,
    exceededLimit: stopped.signal.reason === 'requests' ? 'requests' : ended.exceededLimit,
    secrets: listSecretValues(environment),
    refusedCalls: sandbox.listRefusedCalls(),
    registryCalls: sandbox.listRegistryCalls(),
    stackServices: await readDeployedServices(sandbox.listDeployCalls()),
  })
}
