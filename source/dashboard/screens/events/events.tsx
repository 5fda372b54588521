import type { ReactNode } from 'react'
import { memoize } from '../../../basics/memoize.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow } from '../../components/table/list.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import { isRoutine } from '../../state/journal.ts'
import { describeEntry } from '../../state/journal-text.ts'
import type { JournalEntry } from '../../state/observations.ts'
import { currentView } from '../../state/screen.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { measureList } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'
import { entryRow, formatEntryTime } from './entry-row.ts'
import { findEventObject, findEventScreen } from './event-target.ts'

/** The events of the swarm and the user's operations, the newest first. Only the events screen has routine events. */
export const EVENTS: PanelDefinition<JournalEntry, 'events'> = {
  name: 'events',
  title: 'Events',
  isCounted: true,
  command: { aliases: ['event', 'ev', 'timeline'], argument: null, description: 'events' },
  rows: state => (currentView(state).screen.kind === 'events' ? newestFirst : withoutRoutine)(state.swarm.journal),
  idOf: ({ number }) => String(number),
  fieldsOf: (entry, { ui }) => ({
    name: [describeEntry(entry).text, ...(entry.repeated?.tasks ?? [])].join(' '),
    time: formatEntryTime(entry, ui),
  }),
  columns: [{ name: 'time', sortBy: ({ at }) => at }],
  preselected: ({ past }) => (past === null || past.foundEntry === null ? null : String(past.foundEntry)),
  opens: (entry, { swarm: { reading } }) => (reading === null ? null : findEventScreen(entry, reading.cluster)),
  inspects: (entry, { swarm: { reading } }) => (reading === null ? null : findEventObject(entry, reading.cluster)),
  copies: entry => describeEntry(entry).text,
  measure: ({ state }) => measureList(state, EVENTS, 6),
  empty: 'No events yet',
  Component: Events,
}

function Events(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const list = useList(EVENTS, pane)
  return (
    <Panel {...pane} position={list.position}>
      <List {...list}>{entry => <ListRow>{entryRow(state, entry, '  ', listWidth(pane))}</ListRow>}</List>
    </Panel>
  )
}

const newestFirst = memoize((journal: readonly JournalEntry[]) => journal.toReversed())
const withoutRoutine = memoize((journal: readonly JournalEntry[]) =>
  journal.filter(entry => !isRoutine(entry)).toReversed(),
)
