import { memoize } from '../../../basics/memoize.ts'
import {
  findTaskPhases,
  hasFailedOrWasLost,
  type ObservedTask,
  type TaskPhase,
} from '../../../swarm/cluster/task-life.ts'

/**
 * The activity of a slot in one cell of its time line. `unknown`: before the first known task. `over`: the last task is
 * gone. `lost`: the node was down.
 */
export type TimeLineMoment = 'nothing' | 'unknown' | 'over' | 'waiting' | 'starting' | 'running' | 'lost' | 'failed'

/** A cell and the task in it. `failures`: the number of tasks that failed in this cell. */
export type TimeLineCell = { readonly moment: TimeLineMoment; readonly taskId: string; readonly failures: number }

/** The scale of all time lines in a panel. `endsAt`: the end of the last cell. */
export type TimeScale = { readonly cells: number; readonly cellMs: number; readonly endsAt: number }

/** With these numbers of cells, a cell lasts a round number of seconds. */
const ROUND_COUNTS = [90, 60, 45, 36, 30, 20, 15, 10] as const

/**
 * The scale for the last `spanMs` in at most `width` cells. It has no cells if there is hardly any room. `now`: by the
 * swarm's clock. The scale moves by whole cells, so it stays the same for a while.
 */
export function timeScale(width: number, now: number, spanMs: number): TimeScale {
  return createScale(ROUND_COUNTS.find(count => count <= width) ?? 0, now, spanMs)
}

/** Like `timeScale`, but with exactly `width` cells. */
export function wideScale(width: number, now: number, spanMs: number): TimeScale {
  return createScale(Math.max(0, width), now, spanMs)
}

function createScale(cells: number, now: number, spanMs: number): TimeScale {
  const cellMs = Math.max(1, Math.round(cells === 0 ? spanMs : spanMs / cells))
  return { cells, cellMs, endsAt: Math.ceil((now + 1) / cellMs) * cellMs }
}

export const scaleStart = ({ cells, cellMs, endsAt }: TimeScale): number => endsAt - cells * cellMs

/**
 * The activity of a slot in each cell, oldest first. `tasks`: all observed tasks of the slot, newest first. `since`:
 * when the service was created; earlier cells are empty. Cells whose tasks Swarm has deleted are unknown.
 */
export function drawTimeLine(
  tasks: readonly ObservedTask[],
  scale: TimeScale,
  now: number,
  since = 0,
): readonly TimeLineCell[] {
  const start = scaleStart(scale)
  const cellAt = (at: number) => Math.floor((at - start) / scale.cellMs)
  const present = Math.min(scale.cells - 1, cellAt(now))
  const cells: TimeLineCell[] = Array.from({ length: scale.cells }, (_, index) => ({
    moment: index > present || index < cellAt(since) ? 'nothing' : 'unknown',
    taskId: '',
    failures: 0,
  }))
  const paint = (from: number, to: number, moment: TimeLineMoment, taskId: string) => {
    const end = Math.min(present, to)
    for (let index = Math.max(0, from); index <= end; index++) {
      const cell = cells[index]
      if (cell !== undefined && PRIORITY[moment] >= PRIORITY[cell.moment]) cells[index] = { ...cell, moment, taskId }
    }
  }

  const lives = findObservedLives(tasks)
  const [first] = lives
  if (first !== undefined) paint(cellAt(first.observed.task.createdAt), present, 'over', '')
  for (const { observed, phases } of lives) {
    for (const { doing, from, to } of phases) {
      // A phase that ends at the edge of a cell is not part of the next cell.
      if (to > start) paint(cellAt(from), Math.ceil((to - start) / scale.cellMs) - 1, doing, observed.task.id)
    }
  }
  for (const { observed } of lives) {
    const index = cellAt(observed.task.stateAt)
    const cell = cells[index]
    // A task on a lost node is reported as failed when the node comes back. Its slot has a new task by then.
    if (cell !== undefined && hasFailedOrWasLost(observed.task) && observed.nodeLostAt === null) {
      cells[index] = { moment: 'failed', taskId: observed.task.id, failures: cell.failures + 1 }
    }
  }
  return cells
}

type ObservedLife = { readonly observed: ObservedTask; readonly phases: readonly TaskPhase[] }

const findObservedLives = memoize((tasks: readonly ObservedTask[]): readonly ObservedLife[] => {
  const oldestFirst = tasks.toSorted((a, b) => a.task.createdAt - b.task.createdAt)
  return oldestFirst.map((observed, index) => ({
    observed,
    phases: findTaskPhases(observed, oldestFirst[index + 1]?.task ?? null),
  }))
})

/** The activity with the highest priority is shown if a cell has several. Users look for failures and lost nodes. */
const PRIORITY: Readonly<Record<TimeLineMoment, number>> = {
  nothing: 0,
  unknown: 1,
  over: 2,
  waiting: 3,
  starting: 4,
  running: 5,
  lost: 6,
  failed: 7,
}
