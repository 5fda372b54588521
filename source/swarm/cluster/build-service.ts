import { sum } from '../../basics/amounts.ts'
import { assertNever } from '../../basics/assert-never.ts'
import { memoize } from '../../basics/memoize.ts'
import { isLive } from '../rules/task-states.ts'
import { isPausedState } from '../rules/update-states.ts'
import { isJob, type Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import { buildSlots, type NodeLookup } from './build-slots.ts'
import type { ClusterService, Slot } from './cluster.ts'
import { endsByItself, findServiceKind, isAlwaysServer } from './service-kind.ts'
import { hasCondition } from './slots/slot-condition.ts'

/** Groups the tasks of a service by slot, and counts the running ones. */
export function buildService(
  service: Service,
  tasks: readonly Task[],
  lookup: NodeLookup,
  now: number,
): ClusterService {
  const kind = findServiceKind(service, tasks, now)
  const slots = buildSlots({ service, kind }, tasks, lookup)
  const running = slots.filter(slot => slot.isRunning).length
  const desired = countDesired(service, slots)
  const idle = kind === 'server' ? 0 : countIdle(service, slots)
  return {
    service: endsByItself(kind) ? correctPausedUpdate(service, slots) : service,
    kind,
    slots,
    running,
    stopping: sum(slots.map(({ stoppingTasks }) => stoppingTasks.length)),
    unreported: slots.filter(({ downReason }) => downReason?.kind === 'unreported').length,
    desired,
    idle,
    isBelowTarget: kind === 'server' ? running < desired : hasTooFewActive(service, slots, desired - idle),
    dockerCounts: service.status ?? countLikeDaemon(service, tasks),
  }
}

/** Whether time alone can change the kind: a task that runs for long shows that the service is a server. */
export const dependsOnClock = memoize(
  ({ service, slots }: ClusterService): boolean =>
    !isJob(service) &&
    !isAlwaysServer(service) &&
    ['complete', 'running'].every(state => slots.some(({ tasks }) => tasks.some(task => task.state === state))),
)

export const hasOutdatedKind = ({ service, kind, slots }: ClusterService, now: number): boolean =>
  findServiceKind(
    service,
    slots.flatMap(({ tasks }) => tasks),
    now,
  ) !== kind

/** The daemon also counts the tasks of a job that Swarm has deleted. A global service desires no completed slots. */
function countIdle({ mode, status }: Service, slots: readonly Slot[]): number {
  const idle = slots.filter(slot => slot.idleReason !== null && (mode.kind !== 'global' || slot.liveTask !== null))
  return Math.max(status?.completed ?? 0, idle.length)
}

/**
 * Swarm pauses an update when a new task ends within the monitoring time, even with exit code 0. If a new task has
 * completed in each slot, nothing is left to do. Swarm records no time for a pause.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (Run: failureTriggersAction)
 */
function correctPausedUpdate(service: Service, slots: readonly Slot[]): Service {
  const { update } = service
  if (update === null || !isPausedState(update.state)) return service
  const isDone = ({ state, createdAt }: Task) => state === 'complete' && createdAt >= (update.startedAt ?? 0)
  const wanted = slots.filter(slot => (slot.liveTask ?? slot.downReason ?? slot.idleReason) !== null)
  if (!wanted.every(({ tasks }) => tasks.some(isDone))) return service
  const state = update.state === 'paused' ? 'completed' : 'rollback_completed'
  return { ...service, update: { ...update, state, completedAt: update.startedAt, message: PAUSED_BY_COMPLETION } }
}

const PAUSED_BY_COMPLETION = 'Docker says paused, because a task has completed'

/**
 * For a global service, the daemon counts the tasks with the desired state `running`. That leaves out tasks that wait
 * for a restart and tasks that are not restarted, so their slots are counted here too. It counts a slot twice if the
 * slot has two tasks, as in a start-first update.
 */
function countDesired(service: Service, slots: readonly Slot[]): number {
  const { mode, status } = service
  switch (mode.kind) {
    case 'replicated':
      return mode.replicas
    case 'replicated-job':
      return mode.totalCompletions
    case 'global':
    case 'global-job': {
      const wanted = slots.filter(slot => slot.liveTask !== null || slot.downReason !== null).length
      return mode.kind === 'global' ? Math.max((status?.desired ?? 0) - sum(slots.map(countSurplus)), wanted) : wanted
    }
    default:
      return assertNever(mode)
  }
}

const countSurplus = ({ tasks }: Slot): number =>
  Math.max(0, tasks.filter(({ desired }) => desired === 'running').length - 1)

/**
 * For a service whose tasks end by themselves: whether fewer of them run, or are starting normally, than could run now.
 * `remaining`: the completions that are left.
 */
function hasTooFewActive(service: Service, slots: readonly Slot[], remaining: number): boolean {
  const maxConcurrent = service.mode.kind === 'replicated-job' ? service.mode.maxConcurrent : remaining
  const active = slots.filter(slot => hasCondition(slot, ['working', 'starting'])).length
  return active < Math.min(maxConcurrent, remaining)
}

/**
 * Calculates the daemon's counts for engines that do not send `ServiceStatus` (before API 1.41).
 * Source: moby/swarmkit manager/controlapi/service.go (ListServiceStatuses).
 */
function countLikeDaemon(service: Service, tasks: readonly Task[]): ClusterService['dockerCounts'] {
  const countedTasks = isJob(service) ? tasks.filter(task => task.jobIteration === service.jobIteration) : tasks
  const running = countedTasks.filter(task => task.state === 'running').length
  const completed = countedTasks.filter(task => task.state === 'complete').length
  switch (service.mode.kind) {
    case 'replicated':
      return { running, desired: service.mode.replicas, completed: 0 }
    case 'global':
      return { running, desired: countedTasks.filter(task => task.desired === 'running').length, completed: 0 }
    case 'replicated-job':
      return { running, desired: service.mode.maxConcurrent, completed }
    case 'global-job': {
      const unfinished = countedTasks.filter(task => isLive(task.desired) && task.state !== 'complete').length
      return { running, desired: unfinished, completed }
    }
    default:
      return assertNever(service.mode)
  }
}
