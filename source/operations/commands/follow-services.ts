import { formatCount } from '../../basics/text.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { Cluster, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { hasEndedBadly } from '../../swarm/cluster/service-kind.ts'
import { findActivity } from '../../swarm/cluster/slots/find-activity.ts'
import { isAwaitingRetry } from '../../swarm/cluster/slots/jobs.ts'
import { judgeSlot } from '../../swarm/cluster/slots/slot-condition.ts'
import { findUpdateStop, isUpdateRunning } from '../../swarm/cluster/updates/update-progress.ts'
import { hasFailed } from '../../swarm/life/outcome.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { isLive } from '../../swarm/rules/task-states.ts'
import { isRollbackState } from '../../swarm/rules/update-states.ts'
import { asObject } from '../../swarm/snapshot/read-field.ts'
import { type Service, stackOf, wasRolledBackBySwarm } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import type { OperationDefinition } from '../definition.ts'
import { followJob, isReadingFinal, mayPauseBeHarmless } from '../progress/follow-update.ts'
import {
  converged,
  countDown,
  failed,
  formatReplicaProgress,
  monitorTasks,
  type Progress,
  running,
  type WatchedOperation,
} from '../progress/progress.ts'
import type { ResultDetail } from '../progress/result-detail.ts'
import { describeFailedTask, describeSlot } from '../progress/slot-state.ts'

/** `services`: the names of those in the plan. `stack`: other changed services of it are followed too. */
type FollowedCommand = { readonly services: readonly string[]; readonly stack?: string }

/** The common part of the operations that a docker CLI carries out. Their questions are made from their plans. */
export const RUNS_COMMAND = {
  guard: () => null,
  consequences: () => [],
  mayStopTasks: () => true,
  follow: followServices,
} as const satisfies Partial<OperationDefinition<FollowedCommand, null>>

/**
 * Follows the services of a command that has ended, until the first one fails, or until all of them have run for a while
 * or have completed.
 */
function followServices(command: FollowedCommand, watch: WatchedOperation): Progress {
  const { before, after, isReview } = watch
  const entries = findCommandServices(command, before, after)
  for (const entry of entries) {
    const failure =
      (isReview ? null : findFailedTask(entry, before, after)) ??
      findStoppedUpdate(entry, before, after) ??
      findEndedSlot(entry, after)
    if (failure !== null) return failed(failure)
  }
  const open = entries.filter(entry => !hasConverged(entry, before, after))
  const [first] = open
  const [done, total] = [entries.length - open.length, entries.length]
  if (first !== undefined) return running(`${first.service.name}: ${formatServiceProgress(first, before)}`, done, total)
  if (isReview) return converged(describeServices(entries))
  // The first reading may have begun before the command ended, and a task may fail soon after its start.
  const { steadySince, leftMs } = monitorTasks(watch)
  if (leftMs <= 0) return converged(describeServices(entries))
  return { kind: 'running', text: '', done, total, wait: countDown(leftMs), steadySince }
}

/** A cron service that is scaled to 0 is not counted: it neither runs nor has completed. */
function describeServices(entries: readonly ClusterService[]): ResultDetail {
  const running = entries.filter(({ kind, idle, desired }) => kind === 'server' || idle < desired).length
  const completed = entries.filter(({ idle, desired }) => desired > 0 && idle >= desired).length
  return completed === 0
    ? { kind: 'services-run', services: running }
    : { kind: 'services-completed', running, completed }
}

/** The scheduler needs a moment to notice room that has just become free. */
const PLACEMENT_MS = 10_000

/** The existing services that a command has changed, or that its plan names. */
export function findCommandServices(
  { services, stack }: FollowedCommand,
  before: Cluster,
  after: Cluster,
): readonly ClusterService[] {
  return after.services.filter(
    ({ service }) =>
      services.includes(service.name) ||
      (stackOf(service) === stack && !isSameSpec(service.specs.present, findOld(service, before)?.specs.present)),
  )
}

const findOld = ({ id }: Service, before: Cluster): Service | undefined => before.serviceById.get(id)?.service

function findFailedTask(entry: ClusterService, before: Cluster, after: Cluster): ResultDetail | null {
  const { service, kind, slots } = entry
  const old = findOld(service, before)
  const isNew = createNewTaskCheck(entry, before)
  const isMakingRoom = slots.some(({ tasks }) => tasks.some(task => findActivity(task, after) === 'stopping'))
  const isFailure = (task: Task, slot: Slot): boolean =>
    (hasEndedBadly(task, kind) && !isAwaitingRetry(slot, entry)) ||
    (isWaiting(task) && !isMakingRoom && after.snapshot.takenAt - task.createdAt > PLACEMENT_MS)
  // An unchanged service does not get new tasks for those that have no place.
  const isUnchanged = isSameSpec(service.specs.present, old?.specs.present)
  const failures = slots.flatMap(slot =>
    slot.tasks
      .filter(task => (isNew(task) || (isUnchanged && isWaiting(task))) && isFailure(task, slot))
      .map(task => ({ slot, task })),
  )
  const [first] = failures.toSorted((one, other) => one.task.stateAt - other.task.stateAt)
  return first === undefined ? null : describeFailedTask(first.slot, first.task, service, after)
}

function findStoppedUpdate(entry: ClusterService, before: Cluster, after: Cluster): ResultDetail | null {
  const { service } = entry
  const { state } = service.update ?? {}
  if (state === undefined || service.version === findOld(service, before)?.version) return null
  return wasRolledBackBySwarm(service) || (state.endsWith('paused') && !mayPauseBeHarmless(entry, after))
    ? { kind: 'update-stopped', service: service.name, stop: findUpdateStop(entry, after) }
    : null
}

/** A task from before the command has ended although it should not have, and neither Swarm nor the command replaces it. */
function findEndedSlot({ service, slots }: ClusterService, after: Cluster): ResultDetail | null {
  if (isUpdateRunning(service) || !isReadingFinal(service, after)) return null
  const ended = slots.find(slot => judgeSlot(slot) === 'ended')
  const slot = ended === undefined ? null : describeSlot(ended, after)
  return slot === null ? null : { kind: 'task-failed', slot }
}

/** Tasks with the old spec can fail until the update begins. The deploy may be the fix for that. */
function createNewTaskCheck({ service }: ClusterService, before: Cluster): (task: Task) => boolean {
  const old = before.serviceById.get(service.id)
  const oldIds = new Set(old?.slots.flatMap(({ tasks }) => tasks.map(({ id }) => id)))
  const { state, startedAt } = service.update ?? {}
  const isOwnUpdate = state !== undefined && !isRollbackState(state) && startedAt !== old?.service.update?.startedAt
  const since = isOwnUpdate ? (startedAt ?? 0) : 0
  return task => !oldIds.has(task.id) && task.createdAt >= since
}

const isWaiting = ({ state, desired, error }: Task): boolean =>
  isLive(desired) && (state === 'new' || (state === 'pending' && error !== ''))

function hasConverged(entry: ClusterService, before: Cluster, after: Cluster): boolean {
  const { service, kind, running, desired } = entry
  if (kind === 'job') return followJob(entry, after).kind === 'converged'
  const { state = 'completed' } = service.update ?? {}
  return state.endsWith('completed') && (kind === 'server' ? running >= desired : !isRunAwaited(entry, before))
}

/**
 * A command waits for the run that it has started. It does not wait for a run that was due anyway, nor for the next run
 * of a timer. It does wait for a one-shot service that Swarm is still retrying.
 */
function isRunAwaited(entry: ClusterService, before: Cluster): boolean {
  const { service, kind, slots } = entry
  const old = findOld(service, before)
  const isSameRun = isSameSpec(runSettingsOf(service), old && runSettingsOf(old))
  const isNew = createNewTaskCheck(entry, before)
  const hasCompleted = ({ tasks }: Slot): boolean => tasks.some(task => isNew(task) && task.state === 'complete')
  return slots.some(slot =>
    isSameRun
      ? judgeSlot(slot) === 'ended' || (kind === 'one-shot' && isRetrying(slot))
      : (slot.liveTask ?? slot.downReason) !== null && slot.idleReason === null && !hasCompleted(slot),
  )
}

const isRetrying = ({ liveTask, tasks: [, previous] }: Slot): boolean =>
  liveTask !== null && liveTask.state !== 'complete' && previous !== undefined && hasFailed(previous)

function runSettingsOf({ specs }: Service): ApiServiceSpec {
  const { TaskTemplate = {}, Mode = {} } = asObject(specs.present as ApiServiceSpec)
  return { TaskTemplate, Mode }
}

export function formatServiceProgress(entry: ClusterService, before: Cluster): string {
  const { service, kind, slots, desired } = entry
  if (kind === 'job') return slots.some(isRetrying) ? 'the job has failed, and runs again' : 'the job runs'
  if (kind !== 'server' || service.update === null || service.update.state.endsWith('completed'))
    return formatReplicaProgress(entry)
  const isNew = createNewTaskCheck(entry, before)
  const replaced = slots.filter(({ runningTasks }) => runningTasks.some(isNew)).length
  return `${replaced} of ${formatCount(desired, 'task')} replaced`
}
