import { assertNever } from '../../../basics/assert-never.ts'
import { formatShortDuration } from '../../../basics/durations.ts'
import { capitalise } from '../../../basics/text.ts'
import { findStopBegin } from '../../life/task-times.ts'
import { isTerminal, isUnassigned, type TaskState } from '../../rules/task-states.ts'
import type { Node } from '../../snapshot/node.ts'
import type { Service } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { ClusterNode, ClusterService, DownReason, NodeIndex, Slot, SlotOwner, StartupState } from '../cluster.ts'
import { fitsWithout } from '../placement/scheduler-view.ts'
import {
  findFailureSeries,
  formatMinimum,
  hasDeletedSuccessor,
  mayLackFailures,
  selectLatestCause,
} from './failure-series.ts'
import { findActivity } from './find-activity.ts'
import { describeTaskEnd, formatFailureReason, shortenPullError, type TaskEnd } from './task-end.ts'

/**
 * Finds the reason why `liveTask`, the task that should run in a slot, is not running. The most serious reason counts:
 * no node accepts the task, its node is absent, or the tasks of the slot keep failing. Otherwise the task waits for the
 * old one, or is still starting.
 */
export function findDownReason(
  liveTask: Task,
  { tasks, stoppingTasks }: Pick<Slot, 'tasks' | 'stoppingTasks'>,
  owner: SlotOwner,
  nodes: NodeIndex,
): DownReason {
  const isPlaced = liveTask.nodeId !== '' && !isUnassigned(liveTask.state)
  if (!isPlaced && liveTask.error !== '' && !waitsForNewNode(liveTask, nodes)) {
    const { error, nodeId, stateAt: since } = liveTask
    return findAwaitedRoom(liveTask, tasks, owner.service, nodes) ?? { kind: 'pending', error, nodeId, since }
  }
  return (
    findAbsence(liveTask, nodes) ??
    findFailingReason(tasks, owner) ??
    findAwaitedStop(
      liveTask,
      stoppingTasks.find(task => task === tasks[1]),
    ) ??
    findStartupReason(liveTask)
  )
}

/** A node sends its hostname with its first report. */
export const hasNeverReported = ({ state, hostname }: Node): boolean => state === 'unknown' && hostname === ''

/** Swarm creates the tasks of global services before a joining node is ready. The scheduler's error is no fault then. */
export function waitsForNewNode({ nodeId, createdAt, error }: Task, { nodeById }: NodeIndex): boolean {
  const node = nodeById.get(nodeId)?.node
  const isJoining =
    node !== undefined && node.state !== 'down' && Math.abs(createdAt - node.createdAt) < SLOW_STARTUP_MS
  return isJoining && node.availability === 'active' && error.includes('not available for new tasks')
}

/**
 * Tasks of global services and global jobs have a node from the start. The API does not report since when a node is
 * absent: at least since its last update.
 */
function findAbsence(task: Task, nodes: NodeIndex): DownReason | null {
  const { nodeId } = task
  const activity = findActivity(task, nodes)
  if (nodeId === '' || activity === 'ended') return null
  const node = nodes.nodeById.get(nodeId)?.node
  const since = node?.updatedAt ?? 0
  if (node === undefined || node.state === 'down') return { kind: 'on-down-node', nodeId, since }
  return activity === 'unknown' && !hasNeverReported(node) ? { kind: 'unreported', nodeId, since } : null
}

/** Swarm creates the new task when it begins to stop its predecessor. */
const findAwaitedStop = ({ desired, createdAt }: Task, stopping: Task | undefined): DownReason | null =>
  desired === 'ready' && stopping !== undefined ? { kind: 'stopping', nodeId: stopping.nodeId, since: createdAt } : null

/**
 * In a stop-first update, the scheduler rejects a new task while an old one still holds its host port or its reservation.
 * That may be the old task of another slot, if the new task of that slot has taken the room in the meantime.
 */
function findAwaitedRoom(
  task: Task,
  slotTasks: readonly Task[],
  service: Service,
  nodes: NodeIndex,
): DownReason | null {
  const isStopping = (one: Task): boolean => one.serviceId === service.id && findActivity(one, nodes) === 'stopping'
  const own = nodes.nodeById.get(slotTasks.find(isStopping)?.nodeId ?? '')
  const [, predecessor] = slotTasks
  const hasJustStopped = predecessor?.state === 'shutdown' && predecessor.stateAt >= task.createdAt
  if (own === undefined && !hasJustStopped) return null
  const isMakingRoom = ({ stopping, tasks }: ClusterNode): boolean => stopping > 0 && tasks.some(isStopping)
  const others = task.nodeId === '' ? [...nodes.nodeById.values()].filter(isMakingRoom) : []
  const found = [...(own ? [own] : []), ...others].find(entry =>
    fitsWithout(entry.tasks.filter(isStopping), task, service, entry),
  )
  return found === undefined ? null : { kind: 'stopping', nodeId: found.node.id, since: task.createdAt }
}

/**
 * Finds the reason why a slot is not running at the time `now`. After failures, this is the startup state of the new
 * task if the task stays in it for long. Tasks usually leave each startup state within seconds.
 */
export function findCurrentDownReason(
  { downReason, liveTask }: Pick<Slot, 'downReason' | 'liveTask'>,
  now: number,
): DownReason | null {
  if (downReason?.kind !== 'failing' || liveTask === null || isTerminal(liveTask.state)) return downReason
  const startup = findStartupReason(liveTask)
  return startup.kind === 'under-way' && now - startup.since >= SLOW_STARTUP_MS ? startup : downReason
}

/** A task that stays in one startup state for longer is slow. */
export const SLOW_STARTUP_MS = 30_000

/** Whether the task has an error while it starts. Swarm neither replaces such a task, nor pauses its update. */
export const isStuckOnError = (reason: DownReason | null): boolean =>
  reason?.kind === 'under-way' && reason.error !== undefined

/**
 * Finds what blocks the new task of a slot whose old task still runs, as in a start-first update: no node accepts it, or
 * an error holds it on its node. `null` if nothing does.
 */
export function findReplacementBlocker({
  isRunning,
  liveTask,
}: Pick<Slot, 'isRunning' | 'liveTask'>): DownReason | null {
  if (!isRunning || liveTask === null || liveTask.error === '') return null
  const { state, error, nodeId, stateAt: since } = liveTask
  if (state === 'pending') return { kind: 'pending', error, nodeId, since }
  const reason = findStartupReason(liveTask)
  return isStuckOnError(reason) ? reason : null
}

/** The live task of a slot if an error holds it, also beside a running task and after failures. Otherwise `null`. */
export function findTaskStuckOnError({ liveTask, downReason, idleReason }: Slot): Task | null {
  const isNodeAbsent = downReason?.kind === 'on-down-node' || downReason?.kind === 'unreported'
  if (liveTask === null || idleReason !== null || isNodeAbsent) return null
  return isStuckOnError(findStartupReason(liveTask)) ? liveTask : null
}

export const hasTaskStuckOnError = ({ slots }: ClusterService): boolean =>
  slots.some(slot => findTaskStuckOnError(slot) !== null)

/** A slot is failing if its live task, or the one before it, has crashed. `tasks`: the live task first. */
export function findFailingReason(tasks: readonly Task[], owner: SlotOwner): DownReason | null {
  const series = findFailureSeries(tasks, owner)
  const [latest] = series
  if (
    latest === undefined ||
    tasks.indexOf(latest) > 1 ||
    (latest === tasks[1] && hasDeletedSuccessor(tasks, owner.service))
  )
    return null
  const sameCause = selectLatestCause(series, 'whole history')
  return {
    kind: 'failing',
    ...describeTaskEnd(latest, owner.service),
    nodeId: latest.nodeId,
    times: sameCause.length,
    ...(sameCause.length > 1 && mayLackFailures(sameCause, tasks, owner.service) && { isMinimum: true }),
    since: (sameCause.at(-1) ?? latest).stateAt,
  }
}

function findStartupReason(liveTask: Task): DownReason {
  const { state, error, nodeId, stateAt: since } = liveTask
  switch (state) {
    case 'pending':
      return { kind: 'pending', error: '', nodeId, since }
    case 'new':
    case 'allocated':
    case 'assigned':
    case 'accepted':
    case 'preparing':
    case 'starting':
      return { kind: 'under-way', state, nodeId, since, ...(error !== '' && { error }) }
    case 'ready':
      // The task may have waited for long. Its last update is the permission to start.
      return liveTask.desired === 'ready'
        ? { kind: 'waiting-to-start', nodeId, since }
        : { kind: 'under-way', state, nodeId, since: Math.max(since, liveTask.updatedAt) }
    case 'running':
      return { kind: 'under-way', state: 'starting', nodeId, since }
    default:
      return createEndedReason(liveTask, null)
  }
}

/**
 * The reason for a slot whose last task is not replaced. A task on a lost node stays Running, and the exit code of a task
 * that Swarm has stopped is no cause.
 */
export const createEndedReason = (task: Task, service: Service | null): Extract<DownReason, { kind: 'ended' }> => ({
  kind: 'ended',
  state: task.state,
  ...(task.state === 'shutdown' ? { error: '', exitCode: null } : describeTaskEnd(task, service)),
  nodeId: task.nodeId,
  since: isTerminal(task.state) ? task.stateAt : findStopBegin(task),
})

/**
 * Formats the reason as one line, without a full stop. `now`: by the swarm's clock. Contains errors of the scheduler
 * and of the container: untrusted text.
 */
export function explainDownReason(reason: DownReason, nodeName: (id: string) => string, now: number): string {
  switch (reason.kind) {
    case 'pending':
      return `Pending${formatTimeSince(reason, now)}: ${reason.error || (reason.nodeId === '' ? 'no node has been chosen yet' : `waits for ${nodeName(reason.nodeId)}`)}`
    case 'under-way':
      return `${capitalise(reason.state)}${formatTimeSince(reason, now)}${formatStartupState(reason.state, nodeName(reason.nodeId))}${formatStartupError(reason.error)}`
    case 'waiting-to-start':
      return `Waiting to start on ${nodeName(reason.nodeId)}${formatTimeSince(reason, now, '(', ')')}: restart delay, or the old task is still stopping`
    case 'stopping':
      return `Stopping${formatTimeSince(reason, now)} on ${nodeName(reason.nodeId)}: the new task starts afterwards`
    case 'unreported':
      return `Node ${nodeName(reason.nodeId)} does not report${formatTimeSince(reason, now, '(', ')')}`
    case 'on-down-node':
      return reason.since === 0
        ? `Node ${nodeName(reason.nodeId)} is no longer in the swarm`
        : `Node ${nodeName(reason.nodeId)} is down${formatTimeSince(reason, now, '(', ')')}`
    case 'failing':
      return reason.times === 1
        ? `Failed once${formatFailure(reason)} (on ${nodeName(reason.nodeId)})`
        : `Failed ${formatMinimum(reason.times, reason.isMinimum)} times${formatTimeSince(reason, now, 'in ')}${formatFailure(reason)} (last on ${nodeName(reason.nodeId)})`
    case 'ended':
      return `${formatLastState(reason.state)}, not restarted${formatFailure(reason)} (${[formatTimeSince(reason, now, '', ' ago').trim(), `on ${nodeName(reason.nodeId)}`].filter(Boolean).join(' ')})`
    case 'no-task':
      return 'No task has been created yet'
    default:
      return assertNever(reason)
  }
}

/** Names the state of a slot's last task. Unless it has ended, it was lost with its node or is still stopping. */
export const formatLastState = (state: TaskState): string => (isTerminal(state) ? capitalise(state) : 'Given up')

/**
 * Formats what follows the name of a startup state. The first states need an explanation of what the task waits for.
 */
export function formatStartupState(state: StartupState, node: string): string {
  switch (state) {
    case 'new':
      return ': no network address or port yet'
    case 'allocated':
      return ': no node has been chosen yet'
    case 'assigned':
      return `: ${node || 'its node'} has not accepted it`
    case 'accepted':
    case 'preparing':
    case 'ready':
    case 'starting':
      return node === '' ? '' : ` on ${node}`
    default:
      return assertNever(state)
  }
}

/** The end of a sentence about a startup state; `''` without an error. */
export const formatStartupError = (error = ''): string => error && `: ${shortenPullError(error)}`

/** Begins with a space. `''` if the time is unknown, as for a node that was removed. */
const formatTimeSince = ({ since }: { readonly since: number }, now: number, before = '', after = '') =>
  since === 0 ? '' : ` ${before}${formatShortDuration(now - since)}${after}`

const formatFailure = (end: TaskEnd): string =>
  end.error === '' && end.exitCode === null ? '' : `: ${shortenPullError(formatFailureReason(end))}`
