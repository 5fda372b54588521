import type { ReactNode } from 'react'
import { memoize } from '../../../basics/memoize.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { AGE_WIDTH, formatAge, formatShortImage } from '../../../swarm/cluster/docker-format.ts'
import { hasFailed } from '../../../swarm/life/outcome.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { formatNodeName, formatTaskName } from '../../../swarm/snapshot/task.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow, ListRows } from '../../components/table/list.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import type { Row } from '../../components/text/row.ts'
import { span } from '../../components/text/row.ts'
import { QUIET, STRONG } from '../../components/theme/theme.ts'
import { displayNow, swarmNow } from '../../state/clock.ts'
import type { JournalEntry } from '../../state/observations.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { findFirstReadingTime } from '../../state/status-times.ts'
import { MINUTE_MS } from '../../state/time-window.ts'
import type { Detail, PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findFilter } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'
import { entryRow } from './entry-row.ts'
import { EVENTS } from './events.tsx'

/** The events below other panels. The rows below them show what the tasks reveal about the time before the first reading. */
export const EVENTS_BELOW: PanelDefinition<JournalEntry, 'events'> = {
  ...EVENTS,
  isCounted: false,
  Component: RecentEvents,
}

const MIN_HEIGHT = BORDER_ROWS + 3

/** Fills the rows that a list and its details leave. */
export const RECENT_EVENTS: Detail = {
  name: EVENTS.name,
  measure: () => MIN_HEIGHT,
  draw: area => <RecentEvents {...area} title={[span('Events of the swarm', STRONG)]} isFocused={false} />,
}

/** The same below the list of all events. */
export const EARLIER_EVENTS: Detail = {
  name: 'earlier',
  measure: () => MIN_HEIGHT,
  draw: area => <Earlier {...area} />,
}

function Earlier(area: Area): ReactNode {
  const rows = listEarlierRows(useDashboardState(), area.height - BORDER_ROWS)
  return (
    <Panel {...area} title="Earlier" note="read from the tasks">
      <ListRows rows={rows.length === 0 ? [[span('Nothing is known', QUIET)]] : rows} />
    </Panel>
  )
}

function RecentEvents(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const list = useList(EVENTS, pane, pane.isFocused ? {} : { selectedId: null })
  const isFiltered = findFilter(state, EVENTS.name).text !== ''
  const earlier = isFiltered ? [] : listEarlierRows(state, list.height - list.rows.length)
  return (
    <Panel {...pane} position={list.position}>
      {(list.rows.length > 0 || earlier.length === 0) && (
        <List {...list} height={0}>
          {entry => <ListRow>{entryRow(state, entry, TIME_GAP, listWidth(pane))}</ListRow>}
        </List>
      )}
      <ListRows rows={earlier} />
    </Panel>
  )
}

/** The texts begin in the same column after times and after ages. */
const TIME_GAP = ' '.repeat(AGE_WIDTH + 1 - '00:00:00'.length)

function listEarlierRows(state: State, count: number): readonly Row[] {
  const { reading, statusTimes, taskHistory } = state.swarm
  if (reading === null || count <= 0 || reading.cluster.snapshot.tasks.length > MAX_TASKS) return []
  const { cluster } = reading
  const now = swarmNow(state)
  const firstReadingAt = findFirstReadingTime(statusTimes) - displayNow(state) + now
  return cluster.services
    .flatMap(entry => listTaskEvents(observedTasksBySlot(taskHistory)(entry)))
    .filter(({ at }) => at < firstReadingAt)
    .toSorted((one, other) => other.at - one.at)
    .slice(0, count)
    .map(event => [
      span(`${formatMinutesAgo(event.at, now).padEnd(AGE_WIDTH)} ${formatTaskEvent(event, cluster)}`, QUIET),
    ])
}

/** Seconds would redraw the row in each frame. */
function formatMinutesAgo(at: number, now: number): string {
  if (now - at >= 2 * MINUTE_MS) return formatAge(at, now)
  return now - at < MINUTE_MS ? '<1 min ago' : '1 min ago'
}

/** Sorting the events of more tasks would delay each frame. */
const MAX_TASKS = 2_000

type TaskEvent = { readonly at: number; readonly task: Task; readonly isFailure: boolean }

const listTaskEvents = memoize((bySlot: ReadonlyMap<string, readonly ObservedTask[]>): readonly TaskEvent[] =>
  [...bySlot.values()]
    .flat()
    .flatMap(({ task }) => [
      { at: task.createdAt, task, isFailure: false },
      ...(hasFailed(task) ? [{ at: task.stateAt, task, isFailure: true }] : []),
    ]),
)

function formatTaskEvent({ task, isFailure }: TaskEvent, cluster: Cluster): string {
  const name = formatTaskName(task, cluster)
  const node = task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, cluster)}`
  return isFailure
    ? `${name} ${task.state}${node}: ${task.error}`
    : `${name} created${node} with ${formatShortImage(task.image)}`
}
