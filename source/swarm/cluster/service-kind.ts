import { isTrueInGo } from '../../basics/amounts.ts'
import { getField } from '../../basics/objects.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../basics/time-units.ts'
import { MIN_TIMER_DELAY_MS } from '../life/outcome.ts'
import { measureSeenRuntime } from '../life/task-life.ts'
import { isJob, type Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import { hasProbablyFailedHealthCheck } from './slots/task-end.ts'

/**
 * Only a `server` is meant to keep running. The tasks of the others end by themselves: those of a `job` and a `one-shot`
 * service once, those of a `cron` service each time a scheduler has updated it, and those of a `timer` after each restart
 * delay. `status --json` contains the kinds, and scripts match them: never rename one.
 */
export type ServiceKind = 'server' | 'job' | 'one-shot' | 'cron' | 'timer'

export type TaskDates = Pick<Task, 'state' | 'nodeId' | 'createdAt' | 'stateAt'>

/**
 * Decides whether a service is meant to keep running. Swarm knows this only for jobs, and many servers exit with 0 when
 * their machine shuts down. So a service is a server unless its spec and its tasks both show otherwise.
 */
export function findServiceKind(service: Service, tasks: readonly TaskDates[], now: number): ServiceKind {
  if (isJob(service)) return 'job'
  const declared = getField(service.labels, KEEPS_RUNNING_LABEL)?.toLowerCase()
  if (declared === 'true') return 'server'
  const isRestarted = service.restartCondition === 'any'
  if (!isRestarted && isTrueInGo(getField(service.labels, CRON_LABEL))) return 'cron'
  if (declared === 'false') return isRestarted ? 'timer' : 'one-shot'
  if (hasSpecOfServer(service)) return 'server'
  if (isRestarted) return hasRunAsTimer(service, tasks, now) ? 'timer' : 'server'
  return hasRunOnce(service, tasks, now) ? 'one-shot' : 'server'
}

/** `true` or `false`, for a service that the rules misjudge. */
export const KEEPS_RUNNING_LABEL = 'swarmtop.keeps-running'
/** The label by which crazy-max/swarm-cronjob finds its services. */
export const CRON_LABEL = 'swarm.cronjob.enable'
export const PROXY_LABEL = 'traefik.enable'

/** Whether the spec alone shows that the service is meant to keep running, whatever its tasks do. */
export const isAlwaysServer = (service: Service): boolean =>
  findServiceKind(service, [{ state: 'complete', nodeId: '', createdAt: 0, stateAt: 0 }], 0) === 'server'

/** Ports, a route of a proxy, a health check and replicas are of no use for a program that ends. */
function hasSpecOfServer(service: Service): boolean {
  const { ports, labels, mode } = service
  const isRouted = isTrueInGo(getField(labels, PROXY_LABEL))
  return ports.length > 0 || isRouted || hasHealthCheck(service) || (mode.kind === 'replicated' && mode.replicas > 1)
}

/** A health check of the image is not visible to the managers. */
export const hasHealthCheck = ({ settings: { healthCheck } }: Service): boolean =>
  healthCheck !== null && healthCheck.test[0] !== 'NONE'

/** A server would be down for too long after each exit, so only timers have such a delay. */
const CERTAIN_TIMER_DELAY_MS = 10 * MINUTE_MS

/** A task waits for the restart delay before it runs. */
function hasRunAsTimer({ settings }: Service, tasks: readonly TaskDates[], now: number): boolean {
  const { delayMs } = settings.restart
  const maxMs = delayMs >= CERTAIN_TIMER_DELAY_MS ? Number.POSITIVE_INFINITY : delayMs + HOUR_MS
  return delayMs >= MIN_TIMER_DELAY_MS && hasOnlyShortRuns(tasks, maxMs, now)
}

/** Many servers have `on-failure`, but hardly any has `none`. With `none`, a completed task may have any lifetime. */
function hasRunOnce({ restartCondition, mode }: Service, tasks: readonly TaskDates[], now: number): boolean {
  if (restartCondition !== 'none')
    return hasOnlyShortRuns(tasks, HOUR_MS, now) && !(mode.kind === 'global' && keepsRunningOnMostNodes(tasks, now))
  const times = tasks.map(task => (task.state === 'complete' ? { ...task, stateAt: task.createdAt } : task))
  return hasOnlyShortRuns(times, DAY_MS, now)
}

/** Whether most tasks have outlasted the completed ones by far. A task on a single node may only be slow. */
function keepsRunningOnMostNodes(tasks: readonly TaskDates[], now: number): boolean {
  const latest = new Map(tasks.toSorted((a, b) => a.createdAt - b.createdAt).map(task => [task.nodeId, task]))
  const { complete = [], running = [] } = Object.groupBy(latest.values(), ({ state }) => state)
  const minMs = Math.max(...complete.map(({ createdAt, stateAt }) => stateAt - createdAt)) + 10 * MINUTE_MS
  return complete.length > 0 && running.filter(({ createdAt }) => now - createdAt >= minMs).length > complete.length
}

/**
 * Whether a task has completed, and no task has lived longer than `maxMs`. A lifetime can be longer than the run: it
 * includes the time pending. If the container was pruned, the engine also resets the task's timestamp when it restarts.
 */
const hasOnlyShortRuns = (tasks: readonly TaskDates[], maxMs: number, now: number): boolean =>
  tasks.some(({ state }) => state === 'complete') &&
  tasks.every(
    ({ state, createdAt, stateAt }) =>
      !HAS_RUN.has(state) || (state === 'running' ? now : stateAt) - createdAt <= maxMs,
  )

const HAS_RUN: ReadonlySet<string> = new Set(['running', 'complete', 'failed', 'shutdown'])

/** Whether the task ended although it should not have. The task of a server should not end, whatever its exit code. */
export const hasEndedUnexpectedly = ({ state }: Pick<Task, 'state'>, kind: ServiceKind): boolean =>
  state === 'failed' || state === 'rejected' || (state === 'complete' && kind === 'server')

/**
 * Whether the task has exited with 0 after some work, as many workers do to be restarted with fresh memory. A task that
 * was last seen starting has done no work: a health check of its image has probably stopped it.
 */
export const hasRecycledItself = (task: Task): boolean =>
  task.state === 'complete' &&
  task.lostWith === null &&
  task.template.isAlwaysRestarted &&
  task.stateAt - task.createdAt >= MIN_WORK_MS + task.template.restartDelayMs &&
  (measureSeenRuntime(task) ?? MIN_SEEN_WORK_MS) >= MIN_SEEN_WORK_MS &&
  task.seen.earlier?.state !== 'starting' &&
  !hasProbablyFailedHealthCheck(task)

/** From the creation of the task, so a slow start is part of it. */
const MIN_WORK_MS = MINUTE_MS
/** From its start, if a reading has shown that. */
const MIN_SEEN_WORK_MS = MINUTE_MS / 2

/** Whether the task ended unexpectedly, and has not recycled itself. */
export const hasEndedBadly = (task: Task, kind: ServiceKind): boolean =>
  hasEndedUnexpectedly(task, kind) && !hasRecycledItself(task)

/** Whether the task counts towards a series of failures. The loss of a node ends a run, but is no crash of a server or a job. */
export const hasCrashed = (task: Task, kind: ServiceKind): boolean =>
  hasEndedBadly(task, kind) && (task.lostWith === null || endsByItself(kind))

/** Whether the task ended badly, or was lost with its node. */
export const countsAsFailure = (task: Task, kind: ServiceKind): boolean =>
  hasEndedBadly(task, kind) || task.state === 'orphaned'

/** One-shot services, cron services and timers: Swarm treats them as servers, but their tasks are meant to end. */
export const endsByItself = (kind: ServiceKind): boolean => kind !== 'server' && kind !== 'job'
