import { formatShellCommand } from '../../basics/shell-command.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { ConnectionStatus } from '../../recording/entry.ts'
import {
  type EngineProblem,
  explainEngineProblem,
  isCountedLogin,
  needsTerminalLogin,
} from '../../swarm/connection/engine-problem.ts'
import { machineOfSocket } from './journal-text.ts'
import { keyHint } from './key-hints.ts'
import { isSimulationSilent } from './simulation.ts'
import type { State } from './state.ts'

/** `remedy`: a shell command, and a text that says what it does. */
export type FailureExplanation = {
  readonly text: string
  readonly remedy?: { readonly text: string; readonly command: string }
}

/** Why the last host gave no reading. In a simulation, the simulation may have stopped, or a machine may be off. */
export function describeFailure(state: State, problem: EngineProblem): FailureExplanation {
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
  const isOff = simulation.status?.machines.some(machine => machine.name === name && machine.power === 'off')
  return isOff ? { text: `${name} is off${keyHint(state, 'start', key => `: select it and press ${key}`)}` } : null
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
  const seconds = Math.ceil((link.retryAt - state.now) / SECOND_MS)
  return state.past === null && seconds > 0 ? `retry in ${seconds} s` : 'retrying'
}

export const formatLoginHint = (state: State): string =>
  keyHint(state, 'read-now', key => `press ${key} to log in`) || 'restart swarmtop to log in'

export const waitsForRetryKey = (
  { problem }: ConnectionStatus & { readonly kind: 'failed' },
  { past }: State,
): boolean => past === null && problem.kind === 'ssh' && (isCountedLogin(problem) || needsTerminalLogin(problem))

export const hostName = (state: State, host: number): string => state.settings.hosts[host] ?? ''

export const RESTART_REQUEST = 'swarmtop was replaced: restart it to use the new version'
