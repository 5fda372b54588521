/* Decides when the tasks of a slot started, stopped and ended. readme.md in this folder explains the rules with time lines. */

import { EXIT_UNKNOWN } from '../../basics/exit-codes.ts'
import type { Groups } from '../../basics/sorted-lists.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import { DEFAULT_HEARTBEAT_TIMEOUT_MS } from '../rules/heartbeat.ts'
import { isTerminal, stateRank } from '../rules/task-states.ts'
import { listSeenStates, type SeenState } from '../snapshot/seen-state.ts'
import type { Service } from '../snapshot/service.ts'
import { longestHealthCheckMs } from '../snapshot/service-settings.ts'
import type { Task } from '../snapshot/task.ts'
import {
  type Bounds,
  dateSeenState,
  exactly,
  findDatedTogetherInService,
  findDatedTogetherOnNode,
  findEndedTogether,
  findNodeClock,
  hasSurvivor,
  MAX_REPORT_DELAY_MS,
  type NodeClock,
  SLACK_MS,
} from './node-times.ts'
import {
  hasEndedByItself,
  hasFailedToStart,
  hasLostContainer,
  mayHaveBeenStopped,
  mayHaveEndedWithEngine,
} from './outcome.ts'

/** The facts outside of a slot that say something about its tasks. */
export type Surroundings = {
  readonly service: Pick<Service, 'createdAt' | 'settings' | 'mode'>
  readonly tasksOfService: readonly Task[]
  readonly tasksByNode: Groups<Task>
  /** The swarm's limit for the tasks of a slot. It affects only the earliest time of an end. Left out: no limit. */
  readonly historyLimit?: number
}

/** A task in its slot. `slot`: all known tasks of the slot, oldest first. */
export type TaskInSlot = Surroundings & { readonly task: Task; readonly slot: readonly Task[]; readonly index: number }

/** Lists the fields, because spreading them is several times slower. */
export const toTaskInSlot = (
  { service, tasksOfService, tasksByNode, historyLimit = NO_LIMIT }: Surroundings,
  slot: readonly Task[],
  index: number,
): TaskInSlot => ({
  service,
  tasksOfService,
  tasksByNode,
  historyLimit,
  slot,
  index,
  task: slot[index] as Task,
})

/** `isLost`: the task ended while its node did not report, so the time is that at which Swarm gave the task up. */
export type TaskEnding = Bounds & { readonly isLost: boolean }

/** When a task ended; `null` if it has not. `noticeMs`, as in `ObservedTask`, affects only the earliest time. */
export function findEnding(inSlot: TaskInSlot, noticeMs = DEFAULT_HEARTBEAT_TIMEOUT_MS): TaskEnding | null {
  const { task } = inSlot
  if (!isTerminal(task.state)) return null
  const requestedAt = findShutdownRequest(inSlot)
  // The managers keep the time of the last report.
  if (task.state === 'orphaned') return { ...exactly(requestedAt ?? task.seen.storedAt), isLost: true }
  const reported = dateState(inSlot, task.seen)
  const late = requestedAt === null ? null : boundLateReport(inSlot, reported, requestedAt, noticeMs)
  return late ?? { earliest: findLastSignOfLife(inSlot, reported), latest: reported.latest, isLost: false }
}

/**
 * A node reports an end late when it returns, and dates it again when it finds the container gone. Returns `null` if the
 * reported time is possible.
 */
function boundLateReport(
  inSlot: TaskInSlot,
  reported: Bounds,
  requestedAt: number,
  noticeMs: number,
): TaskEnding | null {
  const { task, service } = inSlot
  const successor = findSuccessor(inSlot)
  const isRestarted = isSameProgram(task, successor)
  const wasRequestSeen = task.seen.shutdownRequestedAt !== null
  // The next task of a global service may be from the return of the node, long after the end of this one.
  const isRequestKnown = wasRequestSeen || !isRestarted || service.mode.kind !== 'global'
  if (!hasEndedByItself(task)) {
    const deadline = requestedAt + task.template.stopGraceMs + STOP_OVERHEAD_MS
    const { earlier, storedAt } = task.seen
    // Swarm stops a task only after its shutdown request, so the clock of the node is behind.
    const isEarly = reported.latest < requestedAt - SLACK_MS && storedAt >= requestedAt && storedAt <= deadline
    if (isEarly && isRequestKnown) return { earliest: storedAt, latest: storedAt, isLost: false }
    if (earlier !== null || reported.latest <= deadline) return null
    // The task was stopped in time, or it was lost with an engine that stopped in order.
    const lostAt = Math.min(requestedAt, successor?.createdAt ?? requestedAt) - noticeMs
    return { earliest: isRequestKnown ? lostAt : task.createdAt, latest: deadline, isLost: false }
  }
  if (reported.earliest <= requestedAt + SLACK_MS) {
    // With a wrong clock, the restart is the better evidence.
    const includesRestart = reported.earliest < reported.latest && reported.latest >= requestedAt - SLACK_MS
    return includesRestart && isRestarted ? { earliest: requestedAt, latest: requestedAt, isLost: false } : null
  }
  const isLost = task.state !== 'rejected' && (wasRequestSeen || (task.exitCode === EXIT_UNKNOWN && isRequestKnown))
  if (isLost) return { earliest: requestedAt, latest: requestedAt, isLost }
  // The end was dated again. A restart shows when it was; an update or a later restart only shows that it was before.
  if (!isRestarted || mayHaveOutlastedSuccessor(inSlot, reported.earliest))
    return { earliest: task.createdAt, latest: requestedAt, isLost }
  return { earliest: requestedAt - (mayHaveEndedWithEngine(task) ? USUAL_REBOOT_MS : 0), latest: requestedAt, isLost }
}

/**
 * Whether Swarm may have deleted the successor of a task that was reported late. When Swarm creates a task in a full
 * history, it deletes the ended task with the oldest report.
 * Source: moby/swarmkit manager/orchestrator/taskreaper/task_reaper.go (tick)
 */
export function mayHaveOutlastedSuccessor(inSlot: TaskInSlot, reportedAt: number): boolean {
  const { slot, index, service, historyLimit = NO_LIMIT } = inSlot
  const { maxAttempts } = service.settings.restart
  const limit = maxAttempts > 0 ? maxAttempts + 1 : historyLimit
  return limit >= 0 && slot.length >= limit && (index === 0 || slot.some(({ createdAt }) => createdAt > reportedAt))
}

/**
 * Whether `later` was created too late to be the successor of the task. Swarm changes a task when it creates its successor.
 * Only the managers' times count, because a node's clock can be wrong.
 */
export const isTooLateForSuccessor = (task: Task, later: Task): boolean =>
  task.desired !== 'running' && later.createdAt - task.updatedAt > SLACK_MS

/** The time of an unwatched end may be that of an engine's start. Swarm keeps no trace of how long the engine was off. */
function findLastSignOfLife(inSlot: TaskInSlot, reported: Bounds): number {
  const { task, service } = inSlot
  if (task.seen.earlier !== null) return reported.earliest
  const successor = findSuccessor(inSlot)
  const gapMs = (successor?.createdAt ?? Number.POSITIVE_INFINITY) - reported.latest
  const isFollowed = gapMs <= SLACK_MS
  const isPerNode = service.mode.kind === 'global'
  const hasRestarted = mayHaveEndedWithEngine(task)
    ? hasLostContainer(task) || isPerNode || !isFollowed || isDatedTogether(inSlot)
    : isPerNode && task.state === 'shutdown' && isFollowed && !isStoppedFor(inSlot, successor)
  if (hasRestarted) return reported.earliest - USUAL_REBOOT_MS
  return !isFollowed && isDatedTogether(inSlot) ? task.createdAt : reported.earliest
}

/**
 * Whether the data proves that the engine stopped: the container of a running task was gone, other tasks ended in the
 * same instant and none survived, or the next task of a global service had no restart delay, because Swarm created it for a
 * node that returned. For a task that ended as if it was stopped, the answer is only probable.
 */
export function hasEndedWithEngine(inSlot: TaskInSlot): boolean {
  const { task, service, tasksByNode } = inSlot
  if (!mayHaveEndedWithEngine(task)) return mayHaveBeenStopped(task) && wasProbablyStoppedByEngine(inSlot)
  if (hasLostContainer(task) && hasCertainlyRun(task)) return true
  const onNode = tasksByNode.get(task.nodeId) ?? NO_TASKS
  if (isDatedTogether(inSlot) || findEndedTogether(onNode).has(task.id)) return !hasSurvivor(task, onNode)
  const next = findSuccessor(inSlot)
  if (service.mode.kind !== 'global' || next?.desired !== 'running' || !isSameProgram(task, next)) return false
  return next.updatedAt - next.createdAt < task.template.restartDelayMs
}

/** A task that Swarm had replaced before its report has ended earlier, and the start of the engine has dated it again. */
function wasProbablyStoppedByEngine(inSlot: TaskInSlot): boolean {
  const { task, tasksByNode } = inSlot
  const onNode = tasksByNode.get(task.nodeId) ?? NO_TASKS
  if (!findEndedTogether(onNode).has(task.id) || hasSurvivor(task, onNode)) return false
  const reportedAt = dateState(inSlot, task.seen).earliest
  return (findShutdownRequest(inSlot) ?? reportedAt) >= reportedAt - SLACK_MS
}

/** Whether a task ended as in an update: on its own, and before the start of a task with another spec. */
function isStoppedFor(inSlot: TaskInSlot, successor: Task | null): boolean {
  const { task } = inSlot
  if (successor === null || isSameProgram(task, successor) || isDatedTogether(inSlot)) return false
  const started = listSeenStates(successor.seen).find(({ state }) => stateRank(state) >= stateRank('starting'))
  const isTooEarly = started !== undefined && successor.containerId !== '' && started.at < task.seen.at
  return startsFirst(inSlot) || !isTooEarly
}

/** When Swarm told a task to stop, or replaced it; `null` if it has not, or if that is unknown. */
export function findShutdownRequest(inSlot: TaskInSlot): number | null {
  const requestedAt = inSlot.task.seen.shutdownRequestedAt
  const successor = findSuccessor(inSlot)
  if (successor === null) return requestedAt
  if (!isOverlap(inSlot, successor)) return Math.min(successor.createdAt, requestedAt ?? successor.createdAt)
  if (requestedAt !== null) return requestedAt
  const running = findRunning(successor)
  return running === null || running.isDatedAgain
    ? successor.createdAt + usualStartMs(successor)
    : dateSeenState(successor, running, findClockOf(successor, inSlot)).latest
}

/** Since when a stopping task has been stopping, at the latest. */
export const findStopBegin = ({ seen, stateAt }: Task): number => seen.shutdownRequestedAt ?? stateAt

/** When a task began to stop. `null` if it was not stopped, or if its end is too late for the time that its slot suggests. */
export function findStop(inSlot: TaskInSlot, ending: TaskEnding | null): number | null {
  const { state, seen, template } = inSlot.task
  if (seen.shutdownRequestedAt === null && state !== 'shutdown') return null
  const at = findShutdownRequest(inSlot)
  const isPlausible = at !== null && ending !== null && ending.latest - at <= template.stopGraceMs + STOP_OVERHEAD_MS
  return seen.shutdownRequestedAt !== null || isPlausible ? at : null
}

/** The task that took over the slot. In a start-first update, new tasks that never run take over nothing. */
export function findSuccessor(inSlot: TaskInSlot): Task | null {
  const { task, slot } = inSlot
  if (!startsFirst(inSlot)) return findLater(inSlot, ({ createdAt }) => createdAt > task.createdAt)
  return (
    findReplacement(inSlot) ??
    findLater(inSlot, (later, index) => !isOverlap(inSlot, later) || hasWorked(later, slot[index + 1]))
  )
}

function findLater({ slot, index }: TaskInSlot, matches: (task: Task, index: number) => boolean): Task | null {
  for (let next = index + 1; next < slot.length; next++)
    if (matches(slot[next] as Task, next)) return slot[next] as Task
  return null
}

/** The task that was created because this one ended. A slot can have an old and a new version that are both restarted. */
function findReplacement(inSlot: TaskInSlot): Task | null {
  const { task, slot, index } = inSlot
  if (!isTerminal(task.state) || (isSameProgram(task, slot[index + 1] ?? null) && mayBeDatedByEngineStart(inSlot)))
    return null
  const endedAt = dateState(inSlot, task.seen).latest
  const isStopped = !hasEndedByItself(task)
  const since = endedAt - (isStopped ? task.template.stopGraceMs + STOP_OVERHEAD_MS : SLACK_MS)
  const isTooLate = ({ createdAt }: Task) => createdAt > endedAt + SLACK_MS
  const found = findLater(
    inSlot,
    later => isTooLate(later) || (later.createdAt >= since && (!isStopped || isSameProgram(task, later))),
  )
  return found === null || isTooLate(found) || isDatedTogether(inSlot) ? null : found
}

/** An engine that starts reports its dead tasks, and dates the tasks again that had ended before. */
function mayBeDatedByEngineStart({ task, slot }: TaskInSlot): boolean {
  const { at, earlier } = task.seen
  const isReportedWith = (other: Task) => other.nodeId === task.nodeId && Math.abs(other.seen.at - at) <= SLACK_MS
  return (earlier === null ? slot : [task]).some(other => mayHaveEndedWithEngine(other) && isReportedWith(other))
}

/** A task that Swarm has stopped does not show whether it ran, except by its age. */
function hasWorked(task: Task, next: Task | undefined): boolean {
  const ageMs = Math.min(next?.createdAt ?? task.seen.at, task.seen.at) - task.createdAt
  const hasLasted = task.state === 'shutdown' && ageMs > usualStartMs(task) + task.template.restartDelayMs
  return hasCertainlyRun(task) || (hasLasted && mayHaveRun(task))
}

const startsFirst = ({ service: { settings } }: TaskInSlot): boolean =>
  settings.updateConfig.order === 'start-first' || settings.rollbackConfig.order === 'start-first'

/** Whether Swarm starts the later task before it stops this one. */
function isOverlap(inSlot: TaskInSlot, later: Task): boolean {
  const { task } = inSlot
  if (!startsFirst(inSlot)) return false
  if (!isSameProgram(task, later) || task.template.placement !== later.template.placement) return true
  if (task.state === 'running') return task.seen.shutdownRequestedAt === null
  // The specs do not show an update of ports, but the task then stops just after the later one has started.
  const running = findRunning(later)
  const stopMs = running === null || running.isDatedAgain ? -1 : task.seen.at - running.at
  return task.state === 'shutdown' && stopMs >= 0 && stopMs <= task.template.stopGraceMs + STOP_OVERHEAD_MS
}

/** Unlike `isSameVersion`, this ignores the placement, because a restarted task gets the service's present placement. */
const isSameProgram = (one: Task, other: Task | null): boolean =>
  one.template.version === other?.template.version && one.jobIteration === other.jobIteration

/** When a task began to run; `null` if it never did. `ending`: its own. */
export function findStart(inSlot: TaskInSlot, ending: TaskEnding | null): Bounds | null {
  const { task } = inSlot
  const running = findRunning(task)
  if (running !== null) {
    const reported = dateState(inSlot, running)
    const isStart = !running.isDatedAgain && !(running.earlier === null && isDatedTogether(inSlot))
    if (isStart && reported.latest - reported.earliest <= SLACK_MS) return exactly(reported.latest)
    const { earliest, latest } = boundStart(inSlot, running)
    const from = Math.min(Math.max(earliest, isStart ? reported.earliest : 0), reported.latest)
    return { earliest: from, latest: Math.min(Math.max(from + usualStartMs(task), latest), reported.latest) }
  }
  if (ending === null || !mayHaveRun(task)) return null
  const { earliest, latest } = boundStart(inSlot, task.seen)
  if (hasCertainlyRun(task)) {
    const lastMoment = Math.max(earliest, ending.latest - SHORTEST_RUN_MS)
    return { earliest: Math.min(earliest, ending.latest), latest: Math.min(latest, lastMoment, ending.latest) }
  }
  const stoppedAt = task.state === 'complete' ? ending.latest : (findShutdownRequest(inSlot) ?? ending.latest)
  return stoppedAt <= earliest + SLACK_MS ? null : { earliest, latest: Math.min(latest, ending.latest) }
}

/** Bounds a start that was not seen. `seen`: the first state that was seen after it. */
function boundStart(inSlot: TaskInSlot, seen: SeenState): Bounds {
  const permit = findStartPermit(inSlot)
  const lastSeenAt = Math.min(seen.unseenSince, seen.storedAt)
  return {
    earliest: Math.max(permit.earliest, lastSeenAt),
    latest: Math.max(permit.latest, lastSeenAt) + usualStartMs(inSlot.task),
  }
}

/** When Swarm let a task start: after the restart delay, after the old task had stopped, and when its node was back. */
export function findStartPermit(inSlot: TaskInSlot): Bounds {
  const { task, slot, index, service } = inSlot
  const { createdAt } = task
  const before = slot[index - 1]
  if (before === undefined) {
    // Swarm may have deleted the task that this one replaced.
    const isFirst = createdAt - service.createdAt <= SLACK_MS
    return { earliest: createdAt, latest: createdAt + (isFirst ? 0 : task.template.restartDelayMs) }
  }
  const old = toTaskInSlot(inSlot, slot, index - 1)
  const afterDelay = createdAt + before.template.restartDelayMs
  // An update starts the task at once. After a crash or a drain during that update, the task looks the same, but waits.
  if (isOverlap(old, task)) return { earliest: createdAt, latest: afterDelay }
  const ending = findEnding(old)
  const isRestart = isSameProgram(before, task) && (ending?.latest ?? createdAt) >= createdAt - MAX_REPORT_DELAY_MS
  if (ending === null) return { earliest: createdAt, latest: afterDelay }
  const isSameNode = before.nodeId === task.nodeId
  if (ending.isLost) {
    const permittedAt = isRestart ? afterDelay : createdAt
    if (!isSameNode || before.state !== 'failed') return exactly(permittedAt)
    // The old task was reported when the node returned, unless it has been dated again since.
    const { earliest, latest } = dateState(old, before.seen)
    const isReturn = earliest < (findShutdownRequest(inSlot) ?? Number.POSITIVE_INFINITY) - SLACK_MS
    return isReturn
      ? { earliest: Math.max(permittedAt, earliest), latest: Math.max(permittedAt, latest) }
      : { earliest: permittedAt, latest: Number.POSITIVE_INFINITY }
  }
  // A task that stays on a node which its predecessor had to leave has waited until the node was usable again.
  const hadToLeave = isSameNode && isRestart && service.mode.kind !== 'global' && wasTakenFromNode(before)
  const waitMs = hadToLeave ? Number.POSITIVE_INFINITY : 0
  if (!hasEndedByItself(before)) {
    const stoppedAt = (at: number) => Math.min(Math.max(at, createdAt), createdAt + MAX_STOP_WAIT_MS)
    const latest = Math.max(stoppedAt(ending.latest), isRestart ? afterDelay : 0)
    return { earliest: isRestart ? createdAt : stoppedAt(ending.earliest), latest: latest + waitMs }
  }
  // The task for a node that is back is no restart.
  const mayBeBack = mayHaveEndedWithEngine(before) || ending.latest < createdAt - SLACK_MS
  const isCertain = isRestart && !(service.mode.kind === 'global' && mayBeBack)
  return { earliest: isCertain ? afterDelay : createdAt, latest: (isRestart ? afterDelay : createdAt) + waitMs }
}

const wasTakenFromNode = (task: Task): boolean =>
  task.state === 'shutdown' ? task.containerId !== '' : task.state === 'rejected' && !hasFailedToStart(task)

/** A task with a health check runs when its first check has passed. One that never passes can end as Complete. */
function usualStartMs({ template: { healthCheck }, state }: Task): number {
  if (healthCheck === null) return USUAL_START_MS
  return USUAL_START_MS + (state === 'complete' ? longestHealthCheckMs(healthCheck) : healthCheck.intervalMs || 30_000)
}

export const findRunning = ({ seen }: Task): SeenState | null =>
  seen.state === 'running' ? seen : (listSeenStates(seen).find(({ state }) => state === 'running') ?? null)

/** A failed task keeps the message of its last state. */
export const mayHaveRun = (task: Task): boolean =>
  task.containerId !== '' && !hasFailedToStart(task) && task.message !== 'starting'

export function hasCertainlyRun(task: Task): boolean {
  if (findRunning(task) !== null) return true
  if (stateRank(task.state) < stateRank('running') || !mayHaveRun(task)) return false
  return task.state === 'complete' ? task.template.healthCheck === null : task.message === 'started'
}

/** The time of a state by the leader's clock. */
export const dateState = (inSlot: TaskInSlot, seen: SeenState): Bounds =>
  dateSeenState(inSlot.task, seen, findClockOf(inSlot.task, inSlot))

const findClockOf = ({ nodeId }: Task, { tasksByNode }: Surroundings): NodeClock | null =>
  findNodeClock(tasksByNode.get(nodeId) ?? NO_TASKS)

const isDatedTogether = ({ task, tasksByNode, tasksOfService }: TaskInSlot): boolean =>
  findDatedTogetherOnNode(tasksByNode.get(task.nodeId) ?? NO_TASKS).has(task.id) ||
  findDatedTogetherInService(tasksOfService).has(task.id)

const NO_LIMIT = -1
const NO_TASKS: readonly Task[] = []

/**
 * After this time Swarm stops waiting for the old task, and starts the new one.
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (defaultOldTaskTimeout)
 */
export const MAX_STOP_WAIT_MS = MINUTE_MS
/** Before and after the grace period: the node leaves the load balancers, and kills the container. */
const STOP_OVERHEAD_MS = 6_000

/*
 * Swarm keeps nothing about the following times. They limit unknown time, so that a task of many days is not unknown for
 * all of them. The manual states them.
 */
const USUAL_START_MS = 15_000
const USUAL_REBOOT_MS = 5 * MINUTE_MS
const SHORTEST_RUN_MS = 3_000
