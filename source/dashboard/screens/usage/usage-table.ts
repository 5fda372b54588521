import { formatCount } from '../../../basics/text.ts'
import { lacksAccess } from '../../../swarm/nodes/node-problem.ts'
import type { Passage } from '../../../text/passage.ts'
import { type Row, span } from '../../../text/row.ts'
import { PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { visibleWindow } from '../../components/table/list-size.ts'
import { adviseOnNode, findNodeProblem, isMeasuring } from '../../state/node-reports.ts'
import { MAX_READ_NODES } from '../../state/node-requests.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { PanelDefinition, PanelPlace } from '../panels/panel.ts'
import { findSelectedId, listRows } from '../panels/rows.ts'
import { listVisibleColumns } from '../panels/table-columns.ts'

/**
 * The nodes to measure for a table: those of the visible rows, if a column with CPU or memory has room. An order by
 * such a column needs the other rows too. It keeps the nodes that it has: each measurement changes the order, which
 * would bring more and more nodes into view. `nodeIdOf`: `''` for a row without numbers.
 */
export function listMeasuredNodes<T>(
  panel: PanelDefinition<T>,
  place: PanelPlace,
  nodeIdOf: (row: T) => string,
): readonly string[] {
  const { state, area } = place
  const isSorted = isSortedByUsage(state, panel)
  const isUsage = (name: string) => panel.columns?.some(column => column.name === name && column.isUsage)
  const rows = listRows(state, panel)
  const selectedId = findSelectedId(state, panel)
  const selected = Math.max(
    0,
    rows.findIndex(row => panel.idOf(row) === selectedId),
  )
  const { first, end } = visibleWindow(rows.length, area.height - BORDER_ROWS - 1, selected)
  if (!isSorted && !listVisibleColumns(state, panel, area, rows.slice(first, end)).some(isUsage)) return []
  // Lines below the table can shift its window by a few rows.
  const visible = rows.slice(Math.max(0, first - 4), end + 4).map(nodeIdOf)
  const listed = new Set(isSorted ? rows.map(nodeIdOf) : [])
  const kept = state.swarm.nodeRequests.needs.usage.filter(id => listed.has(id))
  return [...new Set([...kept, ...visible, ...listed])].filter(Boolean).slice(0, MAX_READ_NODES)
}

/** The IDs of the nodes that are not down. */
export const listAllNodes = ({ swarm: { reading } }: State): readonly string[] =>
  reading?.cluster.nodes.flatMap(({ node }) => (node.state === 'down' ? [] : node.id)) ?? []

export function isSortedByUsage<T>(state: State, { name, columns = [] }: PanelDefinition<T>): boolean {
  const sort = currentView(state).sorts[name]
  return columns.some(column => column.isUsage && column.name === sort?.column)
}

/**
 * Says why the selected row has no numbers. If it has some, says it for the first node that has none. Many pages show
 * the numbers beside their topic, so missing access is mentioned only if the user has asked for them.
 */
export function explainMissingUsage(state: State, selectedNodeId: string): readonly Passage[] {
  const { usage: measured } = state.swarm.nodeRequests.needs
  const failing = measured.filter(id => {
    const problem = findNodeProblem(state, id, 'usage')
    return problem !== null && (!lacksAccess(problem) || isUsageRequested(state))
  })
  const nodeId = failing.includes(selectedNodeId) ? selectedNodeId : (failing[0] ?? '')
  const problem = findNodeProblem(state, nodeId, 'usage')
  const name = state.swarm.reading?.cluster.nodeById.get(nodeId)?.name
  if (problem === null || name === undefined) return []
  const { text, command } = adviseOnNode(state.settings.bindings, name, problem)
  const look = lacksAccess(problem) ? QUIET : WARNING
  return [{ text, look, maxRows: 3 }, ...(command === '' ? [] : [{ command, look: PLAIN }])]
}

/** Whether the user has turned measuring on, opened a screen of CPU and memory, or sorted by them. */
function isUsageRequested(state: State): boolean {
  const { screen, sorts } = currentView(state)
  const isSorted = Object.values(sorts).some(sort => sort?.column === 'cpu' || sort?.column === 'mem')
  return isMeasuring(state) || isSorted || screen.kind === 'trends' || screen.kind === 'top'
}

/** Warns that an order by CPU or memory covers only a part of the swarm. */
export function notePartialOrder<T>(state: State, panel: PanelDefinition<T>): Row {
  const { usage: needed } = state.swarm.nodeRequests.needs
  if (!isSortedByUsage(state, panel)) return []
  if (needed.length >= MAX_READ_NODES) return [span(`only ${MAX_READ_NODES} nodes are measured`, WARNING)]
  const failedCount = needed.filter(id => findNodeProblem(state, id, 'usage') !== null).length
  return failedCount === 0 ? [] : [span(`${formatCount(failedCount, 'node')} not measured`, WARNING)]
}
