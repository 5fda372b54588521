import { EXIT_UNKNOWN } from '../../basics/exit-codes.ts'
import { DEFAULT_HEARTBEAT_TIMEOUT_MS } from '../rules/heartbeat.ts'
import { decideActivity, type TaskActivity } from '../rules/task-activity.ts'
import { isLive, isTerminal, stateRank, type TaskState } from '../rules/task-states.ts'
import { listSeenStates, type SeenState } from '../snapshot/seen-state.ts'
import type { Task } from '../snapshot/task.ts'
import { type Bounds, SLACK_MS } from './node-times.ts'
import { mayHaveEndedWithEngine } from './outcome.ts'
import {
  dateState,
  findEnding,
  findShutdownRequest,
  findStart,
  findStartPermit,
  findStop,
  findSuccessor,
  type Surroundings,
  type TaskEnding,
  type TaskInSlot,
  toTaskInSlot,
} from './task-times.ts'

/** A task with the facts about it that only a watcher has. Times are by the swarm's clock, in milliseconds since 1970. */
export type ObservedTask = {
  readonly task: Task
  /** When Swarm no longer listed the task. `null` if it is still listed. */
  readonly removedAt: number | null
  /** When Swarm lost contact with the task's node, or 0 if the time is unknown. `null` if no loss was seen. */
  readonly nodeLostAt: number | null
  /** How long Swarm takes to notice a loss of that node. Left out: the time for the default heartbeat. */
  readonly noticeMs?: number | undefined
}

/** What a task did from its creation to its end. Each time is seen, bounded by other facts, or unknown. */
export type TaskLife = ObservedTask & {
  /** `null` if the task has not run. */
  readonly start: Bounds | null
  /** `null` if the task has not ended. */
  readonly ending: TaskEnding | null
  /** The last time at which the task's node is known to have answered, if the task was lost with it. */
  readonly lostAt: number | null
  /** The observed states, oldest first. `at`: `null` if the time is unknown. */
  readonly states: readonly { readonly state: TaskState; readonly at: number | null }[]
  readonly phases: readonly TaskPhase[]
  /** The end of the last phase. */
  readonly endsAt: number
  /** The last earlier task of the slot that has run, and that does not run beside this one. */
  readonly before: Task | null
  /** No other task of the slot has outlived this one. */
  readonly isLast: boolean
}

/** A period in which a task did the same thing. `to` is infinite while the period lasts. */
export type TaskPhase = Period & { readonly doing: Activity }
export type Period = { readonly from: number; readonly to: number }

/** `lost`: unknown, because the node does not report. `unknown`: nothing shows whether the task ran. */
type Activity = Exclude<TaskActivity, 'ended'> | 'lost'

/**
 * Decides the lives of all known tasks of a slot, oldest first. `gaps`: the periods without readings,
 * oldest first. `findSilence`: since when the node of a task has not confirmed that it is alive; `null` if it has.
 */
export function findLives(
  tasks: readonly ObservedTask[],
  surroundings: Surroundings,
  gaps: readonly Period[] = [],
  findSilence: (task: Task) => number | null = () => null,
): readonly TaskLife[] {
  const oldestFirst = tasks.toSorted((one, other) => one.task.createdAt - other.task.createdAt)
  const slot = oldestFirst.map(({ task }) => task)
  const lives = oldestFirst.map((observed, index) => findCachedLife(observed, toTaskInSlot(surroundings, slot, index)))
  const last = lives.reduce((one, other) => (other.endsAt >= (one?.endsAt ?? 0) ? other : one), lives[0])
  let before: Task | null = null
  return lives.map((life, index) => {
    const { start, ending, lostAt, states, endsAt } = life
    const { task, removedAt, nodeLostAt } = oldestFirst[index] as ObservedTask
    const silentAt = findSilence(task) ?? NEVER
    // A task never starts twice, so a sign of life after a gap closes it.
    const aliveAt = Math.min(lostAt ?? ending?.earliest ?? NEVER, endsAt, silentAt)
    const unknown = gaps.filter(({ to }) => aliveAt <= to + SLACK_MS)
    if (ending !== null && silentAt < endsAt) unknown.push({ from: silentAt, to: endsAt })
    const phases = unknown.reduce(markUnknown, life.phases)
    const result = {
      task,
      removedAt,
      nodeLostAt,
      start,
      ending,
      lostAt,
      states,
      endsAt,
      phases,
      before,
      isLast: life === last,
    }
    const isReplaced = endsAt !== NEVER || !isLive(task.desired)
    if (isReplaced && life.phases.some(({ doing }) => doing === 'running')) before = task
    return result
  })
}

/** The part of a life that depends neither on the gaps nor on the lives of other tasks. */
type OwnLife = Omit<TaskLife, keyof ObservedTask | 'before' | 'isLast'>

/**
 * Caches the lives of deleted tasks in a long list. A short list stores none, because a life takes as much memory as its
 * task. The lives near its ends are not final: newer tasks may still change, and older ones may be missing.
 */
function findCachedLife(observed: ObservedTask, inSlot: TaskInSlot): OwnLife {
  const { task, slot, index } = inSlot
  const isInner = index >= MIN_EARLIER_TASKS && index < slot.length - MIN_LATER_TASKS
  const isSettled = observed.removedAt !== null && slot.length >= MIN_CACHED_LIST && isInner
  const life = (isSettled ? SETTLED_LIVES.get(task.seen) : undefined) ?? findLife(observed, inSlot)
  if (isSettled) SETTLED_LIVES.set(task.seen, life)
  return life
}

const SETTLED_LIVES = new WeakMap<SeenState, OwnLife>()
const MIN_CACHED_LIST = 40
const MIN_EARLIER_TASKS = 3
const MIN_LATER_TASKS = 10

function findLife(observed: ObservedTask, inSlot: TaskInSlot): OwnLife {
  const { task, removedAt } = observed
  const ending = widenLateStop(inSlot, findEnding(inSlot, observed.noticeMs))
  const start = findStart(inSlot, ending)
  const lostAt = findLoss(observed, inSlot, ending)
  const lastAt = lostAt === null ? ending?.latest : findEndOfLoss(inSlot)
  const endsAt = Math.min(lastAt ?? NEVER, removedAt ?? NEVER)
  const steps: Step[] = [...listStartupSteps(inSlot)]
  if (start !== null) steps.push({ doing: 'unknown', at: start.earliest }, { doing: 'running', at: start.latest })
  const stoppedAt = start === null ? null : findStop(inSlot, ending)
  if (stoppedAt !== null) steps.push({ doing: 'stopping', at: Math.max(stoppedAt, start?.earliest ?? 0) })
  if (lostAt !== null) steps.push({ doing: 'lost', at: lostAt })
  else if (start !== null && ending !== null && ending.latest - ending.earliest > SLACK_MS)
    steps.push({ doing: 'unknown', at: Math.max(start.earliest, ending.earliest, task.seen.unseenSince) })
  const states = listSeenStates(task.seen).map(seen => {
    const { state } = seen
    const time = isTerminal(state) ? ending : state === 'running' ? start : dateState(inSlot, seen)
    const isKnown = time !== null && isExact(time) && !(isTerminal(state) && lostAt !== null)
    return { state, at: isKnown ? time.latest : null }
  })
  return { start, ending, lostAt, states, endsAt, phases: toPhases(steps, task.createdAt, endsAt) }
}

const NEVER = Number.POSITIVE_INFINITY

const isExact = ({ earliest, latest }: Bounds): boolean => latest - earliest <= SLACK_MS

/** The time from which a task did something else. */
type Step = { readonly doing: Activity; readonly at: number }

/** The steps before a task runs. If none was seen, the task waited until Swarm let it start. */
function listStartupSteps(inSlot: TaskInSlot): readonly Step[] {
  const { task } = inSlot
  const startup = listSeenStates(task.seen).filter(({ state }) => stateRank(state) < stateRank('running'))
  const steps = startup.map((seen): Step => {
    // A task stays Ready only while that is its desired state.
    const waits = decideActivity({ state: seen.state, desired: 'ready' }, false) === 'waiting'
    return { doing: waits ? 'waiting' : 'starting', at: dateState(inSlot, seen).latest }
  })
  const [first] = steps
  if (first !== undefined && startup[0]?.state !== 'starting') return [{ ...first, at: task.createdAt }, ...steps]
  const waiting = { doing: 'waiting', at: task.createdAt } as const
  return task.nodeId === ''
    ? [waiting]
    : [waiting, { doing: 'starting', at: findStartPermit(inSlot).earliest }, ...steps]
}

/** A later step takes precedence: it ends all earlier ones. */
function toPhases(steps: readonly Step[], createdAt: number, endsAt: number): readonly TaskPhase[] {
  const phases: TaskPhase[] = []
  let to = endsAt
  for (const { doing, at } of steps.toReversed()) {
    const from = Math.max(at, createdAt)
    if (from >= to) continue
    const [next] = phases
    if (next?.doing === doing) phases[0] = { ...next, from }
    else phases.unshift({ doing, from, to })
    to = from
  }
  return phases
}

/** When a task was lost with its node: before Swarm noticed it, but not before the task's last report. */
function findLoss(observed: ObservedTask, inSlot: TaskInSlot, ending: TaskEnding | null): number | null {
  const { task, nodeLostAt, noticeMs = DEFAULT_HEARTBEAT_TIMEOUT_MS } = observed
  const inferredAt = inferLossFromNode(inSlot) ?? (ending?.isLost ? ending.latest : null)
  if (nodeLostAt === null && inferredAt === null) return null
  const last = isTerminal(task.state) ? task.seen.earlier : task.seen
  const reportedAt = last === null ? task.createdAt : dateState(inSlot, last).latest
  const requestedAt = isLive(task.desired) ? null : findShutdownRequest(inSlot)
  const noticedAt = Math.min(nodeLostAt || NEVER, inferredAt ?? NEVER, requestedAt ?? NEVER)
  return noticedAt === NEVER ? reportedAt : Math.max(reportedAt, noticedAt - noticeMs)
}

/**
 * Takes the time of a loss from the replaced tasks that the node reported together with this one. Swarm does not
 * replace the task of a global service while its node is down, nor one whose successor is starting.
 */
function inferLossFromNode(inSlot: TaskInSlot): number | null {
  if (!mayHaveEndedWithEngine(inSlot.task)) return null
  const lost = listReportedLate(inSlot).filter(({ exitCode }) => exitCode === EXIT_UNKNOWN)
  return lost.length === 0 ? null : lost.reduce((first, { stateAt }) => Math.min(first, stateAt), NEVER)
}

/** Makes the time of a stop unknown if the node reported it with older ends. No successor dates a global task or a last one. */
function widenLateStop(inSlot: TaskInSlot, ending: TaskEnding | null): TaskEnding | null {
  const { task, service } = inSlot
  if (ending === null || !isExact(ending) || task.state !== 'shutdown') return ending
  if (service.mode.kind !== 'global' && findSuccessor(inSlot) !== null) return ending
  const isLate = listReportedLate(inSlot).some(({ state }) => isTerminal(state))
  return isLate ? { ...ending, earliest: task.createdAt } : ending
}

/** The tasks that the node reported together with the unwatched end of this one, although their states began earlier. */
function listReportedLate({ task, tasksByNode }: TaskInSlot): readonly Task[] {
  const { at, earlier } = task.seen
  if (earlier !== null) return []
  return (tasksByNode.get(task.nodeId) ?? []).filter(
    other =>
      Math.abs(other.seen.at - at) <= SLACK_MS &&
      other.stateAt > task.createdAt &&
      other.stateAt < task.stateAt - SLACK_MS,
  )
}

/** A lost task has its slot until another task takes it, or until the node is back. */
function findEndOfLoss(inSlot: TaskInSlot): number {
  const { task } = inSlot
  const isReported = isTerminal(task.state) && task.state !== 'orphaned'
  const reportedAt = isReported ? dateState(inSlot, task.seen).latest : NEVER
  const successor = isLive(task.desired) ? null : findSuccessor(inSlot)
  return Math.min(
    reportedAt,
    successor === null ? NEVER : Math.max(successor.createdAt, findShutdownRequest(inSlot) ?? 0),
  )
}

function markUnknown(phases: readonly TaskPhase[], gap: Period): readonly TaskPhase[] {
  if (gap.to <= (phases[0]?.from ?? NEVER) || gap.from >= (phases.at(-1)?.to ?? 0)) return phases
  return phases.flatMap((phase): readonly TaskPhase[] => {
    const [from, to] = [Math.max(phase.from, gap.from), Math.min(phase.to, gap.to)]
    if (from >= to || phase.doing === 'lost') return [phase]
    const parts = [{ ...phase, to: from }, { doing: 'unknown', from, to } as const, { ...phase, from: to }]
    return parts.filter(part => part.to > part.from)
  })
}

/** When a task was lost with its node; `null` if it was not. A node that is removed may have reported until then. */
export function findLossTime(observed: ObservedTask, service: Surroundings['service']): number | null {
  const { state, seen, lostWith } = observed.task
  if (observed.nodeLostAt === null && lostWith !== 'node') return null
  if (state === 'orphaned' && seen.shutdownRequestedAt === null) return null
  return findLives([observed], { service, tasksOfService: [], tasksByNode: new Map() })[0]?.lostAt ?? null
}

/** Whether the task is known to have run. */
export const hasRunningPhase = ({ phases }: TaskLife): boolean => phases.some(({ doing }) => doing === 'running')

export type Runtime = { readonly ms: number; readonly precision: 'exact' | 'at most' | 'at least' }

/** How long a task ran. `null` if it has not ended, never ran, or if nothing is known. */
export function measureRuntime({ start, ending, lostAt }: TaskLife): Runtime | null {
  if (start === null || ending === null) return null
  if (lostAt !== null) return lostAt > start.latest ? { ms: lostAt - start.latest, precision: 'at least' } : null
  const ms = Math.max(0, ending.latest - start.earliest)
  const doubtMs = ms - (ending.earliest - start.latest)
  return { ms, precision: doubtMs <= Math.max(SLACK_MS, ms / 100) ? 'exact' : 'at most' }
}

/** The runtime of a task whose start and end were both seen. It needs no other facts. */
export function measureSeenRuntime(task: Task): number | null {
  const { earlier, shutdownRequestedAt, at } = task.seen
  const isSeen = earlier?.state === 'running' && !earlier.isDatedAgain && shutdownRequestedAt === null
  const isOwnEnd = task.state !== 'rejected' && task.state !== 'orphaned' && task.lostWith !== 'node'
  // Both times are by the same clock.
  return isSeen && isOwnEnd ? Math.max(0, at - earlier.at) : null
}

/**
 * How long the container of a running task took to start, with its health check, and without the wait for a node or an
 * image. `null` if swarmtop has not watched the start. For a start between two readings, `leastMs` is 0.
 */
export function measureSeenStart({ seen }: Task): { readonly leastMs: number; readonly mostMs: number } | null {
  const { state, at, storedAt, unseenSince, isDatedAgain, earlier } = seen
  if (state !== 'running' || earlier === null || isDatedAgain) return null
  if (earlier.state === 'starting') {
    // Both times are by the node's clock.
    const ms = Math.max(0, at - earlier.at)
    return { leastMs: ms, mostMs: ms }
  }
  const mostMs = Math.max(0, storedAt - unseenSince)
  return mostMs <= MAX_UNSEEN_MS ? { leastMs: 0, mostMs } : null
}

/** A longer time between two readings may hide a slow start. */
const MAX_UNSEEN_MS = 5_000
