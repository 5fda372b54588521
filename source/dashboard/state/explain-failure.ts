import { formatShellCommand } from '../../basics/shell-command.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { ConnectionStatus } from '../../recording/entry.ts'
import {
  type EngineProblem,
  explainEngineProblem,
  needsTerminalLogin,
  RESCUE_MANAGER,
} from '../../swarm/connection/engine-problem.ts'
import { findSshRefusals, isCountedLogin } from '../../swarm/connection/ssh-refusal.ts'
import { measureDisplayMs } from './clock.ts'
import { findDroppedManager } from './dropped-managers.ts'
import { isDiscoveredHost, listManagers, listUsableHosts, nameHost } from './hosts.ts'
import { machineOfSocket } from './journal-text.ts'
import { keyHint } from './key-hints.ts'
import { isSimulated, isSimulationSilent } from './simulation.ts'
import type { State } from './state.ts'

/** `remedy`: a shell command, and a text that says what it does. */
export type FailureExplanation = {
  readonly text: string
  readonly remedy?: { readonly text: string; readonly command: string }
}

/** Why the last host gave no reading. In a simulation, the simulation may have stopped, or a machine may be off. */
export function describeFailure(state: State, problem: EngineProblem): FailureExplanation {
  const dropped = findDroppedManager(state, problem)
  if (dropped !== null)
    return {
      text: `${dropped.name} reports no swarm, but may have the last copy; don't init or join there: ${RESCUE_MANAGER}`,
    }
  return explainSimulationFailure(state, problem) ?? { text: explainEngineProblem(problem) }
}

/** The reason without a remedy: for single rows, and for the exit, when the program's own simulation has ended too. */
export const explainFailure = (state: State, problem: EngineProblem): string => describeFailure(state, problem).text

function explainSimulationFailure(state: State, problem: EngineProblem): FailureExplanation | null {
  const { settings } = state
  const { simulation } = state.swarm
  if (simulation === null) return null
  const [first = ''] = settings.hosts
  if (problem.kind === 'not-a-swarm' && settings.source.kind === 'simulator') {
    return {
      text: 'There is no swarm yet',
      remedy: {
        text: 'This command creates a swarm:',
        command: formatShellCommand(['docker', '-H', first, 'swarm', 'init']),
      },
    }
  }
  const socket = findSilentSocket(problem)
  if (socket === null) return null
  if (isSimulationSilent(simulation)) return { text: 'The simulation has stopped' }
  const name = machineOfSocket(socket)
  const power = simulation.status?.machines.find(machine => machine.name === name)?.power
  if (power === 'off')
    return { text: `${name} is off${keyHint(state, 'start', key => `: select it and press ${key}`)}` }
  // A machine of the program's own simulation may have started since the last attempt.
  return power === 'booting' || settings.source.kind === 'simulator' ? { text: `${name} isn't responding yet` } : null
}

/** The address at which no engine answered; `null` for problems that an engine reported. */
function findSilentSocket(problem: EngineProblem): string | null {
  if (problem.kind === 'no-socket') return problem.path
  return problem.kind === 'refused' || problem.kind === 'unreachable' ? problem.address : null
}

/** The time until the next request to the failed host: `retry in 4 s`. */
export function formatRetry(link: ConnectionStatus & { readonly kind: 'failed' }, state: State): string {
  if (state.past === null && needsTerminalLogin(link.problem)) return formatLoginHint(state)
  if (waitsForRetryKey(link, state)) return `no retry${keyHint(state, 'read-now', key => ` until you press ${key}`)}`
  const seconds = Math.ceil(measureDisplayMs(state, state.now, link.retryAt) / SECOND_MS)
  return state.past === null && seconds > 0 ? `retry in ${seconds} s` : 'retrying'
}

export const formatLoginHint = (state: State): string =>
  keyHint(state, 'read-now', key => `press ${key} to log in`) || 'restart swarmtop to log in'

export const waitsForRetryKey = (
  { problem }: ConnectionStatus & { readonly kind: 'failed' },
  { past }: State,
): boolean => past === null && problem.kind === 'ssh' && (isCountedLogin(problem) || needsTerminalLogin(problem))

/**
 * Why no other manager takes over, and what helps. `null` if the user has named all managers, or until all others
 * have failed.
 */
export function explainOtherManagers(state: State): string | null {
  const { settings } = state
  const { polling } = state.swarm
  const { hosts, namedHostCount = hosts.length } = settings
  const isRemote = state.past === null && !isSimulated(state) && !hosts[0]?.startsWith('unix:')
  if (polling.link.kind !== 'failed' || !isRemote || listManagers(state).length <= namedHostCount) return null
  const advice = 'start swarmtop with one -H for each manager'
  const found = listUsableHosts(settings).filter(host => isDiscoveredHost(settings, host))
  if (found.length === 0) return `other managers can't be found through this connection; ${advice}`
  const failures = found.flatMap(host => {
    const problem = polling.hostProblems[host]
    return problem === undefined ? [] : { name: nameHost(state, host), reason: formatShortReason(problem) }
  })
  if (failures.length < found.length) return null
  const groups = Array.from(
    Map.groupBy(failures, ({ reason }) => reason),
    ([reason, group]) => `${group.map(({ name }) => name).join(', ')} (${reason})`,
  )
  return `can't use ${groups.join(' or ')}; ${advice}`
}

/** The usual reasons are short, so that managers share them and the advice stays in sight. */
function formatShortReason(problem: EngineProblem): string {
  if (problem.kind === 'unreachable') return 'no answer'
  if (problem.kind !== 'ssh') return explainEngineProblem(problem)
  const refusals = findSshRefusals(problem.stderr)
  if (refusals.has('changed-host-key')) return 'the ssh host key has changed'
  if (refusals.has('unknown-host-key')) return 'unknown ssh host key'
  if (refusals.has('refused-login')) return 'ssh needs a key without a prompt'
  return NO_ANSWER.test(problem.stderr) ? 'no answer' : explainEngineProblem(problem)
}

const NO_ANSWER = /no route to host|network is unreachable|timed out/i

export const RESTART_REQUEST = 'swarmtop was replaced: restart it to use the new version'
