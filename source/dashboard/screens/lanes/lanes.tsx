import { Box } from 'ink'
import type { ReactNode } from 'react'
import { findMostRelevantTask, type ObservedTask } from '../../../swarm/cluster/task-life.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState, useTypesetter, useWidth } from '../../components/contexts.ts'
import { Line, Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { findSelectedCells, type LaneContext, laneRow } from '../../components/slots/lane-row.ts'
import { axisRows } from '../../components/slots/time-axis.ts'
import { wideScale } from '../../components/slots/time-line.ts'
import { MEASURED_ROWS } from '../../components/table/place-columns.ts'
import { span } from '../../components/text/row.ts'
import { nodeNames } from '../../components/text/short-names.ts'
import { DANGER, KEY, PLAIN, QUIET, selectedLook } from '../../components/theme/theme.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { swarmNow } from '../../state/clock.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { formatTimeWindow, measureTimeWindowMs } from '../../state/time-window.ts'
import type { PanelDefinition, PaneProps, ScreenDefinition } from '../panels/panel.ts'
import { screenWith } from '../panels/panel.ts'
import { findSelectedRow, listRows } from '../panels/rows.ts'
import type { ConnectedList } from '../panels/use-list.ts'
import { useList } from '../panels/use-list.ts'
import { findShownService, hasService } from '../shown-service.ts'
import { type Lane, laneFields, lanesOf } from './lane-rows.ts'
import { TaskPanel } from './task-panel.tsx'

/** The slots of a service over time, and below them everything about the selected task. */
const LANES: PanelDefinition<Lane, 'lanes'> = {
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

export const LANES_SCREEN = { ...screenWith(LANES), exists: hasService } as const satisfies ScreenDefinition

function Lanes(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const lane = findSelectedRow(state, LANES)
  const taskHeight = lane === null ? 0 : measureTaskHeight(pane.height, listRows(state, LANES).length)
  const list = useList(LANES, pane, { below: AXIS_ROWS + taskHeight })
  const note = [list.position, formatTimeWindow(state)].filter(Boolean).join(', ')
  return (
    <Box flexDirection="column">
      <Panel {...pane} height={pane.height - taskHeight} note={note}>
        {lane === null ? <Line look={QUIET}>{list.emptyText}</Line> : <TimeLines list={list} selected={lane} />}
      </Panel>
      {lane !== null && <TaskPanel height={taskHeight} label={lane.label} observed={findTaskInLane(state, lane)} />}
    </Box>
  )
}

const AXIS_ROWS = 2
/** With fewer rows, the task and the lanes show too little. */
const MIN_TASK_ROWS = 6
const MIN_LANES_ROWS = 8

/** 0 if there is no room for the task. */
function measureTaskHeight(height: number, lanes: number): number {
  const wanted = Math.max(MIN_TASK_ROWS, Math.floor(height * 0.4), height - lanes - BORDER_ROWS - AXIS_ROWS)
  const taskHeight = height - wanted < MIN_LANES_ROWS && wanted > MIN_TASK_ROWS ? height - MIN_LANES_ROWS : wanted
  return taskHeight >= MIN_TASK_ROWS && height - taskHeight >= AXIS_ROWS + BORDER_ROWS + 1 ? taskHeight : 0
}

/** The visible lanes, and the times below them. A pointer there shows the selected task without colours too. */
function TimeLines({ list, selected }: { readonly list: ConnectedList<Lane>; readonly selected: Lane }): ReactNode {
  const state = useDashboardState()
  const { measure, shorten, glyphs } = useTypesetter()
  const width = useWidth()
  const cluster = state.swarm.reading?.cluster
  const service = findShownService(state)?.service
  if (cluster === undefined || service === undefined) return null
  const { rows: lanes, window } = list
  const now = swarmNow(state)
  const shortName = shorten(nodeNames(cluster), MAX_LABEL_WIDTH)
  const measured = [...lanes.slice(0, MEASURED_ROWS), ...lanes.slice(-1)]
  const labelWidth = Math.min(MAX_LABEL_WIDTH, Math.max(1, ...measured.map(({ label }) => measure(shortName(label)))))
  const margin = MARK_WIDTH + labelWidth + 1
  const scale = wideScale(
    width - margin,
    now,
    measureTimeWindowMs(
      state,
      lanes.map(({ tasks }) => tasks),
      now,
    ),
  )
  const contextOf = (lane: Lane): LaneContext => ({
    tasks: lane.tasks,
    scale,
    now,
    serviceCreatedAt: service.createdAt,
    nodeName: nodeId => (nodeId === '' ? '' : shortName(formatNodeName(nodeId, cluster))),
    selectedTaskId: lane === selected ? (findTaskInLane(state, lane)?.task.id ?? null) : null,
  })
  const cells = findSelectedCells(contextOf(selected))
  const caret = cells === null ? null : Math.floor((cells.first + cells.last) / 2)
  const axis = axisRows(scale, now, caret, at => formatClockTime(at, state.ui.preferences.timeZone), glyphs)
  return (
    <>
      <Box flexDirection="column" height={list.height}>
        {lanes.slice(window.first, window.end).map(lane => (
          <TimeLine
            key={lane.key}
            lane={lane}
            label={shortName(lane.label)}
            labelWidth={labelWidth}
            isSelected={lane === selected}
            isFocused={list.isFocused}
            context={contextOf(lane)}
          />
        ))}
      </Box>
      <Lines rows={axis.map(row => [span(' '.repeat(margin)), ...row])} />
    </>
  )
}

const MAX_LABEL_WIDTH = 16
/** The pointer, and the sign of a slot that is not running. */
const MARK_WIDTH = 3

type TimeLineProps = {
  readonly lane: Lane
  readonly label: string
  readonly labelWidth: number
  readonly isSelected: boolean
  readonly isFocused: boolean
  readonly context: LaneContext
}

/** The time line of a selected lane keeps its colours, because they show the states of its tasks. */
function TimeLine({ lane, label, labelWidth, isSelected, isFocused, context }: TimeLineProps): ReactNode {
  const { fit, glyphs } = useTypesetter()
  const pointer = isSelected ? (isFocused ? glyphs.pointer : glyphs.faintPointer) : ' '
  const isDown = lane.slot !== null && lane.slot.downReason !== null
  const name = fit([span(label, isDown ? DANGER : lane.slot === null ? QUIET : PLAIN)], labelWidth)
  const row = [
    span(`${pointer} `, KEY),
    span(isDown ? '▲' : ' ', DANGER),
    ...(isSelected ? name.map(({ text, look }) => span(text, selectedLook(look, isFocused))) : name),
    span(' '),
    ...laneRow(context, glyphs),
  ]
  return <Line isTableRow>{row}</Line>
}
