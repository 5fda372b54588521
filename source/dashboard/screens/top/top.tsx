import { memoizePair } from '../../../basics/memoize.ts'
import type { Usage } from '../../../swarm/nodes/usage.ts'
import { span } from '../../components/text/row.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import type { Look } from '../../components/theme/theme.ts'
import { CPU_LOOK, FAINT, MEMORY_LOOK } from '../../components/theme/theme.ts'
import { isStale } from '../../state/last-known.ts'
import { findTaskUsage, readTaskUsage } from '../../state/node-reports.ts'
import type { NodeReports } from '../../state/observations.ts'
import type { Sort } from '../../state/screen.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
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

/** The task that uses the most fills its bar. */
function barColumn(resource: keyof Usage, look: Look, isSorted: (state: State) => boolean): Column<TaskRow> {
  return {
    name: `${resource} bar`,
    rank: state => (isSorted(state) ? 3 : 4),
    isMinor: state => !isSorted(state),
    yieldsToNames: true,
    fixedWidth: BAR_WIDTH,
    cell: ({ task }, { state }) => {
      const { full, empty } = typesetterOf(state).glyphs.meter
      const used = findTaskUsage(state, task)[resource]
      if (used === null) return []
      const most = findMostUsed(state.swarm.nodeReports, TASKS.rows(state))[resource]
      const filled = Math.min(BAR_WIDTH, Math.round((used / (most || 1)) * BAR_WIDTH))
      return [span(full.repeat(filled), look), span(empty.repeat(BAR_WIDTH - filled), FAINT)]
    },
  }
}

const findMostUsed = memoizePair(
  ({ usage }: NodeReports, rows: readonly TaskRow[]): Readonly<Record<keyof Usage, number>> => {
    const all = rows.map(({ task }) => readTaskUsage(usage.get(task.nodeId)?.at(-1)?.value ?? null, task))
    const findMost = (resource: keyof Usage) => all.reduce((most, used) => Math.max(most, used[resource] ?? 0), 0)
    return { nanoCpus: findMost('nanoCpus'), memoryBytes: findMost('memoryBytes') }
  },
)
