import { memoize } from '../../../basics/memoize.ts'
import { SLACK_MS } from '../../life/node-times.ts'
import { hasFailedToStart, isEvicted, isMissingImage } from '../../life/outcome.ts'
import type { Task } from '../../snapshot/task.ts'
import type { ClusterService } from '../cluster.ts'
import { hasRun } from '../data/local-data.ts'
import { createWantedFilter, isSameVersion } from '../updates/task-version.ts'

/**
 * Whether a service is past its first start. Swarm deletes old tasks: all of them with a task history limit of 0 or 1,
 * or without replicas. So a service also counts if the tasks from its creation are gone, although they may not have run.
 */
export function hasServiceRun({ service, slots }: Pick<ClusterService, 'service' | 'slots'>): boolean {
  const tasks = slots.flatMap(slot => slot.tasks)
  if (tasks.length === 0) return service.hasPreviousSpec
  const hasFirstTask = tasks.some(({ createdAt }) => createdAt - service.createdAt <= SLACK_MS)
  return !hasFirstTask || tasks.some(task => isEvicted(task) || (hasRun(task) && !hasFailedToStart(task)))
}

/**
 * Whether the slot of a task has used all restarts of `max_attempts`, so that Swarm does not replace the task. Swarm
 * counts every replacement since the last change of the spec, whatever its cause. It also counts those of deleted tasks,
 * which a reading does not show.
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (shouldRestart)
 */
export function hasUsedAllRestarts(task: Task, { service, slots }: ClusterService, now: number): boolean {
  const { maxAttempts, windowMs } = service.settings.restart
  if (maxAttempts === 0) return false
  const tasks = slots.find(slot => slot.tasks.includes(task))?.tasks ?? []
  const replacements = tasks
    .filter(other => isSameVersion(other, task, service))
    .toSorted((one, other) => one.createdAt - other.createdAt)
    .slice(1)
  return replacements.filter(({ createdAt }) => windowMs === 0 || now - createdAt < windowMs).length >= maxAttempts
}

/** The nodes on which the last task with the present version of a service could not start: that task, by node ID. */
export const findRejectingNodes = memoize(({ service, slots }: ClusterService): ReadonlyMap<string, Task> => {
  const tasks = slots.flatMap(slot => slot.tasks)
  if (!tasks.some(cannotStart)) return new Map()
  const newest = tasks.reduce((latest, task) => (task.createdAt > latest.createdAt ? task : latest))
  const isWanted = createWantedFilter({ service, slots })
  // A node lacks or has an image whatever the other settings are, so a rollback does not change that.
  const lacksImage = (task: Task): boolean => task.image === service.image && isMissingImage(task.error)
  const lackingIds = new Set(tasks.filter(lacksImage).map(({ nodeId }) => nodeId))
  const hasGotImage = (task: Task): boolean =>
    task.image === service.image && lackingIds.has(task.nodeId) && !cannotStart(task)
  const attempts = tasks
    .filter(task => lacksImage(task) || hasGotImage(task) || (isWanted(task) && isSameVersion(task, newest, service)))
    .filter(task => cannotStart(task) || (hasRun(task) && !wasCancelled(task)))
    .toSorted((one, other) => one.createdAt - other.createdAt)
  const lastOnNode = new Map(attempts.map(task => [task.nodeId, task]))
  return new Map([...lastOnNode].filter(([, task]) => cannotStart(task)))
})

/** A task that is stuck on an error counts like a rejected one. */
const cannotStart = (task: Task): boolean => hasFailedToStart(task) || (task.state === 'preparing' && task.error !== '')

/** Swarm has stopped the task before it had a container. */
const wasCancelled = ({ state, containerId }: Task): boolean => state === 'shutdown' && containerId === ''
