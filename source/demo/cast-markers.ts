import { visibleText } from '../basics/visible-text.ts'
import { isRoutine, newestEntryNumber } from '../dashboard/state/journal.ts'
import { describeEntry } from '../dashboard/state/journal-text.ts'
import { liveStateOf } from '../dashboard/state/live-state.ts'
import type { State } from '../dashboard/state/state.ts'
import { maskTexts } from '../recording/mask-texts.ts'

/**
 * Returns a function that is called with each state. It returns a label for each event since the previous state, in the
 * words of the event strip, and players can jump to these events. Started tasks, orderly ends and repeated failures get
 * no marker.
 */
export function createMarkerTracker(): (state: State) => readonly string[] {
  let markedUpTo: number | null = null
  return state => {
    // The journal of the present also grows while the user views the past.
    const { journal, reading } = liveStateOf(state).swarm
    const newest = newestEntryNumber(journal)
    // Skips the events of the first reading. Numbers are lower after a replay went back or the swarm changed.
    const since = markedUpTo === null || newest < markedUpTo ? newest : markedUpTo
    if (reading !== null) markedUpTo = newest
    return journal
      .filter(entry => entry.number > since && !isRoutine(entry))
      .map(entry => visibleText(describeEntry(maskTexts(entry)).text))
      .slice(-MAX_NEW_MARKERS)
  }
}

/** A replay can skip many events at once. Only the last ones get a marker. */
const MAX_NEW_MARKERS = 20
