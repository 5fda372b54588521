/*
 * Decides whether a rollback leads anywhere, and whether swarmtop may advise it.
 */

import { EXIT_SIGKILL } from '../../basics/exit-codes.ts'
import { memoizeLast } from '../../basics/memoize.ts'
import { HOUR_MS } from '../../basics/time-units.ts'
import { isEvicted } from '../life/outcome.ts'
import { mayHaveRun } from '../life/task-times.ts'
import { isTerminal } from '../rules/task-states.ts'
import type { Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import type { Cluster, ClusterService, Slot } from './cluster.ts'
import { hasRun } from './local-data.ts'
import { mayBeDropped } from './pending-tasks.ts'
import { evaluatePlacement } from './placement.ts'
import { hasCrashed, hasEndedBadly } from './service-kind.ts'
import { isFalseStart } from './slot-home.ts'
import { findProofMs, lifetimeOf, PROVING_RUN, UPDATE_PROOF } from './stability.ts'
import {
  createWantedFilter,
  hasOnlyMoreMemory,
  haveSameTasks,
  isOnlyForced,
  listPreviousTasks,
  readPreviousVersion,
} from './task-version.ts'
import { isUpdateFailing, judgeUpdate } from './update-condition.ts'
import { hasUnfinishedUpdate } from './update-progress.ts'
import { findOldVolume } from './volume-options.ts'

/** The value of `seen` without a history. Results are cached by this list, because each slot of a service asks for them. */
export const NONE_SEEN: readonly Task[] = []

/** Whether a rollback leads to another version than the present one, and not to one that was rolled back. */
export const hasVersionToReturnTo = (service: Service): boolean =>
  service.hasPreviousSpec &&
  service.update?.state.startsWith('rollback') !== true &&
  !haveSameTasks(readPreviousVersion(service), service)

/**
 * Whether swarmtop may advise a rollback. After a force update, a rollback would only restart the same version.
 * `seen`: tasks of the service that Swarm may have deleted.
 */
export const isRollbackAdvisable = memoizeLast(
  (entry: ClusterService, cluster: Cluster, seen: readonly Task[]): boolean => {
    if (!hasVersionToReturnTo(entry.service) || isOnlyForced(entry.service)) return false
    if (hasWaitingPreviousTask(entry)) return false
    return isUpdateSuspect(entry, cluster) && !hasPreviousFailedAlike(entry, cluster.snapshot.takenAt, seen)
  },
)

/** Whether the last update may be the cause of a failure: it is unfinished, is under an hour old, or has never worked. */
export function isUpdateSuspect(entry: ClusterService, cluster: Cluster): boolean {
  const { service } = entry
  const now = cluster.snapshot.takenAt
  if (waitsForOwnNodes(entry, cluster)) return false
  return hasUnfinishedUpdate(service) || now - findLastUpdateTime(service) < HOUR_MS || hasFailedSinceUpdate(entry, now)
}

/** Whether each slot that is down only waits for the node where the present version has worked. */
function waitsForOwnNodes(entry: ClusterService, { nodes }: Cluster): boolean {
  const down = entry.slots.filter(({ downReason }) => downReason !== null)
  if (down.length === 0 || !down.every(waitsForNode)) return false
  const absentIds = evaluatePlacement(entry.service, nodes).unavailableNodes.map(({ node }) => node.id)
  const isWanted = createWantedFilter(entry)
  return down.every(({ tasks }) => {
    const [last, earlier] = tasks.filter(hasRun)
    if (last === undefined || !isWanted(last)) return false
    const hasLostNode = isEvicted(last) || absentIds.includes(last.nodeId)
    return hasLostNode && !isFalseStart(last, earlier, lifetimeOf(last), entry.kind)
  })
}

const waitsForNode = ({ downReason }: Slot): boolean =>
  downReason?.kind === 'pending' || downReason?.kind === 'on-down-node' || downReason?.kind === 'unreported'

/**
 * After several start-first deploys, a task of the previous version may still wait beside the old one. A rollback would stop
 * the old task, and rely on one that the scheduler has dropped.
 */
function hasWaitingPreviousTask(entry: ClusterService): boolean {
  const waiting = listPreviousTasks(entry, NONE_SEEN).filter(
    task => task.desired === 'running' && mayBeDropped(task, entry.service),
  )
  return waiting.some(task => entry.slots.some(({ isRunning, tasks }) => isRunning && tasks.includes(task)))
}

/** Whether the previous version has last failed with the same error as the present one, and about as quickly. */
const hasPreviousFailedAlike = memoizeLast((entry: ClusterService, now: number, seen: readonly Task[]): boolean => {
  const crashes = listPresentCrashes(entry)
  if (crashes.length === 0) return false
  if (crashes.some(task => failsByOldVolume(task, entry.service))) return true
  const previous = listPreviousTasks(entry, seen)
  const workedAt = findLastWork(previous, crashes, now)
  const isAlike = (task: Task): boolean => hasCrashed(task, entry.kind) && crashes.some(one => one.error === task.error)
  if (previous.some(task => isAlike(task) && task.stateAt > workedAt)) return true
  // A crash loop soon deletes those tasks. But a program that is killed at its memory limit is also killed at a lower one.
  return workedAt === 0 && hasOnlyMoreMemory(entry.service) && crashes.some(({ exitCode }) => exitCode === EXIT_SIGKILL)
})

/** The node ignores the options in the spec, so it fails alike with each version that has this volume. */
function failsByOldVolume({ error }: Task, service: Service): boolean {
  const old = findOldVolume(error, service)
  return old !== null && readPreviousVersion(service).mounts.some(({ source }) => source === old.name)
}

/**
 * Judges the version that a rollback has left, if the tasks of that rollback crash: an old program may be unable to read
 * newer data. `unknown`: no task shows whether it has worked. `null` if a second rollback is no fix.
 */
export const judgeRolledBackVersion = memoizeLast(
  (entry: ClusterService, cluster: Cluster, seen: readonly Task[]): 'worked' | 'unknown' | null => {
    const { service, kind } = entry
    const now = cluster.snapshot.takenAt
    // Swarm keeps that spec only after a rollback by hand.
    const hasSpec = service.hasPreviousSpec && !haveSameTasks(readPreviousVersion(service), service)
    if (!service.update?.state.startsWith('rollback') || !hasSpec || isOnlyForced(service)) return null
    const crashes = listPresentCrashes(entry).filter(mayHaveRun)
    if (crashes.length === 0 || judgeUpdate(entry, now) !== 'failing' || !isUpdateSuspect(entry, cluster)) return null
    const tasks = listPreviousTasks(entry, seen)
    if (tasks.some(task => hasCrashed(task, kind))) return null
    return findLastWork(tasks, crashes, now) > 0 ? 'worked' : 'unknown'
  },
)

/** The tasks that have crashed or were rejected since the last update or rollback began. */
const listPresentCrashes = ({ service, kind, slots }: ClusterService): readonly Task[] =>
  slots
    .flatMap(({ tasks }) => tasks)
    .filter(task => hasCrashed(task, kind) && task.createdAt >= (service.update?.startedAt ?? service.updatedAt))

/** The last time at which a task ran that has clearly outlived these crashed ones; 0 if none has. */
export function findLastWork(tasks: readonly Task[], crashes: readonly Task[], now: number): number {
  const proofMs = findProofMs(crashes, PROVING_RUN.otherVersion)
  return tasks.filter(mayHaveRun).reduce((last, task) => {
    const [from, to] = isTerminal(task.state) ? [task.createdAt, task.stateAt] : [task.stateAt, now]
    return to - from >= proofMs ? Math.max(last, to) : last
  }, 0)
}

export const findLastUpdateTime = ({ update, updatedAt }: Service): number =>
  update?.completedAt ?? update?.startedAt ?? updatedAt

/**
 * Whether the service has failed without a break since its last update. Unlike `judgeUpdate`, this needs certainty: the
 * listed tasks must leave no time for a deleted one that has worked.
 */
function hasFailedSinceUpdate({ service, kind, slots }: ClusterService, now: number): boolean {
  const histories = slots.map(({ tasks }) =>
    tasks.filter(({ createdAt }) => createdAt >= (service.update?.startedAt ?? now)),
  )
  const hasOnlyFailed = (tasks: readonly Task[]): boolean =>
    tasks.every((task, index) => {
      const since = tasks[index + 1]?.stateAt ?? findLastUpdateTime(service)
      return (
        (task.state === 'pending' || hasEndedBadly(task, kind)) &&
        task.stateAt - since < UPDATE_PROOF.version.newTaskRun.minMs
      )
    })
  return histories.some(tasks => tasks.length > 0) && histories.every(hasOnlyFailed)
}

/**
 * The previous version of a service, while a rollback to it may be needed: the update has not finished, or none of its
 * tasks has worked. Otherwise `null`.
 */
export function findRollbackTarget(entry: ClusterService, now: number): Service | null {
  const { service, kind, running, desired } = entry
  if (kind === 'job' || !hasVersionToReturnTo(service) || hasPreviousFailedAlike(entry, now, NONE_SEEN)) return null
  const isUnfinished = hasUnfinishedUpdate(service) && judgeUpdate(entry, now) !== 'done'
  const isDown = kind === 'server' && running === 0 && desired > 0
  const hasNeverRun = isDown && judgeUpdate(entry, now, UPDATE_PROOF.downService) !== 'done'
  return isUnfinished || hasNeverRun || isUpdateFailing(entry, now) ? readPreviousVersion(service) : null
}
