import type { ReactNode } from 'react'
import { memoize } from '../../../basics/memoize.ts'
import { capitalise } from '../../../basics/text.ts'
import { readLock } from '../../../operations/maintenance/lock.ts'
import type { ApiSimulation } from '../../../swarm/api/simulation.ts'
import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { formatAvailability, formatLabels, formatPlatform } from '../../../swarm/cluster/docker-format.ts'
import { formatUsedShare, type Usage } from '../../../swarm/nodes/usage.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import {
  availabilityLook,
  CPU_LOOK,
  MEMORY_LOOK,
  nodeStateLook,
  PLAIN,
  QUIET,
  WARNING,
} from '../../../text/theme/theme.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { meterRow } from '../../components/meter.ts'
import { Panel, useFooter } from '../../components/panel.tsx'
import { MEASURED_ROWS } from '../../components/table/place-columns.ts'
import { Table } from '../../components/table/table.tsx'
import { withShownCounts } from '../../state/last-known.ts'
import { lacksTasks } from '../../state/live-state.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { CellContext, Column } from '../panels/column.ts'
import { nameColumn } from '../panels/column.ts'
import { createLabelsColumn, labelField } from '../panels/labels.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow, listRows } from '../panels/rows.ts'
import { listVisibleColumns } from '../panels/table-columns.ts'
import { useTable } from '../panels/use-list.ts'
import { formatProblem } from '../problems/explain-problem.ts'
import { MAX_FIXED_ROWS, problemLook, problemsOf, putProblemsFirst } from '../problems/problems.ts'
import { drawUsedShare, findUsedShare, formatReservedShare, hasKnownReservations } from '../usage/node-usage.ts'
import { explainMissingUsage, isSortedByUsage, listMeasuredNodes, notePartialOrder } from '../usage/usage-table.ts'
import { drawManagerStatus } from './manager-status.ts'

/** The nodes as `docker node ls` lists them. */
export const NODES: PanelDefinition<ClusterNode, 'nodes'> = {
  name: 'nodes',
  worksWithoutTasks: true,
  title: 'Nodes',
  isCounted: true,
  command: { aliases: ['node', 'no'], argument: ['node'], description: 'nodes, or one by name' },
  keys: ['node'],
  rows: listNodes,
  idOf: idOfNode,
  fieldsOf: ({ node, name }, state) => ({
    name,
    node: name,
    state: node.state,
    availability: AVAILABILITY_WORDS[node.availability],
    role: node.role,
    image: node.engineVersion,
    address: node.address,
    label: labelField(node.labels),
    problem: formatProblem(state, node.id),
  }),
  columns: [
    {
      ...nameColumn('hostname', hostnameMinWidth, ({ name }) => name),
      cell: (entry, { state }) => drawNodeName(state, entry),
    },
    {
      name: 'status',
      title: 'STATUS',
      rank: 1,
      sortBy: ({ node }) => node.state,
      cell: ({ node }) => span(capitalise(node.state), nodeStateLook(node.state)),
    },
    {
      name: 'avail',
      title: 'AVAIL',
      rank: 2,
      sortBy: ({ node }) => node.availability,
      cell: entry => span(formatAvailability(entry), availabilityLook(entry.node.availability)),
    },
    {
      name: 'manager',
      title: 'MANAGER',
      rank: 3,
      reservedWidth: 'Unreachable'.length,
      sortBy: ({ node }) => (node.manager?.isLeader ? '0' : (node.manager?.reachability ?? '~')),
      cell: ({ node }, { state }) => drawManagerStatus(state, node),
    },
    {
      name: 'maintenance',
      title: 'MAINTENANCE BY',
      rank: 4,
      minWidth: 14,
      isOptional: true,
      sortBy: ({ node }) => readLock(node)?.by ?? '~',
      cell: ({ node }) => span(readLock(node)?.by ?? '', WARNING),
    },
    {
      name: 'tasks',
      title: 'TASKS',
      rank: 4,
      isRight: true,
      sortBy: ({ running }) => running,
      cell: (entry, { state }) => drawTaskCount(state, entry),
    },
    {
      name: 'rsvd',
      title: 'CPU/MEM reserved',
      rank: 5,
      isMinor: true,
      isRight: true,
      sortBy: ({ reservedShare }) => reservedShare ?? -1,
      cell: drawReserved,
    },
    usageColumn('cpu', 'nanoCpus'),
    usageColumn('mem', 'memoryBytes'),
    {
      name: 'engine',
      title: 'ENGINE',
      rank: 6,
      isMinor: true,
      sortBy: ({ node }) => node.engineVersion,
      cell: ({ node }) => span(node.engineVersion),
    },
    {
      name: 'address',
      title: 'ADDRESS',
      rank: 7,
      isMinor: true,
      sortBy: ({ node }) => node.address,
      cell: ({ node }) => span(node.address),
    },
    {
      name: 'platform',
      title: 'PLATFORM',
      rank: 9,
      isMinor: true,
      isShown: isOwnScreen,
      sortBy: ({ node }) => formatPlatform(node),
      cell: ({ node }) => span(formatPlatform(node), QUIET),
    },
    createLabelsColumn(8, ({ node }) => node.labels, formatLabels),
  ],
  opens: ({ node }) => screenOf({ kind: 'node', id: node.id }),
  inspects: ({ node }) => ({ kind: 'node', id: node.id }),
  nodeNeeds: place => ({
    usage: listMeasuredNodes(NODES, place, ({ node }) => (node.state === 'down' ? '' : node.id)),
  }),
  empty: 'No nodes yet',
  Component: Nodes,
}

/** The overview says `Drained` and `Paused`. */
const AVAILABILITY_WORDS = { active: 'active', pause: 'paused', drain: 'drained' } as const

function usageColumn(name: string, resource: keyof Usage): Column<ClusterNode> {
  return {
    name,
    title: `${name.toUpperCase()} used`,
    rank: state => (isSortedByUsage(state, NODES) ? 0.5 : 5.5),
    isUsage: true,
    isRight: true,
    isShown: isOwnScreen,
    sortBy: (entry, state) =>
      findUsedShare(state, entry, resource)?.share ??
      (isOwnScreen(state) ? -1 : entry.reserved[resource] / (entry.node.capacity[resource] || 1)),
    cell: (entry, { state }) => drawUsage(state, entry, resource),
  }
}

/** A wide terminal has room for a meter. */
function drawUsage(state: State, entry: ClusterNode, resource: keyof Usage): Span | Row {
  const used = findUsedShare(state, entry, resource)
  const { columns } = state.ui.size
  if (used === null || columns < MIN_COLUMNS_FOR_METERS) return drawUsedShare(used)
  const look = resource === 'nanoCpus' ? CPU_LOOK : MEMORY_LOOK
  const width = Math.min(MAX_METER_WIDTH, Math.floor(columns / 10))
  return meterRow(typesetterOf(state), { ...used, label: formatUsedShare(used), look }, width)
}

const MIN_COLUMNS_FOR_METERS = 100
const MAX_METER_WIDTH = 15

function Nodes(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const selected = findSelectedRow(state, NODES)
  const hasFooter = selected !== null && !pane.hasDetails && pane.height >= MIN_HEIGHT_WITH_USAGE
  const footer = useFooter(hasFooter ? explainMissingUsage(state, selected.node.id) : [], MAX_USAGE_ROWS)
  const table = useTable(NODES, pane, { below: footer.length })
  const caption = selected === null ? [] : drawHiddenReservations(state, selected, pane)
  return (
    <Panel {...pane} note={notePartialOrder(state, NODES)} position={table.position} caption={caption} footer={footer}>
      <Table {...table} />
    </Panel>
  )
}

/** The reservations of the selected node, if the table has no room for their column. */
function drawHiddenReservations(state: State, entry: ClusterNode, pane: PaneProps): Row {
  if (!hasKnownReservations(state, entry) || listVisibleColumns(state, NODES, pane).includes('rsvd')) return []
  const [cpu, memory] = [formatReservedShare(entry, 'nanoCpus'), formatReservedShare(entry, 'memoryBytes')]
  return [span(` reserved: CPU ${cpu}, memory ${memory} `)]
}

const MIN_HEIGHT_WITH_USAGE = 10
const MAX_USAGE_ROWS = 5

/** A few nodes are all visible on the overview, so they keep their places. */
function listNodes(state: State): readonly ClusterNode[] {
  const nodes = state.swarm.reading?.cluster.nodes ?? NONE
  return isOwnScreen(state) || nodes.length <= MAX_FIXED_ROWS ? nodes : putProblemsFirst(nodes, idOfNode, state)
}

const NONE: readonly ClusterNode[] = []

function idOfNode({ node }: ClusterNode): string {
  return node.id
}

/** `*` marks the connected node, as in the docker CLI. */
export function drawNodeName(state: State, entry: ClusterNode, machineState = formatMachineState(state, entry)): Span {
  const problem = problemsOf(state).get(entry.node.id)
  const text = `${entry.name}${entry.isSelf ? ' *' : ''}${machineState}`
  return span(text, problem === undefined ? PLAIN : problemLook(problem))
}

function isOwnScreen(state: State): boolean {
  return currentView(state).screen.kind === 'nodes'
}

/** The name is shortened, but never the state of the machine after it: ` (booting)`. */
function hostnameMinWidth(state: State): number {
  const measured = listRows(state, NODES).slice(0, MEASURED_ROWS)
  return measured.some(entry => formatMachineState(state, entry) !== '') ? 20 : 12
}

/** The state of a simulated node's machine: ` (off)`. `''` if the machine runs, and on a real swarm. */
export function formatMachineState({ swarm: { simulation } }: State, { node }: ClusterNode): string {
  const status = simulation?.status
  return status == null ? '' : (machineStates(status).get(node.hostname) ?? '')
}

const machineStates = memoize(
  ({ machines }: ApiSimulation): ReadonlyMap<string, string> =>
    new Map(
      machines.flatMap(({ name, power, isCut, swarm }) => {
        if (power !== 'on') return [[name, ` (${power})`]]
        return isCut || swarm === 'locked' ? [[name, isCut ? ' (cut)' : ' (locked)']] : []
      }),
    ),
)

/** The running tasks. A node with only stopping tasks must not look empty: `2 stopping`. */
export function drawTaskCount(state: State, entry: ClusterNode): Span {
  const { running, stopping, unknown } = withShownCounts(state, entry)
  if (lacksTasks(state) || unknown > 0) return span('?')
  return running === 0 && stopping > 0 ? span(`${stopping} stopping`, WARNING) : span(String(running))
}

function drawReserved(entry: ClusterNode, { state }: CellContext): Span {
  if (!hasKnownReservations(state, entry)) return span('?', QUIET)
  const text = `${formatReservedShare(entry, 'nanoCpus')} /${formatReservedShare(entry, 'memoryBytes').padStart(4)}`
  return span(text, (entry.reservedShare ?? 0) > 0.9 ? WARNING : PLAIN)
}
