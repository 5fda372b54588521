import type { Usage } from '../../../swarm/nodes/usage.ts'
import { CPU_LOOK, type Look, MEMORY_LOOK } from '../../../text/theme/theme.ts'
import { drawShareBar } from '../../components/meter.ts'
import { isStale } from '../../state/last-known.ts'
import { findNodeUsage, findTaskUsage } from '../../state/node-reports.ts'
import { currentView, type Sort } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { Column } from '../panels/column.ts'
import { placeAlone } from '../panels/layout.ts'
import type { PanelDefinition, ScreenDefinition } from '../panels/panel.ts'
import { listRows } from '../panels/rows.ts'
import { selectedTaskDetails } from '../tasks/task-details.ts'
import type { TaskRow } from '../tasks/task-rows.ts'
import { TASKS, TaskTable } from '../tasks/tasks.tsx'
import { isSortedByUsage } from '../usage/usage-table.ts'

const BAR_WIDTH = 10
const BY_CPU: Sort = { column: 'cpu', isDescending: true }

/** The running tasks, those that use the most first. */
export const TOP_SCREEN = {
  name: 'top',
  command: { aliases: [], argument: null, description: 'running tasks by CPU or memory' },
  panels: [TASKS],
  firstSorts: { tasks: BY_CPU },
  adjustView: view => ({ ...view, selection: {}, sorts: { tasks: view.sorts.tasks ?? BY_CPU } }),
  layout: (_, body) => ({ top: 0, bands: [[placeAlone(TOP, body)]] }),
  details: selectedTaskDetails,
} as const satisfies ScreenDefinition

export const isTopByMemory = (state: State): boolean => currentView(state).sorts.tasks?.column === 'mem'

const ofTasks = (...names: readonly string[]): readonly Column<TaskRow>[] =>
  names.flatMap(name => TASKS.columns?.find(column => column.name === name) ?? [])

const keepBesideNames = (column: Column<TaskRow>): Column<TaskRow> => ({ ...column, yieldsToNames: false })

const TOP: PanelDefinition<TaskRow, 'tasks'> = {
  ...TASKS,
  longTitle: state => {
    const count = listRows(state, TASKS).length
    return isSortedByUsage(state, TASKS)
      ? `Top ${count} by ${isTopByMemory(state) ? 'memory' : 'CPU'}`
      : `${isStale(state) ? 'Last known' : 'Running'} tasks ${count}`
  },
  hasFixedColumns: true,
  columns: [
    ...ofTasks('name', 'node'),
    ...ofTasks('cpu').map(keepBesideNames),
    barColumn('nanoCpus', CPU_LOOK, state => !isTopByMemory(state)),
    ...ofTasks('mem').map(keepBesideNames),
    barColumn('memoryBytes', MEMORY_LOOK, isTopByMemory),
    ...ofTasks('image', 'current', 'age').map(column => ({ ...column, rank: 5, isMinor: true })),
    ...ofTasks('desired', 'error', 'ports').map(({ cell: _, ...column }) => column),
  ],
  Component: pane => <TaskTable pane={pane} panel={TOP} />,
}

/** The share of the task's limit. As in `docker stats`, the node is the limit of a task that has none. */
function barColumn(resource: keyof Usage, look: Look, isSorted: (state: State) => boolean): Column<TaskRow> {
  return {
    name: `${resource} bar`,
    title: 'OF LIMIT',
    rank: state => (isSorted(state) ? 3 : 4),
    isMinor: state => !isSorted(state),
    yieldsToNames: true,
    fixedWidth: BAR_WIDTH,
    cell: ({ task }, { state }) => {
      const used = findTaskUsage(state, task)[resource]
      const limit = task.limit[resource] || findNodeUsage(state, task.nodeId)?.capacity[resource]
      return used === null || !limit ? [] : drawShareBar(typesetterOf(state), used / limit, look, BAR_WIDTH)
    },
  }
}
