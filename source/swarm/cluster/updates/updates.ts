import { formatDockerDuration } from '../../../basics/durations.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { formatCount } from '../../../basics/text.ts'
import { HOUR_MS, MINUTE_MS } from '../../../basics/time-units.ts'
import { isLive, isTerminal } from '../../rules/task-states.ts'
import { isRollbackState, isUpdatingState } from '../../rules/update-states.ts'
import { isJob, type Service } from '../../snapshot/service.ts'
import { longestHealthCheckMs, type UpdateSettings } from '../../snapshot/service-settings.ts'
import { formatNodeName, type Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService } from '../cluster.ts'
import { formatUpdateState } from '../docker-format.ts'
import { findPendingCause } from '../placement/pending-tasks.ts'
import { hasEndedBadly } from '../service-kind.ts'
import { findBlockedSlots } from '../slots/shortage.ts'
import { shortenPullError } from '../slots/task-end.ts'
import { countUpdatedSlots, findUpdateSlots, isUpdateRunning, type SlotProgress } from './update-progress.ts'
import { isUpdateSuspect } from './versions.ts'

/** The update of a service as shown in a list: `updating 1/4`, `stalled 1/4`, `updated 0/4`. */
export type UpdateDescription = {
  readonly text: string
  /** ` 1/4`: how many replicas run the new version. `''` if the number is unknown. */
  readonly counts: string
  /** Set if the update has a problem although Docker reports `updating` or `completed`. */
  readonly problem: 'stalled' | 'blocked' | 'failing' | null
}

/** `null` if the service was never updated. */
export function describeUpdate(entry: ClusterService, cluster: Cluster): UpdateDescription | null {
  const { update } = entry.service
  if (update === null) return null
  const progress = countUpdatedSlots(entry)
  const counts = progress === null ? '' : ` ${progress.renewed}/${progress.total}`
  const stalled = findStalledUpdate(entry, cluster)
  if (stalled !== null) return { text: stalled.isRollback ? 'rollback stalled' : 'stalled', counts, problem: 'stalled' }
  if (isUpdateRunning(entry.service) && findBlockedSlots(entry).length > 0)
    return { text: 'blocked', counts, problem: 'blocked' }
  // Beside a service, Docker's `completed` reads as if the service had ended.
  const words = update.state === 'completed' ? 'updated' : formatUpdateState(update)
  return isShortAfterUpdate(entry) && isUpdateSuspect(entry, cluster)
    ? { text: words, counts: ` ${entry.running}/${entry.desired}`, problem: 'failing' }
    : { text: words, counts, problem: null }
}

/**
 * Whether the service is below its target although Swarm has completed its update, and a new task has ended badly. Swarm
 * completes an update when each new task has run once. Unlike `judgeUpdate`, this describes only the present.
 */
export function isShortAfterUpdate({ service, kind, slots, isBelowTarget }: ClusterService): boolean {
  const { state = null, startedAt = null } = service.update ?? {}
  if (!isBelowTarget || isJob(service) || startedAt === null) return false
  if (state !== 'completed' && state !== 'rollback_completed') return false
  return slots.some(
    slot =>
      slot.downReason !== null && slot.tasks.some(task => hasEndedBadly(task, kind) && task.createdAt >= startedAt),
  )
}

/** An update or a rollback that has made no progress for longer than its settings can explain. */
export type StalledUpdate = {
  readonly isRollback: boolean
  /** The time of the last change, in milliseconds since 1970 by the swarm's clock. */
  readonly since: number
  readonly renewed: number
  readonly total: number
  /** `web.2 is pending: w1 is drained`; `''` if no task explains the delay. Untrusted text. */
  readonly cause: string
  /** No node accepts the new task, so another attempt would stall too. */
  readonly isUnplaced: boolean
}

/**
 * Swarm has no time limit for an update. It waits until the new task runs or fails, even if the task was deleted
 * together with its node.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (updateTask)
 */
export const findStalledUpdate = memoizeLast((entry: ClusterService, cluster: Cluster): StalledUpdate | null => {
  const { service, slots } = entry
  const { state = null, startedAt = null } = service.update ?? {}
  if (startedAt === null || !isUpdatingState(state)) return null
  const { takenAt } = cluster.snapshot
  const changedAt = Math.max(service.updatedAt, startedAt)
  // Services can have thousands of tasks, so they are searched only if the update is old enough.
  const progress = takenAt - changedAt < SLACK_MS ? null : countUpdatedSlots(entry)
  if (progress === null) return null
  const since = slots
    .flatMap(slot => slot.tasks)
    .reduce((latest, { createdAt, stateAt }) => Math.max(latest, createdAt, stateAt), changedAt)
  const waiting = findUpdateSlots(entry).flatMap(findWaitingTasks)
  if (takenAt - since < longestPauseMs(service, waiting)) return null
  const [first] = waiting
  return {
    isRollback: state === 'rollback_started',
    since,
    ...progress,
    cause: first === undefined ? '' : formatWaitingTask(first, cluster),
    isUnplaced: first?.task.state === 'pending' && first.task.error !== '',
  }
})

/** `no progress for 3 days, web.2 is pending: w1 is drained`. */
export const formatNoProgress = ({ since, cause }: StalledUpdate, now: number): string =>
  `no progress for ${formatDockerDuration(now - since)}${cause && `, ${cause}`}`

/** `The update of web has made no progress for 3 days: 1 of 4 tasks replaced`. */
export function formatStalledUpdate(
  name: string,
  { isRollback, since, renewed, total, cause }: StalledUpdate,
  now: number,
): string {
  const duration = formatDockerDuration(now - since)
  const progress = `${renewed} of ${formatCount(total, 'task')} replaced`
  return `The ${isRollback ? 'rollback' : 'update'} of ${name} has made no progress for ${duration}: ${progress}${cause && `; ${cause}`}`
}

/** A new task for which the update waits. */
type WaitingTask = { readonly name: string; readonly task: Task }

function findWaitingTasks({ slot, stage }: SlotProgress): readonly WaitingTask[] {
  if (stage !== 'starting' && stage !== 'failed') return []
  const task = slot.tasks.find(({ state, desired }) => isLive(desired) && state !== 'running' && !isTerminal(state))
  return task === undefined ? [] : [{ name: slot.name, task }]
}

/** The longest time without a change in an update that works. */
function longestPauseMs(service: Service, waiting: readonly WaitingTask[]): number {
  const { stopGraceMs, healthCheck, restart } = service.settings
  const { delayMs, monitorMs } = findActiveUpdateSettings(service)
  const health = longestHealthCheckMs(healthCheck)
  const isPulling = waiting.some(({ task }) => task.state === 'preparing')
  return Math.max(delayMs, monitorMs) + (stopGraceMs ?? 0) + health + restart.delayMs + (isPulling ? PULL_MS : SLACK_MS)
}

/** Covers settings of the image, such as its health check, and differences between the clocks of the nodes. */
const SLACK_MS = 15 * MINUTE_MS
/** Docker reports no progress while a node pulls an image. */
const PULL_MS = HOUR_MS

/**
 * The settings for the current update or rollback.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (Run)
 */
export const findActiveUpdateSettings = ({ settings, update }: Service): UpdateSettings =>
  isRollbackState(update?.state) ? settings.rollbackConfig : settings.updateConfig

function formatWaitingTask({ name, task }: WaitingTask, cluster: Cluster): string {
  const where = task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, cluster)}`
  const cause = task.error && `: ${findPendingCause(task, cluster) ?? shortenPullError(task.error)}`
  return `${name} is ${task.state}${where}${cause}`
}
