import { HOUR_MS } from '../../../basics/time-units.ts'
import { SLACK_MS } from '../../life/node-times.ts'
import { hasEndedByItself, hasFailedToStart } from '../../life/outcome.ts'
import { isTerminal } from '../../rules/task-states.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterNode, ClusterService } from '../cluster.ts'
import { findPersistentMounts, hasRun, isPath } from '../data/local-data.ts'
import {
  findRejectedMounts,
  findVersion,
  isOnlyForced,
  listDeletedTasks,
  listKnownTasks,
} from '../updates/task-version.ts'
import { findAllowedNodes, findEligibleNodes, isDownOrDrained } from './placement.ts'
import { findRejectingNodes } from './replacement.ts'

/** A node where a service has run before its tasks were rejected on others. */
export type FormerNode = {
  readonly entry: ClusterNode
  /** The tasks show that it is the right node. Otherwise it is a guess. */
  readonly isCertain: boolean
}

/**
 * Finds a former node that is down or drained. It is certain if the failing version has worked there, and a guess if the
 * node has only left before the failures. Deleted tasks matter: rejected tasks replace Swarm's own history within half a minute.
 */
export function findFormerNode(entry: ClusterService, cluster: Cluster): FormerNode | null {
  const { service, slots } = entry
  const rejecting = findRejectingNodes(entry)
  const [failure] = rejecting.values()
  if (failure === undefined || service.mode.kind !== 'replicated') return null
  const absent = findAllowedNodes(service, cluster.nodes).filter(
    ({ node }) => isDownOrDrained(node) && !rejecting.has(node.id),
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
  const [proven] = [...witnesses.flatMap(({ tasks }) => tasks), ...listDeletedTasks(entry, cluster)]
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

/**
 * Finds the available node where a single replica has last run with the path for which it is now rejected. It is a guess
 * if the service has data on several nodes.
 */
export function findNodeWithPath(entry: ClusterService, cluster: Cluster): FormerNode | null {
  const { service, desired, running } = entry
  if (service.mode.kind !== 'replicated' || desired !== 1 || running > 0) return null
  const tasks = listKnownTasks(entry, cluster).toSorted((one, other) => other.createdAt - one.createdAt)
  const ended = tasks.find(({ state }) => isTerminal(state))
  const paths = (ended ? findRejectedMounts(ended, service) : []).filter(one => one.type === 'bind' || isPath(one))
  if (paths.length === 0) return null
  const runs = tasks.filter(
    task => hasRun(task) && paths.every(({ source }) => task.template.mountSources.includes(source)),
  )
  const [last] = runs
  const node = findEligibleNodes(service, cluster.nodes).find(({ node: { id } }) => id === last?.nodeId)
  if (last === undefined || node === undefined) return null
  const hasLostPath = tasks
    .slice(0, tasks.indexOf(last))
    .some(task => task.nodeId === last.nodeId && hasFailedToStart(task))
  const isCertain = findPersistentMounts(entry).length === 0 || runs.every(({ nodeId }) => nodeId === last.nodeId)
  return hasLostPath ? null : { entry: node, isCertain }
}
