import { sum } from '../../../basics/amounts.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { countsAsFailure, type ServiceKind } from '../../../swarm/cluster/service-kind.ts'
import { SLACK_MS } from '../../../swarm/life/node-times.ts'
import type { TaskLife, TaskPhase } from '../../../swarm/life/task-life.ts'
import { scaleStart, type TimeScale } from './time-scale.ts'

/**
 * The activity of a slot in one cell of its time line. `nothing`: it has no known task. `done`, `stopped`: a task has
 * completed, or was shut down without a successor.
 */
export type TimeLineMoment = 'nothing' | TaskPhase['doing'] | 'failed' | 'done' | 'stopped'

/** `life`: the task in this cell. `failures`: the number of tasks that failed in it. */
export type TimeLineCell = {
  readonly moment: TimeLineMoment
  readonly life: TaskLife | null
  readonly failures: number
  /** The task ran before the first cell, or so briefly that a symbol for its start would leave no line. */
  readonly hidesStart?: boolean
}

/** The activity of a slot in each cell, oldest first. `all`: the lives of its tasks, oldest first. */
export function drawTimeLine(all: readonly TaskLife[], scale: TimeScale, kind: ServiceKind): readonly TimeLineCell[] {
  const start = scaleStart(scale)
  const end = scale.isPast ? scale.endsAt : Number.POSITIVE_INFINITY
  // Tasks are read after the swarm's clock, so later times count as the last cell.
  const cellAt = (at: number) => Math.min(scale.cells - 1, Math.floor((at - start) / scale.cellMs))
  const cells: TimeLineCell[] = Array<TimeLineCell>(scale.cells).fill(EMPTY)
  const isCoarse = scale.cellMs > MINUTE_MS
  const lives = all.filter(({ endsAt, task }) => endsAt > start && task.createdAt < end)
  for (const life of lives) {
    const startedAt = life.start?.latest ?? start
    const hidesStart = startedAt < start || (isCoarse && life.endsAt - startedAt < 2 * scale.cellMs)
    for (const { doing, from, to } of life.phases.filter(phase => phase.from < end)) {
      const cell = { moment: doing, life, failures: 0, hidesStart }
      // A phase that ends at the edge of a cell is not part of the next cell.
      const last = cellAt(to - 1)
      for (let index = Math.max(0, cellAt(from)); index <= last; index++) {
        if (PRIORITY.indexOf(doing) >= PRIORITY.indexOf((cells[index] ?? EMPTY).moment)) cells[index] = cell
      }
    }
  }
  const mark = (index: number, moment: TimeLineMoment, life: TaskLife) => {
    const { failures } = cells[index] ?? EMPTY
    if (index >= 0 && (moment === 'failed' || failures === 0)) {
      cells[index] = { moment, life, failures: failures + Number(moment === 'failed') }
    }
  }
  for (const life of lives) {
    const moment = findEndMoment(life, kind)
    if (moment !== null && life.endsAt < end) mark(cellAt(life.endsAt), moment, life)
  }
  const waits = findWaits(lives)
  for (const { life, doing, from } of isCoarse ? selectLongWaits(waits, scale) : waits) {
    const index = cellAt(from) + Number(cells[cellAt(from)]?.moment === 'failed')
    // The last cell keeps the present state.
    if (cells[index]?.moment === 'running' && index < scale.cells - 1) mark(index, doing, life)
  }
  return cells
}

const EMPTY: TimeLineCell = { moment: 'nothing', life: null, failures: 0 }

/** The later activity is shown if a cell has several. In a start-first update, the old task runs while the new one starts. */
const PRIORITY: readonly TimeLineMoment[] = ['nothing', 'waiting', 'starting', 'stopping', 'unknown', 'running', 'lost']

function findEndMoment(life: TaskLife, kind: ServiceKind): TimeLineMoment | null {
  const { task, ending, lostAt, removedAt, isLast } = life
  // A task on a lost node is reported as failed when the node comes back. Its slot has a new task by then.
  if (lostAt !== null) return null
  if (ending === null) return isLast && removedAt !== null ? 'stopped' : null
  if (countsAsFailure(task, kind)) return 'failed'
  return task.state === 'complete' ? 'done' : isLast ? 'stopped' : null
}

/** `ms`: the whole time without a running task, including the stop of the old one. */
type Wait = Pick<TaskPhase, 'doing' | 'from'> & { readonly life: TaskLife; readonly ms: number }

/** The times in which no task can have run, between two that did. */
function findWaits(lives: readonly TaskLife[]): readonly Wait[] {
  const waits: Wait[] = []
  let stoppedAt: number | null = null
  let stop: Omit<Wait, 'ms'> | undefined
  for (const life of lives) {
    const { start, phases, lostAt, endsAt } = life
    if (start === null) continue
    const from = stoppedAt ?? start.earliest
    const ms = start.earliest - Math.min(from, stop?.from ?? from)
    if (start.earliest - from > MIN_WAIT_MS) {
      const hasWaited = phases.some(({ doing, to }) => doing === 'waiting' && to - from > MIN_WAIT_MS)
      waits.push({ life, doing: hasWaited ? 'waiting' : 'starting', from, ms })
    } else if (stop !== undefined && start.earliest - stop.from > SLACK_MS) waits.push({ ...stop, ms })
    const stopping = phases.find(({ doing }) => doing === 'stopping')
    stop = stopping && { ...stopping, life }
    stoppedAt = Math.max(stoppedAt ?? 0, lostAt ?? endsAt)
  }
  return waits
}

/** The clocks of two nodes can differ by this much. */
const MIN_WAIT_MS = 250

/**
 * The waits that get a cell of more than a minute: those of a minute, and those that take a tenth of their cell together.
 * Otherwise a slot with frequent updates would never seem to run.
 */
function selectLongWaits(waits: readonly Wait[], { cellMs }: TimeScale): readonly Wait[] {
  return [...Map.groupBy(waits, ({ from }) => Math.floor(from / cellMs)).values()].flatMap(inCell =>
    sum(inCell.map(({ ms }) => ms)) >= cellMs / 10 ? inCell : inCell.filter(({ ms }) => ms >= MINUTE_MS),
  )
}

/** The times at which the time line of a slot changes, without those of tasks that ended before `since`. */
export const listChangeTimes = memoizeLast((lives: readonly TaskLife[], since: number): readonly number[] =>
  lives
    .filter(({ endsAt }) => endsAt >= since)
    .flatMap(({ task, phases }) => [task.createdAt, ...phases.flatMap(({ from, to }) => [from, to])])
    .filter(at => at > 0 && Number.isFinite(at)),
)

/** Whether a slot has had one task, which has run without a break since its start. */
export const hasOnlyStarted = ([first, ...others]: readonly TaskLife[]): boolean =>
  others.length === 0 && first?.phases.find(({ doing }) => doing === 'running')?.to === Number.POSITIVE_INFINITY
