import type { ObservedTask } from '../../../swarm/cluster/task-life.ts'
import { textWidth } from '../text/cells.ts'
import { mergeSpans, type Row, span } from '../text/row.ts'
import type { Glyphs } from '../theme/glyphs.ts'
import { DANGER, KEY, type Look, QUIET, taskStateLook, WARNING } from '../theme/theme.ts'
import { drawTimeLine, type TimeLineCell, type TimeLineMoment, type TimeScale } from './time-line.ts'

export type LaneContext = {
  /** All observed tasks of the slot, newest first. */
  readonly tasks: readonly ObservedTask[]
  readonly scale: TimeScale
  readonly now: number
  readonly serviceCreatedAt: number
  /** Returns visible text. */
  readonly nodeName: (nodeId: string) => string
  /** `null` in a lane that is not selected. */
  readonly selectedTaskId: string | null
}

/**
 * The time line of a slot, one sign per cell. A task starts with the name of its node if there is room, otherwise with
 * an edge after a task that looks the same. Several failures in one cell are shown as their number.
 */
export function laneRow(lane: LaneContext, glyphs: Glyphs): Row {
  const cells = drawTimeLine(lane.tasks, lane.scale, lane.now, lane.serviceCreatedAt)
  const signs = cells.map(cell => signOf(cell, glyphs))
  const nodes = new Map(lane.tasks.map(({ task }) => [task.id, task.nodeId]))
  for (const { from, to, taskId } of segmentsOf(cells)) {
    const name = labelSigns(lane.nodeName(nodes.get(taskId) ?? ''))
    if (name.length > 0 && to - from > name.length) {
      for (const [index, sign] of name.entries()) signs[from + index] = sign
    } else if (from > 0 && signs[from - 1] === signs[from]) signs[from] = glyphs.edge
  }
  return mergeSpans(cells.map((cell, index) => span(signs[index] ?? '', lookOf(cell, lane.selectedTaskId))))
}

type Segment = { readonly from: number; readonly to: number; readonly taskId: string }

/** Neighbouring cells that show the same task, without its failure. `to` is exclusive. */
function segmentsOf(cells: readonly TimeLineCell[]): readonly Segment[] {
  const segments: Segment[] = []
  let from = 0
  for (let index = 1; index <= cells.length; index++) {
    const first = cells[from]
    const cell = cells[index]
    if (first === undefined) break
    if (cell?.taskId === first.taskId && (cell.moment === 'failed') === (first.moment === 'failed')) continue
    if (first.taskId !== '' && first.moment !== 'failed') segments.push({ from, to: index, taskId: first.taskId })
    from = index
  }
  return segments
}

/** One character per cell. Empty if the name has wide characters. */
function labelSigns(name: string): readonly string[] {
  const signs = Array.from(name)
  return signs.every(sign => textWidth(sign) === 1) ? signs : []
}

function signOf({ moment, failures }: TimeLineCell, glyphs: Glyphs): string {
  if (moment === 'lost') return glyphs.unknown
  if (moment !== 'failed') return moment === 'nothing' ? ' ' : glyphs[moment]
  if (failures === 1) return glyphs.failed
  return failures < 10 ? String(failures) : glyphs.manyFailed
}

function lookOf({ moment, taskId }: TimeLineCell, selectedTaskId: string | null): Look {
  if (taskId === '' || taskId !== selectedTaskId) return MOMENT_LOOKS[moment]
  return moment === 'failed' ? SELECTED_FAILURE_LOOK : KEY
}

const SELECTED_FAILURE_LOOK: Look = { ...DANGER, inverse: true }

export const MOMENT_LOOKS: Readonly<Record<TimeLineMoment, Look>> = {
  nothing: QUIET,
  unknown: QUIET,
  over: QUIET,
  waiting: WARNING,
  starting: WARNING,
  running: taskStateLook('running'),
  lost: QUIET,
  failed: DANGER,
}

/** The first and the last cell of the selected task. `null` if it is not visible. */
export function findSelectedCells(lane: LaneContext): { readonly first: number; readonly last: number } | null {
  const cells = drawTimeLine(lane.tasks, lane.scale, lane.now, lane.serviceCreatedAt)
  const isSelected = ({ taskId }: TimeLineCell) => taskId !== '' && taskId === lane.selectedTaskId
  const first = cells.findIndex(isSelected)
  return first < 0 ? null : { first, last: cells.findLastIndex(isSelected) }
}
