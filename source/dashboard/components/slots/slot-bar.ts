import { assertNever } from '../../../basics/assert-never.ts'
import { textWidth } from '../../../basics/cells.ts'
import { memoize } from '../../../basics/memoize.ts'
import { hasRunningPhase, type TaskLife } from '../../../swarm/life/task-life.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { mergeSpans, type Row, type Span, span } from '../../../text/row.ts'
import type { Glyphs } from '../../../text/theme/glyphs.ts'
import { CALM, DANGER, GOOD, KEY, type Look, OLD_VERSIONS, QUIET, WARNING } from '../../../text/theme/theme.ts'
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
 * The time line of a slot: `── 2.7.1 ───┄● 2.8.0 on w3 ━━✗··◆━━`. Old versions are thin lines, so an update reads as a
 * staircase without colours too. `hasNodes`: the labels name former nodes.
 */
export function slotBarRow(cells: readonly TimeLineCell[], names: BarNames, glyphs: Glyphs, hasNodes: boolean): Row {
  const isCalm = isCalmLine(cells, names)
  // Neighbouring cells of one phase are the same object.
  const draw = memoize((cell: TimeLineCell) =>
    isCalm ? span(glyphs.slot.current, CALM) : drawCell(cell, names, glyphs),
  )
  // The loss of a node is history once the slot runs again.
  const lastRun = cells.findLastIndex(({ moment }) => moment === 'running')
  const pastLoss = span(glyphs.slot.lost, QUIET)
  const plain = cells.map((cell, index) => (cell.moment === 'lost' && index < lastRun ? pastLoss : draw(cell)))
  const signs = [...plain]
  const named: Version[] = []
  const placed = new Set<string>()
  const started = new Set<TaskLife>()
  const segments = findSegments(cells)
  for (const segment of segments) {
    const { from, life, kind } = segment
    const { look } = signs[from] ?? span('')
    const version = names.versionOf(life.task)
    // Unknown time, and the failures of a start-first update, interrupt the line of a task.
    const isStart = kind === 'running' && !started.has(life) && from > 0 && cells[from]?.hidesStart !== true
    if (kind === 'running') started.add(life)
    if (isStart) signs[from] = span(hasMoved(life) ? glyphs.slot.moved : glyphs.slot.start, look)
    if (kind === 'waiting' && hasRunningPhase(life)) continue
    const places = hasNodes ? listPlaces(segment, segments, names).filter(({ taskId }) => !placed.has(taskId)) : []
    // A version that keeps failing is named before its first failure. A later label would look like a good update.
    const keepsFailing = cells.slice(0, from).filter(cell => findFailedVersion(cell, names) === version).length >= 2
    const needsVersion = kind !== 'lost' && version !== named.at(-1) && !keepsFailing
    const change = needsVersion ? nameChange(life, names, isStart) : null
    const label = listLabels(change, places).find(({ text }) => hasRoom(segment, text))
    if (label === undefined) continue
    write(signs, from + measureLead(segment), ` ${label.text} `, isCalm ? QUIET : look)
    if (label.taskId !== undefined) placed.add(label.taskId)
    if (label.hasVersion) named.push(version)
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

/** Nothing has happened in the time span: one task of the current version has run all the time. */
export function isCalmLine(cells: readonly TimeLineCell[], { versionOf }: BarNames): boolean {
  const life = cells[0]?.life ?? null
  const hasRunThroughout = cells.every(cell => cell.life === life && cell.moment === 'running')
  return life !== null && hasRunThroughout && versionOf(life.task).age === 0
}

/** A label over the first cells may cover the failures of a crash loop, but no other failure and no lost node. */
function hidesTrouble(cells: readonly TimeLineCell[], width: number): boolean {
  const isLoop = cells.slice(width).filter(({ moment }) => moment === 'failed').length >= 2
  return cells.slice(0, width).some(({ moment }) => moment === 'lost' || (moment === 'failed' && !isLoop))
}

/** The versions whose tasks fail too fast for a label, each with its first cell. The name stands before that cell. */
function findUnnamedFailures(
  cells: readonly TimeLineCell[],
  names: BarNames,
  named: readonly Version[],
): ReadonlyMap<Version, number> {
  const failing = new Set(cells.flatMap(cell => findFailedVersion(cell, names) ?? []))
  const findFirst = (version: Version) =>
    cells.findIndex(({ life }) => life !== null && names.versionOf(life.task) === version)
  return new Map([...failing].filter(version => !named.includes(version)).map(version => [version, findFirst(version)]))
}

const findFailedVersion = ({ failures, life }: TimeLineCell, { versionOf }: BarNames): Version | null =>
  failures > 0 && life !== null ? versionOf(life.task) : null

/** The symbols before a label. Only a running task is recognisable by one. */
const measureLead = ({ kind }: Segment): number => (kind === 'running' ? 1 : 2)

const hasRoom = (segment: Segment, label: string): boolean =>
  label.length + 2 <= segment.to - segment.from - (2 * measureLead(segment) - 1) && isNarrowText(label)

/** Each character takes one cell. */
const isNarrowText = (text: string): boolean => textWidth(text) === text.length

function write(signs: Span[], at: number, text: string, look: Look): void {
  for (const [index, sign] of text.split('').entries()) signs[at + index] = span(sign, look)
}

/** The row below a bar: the node of each stay if the slot has moved, and a pointer to the selected task. */
export function taskCaptionsRow(
  cells: readonly TimeLineCell[],
  names: BarNames,
  selectedId: string | null,
  glyphs: Glyphs,
): Row {
  const signs = cells.map(() => span(' '))
  const onNodes = findSegments(cells).filter(({ kind }) => kind !== 'waiting')
  const stays = onNodes.filter(({ life }, index) => life.task.nodeId !== onNodes[index - 1]?.life.task.nodeId)
  for (const [index, { from, life }] of stays.length > 1 ? stays.entries() : []) {
    const node = names.nodeName(life.task.nodeId)
    const to = stays[index + 1]?.from ?? cells.length
    if (node.length + 2 < to - from && isNarrowText(node)) write(signs, from + 2, node, QUIET)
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

/** `taskId`: the task whose node the text names. `hasVersion`: the text names the version, or how it has changed. */
type Label = { readonly text: string; readonly taskId?: string; readonly hasVersion?: boolean }
type PlaceLabel = Label & { readonly taskId: string }

/** The labels that can stand in a segment, the best first. The version can still be named in a later segment. */
function listLabels(change: string | null, places: readonly PlaceLabel[]): readonly Label[] {
  if (change === null) return places
  const both = places.map(place => ({ ...place, text: `${change} ${place.text}`, hasVersion: true }))
  return [...both, ...places, { text: change, hasVersion: true }]
}

/** The version of a task, or the kind of its update if that has kept the image. Only a rollback lowers the counter. */
function nameChange({ task, before }: TaskLife, { versionOf, versionName }: BarNames, isStart: boolean): string {
  const isSameImage = isStart && before?.image === task.image && versionOf(before) !== versionOf(task)
  if (!isSameImage) return versionName(versionOf(task).name)
  if (before.forceUpdate === task.forceUpdate) return 'updated'
  return task.forceUpdate > before.forceUpdate ? 'forced' : 'rolled back'
}

/**
 * Names a lost node, and a node that the slot has left without a new version. That name stands on the line that ran
 * there, or else on the next one.
 */
function listPlaces({ life, kind }: Segment, all: readonly Segment[], names: BarNames): readonly PlaceLabel[] {
  const { task, before } = life
  const node = names.nodeName(task.nodeId)
  if (kind === 'lost') return [`${node} lost`, node].map(text => ({ text, taskId: task.id }))
  if (all.some(other => other.life === life && other.kind === 'lost' && hasRoom(other, node))) return []
  const isOnlyMove = (from: Task, to: Task): boolean =>
    from.nodeId !== to.nodeId && names.versionOf(from) === names.versionOf(to)
  const next = all.findLast(other => other.life.before?.id === task.id)?.life.task
  if (next !== undefined && isOnlyMove(task, next)) return [{ text: `on ${node}`, taskId: task.id }]
  const hasMovedHere =
    before !== null && isOnlyMove(before, task) && all.some(other => other.life.task.id === before.id)
  return hasMovedHere ? [{ text: `was on ${names.nodeName(before.nodeId)}`, taskId: before.id }] : []
}
