import type { ReactNode } from 'react'
import { DAY_MS } from '../../../basics/time-units.ts'
import { type Row, span } from '../../../text/row.ts'
import { PLAIN, QUIET } from '../../../text/theme/theme.ts'
import { BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow } from '../../components/table/list.tsx'
import { listWidth, MARKER_COLUMNS, visibleWindow } from '../../components/table/list-size.ts'
import { formatDayOfMonth } from '../../state/calendar.ts'
import { displayNow } from '../../state/clock.ts'
import { describeEntry } from '../../state/journal-text.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow, listRows } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'
import { type EarlierEvent, type EventRow, formatEarlierEvent } from './earlier-events.ts'
import { entryRow, formatEventTime } from './entry-row.ts'
import { isEventsScreen, listEventRows } from './event-rows.ts'
import { findEventObject, findEventScreen } from './event-target.ts'
import { markShortCount } from './short-counts.ts'

/** The events of the swarm and the user's operations, the newest first. */
export const EVENTS: PanelDefinition<EventRow, 'events'> = {
  name: 'events',
  title: 'Events',
  isCounted: true,
  command: { aliases: ['event', 'ev', 'timeline'], argument: null, description: 'events' },
  rows: listEventRows,
  idOf: row => (row.kind === 'earlier' ? idOfEarlierEvent(row) : String(row.number)),
  fieldsOf: (row, state) => ({
    name: [formatEvent(row, state), ...listCountedNames(row)].join(' '),
    time: formatDayAndTime(row, state),
  }),
  columns: [{ name: 'time', sortBy: ({ at }) => at }],
  preselected: ({ past }) => (past === null || past.foundEntry === null ? null : String(past.foundEntry)),
  isUnsettled: () => true,
  opens: (entry, { swarm: { reading } }) => (reading === null ? null : findEventScreen(entry, reading.cluster)),
  inspects: (entry, { swarm: { reading } }) => (reading === null ? null : findEventObject(entry, reading.cluster)),
  copies: (row, state) => formatEvent(markShortCount(state, row), state),
  empty: 'No events yet',
  Component: Events,
}

export function formatEvent(row: EventRow, state: State): string {
  return row.kind === 'earlier' ? formatEarlierEvent(row, state) : describeEntry(row).text
}

function idOfEarlierEvent(event: EarlierEvent): string {
  if ('node' in event) return event.node.id
  return 'service' in event ? event.service.id : `${event.task.id} ${event.isFailure ? 'failed' : 'created'}`
}

/** The tasks and nodes that the text of an event may only count. A filter still finds them. */
function listCountedNames(entry: EventRow): readonly string[] {
  if ('repeated' in entry && entry.repeated !== undefined) return [...entry.repeated.tasks, ...entry.repeated.nodes]
  return entry.kind === 'happening' && 'nodes' in entry.happening ? entry.happening.nodes : []
}

function Events(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const list = useList(EVENTS, pane, pane.isFocused ? {} : { selectedId: null })
  return (
    <Panel {...pane} position={list.position}>
      <List {...list}>{row => <ListRow>{drawEvent(state, row, listWidth(pane))}</ListRow>}</List>
    </Panel>
  )
}

/** The width of a panel of this height in which no visible event is cut. */
export function measureEventsWidth(state: State, height: number): number {
  const rows = listRows(state, EVENTS)
  const selected = currentView(state).focus === EVENTS.name ? findSelectedRow(state, EVENTS) : null
  const { first, end } = visibleWindow(
    rows.length,
    height - BORDER_ROWS,
    selected === null ? 0 : rows.indexOf(selected),
  )
  const drawn = rows.slice(first, end).map(row => drawEvent(state, row, Number.POSITIVE_INFINITY))
  return BORDER_COLUMNS + MARKER_COLUMNS + Math.max(0, ...drawn.map(typesetterOf(state).measure))
}

function drawEvent(state: State, event: EventRow, width: number): Row {
  const row = markShortCount(state, event)
  const time = `${isEventsScreen(state) ? formatDayAndTime(row, state) : formatDayOrTime(row, state)}  `
  if (row.kind !== 'earlier') return entryRow(state, row, time, width)
  const text = span(formatEarlierEvent(row, state), 'task' in row && !row.isFailure ? QUIET : PLAIN)
  return [span(time, QUIET), ...typesetterOf(state).fitDomain([text], width - time.length)]
}

/** `Nov 21 12:03:11`, as in journalctl. The list reaches back to the oldest task. */
const formatDayAndTime = (row: EventRow, state: State): string =>
  `${formatDayOfMonth(row.at, state.ui.preferences.timeZone)} ${formatEventTime(row, state)}`

/** `12:03:11` in the last 24 hours, and `Nov 21` before them, in the same width. */
function formatDayOrTime(row: EventRow, state: State): string {
  const time = formatEventTime(row, state)
  if (displayNow(state) - row.at < DAY_MS) return time
  return formatDayOfMonth(row.at, state.ui.preferences.timeZone).padEnd(time.length)
}
