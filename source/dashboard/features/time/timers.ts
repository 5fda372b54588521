import { dropOldNotice } from '../../state/change-state.ts'
import { applyInOrder, type Step } from '../../state/effect.ts'
import { liveStateOf } from '../../state/live-state.ts'
import type { State } from '../../state/state.ts'
import { connectionDueAt, runConnectionTimers } from '../connection/connection-events.ts'
import { contextsDueAt, listContextsIfDue } from '../connection/contexts.ts'
import { fetchDueAt, fetchIfDue } from '../connection/fetch-resources.ts'
import { resourcesOnScreen } from '../connection/screen-resources.ts'
import { playbackDueAt } from '../history/playback.ts'
import { followLogIfDue, logDueAt } from '../logs/follow-log.ts'
import { confirmIfDue, questionDueAt } from '../operations/answer-question.ts'

/** Starts everything that is due. */
export function runDueTimers(state: State): Step {
  return applyInOrder(TIMERS, dropOldNotice(state))
}

const TIMERS: readonly ((state: State) => Step)[] = [
  runConnectionTimers,
  state => fetchIfDue(state, resourcesOnScreen(state)),
  followLogIfDue,
  listContextsIfDue,
  confirmIfDue,
]

export function nextDueAt(state: State): number {
  const isReplay = state.past !== null && state.past.live === null
  return Math.min(playbackDueAt(state), isReplay ? Number.POSITIVE_INFINITY : liveDueAt(liveStateOf(state)))
}

function liveDueAt(state: State): number {
  return Math.min(
    connectionDueAt(state),
    questionDueAt(state),
    fetchDueAt(state, resourcesOnScreen(state)),
    logDueAt(state),
    contextsDueAt(state),
  )
}
