import { SHORT_DURATION_WIDTH } from '../../../basics/durations.ts'
import { capitalise } from '../../../basics/text.ts'
import { explainAbsence } from '../../../swarm/cluster/absent-node.ts'
import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { formatTaskState } from '../../../swarm/cluster/docker-format.ts'
import {
  explainDownReason,
  findCurrentDownReason,
  findDownReasonFromHistory,
  findReplacementBlocker,
} from '../../../swarm/cluster/down-reason.ts'
import {
  findCurrentTask,
  findMostRelevantTask,
  hasFailedOrWasLost,
  type ObservedTask,
} from '../../../swarm/cluster/task-life.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_ROWS, type DrawnPanel } from '../../components/drawn-panel.ts'
import { drawTimeLine, type TimeLineCell, type TimeScale, timeScale } from '../../components/slots/time-line.ts'
import { drawList, listWidth } from '../../components/table/list.ts'
import { MEASURED_ROWS } from '../../components/table/table.ts'
import { fitRow, type Row, rowWidth, span, textWidth } from '../../components/text/row.ts'
import { nodeNames, removeNodeDomain, shortenNames } from '../../components/text/short-names.ts'
import { visibleText } from '../../components/text/visible-text.ts'
import {
  downReasonLook,
  glyphsOf,
  type Looks,
  PLAIN,
  QUIET,
  taskStateLook,
  WARNING,
} from '../../components/theme/theme.ts'
import { swarmNow } from '../../state/clock.ts'
import { currentView, type ScreenRef, screenOf } from '../../state/screen.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { formatTimeWindow, measureTimeWindowMs } from '../../state/time-window.ts'
import { listProps } from '../draw-table.ts'
import { MOMENT_LOOKS, mergeSpans } from '../lanes/draw-lane.ts'
import type { PanelContext, PanelDefinition } from '../panel.ts'
import { formatSlotProblem } from '../problems/explain-problem.ts'
import { problemLook, problemsOf } from '../problems/problems.ts'
import { findShownService } from '../shown-service.ts'
import { taskFields } from '../tasks/task-rows.ts'

/** The slots of the shown service, each with its recent history and its state. */
export const SLOTS: PanelDefinition<Slot, 'slots'> = {
  name: 'slots',
  title: 'Slots',
  longTitle: state => {
    const service = findShownService(state)?.service
    return service === undefined ? 'Slots' : `Slots of ${service.name}`
  },
  isCounted: true,
  keys: ['service', 'task'],
  rows: state => findShownService(state)?.slots ?? NONE,
  idOf: ({ key }) => key,
  fieldsOf: (slot, state) => ({
    ...searchableFields(slot, state),
    problem: formatSlotProblem(state, findShownService(state)?.service.id ?? '', slot),
  }),
  columns: [
    { name: 'slot', sortBy: ({ number, name }) => number || name },
    { name: 'node', sortBy: (slot, state) => searchableFields(slot, state).node ?? '' },
    { name: 'state', sortBy: (slot, state) => searchableFields(slot, state).state ?? '' },
  ],
  opens: openSlot,
  taskOf: findMostRelevantTask,
  empty: state => (findShownService(state) === null ? 'No service selected' : 'No tasks yet'),
  draw: drawSlots,
}

const NONE: readonly Slot[] = []

function searchableFields(slot: Slot, { swarm: { reading } }: State) {
  const newest = findCurrentTask(slot) ?? slot.tasks[0]
  if (newest === undefined || reading === null) return { name: slot.name, node: '', state: '' }
  return taskFields(reading.cluster, newest, slot.name)
}

/** On the overview, a slot opens its service. */
function openSlot({ key }: Slot, state: State): ScreenRef | null {
  const service = findShownService(state)?.service
  if (service === undefined) return null
  return screenOf(
    currentView(state).screen.kind === 'overview'
      ? { kind: 'service', id: service.id }
      : { kind: 'slot', serviceId: service.id, slot: key },
  )
}

function drawSlots(context: PanelContext): DrawnPanel {
  const { state, area, looks } = context
  const props = listProps(SLOTS, context)
  const rowContext = createRowContext(state, findShownService(state), props.items, area, looks)
  return drawList({
    ...props,
    below: drawOtherBrokenSlots(context, area.height - BORDER_ROWS - Math.max(1, props.items.length) - 1),
    note: rowContext === null || rowContext.scale.cells === 0 ? [] : [span(formatTimeWindow(state), QUIET)],
    marks: [],
    showsPosition: true,
    selectedId: props.isFocused ? props.selectedId : findHiddenBrokenSlot(state, props.items, area),
    rowOf: slot => (rowContext === null ? [] : slotRow(slot, rowContext)),
  })
}

/** Without the focus, a list that is too long scrolls to its first broken slot. */
function findHiddenBrokenSlot(state: State, slots: readonly Slot[], { height }: Area): string | null {
  const [broken] = problemsOf(state).get(findShownService(state)?.service.id ?? '')?.slots ?? []
  return broken !== undefined && slots.indexOf(broken) >= height - BORDER_ROWS ? broken.key : null
}

/** On the overview, rows that are left show the broken slots of the services that are not selected. */
function drawOtherBrokenSlots({ state, area, looks }: PanelContext, room: number): readonly Row[] {
  if (currentView(state).screen.kind !== 'overview') return []
  const shownId = findShownService(state)?.service.id
  const rows: Row[] = []
  for (const problem of problemsOf(state).values()) {
    if (room - rows.length < 2) break
    const slots = problem.slots.slice(0, Math.min(MAX_OTHER_SLOTS, room - rows.length - 1))
    const service = problem.id === shownId ? undefined : state.swarm.reading?.cluster.serviceById.get(problem.id)
    const rowContext = createRowContext(state, service ?? null, slots, area, looks)
    if (rowContext === null || slots.length === 0) continue
    rows.push([span(problem.name, problemLook(problem))], ...slots.map(slot => slotRow(slot, rowContext)))
  }
  return rows.length === 0 ? rows : [...rows, ...Array.from({ length: room - rows.length }, () => [])]
}

const MAX_OTHER_SLOTS = 3

/** Computed once for all rows. */
type RowContext = {
  readonly cluster: Cluster
  readonly now: number
  readonly scale: TimeScale
  readonly tasksOf: (slot: Slot) => readonly ObservedTask[]
  readonly labelWidth: number
  readonly nodeWidth: number
  readonly nodeName: (slot: Slot) => string
  readonly width: number
  readonly looks: Looks
}

function createRowContext(
  state: State,
  service: ClusterService | null,
  slots: readonly Slot[],
  area: Area,
  looks: Looks,
): RowContext | null {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined || service === null) return null
  const bySlot = observedTasksBySlot(state.swarm.taskHistory)(service)
  const width = listWidth(area)
  const now = swarmNow(state)
  const measured = [...slots.slice(0, MEASURED_ROWS), ...slots.slice(-1)]
  const maxNodeWidth = Math.max(MIN_NODE_WIDTH, Math.floor(width / 4))
  const shortName = shortenNames(nodeNames(cluster), maxNodeWidth, looks)
  const nodeName = (slot: Slot) => shortName(nodeOf(slot, cluster))
  return {
    cluster,
    now,
    width,
    scale: timeScale(Math.floor(width * 0.38) - 2, now, measureTimeWindowMs(state, bySlot.values(), now)),
    tasksOf: slot => bySlot.get(slot.key) ?? [],
    labelWidth: Math.max(1, ...measured.map(slot => labelOf(slot).length)),
    nodeName,
    nodeWidth: Math.min(maxNodeWidth, Math.max(1, ...measured.map(slot => measureText(nodeName(slot), looks)))),
    looks,
  }
}

/** Longer names of nodes can take a quarter of the row. */
const MIN_NODE_WIDTH = 16

function slotRow(slot: Slot, rowContext: RowContext): Row {
  const { now, scale, looks } = rowContext
  const start: Row = [
    ...(labelOf(slot) === ''
      ? []
      : fitRow([span(labelOf(slot).padStart(rowContext.labelWidth)), span('  ')], rowContext.labelWidth + 2, looks)),
    ...fitRow([span(rowContext.nodeName(slot))], rowContext.nodeWidth, looks),
    span(' '),
    ...(scale.cells === 0 ? [] : timeLineSpans(drawTimeLine(rowContext.tasksOf(slot), scale, now), looks)),
  ]
  return [...start, ...removeNodeDomain(stateSpans(slot, rowContext), rowContext.width - rowWidth(start, looks), looks)]
}

/** Global services have a slot for each node, and no number. */
const labelOf = (slot: Slot): string => (slot.number === 0 && slot.key !== '0' ? '' : String(slot.number))

function nodeOf(slot: Slot, cluster: Cluster): string {
  const nodeId = (findCurrentTask(slot) ?? slot.tasks[0])?.nodeId ?? ''
  return nodeId === '' ? '-' : formatNodeName(nodeId, cluster)
}

const measureText = (text: string, looks: Looks): number => textWidth(visibleText(text, looks.isAscii))

/** A running task is a thin line, so that everything else stands out. Times without a task are blank. */
function timeLineSpans(cells: readonly TimeLineCell[], looks: Looks): Row {
  const glyphs = glyphsOf(looks)
  const signs = { ...glyphs, nothing: ' ', unknown: ' ', over: ' ', running: glyphs.line, lost: '?' }
  return [
    span(glyphs.barStart, QUIET),
    ...mergeSpans(cells.map(({ moment }) => span(signs[moment], moment === 'lost' ? WARNING : MOMENT_LOOKS[moment]))),
    span(`${glyphs.barEnd} `, QUIET),
  ]
}

/** The current state of the slot, and its last failure. */
function stateSpans(slot: Slot, rowContext: RowContext): Row {
  const { cluster, now, looks } = rowContext
  const tasks = rowContext.tasksOf(slot)
  const downReason = findDownReasonFromHistory(
    { ...slot, downReason: findCurrentDownReason(slot, now) },
    tasks.map(observed => observed.task),
  )
  const task = findCurrentTask(slot) ?? slot.tasks[0]
  const present = tasks.find(observed => observed.task === task)
  const absence = present === undefined ? null : explainAbsence(present, cluster, now)
  if (absence !== null)
    return [span(absence, downReason !== null ? downReasonLook(downReason) : slot.liveTask === null ? QUIET : WARNING)]
  if (downReason !== null)
    return [
      span(
        explainDownReason(downReason, nodeId => formatNodeName(nodeId, cluster), now),
        downReasonLook(downReason),
      ),
    ]
  if (task === undefined) return [span('no task', QUIET)]
  const taskState = formatTaskState(task, now)
  const paddedState = taskState.padEnd(task.state.length + 1 + SHORT_DURATION_WIDTH)
  if (slot.liveTask !== null && slot.liveTask !== task) {
    const blocker = findReplacementBlocker(slot)
    const newTask =
      blocker === null
        ? formatTaskState(slot.liveTask, now)
        : explainDownReason(blocker, nodeId => formatNodeName(nodeId, cluster), now)
    return [span(paddedState), span(` ${glyphsOf(looks).back} new task: ${newTask}`, WARNING)]
  }
  const failure = tasks.find(
    observed =>
      observed.task !== task &&
      observed.removedAt === null &&
      hasFailedOrWasLost(observed.task) &&
      now - observed.task.stateAt < RECENT_MS,
  )
  const isStopping = slot.liveTask === null && !isTerminal(task.state)
  const failureLook = failure !== undefined && now - failure.task.stateAt < LOUD_MS ? WARNING : QUIET
  return [
    span(isStopping ? taskState : paddedState, task.state === 'running' ? PLAIN : taskStateLook(task.state)),
    ...(isStopping ? [span(', stopping', WARNING)] : []),
    ...(failure === undefined
      ? []
      : [span(` ${glyphsOf(looks).back} ${formatFailure(failure, cluster)}`, failureLook)]),
  ]
}

const RECENT_MS = 3_600_000
/** Older failures of a slot that runs again are grey. */
const LOUD_MS = 5 * 60_000

function formatFailure({ task, nodeLostAt }: ObservedTask, cluster: Cluster): string {
  if (nodeLostAt !== null) return `Node ${formatNodeName(task.nodeId, cluster)} was down`
  const where = task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, cluster)}`
  const error = task.error === '' ? '' : `: ${task.error}`
  return `${capitalise(task.state)}${where}${error}`
}
