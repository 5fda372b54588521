import { parseDuration } from '../../../basics/durations.ts'
import { DAY_MS } from '../../../basics/time-units.ts'
import type { PromptCommand } from '../../state/action.ts'
import { parseTimes } from '../../state/calendar.ts'
import { notify, warn } from '../../state/change-state.ts'
import { displayNow, isReadFromSimulation, swarmPace } from '../../state/clock.ts'
import { fromDisplayTime } from '../../state/display-clock.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { State } from '../../state/state.ts'
import { findEvent, goToNow, lookBackTo } from './past-keys.ts'
import { explainOutside, withPast } from './seek.ts'

export const TIME_COMMANDS: readonly PromptCommand[] = [
  {
    name: 'at',
    aliases: ['goto'],
    argument: 'text',
    description: 'go to a time: at 12:03, at -10m, at +10s, at start, at end',
    runWith: (state, argument) => goToTime(state, argument.trim()),
  },
  {
    name: 'find',
    argument: 'text',
    description: 'go to the next event with this text',
    runWith: (state, argument) => findEvent(state, argument.trim()),
  },
]

/** Goes to the entered time: `12:03`, `12:03:11`, `2026-11-27 12:03`, `-10m` from here, `start` or `end`. */
function goToTime(state: State, text: string): Step {
  if (isPrefixOfAny(text, ['start', 'beginning', 'first']))
    return lookBackTo(withPast(state, PAUSED), { kind: 'first' })
  if (isPrefixOfAny(text, ['end', 'last', 'now'])) return goToNow(state)
  const at = findTime(state, text)
  if (at === null) {
    return warn(state, `"${text}" is not a time: try 12:03, 12:03:11, -10m, start or end`)
  }
  const moved = lookBackTo(withPast(state, PAUSED), { kind: 'time', at })
  const warning = explainOutside(state, at)
  return warning === null ? moved : andThen(moved, next => stay(notify(next, 'info', warning)))
}

/** Playback would move away from the chosen time at once. */
const PAUSED = { isPlaying: false } as const

const isPrefixOfAny = (text: string, words: readonly string[]): boolean =>
  text !== '' && words.some(word => word.startsWith(text.toLowerCase()))

/**
 * The entered time by the recorder's clock, milliseconds since 1970; `null` if the text is not a time. The user enters
 * times as the screen shows them: in a simulation, by its own clock, which may run faster.
 */
function findTime(state: State, text: string): number | null {
  const displayedNow = displayNow(state)
  const offsetMs = /^[+-].*[a-z]$/i.test(text) ? parseDuration(text) : null
  const range = { from: displayedNow - MAX_SEARCH_MS, to: displayedNow + MAX_SEARCH_MS }
  const found = offsetMs === null ? parseTimes(text, range, state.ui.preferences.timeZone) : [displayedNow + offsetMs]
  return found
    .flatMap(displayTime => recorderTimesOf(state, displayTime))
    .reduce<number | null>((best, at) => (best === null || isBetterMatch(state, at, best) ? at : best), null)
}

/** A time of day is searched for within a month. Beyond that, the user has to enter a date. */
const MAX_SEARCH_MS = 31 * DAY_MS

/** When the screen showed this time. Before the first look at the past, only the swarm's current pace is known. */
function recorderTimesOf(state: State, displayTime: number): readonly number[] {
  const { past, now } = state
  if (past?.outline != null) return fromDisplayTime(past.outline.clock, displayTime)
  const pace = isReadFromSimulation(state) ? swarmPace(state) || 1 : 1
  return [now + (displayTime - displayNow(state)) / pace]
}

/** A time of day matches every day. Recorded times are preferred, then the nearest. */
function isBetterMatch({ past, now }: State, at: number, other: number): boolean {
  const isKnown = (time: number) =>
    past?.outline == null ? time <= now : time >= past.outline.from && time <= past.outline.to
  if (isKnown(at) !== isKnown(other)) return isKnown(at)
  return Math.abs(at - now) < Math.abs(other - now)
}
