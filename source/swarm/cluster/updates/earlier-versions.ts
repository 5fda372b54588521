/* The evidence about the versions to which a service can return. `judgeRollback` draws its advice from it. */

import { EXIT_SIGKILL } from '../../../basics/exit-codes.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { HOUR_MS } from '../../../basics/time-units.ts'
import { isEvicted, isMissingImage } from '../../life/outcome.ts'
import { mayHaveRun } from '../../life/task-times.ts'
import { removeDigest } from '../../rules/images.ts'
import { isTerminal } from '../../rules/task-states.ts'
import { type Service, wasRolledBack } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService } from '../cluster.ts'
import { findOldVolume } from '../data/volume-options.ts'
import { mayBeDropped } from '../placement/pending-tasks.ts'
import { hasCrashed } from '../service-kind.ts'
import { hasTaskStuckOnError } from '../slots/down-reason.ts'
import { NEW_LOOP_CRASHES, PROVING_RUN, UPDATE_PROOF } from '../slots/stability.ts'
import { mayPeerHaveBeenDown } from './down-peers.ts'
import {
  createWantedFilter,
  hasOnlyMoreMemory,
  listKnownTasks,
  listPreviousTasks,
  readPreviousVersion,
  wouldBeRejectedToo,
} from './task-version.ts'
import { isUpdateFailing, judgePauseOutlook, judgeUpdate } from './update-condition.ts'
import { hasUnfinishedUpdate } from './update-progress.ts'
import { findLastUpdateTime, findLastWork, hasOtherVersion, isDeploy, listPresentCrashes } from './versions.ts'

/** The evidence about the version to which a rollback leads. */
export type PreviousVersion =
  /** One of its tasks has clearly outlived the crashed ones of both versions, and none has crashed since. */
  | 'worked'
  /** It has worked, and has crashed later. The cause may have been outside of it. */
  | 'crashed-later'
  /** Its tasks have only crashed, but that does not show the fault of the present version. */
  | 'failed'
  /** Its tasks have only crashed, with the error of the present version. Nearly all crashes have one error, so this is no proof. */
  | 'crashed-alike'
  /** It has the fault of the present version. */
  | 'fails-alike'
  /** No task shows how it runs. */
  | 'unknown'

export const judgePreviousVersion = memoizeLast((entry: ClusterService, cluster: Cluster): PreviousVersion => {
  const crashes = listPresentCrashes(entry)
  const tasks = listPreviousTasks(entry, cluster)
  if (hasSameStartFault(entry, crashes, tasks)) return 'fails-alike'
  const ownCrashes = selectOwnCrashes(tasks, entry)
  const verdict = judgeRuns(tasks, ownCrashes, crashes, cluster.snapshot.takenAt)
  if (verdict !== 'worked' && wouldBeKilledToo(entry.service, ownCrashes, crashes)) return 'fails-alike'
  const isAlike = verdict === 'failed' && hasOnlyCrashedAlike(tasks, ownCrashes, crashes)
  return isAlike && !mayPeerHaveBeenDown(entry, ownCrashes, cluster) ? 'crashed-alike' : verdict
})

const selectOwnCrashes = (tasks: readonly Task[], { kind }: ClusterService): readonly Task[] =>
  tasks.filter(task => hasCrashed(task, kind) && !isEvicted(task))

/** Whether the last tasks of the previous version have crashed. An update cuts a crash loop short, so a brief run does not count. */
export function hasPreviousVersionCrashed(entry: ClusterService, cluster: Cluster): boolean {
  const previous = judgePreviousVersion(entry, cluster)
  if (previous !== 'crashed-later') return previous === 'failed' || previous === 'crashed-alike'
  const tasks = listPreviousTasks(entry, cluster).toSorted(byCreation)
  const lastCrash = selectOwnCrashes(tasks, entry).slice(-1)
  const later = tasks.slice(tasks.findLastIndex(task => lastCrash.includes(task)) + 1)
  return findLastWork(later, lastCrash, cluster.snapshot.takenAt, PROVING_RUN.afterCrash) === 0
}

/** Whether the last update has left a version that only failed, or has returned to the version before that one. */
export function hasLeftBrokenVersion(entry: ClusterService, cluster: Cluster): boolean {
  if (judgePreviousVersion(entry, cluster) === 'failed') return true
  const [firstTry] = listPreviousTasks(entry, cluster).toSorted(byCreation)
  if (firstTry === undefined) return false
  const isWanted = createWantedFilter(entry)
  return listKnownTasks(entry, cluster).some(task => isWanted(task) && task.createdAt < firstTry.createdAt)
}

const byCreation = (one: Task, other: Task): number => one.createdAt - other.createdAt

/** Whether the last change is a rollback from another version, and its tasks fail. */
function isRollbackFailing(entry: ClusterService, { snapshot: { takenAt: now } }: Cluster): boolean {
  const hasCrashes = judgeUpdate(entry, now) === 'failing' && judgePauseOutlook(entry, now) !== 'promising'
  return wasRolledBack(entry.service) && isDeploy(entry.service) && (hasCrashes || hasTaskStuckOnError(entry))
}

/**
 * Whether a rollback fails, and a second one may help. It returns to the newer version, which may have changed the data so
 * that the older one can't run.
 */
export function mayUndoRollback(entry: ClusterService, cluster: Cluster): boolean {
  if (!isRollbackFailing(entry, cluster)) return false
  const previous = judgePreviousVersion(entry, cluster)
  if (previous === 'crashed-later') return !hasFailedRetry(entry, cluster)
  return previous === 'worked' || previous === 'unknown'
}

/** Whether the service has returned to its previous version once before, and the tasks of that try have only crashed. */
function hasFailedRetry(entry: ClusterService, cluster: Cluster): boolean {
  const previousIds = new Set(listPreviousTasks(entry, cluster).map(({ id }) => id))
  const isPrevious = ({ id }: Task): boolean => previousIds.has(id)
  const all = listKnownTasks(entry, cluster).toSorted(byCreation)
  const untilLastTry = all.slice(0, all.findLastIndex(isPrevious) + 1)
  const lastTry = untilLastTry.slice(untilLastTry.findLastIndex(task => !isPrevious(task)) + 1)
  const isRetry = lastTry.length < previousIds.size
  const workedAt = findLastWork(lastTry, [], cluster.snapshot.takenAt, UPDATE_PROOF.version.newTaskRun)
  return isRetry && workedAt === 0 && selectOwnCrashes(lastTry, entry).length > 0
}

/** An update stops the last task of a crash loop. A single crash beside a task that Swarm has stopped shows no loop. */
function hasOnlyCrashedAlike(tasks: readonly Task[], ownCrashes: readonly Task[], crashes: readonly Task[]): boolean {
  const errors = new Set(crashes.map(({ error }) => error))
  const isLoop =
    ownCrashes.length >= NEW_LOOP_CRASHES || tasks.every(task => ownCrashes.includes(task) || !mayHaveRun(task))
  return isLoop && ownCrashes.every(({ error }) => errors.has(error))
}

/** Judges an earlier version by its tasks. `ownCrashes`: those of them that have crashed. `crashes`: those of the present version. */
function judgeRuns(
  tasks: readonly Task[],
  ownCrashes: readonly Task[],
  crashes: readonly Task[],
  now: number,
): PreviousVersion {
  if (findLastWork(tasks, crashes, now) === 0) return ownCrashes.length === 0 ? 'unknown' : 'failed'
  const workedAt = findLastWork(tasks, [...crashes, ...ownCrashes], now)
  return ownCrashes.some(({ stateAt }) => stateAt >= workedAt) ? 'crashed-later' : 'worked'
}

/** A program that is killed at its memory limit is also killed at a lower one. A crash loop soon deletes the tasks that show it. */
function wouldBeKilledToo(service: Service, ownCrashes: readonly Task[], crashes: readonly Task[]): boolean {
  const kill = crashes.find(wasKilled)
  if (kill === undefined) return false
  const wasKilledEarlier = (task: Task): boolean =>
    wasKilled(task) && task.image === kill.image && hasLowerLimit(task, kill)
  return hasOnlyMoreMemory(service) || ownCrashes.some(wasKilledEarlier)
}

const wasKilled = ({ exitCode }: Task): boolean => exitCode === EXIT_SIGKILL

/** 0 means no limit. */
const hasLowerLimit = ({ limit: one }: Task, { limit: other }: Task): boolean =>
  one.memoryBytes > 0 && (other.memoryBytes === 0 || one.memoryBytes < other.memoryBytes)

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
 * After several start-first deploys, a task of the previous version may still wait beside the old one. A rollback would stop
 * the old task, and rely on one that the scheduler has dropped.
 */
export function hasWaitingPreviousTask(entry: ClusterService, cluster: Cluster): boolean {
  const waiting = listPreviousTasks(entry, cluster).filter(
    task => task.desired === 'running' && mayBeDropped(task, entry.service),
  )
  return waiting.some(task => entry.slots.some(({ isRunning, tasks }) => isRunning && tasks.includes(task)))
}

/** `image` has the digest of its task. */
type WorkingImage = { readonly image: string; readonly hasCrashedLater: boolean }

/** The last image that has worked, if later ones fail. `null` if it is the present one, or if another image would not help. */
export function findWorkingImage(entry: ClusterService, cluster: Cluster): WorkingImage | null {
  const { service, kind } = entry
  const now = cluster.snapshot.takenAt
  const crashes = listPresentCrashes(entry).filter(task => task.state !== 'rejected' || isMissingImage(task.error))
  // An older migration must not run again.
  if (crashes.length === 0 || kind !== 'server') return null
  // An idle slot keeps its old tasks. After a longer break, Swarm may have deleted the tasks of a later image that has worked.
  const since = findLastUpdateTime(service) - HOUR_MS
  const tasks = listKnownTasks(entry, cluster).toSorted((one, other) => other.createdAt - one.createdAt)
  const last = tasks.find(
    task => (isTerminal(task.state) || task.desired === 'running') && findLastWork([task], crashes, now) > since,
  )
  if (last === undefined || crashes.some(crash => mayFailBySettings(crash, last))) return null
  const { image } = last
  // Without a digest, the tag of the present image names the failing build.
  if ([service.image, removeDigest(service.image)].includes(image)) return null
  const fromThen = tasks.slice(0, tasks.indexOf(last) + 1)
  const hasCrashedLater = fromThen.some(task => task.image === image && hasCrashed(task, kind))
  // `judgePreviousVersion` decides about that version, so that a withheld rollback does not return as an image.
  return hasCrashedLater && image === readPreviousVersion(service).image ? null : { image, hasCrashedLater }
}

/** Whether the service fails, and this image has run only with more memory than the present tasks may use. */
export function hasRunOnlyWithMoreMemory(image: string, entry: ClusterService, cluster: Cluster): boolean {
  const [crash] = listPresentCrashes(entry)
  const runs = listKnownTasks(entry, cluster).filter(task => task.image === image && mayHaveRun(task))
  return crash !== undefined && runs.length > 0 && runs.every(task => hasLowerLimit(crash, task))
}

/** With other mounts, the old program may not find its data. A lower memory limit may kill it too. */
const mayFailBySettings = (crash: Task, worked: Task): boolean =>
  crash.template.mounts !== worked.template.mounts || (wasKilled(crash) && hasLowerLimit(crash, worked))

/**
 * The previous version of a service, while a rollback to it may be needed: the update has not finished, none of its
 * tasks has worked, or it is a rollback that fails. Otherwise `null`.
 */
export function findRollbackTarget(entry: ClusterService, cluster: Cluster): Service | null {
  const now = cluster.snapshot.takenAt
  const { service, kind, running, desired } = entry
  if (kind === 'job' || !hasOtherVersion(service)) return null
  if (judgePreviousVersion(entry, cluster) === 'fails-alike') return null
  if (wasRolledBack(service)) return isRollbackFailing(entry, cluster) ? readPreviousVersion(service) : null
  const isUnfinished = hasUnfinishedUpdate(service) && judgeUpdate(entry, now) !== 'done'
  const isDown = kind === 'server' && running === 0 && desired > 0
  const hasNeverRun = isDown && judgeUpdate(entry, now, UPDATE_PROOF.downService) !== 'done'
  return isUnfinished || hasNeverRun || isUpdateFailing(entry, now) ? readPreviousVersion(service) : null
}
