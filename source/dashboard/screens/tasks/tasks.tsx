import type { ReactNode } from 'react'
import { capitalise } from '../../../basics/text.ts'
import { formatImage, formatPorts, formatTaskState, TASK_STATE_WIDTH } from '../../../swarm/cluster/docker-format.ts'
import { findAbsentNodeState } from '../../../swarm/cluster/engines/absent-node.ts'
import { describeTaskEnd, shortenTaskError } from '../../../swarm/cluster/slots/task-end.ts'
import { hasFailedToStart } from '../../../swarm/life/outcome.ts'
import type { Usage } from '../../../swarm/nodes/usage.ts'
import { removeDigest } from '../../../swarm/rules/images.ts'
import { isLive } from '../../../swarm/rules/task-states.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { type Span, span } from '../../../text/row.ts'
import { nodeNames } from '../../../text/short-names.ts'
import { DANGER, PLAIN, QUIET, taskLook } from '../../../text/theme/theme.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { Table } from '../../components/table/table.tsx'
import { swarmNow } from '../../state/clock.ts'
import { findShownActivity, formatLastKnownState } from '../../state/last-known.ts'
import { findTaskUsage } from '../../state/node-reports.ts'
import { currentView, type ScreenRef, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { slotKeyOf } from '../../state/task-history.ts'
import type { CellContext, Column } from '../panels/column.ts'
import { nameColumn } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow, measureList } from '../panels/rows.ts'
import { useTable } from '../panels/use-list.ts'
import { formatTaskProblem } from '../problems/explain-problem.ts'
import { explainNoTasks, findShownService } from '../shown-service.ts'
import { isErrorExplained } from '../slot/shown-slot.ts'
import { drawTaskUsage } from '../usage/task-usage.ts'
import { isSortedByUsage, listMeasuredNodes, notePartialOrder } from '../usage/usage-table.ts'
import { useTaskFooter } from './task-footer.ts'
import { findExplainedTask, isPastFailure, isTopScreen, listTaskRows, type TaskRow, taskFields } from './task-rows.ts'

const IMAGE_RANK = 5
/** Longer names of tasks and nodes are cut before a column is left out. */
const KEPT_NAME_WIDTH = 20
const MIN_WIDTH_FOR_LONG_ERRORS = 120

const measureShortestName = ({ ui }: State): number => Math.min(KEPT_NAME_WIDTH, Math.floor(ui.size.columns / 4))

/** Tasks as `docker service ps` and `docker node ps` list them. */
export const TASKS: PanelDefinition<TaskRow, 'tasks'> = {
  name: 'tasks',
  title: 'Tasks',
  isCounted: true,
  command: {
    aliases: ['task', 'ta', 'ps'],
    argument: ['task'],
    description: 'all tasks, or one by name or ID: ping.3',
  },
  keys: state => (isTopScreen(state) ? ['top', 'task'] : ['task']),
  rows: listTaskRows,
  idOf: ({ task }) => task.id,
  preselected: state => findExplainedTask(state)?.id ?? null,
  isUnsettled: state => currentView(state).screen.kind === 'slot',
  fieldsOf: ({ task, name }, state) => {
    const cluster = state.swarm.reading?.cluster
    return cluster === undefined
      ? { name }
      : { ...taskFields(cluster, task, name), problem: formatTaskProblem(state, task) }
  },
  columns: [
    {
      ...nameColumn('name', measureShortestName, ({ name }) => name),
      cell: ({ name, isHistory }) => span(isHistory ? ` \\_ ${name}` : name, isHistory ? QUIET : PLAIN),
    },
    {
      name: 'image',
      title: 'IMAGE',
      rank: IMAGE_RANK,
      minWidth: 12,
      isImage: true,
      isShown: state => hasImageColumn(state),
      yieldsToNames: hasSeveralServices,
      sortBy: ({ task }) => task.image,
      cell: ({ task, isHistory }) => span(formatImage(task.image), isHistory ? QUIET : PLAIN),
    },
    {
      name: 'node',
      title: 'NODE',
      rank: 2,
      minWidth: state => Math.min(KEPT_NAME_WIDTH, Math.floor(state.ui.size.columns / 6)),
      isShown: state => currentView(state).screen.kind !== 'node',
      among: ({ swarm: { reading } }) => (reading === null ? [] : nodeNames(reading.cluster)),
      sortBy: ({ task }, state) => formatNode(task, state),
      nameOf: ({ task }, state) => formatNode(task, state),
      cell: ({ task, isHistory }, { state }) => span(formatNode(task, state), isHistory ? QUIET : PLAIN),
    },
    {
      name: 'desired',
      title: 'DESIRED STATE',
      narrowTitle: 'DESIRED',
      // The current state has the same word for most tasks.
      rank: 5.75,
      isMinor: true,
      sortBy: ({ task }) => task.desired,
      cell: ({ task, isHistory }) => span(capitalise(task.desired), isHistory ? QUIET : PLAIN),
    },
    {
      name: 'current',
      title: 'CURRENT STATE',
      rank: 1,
      reservedWidth: TASK_STATE_WIDTH,
      sortBy: ({ task }) => task.state,
      cell: drawCurrentState,
    },
    { name: 'age', sortBy: ({ task }) => -task.stateAt },
    usageColumn('cpu', 'nanoCpus'),
    usageColumn('mem', 'memoryBytes'),
    // The lines below the table have the error of the selected task in full.
    {
      name: 'error',
      title: 'ERROR',
      rank: 3,
      minWidth: measureShortestError,
      isOptional: true,
      sortBy: ({ task }) => task.error || '~',
      cell: drawError,
    },
    {
      name: 'ports',
      title: 'PORTS',
      rank: 6,
      isOptional: true,
      isMinor: true,
      sortBy: ({ task }) => task.ports[0]?.published ?? 0,
      cell: ({ task }) => span(formatPorts(task)),
    },
  ],
  opens: openTask,
  taskOf: ({ task }) => task,
  nodeNeeds: place => ({
    usage: listMeasuredNodes(TASKS, place, ({ task }) => (task.state === 'running' ? task.nodeId : '')),
  }),
  measure: ({ state }) => measureList(state, TASKS, 4),
  empty: state => (isTopScreen(state) ? 'No task is running' : explainNoTasks(state)),
  Component: pane => <TaskTable pane={pane} panel={TASKS} />,
}

/** `panel`: has the columns. */
export function TaskTable({
  pane,
  panel,
}: {
  readonly pane: PaneProps
  readonly panel: PanelDefinition<TaskRow>
}): ReactNode {
  const state = useDashboardState()
  const { reasons, usage } = useTaskFooter(pane.hasDetails ? null : findSelectedRow(state, TASKS), pane)
  const table = useTable(panel, pane, { below: reasons.length + usage.length })
  return (
    <Panel {...pane} note={notePartialOrder(state, TASKS)} position={table.position} footer={usage}>
      <Table {...table} />
      <Lines rows={reasons} />
    </Panel>
  )
}

function usageColumn(name: string, resource: keyof Usage): Column<TaskRow> {
  return {
    name,
    title: name.toUpperCase(),
    rank: rankUsage,
    isMinor: state => rankUsage(state) > IMAGE_RANK,
    yieldsToNames: true,
    isUsage: true,
    isRight: true,
    sortBy: ({ task }, state) => findTaskUsage(state, task)[resource] ?? -1,
    cell: ({ task }, { state }) => drawTaskUsage(state, task, resource),
  }
}

function measureShortestError(state: State): number {
  const isWide = state.ui.size.columns >= MIN_WIDTH_FOR_LONG_ERRORS && hasSeveralServices(state)
  if (isWide) return 'task: non-zero exit (137)'.length
  return (hasImageColumn(state) ? 'exit code 137' : 'probably unhealthy').length
}

/** The tasks of one service repeat its name, and differ in their images. */
export function hasSeveralServices(state: State): boolean {
  const kind = currentView(state).screen.ref?.kind
  return kind !== 'service' && kind !== 'slot'
}

export const isImageInSummary = (state: State, { image }: Task): boolean =>
  !hasSeveralServices(state) && removeDigest(image) === removeDigest(findShownService(state)?.service.image ?? '')

const hasImageColumn = (state: State): boolean =>
  hasSeveralServices(state) ||
  state.ui.preferences.columns.tasks !== undefined ||
  listTaskRows(state).some(({ task }) => !isImageInSummary(state, task))

/** On the pages of a service, the image shows how far an update is, so it comes first. */
function rankUsage(state: State): number {
  if (isSortedByUsage(state, TASKS)) return 0.5
  return ['tasks', 'node', 'nodes'].includes(currentView(state).screen.kind) ? 3.5 : 5.5
}

/** The slot of a task. Tasks without a service have no slot, and are inspected. */
function openTask({ task }: TaskRow, state: State): ScreenRef | null {
  if (currentView(state).screen.kind === 'slot') return null
  if (explainNoService(state, task) !== null) return { kind: 'inspect', ref: { kind: 'task', id: task.id } }
  const slot = slotKeyOf(task, state.swarm.reading?.cluster ?? null)
  return screenOf({ kind: 'slot', serviceId: task.serviceId, slot })
}

/** Returns `null` if the task has a service that can be opened. */
export function explainNoService({ swarm: { reading } }: State, { serviceId }: Task): string | null {
  if (reading === null || reading.cluster.serviceById.has(serviceId)) return null
  return serviceId === ''
    ? 'This task has no service: docker run attached a container to a network of the swarm'
    : 'The service of this task was removed'
}

function formatNode({ nodeId }: Task, { swarm: { reading } }: State): string {
  return reading === null || nodeId === '' ? nodeId : formatNodeName(nodeId, reading.cluster)
}

function drawCurrentState({ task }: TaskRow, { state }: CellContext): Span {
  const cluster = state.swarm.reading?.cluster
  const absentState = cluster === undefined ? null : findAbsentNodeState(task, cluster)
  if (absentState !== null) return span(`Node ${absentState}`, isLive(task.desired) ? DANGER : QUIET)
  const lastKnown = formatLastKnownState(state, task)
  if (lastKnown !== null) return span(lastKnown, QUIET)
  const activity = findShownActivity(state, task)
  const look = isPastFailure(state, task) ? QUIET : taskLook(task.state, activity)
  return span(formatTaskState(task, activity, swarmNow(state), cluster), look)
}

/** The state beside the error has the colour. */
function drawError({ task, isHistory }: TaskRow, { state, isNarrow }: CellContext): Span {
  const service = state.swarm.reading?.cluster.serviceById.get(task.serviceId)?.service ?? null
  if (task.error === '' && task.serviceId !== '' && service === null) return span('service removed', QUIET)
  const look = isHistory || isPastFailure(state, task) ? QUIET : PLAIN
  if (describeTaskEnd(task, service).isProbablyUnhealthy) return span('probably unhealthy', look)
  // The why page has the whole error below the selected task.
  if (isErrorExplained(state, task.error) && hasFailedToStart(task)) return span('did not start', look)
  if (isErrorExplained(state, task.error) && task.exitCode) return span(`exit code ${task.exitCode}`, look)
  return span(isNarrow || currentView(state).screen.kind === 'slot' ? shortenError(task) : task.error, look)
}

/** Returns `exit code 137`. If `task: non-zero exit (137)` were cut at its end, the code would be lost. */
const shortenError = ({ error }: Task): string =>
  shortenTaskError(error).replace(/^task: non-zero exit \((\d+)\)/, 'exit code $1')
