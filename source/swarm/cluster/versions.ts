/*
 * Decides whether a rollback leads anywhere, and whether swarmtop may advise it.
 */

import { HOUR_MS } from '../../basics/time-units.ts'
import type { Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import type { ClusterService } from './cluster.ts'
import { hasEndedBadly } from './service-kind.ts'
import { PROOF } from './stability.ts'
import { haveSameTasks, isOnlyForced, readPreviousVersion } from './task-version.ts'
import { isUpdateFailing, judgeUpdate } from './update-condition.ts'
import { hasUnfinishedUpdate } from './update-progress.ts'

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
  return hasUnfinishedUpdate(service) || now - findLastUpdateTime(service) < HOUR_MS || hasFailedSinceUpdate(entry, now)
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
      return (task.state === 'pending' || hasEndedBadly(task, kind)) && task.stateAt - since < PROOF.version.run.minMs
    })
  return histories.some(tasks => tasks.length > 0) && histories.every(hasOnlyFailed)
}

/**
 * The previous version of a service, while a rollback to it may be needed: the update has not finished, or none of its
 * tasks has worked. Otherwise `null`.
 */
export function findRollbackTarget(entry: ClusterService, now: number): Service | null {
  const { service, kind, running, desired } = entry
  if (kind === 'job' || !hasVersionToReturnTo(service)) return null
  const isUnfinished = hasUnfinishedUpdate(service) && judgeUpdate(entry, now) !== 'done'
  const isDown = kind === 'server' && running === 0 && desired > 0
  const hasNeverRun = isDown && judgeUpdate(entry, now, PROOF.downService) !== 'done'
  return isUnfinished || hasNeverRun || isUpdateFailing(entry, now) ? readPreviousVersion(service) : null
}
