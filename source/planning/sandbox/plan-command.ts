import { SYSTEM_CLOCK, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { withDockerHost } from '../../engine/endpoints/docker-environment.ts'
import type { Engine, ListedKind } from '../../engine/engine.ts'
import { findProgram, runProgram } from '../../engine/run-program.ts'
import type { CommandPlan } from '../../operations/commands/command-plan.ts'
import { findPlannableWords } from '../../operations/commands/plannable-command.ts'
import { ListenError } from '../../simulator/server/unix-sockets.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import type { NodeVolumes } from '../../swarm/api/volume.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import { listSecretValues } from '../../swarm/masking/find-passwords.ts'
import type { CommandEnd } from '../commands/build-command-plan.ts'
import type { CopyAnswer, CopyRequest } from '../commands/command-trial.ts'
import type { InitialSwarm } from '../initial-swarm.ts'
import { readDeployedNetworks, readDeployedServices } from './read-deploys.ts'
import { serveCopy } from './serve-copy.ts'

/** Finds out what a docker command would change, by running it against a simulated copy of the swarm. */
export async function planCommand(options: PlanOptions): Promise<PlannedCommand> {
  const notRun = (text: string): PlannedCommand => ({ ok: false, reason: 'not-run', text })
  const dockerWords = findPlannableWords(options.words)
  if (typeof dockerWords === 'string') return notRun(dockerWords)
  const [program = ''] = options.words
  if (findProgram(program, options.environment) === null) return notRun(explainMissingDocker(program))
  try {
    const initial = await readInitialSwarm(options)
    if (typeof initial === 'string') return { ok: false, reason: 'no-reading', text: initial }
    const copy = await options.openCopy(initial)
    const end = await runOnCopy(copy, options)
    const stackServices = await readDeployedServices(dockerWords, options.environment)
    const stackNetworks = await readDeployedNetworks(dockerWords, options.environment)
    const finish = async (nodeVolumes?: NodeVolumes): Promise<CommandPlan> =>
      copy.finish({ ...end, dockerWords, stackServices, stackNetworks, nodeVolumes })
    return { ok: true, plan: await finish(), planAgain: finish }
  } catch (error) {
    if (error instanceof ListenError) return notRun(error.message)
    if (error instanceof Error && 'syscall' in error) return notRun(`Can't run the command: ${error.message}`)
    throw error
  }
}

/** `no-reading`: a part of the swarm can't be read. `not-run`: the command can't be started. `text`: one sentence. */
export type PlannedCommand =
  | {
      readonly ok: true
      readonly plan: CommandPlan
      /** Judges the same requests with the volumes of the nodes. The command does not run again. */
      readonly planAgain: (nodeVolumes: NodeVolumes) => Promise<CommandPlan>
    }
  | { readonly ok: false; readonly reason: 'no-reading' | 'not-run'; readonly text: string }

/** A `CommandCopy`, in this thread or in another one. */
export type RemoteCopy = {
  readonly answer: (request: CopyRequest) => Promise<CopyAnswer | null> | CopyAnswer | null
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
}

const explainMissingDocker = (program: string): string =>
  program === 'docker'
    ? 'A plan needs the docker CLI, which is not on the PATH: install it on this machine; it needs no engine here'
    : `Command not found: ${program} is missing or not executable; check the path`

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

/** Serves the copy on a socket while the command runs. A `null` answer of the copy stops the command. */
async function runOnCopy(
  copy: RemoteCopy,
  options: PlanOptions,
): Promise<Omit<CommandEnd, 'dockerWords' | 'stackServices' | 'stackNetworks'>> {
  const { words, engine, reading, signal, hasInput = false } = options
  const stopped = new AbortController()
  const server = await serveCopy({
    answer: async request => {
      const answer = await copy.answer(request)
      if (answer === null) stopped.abort()
      return answer
    },
    askRegistry: engine.askRegistry,
    // Some versions of the docker CLI, such as 29.5.2, don't ask in `service update --image`.
    needsLookup: (route, image) => !NO_RESOLVING.test(words.join(' ')) && changesImage(route, image, reading),
  })
  // The variables are not enough: `docker` can be a wrapper that drops them, as sudo does, or sets its own.
  const wordsOnCopy = words.toSpliced(1, 0, '--host', server.url)
  const environment = withDockerHost(options.environment, server.url)
  const runOptions = { environment, limit: LIMITS.programs.planned, hasInput, signal, stopSignal: stopped.signal }
  const slowTimer = setTimeout(() => options.onSlow?.(), SLOW_AFTER_MS)
  const ended = await runProgram(wordsOnCopy, runOptions).finally(() => {
    clearTimeout(slowTimer)
    return server.close()
  })
  signal.throwIfAborted()
  const wasStopped = stopped.signal.aborted || ended.exceededLimit !== null
  return {
    ...ended,
    ...server.requests(),
    words,
    exitCode: wasStopped ? null : ended.exitCode,
    secrets: listSecretValues(environment),
  }
}

const NO_RESOLVING = / --(?:no-resolve-image(?!=false)|resolve-image[= ]never)/

const changesImage = (route: string, image: string, { services }: ApiReading): boolean =>
  services.some(
    ({ ID, Spec }) => route === `/services/${ID}/update` && Spec?.TaskTemplate?.ContainerSpec?.Image !== image,
  )
