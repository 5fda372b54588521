/* The evidence about the present version of a service, and about its last update. */

import { HOUR_MS } from '../../../basics/time-units.ts'
import { isEvicted, UNHEALTHY_ERROR } from '../../life/outcome.ts'
import { mayHaveRun } from '../../life/task-times.ts'
import { isTerminal } from '../../rules/task-states.ts'
import type { Service } from '../../snapshot/service.ts'
import { wasRolledBack } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService, Slot } from '../cluster.ts'
import { hasRun } from '../data/local-data.ts'
import { isFalseStart } from '../data/slot-home.ts'
import { evaluatePlacement } from '../placement/placement.ts'
import { hasCrashed, hasEndedBadly } from '../service-kind.ts'
import { findProofMs, lifetimeOf, PROVING_RUN, type ProvingRun, UPDATE_PROOF } from '../slots/stability.ts'
import { hasProbablyFailedHealthCheck } from '../slots/task-end.ts'
import { createWantedFilter, haveSameTasks, isOnlyForced, listKnownTasks, readPreviousVersion } from './task-version.ts'
import { hasUnfinishedUpdate } from './update-progress.ts'

/** Whether a rollback leads to another version than the present one, and not to one that was rolled back. */
export const hasVersionToReturnTo = (service: Service): boolean => !wasRolledBack(service) && hasOtherVersion(service)

/** Whether the previous spec has other tasks. After a rollback, Swarm keeps that spec only if a user has requested it. */
export const hasOtherVersion = (service: Service): boolean =>
  service.hasPreviousSpec && !haveSameTasks(readPreviousVersion(service), service)

/** Whether the last change has given the tasks other settings. A scale and a force update have not. */
export const isDeploy = (service: Service): boolean => hasOtherVersion(service) && !isOnlyForced(service)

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

/** The tasks that have crashed or were rejected since the last update or rollback began. */
export const listPresentCrashes = ({ service, kind, slots }: ClusterService): readonly Task[] =>
  slots
    .flatMap(({ tasks }) => tasks)
    .filter(task => hasCrashed(task, kind) && task.createdAt >= (service.update?.startedAt ?? service.updatedAt))

/** Whether tasks of the present version have failed their health check, and none is known to have passed it. */
export function hasNeverBeenHealthy(entry: ClusterService, cluster: Cluster): boolean {
  const tasks = listKnownTasks(entry, cluster).filter(createWantedFilter(entry))
  const unhealthy = tasks.filter(task => UNHEALTHY_ERROR.test(task.error) || hasProbablyFailedHealthCheck(task))
  const wasSeenRunning = ({ state, seen }: Task): boolean => [state, seen.earlier?.state].includes('running')
  if (unhealthy.length === 0 || tasks.some(wasSeenRunning)) return false
  return findLastWork(tasks, unhealthy, cluster.snapshot.takenAt) === 0
}

/** The last time at which a task ran that has clearly outlived these crashed ones; 0 if none has. */
export function findLastWork(
  tasks: readonly Task[],
  crashes: readonly Task[],
  now: number,
  run: ProvingRun = PROVING_RUN.otherVersion,
): number {
  const proofMs = findProofMs(crashes, run)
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
