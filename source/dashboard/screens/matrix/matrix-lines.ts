import { splitGraphemes } from '../../../basics/cells.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { hasNoNode } from '../../../swarm/cluster/placement/placement.ts'
import { isDraining } from '../../../swarm/cluster/slots/find-activity.ts'
import { rateShortage } from '../../../swarm/doctor/finding.ts'
import { joinRows, type Row, span } from '../../../text/row.ts'
import { nodeNames } from '../../../text/short-names.ts'
import type { Glyphs } from '../../../text/theme/glyphs.ts'
import { DANGER, GOOD, type Look, PLAIN, QUIET, SEVERITY_LOOKS, WARNING } from '../../../text/theme/theme.ts'
import { useTypesetter } from '../../components/contexts.ts'
import { drawLevel } from '../../components/level.ts'
import { type MatrixCell, matrixOf, NO_NODE, TASK_SIGNS, type TaskSign } from './matrix.ts'
import { type MatrixLayout, NO_NODE_WIDTH } from './matrix-layout.ts'

/** The part of the matrix that is on the screen. `first`: the index of the first of `nodes`. */
export type MatrixView = {
  readonly cluster: Cluster
  readonly layout: MatrixLayout
  readonly first: number
  readonly nodes: readonly ClusterNode[]
  readonly glyphs: Glyphs
  readonly isLastKnown: boolean
  readonly stoppedNodes: ReadonlySet<string>
}

/** `cells`: one for each node on the screen. */
export type MatrixLine = {
  readonly name?: Row
  readonly cells: readonly Row[]
  readonly withoutNode?: Row
  readonly sum?: Row
}

/**
 * The names of the nodes, vertical if the columns are narrow. A further line shows nodes that are not ready and active,
 * and which part of the nodes is visible. `height`: of the whole matrix.
 */
export function useHeading(view: MatrixView, height: number): readonly MatrixLine[] {
  const { cluster, first, nodes, layout } = view
  const { measure, shorten } = useTypesetter()
  const room = Math.max(1, Math.floor(height / 4), height - cluster.services.length - OTHER_ROWS)
  const longest = Math.max(1, ...nodes.map(({ name }) => measure(name)))
  const nameRows = layout.hasVerticalNames ? Math.min(longest, room, MAX_VERTICAL_NAME_ROWS) : countHeadingRows(layout)
  const shortName = shorten(nodeNames(cluster), layout.hasVerticalNames ? nameRows : layout.cellWidth)
  const names =
    layout.headings?.slice(first, first + nodes.length) ??
    nodes.map(({ name }) => (layout.hasVerticalNames ? splitVertically(shortName(name), nameRows) : [shortName(name)]))
  const lines = Array.from({ length: nameRows }, (_, index) => ({
    cells: names.map((name, column) => [span(name[index] ?? '', nodeLook(nodes[column]))]),
    ...(index === nameRows - 1 && TITLES),
  }))
  const states = nodes.map(node =>
    span(canFitNodeState(node, layout) ? formatNodeState(node) : nodeSign(node), nodeLook(node)),
  )
  const range = formatNodeRange(view)
  if (range === '' && states.every(({ text }) => text === '')) return lines
  return [...lines, { name: [span(range, QUIET)], cells: states.map(state => [state]) }]
}

const TITLES = {
  name: [span('SERVICE', QUIET)],
  withoutNode: [span('NO NODE', QUIET)],
  sum: [span('RUNNING', QUIET)],
}

const MAX_VERTICAL_NAME_ROWS = 12

/** The states of the nodes, sums of up to three digits, and the legend. */
const OTHER_ROWS = 6

/** The rows before and after the services, with room for the states of nodes and a longer legend. */
export const measureFrameRows = (layout: MatrixLayout, longestName: number): number =>
  layout.hasVerticalNames
    ? Math.min(longestName, MAX_VERTICAL_NAME_ROWS) + OTHER_ROWS
    : countHeadingRows(layout) + OTHER_ROWS - 3

const countHeadingRows = ({ headings }: MatrixLayout): number => headings?.[0]?.length ?? 1

/** The range of visible nodes, and the keys that show the others. */
function formatNodeRange({ cluster, first, nodes }: MatrixView): string {
  return nodes.length === cluster.nodes.length
    ? ''
    : `${first + 1}-${first + nodes.length} of ${cluster.nodes.length} ← →`
}

/** The characters of a name from top to bottom. */
function splitVertically(name: string, height: number): readonly string[] {
  const graphemes = Array.from(splitGraphemes(name), ({ segment }) => segment)
  return [...Array.from({ length: height - graphemes.length }, () => ''), ...graphemes]
}

export function serviceLine(
  { cluster, nodes, layout, glyphs, stoppedNodes }: MatrixView,
  entry: ClusterService,
  name: string,
): MatrixLine {
  const { cellOf } = matrixOf(cluster)
  const { id } = entry.service
  return {
    name: [span(name)],
    cells: nodes.map(({ node }) => {
      const cell = cellOf(id, node.id)
      return cellSpans(stoppedNodes.has(node.id) ? cell.map(toUnknown) : cell, layout.cellWidth, glyphs)
    }),
    withoutNode: cellSpans(cellOf(id, NO_NODE), NO_NODE_WIDTH, glyphs),
    sum: taskCountSpans(entry),
  }
}

const toUnknown = (sign: TaskSign): TaskSign => (['complete', 'lost', 'failed'].includes(sign) ? sign : 'unknown')

/** One sign for each task. If they do not fit, their number in the look of the worst one. */
function cellSpans(cell: MatrixCell, width: number, glyphs: Glyphs): Row {
  if (cell.length <= width) return cell.map(sign => span(chooseGlyph(sign, glyphs), SIGN_LOOKS[sign]))
  const worst = cell.at(-1)
  const count = String(cell.length)
  return [span(count.length <= width ? count : '+'.repeat(width), worst === undefined ? PLAIN : SIGN_LOOKS[worst])]
}

/** Running and desired tasks; for a job, completed and desired ones. */
function taskCountSpans(entry: ClusterService): Row {
  const done = entry.kind === 'job' ? entry.dockerCounts.completed : entry.running
  const counts = `${done}/${entry.desired}`
  if (!entry.isBelowTarget && !hasNoNode(entry)) return [span(counts, entry.desired === 0 ? QUIET : GOOD)]
  return [drawLevel(SEVERITY_LOOKS[rateShortage(entry)], counts)]
}

/** The number of running tasks on each node. A number that is wider than its column is vertical. */
export function sumLines({ cluster, nodes, layout, stoppedNodes }: MatrixView): readonly MatrixLine[] {
  const { runningOn } = matrixOf(cluster)
  const sums = nodes.map(({ node, unknown }) =>
    unknown > 0 || (stoppedNodes.has(node.id) && runningOn.has(node.id)) ? '?' : String(runningOn.get(node.id) ?? 0),
  )
  const digits = Math.max(1, ...sums.map(sum => sum.length))
  const isVertical = digits > layout.cellWidth
  return Array.from({ length: isVertical ? digits : 1 }, (_, index) => ({
    cells: sums.map(sum => [span(isVertical ? (sum.padStart(digits)[index] ?? '') : sum, QUIET)]),
    ...(index === 0 && { name: [span('running', QUIET)], sum: [span(`${cluster.running}/${cluster.desired}`, QUIET)] }),
  }))
}

/**
 * Explains the signs and numbers in the matrix. Node states are explained only if the heading has no room for their
 * names.
 */
export function useLegend(view: MatrixView, width: number): readonly Row[] {
  const { cluster, nodes, layout, glyphs, isLastKnown, stoppedNodes } = view
  const { countFitting } = useTypesetter()
  const { signs } = matrixOf(cluster)
  const isShown = (sign: TaskSign) =>
    sign === 'running' || signs.has(sign) || (sign === 'unknown' && stoppedNodes.size > 0)
  const ofTasks: readonly Row[] = TASK_SIGNS.filter(isShown).map(sign => [
    span(chooseGlyph(sign, glyphs), SIGN_LOOKS[sign]),
    span(` ${isLastKnown && sign === 'running' ? 'was running' : SIGN_TEXTS[sign]}`, QUIET),
  ])
  const marked = nodes.filter(node => !canFitNodeState(node, layout))
  const ofNodes: readonly Row[] = [...new Map(marked.map(node => [formatNodeState(node), node]))].map(
    ([word, node]) => [span(nodeSign(node), nodeLook(node)), span(` ${word}`, QUIET)],
  )
  const legends = [
    [...ofTasks, ...numberLegend(matrixOf(cluster).maxTasksPerCell, layout.cellWidth)],
    ...(ofNodes.length === 0 ? [] : [[[span('nodes:', QUIET)], ...ofNodes]]),
  ]
  const arrange = (items: readonly Row[]): readonly Row[] => {
    const count = countFitting(items, LEGEND_GAP, width)
    return count === 0 ? [] : [joinRows(items.slice(0, count), LEGEND_GAP), ...arrange(items.slice(count))]
  }
  return legends.flatMap(arrange)
}

const LEGEND_GAP = span('  ')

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

const SIGN_TEXTS: Readonly<Record<TaskSign, string>> = {
  running: 'running',
  complete: 'complete',
  stopping: 'stopping',
  starting: 'starting',
  waiting: 'waiting',
  unknown: 'unknown',
  lost: 'node down',
  failed: 'failed',
}

const SIGN_LOOKS: Readonly<Record<TaskSign, Look>> = {
  running: GOOD,
  complete: QUIET,
  stopping: WARNING,
  starting: WARNING,
  waiting: WARNING,
  unknown: WARNING,
  lost: DANGER,
  failed: DANGER,
}

function chooseGlyph(sign: TaskSign, glyphs: Glyphs): string {
  const { dot, done, leaving, halfDot, waiting, cross } = glyphs
  return {
    running: dot,
    complete: done,
    stopping: leaving,
    starting: halfDot,
    waiting,
    unknown: '?',
    lost: NODE_DOWN,
    failed: cross,
  }[sign]
}

/** For the node and for its tasks. */
const NODE_DOWN = '!'

function nodeSign({ node }: ClusterNode): string {
  if (node.state !== 'ready') return { down: NODE_DOWN, unknown: '?', disconnected: '-' }[node.state]
  return { active: '', drain: 'd', pause: 'p' }[node.availability]
}

function formatNodeState(entry: ClusterNode): string {
  const { node } = entry
  if (node.state !== 'ready') return node.state
  return { active: '', drain: isDraining(entry) ? 'draining' : 'drained', pause: 'paused' }[node.availability]
}

const canFitNodeState = (node: ClusterNode, { cellWidth }: MatrixLayout): boolean =>
  formatNodeState(node).length <= cellWidth

function nodeLook(entry: ClusterNode | undefined): Look {
  if (entry === undefined || formatNodeState(entry) === '') return PLAIN
  return entry.node.state === 'down' ? DANGER : WARNING
}
