import { assertNever } from '../../basics/assert-never.ts'
import { isLive, isTerminal, isUnassigned, type TaskState } from '../rules/task-states.ts'
import type { Task } from '../snapshot/task.ts'
import type { ClusterService, Slot, StartupState } from './cluster.ts'

/** A task with the history that swarmtop observed. The API reports only the time of a task's last change. */
export type ObservedTask = {
  readonly task: Task
  /** The observed states before the current one, oldest first. */
  readonly earlierStates: readonly TaskStateChange[]
  /**
   * When Swarm no longer listed the task, by the swarm's clock in milliseconds since 1970. `null` if it is still
   * listed.
   */
  readonly removedAt: number | null
  /**
   * When Swarm lost contact with the task's node, or 0 if the time is unknown. From then on the real state of the task
   * is unknown, whatever state Swarm shows. `null` if the node was not lost.
   */
  readonly nodeLostAt: number | null
}

/** `at`: when the task entered the state. */
export type TaskStateChange = { readonly state: TaskState; readonly at: number }

/** Wraps a task without observed history. */
export const toObservedTask = (task: Task): ObservedTask => ({
  task,
  earlierStates: [],
  removedAt: null,
  nodeLostAt: null,
})

/** A period in which a task did the same thing. Milliseconds since 1970; `to` is infinite while the period lasts. */
export type TaskPhase = { readonly doing: Activity; readonly from: number; readonly to: number }

/** `waiting`: for a node, for the restart delay or for the old task to stop. `lost`: on a node that does not report to Swarm. */
type Activity = 'waiting' | 'starting' | 'running' | 'lost'

/**
 * Finds the phases of a task from its creation to its end. Unobserved phases are derived from the observed ones: a
 * running task must have started, and a failed one must have run. `next`: the task that followed it in its slot.
 */
export function findTaskPhases(observed: ObservedTask, next: Task | null): readonly TaskPhase[] {
  const endsAt = findTaskEnd(observed, next)
  const knownUntil = Math.min(endsAt, findLastKnownTime(observed, next))
  const phases = findKnownPhases(observed, knownUntil, next)
  return knownUntil < endsAt ? [...phases, { doing: 'lost', from: knownUntil, to: endsAt }] : phases
}

function findKnownPhases(
  { task, earlierStates }: ObservedTask,
  endsAt: number,
  next: Task | null,
): readonly TaskPhase[] {
  const changes = isTerminal(task.state) ? earlierStates : [...earlierStates, { state: task.state, at: task.stateAt }]
  const [first] = changes
  if (first === undefined)
    return [{ doing: task.state === 'rejected' ? 'starting' : 'running', from: task.createdAt, to: endsAt }]
  const activities = changes.map(({ state, at }, index) => ({
    doing: index === changes.length - 1 && isWaiting(task) ? ('waiting' as const) : activityDuring(state),
    at,
  }))
  const creation = {
    doing: first.state === 'running' ? guessBeforeRunning(task, first.at, next) : (activities[0]?.doing ?? 'starting'),
    at: task.createdAt,
  }
  const all = [creation, ...activities]
  return all
    .map(({ doing, at }, index) => ({
      doing,
      from: Math.min(at, endsAt),
      to: Math.min(all[index + 1]?.at ?? endsAt, endsAt),
    }))
    .filter(({ from, to }) => to > from)
    .reduce(joinEqualPhases, [])
}

function joinEqualPhases(phases: readonly TaskPhase[], next: TaskPhase): readonly TaskPhase[] {
  const last = phases.at(-1)
  return last?.doing === next.doing ? phases.with(-1, { ...last, to: next.to }) : [...phases, next]
}

/** A node dates its running tasks again when it reconnects, so a much later time is no sign of a slow start. */
const guessBeforeRunning = (task: Task, runningAt: number, next: Task | null): Activity =>
  runningAt - task.createdAt > MAX_UNOBSERVED_START_MS || isDatedByStop(task, runningAt, next) ? 'running' : 'starting'

const MAX_UNOBSERVED_START_MS = 5 * 60_000

/** A node also dates a running task again when it begins to stop it. `runningAt` is then the end of its run. */
function isDatedByStop(task: Task, runningAt: number, next: Task | null): boolean {
  if (isLive(task.desired) || hasEndedByItself(task)) return false
  return runningAt >= (next === null ? task.stateAt - USUAL_STOP_MS : next.createdAt - CLOCK_SKEW_MS)
}

/** The default grace period of 10 s, and the time to kill the container. */
const USUAL_STOP_MS = 12_000
const CLOCK_SKEW_MS = 1000

function activityDuring(state: TaskState): Activity {
  switch (state) {
    case 'new':
    case 'allocated':
    case 'pending':
    case 'ready':
      return 'waiting'
    case 'assigned':
    case 'accepted':
    case 'preparing':
    case 'starting':
      return 'starting'
    case 'running':
    case 'complete':
    case 'shutdown':
    case 'failed':
    case 'rejected':
    case 'remove':
    case 'orphaned':
      return 'running'
    default:
      return assertNever(state)
  }
}

/**
 * The time until which the states of a task are known: infinite unless its node was lost. Swarm marks a node as down
 * after three missed heartbeats, 5 s apart, and replaces its tasks at once.
 * Source: moby/swarmkit manager/dispatcher/dispatcher.go (DefaultHeartBeatPeriod, defaultGracePeriodMultiplier).
 */
function findLastKnownTime({ task, earlierStates, nodeLostAt }: ObservedTask, next: Task | null): number {
  if (nodeLostAt === null) return Number.POSITIVE_INFINITY
  const reportedAt = isTerminal(task.state) ? (earlierStates.at(-1)?.at ?? task.createdAt) : task.stateAt
  const replacedAt = next === null || isLive(task.desired) ? Number.POSITIVE_INFINITY : next.createdAt
  const noticedAt = Math.min(nodeLostAt === 0 ? replacedAt : nodeLostAt, replacedAt)
  return noticedAt === Number.POSITIVE_INFINITY ? reportedAt : Math.max(reportedAt, noticedAt - MISSED_HEARTBEATS_MS)
}

const MISSED_HEARTBEATS_MS = 15_000

/**
 * Finds when a task ended; infinite while it has not. A task on a lost node stays `running` in Swarm although another
 * task has taken its slot, so it ends when the next task was created. So does a task whose end was reported only after
 * its node had returned.
 */
export function findTaskEnd({ task, removedAt, nodeLostAt }: ObservedTask, next: Task | null): number {
  if (isTerminal(task.state))
    return nodeLostAt === null || next === null ? task.stateAt : Math.min(task.stateAt, next.createdAt)
  const isOngoing = isLive(task.desired) || next === null
  return Math.min(removedAt ?? Number.POSITIVE_INFINITY, isOngoing ? Number.POSITIVE_INFINITY : next.createdAt)
}

/**
 * Measures how long a task ran before it ended. `at most`: measured from its creation, because its start was not
 * observed. `at least`: measured until its node was lost. `null` if the task has not ended or never ran.
 */
export function measureRuntime(
  observed: ObservedTask,
): { readonly ms: number; readonly precision: RuntimePrecision } | null {
  const { task, earlierStates, nodeLostAt } = observed
  if (!isTerminal(task.state) || task.state === 'rejected') return null
  const running = earlierStates.find(({ state }) => state === 'running')
  const isFirstSeen = running !== undefined && running === earlierStates[0] && task.state === 'shutdown'
  const start =
    isFirstSeen && nodeLostAt === null && guessBeforeRunning(task, running.at, null) === 'running' ? undefined : running
  if (nodeLostAt !== null) {
    return start === undefined ? null : { ms: findLastKnownTime(observed, null) - start.at, precision: 'at least' }
  }
  const ms = Math.max(0, task.stateAt - (start?.at ?? task.createdAt))
  return { ms, precision: start === undefined ? 'at most' : 'exact' }
}

type RuntimePrecision = 'exact' | 'at most' | 'at least'

/** Whether the task ended with an error. An orphaned task had none: it was lost with its node. */
export const hasFailed = ({ state }: Pick<Task, 'state'>): boolean => state === 'failed' || state === 'rejected'

/** Whether the task ended without being stopped by Swarm. */
export const hasEndedByItself = (task: Pick<Task, 'state'>): boolean => hasFailed(task) || task.state === 'complete'

/** Whether the task failed or was lost. */
export const hasFailedOrWasLost = <T extends Pick<Task, 'state'>>(
  task: T,
): task is T & { readonly state: 'failed' | 'rejected' | 'orphaned' } => hasFailed(task) || task.state === 'orphaned'

/** Whether the task waits for a node or, after a failure, for the restart delay. */
export const isWaiting = ({ state, desired }: Task): boolean =>
  isUnassigned(state) || (state === 'ready' && desired === 'ready')

/**
 * Finds the task that best shows the state of a slot. If the tasks of the slot keep failing, this is the last failed
 * task and not the new one that waits for the restart delay.
 */
export function findMostRelevantTask(slot: Slot): Task | null {
  const { downReason, tasks } = slot
  const failed = downReason?.kind === 'failing' ? tasks.find(hasEndedByItself) : null
  return failed ?? findCurrentTask(slot) ?? tasks[0] ?? null
}

/** The live task of a slot. In a start-first update, this is the old task while it still runs. */
export const findCurrentTask = ({ isRunning, liveTask, tasks }: Slot): Task | null =>
  (isRunning ? tasks.find(({ state, desired }) => state === 'running' && isLive(desired)) : null) ?? liveTask

/** Rates how urgently a slot needs attention: 0 if it is fine, 1 if it is only starting. */
export function rateSlotUrgency({ downReason }: Slot): number {
  if (downReason === null) return 0
  switch (downReason.kind) {
    case 'failing':
      return downReason.times > 1 ? 6 : 4
    case 'on-down-node':
      return 5
    case 'pending':
      return downReason.error === '' ? 1 : 5
    case 'ended':
      return downReason.state === 'shutdown' ? 2 : 4
    case 'no-task':
      return 3
    case 'under-way':
      return SHORT_STATES.has(downReason.state) ? 2 : 1
    case 'waiting-to-start':
      return 1
    default:
      return assertNever(downReason)
  }
}

/** Tasks leave these states within a second, so a task that is seen in one of them is probably stuck. */
const SHORT_STATES: ReadonlySet<StartupState> = new Set(['new', 'allocated', 'assigned', 'accepted'])

/** The slot that needs attention most; `null` if all slots are fine. */
export function findWorstSlot({ slots }: ClusterService): Slot | null {
  let worst: Slot | null = null
  for (const slot of slots) if (rateSlotUrgency(slot) > (worst === null ? 0 : rateSlotUrgency(worst))) worst = slot
  return worst
}
