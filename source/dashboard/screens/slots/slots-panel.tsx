import type { ReactNode } from 'react'
import { sum } from '../../../basics/amounts.ts'
import { formatCount } from '../../../basics/text.ts'
import type { ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { findCurrentTask, findMostRelevantTask } from '../../../swarm/cluster/slots/slot-task.ts'
import { isStoppedWithStack } from '../../../swarm/cluster/stacks.ts'
import { hasUnfinishedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { type Row, span } from '../../../text/row.ts'
import { QUIET, STRONG } from '../../../text/theme/theme.ts'
import { type Area, BORDER_ROWS, NOTE_MARGIN, titleWidth } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel, useBorderLine } from '../../components/panel.tsx'
import { SlotRow } from '../../components/slots/slots.tsx'
import { List } from '../../components/table/list.tsx'
import { formatPosition, visibleWindow } from '../../components/table/list-size.ts'
import { currentView, type ScreenRef, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { shortenName, typesetterOf } from '../../state/typesetting.ts'
import { shareFairly, WIDE_COLUMNS } from '../panels/layout.ts'
import type { DetailPane, PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findFilter, findSelectedId, listRows } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'
import { formatProblem, formatSlotProblem } from '../problems/explain-problem.ts'
import { problemLook, problemsOf } from '../problems/problems.ts'
import { explainNoTasks, findShownService } from '../shown-service.ts'
import { taskFields } from '../tasks/task-rows.ts'
import { countSlots, fitSlots, rankSlots, shareRows } from './share-rows.ts'
import { listPresentSlots, listShownSlots, orderSlots } from './slot-order.ts'
import {
  arrangePicture,
  drawAxisCaption,
  drawSlot,
  formatScale,
  type ShownSlot,
  type SlotPicture,
  showSlot,
} from './slot-picture.ts'
import { MIN_WIDTH_WITH_FAILURE } from './slot-status.ts'

/** The slots of the shown service, each with its history and its state. On the overview, other services follow. */
export const SLOTS: PanelDefinition<Slot, 'slots'> = {
  name: 'slots',
  title: 'Slots',
  longTitle: state => {
    const service = findShownService(state)?.service
    return service === undefined ? 'Slots' : `Slots of ${service.name}`
  },
  isCounted: true,
  keys: ['service', 'task'],
  rows: state => {
    const service = findShownService(state)
    return service === null ? NONE : listShownSlots(state, service)
  },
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
  empty: explainNoSlots,
  timeScale: ({ state, area }) => arrangeSlots(state, area).picture.scale,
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
  const { picture, listed, anchorId, own, others } = arrangeSlots(state, pane)
  const list = useList({ ...SLOTS, rows: () => listed }, pane, { selectedId: anchorId })
  const services = [...new Set([...own, ...others].map(({ service }) => service))]
  const drawRow = useSlotRows(picture)
  const line = useBorderLine(pane.isFocused)
  const more = services.length < 2 ? [] : [span(` and ${formatCount(services.length - 1, 'other service')}`, QUIET)]
  const title = [...pane.title, ...more]
  const leftOut = services.length < 2 ? [] : noteLeftOut([...own, ...others])
  const noteWidth = list.position === '' ? titleWidth(pane) - typesetterOf(state).measure(title) - NOTE_MARGIN : 0
  return (
    <Panel
      {...pane}
      title={title}
      note={services.length === 0 ? '' : describePicture(state, picture, noteWidth)}
      position={list.position}
      caption={services.length === 0 ? [] : [...drawAxisCaption(state, picture, line), ...leftOut]}
    >
      <List {...list} height={0} marks={[]} selectedId={pane.isFocused ? list.selectedId : null}>
        {slot => own.flatMap((shown, index) => (shown.slot === slot ? [drawRow(shown, index, own)] : []))[0]}
      </List>
      {others.map(drawRow)}
    </Panel>
  )
}

/** The time span, and what the lines are if `width` has room for that. */
function describePicture(state: State, { scale }: SlotPicture, width: number): string {
  const text = `replica history, ${formatScale(state, scale)}`
  return text.length <= width ? text : formatScale(state, scale)
}

/** Counts the slots that are left out, although their service is shown. */
function noteLeftOut(shown: readonly ShownSlot[]): Row {
  const counts = [...Map.groupBy(shown, ({ service }) => service)].map(([service, own]) =>
    Math.max(0, listPresentSlots(service).length - sum(own.map(({ foldedCount = 1 }) => foldedCount))),
  )
  return sum(counts) === 0 ? [] : [span(`· ${formatCount(sum(counts), 'more slot')} `, QUIET)]
}

type SlotsOfServicesProps = DetailPane & { readonly title: string; readonly services: readonly ClusterService[] }

/** The slots of some services, without a selection. If they do not all fit, each service shows its first ones. With the focus they scroll. */
export function SlotsOfServices({ services, offset, ...panel }: SlotsOfServicesProps): ReactNode {
  const state = useDashboardState()
  const room = panel.height - BORDER_ROWS
  const count = countSlots(services)
  const first = services.filter(({ slots }) => slots.length > 0).slice(0, room)
  const shares = shareFairly(
    first.map(({ slots }) => slots.length),
    room,
  )
  const window = { first: offset, end: offset + room }
  const listSlots = (service: ClusterService) => orderSlots(state, service).map(slot => ({ service, slot }))
  const chosen = panel.isFocused
    ? services.flatMap(listSlots).slice(window.first, window.end)
    : first.flatMap((service, index) => listSlots(service).slice(0, shares[index]))
  const slots = chosen.map(({ service, slot }) => showSlot(state, service, slot))
  const picture = arrangePicture(state, slots, panel, panel.width >= WIDE_COLUMNS ? MIN_WIDTH_WITH_FAILURE : 0)
  const drawRow = useSlotRows(picture)
  const line = useBorderLine(panel.isFocused)
  return (
    <Panel
      {...panel}
      note={formatScale(state, picture.scale)}
      position={
        panel.isFocused ? formatPosition(window, count) : slots.length < count ? `${slots.length} of ${count}` : ''
      }
      caption={drawAxisCaption(state, picture, line)}
    >
      {slots.map(drawRow)}
    </Panel>
  )
}

type DrawRow = (shown: ShownSlot, index: number, all: readonly ShownSlot[]) => ReactNode

function useSlotRows(picture: SlotPicture): DrawRow {
  const state = useDashboardState()
  return (shown, index, all) => {
    const service = drawServiceLabel(state, all, index, picture.columns.service)
    return <SlotRow key={index} columns={picture.columns} parts={{ service, ...drawSlot(state, picture, shown) }} />
  }
}

/** The name beside the first slot of a service. */
function drawServiceLabel(state: State, all: readonly ShownSlot[], index: number, width: number): Row {
  const entry = all[index]?.service
  if (entry === undefined || width === 0 || entry === all[index - 1]?.service) return []
  const problem = problemsOf(state).get(entry.service.id)
  return [span(shortenName(state, entry.service.name, width), problem === undefined ? STRONG : problemLook(problem))]
}

/** `listed`: the rows of the shown service, and `own`: the visible ones. `anchorId`: the slot that the list scrolls to. */
type SlotsLayout = {
  readonly picture: SlotPicture
  readonly listed: readonly Slot[]
  readonly anchorId: string | null
  readonly own: readonly ShownSlot[]
  readonly others: readonly ShownSlot[]
}

function arrangeSlots(state: State, area: Area): SlotsLayout {
  const { screen, focus, sorts } = currentView(state)
  const service = findShownService(state)
  const room = area.height - BORDER_ROWS
  const whole = scrollSlots(state, service, room)
  const hasOthers = screen.kind === 'overview' && service !== null && findFilter(state, SLOTS.name).text === ''
  const staysWhole = focus === SLOTS.name || sorts[SLOTS.name] !== undefined
  const [ownShare, ...shares] = hasOthers ? shareRows(state, service, room, staysWhole ? whole.own.length : 0) : []
  const shown = ownShare !== undefined && ownShare[1] < whole.own.length ? foldSlots(state, ...ownShare) : whole
  const others = shares.flatMap(([entry, count]) => fitSlots(state, entry, count))
  const picture = arrangePicture(state, [...shown.own, ...others], area, measureStatus(state, service, area))
  return { ...shown, others, picture }
}

type OwnSlots = Pick<SlotsLayout, 'listed' | 'anchorId' | 'own'>

function scrollSlots(state: State, service: ClusterService | null, room: number): OwnSlots {
  const slots = listRows(state, SLOTS)
  const isFocused = currentView(state).focus === SLOTS.name
  const anchorId = isFocused ? findSelectedId(state, SLOTS) : findSlotToWatch(state, slots, room)
  const anchor = slots.findIndex(({ key }) => key === anchorId)
  const { first, end } = visibleWindow(slots.length, room, Math.max(0, anchor))
  const own = service === null ? [] : slots.slice(first, end).map(slot => showSlot(state, service, slot))
  return { listed: SLOTS.rows(state), anchorId, own }
}

function foldSlots(state: State, service: ClusterService, count: number): OwnSlots {
  const own = fitSlots(state, service, count)
  return { listed: own.flatMap(({ slot }) => slot ?? []), anchorId: null, own }
}

/** The overview has the causes in its problems. The page of a service has room for them while there are any. */
function measureStatus(state: State, service: ClusterService | null, { width }: Area): number {
  const hasCauses = currentView(state).screen.kind !== 'overview' && problemsOf(state).has(service?.service.id ?? '')
  if (hasCauses) return Math.floor(width * 0.4)
  return width >= WIDE_COLUMNS ? MIN_WIDTH_WITH_FAILURE : 0
}

/** Without the focus, a list that is too long follows its first broken slot, or the progress of an update. */
function findSlotToWatch(state: State, slots: readonly Slot[], room: number): string | null {
  const service = findShownService(state)
  if (service === null || slots.length <= room) return null
  const [broken] = problemsOf(state).get(service.service.id)?.slots ?? []
  const slot = broken ?? (hasUnfinishedUpdate(service.service) ? rankSlots(service)[0] : undefined)
  return slot !== undefined && slots.indexOf(slot) >= room ? slot.key : null
}

function explainNoSlots(state: State): string {
  const entry = findShownService(state)
  if (entry === null) return 'No service selected'
  if (isStoppedWithStack(entry.service)) return `Stopped until :start ${stackOf(entry.service)}`
  const problem = formatProblem(state, entry.service.id)
  return problem === '' ? explainNoTasks(state) : `No tasks: ${problem}`
}
