import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import type { NameLookup } from '../../../swarm/snapshot/task.ts'
import { displayNow, swarmNow } from '../../state/clock.ts'
import { isRoutine } from '../../state/journal.ts'
import type { JournalEntry } from '../../state/observations.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { type EarlierEvent, type EventRow, findEventNames, isEmptyChange, listEarlierEvents } from './earlier-events.ts'
import { foldFailures } from './fold-failures.ts'

/** The events screen has every row and whole dates. Other screens have a summary. */
export const isEventsScreen = (state: State): boolean => currentView(state).screen.kind === 'events'

/** The journal and the earlier events by the journal's clock, the newest first. */
export function listEventRows(state: State): readonly EventRow[] {
  const { journal, reading, taskHistory } = state.swarm
  const isComplete = isEventsScreen(state)
  const entries = (isComplete ? newestFirst : withoutRoutine)(journal)
  if (reading === null) return entries
  const { serviceById, tasksByService, snapshot } = reading.cluster
  const hasTasks = isComplete || snapshot.tasks.length <= MAX_TASKS_IN_SUMMARY
  const earlier = listEarlierEvents(serviceById, tasksByService, taskHistory, hasTasks)
  const offsetSteps = Math.round((displayNow(state) - swarmNow(state)) / OFFSET_STEP_MS)
  const rows = mergeEvents(entries, earlier, offsetSteps * OFFSET_STEP_MS)
  if (isComplete) return rows
  const names = findEventNames(reading.cluster, taskHistory.firstServices)
  return summarise(rows, names.nodeById, names.serviceById)
}

/** Sorting the events of more tasks would delay each reading. */
const MAX_TASKS_IN_SUMMARY = 2_000

/** The measured offset between the two clocks varies with each reading. The times on the screen must not. */
const OFFSET_STEP_MS = 10_000

const newestFirst = memoize((journal: readonly JournalEntry[]) => journal.toReversed())
const withoutRoutine = memoize((journal: readonly JournalEntry[]) =>
  journal.filter(entry => !isRoutine(entry)).toReversed(),
)

const mergeEvents = memoizeLast(
  (entries: readonly JournalEntry[], events: readonly EarlierEvent[], offsetMs: number): readonly EventRow[] =>
    [...entries, ...events.map(event => ({ ...event, at: event.at + offsetMs }))].sort(
      (one, other) => other.at - one.at,
    ),
)

const summarise = memoizeLast(
  (rows: readonly EventRow[], nodeById: NameLookup['nodeById'], serviceById: NameLookup['serviceById']) =>
    foldFailures(
      rows.filter(row => !isEmptyChange(row)),
      { nodeById, serviceById },
    ),
)
