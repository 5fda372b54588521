import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { BORDER_COLUMNS, BORDER_ROWS, type DrawnPanel, drawPanel, titleWidth } from '../../components/drawn-panel.ts'
import { listWidth } from '../../components/table/list.ts'
import { fitRow, joinRows, type Row, rowWidth, type Span, span } from '../../components/text/row.ts'
import { nodeNames, shortenNames } from '../../components/text/short-names.ts'
import { DANGER, GOOD, glyphsOf, type Looks, QUIET, WARNING } from '../../components/theme/theme.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { drawTable } from '../draw-table.ts'
import { drawNodeName, formatMachineState, formatTaskCount, NODES } from '../nodes/nodes.ts'
import type { PanelContext, PanelDefinition, PanelPlace } from '../panel.ts'
import { problemsOf } from '../problems/problems.ts'
import { emptyText, listRows } from '../rows.ts'
import { drawQuorumNote, quorumAdviceRows } from './quorum.ts'

/** The nodes and the quorum for small terminals: several nodes in a row, or the usual table while it has the focus. */
export const COMPACT_NODES: PanelDefinition<ClusterNode, 'nodes'> = { ...NODES, draw: drawCompactNodes }

/** The height that the panel needs within `area`. */
export function measureCompactNodes(place: PanelPlace): number {
  const { state, area, looks } = place
  const nodeRows = hasFocus(state)
    ? NODES.rows(state).length + 1
    : drawGrid(place, Math.min(MAX_GRID_ROWS, area.height - BORDER_ROWS)).length
  return Math.min(area.height, BORDER_ROWS + nodeRows + quorumAdviceRows(state, listWidth(area), looks).length)
}

const MAX_GRID_ROWS = 4

const hasFocus = (state: State): boolean => currentView(state).focus === 'nodes'

function drawCompactNodes(context: PanelContext): DrawnPanel {
  const { state, area, title, looks } = context
  const note = drawQuorumNote(state, titleWidth(area) - rowWidth(title, looks) - NOTE_MARGIN, looks)
  const room = area.height - BORDER_ROWS
  const advice = room > (hasFocus(state) ? 2 : 1) ? quorumAdviceRows(state, listWidth(area), looks) : []
  if (hasFocus(state)) return drawTable(NODES, context, { note, below: advice })
  return drawPanel({ area, title, note, rows: [...drawGrid(context, room - advice.length), ...advice] })
}

/** The blanks around the title and the note, and a piece of the border between them. */
const NOTE_MARGIN = 3

/** If the nodes do not all fit, the broken ones and the managers come first, and the last cell counts the others. */
function drawGrid({ state, area, looks }: PanelPlace, maxRows: number): readonly Row[] {
  const nodes = listRows(state, NODES)
  if (nodes.length === 0) return [[span(emptyText(state, NODES), QUIET)]]
  const width = area.width - BORDER_COLUMNS
  const problems = problemsOf(state)
  const rank = ({ node }: ClusterNode) => (problems.has(node.id) ? 0 : node.manager !== null ? 1 : 2)
  const candidates = [0, 1, 2].flatMap(one => nodes.filter(entry => rank(entry) === one)).slice(0, MAX_CELLS)
  const place = (nameWidth: number) => {
    const cells = drawCells(state, candidates, nameWidth, looks)
    const cellWidth = rowWidth(cells[0] ?? [], looks)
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
function drawCells(state: State, nodes: readonly ClusterNode[], nameWidth: number, looks: Looks): readonly Row[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return []
  const shorten = shortenNames(nodeNames(cluster), nameWidth, looks)
  const { dot, circle } = glyphsOf(looks)
  const parts = nodes.map(entry => {
    const status = drawStatus(state, entry)
    const name = drawNodeName(state, entry)
    return [
      status.look === DANGER || formatMachineState(state, entry) !== ''
        ? span(circle, DANGER)
        : span(dot, status.look === WARNING ? WARNING : GOOD),
      { ...name, text: name.text.replace(entry.name, () => shorten(entry.name)) },
      status,
      span(formatTaskCount(state, entry).padStart(2), QUIET),
    ]
  })
  const widthOf = (index: number) => Math.max(...parts.map(row => rowWidth(row.slice(index, index + 1), looks)))
  const widths = (parts[0] ?? []).map((_, index) => widthOf(index))
  return parts.map(row =>
    joinRows(
      row.map((piece, index) => fitRow([piece], widths[index] ?? 0, looks)),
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
