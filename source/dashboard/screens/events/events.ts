import { memoize } from '../../../basics/memoize.ts'
import { drawList, listWidth } from '../../components/table/list.ts'
import { isRoutine } from '../../state/journal.ts'
import { describeEntry } from '../../state/journal-text.ts'
import type { JournalEntry } from '../../state/observations.ts'
import { currentView } from '../../state/screen.ts'
import { listProps } from '../draw-table.ts'
import type { PanelDefinition } from '../panel.ts'
import { entryRow } from './draw-entry.ts'
import { findEventObject, findEventScreen } from './event-target.ts'

/** The events of the swarm and the user's operations, the newest first. Only the events screen has routine events. */
export const EVENTS: PanelDefinition<JournalEntry, 'events'> = {
  name: 'events',
  title: 'Events',
  isCounted: true,
  command: { aliases: ['event', 'ev', 'timeline'], argument: null, description: 'events' },
  rows: state => (currentView(state).screen.kind === 'events' ? newestFirst : withoutRoutine)(state.swarm.journal),
  idOf: ({ number }) => String(number),
  fieldsOf: entry => ({ name: [describeEntry(entry).text, ...(entry.repeated?.tasks ?? [])].join(' ') }),
  columns: [{ name: 'time', sortBy: ({ at }) => at }],
  preselected: ({ past }) => (past === null || past.foundEntry === null ? null : String(past.foundEntry)),
  opens: (entry, { swarm: { reading } }) => (reading === null ? null : findEventScreen(entry, reading.cluster)),
  inspects: (entry, { swarm: { reading } }) => (reading === null ? null : findEventObject(entry, reading.cluster)),
  copies: entry => describeEntry(entry).text,
  empty: 'No events yet',
  draw: context =>
    drawList({
      ...listProps(EVENTS, context),
      rowOf: entry => entryRow(entry, '  ', listWidth(context.area), context.state, context.looks),
    }),
}

const newestFirst = memoize((journal: readonly JournalEntry[]) => journal.toReversed())
const withoutRoutine = memoize((journal: readonly JournalEntry[]) =>
  journal.filter(entry => !isRoutine(entry)).toReversed(),
)
