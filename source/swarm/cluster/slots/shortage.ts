import { sum } from '../../../basics/amounts.ts'
import { assertNever } from '../../../basics/assert-never.ts'
import { memoize } from '../../../basics/memoize.ts'
import { capitalise } from '../../../basics/text.ts'
import { MAX_REPORT_DELAY_MS } from '../../life/node-times.ts'
import { hasEndedByItself } from '../../life/outcome.ts'
import { MAX_STOP_WAIT_MS } from '../../life/task-times.ts'
import { isTerminal } from '../../rules/task-states.ts'
import { isJob, type Service } from '../../snapshot/service.ts'
import { formatNodeName, type Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService, ComparableCluster, DownReason, NodeIndex, Slot } from '../cluster.ts'
import { findPendingCause } from '../placement/pending-tasks.ts'
import {
  findCurrentDownReason,
  findReplacementBlocker,
  formatLastState,
  formatStartupError,
  formatStartupState,
  isStuckOnError,
  SLOW_STARTUP_MS,
} from './down-reason.ts'
import { isAwaitingRetry } from './jobs.ts'
import { isRecycling, judgeSlot } from './slot-condition.ts'
import type { StuckSlot } from './stuck-slots.ts'
import { formatFailureReason, formatRestarted, shortenPullError, type TaskEnd } from './task-end.ts'

/** The slots that make a shortage a problem: they are down, and not within the usual time for a start or a retry. */
export const findProblemSlots = (entry: ClusterService, now: number): readonly Slot[] =>
  entry.isBelowTarget ? entry.slots.filter(slot => isProblem(slot, entry, now)) : []

function isProblem(slot: Slot, entry: ClusterService, now: number): boolean {
  const { downReason } = slot
  if (downReason === null) return false
  if (downReason.kind === 'no-task') return now - entry.service.updatedAt >= SLOW_STARTUP_MS
  if (isStuckOnError(downReason)) return now - downReason.since >= SLOW_STARTUP_MS
  const condition = judgeSlot(slot)
  if (condition === 'starting') return now - downReason.since >= findUsualStartMs(slot, downReason, entry)
  return condition !== 'failing' || !isAwaitingRetry(slot, entry)
}

/** How long a starting slot may stay in one step. A service without a running task gets less time. */
function findUsualStartMs(slot: Slot, reason: DownReason, { service, running }: ClusterService): number {
  if (reason.kind === 'pending') return SLOW_STARTUP_MS
  if (reason.kind === 'under-way') {
    // A pull or a health check can take minutes. `findStuckSlots` finds a task that is stuck in one of them.
    const mayTakeLong = running > 0 && (reason.state === 'preparing' || reason.state === 'starting')
    return mayTakeLong ? Number.POSITIVE_INFINITY : SLOW_STARTUP_MS
  }
  // Swarm waits for the old task, and for the restart delay.
  const isRequested = slot.tasks[1]?.isRestarted === true || (running > 0 && isRecycling(slot))
  const delayMs = reason.kind === 'waiting-to-start' && isRequested ? service.settings.restart.delayMs : 0
  return SLOW_STARTUP_MS + (running === 0 ? delayMs : Math.max(MAX_STOP_WAIT_MS, delayMs))
}

/** The slots whose old task runs while the new one can't start. A task that is stopping may still make room. */
export const findBlockedSlots = (entry: ClusterService): readonly Slot[] =>
  entry.stopping > 0 ? [] : listSlotsWithBlocker(entry)

/** The blocked slots that are a problem. A node gets the usual time of a start to overcome its error. */
export const findLastingBlocks = (entry: ClusterService, now: number): readonly Slot[] =>
  findBlockedSlots(entry).filter(
    ({ liveTask }) => liveTask?.state === 'pending' || now - (liveTask?.stateAt ?? 0) >= SLOW_STARTUP_MS,
  )

/** The blocked slots whose new task no node accepts. */
export const findUnplacedReplacements = (entry: ClusterService): readonly Slot[] =>
  findBlockedSlots(entry).filter(({ liveTask }) => liveTask?.state === 'pending')

const listSlotsWithBlocker = memoize(({ slots }: ClusterService): readonly Slot[] =>
  slots.filter(slot => findReplacementBlocker(slot) !== null),
)

type Shortage = Pick<ClusterService, 'kind' | 'running' | 'desired'> & {
  readonly cause: string
  readonly lastTask?: Task | null
  /** The missing tasks start as usual, or Swarm tries them again. */
  readonly isStarting?: boolean
}

/** `web: 2 of 3 running; m3 is down`. A service that is not meant to keep running has no such numbers. */
export function formatShortage(name: string, shortage: Shortage): string {
  const { kind, running, desired, cause, lastTask, isStarting } = shortage
  if (kind === 'server') return `${name}: ${running} of ${desired} running${cause && `; ${cause}`}`
  if (kind === 'job' && isStarting) return `Job ${name} ${cause === '' ? 'is starting' : `will run again: ${cause}`}`
  if (kind === 'timer' && lastTask) return `${name} has no next run${cause && `: ${cause}`}`
  return `${kind === 'job' ? `Job ${name} is stuck` : `${name} has not completed its run`}${cause && `: ${cause}`}`
}

/**
 * Formats the first known cause: `m3 is down`. Durations are left out, so that the text stays the same while nothing
 * changes. A startup state without an error is a cause only if it lasts longer than usual and no slot has an error.
 */
export function formatShortageCause(
  { service, slots }: Pick<ClusterService, 'service' | 'slots'>,
  cluster: ComparableCluster,
): string {
  const now = cluster.snapshot.takenAt
  const waiting: string[] = []
  for (const slot of slots) {
    const reason = findCurrentDownReason(slot, now)
    if (reason === null) continue
    const cause = joinCauses(explainLoss(slot, cluster), formatCause(slot, reason, service, cluster))
    if (cause === '') continue
    const isOnItsWay = reason.kind === 'under-way' || judgeSlot(slot) === 'starting'
    if (!isOnItsWay || isStuckOnError(reason)) return cause
    waiting.push(cause)
  }
  return waiting[0] ?? ''
}

const joinCauses = (...causes: readonly string[]): string => [...new Set(causes)].filter(Boolean).join(', and ')

/** Why a slot has lost its task, if the node of that task is the reason. Otherwise `''`. */
export function explainLoss(slot: Slot, cluster: NodeIndex): string {
  const [task, old] = slot.tasks
  const condition = judgeSlot(slot)
  if (task && condition === 'ended') return explainLastEnd(task, cluster)
  if (!task || !old?.nodeId || condition !== 'starting') return ''
  // A task on a lost node stays Running. Its last update is the moment when Swarm gave it up.
  const lostAt = isTerminal(old.state) ? old.stateAt : old.updatedAt
  return task.createdAt - lostAt < MAX_REPORT_DELAY_MS ? explainEndByNode(old, cluster) : ''
}

/** The node of a task that Swarm has stopped may be usable again, or down for another reason. */
function explainLastEnd(task: Task, cluster: NodeIndex): string {
  if (!isTerminal(task.state)) return explainEndByNode(task, cluster)
  if (task.state !== 'shutdown' || task.isRestarted) return ''
  const name = formatNodeName(task.nodeId, cluster)
  const isDrained = cluster.nodeById.get(task.nodeId)?.node.availability === 'drain'
  return isDrained ? `${name} is drained` : `Swarm has stopped its task on ${name}`
}

/** What has happened to the node of a lost task: `w1 is down`. `''` if nothing has. */
export function explainEndByNode(task: Task, cluster: NodeIndex): string {
  const name = formatNodeName(task.nodeId, cluster)
  const node = cluster.nodeById.get(task.nodeId)?.node
  if (node === undefined) return `${name} was removed`
  if (task.lostWith === 'engine') return `the engine of ${name} ${formatRestarted(task)}`
  if (node.state === 'down') return `${name} is down`
  return node.availability === 'drain' ? `${name} is drained` : ''
}

function formatCause(
  { name, liveTask }: Slot,
  reason: DownReason,
  service: Service,
  cluster: ComparableCluster,
): string {
  const isSlow = 'since' in reason && cluster.snapshot.takenAt - reason.since >= SLOW_STARTUP_MS
  switch (reason.kind) {
    case 'pending':
      if (reason.error === '' && !isSlow) return ''
      return findPendingCause(liveTask, cluster) ?? (reason.error || 'no node has been chosen yet')
    case 'under-way':
      return isSlow || isStuckOnError(reason) ? formatStuckTask({ name, downReason: reason }, cluster) : ''
    case 'waiting-to-start':
      return isSlow
        ? `${name} waits to start on ${formatNodeName(reason.nodeId, cluster)}: restart delay, or the old task is still stopping`
        : ''
    case 'stopping':
      return `${name} is still stopping on ${formatNodeName(reason.nodeId, cluster)}`
    case 'unreported':
      return `${formatNodeName(reason.nodeId, cluster)} does not report`
    case 'on-down-node':
      return `${formatNodeName(reason.nodeId, cluster)} is ${cluster.nodeById.has(reason.nodeId) ? 'down' : 'no longer in the swarm'}`
    case 'failing':
      return formatFailure(reason)
    case 'ended': {
      const cause = joinCauses(formatFailure(reason), findRestartRule(reason.state, service))
      // Swarm creates a successor in the same step in which it stops a task, so only a crash may still get one.
      if (!isSlow && hasEndedByItself(reason)) return cause
      return `${name} is not restarted${isJob(service) ? ' for now' : ''}: ${cause || formatLastState(reason.state)}`
    }
    case 'no-task':
      return ''
    default:
      return assertNever(reason)
  }
}

/** The setting that keeps Swarm from replacing a task that has ended in this state; `''` if there is none. */
export function findRestartRule(state: Task['state'], service: Service): string {
  if (isLeftEnded(state, service)) return `the restart condition is ${service.restartCondition}`
  return service.settings.restart.maxAttempts === 0 ? '' : 'max_attempts is used up'
}

/**
 * Whether the restart condition rules out a new task after one has ended in this state.
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (shouldRestart)
 */
export const isLeftEnded = (state: Task['state'], { restartCondition }: Service): boolean =>
  restartCondition === 'none' || (restartCondition === 'on-failure' && state === 'complete')

/** `agent.w1 is still Assigned: w1 has not accepted it`. */
export const formatStuckTask = (
  { name, downReason }: Pick<StuckSlot, 'name' | 'downReason'>,
  cluster: Pick<Cluster, 'nodeById'>,
): string =>
  `${name} is still ${capitalise(downReason.state)}${formatStartupState(downReason.state, formatNodeName(downReason.nodeId, cluster))}${formatStartupError(downReason.error)}`

export const formatFailure = (end: TaskEnd): string =>
  end.error === '' && end.exitCode === null ? '' : shortenPullError(formatFailureReason(end))

/** `22/24`. Tasks on a node that does not report may still run, so the number is a range then: `14-24/24`. */
export function formatTaskTotal({ running, desired, services }: Cluster): string {
  const unreported = sum(services.map(entry => (isJob(entry.service) ? 0 : entry.unreported)))
  return unreported === 0 ? `${running}/${desired}` : `${running}-${running + unreported}/${desired}`
}
