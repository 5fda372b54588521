import { capitalise } from '../../../basics/text.ts'
import { explainAbsence, findAbsentNodeState } from '../../../swarm/cluster/absent-node.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import {
  formatImage,
  formatTaskPorts,
  formatTaskState,
  TASK_STATE_WIDTH,
} from '../../../swarm/cluster/docker-format.ts'
import { explainDownReason } from '../../../swarm/cluster/down-reason.ts'
import { explainTaskState } from '../../../swarm/cluster/explain-state.ts'
import {
  createFailureKey,
  formatFailureCount,
  formatFailureReason,
  formatFailureTiming,
} from '../../../swarm/cluster/failures.ts'
import { hasFailedOrWasLost, toObservedTask } from '../../../swarm/cluster/task-life.ts'
import type { Usage } from '../../../swarm/nodes/usage.ts'
import { isLive } from '../../../swarm/rules/task-states.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import type { Area } from '../../components/area.ts'
import { addRowsBelow, type DrawnPanel } from '../../components/drawn-panel.ts'
import { cutRows } from '../../components/text/command-rows.ts'
import { type Row, type Span, span, wrapText } from '../../components/text/row.ts'
import { nodeNames } from '../../components/text/short-names.ts'
import {
  DANGER,
  downReasonLook,
  type Look,
  type Looks,
  PLAIN,
  QUIET,
  taskStateLook,
  WARNING,
} from '../../components/theme/theme.ts'
import { swarmNow } from '../../state/clock.ts'
import { findTaskUsage } from '../../state/node-reports.ts'
import { currentView, type ScreenRef, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { slotKeyOf, withObservedHistory } from '../../state/task-history.ts'
import type { CellContext, Column } from '../column.ts'
import { drawTable } from '../draw-table.ts'
import type { PanelContext, PanelDefinition } from '../panel.ts'
import { formatTaskProblem } from '../problems/explain-problem.ts'
import { findSelectedRow } from '../rows.ts'
import { drawTaskTrend, drawTaskUsage } from '../usage/task-usage.ts'
import { drawNodeProblem, drawPartialNote, isSortedByUsage, listMeasuredNodes } from '../usage/usage-table.ts'
import { groupRecentFailures } from './failure-groups.ts'
import { listTaskRows, type TaskRow, taskFields } from './task-rows.ts'

const IMAGE_RANK = 5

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
  keys: ['task'],
  rows: listTaskRows,
  idOf: ({ task }) => task.id,
  fieldsOf: ({ task, name }, state) => {
    const cluster = state.swarm.reading?.cluster
    return cluster === undefined
      ? { name }
      : { ...taskFields(cluster, task, name), problem: formatTaskProblem(state, task) }
  },
  columns: [
    {
      name: 'name',
      title: 'NAME',
      rank: 0,
      minWidth: 12,
      sortBy: ({ name }) => name,
      nameOf: ({ name }) => name,
      cell: ({ name, isHistory }) => span(isHistory ? ` \\_ ${name}` : name, isHistory ? QUIET : PLAIN),
    },
    {
      name: 'image',
      title: 'IMAGE',
      rank: IMAGE_RANK,
      minWidth: 12,
      isImage: true,
      sortBy: ({ task }) => task.image,
      cell: ({ task, isHistory }) => span(formatImage(task.image), isHistory ? QUIET : PLAIN),
    },
    {
      name: 'node',
      title: 'NODE',
      rank: 2,
      minWidth: 8,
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
      rank: 4,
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
    // 13 columns fit `exit code 137`. The lines below the table have the error of the selected task in full.
    {
      name: 'error',
      title: 'ERROR',
      rank: 3,
      minWidth: 13,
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
      cell: ({ task }) => span(formatTaskPorts(task)),
    },
  ],
  opens: openTask,
  taskOf: ({ task }) => task,
  nodeNeeds: place => ({
    usage: listMeasuredNodes(TASKS, place, ({ task }) => (task.state === 'running' ? task.nodeId : '')),
  }),
  empty: 'No tasks',
  draw: drawTasks,
}

function usageColumn(name: string, resource: keyof Usage): Column<TaskRow> {
  return {
    name,
    title: name.toUpperCase(),
    rank: rankUsage,
    isMinor: state => rankUsage(state) > IMAGE_RANK,
    isUsage: true,
    isRight: true,
    sortBy: ({ task }, state) => findTaskUsage(state, task)[resource] ?? -1,
    cell: ({ task }, { state }) => drawTaskUsage(state, task, resource),
  }
}

/** On the pages of a service, the image shows how far an update is, so it comes first. */
function rankUsage(state: State): number {
  if (isSortedByUsage(state, TASKS)) return 0.5
  return ['tasks', 'node'].includes(currentView(state).screen.kind) ? 3.5 : 5.5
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
  return span(formatTaskState(task, swarmNow(state)), task.state === 'running' ? PLAIN : taskStateLook(task.state))
}

function drawError({ task }: TaskRow, { state, isNarrow }: CellContext): Span {
  const hasService = state.swarm.reading?.cluster.serviceById.has(task.serviceId) ?? true
  if (task.error === '' && task.serviceId !== '' && !hasService) return span('service removed', QUIET)
  return span(isNarrow ? shortenError(task) : task.error, DANGER)
}

/** Returns `exit code 137`. If `task: non-zero exit (137)` were cut at its end, the code would be lost. */
const shortenError = ({ error }: Task): string => error.replace(/^task: non-zero exit \((\d+)\)/, 'exit code $1')

function drawTasks(context: PanelContext): DrawnPanel {
  const { state, area, looks } = context
  const selected = findSelectedRow(state, TASKS)
  const reasons = drawReasons(state, selected, area, looks)
  const below = reasons.length > 0 ? reasons : drawUsageRows(state, selected, area, looks)
  const extras = { note: drawPartialNote(state, TASKS), showsPosition: true }
  const table = drawTable(TASKS, { ...context, area: { ...area, height: area.height - below.length } }, extras)
  return addRowsBelow(table, below)
}

/** The trend of the selected task, and why a node reports nothing. */
function drawUsageRows(state: State, selected: TaskRow | null, area: Area, looks: Looks): readonly Row[] {
  if (selected === null || area.height < MIN_HEIGHT_WITH_REASONS) return []
  const { task } = selected
  const width = area.width - 2
  const rows = [...drawTaskTrend(state, task, width, looks), ...drawNodeProblem(state, task.nodeId, width, looks)]
  return cutRows(rows, MAX_REASON_ROWS + 1).map(row => [span(' '), ...row])
}

/** Explains why the selected task failed, how often that happened, and why its slot is not running. */
function drawReasons(state: State, selected: TaskRow | null, area: Area, looks: Looks): readonly Row[] {
  if (selected === null || area.height < MIN_HEIGHT_WITH_REASONS) return []
  const width = area.width - 2
  const reasons = reasonLines(state, selected).map(({ text, look }) =>
    wrapText(text, width, looks).map(line => [span(` ${line}`, look)]),
  )
  // Reasons are shown in full or not at all, except the first one.
  const room = area.height >= HEIGHT_FOR_MORE ? MAX_REASON_ROWS + 2 : MAX_REASON_ROWS
  return reasons
    .filter((rows, index) => index === 0 || reasons.slice(0, index).flat().length + rows.length <= room)
    .flat()
    .slice(0, room)
}

type ReasonLine = { readonly text: string; readonly look: Look }

function reasonLines(state: State, { task, name }: TaskRow): readonly ReasonLine[] {
  const cluster = state.swarm.reading?.cluster
  const service = cluster?.serviceById.get(task.serviceId)
  if (cluster === undefined) return []
  const key = createFailureKey(toObservedTask(task))
  const group =
    service && hasFailedOrWasLost(task)
      ? groupRecentFailures(state, service).find(other => other.key === key)
      : undefined
  const slotKey = slotKeyOf(task, cluster)
  const slot = service?.slots.find(other => other.key === slotKey)
  const why = slot?.downReason ?? null
  const now = swarmNow(state)
  const absence = explainAbsence(withObservedHistory(state.swarm.taskHistory, task), cluster, now)
  if (absence !== null) {
    const text = `${name}: ${absence}. Its last known state: ${formatTaskState(task, now)} ago`
    return [{ text, look: isLive(task.desired) ? DANGER : PLAIN }]
  }
  const isExplained = why === null || why.kind === 'failing' || (why.kind === 'pending' && why.error === task.error)
  return [
    ...(hasFailedOrWasLost(task) || task.error !== ''
      ? [{ text: `${name}: ${formatFailureReason(task)}`, look: hasFailedOrWasLost(task) ? DANGER : WARNING }]
      : []),
    ...(group === undefined || group.count < 2
      ? []
      : [
          { text: `same failure ${formatFailureCount(group)}${prependComma(formatFailureTiming(group))}`, look: PLAIN },
        ]),
    ...(task.id === slot?.liveTask?.id || currentView(state).screen.kind !== 'slot'
      ? []
      : explainEnded(task, service?.service ?? null, cluster)),
    ...(isExplained
      ? []
      : [
          {
            text: `${name}: ${explainDownReason(why, id => formatNodeName(id, cluster), now)}`,
            look: downReasonLook(why),
          },
        ]),
    ...(service === undefined ? [{ text: explainRemovedService(task), look: QUIET }] : []),
  ]
}

/** The meaning of the state in which a task ended. */
function explainEnded(task: Task, service: Service | null, cluster: Cluster): readonly ReasonLine[] {
  const { meaning, causes } = explainTaskState(task, { service, node: formatNodeName(task.nodeId, cluster) })
  if (meaning === '') return []
  const text = `${capitalise(task.state)}: ${meaning}${causes === '' ? '' : `; usually ${causes}`}`
  return [{ text, look: PLAIN }]
}

/** Source: moby/swarmkit manager/orchestrator/taskinit/init.go (CheckTasks) */
const explainRemovedService = ({ serviceId }: Task): string =>
  serviceId === ''
    ? 'A container that docker run attached to a network of the swarm'
    : 'Its service was removed. Swarm deletes this task when it has stopped, at the latest when the leader changes'

const prependComma = (text: string): string => (text === '' ? '' : `, ${text}`)

const MIN_HEIGHT_WITH_REASONS = 9
const MAX_REASON_ROWS = 4
const HEIGHT_FOR_MORE = 12
