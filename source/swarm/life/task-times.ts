/* Decides when the tasks of a slot started, stopped and ended. readme.md in this folder explains the rules with time lines. */

import { EXIT_UNKNOWN } from '../../basics/exit-codes.ts'
import type { Groups } from '../../basics/sorted-lists.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import { isTerminal, stateRank } from '../rules/task-states.ts'
import type { Service } from '../snapshot/service.ts'
import { longestHealthCheckMs } from '../snapshot/service-settings.ts'
import { listSightings, type Sighting } from '../snapshot/sighting.ts'
import type { Task } from '../snapshot/task.ts'
import {
  type Bounds,
  dateSighting,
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
export type PlacedTask = Surroundings & { readonly task: Task; readonly slot: readonly Task[]; readonly index: number }

/** Lists the fields, because spreading them is several times slower. */
export const placeTask = (
  { service, tasksOfService, tasksByNode, historyLimit = NO_LIMIT }: Surroundings,
  slot: readonly Task[],
  index: number,
): PlacedTask => ({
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

/** When a task ended; `null` if it has not. */
export function findEnding(placed: PlacedTask): TaskEnding | null {
  const { task } = placed
  if (!isTerminal(task.state)) return null
  const releasedAt = findRelease(placed)
  // The managers keep the time of the last report.
  if (task.state === 'orphaned') return { ...exactly(releasedAt ?? task.sighting.storedAt), isLost: true }
  const reported = dateState(placed, task.sighting)
  const late = releasedAt === null ? null : boundLateReport(placed, reported, releasedAt)
  return late ?? { earliest: findLastSignOfLife(placed, reported), latest: reported.latest, isLost: false }
}

/**
 * A node reports an end late when it returns, and dates it again when it finds the container gone. Returns `null` if the
 * reported time is possible.
 */
function boundLateReport(placed: PlacedTask, reported: Bounds, releasedAt: number): TaskEnding | null {
  const { task, service } = placed
  const successor = findSuccessor(placed)
  const isRestarted = isSameProgram(task, successor)
  const wasSeenReleased = task.sighting.releasedAt !== null
  // The next task of a global service may be from the return of the node, long after the end of this one.
  const isReleaseKnown = wasSeenReleased || !isRestarted || service.mode.kind !== 'global'
  if (!hasEndedByItself(task)) {
    const deadline = releasedAt + task.template.stopGraceMs + STOP_OVERHEAD_MS
    const { earlier, storedAt } = task.sighting
    // Swarm stops a task only after its release, so the clock of the node is behind.
    const isEarly = reported.latest < releasedAt - SLACK_MS && storedAt >= releasedAt && storedAt <= deadline
    if (isEarly && isReleaseKnown) return { earliest: storedAt, latest: storedAt, isLost: false }
    if (earlier !== null || reported.latest <= deadline) return null
    // The task was stopped in time, or it was lost with an engine that stopped in order.
    const lostAt = Math.min(releasedAt, successor?.createdAt ?? releasedAt) - MISSED_HEARTBEATS_MS
    return { earliest: isReleaseKnown ? lostAt : task.createdAt, latest: deadline, isLost: false }
  }
  if (reported.earliest <= releasedAt + SLACK_MS) {
    // With a wrong clock, the restart is the better evidence.
    const includesRestart = reported.earliest < reported.latest && reported.latest >= releasedAt - SLACK_MS
    return includesRestart && isRestarted ? { earliest: releasedAt, latest: releasedAt, isLost: false } : null
  }
  const isLost = task.state !== 'rejected' && (wasSeenReleased || (task.exitCode === EXIT_UNKNOWN && isReleaseKnown))
  if (isLost) return { earliest: releasedAt, latest: releasedAt, isLost }
  // The end was dated again. A restart shows when it was; an update or a later restart only shows that it was before.
  if (!isRestarted || mayHaveOutlastedSuccessor(placed, reported.earliest))
    return { earliest: task.createdAt, latest: releasedAt, isLost }
  return { earliest: releasedAt - (mayHaveEndedWithEngine(task) ? USUAL_REBOOT_MS : 0), latest: releasedAt, isLost }
}

/**
 * Whether Swarm may have deleted the successor of a task that was reported late. When Swarm creates a task in a full
 * history, it deletes the ended task with the oldest report.
 * Source: moby/swarmkit manager/orchestrator/taskreaper/task_reaper.go (tick)
 */
export function mayHaveOutlastedSuccessor(placed: PlacedTask, reportedAt: number): boolean {
  const { slot, index, service, historyLimit = NO_LIMIT } = placed
  const { maxAttempts } = service.settings.restart
  const limit = maxAttempts > 0 ? maxAttempts + 1 : historyLimit
  return limit >= 0 && slot.length >= limit && (index === 0 || slot.some(({ createdAt }) => createdAt > reportedAt))
}

/** The time of an unwatched end may be that of an engine's start. Swarm keeps no trace of how long the engine was off. */
function findLastSignOfLife(placed: PlacedTask, reported: Bounds): number {
  const { task, service } = placed
  if (task.sighting.earlier !== null) return reported.earliest
  const successor = findSuccessor(placed)
  const gapMs = (successor?.createdAt ?? Number.POSITIVE_INFINITY) - reported.latest
  const isFollowed = gapMs <= SLACK_MS
  const isPerNode = service.mode.kind === 'global'
  const hasRestarted = mayHaveEndedWithEngine(task)
    ? hasLostContainer(task) || isPerNode || !isFollowed || isDatedTogether(placed)
    : isPerNode && task.state === 'shutdown' && isFollowed && !isStoppedFor(placed, successor)
  if (hasRestarted) return reported.earliest - USUAL_REBOOT_MS
  return !isFollowed && isDatedTogether(placed) ? task.createdAt : reported.earliest
}

/**
 * Whether the data proves that the engine stopped: the container of a running task was gone, other tasks ended in the
 * same instant and none survived, or the next task of a global service had no restart delay, because Swarm created it for a
 * node that returned. For a task that ended as if it was stopped, the answer is only probable.
 */
export function hasEndedWithEngine(placed: PlacedTask): boolean {
  const { task, service, tasksByNode } = placed
  if (!mayHaveEndedWithEngine(task)) return mayHaveBeenStopped(task) && wasProbablyStoppedByEngine(placed)
  if (hasLostContainer(task) && hasCertainlyRun(task)) return true
  const onNode = tasksByNode.get(task.nodeId) ?? NO_TASKS
  if (isDatedTogether(placed) || findEndedTogether(onNode).has(task.id)) return !hasSurvivor(task, onNode)
  const next = findSuccessor(placed)
  if (service.mode.kind !== 'global' || next?.desired !== 'running' || !isSameProgram(task, next)) return false
  return next.updatedAt - next.createdAt < task.template.restartDelayMs
}

/** A task that Swarm had replaced before its report has ended earlier, and the start of the engine has dated it again. */
function wasProbablyStoppedByEngine(placed: PlacedTask): boolean {
  const { task, tasksByNode } = placed
  const onNode = tasksByNode.get(task.nodeId) ?? NO_TASKS
  if (!findEndedTogether(onNode).has(task.id) || hasSurvivor(task, onNode)) return false
  const reportedAt = dateState(placed, task.sighting).earliest
  return (findRelease(placed) ?? reportedAt) >= reportedAt - SLACK_MS
}

/** Whether a task ended as in an update: on its own, and before the start of a task with another spec. */
function isStoppedFor(placed: PlacedTask, successor: Task | null): boolean {
  const { task } = placed
  if (successor === null || isSameProgram(task, successor) || isDatedTogether(placed)) return false
  const started = listSightings(successor.sighting).find(({ state }) => stateRank(state) >= stateRank('starting'))
  const isTooEarly = started !== undefined && successor.containerId !== '' && started.at < task.sighting.at
  return startsFirst(placed) || !isTooEarly
}

/** When Swarm told a task to stop, or replaced it; `null` if it has not, or if that is unknown. */
export function findRelease(placed: PlacedTask): number | null {
  const { releasedAt } = placed.task.sighting
  const successor = findSuccessor(placed)
  if (successor === null) return releasedAt
  if (!isOverlap(placed, successor)) return Math.min(successor.createdAt, releasedAt ?? successor.createdAt)
  if (releasedAt !== null) return releasedAt
  const running = findRunning(successor)
  return running === null || running.isDatedAgain
    ? successor.createdAt + usualStartMs(successor)
    : dateSighting(successor, running, findClockOf(successor, placed)).latest
}

/** Since when a stopping task has been stopping, at the latest. */
export const findStopBegin = ({ sighting, stateAt }: Task): number => sighting.releasedAt ?? stateAt

/** When a task began to stop. `null` if it was not stopped, or if its end is too late for the time that its slot suggests. */
export function findStop(placed: PlacedTask, ending: TaskEnding | null): number | null {
  const { state, sighting, template } = placed.task
  if (sighting.releasedAt === null && state !== 'shutdown') return null
  const at = findRelease(placed)
  const isPlausible = at !== null && ending !== null && ending.latest - at <= template.stopGraceMs + STOP_OVERHEAD_MS
  return sighting.releasedAt !== null || isPlausible ? at : null
}

/** The task that took over the slot. In a start-first update, new tasks that never run take over nothing. */
export function findSuccessor(placed: PlacedTask): Task | null {
  const { task, slot } = placed
  if (!startsFirst(placed)) return findLater(placed, ({ createdAt }) => createdAt > task.createdAt)
  return (
    findReplacement(placed) ??
    findLater(placed, (later, index) => !isOverlap(placed, later) || hasWorked(later, slot[index + 1]))
  )
}

function findLater({ slot, index }: PlacedTask, matches: (task: Task, index: number) => boolean): Task | null {
  for (let next = index + 1; next < slot.length; next++)
    if (matches(slot[next] as Task, next)) return slot[next] as Task
  return null
}

/** The task that was created because this one ended. A slot can have an old and a new version that are both restarted. */
function findReplacement(placed: PlacedTask): Task | null {
  const { task, slot, index } = placed
  if (!isTerminal(task.state) || (isSameProgram(task, slot[index + 1] ?? null) && mayBeDatedByEngineStart(placed)))
    return null
  const endedAt = dateState(placed, task.sighting).latest
  const isStopped = !hasEndedByItself(task)
  const since = endedAt - (isStopped ? task.template.stopGraceMs + STOP_OVERHEAD_MS : SLACK_MS)
  const isTooLate = ({ createdAt }: Task) => createdAt > endedAt + SLACK_MS
  const found = findLater(
    placed,
    later => isTooLate(later) || (later.createdAt >= since && (!isStopped || isSameProgram(task, later))),
  )
  return found === null || isTooLate(found) || isDatedTogether(placed) ? null : found
}

/** An engine that starts reports its dead tasks, and dates the tasks again that had ended before. */
function mayBeDatedByEngineStart({ task, slot }: PlacedTask): boolean {
  const { at, earlier } = task.sighting
  const isReportedWith = (other: Task) => other.nodeId === task.nodeId && Math.abs(other.sighting.at - at) <= SLACK_MS
  return (earlier === null ? slot : [task]).some(other => mayHaveEndedWithEngine(other) && isReportedWith(other))
}

/** A task that Swarm has stopped does not show whether it ran, except by its age. */
function hasWorked(task: Task, next: Task | undefined): boolean {
  const ageMs = Math.min(next?.createdAt ?? task.sighting.at, task.sighting.at) - task.createdAt
  const hasLasted = task.state === 'shutdown' && ageMs > usualStartMs(task) + task.template.restartDelayMs
  return hasCertainlyRun(task) || (hasLasted && mayHaveRun(task))
}

const startsFirst = ({ service: { settings } }: PlacedTask): boolean =>
  settings.updateConfig.order === 'start-first' || settings.rollbackConfig.order === 'start-first'

/** Whether Swarm starts the later task before it stops this one. */
function isOverlap(placed: PlacedTask, later: Task): boolean {
  const { task } = placed
  if (!startsFirst(placed)) return false
  if (!isSameProgram(task, later) || task.template.placement !== later.template.placement) return true
  if (task.state === 'running') return task.sighting.releasedAt === null
  // The specs do not show an update of ports, but the task then stops just after the later one has started.
  const running = findRunning(later)
  const stopMs = running === null || running.isDatedAgain ? -1 : task.sighting.at - running.at
  return task.state === 'shutdown' && stopMs >= 0 && stopMs <= task.template.stopGraceMs + STOP_OVERHEAD_MS
}

/** Unlike `isSameVersion`, this ignores the placement, because a restarted task gets the service's present placement. */
const isSameProgram = (one: Task, other: Task | null): boolean =>
  one.template.version === other?.template.version && one.jobIteration === other.jobIteration

/** When a task began to run; `null` if it never did. `ending`: its own. */
export function findStart(placed: PlacedTask, ending: TaskEnding | null): Bounds | null {
  const { task } = placed
  const running = findRunning(task)
  if (running !== null) {
    const reported = dateState(placed, running)
    const isStart = !running.isDatedAgain && !(running.earlier === null && isDatedTogether(placed))
    if (isStart && reported.latest - reported.earliest <= SLACK_MS) return exactly(reported.latest)
    const { earliest, latest } = boundStart(placed, running)
    const from = Math.min(Math.max(earliest, isStart ? reported.earliest : 0), reported.latest)
    return { earliest: from, latest: Math.min(Math.max(from + usualStartMs(task), latest), reported.latest) }
  }
  if (ending === null || !mayHaveRun(task)) return null
  const { earliest, latest } = boundStart(placed, task.sighting)
  if (hasCertainlyRun(task)) {
    const lastMoment = Math.max(earliest, ending.latest - SHORTEST_RUN_MS)
    return { earliest: Math.min(earliest, ending.latest), latest: Math.min(latest, lastMoment, ending.latest) }
  }
  const stoppedAt = task.state === 'complete' ? ending.latest : (findRelease(placed) ?? ending.latest)
  return stoppedAt <= earliest + SLACK_MS ? null : { earliest, latest: Math.min(latest, ending.latest) }
}

/** Bounds a start that was not seen. `sighting`: the first one after it. */
function boundStart(placed: PlacedTask, sighting: Sighting): Bounds {
  const permit = findStartPermit(placed)
  const lastSeenAt = Math.min(sighting.unseenSince, sighting.storedAt)
  return {
    earliest: Math.max(permit.earliest, lastSeenAt),
    latest: Math.max(permit.latest, lastSeenAt) + usualStartMs(placed.task),
  }
}

/** When Swarm let a task start: after the restart delay, after the old task had stopped, and when its node was back. */
export function findStartPermit(placed: PlacedTask): Bounds {
  const { task, slot, index, service } = placed
  const { createdAt } = task
  const before = slot[index - 1]
  if (before === undefined) {
    // Swarm may have deleted the task that this one replaced.
    const isFirst = createdAt - service.createdAt <= SLACK_MS
    return { earliest: createdAt, latest: createdAt + (isFirst ? 0 : task.template.restartDelayMs) }
  }
  const old = placeTask(placed, slot, index - 1)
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
    const { earliest, latest } = dateState(old, before.sighting)
    const isReturn = earliest < (findRelease(placed) ?? Number.POSITIVE_INFINITY) - SLACK_MS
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

const findRunning = ({ sighting }: Task): Sighting | null =>
  sighting.state === 'running' ? sighting : (listSightings(sighting).find(({ state }) => state === 'running') ?? null)

/** A failed task keeps the message of its last state. */
export const mayHaveRun = (task: Task): boolean =>
  task.containerId !== '' && !hasFailedToStart(task) && task.message !== 'starting'

function hasCertainlyRun(task: Task): boolean {
  if (findRunning(task) !== null) return true
  if (stateRank(task.state) < stateRank('running') || !mayHaveRun(task)) return false
  return task.state === 'complete' ? task.template.healthCheck === null : task.message === 'started'
}

/** The time of a state by the leader's clock. */
export const dateState = (placed: PlacedTask, sighting: Sighting): Bounds =>
  dateSighting(placed.task, sighting, findClockOf(placed.task, placed))

const findClockOf = ({ nodeId }: Task, { tasksByNode }: Surroundings): NodeClock | null =>
  findNodeClock(tasksByNode.get(nodeId) ?? NO_TASKS)

const isDatedTogether = ({ task, tasksByNode, tasksOfService }: PlacedTask): boolean =>
  findDatedTogetherOnNode(tasksByNode.get(task.nodeId) ?? NO_TASKS).has(task.id) ||
  findDatedTogetherInService(tasksOfService).has(task.id)

const NO_LIMIT = -1
const NO_TASKS: readonly Task[] = []

/**
 * Swarm marks a node as down after three missed heartbeats, 5 s apart, and replaces its tasks at once.
 * Source: moby/swarmkit manager/dispatcher/dispatcher.go (DefaultHeartBeatPeriod, defaultGracePeriodMultiplier)
 */
export const MISSED_HEARTBEATS_MS = 15_000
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
