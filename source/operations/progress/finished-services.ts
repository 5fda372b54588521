import type { Cluster, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { hasCrashed } from '../../swarm/cluster/service-kind.ts'
import { STEADY_MS } from '../../swarm/cluster/stability.ts'
import { judgePausedUpdate } from '../../swarm/cluster/versions.ts'
import { hasFailedToStart, isEvicted } from '../../swarm/life/outcome.ts'
import { describeFailedTask } from '../commands/follow-services.ts'
import type { ResultDetail } from './result-detail.ts'
import { isUnlikelyToRun } from './slot-state.ts'

/**
 * A service that a sequence has changed. `version`: of its spec then. `taskVersions`: of its live tasks, which differ from
 * it on some engines. `oldTaskIds`: the tasks that were replaced by then.
 */
export type FinishedService = {
  readonly id: string
  readonly name: string
  readonly version: string
  readonly taskVersions: ReadonlySet<string>
  readonly oldTaskIds: ReadonlySet<string>
}

export const toFinishedService = ({ service, slots }: ClusterService): FinishedService => ({
  id: service.id,
  name: service.name,
  version: service.template.version,
  taskVersions: new Set(slots.flatMap(({ liveTask }) => liveTask?.template.version ?? [])),
  oldTaskIds: new Set(
    slots.flatMap(({ tasks, liveTask }) => tasks.flatMap(task => (task === liveTask ? [] : task.id))),
  ),
})

/**
 * The first task that has failed since its service was finished, and not after `until`, by the swarm's clock. `null` if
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

/** Whether the service has a paused update, or a slot that fails. */
export function isServiceFailing(entry: ClusterService, { snapshot: { takenAt } }: Cluster): boolean {
  const paused = judgePausedUpdate(entry, takenAt)
  if (paused !== null && paused !== 'done') return true
  return entry.slots.some(slot => isUnlikelyToRun(slot) || isBetweenCrashes(slot, entry, takenAt))
}

/** A slot in a crash loop may be running at this moment. It has recovered once its task has clearly outlived the last one. */
function isBetweenCrashes({ tasks: [live, last] }: Slot, { kind }: ClusterService, now: number): boolean {
  if (last === undefined || !hasCrashed(last, kind) || last.template.version !== live?.template.version) return false
  const lifetimeMs = hasFailedToStart(last) ? 0 : last.stateAt - last.createdAt
  return now - last.stateAt < STEADY_MS.sequence && (live.state !== 'running' || now - live.stateAt < 2 * lifetimeMs)
}
