import { HOUR_MS } from '../../basics/time-units.ts'
import { SLACK_MS } from '../life/node-times.ts'
import { hasEndedByItself, hasFailedToStart } from '../life/outcome.ts'
import type { Task } from '../snapshot/task.ts'
import type { Cluster, ClusterNode, ClusterService } from './cluster.ts'
import { findPersistentMounts, hasRun } from './local-data.ts'
import { findAllowedNodes } from './placement.ts'
import { findRejectingNodes } from './replacement.ts'
import { findVersion, isOnlyForced } from './task-version.ts'

/** A node that is down or drained, and whose return would end the failures of a service. */
export type FormerNode = {
  readonly entry: ClusterNode
  /** A task shows that the failing version has worked there. Otherwise the node has only left before the failures. */
  readonly isCertain: boolean
}

/**
 * Finds the former node of a service whose tasks can't start on their new nodes.
 * `seen`: tasks of earlier readings. Rejected tasks replace Swarm's own history within half a minute.
 */
export function findFormerNode(entry: ClusterService, cluster: Cluster, seen: readonly Task[]): FormerNode | null {
  const { service, slots } = entry
  const rejecting = findRejectingNodes(entry)
  const [failure] = rejecting.values()
  if (failure === undefined || service.mode.kind !== 'replicated') return null
  const absent = findAllowedNodes(service, cluster.nodes).filter(
    ({ node }) => (node.state === 'down' || node.availability === 'drain') && !rejecting.has(node.id),
  )
  if (absent.length === 0) return null
  const failing = slots.filter(({ isRunning, tasks }) => !isRunning && tasks.some(hasFailedToStart))
  if (failing.length === 0) return null

  const hasWorked = (task: Task): boolean =>
    hasRun(task) &&
    task.containerId !== '' &&
    !hasEndedByItself(task) &&
    findVersion(task, service) === findVersion(failure, service)
  // The node of another slot does not have the data of this one.
  const witnesses = findPersistentMounts(entry).length > 0 ? failing : slots
  const [proven] = [...witnesses.flatMap(({ tasks }) => tasks), ...seen]
    .filter(hasWorked)
    .toSorted((one, other) => other.createdAt - one.createdAt)
    .flatMap(({ nodeId }) => absent.filter(({ node }) => node.id === nodeId))
  if (proven !== undefined) return { entry: proven, isCertain: true }

  // Swarm has deleted the tasks between these two times, so the failures began there.
  const deployedAt = isOnlyForced(service) ? service.createdAt : (service.update?.startedAt ?? service.createdAt)
  const cut = failing.find(({ tasks }) => !tasks.some(task => hasRun(task) && !hasFailedToStart(task)))
  const listedAt = cut?.tasks.findLast(hasFailedToStart)?.createdAt ?? 0
  const [latest] = absent
    .filter(
      ({ node }) => node.updatedAt > Math.max(deployedAt, listedAt - HOUR_MS) && node.updatedAt < listedAt + SLACK_MS,
    )
    .toSorted((one, other) => other.node.updatedAt - one.node.updatedAt)
  return latest === undefined ? null : { entry: latest, isCertain: false }
}
