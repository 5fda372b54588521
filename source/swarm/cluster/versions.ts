import { HOUR_MS } from '../../basics/time-units.ts'
import type { Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import type { Cluster, ClusterService } from './cluster.ts'
import { hasEndedBadly } from './service-kind.ts'
import { hasBrokenSlot } from './slot-condition.ts'
import { findProofMs, lifetimeOf, PROOF, STEADY_MS } from './stability.ts'
import { haveSameTasks, isOnlyForced, readPreviousVersion } from './task-version.ts'
import { findUpdateFailures, findUpdateSlots, hasUnfinishedUpdate } from './update-progress.ts'

/** Whether a rollback leads to another version than the present one, and not to one that was rolled back. */
export const hasVersionToReturnTo = (service: Service): boolean =>
  service.hasPreviousSpec &&
  service.update?.state.startsWith('rollback') !== true &&
  !haveSameTasks(readPreviousVersion(service), service)

/** Whether swarmtop may advise a rollback. After a force update, a rollback would only restart the same version. */
export const isRollbackAdvisable = (entry: ClusterService, now: number): boolean =>
  hasVersionToReturnTo(entry.service) && !isOnlyForced(entry.service) && isUpdateSuspect(entry, now)

/** Whether the last update may be the cause of a failure: it is unfinished, is under an hour old, or has never worked. */
export function isUpdateSuspect(entry: ClusterService, now: number): boolean {
  const { service } = entry
  return hasUnfinishedUpdate(service) || now - findLastUpdateTime(service) < HOUR_MS || hasNeverWorked(entry, now)
}

export const findLastUpdateTime = ({ update, updatedAt }: Service): number =>
  update?.completedAt ?? update?.startedAt ?? updatedAt

/** Whether the tasks since the last update leave no time for one that has worked, listed or deleted. */
function hasNeverWorked({ service, kind, slots }: ClusterService, now: number): boolean {
  const histories = slots.map(({ tasks }) =>
    tasks.filter(({ createdAt }) => createdAt >= (service.update?.startedAt ?? now)),
  )
  const hasOnlyFailed = (tasks: readonly Task[]): boolean =>
    tasks.every((task, index) => {
      const since = tasks[index + 1]?.stateAt ?? findLastUpdateTime(service)
      return (task.state === 'pending' || hasEndedBadly(task, kind)) && task.stateAt - since < PROOF.version.run.minMs
    })
  return histories.some(tasks => tasks.length > 0) && histories.every(hasOnlyFailed)
}

/**
 * The state of the new version in a paused update. `failing`: its tasks fail, or have not shown that they work. `working`:
 * they have run for a while, and some slots have old tasks. `done`: all slots run it.
 */
export type PausedUpdate = 'failing' | 'working' | 'done'

/** `null` without a paused update. */
export function judgePausedUpdate(entry: ClusterService, now: number): PausedUpdate | null {
  const state = entry.service.update?.state
  if (state !== 'paused' && state !== 'rollback_paused') return null
  const slots = findUpdateSlots(entry)
  const renewed = slots.filter(({ stage }) => stage !== 'old')
  const failures = findUpdateFailures(entry)
  const works = renewed.length > 0 && renewed.every(one => one.stage === 'new' && isProven(one.task, failures, now))
  if (!works) return 'failing'
  return renewed.length === slots.length ? 'done' : 'working'
}

/** Whether the last update has brought tasks that fail, and none that has worked. A rollback is then the way out. */
export function isUpdateFailing(entry: ClusterService, now: number): boolean {
  const { update } = entry.service
  if (update === null || update.state.startsWith('rollback')) return false
  if (update.state === 'paused') return judgePausedUpdate(entry, now) === 'failing'
  const tasks = listTasksSince(entry, update.startedAt ?? 0)
  const failures = tasks.filter(task => hasEndedBadly(task, entry.kind))
  const hasCompleted = entry.kind !== 'server' && tasks.some(({ state }) => state === 'complete')
  return failures.length > 0 && !hasCompleted && !tasks.some(task => isProven(task, failures, now))
}

/** Whether the service is broken, or has a version that is in doubt: its update is paused, or is new and has had a crash. */
export function isServiceFailing(entry: ClusterService, cluster: Cluster): boolean {
  const { takenAt } = cluster.snapshot
  const paused = judgePausedUpdate(entry, takenAt)
  if (paused !== null && paused !== 'done') return true
  return hasBrokenSlot(entry, cluster) || (isUpdateFailing(entry, takenAt) && hasNoSteadyNewTask(entry, cluster))
}

/** Whether no task of the last update has run for long. After an hour, Swarm may have deleted the tasks that have. */
export function hasNoSteadyNewTask(entry: ClusterService, { snapshot: { takenAt } }: Cluster): boolean {
  const since = entry.service.update?.startedAt ?? 0
  const hasRunLong = ({ state, createdAt, stateAt }: Task): boolean =>
    createdAt >= since && (state === 'running' ? takenAt : stateAt) - createdAt > STEADY_MS.sequence
  return takenAt - since < HOUR_MS && !entry.slots.some(({ tasks }) => tasks.some(hasRunLong))
}

/**
 * The previous version of a service, while a rollback to it may be needed: the update has not finished, or none of its
 * tasks has worked. Otherwise `null`.
 */
export function findRollbackTarget(entry: ClusterService, now: number): Service | null {
  const { service, kind, running, desired } = entry
  if (kind === 'job' || !hasVersionToReturnTo(service)) return null
  const isUnfinished = hasUnfinishedUpdate(service) && judgePausedUpdate(entry, now) !== 'done'
  const hasNeverRun = kind === 'server' && running === 0 && desired > 0 && !hasWorked(entry)
  return isUnfinished || hasNeverRun || isUpdateFailing(entry, now) ? readPreviousVersion(service) : null
}

function hasWorked(entry: ClusterService): boolean {
  const { update, updatedAt } = entry.service
  const tasks = listTasksSince(entry, update?.startedAt ?? updatedAt)
  return (
    update?.state === 'completed' &&
    tasks.some(task => task.state === 'running' || lifetimeOf(task) >= PROOF.version.run.minMs)
  )
}

const listTasksSince = ({ slots }: ClusterService, since: number): readonly Task[] =>
  slots.flatMap(({ tasks }) => tasks.filter(({ createdAt }) => createdAt >= since))

/** Whether a task has run for a while, and clearly longer than the tasks that failed by their version. */
function isProven(task: Task, failures: readonly Task[], now: number): boolean {
  if (task.state !== 'running') return task.state !== 'pending' && lifetimeOf(task) >= PROOF.version.run.maxMs
  return now - task.stateAt >= findProofMs(failures, PROOF.version.run)
}
