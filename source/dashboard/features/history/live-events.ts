import { dropOldNotice, notify, withNavigation } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { AppEvent } from '../../state/event.ts'
import { describeEntry } from '../../state/journal-text.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { JournalEntry } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'
import { continuePlayback } from './playback.ts'
import { changePresent } from './present.ts'
import { findStartTarget, seek, withPast } from './seek.ts'

/**
 * Whether the event concerns the moment on the screen: user input and the results of seeks. All other events concern
 * the live state.
 */
export const isPastEvent = ({ kind }: AppEvent): boolean => PAST_EVENTS.has(kind)

const PAST_EVENTS: ReadonlySet<AppEvent['kind']> = new Set([
  'resized',
  'terminal-detected',
  'background-reported',
  'charset-reported',
  'copied',
  'installation-changed',
  'key-pressed',
  'clicked',
  'wheeled',
  'pasted',
  'moment-found',
  'moment-not-found',
])

/** Applies an event to the live state while the user views the past. Urgent news becomes a notice. */
export function updateLiveState(state: State, apply: (present: State) => Step): Step {
  const before = state.past?.live?.journal ?? []
  return andThen(changePresent(state, apply), next => stay(notifyUrgentEvent(next, before)))
}

/** Removes an old notice and continues playback. A new replay goes to its start. */
export function onPastTicked(state: State): Step {
  const { past } = state
  const isNewReplay = past !== null && past.live === null && past.moment === null && past.pendingSeek === null
  const started = isNewReplay ? seek(state, findStartTarget(past.start)) : stay(state)
  return andThen(started, next => continuePlayback(dropOldNotice(next)))
}

function notifyUrgentEvent(state: State, before: readonly JournalEntry[]): State {
  const journal = state.past?.live?.journal ?? before
  if (journal === before) return state
  const knownEntries = new Set(before)
  const urgent = journal.findLast(entry => !knownEntries.has(entry) && isUrgent(entry))
  if (urgent === undefined) return state
  const { text, weight } = describeEntry(urgent)
  const hint = keyHint(state, 'now', key => `; ${key} returns to now`)
  return notify(state, weight === 'good' ? 'info' : weight, `Now: ${text}${hint}`)
}

/** Whether the entry reports a danger to the swarm, the result of an operation, or the loss of history. */
function isUrgent(entry: JournalEntry): boolean {
  switch (entry.kind) {
    case 'leader-lost':
    case 'quorum-lost':
    case 'no-answer':
    case 'answers-again':
    case 'maintenance':
    case 'sequence':
    case 'memory-short':
      return true
    case 'operation':
      return entry.result.kind !== 'asked'
    default:
      return false
  }
}

/** Sets this machine's clock. If it was set back, the times that are counted from it move back too. */
export function setPastClock(state: State, now: number): State {
  const { past } = state
  const { navigation } = state.ui
  if (past === null) return state
  const backMs = Math.max(0, past.realNow - now)
  const moved = withPast(state, { realNow: now, momentShownAt: past.momentShownAt - backMs })
  return backMs === 0 ? moved : withNavigation(moved, { noticeShownAt: navigation.noticeShownAt - backMs })
}
