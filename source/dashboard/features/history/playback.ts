import { formatShortDuration } from '../../../basics/durations.ts'
import { notify } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { State } from '../../state/state.ts'
import { returnToNow } from './present.ts'
import { findUnrecordedPeriod, seek, withPast } from './seek.ts'

const PLAYBACK_SPEEDS = [1, 2, 5, 10, 20, 50, 100] as const

/** Short enough for smooth playback, long enough for a slow connection. */
const MIN_FRAME_MS = 250
/** The ages on the screen change every second. */
const MAX_FRAME_MS = 1000

/** Pauses, or plays from the current moment. A replay at its end starts again. */
export function playOrPause(state: State): Step {
  const { past } = state
  if (past === null) return stay(state)
  if (!past.isPlaying && past.live === null && isAtEnd(state))
    return seek(withPast(state, { isPlaying: true }), { kind: 'first' })
  return stay(withPast(state, { isPlaying: !past.isPlaying, momentShownAt: past.realNow }))
}

/** Selects the next speed in the list. Paused playback stays paused. */
export function changePlaybackSpeed(state: State, direction: 1 | -1): State {
  const { past } = state
  if (past === null) return state
  const next =
    direction === 1
      ? PLAYBACK_SPEEDS.find(speed => speed > past.speed)
      : PLAYBACK_SPEEDS.findLast(speed => speed < past.speed)
  if (next === undefined)
    return notify(state, 'info', direction === 1 ? 'This is the fastest speed' : 'This is the slowest speed')
  return withPast(state, { speed: next, momentShownAt: past.realNow })
}

/** Shows the next moment when it is due, and skips periods that were not recorded. */
export function continuePlayback(state: State): Step {
  const { past } = state
  if (past === null || !past.isPlaying || past.pendingSeek !== null || past.realNow < playbackDueAt(state))
    return stay(state)
  if (isAtEnd(state)) return stay(endPlayback(state))
  const at = state.now + (past.realNow - past.momentShownAt) * past.speed
  const gap = past.outline === null ? undefined : findUnrecordedPeriod(past.outline, at)
  if (gap === undefined) return seek(state, { kind: 'time', at })
  return seek(notify(state, 'info', `Skipped ${formatShortDuration(gap.to - gap.from)} (not recorded)`), {
    kind: 'time',
    at: gap.to,
  })
}

/** When playback shows the next moment, milliseconds since 1970. */
export function playbackDueAt({ past }: State): number {
  if (past === null || !past.isPlaying || past.pendingSeek !== null) return Number.POSITIVE_INFINITY
  return past.momentShownAt + Math.max(MIN_FRAME_MS, MAX_FRAME_MS / past.speed)
}

const isAtEnd = ({ past, now }: State): boolean => past?.outline != null && now >= past.outline.to

/** Playback that has caught up with the present returns to it. */
function endPlayback(state: State): State {
  const isReplay = state.past?.live === null
  const stopped = withPast(state, { isPlaying: false })
  return isReplay
    ? notify(stopped, 'info', 'End of the recording')
    : notify(returnToNow(stopped), 'info', 'Back to now')
}
