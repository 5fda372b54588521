import { Box } from 'ink'
import type { ReactNode } from 'react'
import { findMostRelevantTask } from '../../../swarm/cluster/slots/slot-task.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { Panel, useBorderLine } from '../../components/panel.tsx'
import { taskCaptionsRow } from '../../components/slots/slot-bar.ts'
import { measureBeforeBar, SlotRow, slotLegend } from '../../components/slots/slots.tsx'
import { extendScale, focusOnChanges, scaleStart, type TimeScale } from '../../components/slots/time-scale.ts'
import { List, ListRow } from '../../components/table/list.tsx'
import { listWidth, MARKER_COLUMNS, visibleWindow } from '../../components/table/list-size.ts'
import { swarmNow } from '../../state/clock.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { factsDetail } from '../details/details.tsx'
import {
  type PanelDefinition,
  type PanelPlace,
  type PaneProps,
  type ScreenDefinition,
  screenWith,
} from '../panels/panel.ts'
import { findSelectedRow, listRows } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'
import { listOpenSettings } from '../service/service-details.ts'
import { explainNoTasks, findShownService, hasService } from '../shown-service.ts'
import { orderSlots } from '../slots/slot-order.ts'
import {
  arrangePicture,
  drawAxisCaption,
  drawSlot,
  findBarNames,
  findCells,
  formatScale,
  listChanges,
  type ShownSlot,
  type SlotPicture,
} from '../slots/slot-picture.ts'
import { type Lane, laneFields, listLanes } from './lane-rows.ts'
import { TaskPanel } from './task-panel.tsx'

/** The slots of a service over time, and below them everything about the selected task. */
const LANES: PanelDefinition<Lane, 'lanes'> = {
  name: 'lanes',
  title: 'History',
  longTitle: state => {
    const service = findShownService(state)?.service
    return service === undefined ? 'History' : `History of ${service.name}`
  },
  isCounted: true,
  keys: ['service', 'task'],
  rows: state => {
    const service = findShownService(state)
    return service === null ? NONE : listLanes(service, orderSlots(state, service), state.swarm.taskHistory)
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
  empty: explainNoTasks,
  measure: measureLanes,
  timeScale: ({ state, area }) => arrangeLanes(state, area).picture.scale,
  Component: Lanes,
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

export const LANES_SCREEN = {
  ...screenWith(LANES),
  exists: hasService,
  details: state => [factsDetail(state, 'Details', listOpenSettings(state))],
} as const satisfies ScreenDefinition

function Lanes(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const { glyphs, takeFitting } = useTypesetter()
  const { picture, rowHeight, taskHeight } = arrangeLanes(state, pane)
  const list = useList(LANES, pane, { below: taskHeight + LEGEND_ROWS, rowHeight })
  const line = useBorderLine(pane.isFocused)
  const service = findShownService(state)
  const selected = findSelectedRow(state, LANES)
  if (service === null || selected === null) {
    return (
      <Panel {...pane}>
        <Line look={QUIET}>{list.emptyText}</Line>
      </Panel>
    )
  }
  const task = findTaskInLane(state, selected)
  const indent = span(' '.repeat(MARKER_COLUMNS + measureBeforeBar(picture.columns)))
  const names = findBarNames(state, service, picture.columns)
  const drawLane = (lane: Lane) => {
    const shown = { ...lane, service, hasCaptions: true }
    const cells = findCells(state, shown, picture.scale)
    const captions = taskCaptionsRow(cells, names, lane === selected ? (task?.task.id ?? null) : null, glyphs)
    return (
      <Box flexDirection="column" height={rowHeight}>
        <SlotRow columns={picture.columns} parts={{ service: [], ...drawSlot(state, picture, shown) }} />
        <Line isTableRow>{[indent, ...captions]}</Line>
      </Box>
    )
  }
  return (
    <Box flexDirection="column">
      <Panel
        {...pane}
        height={pane.height - taskHeight}
        note={formatScale(state, picture.scale)}
        position={list.position}
        caption={drawAxisCaption(state, picture, line)}
      >
        <List {...list} marks={[]}>
          {drawLane}
        </List>
        <ListRow>{takeFitting(slotLegend(glyphs), span('  '), listWidth(pane))}</ListRow>
      </Panel>
      <TaskPanel height={taskHeight} lane={selected} observed={task} />
    </Box>
  )
}

const LEGEND_ROWS = 1
const MIN_TASK_ROWS = 6

/** All lanes with their blank rows, and the panel of a task. Failures need more rows there. */
function measureLanes({ state }: PanelPlace): number {
  const lanes = listRows(state, LANES)
  const height = BORDER_ROWS + LEGEND_ROWS + 3 * lanes.length
  const taskRows = lanes.some(({ failures }) => failures > 0) ? TASK_ROWS.withFailures : TASK_ROWS.usual
  return height + Math.max(taskRows, Math.ceil(height / 3))
}

const TASK_ROWS = { usual: 9, withFailures: 14 } as const

/** `rowHeight`: a lane has its time line, the captions of its tasks, and a blank row if there is room. */
type LanesLayout = { readonly picture: SlotPicture; readonly rowHeight: number; readonly taskHeight: number }

function arrangeLanes(state: State, area: Area): LanesLayout {
  const service = findShownService(state)
  const lanes = listRows(state, LANES)
  const selected = findSelectedRow(state, LANES)
  const room = area.height - BORDER_ROWS - LEGEND_ROWS - Math.max(MIN_TASK_ROWS, Math.floor(area.height / 4))
  const rowHeight = lanes.length * 3 <= room ? 3 : 2
  const { first, end } = visibleWindow(
    lanes.length,
    Math.max(1, Math.floor(room / rowHeight)),
    selected === null ? 0 : lanes.indexOf(selected),
  )
  const slots = service === null ? [] : lanes.slice(first, end).map(lane => ({ ...lane, service }))
  const picture = arrangePicture(state, slots, area, 0)
  const task = selected === null ? null : findTaskInLane(state, selected)
  return {
    picture: task === null ? picture : { ...picture, scale: includeTask(state, picture.scale, task.task, slots) },
    rowHeight,
    taskHeight: area.height - BORDER_ROWS - LEGEND_ROWS - slots.length * rowHeight,
  }
}

/** A span that follows events moves to an old task that the user has selected. Otherwise it grows back to its end. */
function includeTask(state: State, scale: TimeScale, task: Task, slots: readonly ShownSlot[]): TimeScale {
  const service = slots[0]?.service
  if (state.ui.preferences.windowMs !== 'latest' || !isTerminal(task.state) || service === undefined) return scale
  const moved =
    currentView(state).selectedParts.lanes === task.id
      ? focusOnChanges(
          listChanges(state, service, slots, scale.cells, task.stateAt),
          task.stateAt,
          scale.cells,
          swarmNow(state),
        )
      : null
  return moved ?? (task.stateAt < scaleStart(scale) ? extendScale(scale, task.stateAt) : scale)
}
