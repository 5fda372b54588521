import type { ReactNode } from 'react'
import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_COLUMNS, BORDER_ROWS, titleWidth } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { ListRows } from '../../components/table/list.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import { Table } from '../../components/table/table.tsx'
import { joinRows, type Row, type Span, span } from '../../components/text/row.ts'
import { nodeNames } from '../../components/text/short-names.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { DANGER, GOOD, QUIET, WARNING } from '../../components/theme/theme.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { drawNodeName, formatMachineState, formatTaskCount, NODES } from '../nodes/nodes.tsx'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { emptyText, listRows } from '../panels/rows.ts'
import { useTable } from '../panels/use-list.ts'
import { problemsOf } from '../problems/problems.ts'
import { drawQuorumNote, quorumAdviceRows } from './quorum.tsx'

/** The nodes and the quorum for small terminals: several nodes in a row, or the usual table while it has the focus. */
export const COMPACT_NODES: PanelDefinition<ClusterNode, 'nodes'> = { ...NODES, Component: CompactNodes }

/** The height that the panel needs within `area`. */
export function measureCompactNodes(state: State, area: Area): number {
  const nodeRows = hasFocus(state)
    ? NODES.rows(state).length + 1
    : gridRows(state, area, Math.min(MAX_GRID_ROWS, area.height - BORDER_ROWS)).length
  return Math.min(area.height, BORDER_ROWS + nodeRows + quorumAdviceRows(state, listWidth(area)).length)
}

const MAX_GRID_ROWS = 4

const hasFocus = (state: State): boolean => currentView(state).focus === 'nodes'

function CompactNodes(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const { measure } = useTypesetter()
  const note = drawQuorumNote(state, titleWidth(pane) - measure(pane.title) - NOTE_MARGIN)
  const room = pane.height - BORDER_ROWS
  const advice = room > (pane.isFocused ? 2 : 1) ? quorumAdviceRows(state, listWidth(pane)) : []
  return (
    <Panel {...pane} note={note}>
      {pane.isFocused ? (
        <NodeTable pane={pane} advice={advice} />
      ) : (
        <Lines rows={[...gridRows(state, pane, room - advice.length), ...advice]} isTable />
      )}
    </Panel>
  )
}

function NodeTable({ pane, advice }: { readonly pane: PaneProps; readonly advice: readonly Row[] }): ReactNode {
  return (
    <>
      <Table {...useTable(NODES, pane, { below: advice.length })} />
      <ListRows rows={advice} />
    </>
  )
}

/** The blanks around the title and the note, and a piece of the border between them. */
const NOTE_MARGIN = 3

/** If the nodes do not all fit, the broken ones and the managers come first, and the last cell counts the others. */
function gridRows(state: State, area: Area, maxRows: number): readonly Row[] {
  const nodes = listRows(state, NODES)
  if (nodes.length === 0) return [[span(emptyText(state, NODES), QUIET)]]
  const width = area.width - BORDER_COLUMNS
  const problems = problemsOf(state)
  const rank = ({ node }: ClusterNode) => (problems.has(node.id) ? 0 : node.manager !== null ? 1 : 2)
  const candidates = [0, 1, 2].flatMap(one => nodes.filter(entry => rank(entry) === one)).slice(0, MAX_CELLS)
  const place = (nameWidth: number) => {
    const cells = drawCells(state, candidates, nameWidth)
    const cellWidth = typesetterOf(state).measure(cells[0] ?? [])
    return { cells, perRow: Math.max(1, Math.floor((width + GAP.text.length) / (cellWidth + GAP.text.length))) }
  }
  // Names are cut only to make room for a second node in each row.
  const whole = place(Math.min(MAX_NAME_WIDTH, width - CELL_WITHOUT_NAME))
  const isEnough = whole.perRow > 1 || nodes.length <= maxRows
  const narrow = isEnough ? whole : place(Math.floor((width - GAP.text.length) / 2) - CELL_WITHOUT_NAME)
  const { cells, perRow } = narrow.perRow > 1 ? narrow : whole
  const capacity = Math.max(1, Math.min(perRow * maxRows, MAX_CELLS))
  const count = Math.max(1, capacity - 1)
  const shown =
    nodes.length <= capacity
      ? nodes.map(entry => cells[candidates.indexOf(entry)] ?? [])
      : [...cells.slice(0, count), [span(`  and ${nodes.length - count} more`, QUIET)]].slice(0, capacity)
  return Array.from({ length: Math.ceil(shown.length / perRow) }, (_, row) =>
    joinRows(shown.slice(row * perRow, (row + 1) * perRow), GAP),
  )
}

const GAP = span('    ')
const MAX_CELLS = 18
const MAX_NAME_WIDTH = 32
/** `● `, ` * manager` and the number of tasks. */
const CELL_WITHOUT_NAME = 15

/** `● node1 *  leader  5`, all equally wide. The number counts the running tasks. */
function drawCells(state: State, nodes: readonly ClusterNode[], nameWidth: number): readonly Row[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return []
  const { measure, fit, shorten, glyphs } = typesetterOf(state)
  const shortName = shorten(nodeNames(cluster), nameWidth)
  const { dot, circle } = glyphs
  const parts = nodes.map(entry => {
    const status = drawStatus(state, entry)
    const name = drawNodeName(state, entry)
    return [
      status.look === DANGER || formatMachineState(state, entry) !== ''
        ? span(circle, DANGER)
        : span(dot, status.look === WARNING ? WARNING : GOOD),
      { ...name, text: name.text.replace(entry.name, () => shortName(entry.name)) },
      status,
      span(formatTaskCount(state, entry).padStart(2), QUIET),
    ]
  })
  const widthOf = (index: number) => Math.max(...parts.map(row => measure(row.slice(index, index + 1))))
  const widths = (parts[0] ?? []).map((_, index) => widthOf(index))
  return parts.map(row =>
    joinRows(
      row.map((part, index) => fit([part], widths[index] ?? 0)),
      span(' '),
    ),
  )
}

/** The role of a node, or the worst thing about it. */
function drawStatus(state: State, { node }: ClusterNode): Span {
  const { manager, availability } = node
  if (node.state === 'down') return span('down', DANGER)
  if (manager !== null && manager.reachability !== 'reachable') return span('unreachable', DANGER)
  if (node.state !== 'ready') return span(node.state, WARNING)
  const hasLeader = state.swarm.polling.link.kind !== 'no-leader'
  const role = manager === null ? 'worker' : manager.isLeader && hasLeader ? 'leader' : 'manager'
  if (availability === 'active') return span(role)
  const word = availability === 'drain' ? 'drained' : 'paused'
  return span(manager === null ? word : `${role}, ${word}`, WARNING)
}
