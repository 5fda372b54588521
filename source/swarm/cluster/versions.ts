/* The evidence about the present and the previous version of a service. `judgeRollback` draws its advice from it. */

import { EXIT_SIGKILL } from '../../basics/exit-codes.ts'
import { memoizeLast } from '../../basics/memoize.ts'
import { HOUR_MS } from '../../basics/time-units.ts'
import { isEvicted, isMissingImage } from '../life/outcome.ts'
import { mayHaveRun } from '../life/task-times.ts'
import { removeDigest } from '../rules/images.ts'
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
  listKnownTasks,
  listPreviousTasks,
  readPreviousVersion,
  wouldBeRejectedToo,
} from './task-version.ts'
import { isUpdateFailing, judgeUpdate } from './update-condition.ts'
import { hasUnfinishedUpdate } from './update-progress.ts'
import { findOldVolume } from './volume-options.ts'
/** Whether a rollback leads to another version than the present one, and not to one that was rolled back. */
export const hasVersionToReturnTo = (service: Service): boolean => !wasRolledBack(service) && hasOtherVersion(service)

/** Whether the previous spec has other tasks. After a rollback, Swarm keeps that spec only if a user has requested it. */
export const hasOtherVersion = (service: Service): boolean =>
  service.hasPreviousSpec && !haveSameTasks(readPreviousVersion(service), service)

export const wasRolledBack = ({ update }: Service): boolean => update?.state.startsWith('rollback') ?? false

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
export function hasWaitingPreviousTask(entry: ClusterService, cluster: Cluster): boolean {
  const waiting = listPreviousTasks(entry, cluster).filter(
    task => task.desired === 'running' && mayBeDropped(task, entry.service),
  )
  return waiting.some(task => entry.slots.some(({ isRunning, tasks }) => isRunning && tasks.includes(task)))
}

/** The evidence about the version to which a rollback leads. */
export type PreviousVersion =
  /** One of its tasks has clearly outlived the crashed ones of both versions, and none has crashed since. */
  | 'worked'
  /** It has last crashed, in another way than the present version. */
  | 'failed'
  /** It has the fault of the present version. */
  | 'fails-alike'
  /** No task shows how it runs. */
  | 'unknown'

export const judgePreviousVersion = memoizeLast((entry: ClusterService, cluster: Cluster): PreviousVersion => {
  const now = cluster.snapshot.takenAt
  const crashes = listPresentCrashes(entry)
  const tasks = listPreviousTasks(entry, cluster)
  if (hasSameStartFault(entry, crashes, tasks) || hasCrashedAlike(entry, crashes, tasks, now)) return 'fails-alike'
  const ownCrashes = tasks.filter(task => hasCrashed(task, entry.kind) && !isEvicted(task))
  const workedAt = findLastWork(tasks, [...crashes, ...ownCrashes], now)
  if (ownCrashes.some(({ stateAt }) => stateAt > workedAt)) return 'failed'
  return workedAt > 0 ? 'worked' : 'unknown'
})

/** Whether the previous version has last failed with the same error as the present one, and about as quickly. */
function hasCrashedAlike(
  { service, kind }: ClusterService,
  crashes: readonly Task[],
  previous: readonly Task[],
  now: number,
): boolean {
  const workedAt = findLastWork(previous, crashes, now)
  const isAlike = (task: Task): boolean => hasCrashed(task, kind) && crashes.some(one => one.error === task.error)
  if (previous.some(task => isAlike(task) && task.stateAt > workedAt)) return true
  // A crash loop soon deletes those tasks. But a program that is killed at its memory limit is also killed at a lower one.
  return workedAt === 0 && crashes.some(({ exitCode }) => exitCode === EXIT_SIGKILL) && hasOnlyMoreMemory(service)
}

/**
 * Whether the tasks fail on a mount or a missing image that the previous version has too. A rollback still helps if it keeps
 * tasks that run, or restores another placement.
 */
function hasSameStartFault({ service }: ClusterService, crashes: readonly Task[], previous: readonly Task[]): boolean {
  if (crashes.some(task => failsByOldVolume(task, service))) return true
  const old = readPreviousVersion(service)
  const keepsTask = previous.some(({ state, desired }) => state === 'running' && desired === 'running')
  if (keepsTask || old.template.placement !== service.template.placement) return false
  return crashes.length > 0 && crashes.every(task => wouldBeRejectedToo(task, service, old))
}

/** The node ignores the options in the spec, so it fails alike with each version that has this volume. */
function failsByOldVolume({ error }: Task, service: Service): boolean {
  const old = findOldVolume(error, service)
  return old !== null && readPreviousVersion(service).mounts.some(({ source }) => source === old.name)
}

/**
 * The last image that has worked, with the digest of its task, if later ones fail. `null` if it is the present one, if it
 * has crashed since, or if another image would not help.
 */
export function findWorkingImage(entry: ClusterService, cluster: Cluster): string | null {
  const now = cluster.snapshot.takenAt
  const { service, kind } = entry
  const crashes = listPresentCrashes(entry).filter(task => task.state !== 'rejected' || isMissingImage(task.error))
  // An older migration must not run again.
  if (crashes.length === 0 || kind !== 'server') return null
  // An idle slot keeps its old tasks. After a longer break, Swarm may have deleted the tasks of a later image that has worked.
  const since = findLastUpdateTime(service) - HOUR_MS
  const tasks = listKnownTasks(entry, cluster).toSorted((one, other) => other.createdAt - one.createdAt)
  const last = tasks.find(
    task => (isTerminal(task.state) || task.desired === 'running') && findLastWork([task], crashes, now) > since,
  )
  if (last === undefined) return null
  const later = tasks.slice(0, tasks.indexOf(last))
  if (later.some(task => task.image === last.image && hasCrashed(task, kind))) return null
  if (crashes.some(crash => mayFailBySettings(crash, last))) return null
  // Without a digest, the tag of the present image names the failing build.
  return [service.image, removeDigest(service.image)].includes(last.image) ? null : last.image
}

/** With other mounts, the old program may not find its data. A lower memory limit may kill it too. */
function mayFailBySettings(crash: Task, worked: Task): boolean {
  const [limit, oldLimit] = [crash.limit.memoryBytes, worked.limit.memoryBytes]
  const isLower = limit > 0 && (oldLimit === 0 || limit < oldLimit)
  return crash.template.mounts !== worked.template.mounts || (isLower && crash.exitCode === EXIT_SIGKILL)
}

/** The tasks that have crashed or were rejected since the last update or rollback began. */
export const listPresentCrashes = ({ service, kind, slots }: ClusterService): readonly Task[] =>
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
export function findRollbackTarget(entry: ClusterService, cluster: Cluster): Service | null {
  const now = cluster.snapshot.takenAt
  const { service, kind, running, desired } = entry
  if (kind === 'job' || !hasVersionToReturnTo(service)) return null
  if (judgePreviousVersion(entry, cluster) === 'fails-alike') return null
  const isUnfinished = hasUnfinishedUpdate(service) && judgeUpdate(entry, now) !== 'done'
  const isDown = kind === 'server' && running === 0 && desired > 0
  const hasNeverRun = isDown && judgeUpdate(entry, now, UPDATE_PROOF.downService) !== 'done'
  return isUnfinished || hasNeverRun || isUpdateFailing(entry, now) ? readPreviousVersion(service) : null
}
