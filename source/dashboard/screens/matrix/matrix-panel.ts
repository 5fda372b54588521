import { memoize } from '../../../basics/memoize.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { isJob } from '../../../swarm/snapshot/service.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_ROWS, type DrawnPanel } from '../../components/drawn-panel.ts'
import { drawList, listWidth } from '../../components/table/list.ts'
import { fitRow, type Row, rowWidth, type Span, span, splitGraphemes, textWidth } from '../../components/text/row.ts'
import { nodeNames, type ShortName, shortenNames } from '../../components/text/short-names.ts'
import {
  DANGER,
  GOOD,
  glyphsOf,
  type Look,
  type Looks,
  PLAIN,
  QUIET,
  STRONG,
  WARNING,
} from '../../components/theme/theme.ts'
import { screenOf } from '../../state/screen.ts'
import { listProps } from '../draw-table.ts'
import type { PanelContext, PanelDefinition } from '../panel.ts'
import { SERVICES } from '../services/services.ts'
import { type MatrixCell, matrixColumns, matrixOf, NO_NODE, TASK_SIGNS, type TaskSign } from './matrix.ts'
import { type MatrixLayout, NO_NODE_WIDTH, SUM_WIDTH } from './matrix-layout.ts'

/** A row for each service, a column for each node, a sign for each task. */
export const MATRIX: PanelDefinition<ClusterService, 'matrix'> = {
  name: 'matrix',
  title: 'Matrix',
  isCounted: true,
  hasFixedColumns: true,
  command: { aliases: ['mx'], argument: null, description: 'matrix of services and nodes' },
  keys: ['service'],
  rows: SERVICES.rows,
  idOf: SERVICES.idOf,
  fieldsOf: SERVICES.fieldsOf,
  columns: SERVICES.columns ?? [],
  opens: ({ service }) => screenOf({ kind: 'service', id: service.id }),
  inspects: ({ service }) => ({ kind: 'service', id: service.id }),
  empty: 'No services yet: docker service create makes one',
  draw: drawMatrix,
}

function drawMatrix(context: PanelContext): DrawnPanel {
  const { state, area, looks } = context
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return drawList({ ...listProps(MATRIX, context), rowOf: () => [] })
  const rowContext = createRowContext(cluster, matrixColumns(state), area, looks)
  return drawList({
    ...listProps(MATRIX, context),
    above: headingRows(rowContext),
    below: [...sumRows(rowContext), ...legendRows(rowContext, listWidth(area))],
    rowOf: entry => serviceRow(entry, rowContext),
  })
}

/** Computed once for all rows. */
type RowContext = {
  readonly cluster: Cluster
  readonly layout: MatrixLayout
  readonly first: number
  /** The nodes on the screen. */
  readonly nodes: readonly ClusterNode[]
  readonly headingHeight: number
  readonly serviceName: ShortName
  readonly looks: Looks
}

function createRowContext(
  cluster: Cluster,
  { first, ...layout }: ReturnType<typeof matrixColumns>,
  area: Area,
  looks: Looks,
): RowContext {
  const nodes = cluster.nodes.slice(first, first + layout.visibleNodes)
  const height = area.height - BORDER_ROWS
  const room = Math.max(1, Math.floor(height / 4), height - cluster.services.length - OTHER_ROWS)
  const longest = Math.max(1, ...nodes.map(({ name }) => rowWidth([span(name)], looks)))
  const headingHeight = layout.hasVerticalNames ? Math.min(longest, room, MAX_VERTICAL_NAME_ROWS) : 1
  const serviceName = shortenNames(serviceNames(cluster), layout.nameWidth, looks)
  return { cluster, layout, first, nodes, headingHeight, serviceName, looks }
}

const serviceNames = memoize((cluster: Cluster) => cluster.services.map(({ service }) => service.name))

const MAX_VERTICAL_NAME_ROWS = 12
/** The states of the nodes, sums of up to three digits, and the legend. */
const OTHER_ROWS = 6

/**
 * The names of the nodes, vertical if the columns are narrow. A further row shows nodes that are not ready and active,
 * and which part of the nodes is visible.
 */
function headingRows(rowContext: RowContext): readonly Row[] {
  const { cluster, nodes, layout, headingHeight, looks } = rowContext
  const shortName = shortenNames(nodeNames(cluster), layout.hasVerticalNames ? headingHeight : layout.cellWidth, looks)
  const names = nodes.map(({ name }) => {
    const short = shortName(name)
    return layout.hasVerticalNames ? splitVertically(short, headingHeight) : [short]
  })
  const states = nodes.map(node =>
    span(canFitNodeState(node, layout) ? formatNodeState(node) : nodeSign(node), nodeLook(node)),
  )
  const position = formatPosition(rowContext)
  const hasStateRow = position !== '' || states.some(({ text }) => text !== '')
  return [
    ...Array.from({ length: headingHeight }, (_, index) =>
      joinCells(
        index === headingHeight - 1 ? [span('SERVICE', STRONG)] : [],
        names.map((name, column) => span(name[index] ?? '', nodeLook(nodes[column]))),
        index === headingHeight - 1 ? [span('NO NODE', STRONG)] : [],
        index === headingHeight - 1 ? [span('RUNNING', STRONG)] : [],
        rowContext,
      ),
    ),
    ...(hasStateRow ? [joinCells([span(position, QUIET)], states, [], [], rowContext)] : []),
  ]
}

/** The range of visible nodes, and the keys that show the others. */
function formatPosition({ cluster, first, nodes }: RowContext): string {
  return nodes.length === cluster.nodes.length
    ? ''
    : `${first + 1}-${first + nodes.length} of ${cluster.nodes.length} ← →`
}

/** The characters of a name from top to bottom. */
function splitVertically(name: string, height: number): readonly string[] {
  const graphemes = Array.from(splitGraphemes(name), ({ segment }) => segment)
  return [...Array.from({ length: height - graphemes.length }, () => ''), ...graphemes]
}

function serviceRow(entry: ClusterService, rowContext: RowContext): Row {
  const { cluster, nodes, layout, looks } = rowContext
  const { cellOf } = matrixOf(cluster)
  const { id, name } = entry.service
  return joinCells(
    [span(rowContext.serviceName(name), STRONG)],
    nodes.map(({ node }) => cellSpans(cellOf(id, node.id), layout.cellWidth, looks)),
    cellSpans(cellOf(id, NO_NODE), NO_NODE_WIDTH, looks),
    taskCountSpans(entry, looks),
    rowContext,
  )
}

/** One sign for each task. If they do not fit, their number in the look of the worst one. */
function cellSpans(cell: MatrixCell, width: number, looks: Looks): Row {
  if (cell.length <= width) return cell.map(sign => span(chooseGlyph(sign, looks), SIGN_LOOKS[sign]))
  const worst = cell.at(-1)
  const count = String(cell.length)
  return [span(count.length <= width ? count : '+'.repeat(width), worst === undefined ? PLAIN : SIGN_LOOKS[worst])]
}

/** Running and desired tasks; for a job, completed and desired ones. */
function taskCountSpans(entry: ClusterService, looks: Looks): Row {
  const done = isJob(entry.service) ? entry.dockerCounts.completed : entry.running
  const counts = `${done}/${entry.desired}`
  if (!entry.isBelowTarget) return [span(counts)]
  return [span(`${glyphsOf(looks).warning} ${counts}`, entry.running === 0 ? DANGER : WARNING)]
}

/** The number of running tasks on each node. A number that is wider than its column is vertical. */
function sumRows(rowContext: RowContext): readonly Row[] {
  const { cluster, nodes, layout } = rowContext
  const { runningOn } = matrixOf(cluster)
  const sums = nodes.map(({ node }) => String(runningOn.get(node.id) ?? 0))
  const digits = Math.max(1, ...sums.map(sum => sum.length))
  const isVertical = digits > layout.cellWidth
  const height = isVertical ? digits : 1
  return Array.from({ length: height }, (_, index) =>
    joinCells(
      index === 0 ? [span('running', QUIET)] : [],
      sums.map(sum => span(isVertical ? (sum.padStart(digits)[index] ?? '') : sum, QUIET)),
      [],
      index === 0 ? [span(`${cluster.running}/${cluster.desired}`, QUIET)] : [],
      rowContext,
    ),
  )
}

/**
 * Explains the signs and numbers in the matrix. Node states are explained only if the heading has no room for their
 * names.
 */
function legendRows({ cluster, nodes, layout, looks }: RowContext, width: number): readonly Row[] {
  const { signs } = matrixOf(cluster)
  const ofTasks: readonly Row[] = TASK_SIGNS.filter(sign => sign === 'running' || signs.has(sign)).map(sign => [
    span(chooseGlyph(sign, looks), SIGN_LOOKS[sign]),
    span(` ${SIGN_TEXTS[sign]}`, QUIET),
  ])
  const marked = nodes.filter(node => !canFitNodeState(node, layout))
  const ofNodes: readonly Row[] = [...new Map(marked.map(node => [formatNodeState(node), node]))].map(
    ([word, node]) => [span(nodeSign(node), nodeLook(node)), span(` ${word}`, QUIET)],
  )
  const legends = [
    [...ofTasks, ...numberLegend(matrixOf(cluster).size.maxTasksPerCell, layout.cellWidth)],
    ...(ofNodes.length === 0 ? [] : [[[span('nodes:', QUIET)], ...ofNodes]]),
  ]
  return legends.flatMap(legend => wrapParts(legend, width, looks))
}

/** `4 = 4 tasks`, with the smallest number that replaces signs. */
function numberLegend(maxCount: number, cellWidth: number): readonly Row[] {
  const minCount = cellWidth + 1
  if (maxCount < minCount) return []
  const isTooLong = String(maxCount).length > cellWidth
  return [
    [span(String(minCount)), span(` = ${minCount} tasks`, QUIET)],
    ...(isTooLong ? [[span('+'.repeat(cellWidth)), span(` = ${10 ** cellWidth} or more`, QUIET)]] : []),
  ]
}

function wrapParts(parts: readonly Row[], width: number, looks: Looks): readonly Row[] {
  const between = span('  ')
  const lines: Row[] = []
  for (const part of parts) {
    const last = lines.at(-1)
    const joined = last === undefined ? part : [...last, between, ...part]
    if (last === undefined || rowWidth(joined, looks) > width) lines.push(part)
    else lines[lines.length - 1] = joined
  }
  return lines
}

/** A row of the matrix: the name, a cell for each node, the tasks without a node, and the sum. */
function joinCells(name: Row, parts: readonly (Span | Row)[], none: Row, sum: Row, { layout, looks }: RowContext): Row {
  const { nameWidth, columnWidth } = layout
  const cells = parts.flatMap(part => fitCell('text' in part ? [part] : part, columnWidth, looks))
  return mergeSpans([
    ...fitRow(name, nameWidth, looks),
    span('  '),
    ...cells,
    span('  '),
    ...fitRow(none, NO_NODE_WIDTH, looks),
    span('  '),
    ...fitRow(sum, SUM_WIDTH, looks),
  ])
}

/** Nearly every cell is empty or has one narrow sign. These need no measuring. */
function fitCell(row: Row, width: number, looks: Looks): Row {
  const [only] = row
  if (only === undefined || only.text === '') return [span(' '.repeat(width))]
  return row.length === 1 && textWidth(only.text) < width && only.text.length === 1
    ? [only, span(' '.repeat(width - 1))]
    : fitRow(row, width, looks)
}

/** Joins neighbours with the same look, because each span costs bytes. Blanks take the look of the span before them. */
function mergeSpans(row: Row): Row {
  const merged: Span[] = []
  for (const piece of row) {
    const last = merged.at(-1)
    if (last !== undefined && (last.look === piece.look || piece.text.trim() === '')) {
      merged[merged.length - 1] = { text: last.text + piece.text, look: last.look }
    } else {
      merged.push(piece)
    }
  }
  return merged
}

const SIGN_TEXTS: Readonly<Record<TaskSign, string>> = {
  running: 'running',
  complete: 'complete',
  leaving: 'stopping',
  starting: 'starting',
  waiting: 'waiting',
  lost: 'node down',
  failed: 'failed',
}

const SIGN_LOOKS: Readonly<Record<TaskSign, Look>> = {
  running: GOOD,
  complete: QUIET,
  leaving: QUIET,
  starting: WARNING,
  waiting: WARNING,
  lost: DANGER,
  failed: DANGER,
}

function chooseGlyph(sign: TaskSign, looks: Looks): string {
  const { dot, done, leaving, starting, waiting, failed } = glyphsOf(looks)
  return { running: dot, complete: done, leaving, starting, waiting, lost: NODE_DOWN, failed }[sign]
}

/** For the node and for its tasks. */
const NODE_DOWN = '!'

function nodeSign({ node }: ClusterNode): string {
  if (node.state !== 'ready') return { down: NODE_DOWN, unknown: '?', disconnected: '-' }[node.state]
  return { active: '', drain: 'd', pause: 'p' }[node.availability]
}

function formatNodeState({ node }: ClusterNode): string {
  if (node.state !== 'ready') return node.state
  return { active: '', drain: 'drained', pause: 'paused' }[node.availability]
}

const canFitNodeState = (node: ClusterNode, { cellWidth }: MatrixLayout): boolean =>
  formatNodeState(node).length <= cellWidth

function nodeLook(entry: ClusterNode | undefined): Look {
  if (entry === undefined || formatNodeState(entry) === '') return PLAIN
  return entry.node.state === 'down' ? DANGER : WARNING
}
