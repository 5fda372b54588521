import type { ReactNode } from 'react'
import { memoize } from '../../../basics/memoize.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { AGE_WIDTH, formatAge, formatImage } from '../../../swarm/cluster/docker-format.ts'
import type { ObservedTask } from '../../../swarm/cluster/task-life.ts'
import { hasFailed } from '../../../swarm/cluster/task-life.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { formatNodeName, formatTaskName } from '../../../swarm/snapshot/task.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow, ListRows } from '../../components/table/list.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import type { Row } from '../../components/text/row.ts'
import { span } from '../../components/text/row.ts'
import { QUIET } from '../../components/theme/theme.ts'
import { displayNow, swarmNow } from '../../state/clock.ts'
import type { JournalEntry } from '../../state/observations.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { findFirstReadingTime } from '../../state/status-times.ts'
import { entryRow } from '../events/entry-row.ts'
import { EVENTS } from '../events/events.tsx'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findFilter } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'

/** The events on the overview. The rows below them show what the tasks reveal about the time before the first reading. */
export const OVERVIEW_EVENTS: PanelDefinition<JournalEntry, 'events'> = {
  ...EVENTS,
  isCounted: false,
  Component: OverviewEvents,
}

function OverviewEvents(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const list = useList(EVENTS, pane, pane.isFocused ? {} : { selectedId: null })
  const isFiltered = findFilter(state, EVENTS.name).text !== ''
  const earlier = isFiltered ? [] : listEarlierRows(state, list.height - list.rows.length)
  return (
    <Panel {...pane} position={list.position}>
      {(list.rows.length > 0 || earlier.length === 0) && (
        <List {...list} height={0}>
          {entry => <ListRow>{entryRow(state, entry, '   ', listWidth(pane))}</ListRow>}
        </List>
      )}
      <ListRows rows={earlier} />
    </Panel>
  )
}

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
    .map(event => {
      return [span(`${formatAge(event.at, now).padEnd(AGE_WIDTH)}${formatTaskEvent(event, cluster)}`, QUIET)]
    })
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
    : `${name} created${node} with ${formatImage(task.image)}`
}
