import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { hasCrashed } from '../../swarm/cluster/service-kind.ts'
import { estimateRestartMs, isLikelyToWork, listWorkingSlots } from '../../swarm/cluster/stability.ts'
import { isUpdateRunning } from '../../swarm/cluster/update-progress.ts'
import { hasFailedToStart, isEvicted } from '../../swarm/life/outcome.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { describeFailedTask } from '../commands/follow-services.ts'
import type { ResultDetail } from './result-detail.ts'

/** A service that a sequence has changed. */
export type FinishedService = {
  readonly id: string
  readonly name: string
  /** Of its spec at the end of its step. */
  readonly version: string
  /** Of its live tasks then. They differ from `version` on some engines. */
  readonly taskVersions: ReadonlySet<string>
  /** The replaced tasks that do not count: those from before the step, and those that one node could not start. */
  readonly oldTaskIds: ReadonlySet<string>
  /** The end of the step, by the swarm's clock. */
  readonly finishedAt: number
  /** The tasks that a service must keep if it was broken before. `null` for other services: no task may fail. */
  readonly minTasks: number | null
}

/** `before` and `after`: the readings at both ends of the step. */
type FinishedStep = { readonly before: Cluster; readonly after: Cluster; readonly wasBroken: boolean }

export function toFinishedService(entry: ClusterService, { before, after, wasBroken }: FinishedStep): FinishedService {
  const { service, slots } = entry
  const old = before.serviceById.get(service.id) ?? entry
  const knownIds = new Set(old.slots.flatMap(({ tasks }) => tasks.map(({ id }) => id)))
  const replaced = slots.flatMap(({ tasks, liveTask }) => tasks.filter(task => task !== liveTask))
  return {
    id: service.id,
    name: service.name,
    version: service.template.version,
    taskVersions: new Set(slots.flatMap(({ liveTask }) => liveTask?.template.version ?? [])),
    oldTaskIds: new Set(replaced.filter(task => knownIds.has(task.id) || hasFailedToStart(task)).map(({ id }) => id)),
    finishedAt: after.snapshot.takenAt,
    minTasks: wasBroken ? listWorkingSlots(old, before).length : null,
  }
}

/** The failure of a finished service that stops its sequence, or `null`. Times after `until` do not count. */
export function findStepFailure(
  finished: FinishedService,
  cluster: Cluster,
  until = Number.POSITIVE_INFINITY,
): ResultDetail | null {
  if (finished.minTasks === null) return findNewFailure(finished, cluster, until)
  const tasks = checkKeptTasks(finished, cluster)
  return tasks.kind === 'fewer-tasks' && cluster.snapshot.takenAt <= until ? tasks : null
}

/**
 * The first task that has failed since the step of its service began, and not after `until`, by the swarm's clock. `null` if
 * there is none, or if the service has another version by now.
 */
export function findNewFailure(
  { id, version, taskVersions, oldTaskIds }: FinishedService,
  cluster: Cluster,
  until = Number.POSITIVE_INFINITY,
): ResultDetail | null {
  const entry = cluster.serviceById.get(id)
  if (entry?.service.template.version !== version) return null
  const [first] = entry.slots
    .flatMap(slot => slot.tasks.map(task => ({ slot, task })))
    .filter(({ task }) => hasCrashed(task, entry.kind) && !isEvicted(task))
    .filter(({ task }) => task.stateAt <= until && taskVersions.has(task.template.version) && !oldTaskIds.has(task.id))
    .toSorted((one, other) => one.task.stateAt - other.task.stateAt)
  return first === undefined ? null : describeFailedTask(first.slot, first.task, entry.service, cluster)
}

/** `open`: the update still runs, or the missing tasks may still start. */
type KeptTasks = { readonly kind: 'kept' | 'open' } | (ResultDetail & { readonly kind: 'fewer-tasks' })

/** Compares the tasks of a service that was broken with those before its step. A later update by others does not count. */
export function checkKeptTasks({ id, version, minTasks, finishedAt }: FinishedService, cluster: Cluster): KeptTasks {
  const entry = cluster.serviceById.get(id)
  if (entry === undefined || minTasks === null || minTasks === 0) return { kind: 'kept' }
  const { service, slots, desired } = entry
  if (service.template.version !== version && !service.update?.state.startsWith('rollback')) return { kind: 'kept' }
  if (isUpdateRunning(service) && findUnplacedTask(entry, cluster) === null) return { kind: 'open' }
  const working = listWorkingSlots(entry, cluster)
  const needed = Math.min(minTasks, desired)
  const now = cluster.snapshot.takenAt
  const isEarly = now - Math.max(finishedAt, service.updatedAt) <= estimateRestartMs(service)
  // In a paused update, old tasks may run only until their next crash.
  if (working.length >= needed) return { kind: isEarly && service.update?.state === 'paused' ? 'open' : 'kept' }
  const possible = new Set([...working, ...slots.filter(slot => isLikelyToWork(slot, entry, now))])
  return isEarly || possible.size >= needed
    ? { kind: 'open' }
    : { kind: 'fewer-tasks', running: working.length, before: minTasks }
}

/** A new task that has had no node for longer than a restart takes. Its update waits for it without a limit. */
export function findUnplacedTask({ service, slots, stopping }: ClusterService, cluster: Cluster): ResultDetail | null {
  if (!isUpdateRunning(service) || stopping > 0) return null
  const isUnplaced = ({ state, createdAt }: Task): boolean =>
    state === 'pending' &&
    createdAt >= (service.update?.startedAt ?? 0) &&
    cluster.snapshot.takenAt - createdAt > estimateRestartMs(service)
  const slot = slots.find(({ liveTask }) => liveTask !== null && isUnplaced(liveTask))
  return slot?.liveTask ? describeFailedTask(slot, slot.liveTask, service, cluster) : null
}
