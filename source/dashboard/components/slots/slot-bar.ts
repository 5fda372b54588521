import { assertNever } from '../../../basics/assert-never.ts'
import { textWidth } from '../../../basics/cells.ts'
import { memoize } from '../../../basics/memoize.ts'
import { hasRunningPhase, type TaskLife } from '../../../swarm/life/task-life.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { mergeSpans, type Row, type Span, span } from '../../../text/row.ts'
import type { Glyphs } from '../../../text/theme/glyphs.ts'
import { DANGER, GOOD, KEY, type Look, OLD_VERSIONS, QUIET, WARNING } from '../../../text/theme/theme.ts'
import type { TimeLineCell } from './time-line.ts'

/** A version of a service. `name`: its tag. `age`: 0 for the version in the spec, 1 for the one before. */
export type Version = { readonly name: string; readonly age: number }

/** The names in a bar, as visible text. */
export type BarNames = {
  readonly versionOf: (task: Task) => Version
  readonly versionName: (name: string) => string
  readonly nodeName: (nodeId: string) => string
}

/**
 * The time line of a slot: `── 2.7.1 ───┄● 2.8.0 ━━✗··◆ moved to w1 ━━`. Old versions are thin lines, so an update reads
 * as a staircase without colours too. `nodeId`: the present node, which is named after the bar.
 */
export function slotBarRow(cells: readonly TimeLineCell[], names: BarNames, nodeId: string, glyphs: Glyphs): Row {
  // Neighbouring cells of one phase are the same object.
  const draw = memoize((cell: TimeLineCell) => drawCell(cell, names, glyphs))
  // The loss of a node is history once the slot runs again.
  const lastRun = cells.findLastIndex(({ moment }) => moment === 'running')
  const pastLoss = span(glyphs.slot.lost, QUIET)
  const plain = cells.map((cell, index) => (cell.moment === 'lost' && index < lastRun ? pastLoss : draw(cell)))
  const signs = [...plain]
  const named: Version[] = []
  const started = new Set<TaskLife>()
  const segments = findSegments(cells)
  const lastElsewhere = segments.findLast(({ life, kind }) => kind !== 'waiting' && life.task.nodeId !== nodeId)
  let namedNodeId: string | null = null
  for (const { from, to, life, kind } of segments) {
    const { look } = signs[from] ?? span('')
    const version = names.versionOf(life.task)
    // Unknown time, and the failures of a start-first update, interrupt the line of a task.
    const isStart = kind === 'running' && !started.has(life) && from > 0 && cells[from]?.hidesStart !== true
    if (kind === 'running') started.add(life)
    if (isStart) signs[from] = span(hasMoved(life) ? glyphs.slot.moved : glyphs.slot.start, look)
    if (kind === 'waiting' && hasRunningPhase(life)) continue
    const node = names.nodeName(life.task.nodeId)
    const isFormerNode = life.task.nodeId !== nodeId || from < (lastElsewhere?.from ?? 0)
    const labels: readonly Label[] =
      kind === 'lost'
        ? [`${node} lost`, node].map(withNode)
        : listLabels(life, names, { isStart, isFormerNode, namedNodeId, isNamed: version === named.at(-1) })
    // Only a running task is recognisable by one sign before its label.
    const lead = kind === 'running' ? 1 : 2
    const label = labels.find(({ text }) => text.length + 2 <= to - from - (2 * lead - 1) && isNarrowText(text))
    if (label === undefined) continue
    write(signs, from + lead, ` ${label.text} `, look)
    if (label.hasNode) namedNodeId = life.task.nodeId
    if (kind !== 'lost') named.push(version)
  }
  for (const [version, first] of findUnnamedFailures(cells, names, named)) {
    const label = ` ${names.versionName(version.name)}: `
    const from = Math.max(0, first - label.length)
    const isFree = signs.slice(from, from + label.length).every((sign, index) => sign === plain[from + index])
    const fits = isFree && isNarrowText(label) && label.length < cells.length / 2
    if (fits && !hidesTrouble(cells.slice(from), label.length)) write(signs, from, label, DANGER)
  }
  return mergeSpans(signs)
}

/** A label over the first cells may cover the failures of a crash loop, but no other failure and no lost node. */
function hidesTrouble(cells: readonly TimeLineCell[], width: number): boolean {
  const isLoop = cells.slice(width).filter(({ moment }) => moment === 'failed').length >= 2
  return cells.slice(0, width).some(({ moment }) => moment === 'lost' || (moment === 'failed' && !isLoop))
}

/** The versions whose tasks fail too fast for a label, each with its first cell. The name stands before that cell. */
function findUnnamedFailures(
  cells: readonly TimeLineCell[],
  { versionOf }: BarNames,
  named: readonly Version[],
): ReadonlyMap<Version, number> {
  const failing = new Set(
    cells.filter(({ failures }) => failures > 0).flatMap(({ life }) => (life === null ? [] : [versionOf(life.task)])),
  )
  const findFirst = (version: Version) =>
    cells.findIndex(({ life }) => life !== null && versionOf(life.task) === version)
  return new Map([...failing].filter(version => !named.includes(version)).map(version => [version, findFirst(version)]))
}

/** Each character takes one cell. */
const isNarrowText = (text: string): boolean => textWidth(text) === text.length

function write(signs: Span[], at: number, text: string, look: Look): void {
  for (const [index, sign] of text.split('').entries()) signs[at + index] = span(sign, look)
}

/** The row below a bar: the node of each task if the slot has moved, and a pointer to the selected task. */
export function taskCaptionsRow(
  cells: readonly TimeLineCell[],
  names: BarNames,
  selectedId: string | null,
  glyphs: Glyphs,
): Row {
  const signs = cells.map(() => span(' '))
  const segments = findSegments(cells)
  const hasSeveralNodes = new Set(segments.map(({ life }) => life.task.nodeId)).size > 1
  for (const { from, to, life, kind } of hasSeveralNodes ? segments : []) {
    const node = kind === 'running' ? names.nodeName(life.task.nodeId) : ''
    if (node.length + 2 < to - from && isNarrowText(node))
      write(signs, from + 2, node, life.task.id === selectedId ? KEY : QUIET)
  }
  const isSelected = ({ life }: TimeLineCell) => life?.task.id === selectedId
  const running = cells.findIndex(cell => isSelected(cell) && cell.moment === 'running')
  const pointed = running >= 0 ? running : cells.findLastIndex(isSelected)
  if (pointed >= 0) write(signs, pointed, glyphs.ascending, KEY)
  return mergeSpans(signs)
}

const versionLook = ({ age }: Version): Look =>
  age === 0 ? GOOD : (OLD_VERSIONS[(age - 1) % OLD_VERSIONS.length] ?? QUIET)

function drawCell({ moment, life, failures }: TimeLineCell, { versionOf }: BarNames, glyphs: Glyphs): Span {
  switch (moment) {
    case 'nothing':
      return span(' ')
    case 'waiting':
      return span(glyphs.waiting, WARNING)
    case 'starting':
      return span(glyphs.slot.starting, life !== null && hasRunningPhase(life) ? QUIET : WARNING)
    case 'stopping':
      return span(glyphs.leaving, life?.ending === null && life.removedAt === null ? WARNING : QUIET)
    case 'unknown':
      return span(glyphs.slot.unknown, QUIET)
    case 'lost':
      return span(glyphs.slot.lost, WARNING)
    case 'running': {
      const version = life === null ? CURRENT : versionOf(life.task)
      return span(version.age === 0 ? glyphs.slot.current : glyphs.slot.old, versionLook(version))
    }
    case 'failed':
      return span(failures === 1 ? glyphs.cross : failures < 10 ? String(failures) : '!', DANGER)
    case 'done':
      return span(glyphs.done, QUIET)
    case 'stopped':
      return span(glyphs.slot.stopped, QUIET)
    default:
      return assertNever(moment)
  }
}

const CURRENT: Version = { name: '', age: 0 }

/** `to` is exclusive. */
type Segment = {
  readonly from: number
  readonly to: number
  readonly life: TaskLife
  readonly kind: 'running' | 'waiting' | 'lost'
}

/** Neighbouring cells in which one task runs, waits to run, or is on a node that is down. */
function findSegments(cells: readonly TimeLineCell[]): readonly Segment[] {
  const kindOf = (cell: TimeLineCell | undefined) => (cell?.moment === 'starting' ? 'waiting' : cell?.moment)
  const segments: Segment[] = []
  for (let from = 0, to = 1; from < cells.length; to++) {
    const first = cells[from]
    const next = cells[to]
    if (next === first || (next?.life === first?.life && kindOf(next) === kindOf(first))) continue
    const kind = kindOf(first)
    if (first?.life && (kind === 'running' || kind === 'waiting' || kind === 'lost'))
      segments.push({ from, to, life: first.life, kind })
    from = to
  }
  return segments
}

const hasMoved = ({ task, before }: TaskLife): boolean =>
  before !== null && task.nodeId !== '' && before.nodeId !== task.nodeId

/** The place of a task's line in its bar. */
type Place = {
  readonly isStart: boolean
  /** The slot has left this node since, even if it came back. */
  readonly isFormerNode: boolean
  /** The last node that a label in the bar has named. */
  readonly namedNodeId: string | null
  /** The last label in the bar is of the same version. */
  readonly isNamed: boolean
}

/** `hasNode`: the text names the node of its task. */
type Label = { readonly text: string; readonly hasNode: boolean }

const withNode = (text: string): Label => ({ text, hasNode: true })
const withoutNode = (text: string): Label => ({ text, hasNode: false })

/** The labels that can stand in the line of a task, the best first. They say how it differs from the one before. */
function listLabels(life: TaskLife, names: BarNames, place: Place): readonly Label[] {
  const { task, before } = life
  const { isStart, isNamed } = place
  const version = names.versionOf(task)
  const name = names.versionName(version.name)
  const isSameVersion = before === null || names.versionOf(before) === version
  const isOnlyMove = isStart && isSameVersion && hasMoved(life)
  const nodes = listNodeLabels(life, names, place, isOnlyMove)
  const addNodes = (starts: readonly string[]): readonly Label[] =>
    nodes.flatMap(label => starts.map(start => ({ ...label, text: `${start} ${label.text}`.trim() })))
  const node = names.nodeName(task.nodeId)
  const formerNode = place.isFormerNode ? [withNode(node)] : []
  if (isOnlyMove) return [...addNodes([...(isNamed ? [] : [`${name} moved`]), 'moved', '']), ...formerNode]
  if (isNamed) return nodes
  const isSameImage = isStart && !isSameVersion && before?.image === task.image
  const ofChange = nameChange(before ?? task, task)
  const texts = isSameImage ? [`${name} ${ofChange[0]}`, ...ofChange] : [name]
  const compact = nodes.some(({ hasNode }) => hasNode) ? [withNode(`${texts.at(-1)} ${node}`)] : []
  return [...addNodes(texts), ...compact, ...texts.map(withoutNode)]
}

/** `on w1`, `to w1`, and `from w2` if the line of the task before had no room for its node. */
function listNodeLabels(life: TaskLife, { nodeName }: BarNames, place: Place, isOnlyMove: boolean): readonly Label[] {
  const { task, before } = life
  const { isStart, isFormerNode, namedNodeId } = place
  const origin = before === null || before.nodeId === namedNodeId ? null : nodeName(before.nodeId)
  if (task.nodeId === '') return origin === null ? [] : [withoutNode(`was on ${origin}`)]
  const node = nodeName(task.nodeId)
  const isMove = isStart && hasMoved(life)
  const needsNode = isOnlyMove || (isFormerNode && (isMove || task.nodeId !== namedNodeId))
  const own = needsNode ? [withNode(`${isOnlyMove ? 'to' : 'on'} ${node}`)] : []
  if (!isMove || origin === null) return own
  return isFormerNode ? [withNode(`from ${origin} to ${node}`), ...own] : [withoutNode(`from ${origin}`)]
}

/** For a new version with the same image. Only a rollback lowers the counter. */
function nameChange({ forceUpdate: before }: Task, { forceUpdate: after }: Task): readonly string[] {
  if (before === after) return ['updated']
  return after > before ? ['force update', 'forced'] : ['rolled back', 'back']
}
