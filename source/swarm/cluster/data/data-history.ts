/* The evidence of the task history about the data in the mounts of a service. Swarm deletes the oldest tasks first. */

import { HOUR_MS } from '../../../basics/time-units.ts'
import { mayHaveRun } from '../../life/task-times.ts'
import { findMajorVersion } from '../../rules/data-folders.ts'
import type { Mount } from '../../snapshot/mount.ts'
import type { Service } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService } from '../cluster.ts'
import { hasCrashed } from '../service-kind.ts'
import { findRejectedMounts, readPreviousVersion } from '../updates/task-version.ts'
import { hasUnfinishedUpdate } from '../updates/update-progress.ts'
import { findLastUpdateTime, findLastWork, hasVersionToReturnTo, isUpdateSuspect } from '../updates/versions.ts'
import { hasRun } from './local-data.ts'

/**
 * False if no task can have run with a mount. Each slot then lists an earlier task that has worked without it, or its
 * nodes have rejected the mount, and so stopped the update that added it.
 */
export function mayHoldData({ source }: Mount, entry: ClusterService, cluster: Cluster): boolean {
  const { service, slots } = entry
  const own = listTasks(entry).filter(task => hasMount(task, source))
  if (own.length === 0 || own.some(task => hasRun(task) && mayHaveRun(task))) return true
  const isNew = hasUnfinishedUpdate(service) && listAddedSources(service).includes(source)
  const isRejected = (task: Task): boolean => findRejectedMounts(task, service).some(mount => mount.source === source)
  return !slots.every(({ tasks }) => findWorkedTask(tasks, entry, cluster) || (isNew && tasks.some(isRejected)))
}

/**
 * Whether the storage of the last update has little data: it is under an hour old, or no task has worked since. That does
 * not hold if the update was itself a return to older data.
 */
export function hasNewStorage(entry: ClusterService, cluster: Cluster): boolean {
  const { service, desired } = entry
  const { earlier = [], later = [] } = Object.groupBy(listTasks(entry), ({ createdAt }) =>
    createdAt < (service.update?.startedAt ?? 0) ? 'earlier' : 'later',
  )
  const isOlderData = listAddedSources(service).some(source => earlier.some(task => hasMount(task, source)))
  if (!hasVersionToReturnTo(service) || isOlderData) return false
  const hasNotWorked = desired === 0 || (isUpdateSuspect(entry, cluster) && !mayHaveWritten(later, cluster))
  return isRecent(findLastUpdateTime(service), cluster) || hasNotWorked
}

/** Whether a service is under an hour old, and its first version only crashes. */
export function isFailingFirstDeploy(entry: ClusterService, cluster: Cluster): boolean {
  const { service, kind } = entry
  const tasks = listTasks(entry)
  const isFailing = tasks.some(task => hasCrashed(task, kind)) && !mayHaveWritten(tasks, cluster)
  return isFailing && !service.hasPreviousSpec && isRecent(service.createdAt, cluster)
}

/** The major version that has last worked on the data in a mount. `null` if none is known to have worked. */
export function findMajorOfData({ source }: Mount, entry: ClusterService, cluster: Cluster): string | null {
  const { service, kind } = entry
  const tasks = listTasks(entry).filter(task => hasMount(task, source))
  const worked = findWorkedTask(tasks, entry, cluster)
  if (worked !== undefined) return findMajorVersion(worked.image)
  // A crash loop or a stop deletes the tasks that have worked.
  const previous = hasVersionToReturnTo(service) ? readPreviousVersion(service) : service
  const [major, previousMajor] = [findMajorVersion(service.image), findMajorVersion(previous.image)]
  if (previousMajor !== major && hasMount(previous, source)) return previousMajor
  return tasks.some(task => hasCrashed(task, kind)) ? null : major
}

/** The newest of these tasks that has clearly outlived the crashed ones. */
function findWorkedTask(tasks: readonly Task[], { kind }: ClusterService, { snapshot }: Cluster): Task | undefined {
  const crashes = tasks.filter(task => hasCrashed(task, kind))
  return tasks
    .toSorted((one, other) => other.createdAt - one.createdAt)
    .find(task => findLastWork([task], crashes, snapshot.takenAt) > 0)
}

/** A task that has worked leaves data, even if it has crashed later. */
const mayHaveWritten = (tasks: readonly Task[], { snapshot }: Cluster): boolean =>
  findLastWork(tasks, [], snapshot.takenAt) > 0

/** The volumes and paths that the last update has added. A rollback adds none. */
const listAddedSources = (service: Service): readonly string[] =>
  hasVersionToReturnTo(service)
    ? service.template.mountSources.filter(source => !hasMount(readPreviousVersion(service), source))
    : []

const listTasks = ({ slots }: ClusterService): readonly Task[] => slots.flatMap(({ tasks }) => tasks)

const hasMount = ({ template }: Task | Service, source: string): boolean => template.mountSources.includes(source)

const isRecent = (at: number, { snapshot }: Cluster): boolean => snapshot.takenAt - at < HOUR_MS
