import {
  connectionDueAt,
  isConnectionEvent,
  onConnectionEvent,
  runConnectionTimers,
} from './features/connection/connection-events.ts'
import { fetchDueAt, fetchIfDue, onResourceFetchedWithoutScreen } from './features/connection/fetch-resources.ts'
import { onReadingReceived } from './features/readings/receive-reading.ts'
import { onResumed } from './features/time/resume.ts'
import { setClock } from './features/time/set-clock.ts'
import { andThen, type Logic, type Step, stay } from './state/effect.ts'
import type { AppEvent } from './state/event.ts'
import type { State } from './state/state.ts'

/** The part of the dashboard that reads a swarm, for `status`, `watch`, `wait`, `plan` and `export`. It loads no screen. */
export const HEADLESS_LOGIC: Logic = {
  update: (state, event) => dispatch(setClock({ ...state, newJournalEntries: [] }, event.now), event),
  nextDueAt: state => Math.min(connectionDueAt(state), fetchDueAt(state)),
}

function dispatch(state: State, event: AppEvent): Step {
  switch (event.kind) {
    case 'ticked':
      return andThen(runConnectionTimers(state), fetchIfDue)
    case 'resumed':
      return onResumed(state, event.pausedMs)
    case 'reading-received':
      return onReadingReceived(state, event)
    case 'fetched':
      return stay(onResourceFetchedWithoutScreen(state, event.key, event.requestId, event.value))
    default:
      return isConnectionEvent(event) ? onConnectionEvent(state, event) : stay(state)
  }
}
