import type { ReactNode } from 'react'
import { memoize } from '../../basics/memoize.ts'
import { isSameData } from '../../basics/objects.ts'
import { HOUR_MS } from '../../basics/time-units.ts'
import { targetKeyOf } from '../../operations/operation.ts'
import { shortenTaskError } from '../../swarm/cluster/slots/task-end.ts'
import { joinRows, type Row, SEPARATOR, span } from '../../text/row.ts'
import { KEY, QUIET } from '../../text/theme/theme.ts'
import { BORDER_ROWS } from '../components/area.ts'
import { useDashboardState, useWidth } from '../components/contexts.ts'
import { Line } from '../components/line.tsx'
import type { EventRow } from '../screens/events/earlier-events.ts'
import { entryRow, formatEventTime } from '../screens/events/entry-row.ts'
import { listEventRows } from '../screens/events/event-rows.ts'
import { formatEvent, measureEventsWidth } from '../screens/events/events.tsx'
import { markShortCount } from '../screens/events/short-counts.ts'
import { LINE_LOOKS } from '../screens/maintenance/maintenance-line.ts'
import { maintenanceReminder } from '../screens/maintenance/maintenance-text.ts'
import { progressRow } from '../screens/operations/progress-row.ts'
import { trackedOperations } from '../screens/operations/tracked-operations.ts'
import { listPlacedPanels } from '../screens/panels/layout.ts'
import type { PlacedPanel } from '../screens/panels/panel.ts'
import { placePanels } from '../screens/place-panels.ts'
import { isErrorExplained } from '../screens/slot/shown-slot.ts'
import { displayNow } from '../state/clock.ts'
import { isRoutine } from '../state/journal.ts'
import type { JournalEntry } from '../state/observations.ts'
import type { State } from '../state/state.ts'
import { typesetterOf } from '../state/typesetting.ts'
import { LastLine, noticeRow } from './key-bar.tsx'
import { layoutDashboard } from './layout-dashboard.ts'
import { candidatesRow } from './prompt.tsx'

/**
 * Running operations and the latest events. While a prompt is open, the row shows its completions. A notice is shown
 * here if a prompt or its command takes the key bar.
 */
export function EventStrip(): ReactNode {
  const state = useDashboardState()
  const width = useWidth() - 2
  const { notice, prompt } = state.ui.navigation
  const hasNotice = notice !== null && (prompt !== null || notice.command !== undefined)
  return (
    <LastLine>
      <Line>{hasNotice ? noticeRow(notice) : (candidatesRow(state, width) ?? eventsRow(state, width))}</Line>
    </LastLine>
  )
}

/**
 * A new result comes before the operations that are still running. The number of hidden operations is at the end,
 * unless it would cut a message.
 */
function eventsRow(state: State, width: number): Row {
  const { measure, takeFitting } = typesetterOf(state)
  const entries = stripEntries(state).map(entry =>
    entryRow(state, shortenErrors(state, markShortCount(state, entry)), `${formatEventTime(entry, state)} `, width),
  )
  const results = findNewResult(state) === null ? 0 : 1
  const before = [...reminderRows(state), ...entries.slice(0, results)]
  const [latest, ...others] = trackedOperations(state)
  if (latest === undefined) {
    return takeFitting(orEarlierEvent([...before, ...entries.slice(results)], state), SEPARATOR, width)
  }
  const roomBeside = (hidden: number) => width - measure(countRow(hidden))
  const all = [...before, progressRow(state, latest, roomBeside(others.length))]
  const isShown = before.length === 0 || measure(joinRows(all)) <= roomBeside(others.length)
  const hidden = others.length + (isShown ? 0 : 1)
  const room = roomBeside(hidden)
  const shown = takeFitting(isShown ? [...all, ...entries.slice(results)] : before, SEPARATOR, room)
  return measure(shown) <= room ? [...shown, ...countRow(hidden)] : shown
}

/** Without new entries or a list of events, the strip has the newest event before the start, unless that is old. */
function orEarlierEvent(rows: readonly Row[], state: State): readonly Row[] {
  if (rows.length > 0 || state.swarm.reading === null || findEventList(state) !== null) return rows
  const [newest] = listEventRows(state)
  if (newest === undefined || displayNow(state) - newest.at >= HOUR_MS) return [[span(NO_EVENTS, QUIET)]]
  const event = shortenEarlierError(state, markShortCount(state, newest))
  return [[span(`${formatEventTime(newest, state)} ${formatEvent(event, state)}`, QUIET)]]
}

function reminderRows(state: State): readonly Row[] {
  const reminder = maintenanceReminder(state)
  return reminder === null ? [] : [[span(reminder.text, LINE_LOOKS[reminder.weight])]]
}

/**
 * The latest entries first. The result of the latest operation, or the event that the user searched for, comes before
 * them. The result stays there until the next key.
 */
function stripEntries(state: State): readonly JournalEntry[] {
  const { past } = state
  const { journal } = state.swarm
  const latest = isLatestEventShown(state) ? [] : listLatestEntries(journal)
  const first =
    past === null ? findNewResult(state) : (journal.find(({ number }) => number === past.foundEntry) ?? null)
  return first === null ? latest : [first, ...latest.filter(entry => entry !== first)]
}

/** The strip does not repeat the list above it, unless that list is too narrow for its first row. */
function isLatestEventShown(state: State): boolean {
  const width = findEventList(state)?.area.width
  return width !== undefined && width >= Math.min(state.ui.size.columns, measureEventsWidth(state, BORDER_ROWS + 1))
}

const findEventList = memoize(
  (state: State): PlacedPanel | null =>
    listPlacedPanels(placePanels(state, layoutDashboard(state).body)).find(({ panel }) => panel.name === 'events') ??
    null,
)

/** The result of the latest operation, until the next key. A finished step must not hide the progress of its sequence. */
function findNewResult({ swarm: { journal, operations }, past, ui: { navigation } }: State): JournalEntry | null {
  if (past !== null) return null
  const steps = operations.sequences.flatMap(({ sequence, operationIndex }) =>
    sequence.operations.slice(0, operationIndex).map(targetKeyOf),
  )
  const isStep = (entry: JournalEntry): boolean =>
    entry.kind === 'operation' && entry.result.kind === 'converged' && steps.includes(targetKeyOf(entry.operation))
  return listResults(journal).findLast(entry => entry.number > navigation.lastSeenEntry && !isStep(entry)) ?? null
}

const listResults = memoize((journal: readonly JournalEntry[]) => journal.filter(isResult))

const isResult = (entry: JournalEntry): boolean =>
  (entry.kind === 'operation' || entry.kind === 'sequence') && !UNFINISHED.has(entry.result.kind)

const UNFINISHED: ReadonlySet<string> = new Set(['asked', 'left'])

/** Routine entries are shown only on the time line of the cluster. The result of an operation replaces its request. */
const listLatestEntries = memoize((journal: readonly JournalEntry[]) => {
  const latest = journal.filter(entry => !isRoutine(entry)).slice(-MAX_ENTRIES)
  return latest.filter((entry, index) => !latest.slice(index + 1).some(later => isResultOf(later, entry))).toReversed()
})

const isResultOf = (later: JournalEntry, entry: JournalEntry): boolean =>
  entry.kind === 'operation' &&
  entry.result.kind === 'asked' &&
  later.kind === 'operation' &&
  isResult(later) &&
  isSameData(later.operation, entry.operation)

/** Keeps the part of a task's error that says most, and leaves out an error that the page explains. */
const shortenError = (state: State, error: string): string =>
  isErrorExplained(state, error) ? '' : shortenTaskError(error)

function shortenEarlierError(state: State, row: EventRow): EventRow {
  if (row.kind !== 'earlier' || !('task' in row) || row.task.error === '') return row
  return { ...row, task: { ...row.task, error: shortenError(state, row.task.error), exitCode: null } }
}

function shortenErrors(state: State, entry: JournalEntry): JournalEntry {
  if (entry.kind !== 'happening') return entry
  const { happening } = entry
  if (happening.kind === 'task-ended' && happening.error !== '') {
    const error = shortenError(state, happening.error)
    return error === happening.error ? entry : { ...entry, happening: { ...happening, error, exitCode: null } }
  }
  if (happening.kind !== 'update-changed' || happening.stop?.kind !== 'task') return entry
  const stop = { ...happening.stop, error: shortenError(state, happening.stop.error) }
  return { ...entry, happening: { ...happening, stop } }
}

/** Says "new", because the list of events can have earlier ones, taken from the tasks. */
const NO_EVENTS = 'No new events'

/** More than fit into any strip. */
const MAX_ENTRIES = 12

/** ` · 2 more in :operations`. */
const countRow = (more: number): Row =>
  more === 0 ? [] : [SEPARATOR, span(`${more} more in `), span(':operations', KEY)]
