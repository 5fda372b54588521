import { assertNever } from '../../../basics/assert-never.ts'
import { withSwarm } from '../../state/change-state.ts'
import { applyInOrder, type Step, stay } from '../../state/effect.ts'
import type { AppEvent } from '../../state/event.ts'
import type { State } from '../../state/state.ts'
import { onFetchFailed, onResourceFetched } from './fetch-resources.ts'
import { onHostsFound } from './find-hosts.ts'
import {
  followUpIfLate,
  onPingAnswered,
  onPingFailed,
  onReadingFailed,
  onReadingProgress,
  onSwarmEvent,
  onWatchEnded,
  readIfDue,
  readingDueAt,
  watchIfDue,
} from './polling.ts'
import { onProbeAnswered, onProbeFailed, probeDueAt, probeIfDue } from './probe-hosts.ts'
import { detectSimulation, onSimulationReported, requestSimulationIfDue, simulationDueAt } from './simulation.ts'

/** Starts the due readings, pings after a late reading, watches, and requests to other hosts and simulations. */
export const runConnectionTimers = (state: State): Step =>
  applyInOrder([followUpIfLate, readIfDue, watchIfDue, probeIfDue, requestSimulationIfDue], state)

export const connectionDueAt = (state: State): number =>
  Math.min(readingDueAt(state), probeDueAt(state), simulationDueAt(state))

const EVENT_KINDS = [
  'reading-progressed',
  'reading-failed',
  'ping-answered',
  'ping-failed',
  'probe-answered',
  'probe-failed',
  'swarm-event-received',
  'watch-ended',
  'hosts-found',
  'simulation-reported',
  'simulation-unavailable',
  'fetched',
  'fetch-failed',
] as const

/** The events that a program handles in the same way with and without a screen. */
type ConnectionEvent = Extract<AppEvent, { readonly kind: (typeof EVENT_KINDS)[number] }>

export const isConnectionEvent = (event: AppEvent): event is ConnectionEvent =>
  EVENT_KINDS.some(kind => kind === event.kind)

export function onConnectionEvent(state: State, event: ConnectionEvent): Step {
  switch (event.kind) {
    case 'reading-progressed':
      return onReadingProgress(state, event.requestId)
    case 'reading-failed':
      return onReadingFailed(addSimulation(state, event), event.requestId, event.problem, event.waitedMs)
    case 'ping-answered':
      return onPingAnswered(state, event.requestId)
    case 'ping-failed':
      return onPingFailed(state, event.requestId, event.problem)
    case 'probe-answered':
      return onProbeAnswered(state, event.requestId, event.clusterId)
    case 'probe-failed':
      return onProbeFailed(state, event.requestId, event.problem)
    case 'swarm-event-received':
      return onSwarmEvent(state)
    case 'watch-ended':
      return onWatchEnded(state)
    case 'hosts-found':
      return stay(onHostsFound(state, event.connection))
    case 'simulation-reported':
      return stay(onSimulationReported(state, event.requestId, event.simulation))
    case 'simulation-unavailable':
      return stay(onSimulationReported(state, event.requestId, null))
    case 'fetched':
      return stay(onResourceFetched(state, event.key, event.requestId, event.value))
    case 'fetch-failed':
      return stay(onFetchFailed(state, event.key, event.requestId, event.problem))
    default:
      return assertNever(event)
  }
}

/**
 * Without a leader, no reading shows that the swarm is simulated. The machines of the simulation show whether the
 * quorum is lost.
 */
function addSimulation(state: State, { host, problem }: AppEvent & { readonly kind: 'reading-failed' }): State {
  if (problem.kind !== 'no-leader' || problem.isSimulated !== true || state.swarm.simulation !== null) return state
  return withSwarm(state, { simulation: detectSimulation(state, host, true) })
}
