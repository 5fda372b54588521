import { memoize } from '../../../basics/memoize.ts'
import type { ServiceKind } from '../../../swarm/cluster/service-kind.ts'
import { countsAsFailure } from '../../../swarm/cluster/service-kind.ts'
import type { ObservedTask, TaskPhase } from '../../../swarm/cluster/task-life.ts'
import { findTaskEnd, findTaskPhases } from '../../../swarm/cluster/task-life.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import type { TimeScale } from './time-scale.ts'
import { scaleStart } from './time-scale.ts'

/**
 * The activity of a slot in one cell of its time line. `nothing`: it has no known task. `lost`: the node was down.
 * `done`, `stopped`: a task has completed, or was shut down without a successor.
 */
export type TimeLineMoment = 'nothing' | TaskPhase['doing'] | 'failed' | 'done' | 'stopped'

/** `life`: the task in this cell. `failures`: the number of tasks that failed in it. */
export type TimeLineCell = {
  readonly moment: TimeLineMoment
  readonly life: TaskLife | null
  readonly failures: number
}

/** A task with its phases. `before`: the last task that ran in the slot. */
export type TaskLife = ObservedTask & {
  readonly phases: readonly TaskPhase[]
  readonly before: Task | null
  readonly isLast: boolean
}

/** The activity of a slot in each cell, oldest first. `tasks`: all observed tasks of the slot. */
export function drawTimeLine(
  tasks: readonly ObservedTask[],
  scale: TimeScale,
  { kind, runDelayMs }: TaskOwner,
): readonly TimeLineCell[] {
  const start = scaleStart(scale)
  // The clock of a node can be ahead, so later times count as the last cell.
  const cellAt = (at: number) => Math.min(scale.cells - 1, Math.floor((at - start) / scale.cellMs))
  const cells: TimeLineCell[] = Array<TimeLineCell>(scale.cells).fill(EMPTY)
  const lives = findLives(tasks)
    .map(life => withRunDelay(life, runDelayMs))
    .filter(({ phases, task }) => Math.max(phases.at(-1)?.to ?? 0, task.stateAt) > start)
  for (const life of lives) {
    for (const { doing, from, to } of life.phases) {
      const cell = { moment: doing, life, failures: 0 }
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
    const end = findEndMoment(life, kind)
    if (end !== null) mark(cellAt(findTaskEnd(life, null)), end, life)
  }
  for (const { life, doing, from } of findWaits(lives)) {
    const index = cellAt(from) + Number(cells[cellAt(from)]?.moment === 'failed')
    // The last cell keeps the present state.
    if (cells[index]?.moment === 'running' && index < scale.cells - 1) mark(index, doing, life)
  }
  return cells
}

/** `runDelayMs`: the time between two runs of a timer; 0 for other services. */
export type TaskOwner = { readonly kind: ServiceKind; readonly runDelayMs: number }

/** An unobserved task counts as running from its creation. The task of a timer first waits for the restart delay. */
function withRunDelay(life: TaskLife, delayMs: number): TaskLife {
  const { task, earlierStates, phases } = life
  const startsAt = task.createdAt + delayMs
  const hasWaited = task.stateAt >= startsAt || task.state === 'shutdown'
  if (delayMs === 0 || !hasWaited || earlierStates.some(({ state }) => state === 'running')) return life
  const waiting = { doing: 'waiting', from: task.createdAt, to: Math.min(startsAt, task.stateAt) } as const
  const later = phases.flatMap(phase =>
    phase.to > waiting.to ? { ...phase, from: Math.max(phase.from, waiting.to) } : [],
  )
  return { ...life, phases: [waiting, ...later] }
}

const EMPTY: TimeLineCell = { moment: 'nothing', life: null, failures: 0 }

/** The later activity is shown if a cell has several. In a start-first update, the old task runs while the new one starts. */
const PRIORITY: readonly TimeLineMoment[] = ['nothing', 'waiting', 'starting', 'running', 'lost']

function findEndMoment({ task, nodeLostAt, removedAt, isLast }: TaskLife, kind: ServiceKind): TimeLineMoment | null {
  // A task on a lost node is reported as failed when the node comes back. Its slot has a new task by then.
  if (nodeLostAt !== null) return null
  if (!isTerminal(task.state)) return isLast && removedAt !== null ? 'stopped' : null
  if (countsAsFailure(task, kind)) return 'failed'
  return task.state === 'complete' ? 'done' : isLast ? 'stopped' : null
}

type Wait = Pick<TaskPhase, 'doing' | 'from'> & { readonly life: TaskLife }

/** The times between two running tasks. Each gets a cell, however short it is. */
function findWaits(lives: readonly TaskLife[]): readonly Wait[] {
  const runs = lives.flatMap(life =>
    life.phases.flatMap(phase => (phase.doing === 'running' ? { life, ...phase } : [])),
  )
  return runs.flatMap(({ life, from }, index) => {
    const stoppedAt = runs[index - 1]?.to ?? from
    const doing = life.phases.some(phase => phase.doing === 'waiting' && phase.to - stoppedAt > MIN_WAIT_MS)
      ? 'waiting'
      : 'starting'
    return from - stoppedAt > MIN_WAIT_MS ? { life, doing, from: stoppedAt } : []
  })
}

/** The clocks of two nodes can differ by this much. */
const MIN_WAIT_MS = 250

/** Oldest first. */
const findLives = memoize((tasks: readonly ObservedTask[]): readonly TaskLife[] => {
  const oldestFirst = tasks.toSorted((one, other) => one.task.createdAt - other.task.createdAt)
  let before: Task | null = null
  return oldestFirst.map((observed, index) => {
    const next = oldestFirst[index + 1]?.task ?? null
    const life = { ...observed, phases: findTaskPhases(observed, next), before, isLast: next === null }
    if (hasRun(life)) before = observed.task
    return life
  })
})

export const hasRun = ({ phases }: TaskLife): boolean => phases.some(({ doing }) => doing === 'running')

/** The times at which the time line of a slot changes. */
export const listChangeTimes = memoize((tasks: readonly ObservedTask[]): readonly number[] =>
  findLives(tasks)
    .flatMap(({ task, phases }) => [task.createdAt, ...phases.flatMap(({ from, to }) => [from, to])])
    .filter(at => at > 0 && Number.isFinite(at)),
)
