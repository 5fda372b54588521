import { dropOldNotice } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { liveStateOf } from '../../state/live-state.ts'
import type { State } from '../../state/state.ts'
import { contextsDueAt, listContextsIfDue } from '../connection/contexts.ts'
import { fetchDueAt, fetchIfDue } from '../connection/fetch-resources.ts'
import { followUpIfLate, readIfDue, readingDueAt, watchIfDue } from '../connection/polling.ts'
import { probeDueAt, probeIfDue } from '../connection/probe-hosts.ts'
import { requestSimulationIfDue, simulationDueAt } from '../connection/simulation.ts'
import { playbackDueAt } from '../history/playback.ts'
import { followLogIfDue, logDueAt } from '../logs/follow-log.ts'
import { confirmIfDue, questionDueAt } from '../operations/ask-question.ts'

/**
 * Starts everything that is due: readings, pings after a late reading, watches, and requests to other hosts and
 * simulations.
 */
export function runDueTimers(state: State): Step {
  return TIMERS.reduce<Step>(andThen, stay(dropOldNotice(state)))
}

const TIMERS: readonly ((state: State) => Step)[] = [
  followUpIfLate,
  readIfDue,
  watchIfDue,
  probeIfDue,
  requestSimulationIfDue,
  fetchIfDue,
  followLogIfDue,
  listContextsIfDue,
  confirmIfDue,
]

/** When the next timer is due, in milliseconds since 1970. */
export function nextDueAt(state: State): number {
  const isReplay = state.past !== null && state.past.live === null
  return Math.min(playbackDueAt(state), isReplay ? Number.POSITIVE_INFINITY : liveDueAt(liveStateOf(state)))
}

function liveDueAt(state: State): number {
  return Math.min(
    readingDueAt(state),
    probeDueAt(state),
    questionDueAt(state),
    simulationDueAt(state),
    fetchDueAt(state),
    logDueAt(state),
    contextsDueAt(state),
  )
}
