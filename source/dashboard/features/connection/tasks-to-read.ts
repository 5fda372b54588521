import { memoize } from '../../../basics/memoize.ts'
import type { ClusterService, SwarmEvent } from '../../../swarm/cluster/cluster.ts'
import { isUpdateRunning } from '../../../swarm/cluster/update-progress.ts'
import { findShownService } from '../../screens/shown-service.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'

/** Up to this many tasks, each reading includes all of them: some hundred kilobytes. */
const MAX_TASKS_IN_EACH_READING = 1_000
const MAX_INTERVAL_MS = 30_000
/** The manager looks up each service, and all IDs are part of the URL. */
const MAX_SERVICES = 25

/**
 * How often a reading includes the tasks of all services. One millisecond per task: a large swarm then sends as many
 * tasks per second as a swarm of a thousand.
 */
export function allTasksIntervalMs(tasks: number): number {
  return tasks <= MAX_TASKS_IN_EACH_READING ? 0 : Math.min(tasks, MAX_INTERVAL_MS)
}

/** Whether the last reading may contain tasks from earlier readings. */
export const hasOlderTasks = ({ swarm: { reading, polling } }: State): boolean =>
  reading !== null && polling.allTasksReadAt > 0 && allTasksIntervalMs(reading.cluster.snapshot.tasks.length) > 0

/**
 * The services whose tasks the next reading includes: those on the screen and those that are changing, in turn if there
 * are too many. `null`: all services, as during operations and questions, which may concern any task.
 */
export function servicesToRead(state: State): readonly string[] | null {
  const { now } = state
  const { reading, polling, operations, maintenance } = state.swarm
  if (reading === null || reading.host !== polling.host || polling.link.kind !== 'live') return null
  if (operations.question !== null || operations.running.length > 0 || maintenance.run !== null) return null
  const { snapshot, services, serviceById, nodeById } = reading.cluster
  if (polling.needsAllTasks || now - polling.allTasksReadAt >= allTasksIntervalMs(snapshot.tasks.length)) return null
  const changingIds = findChangingIds(services)
  if (changingIds === null) return null
  const { screen } = currentView(state)
  const nodeTasks = screen.kind === 'node' ? (nodeById.get(screen.ref?.id ?? '')?.tasks ?? []) : []
  const otherIds = [...new Set([...nodeTasks.map(({ serviceId }) => serviceId), ...changingIds])]
  const offset = (polling.lastRequestId * (MAX_SERVICES - 1)) % Math.max(1, otherIds.length)
  const shownId = findShownService(state)?.service.id ?? ''
  const ids = new Set([shownId, ...otherIds.slice(offset), ...otherIds.slice(0, offset)])
  return [...ids].filter(id => serviceById.has(id)).slice(0, MAX_SERVICES)
}

/** `null` if changes cannot be detected: engines before API 1.41 report no task counts. */
const findChangingIds = memoize((services: readonly ClusterService[]): readonly string[] | null =>
  services.some(({ service }) => service.status === null)
    ? null
    : services.filter(isChanging).map(({ service }) => service.id),
)

/**
 * The manager's own count of running tasks is part of every reading. It differs from the known tasks after a change.
 */
const isChanging = memoize(({ service, slots, isBelowTarget }: ClusterService): boolean => {
  if (isBelowTarget || isUpdateRunning(service) || slots.some(({ downReason }) => downReason !== null)) return true
  const knownCount = slots.reduce((sum, { tasks }) => sum + tasks.filter(({ state }) => state === 'running').length, 0)
  return knownCount !== service.status?.running
})

/** Whether the event may have changed tasks of several services, or of a service that no longer exists. */
export function concernsAllTasks({ kind }: SwarmEvent): boolean {
  return kind === 'node-state-changed' || kind === 'node-removed' || kind === 'service-removed'
}
