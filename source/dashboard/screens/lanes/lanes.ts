import { findMostRelevantTask, type ObservedTask } from '../../../swarm/cluster/task-life.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_COLUMNS, BORDER_ROWS, type DrawnPanel, drawPanel } from '../../components/drawn-panel.ts'
import { axisRows } from '../../components/slots/time-axis.ts'
import { type TimeScale, wideScale } from '../../components/slots/time-line.ts'
import { visibleWindow } from '../../components/table/list.ts'
import { MEASURED_ROWS } from '../../components/table/table.ts'
import { fitRow, type Row, span, textWidth } from '../../components/text/row.ts'
import { nodeNames, removeNodeDomain, shortenNames } from '../../components/text/short-names.ts'
import { visibleText } from '../../components/text/visible-text.ts'
import {
  DANGER,
  glyphsOf,
  KEY,
  type Looks,
  PLAIN,
  QUIET,
  STRONG,
  selectedLook,
  titleLook,
} from '../../components/theme/theme.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { swarmNow } from '../../state/clock.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { formatTimeWindow, measureTimeWindowMs } from '../../state/time-window.ts'
import { listProps } from '../draw-table.ts'
import type { PanelContext, PanelDefinition } from '../panel.ts'
import { findShownService } from '../shown-service.ts'
import { findSelectedCells, type LaneContext, laneRow } from './draw-lane.ts'
import { type Lane, laneFields, lanesOf } from './lane-rows.ts'
import { taskPane } from './task-pane.ts'

/** The slots of a service over time, and below them everything about the selected task. */
export const LANES: PanelDefinition<Lane, 'lanes'> = {
  name: 'lanes',
  title: state => {
    const service = findShownService(state)?.service
    return service === undefined ? 'History' : `History of ${service.name}`
  },
  isCounted: true,
  keys: ['service', 'task'],
  rows: state => {
    const service = findShownService(state)
    return service === null ? NONE : lanesOf(state.swarm.taskHistory)(service)
  },
  idOf: ({ key }) => key,
  fieldsOf: laneFields,
  columns: [
    { name: 'slot', sortBy: ({ number, label }) => number || label },
    { name: 'node', sortBy: (lane, state) => laneFields(lane, state).node ?? '' },
    { name: 'state', sortBy: (lane, state) => laneFields(lane, state).state ?? '' },
    { name: 'failures', sortBy: ({ failures }) => -failures },
  ],
  opens: ({ key }, state) => {
    const service = findShownService(state)?.service
    return service === undefined ? null : screenOf({ kind: 'slot', serviceId: service.id, slot: key })
  },
  taskOf: (lane, state) => findTaskInLane(state, lane)?.task ?? null,
  empty: 'No tasks yet',
  draw: drawLanes,
}

const NONE: readonly Lane[] = []

/** The selected task of a lane. Until the user selects one, the most relevant task. */
export function findTaskInLane(state: State, { slot, tasks }: Lane): ObservedTask | null {
  const id = currentView(state).selectedParts.lanes
  const relevantId = slot === null ? undefined : findMostRelevantTask(slot)?.id
  return (
    tasks.find(({ task }) => task.id === id) ?? tasks.find(({ task }) => task.id === relevantId) ?? tasks[0] ?? null
  )
}

function drawLanes(context: PanelContext): DrawnPanel {
  const { state, area, title, looks } = context
  const { items: lanes, selectedId, isFocused, emptyText } = listProps(LANES, context)
  const selected = Math.max(
    0,
    lanes.findIndex(({ key }) => key === selectedId),
  )
  const { upper, pane } = divideArea(area, lanes.length)
  const rowContext = createRowContext(state, lanes, upper, looks)
  const lane = lanes[selected]
  const height = Math.max(0, upper.height - BORDER_ROWS - AXIS_ROWS)
  const { first, end } = visibleWindow(lanes.length, height, selected)
  const position = end - first < lanes.length ? `${first + 1}-${end} of ${lanes.length}, ` : ''
  const lanePanel = drawPanel({
    area: upper,
    title,
    note: [span(`${position}${formatTimeWindow(state)}`, QUIET)],
    isFocused,
    rows:
      lane === undefined || rowContext === null
        ? [[span(emptyText, QUIET)]]
        : [
            ...lanes
              .slice(first, end)
              .map((shownLane, index) => labelledRow(shownLane, first + index === selected, isFocused, rowContext)),
            ...Array.from({ length: Math.max(0, height - (end - first)) }, () => []),
            ...timeAxisRows(lane, rowContext),
          ],
  })
  if (pane.height === 0 || lane === undefined || rowContext === null) return lanePanel
  return { boxes: [...lanePanel.boxes, { area: pane, ...describeSelectedTask(lane, rowContext, pane) }] }
}

const AXIS_ROWS = 2
/** With fewer rows, the pane and the lanes show too little. */
const MIN_PANE_ROWS = 6
const MIN_LANES_ROWS = 8

function divideArea(area: Area, lanes: number): { readonly upper: Area; readonly pane: Area } {
  const { width, height } = area
  const wanted = Math.max(MIN_PANE_ROWS, Math.floor(height * 0.4), height - lanes - BORDER_ROWS - AXIS_ROWS)
  const paneHeight = height - wanted < MIN_LANES_ROWS && wanted > MIN_PANE_ROWS ? height - MIN_LANES_ROWS : wanted
  const fits = paneHeight >= MIN_PANE_ROWS && height - paneHeight >= AXIS_ROWS + BORDER_ROWS + 1
  return {
    upper: { width, height: fits ? height - paneHeight : height },
    pane: { width, height: fits ? paneHeight : 0 },
  }
}

/** Computed once for all lanes. */
type RowContext = {
  readonly state: State
  readonly now: number
  readonly scale: TimeScale
  readonly serviceCreatedAt: number
  readonly labelWidth: number
  readonly nodeName: (nodeId: string) => string
  readonly shortName: (name: string) => string
  readonly looks: Looks
}

function createRowContext(state: State, lanes: readonly Lane[], area: Area, looks: Looks): RowContext | null {
  const cluster = state.swarm.reading?.cluster
  const service = findShownService(state)
  if (cluster === undefined || service === null) return null
  const now = swarmNow(state)
  const shortName = shortenNames(nodeNames(cluster), MAX_LABEL_WIDTH, looks)
  const measured = [...lanes.slice(0, MEASURED_ROWS), ...lanes.slice(-1)]
  const widths = measured.map(({ label }) => textWidth(visibleText(shortName(label), looks.isAscii)))
  const labelWidth = Math.min(MAX_LABEL_WIDTH, Math.max(1, ...widths))
  const cells = area.width - BORDER_COLUMNS - MARK_WIDTH - labelWidth - 1
  const span = measureTimeWindowMs(
    state,
    lanes.map(({ tasks }) => tasks),
    now,
  )
  return {
    state,
    now,
    scale: wideScale(cells, now, span),
    serviceCreatedAt: service.service.createdAt,
    labelWidth,
    nodeName: nodeId => (nodeId === '' ? '' : shortName(formatNodeName(nodeId, cluster))),
    shortName,
    looks,
  }
}

const MAX_LABEL_WIDTH = 16
/** The pointer, and the sign of a slot that is not running. */
const MARK_WIDTH = 3

/** The time line of a selected lane keeps its colours, because they show the states of its tasks. */
function labelledRow(lane: Lane, isSelected: boolean, isFocused: boolean, rowContext: RowContext): Row {
  const { looks, labelWidth } = rowContext
  const glyphs = glyphsOf(looks)
  const pointer = isSelected ? (isFocused ? glyphs.pointer : glyphs.faintPointer) : ' '
  const isDown = lane.slot !== null && lane.slot.downReason !== null
  const label = fitRow(
    [span(rowContext.shortName(lane.label), isDown ? DANGER : lane.slot === null ? QUIET : PLAIN)],
    labelWidth,
    looks,
  )
  return [
    span(`${pointer} `, KEY),
    span(isDown ? glyphs.warning : ' ', DANGER),
    ...(isSelected ? label.map(piece => ({ ...piece, look: selectedLook(piece.look, isFocused) })) : label),
    span(' '),
    ...laneRow(createLaneContext(lane, isSelected, rowContext), looks),
  ]
}

function createLaneContext(
  lane: Lane,
  isSelected: boolean,
  { state, scale, now, serviceCreatedAt, nodeName }: RowContext,
): LaneContext {
  const selectedTaskId = isSelected ? (findTaskInLane(state, lane)?.task.id ?? null) : null
  return { tasks: lane.tasks, scale, now, serviceCreatedAt, nodeName, selectedTaskId }
}

/** The times below the lanes, with a pointer to the selected task. It is visible without colours too. */
function timeAxisRows(lane: Lane, rowContext: RowContext): readonly Row[] {
  const { state, looks, labelWidth, scale, now } = rowContext
  const formatTime = (at: number) => formatClockTime(at, state.ui.preferences.timeZone)
  const margin = span(' '.repeat(MARK_WIDTH + labelWidth + 1))
  const selectedCells = findSelectedCells(createLaneContext(lane, true, rowContext))
  const caret = selectedCells === null ? null : Math.floor((selectedCells.first + selectedCells.last) / 2)
  return axisRows(scale, now, caret, formatTime, looks).map(row => [margin, ...row])
}

function describeSelectedTask(
  lane: Lane,
  rowContext: RowContext,
  area: Area,
): { readonly title: Row; readonly rows: readonly Row[] } {
  const { state, looks } = rowContext
  const service = findShownService(state)
  const observed = findTaskInLane(state, lane)
  if (service === null || observed === null) {
    return { title: [span('Task', titleLook(false))], rows: [[span('No tasks in this slot yet', QUIET)]] }
  }
  const name = `${service.service.name}.${lane.label}`
  return {
    title: [
      span(`${name} `, titleLook(false)),
      span(observed.removedAt === null ? '' : 'no longer in Swarm', QUIET),
      span('', STRONG),
    ],
    rows: taskPane(state, observed, area.width - BORDER_COLUMNS, looks).map(row =>
      removeNodeDomain(row, area.width - BORDER_COLUMNS, looks),
    ),
  }
}
