import type { ReactNode } from 'react'
import { Fragment } from 'react'
import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { findCurrentTask, findMostRelevantTask } from '../../../swarm/cluster/task-life.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { Slots } from '../../components/slots/slots.tsx'
import { drawTimeLine, timeScale } from '../../components/slots/time-line.ts'
import type { ListProps } from '../../components/table/list.tsx'
import { List, ListRow } from '../../components/table/list.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import { span } from '../../components/text/row.ts'
import { nodeNames } from '../../components/text/short-names.ts'
import { swarmNow } from '../../state/clock.ts'
import { currentView, type ScreenRef, screenOf } from '../../state/screen.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { formatTimeWindow, measureTimeWindowMs } from '../../state/time-window.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { listRows } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'
import { formatSlotProblem } from '../problems/explain-problem.ts'
import { problemLook, problemsOf } from '../problems/problems.ts'
import { findShownService } from '../shown-service.ts'
import { taskFields } from '../tasks/task-rows.ts'
import { slotStatusRow } from './slot-status.ts'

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
  Component: SlotsPanel,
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

function SlotsPanel(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const slots = listRows(state, SLOTS)
  const room = pane.height - BORDER_ROWS - Math.max(1, slots.length) - 1
  const others = findOtherBrokenSlots(state, room)
  const list = useList(SLOTS, pane, {
    below: others.length === 0 ? 0 : room,
    ...(!pane.isFocused && { selectedId: findHiddenBrokenSlot(state, slots, pane) }),
  })
  const service = findShownService(state)
  const hasTimeLines = service !== null && timeScale(measureTimeLine(pane), 0, 0).cells > 0
  return (
    <Panel {...pane} note={hasTimeLines ? formatTimeWindow(state) : ''} position={list.position}>
      <ServiceSlots {...list} marks={[]} service={service} area={pane} />
      {others.map(({ problem, service, slots }) => (
        <Fragment key={problem.id}>
          <ListRow>{[span(problem.name, problemLook(problem))]}</ListRow>
          <ServiceSlots rows={slots} idOf={list.idOf} service={service} area={pane} />
        </Fragment>
      ))}
    </Panel>
  )
}

/** Without the focus, a list that is too long scrolls to its first broken slot. */
function findHiddenBrokenSlot(state: State, slots: readonly Slot[], { height }: Area): string | null {
  const [broken] = problemsOf(state).get(findShownService(state)?.service.id ?? '')?.slots ?? []
  return broken !== undefined && slots.indexOf(broken) >= height - BORDER_ROWS ? broken.key : null
}

type BrokenSlots = { readonly problem: BrokenObject; readonly service: ClusterService; readonly slots: readonly Slot[] }

/** On the overview, rows that are left show the broken slots of the services that are not selected. */
function findOtherBrokenSlots(state: State, room: number): readonly BrokenSlots[] {
  if (currentView(state).screen.kind !== 'overview') return []
  const shownId = findShownService(state)?.service.id
  const others: BrokenSlots[] = []
  let left = room
  for (const problem of problemsOf(state).values()) {
    if (left < 2) break
    const slots = problem.slots.slice(0, Math.min(MAX_OTHER_SLOTS, left - 1))
    const service = problem.id === shownId ? undefined : state.swarm.reading?.cluster.serviceById.get(problem.id)
    if (service === undefined || slots.length === 0) continue
    others.push({ problem, service, slots })
    left -= 1 + slots.length
  }
  return others
}

const MAX_OTHER_SLOTS = 3

type ServiceSlotsProps = ListProps<Slot> & { readonly service: ClusterService | null; readonly area: Area }

function ServiceSlots({ service, area, ...list }: ServiceSlotsProps): ReactNode {
  const state = useDashboardState()
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined || service === null) return <List {...list}>{() => null}</List>
  const bySlot = observedTasksBySlot(state.swarm.taskHistory)(service)
  const tasksOf = (slot: Slot) => bySlot.get(slot.key) ?? []
  const now = swarmNow(state)
  const scale = timeScale(measureTimeLine(area), now, measureTimeWindowMs(state, bySlot.values(), now))
  return (
    <Slots
      {...list}
      labelOf={labelOf}
      nodeOf={slot => nodeOf(slot, cluster)}
      nodeNames={nodeNames(cluster)}
      cellsOf={slot => drawTimeLine(tasksOf(slot), scale, now)}
      statusOf={slot => slotStatusRow(state, cluster, slot, tasksOf(slot))}
    />
  )
}

const measureTimeLine = (area: Area): number => Math.floor(listWidth(area) * 0.38) - 2

/** Global services have a slot for each node, and no number. */
const labelOf = (slot: Slot): string => (slot.number === 0 && slot.key !== '0' ? '' : String(slot.number))

function nodeOf(slot: Slot, cluster: Cluster): string {
  const nodeId = (findCurrentTask(slot) ?? slot.tasks[0])?.nodeId ?? ''
  return nodeId === '' ? '-' : formatNodeName(nodeId, cluster)
}
