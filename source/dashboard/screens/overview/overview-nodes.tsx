import type { ReactNode } from 'react'
import { sum } from '../../../basics/amounts.ts'
import { memoize } from '../../../basics/memoize.ts'
import { capitalise } from '../../../basics/text.ts'
import { memoizeUntilChanged } from '../../../swarm/cluster/build-cluster.ts'
import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { formatBusyTasks, isDraining } from '../../../swarm/cluster/slots/find-activity.ts'
import { formatUsedShare, isLowerBound, measureUsedShare, type UsedShare } from '../../../swarm/nodes/usage.ts'
import { decideActivity } from '../../../swarm/rules/task-activity.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { addMargins, type Row, type Span, span } from '../../../text/row.ts'
import { CPU_LOOK, DANGER, GOOD, MEMORY_LOOK, nodeStateLook, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { keyHintsRow } from '../../components/key-hints.tsx'
import { MIN_BAR_CELLS, meterRow } from '../../components/meter.ts'
import { Panel } from '../../components/panel.tsx'
import { listWidth, visibleWindow } from '../../components/table/list-size.ts'
import { COLUMN_GAP } from '../../components/table/place-columns.ts'
import { Table } from '../../components/table/table.tsx'
import { countSigns, taskSignsRow } from '../../components/task-signs.ts'
import { findKeyName, keyHint } from '../../state/key-hints.ts'
import { withShownCounts } from '../../state/last-known.ts'
import { lacksTasks } from '../../state/live-state.ts'
import { type KnownManager, listKnownManagers, mayVote } from '../../state/manager-states.ts'
import { findNodeProblem, isMeasuring } from '../../state/node-reports.ts'
import { MAX_READ_NODES } from '../../state/node-requests.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { measureNodeNames, typesetterOf } from '../../state/typesetting.ts'
import { drawRole } from '../nodes/manager-status.ts'
import { drawNodeName, formatMachineState, NODES } from '../nodes/nodes.tsx'
import type { CellContext, Column } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow, listRows } from '../panels/rows.ts'
import { listColumns, listVisibleColumns } from '../panels/table-columns.ts'
import { useTable } from '../panels/use-list.ts'
import { type Problems, problemsOf } from '../problems/problems.ts'
import { findShownUsage } from '../usage/node-usage.ts'
import { isSortedByUsage, listAllNodes } from '../usage/usage-table.ts'
import { drawManagerSign } from './manager-chain.ts'

/** The nodes on the overview, with meters and a sign for each task. */
export const OVERVIEW_NODES: PanelDefinition<ClusterNode, 'nodes'> = {
  ...NODES,
  nodeNeeds: ({ state, area }) => ({ usage: isMeasuring(state) ? listNodesToMeasure(state, area) : [] }),
  Component: OverviewNodes,
}

/** The width for the names, the states, the smallest meters and some signs. */
export const measureNarrowNodes = (state: State): number =>
  Math.min(MAX_NAME_WIDTH, Math.max(HEADING_NAME_WIDTH, measureNodeNames(state))) +
  BESIDE_NAME +
  measureReservedRole(state)

/** A narrower terminal has the roles only if there is room. Otherwise `mgr` or the leader's star follows the status. */
export const measureReservedRole = (state: State): number =>
  state.ui.size.columns >= MIN_COLUMNS_FOR_ROLE ? ROLE_WIDTH + COLUMN_GAP : 0

const MIN_COLUMNS_FOR_ROLE = 100

/** With shorter names, the heading sets the width of their column. */
const HEADING_NAME_WIDTH = 4
const MAX_NAME_WIDTH = 24
const BESIDE_NAME = 40

function OverviewNodes(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const table = useTable(NODES, pane)
  const shown = table.rows.slice(table.window.first, table.window.end)
  const isConfigured = state.ui.preferences.columns.nodes !== undefined
  const meters = findMeterKind(state, shown)
  const own = isConfigured ? NODES : { ...NODES, columns: chooseColumns(state, shown, meters, pane.width) }
  const isWide = pane.width >= measureNarrowNodes(state)
  const hasMeters = !isConfigured && (isWide || listVisibleColumns(state, own, pane).includes('cpu'))
  const isKindInHeading = own.columns?.some(({ title }) => title === `CPU ${meters}`)
  const advice = explainDraining(shown) ?? explainMeters(state, shown, meters)
  const needsLegend = !isConfigured && !own.columns?.some(({ name }) => name === 'manager')
  const notes = [advice, ...(needsLegend ? explainSigns(state) : [])].filter(({ length }) => length > 0)
  const caption = typesetterOf(state).takeFitting(notes, span('  '), listWidth(pane))
  return (
    <Panel
      {...pane}
      note={hasMeters && !isKindInHeading ? METER_NOTES[meters] : ''}
      position={table.position}
      caption={caption.length === 0 ? [] : addMargins(caption)}
    >
      <Table {...table} marks={pane.isFocused ? table.marks : []} columns={listColumns(state, own, pane.width)} />
    </Panel>
  )
}

/** The legend of a table that has no room for the roles, the most important entry first. */
function explainSigns(state: State): readonly Row[] {
  const { dot, star } = typesetterOf(state).glyphs
  const connected = [span('*'), span(' connected', QUIET)]
  const leader = [span(star, GOOD), span(' leader', QUIET)]
  // Small character sets use the asterisk for a task or the leader too.
  return [dot, star].includes('*') ? [leader] : [leader, connected]
}

/** The meaning of the meters. `mixed`: only some nodes are measured. `none`: all meters would be empty. */
type MeterKind = 'used' | 'reserved' | 'mixed' | 'none'

const METER_NOTES: Readonly<Record<MeterKind, string>> = {
  used: 'CPU, MEM used',
  reserved: 'CPU, MEM reserved',
  mixed: 'used (reserved)',
  none: '',
}

function findMeterKind(state: State, shown: readonly ClusterNode[]): MeterKind {
  const up = shown.filter(({ node }) => node.state !== 'down')
  const measuredCount = up.filter(({ node }) => findShownUsage(state, node.id) !== null).length
  if (measuredCount > 0) return measuredCount === up.length ? 'used' : 'mixed'
  return hasAnyReservations(state.swarm.reading?.cluster.nodes ?? []) ? 'reserved' : 'none'
}

const hasAnyReservations = memoize((nodes: readonly ClusterNode[]): boolean => nodes.some(hasReservations))

const hasReservations = ({ node, reserved }: ClusterNode): boolean =>
  node.state === 'ready' &&
  node.capacity.nanoCpus + node.capacity.memoryBytes > 0 &&
  reserved.nanoCpus + reserved.memoryBytes > 0

/** The numbers come first, because a narrow border cuts the names. */
function explainDraining(shown: readonly ClusterNode[]): Row | null {
  const parts = shown.filter(isDraining).map(entry => `${formatBusyTasks(entry)} on ${entry.name}`)
  return parts.length === 0 ? null : [span(`Draining, ${parts.join('; ')}`, WARNING)]
}

/** Says how to measure, or why a node reports nothing. The list of nodes has the whole reason. */
function explainMeters(state: State, shown: readonly ClusterNode[], meters: MeterKind): Row {
  const isPartial = isMeasuring(state) && isSortedByUsage(state, NODES) && NODES.rows(state).length > MAX_READ_NODES
  if (isPartial) return [span('only visible nodes are measured', WARNING)]
  if (state.past !== null || meters === 'used') return []
  if (!isMeasuring(state)) {
    const key = findKeyName(state.settings.bindings, 'measure')
    return key === '' ? [] : keyHintsRow([[key, 'measure CPU and memory']], QUIET)
  }
  const hint = keyHint(state, 'nodes', key => `: press ${key} to see why`)
  const failedCount = shown.filter(({ node }) => findNodeProblem(state, node.id, 'usage') !== null).length
  return failedCount === 0 ? [] : [span(`${failedCount} not measured`, WARNING), span(hint, QUIET)]
}

function chooseColumns(
  state: State,
  shown: readonly ClusterNode[],
  meters: MeterKind,
  width: number,
): readonly Column<ClusterNode>[] {
  const { hasRole, meterWidth, signsWidth } = shareSpareWidth(state, shown, meters, width - measureNarrowNodes(state))
  const sorted = currentView(state).sorts.nodes?.column ?? ''
  const isRoleShown = hasRole || sorted === 'manager'
  const managers = new Map(listKnownManagers(state).map(manager => [manager.nodeId, manager]))
  const ofList = (...names: readonly string[]) => (NODES.columns ?? []).filter(({ name }) => names.includes(name))
  return [
    ...ofList('hostname').map(column => ({ ...column, minWidth: MIN_NAME_WIDTH, cell: drawShortName })),
    {
      name: 'status',
      title: 'STATUS',
      rank: 1,
      reservedWidth: 'Drained'.length,
      cell: entry => {
        const manager = managers.get(entry.node.id)
        const status = drawStatus(entry, manager, formatMachineState(state, entry))
        return isRoleShown || manager === undefined ? status : [status, span(' '), drawShortRole(state, manager)]
      },
    },
    ...(isRoleShown
      ? [
          {
            name: 'manager',
            title: 'ROLE',
            rank: 2,
            fixedWidth: ROLE_WIDTH,
            cell: ({ node }: ClusterNode) => drawRole(state, node, '  '),
          },
        ]
      : []),
    ...(meters === 'none' ? [] : [meterColumn('cpu', meters, meterWidth), meterColumn('mem', meters, meterWidth)]),
    {
      name: 'tasks',
      title: 'TASKS',
      rank: 2,
      fixedWidth: signsWidth,
      cell: entry => drawTaskSigns(state, entry, signsWidth),
    },
    ...ofList('maintenance', 'engine', 'address', 'labels', ...['avail', 'rsvd'].filter(name => name === sorted)),
  ]
}

type Widths = {
  readonly hasRole: boolean
  readonly meterWidth: number
  readonly signsWidth: number
}

/** Spare cells go to the role, short bars, the signs, and then to longer bars. */
function shareSpareWidth(state: State, shown: readonly ClusterNode[], meters: MeterKind, spare: number): Widths {
  let left = spare + (meters === 'none' ? 2 * (MIN_CELL_WIDTH + COLUMN_GAP) : 0)
  const take = (cells: number) => {
    const fits = cells <= left
    if (fits) left -= cells
    return fits
  }
  const hasRole = measureReservedRole(state) > 0 || take(ROLE_WIDTH + COLUMN_GAP)
  const barWidth = meters !== 'none' && take(2 * MIN_BAR_CELLS) ? MIN_BAR_CELLS : 0
  // Otherwise the table would drop a whole meter.
  left = Math.max(0, left - measureLongStatus(state, shown))
  const mostTasks = state.swarm.reading === null ? 0 : estimateMostTasks(state.swarm.reading.cluster)
  const moreSigns = [widenForSigns(mostTasks), MIN_CELL_WIDTH].find(take) ?? 0
  const longerBar = barWidth === 0 ? 0 : Math.min(MAX_METER_WIDTH - MIN_CELL_WIDTH - barWidth, Math.floor(left / 2))
  take(2 * longerBar)
  const allSigns = widenForSigns(
    Math.max(0, ...shown.map(({ running, stopping, unknown }) => running + stopping + unknown)),
  )
  // The `mgr` after a status takes its room from the percentages.
  const isTight = !hasRole && barWidth === 0 && meters !== 'mixed'
  const hasLowerBound = shown.flatMap(({ node }) => findShownUsage(state, node.id) ?? []).some(isLowerBound)
  const labelWidth = typesetterOf(state).measure(hasLowerBound ? '≥ 99%' : '100%')
  return {
    hasRole,
    meterWidth: Math.max(labelWidth, isTight ? 0 : MIN_CELL_WIDTH + barWidth + longerBar),
    signsWidth: MIN_CELL_WIDTH + (allSigns > moreSigns && take(allSigns - moreSigns) ? allSigns : moreSigns),
  }
}

/** The cells that a status such as `Unreachable` needs beyond those of `Draining`. */
function measureLongStatus(state: State, shown: readonly ClusterNode[]): number {
  const managers = listKnownManagers(state)
  const statuses = shown.map(entry =>
    drawStatus(
      entry,
      managers.find(({ nodeId }) => nodeId === entry.node.id),
      formatMachineState(state, entry),
    ),
  )
  return Math.max(0, ...statuses.map(({ text }) => text.length - 'Draining'.length))
}

/** The width grows in steps, so that the columns stay when a task moves. */
const widenForSigns = (tasks: number): number => Math.floor((tasks + 1) / MIN_CELL_WIDTH) * MIN_CELL_WIDTH

/** The tasks of a node if another one fails. Room for the real number would shrink the meters at that moment. */
const estimateMostTasks = memoizeUntilChanged(({ nodes, services }): number => {
  const others = Math.max(1, nodes.length - 1)
  return Math.ceil(
    sum(services.map(({ service, desired }) => (service.mode.kind === 'global' ? others : desired))) / others,
  )
})

const MIN_NAME_WIDTH = 13
const ROLE_WIDTH = '* manager'.length
const MIN_CELL_WIDTH = 5
const MAX_METER_WIDTH = 22

const drawShortName = (entry: ClusterNode, { state }: CellContext): Span => drawNodeName(state, entry, '')

const drawShortRole = (state: State, manager: KnownManager): Span =>
  manager.isLeader ? drawManagerSign(state, manager) : span('mgr', mayVote(manager) ? QUIET : DANGER)

/** The worst thing about a node. `machineState`: shown until Swarm notices it. */
function drawStatus(entry: ClusterNode, manager: KnownManager | undefined, machineState: string): Span {
  const { state, availability } = entry.node
  if (state !== 'ready') return span(capitalise(state), nodeStateLook(state))
  if (machineState !== '') return span(machineState.trim(), DANGER)
  if (manager?.canVote === false) return span(manager.successor === null ? 'Unreachable' : 'Left', DANGER)
  if (isDraining(entry)) return span('Draining', WARNING)
  return availability === 'active'
    ? span('Ready', GOOD)
    : span(availability === 'drain' ? 'Drained' : 'Paused', WARNING)
}

function meterColumn(name: 'cpu' | 'mem', meters: MeterKind, width: number): Column<ClusterNode> {
  const { resource, look } = METERS[name]
  const kind = meters === 'reserved' ? 'reserved' : 'used'
  const title = [`${name.toUpperCase()} ${kind}`, name.toUpperCase()].find(({ length }) => length <= width) ?? ''
  function cell({ node, reserved }: ClusterNode, { state }: CellContext): Row {
    const usage = findShownUsage(state, node.id)
    const unknown = [span('?'.padStart(width), QUIET)]
    if (usage !== null) {
      const used = measureUsedShare(usage, resource)
      return used === null ? unknown : meterRow(typesetterOf(state), { ...used, label: formatLabel(used), look }, width)
    }
    if (node.capacity[resource] === 0 || lacksTasks(state) || node.state === 'down') return unknown
    const share = reserved[resource] / node.capacity[resource]
    const percent = formatLabel({ share, isLowerBound: false })
    const label = meters === 'mixed' ? `(${percent})` : percent
    return meterRow(typesetterOf(state), { share, label, look: QUIET }, width)
  }
  return { name, title, rank: 3, isRight: width <= MIN_CELL_WIDTH, fixedWidth: width, cell }
}

/** `< 1%` would be the widest label of an idle node. */
const formatLabel = (used: UsedShare): string =>
  used.isLowerBound ? formatUsedShare(used) : `${Math.round(used.share * 100)}%`

const METERS = {
  cpu: { resource: 'nanoCpus', look: CPU_LOOK },
  mem: { resource: 'memoryBytes', look: MEMORY_LOOK },
} as const

/** A simulated node that is down has the state of its machine here, because longer names would shrink the meters. */
function drawTaskSigns(state: State, entry: ClusterNode, width: number): Row {
  if (lacksTasks(state)) return [span('?', QUIET)]
  const machineState = formatMachineState(state, entry).trim()
  if (entry.node.state === 'down' && machineState !== '' && machineState.length <= width)
    return [span(machineState, QUIET)]
  const shown = withShownCounts(state, entry)
  const { running, stopping, unknown, isAbsent } = shown
  const services = state.swarm.reading?.cluster.serviceById
  // The next task of a timer waits on its node for the whole restart delay.
  const coming = listComingTasks(shown).filter(
    task => task.desired !== 'ready' || services?.get(task.serviceId)?.kind !== 'timer',
  )
  const failing = isAbsent ? 0 : (countFailuresByNode(problemsOf(state)).get(entry.node.id) ?? 0)
  const counts = {
    ...countSigns(coming.map(task => decideActivity(task, isAbsent))),
    running,
    stopping,
    unknown,
    failing,
  }
  const total = running + stopping + unknown + Math.max(coming.length, failing)
  if (running === total && total > width) return [span(String(running), GOOD)]
  const ratio = [span(`${running}/${total}`, failing > 0 ? DANGER : WARNING)]
  return taskSignsRow(counts, typesetterOf(state).glyphs, width, ratio)
}

const listComingTasks = memoize(({ tasks, isAbsent }: ClusterNode): readonly Task[] =>
  tasks.filter(task => ['waiting', 'starting'].includes(decideActivity(task, isAbsent))),
)

/** The slots that are down after a failure, by the node on which they failed. */
const countFailuresByNode = memoize((problems: Problems): ReadonlyMap<string, number> => {
  const nodeIds = [...problems.values()].flatMap(({ slots }) =>
    slots.flatMap(({ downReason }) => (downReason?.kind === 'failing' ? downReason.nodeId : [])),
  )
  return new Map([...Map.groupBy(nodeIds, id => id)].map(([id, all]) => [id, all.length]))
})

/** The charts need all nodes. Of a large swarm, only the visible ones are measured. */
function listNodesToMeasure(state: State, area: Area): readonly string[] {
  const all = listAllNodes(state)
  if (all.length <= MAX_READ_NODES) return all
  const rows = listRows(state, NODES)
  const selected = findSelectedRow(state, NODES)
  const { first, end } = visibleWindow(
    rows.length,
    area.height - BORDER_ROWS - 1,
    selected === null ? 0 : rows.indexOf(selected),
  )
  return rows.slice(first, end).map(({ node }) => node.id)
}
