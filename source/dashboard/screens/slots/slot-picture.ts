import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import type { ClusterNode, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import type { ServiceKind } from '../../../swarm/cluster/service-kind.ts'
import { findActiveTask } from '../../../swarm/cluster/slots/slot-task.ts'
import { isUpdateRunning } from '../../../swarm/cluster/updates/update-progress.ts'
import type { ObservedTask, TaskLife } from '../../../swarm/life/task-life.ts'
import { listSharedStarts } from '../../../text/cut-name.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import { nodeNames } from '../../../text/short-names.ts'
import { PLAIN, QUIET } from '../../../text/theme/theme.ts'
import type { Typesetter } from '../../../text/typesetter.ts'
import type { Area } from '../../components/area.ts'
import { type BarNames, isCalmLine, slotBarRow } from '../../components/slots/slot-bar.ts'
import { measureBeforeBar, placeSlotColumns, type SlotColumns, type SlotParts } from '../../components/slots/slots.tsx'
import { axisRow } from '../../components/slots/time-axis.ts'
import { drawTimeLine, hasOnlyStarted, listChangeTimes, type TimeLineCell } from '../../components/slots/time-line.ts'
import {
  type Changes,
  createScale,
  findBurstLimit,
  followChanges,
  scaleStart,
  type TimeScale,
} from '../../components/slots/time-scale.ts'
import { listWidth, MARKER_COLUMNS } from '../../components/table/list-size.ts'
import { formatClockTime, formatDate } from '../../state/calendar.ts'
import { swarmNow } from '../../state/clock.ts'
import { findObservedTasks, findSlotLives, observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { formatHoursOrMinutes, formatTimeWindow } from '../../state/time-window.ts'
import { measureNodeNames, typesetterOf } from '../../state/typesetting.ts'
import { isGroupedByStack } from '../services/stack-groups.ts'
import { listPresentSlots } from './slot-order.ts'
import { slotStatusRow } from './slot-status.ts'
import { type Versions, versionsOf } from './versions.ts'

/** A slot in a picture. `slot`: `null` if the service no longer has it. `tasks`: all observed tasks, newest first. */
export type ShownSlot = {
  readonly service: ClusterService
  readonly key: string
  readonly slot: Slot | null
  readonly tasks: readonly ObservedTask[]
  /** The row stands for this many unchanged slots, of which this one is the youngest. */
  readonly foldedCount?: number
  /** A row below the time line names its nodes, so its labels do not. */
  readonly hasCaptions?: boolean
}

export const showSlot = (state: State, service: ClusterService, slot: Slot): ShownSlot => ({
  service,
  slot,
  key: slot.key,
  tasks: findObservedTasks(state, service, slot.key),
})

/** Slots on one time axis. The overview, the page of a service and its history draw the same picture. */
export type SlotPicture = { readonly columns: SlotColumns; readonly scale: TimeScale }

/** `slots`: the visible ones, those of the selected service first. `statusWidth`: at least that of a short state. */
export function arrangePicture(
  state: State,
  slots: readonly ShownSlot[],
  area: Area,
  statusWidth: number,
): SlotPicture {
  const { measure } = typesetterOf(state)
  const width = listWidth(area)
  const widest = (texts: readonly string[], max: number) => Math.min(max, Math.max(0, ...texts.map(measure)))
  const byService = Map.groupBy(slots, ({ service }) => service)
  const maxNameWidth = Math.max(MIN_NAME_WIDTH, Math.floor(width / 6))
  const others = {
    number: widest(slots.map(formatNumber), maxNameWidth),
    // The count of folded slots may use one cell of the gap after the column.
    node: Math.max(widest(slots.map(formatFolded), maxNameWidth) - 1, Math.min(maxNameWidth, measureNodeNames(state))),
    status: Math.max(
      width >= MIN_WIDTH_FOR_IDLE && slots.some(({ service }) => service.kind !== 'server')
        ? IDLE_STATUS_WIDTH
        : MIN_STATUS_WIDTH,
      statusWidth,
    ),
  }
  const labels = [...byService.keys()].map(({ service }) => service.name)
  const maxLabelWidth = isGroupedByStack(state) ? Math.max(STACK_LABEL_WIDTH, Math.floor(width / 4)) : width
  const labelRoom = Math.min(maxLabelWidth, placeSlotColumns({ ...others, service: 0 }, width).bar - MIN_BAR_CELLS)
  const service = byService.size < 2 ? 0 : widest(labels, Math.max(MIN_NAME_WIDTH, labelRoom))
  const columns = placeSlotColumns({ ...others, service }, width)
  return { columns, scale: chooseScale(state, byService, columns.bar) }
}

function formatFolded({ foldedCount, service }: ShownSlot): string {
  if (foldedCount === undefined) return ''
  return foldedCount === listPresentSlots(service).length ? `${foldedCount} slots` : `+${foldedCount} more`
}

/** The time lines keep this width, however long the names are. */
const MIN_BAR_CELLS = 22
/** Fits most names with the prefix of their stack. */
const STACK_LABEL_WIDTH = 24
const MIN_NAME_WIDTH = 12
/** Fits `Running 119 min`. */
const MIN_STATUS_WIDTH = 15
/** Fits `Completed 119 min ago`. */
const IDLE_STATUS_WIDTH = 21
const MIN_WIDTH_FOR_IDLE = 96

function chooseScale(
  state: State,
  byService: ReadonlyMap<ClusterService, readonly ShownSlot[]>,
  cells: number,
): TimeScale {
  const now = swarmNow(state)
  const { windowMs } = state.ui.preferences
  if (typeof windowMs === 'number') return createScale(cells, now, windowMs)
  if (windowMs === 'latest') {
    const changes = [...byService].map(([service, slots]) => listChanges(state, service, slots, cells))
    return followChanges(changes, cells, now)
  }
  const earliest = Math.min(now - MINUTE_MS, ...[...byService.values()].flat().map(({ tasks }) => findStart(tasks)))
  // The scale ends up to a cell after the present.
  return createScale(cells, now, ((now - earliest) * cells) / Math.max(1, cells - 2))
}

/** When the oldest task was created. */
const findStart = memoize((tasks: readonly ObservedTask[]): number =>
  tasks.reduce((first, { task }) => Math.min(first, task.createdAt || first), Number.POSITIVE_INFINITY),
)

/** The changes that a scale of `cells` needs for the last burst, or for the burst of the change at `changedAt`. */
export function listChanges(
  state: State,
  entry: ClusterService,
  slots: readonly ShownSlot[],
  cells: number,
  changedAt: number = Math.max(...slots.map(({ tasks }) => tasks[0]?.task.createdAt ?? 0)),
): Changes {
  const { service } = entry
  const update = {
    updateStartedAt: service.update?.startedAt ?? 0,
    updateEndedAt: isUpdateRunning(service) ? Number.POSITIVE_INFINITY : (service.update?.completedAt ?? 0),
  }
  const since = findBurstLimit(update, Math.min(changedAt, swarmNow(state)), cells)
  const lives = slots.map(({ tasks }) => findSlotLives(state, entry, tasks, since))
  return {
    ...update,
    times: lives.flatMap(ofSlot => listChangeTimes(ofSlot, since)),
    isUneventful: lives.every(hasOnlyStarted),
  }
}

/** The row of a slot, without the name of its service. */
export function drawSlot(state: State, { columns, scale }: SlotPicture, shown: ShownSlot): Omit<SlotParts, 'service'> {
  const { slot, tasks } = shown
  const cluster = state.swarm.reading?.cluster
  const names = findBarNames(state, shown.service, columns)
  const current = slot === null ? null : findActiveTask(slot)
  // After a scale-down, Swarm deletes the last task of a slot and may keep older ones.
  const last = current === null ? findNewest(tasks) : undefined
  const isRemoved = slot === null || (slot.downReason === null && last?.removedAt != null)
  const nodeId = (current ?? last?.task)?.nodeId ?? ''
  const node = nodeId === '' ? '-' : names.nodeName(nodeId)
  const cells = findCells(state, shown, scale)
  const isCalm = isCalmLine(cells, names)
  const status =
    isRemoved || cluster === undefined
      ? [span('Removed', QUIET)]
      : slotStatusRow(state, cluster, { service: shown.service, slot, tasks }, columns.status)
  return {
    number: formatNumber(shown),
    bar: drawBar(cells, names, typesetterOf(state).glyphs, shown.hasCaptions !== true),
    node: [shown.foldedCount === undefined ? span(node, isCalm ? QUIET : PLAIN) : span(formatFolded(shown), QUIET)],
    status: isCalm ? status.map(({ text, look }) => span(text, look === PLAIN ? QUIET : look)) : status,
  }
}

/** Only the first task can be out of order. */
const findNewest = (tasks: readonly ObservedTask[]): ObservedTask | undefined =>
  tasks.slice(0, 2).sort((one, other) => other.task.createdAt - one.task.createdAt)[0]

/** Most keys move the bars, but change none. */
const drawBar = memoizeLast(slotBarRow)

/** The time line of a slot. It stays the same object until the slot or the scale changes. */
export function findCells(state: State, { service, tasks }: ShownSlot, scale: TimeScale): readonly TimeLineCell[] {
  const lives = findSlotLives(state, service, tasks, scaleStart(scale))
  return drawTimeLineOnce(lives, service.kind, scale.cells, scale.cellMs, scale.endsAt, scale.isPast === true)
}

const drawTimeLineOnce = memoizeLast(
  (lives: readonly TaskLife[], kind: ServiceKind, cells: number, cellMs: number, endsAt: number, isPast: boolean) =>
    drawTimeLine(lives, { cells, cellMs, endsAt, ...(isPast && { isPast }) }, kind),
)

export function findBarNames(state: State, service: ClusterService, columns: SlotColumns): BarNames {
  const versions = versionsOf(service.service, observedTasksBySlot(state.swarm.taskHistory, service))
  const { reading, taskHistory } = state.swarm
  const nodes = reading?.cluster.nodes ?? NO_NODES
  return createBarNames(versions, typesetterOf(state), nodes, taskHistory.nodeNames, columns.node)
}

const NO_NODES: readonly ClusterNode[] = []

const createBarNames = memoizeLast(
  (
    { names, versionOf }: Versions,
    { shorten }: Typesetter,
    nodes: readonly ClusterNode[],
    lastNames: ReadonlyMap<string, string>,
    nodeWidth: number,
  ): BarNames => {
    const all = nodeNames({ nodes })
    const cutNode = shorten(all, nodeWidth)
    // The start that all nodes share goes without a cut sign, so that this sign has one meaning in the panel.
    const shortNode = (name: string): string => {
      const rest = cutNode(name).slice(1)
      return listSharedStarts(all).some(start => name === start + rest) ? rest : cutNode(name)
    }
    return {
      versionOf,
      versionName: shorten(names, MAX_VERSION_WIDTH),
      nodeName: nodeId => {
        const name = namesById(nodes).get(nodeId) ?? lastNames.get(nodeId)
        return name === undefined ? nodeId.slice(0, Math.max(MIN_ID_LENGTH, nodeWidth)) : shortNode(name)
      },
    }
  },
)

const namesById = memoize(
  (nodes: readonly ClusterNode[]): ReadonlyMap<string, string> =>
    new Map(nodes.map(({ node, name }) => [node.id, name])),
)

/** A node that was removed has only its ID. */
const MIN_ID_LENGTH = 6
/** Tags can be hashes of commits. */
const MAX_VERSION_WIDTH = 16

/** Global services have a slot for each node, and no number. */
const formatNumber = ({ key, foldedCount }: ShownSlot): string =>
  foldedCount === undefined && /^\d{1,12}$/.test(key) ? key : ''

/** The time axis, for the lower border of the panel. `line`: a cell of that border. */
export function drawAxisCaption(state: State, { columns, scale }: SlotPicture, line: Span): Row {
  const { glyphs } = typesetterOf(state)
  const { timeZone } = state.ui.preferences
  const axis = axisRow(scale, {
    now: swarmNow(state),
    formatTime: at => formatClockTime(at, timeZone),
    formatDay: at => formatDate(at, timeZone),
    glyphs,
    line,
  })
  return [span(line.text.repeat(MARKER_COLUMNS + measureBeforeBar(columns)), line.look), ...axis]
}

/** `last 2 min`, or `2 min, 3 h ago`. */
export function formatScale(state: State, scale: TimeScale): string {
  if (state.ui.preferences.windowMs !== 'latest') return formatTimeWindow(state)
  const format = (ms: number) => formatHoursOrMinutes(Math.round(ms / MINUTE_MS) * MINUTE_MS)
  const length = format(scale.cells * scale.cellMs)
  return scale.isPast ? `${length}, ${format(swarmNow(state) - scale.endsAt)} ago` : `last ${length}`
}
