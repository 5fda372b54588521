/*
 * `docker restart` ends the task of a container. Swarm starts another task, and the first container runs on beside it,
 * even after a drain. The node removes it only when Swarm deletes that task from the history.
 */

import { formatList, formatNames } from '../../../basics/name-lists.ts'
import { sortUnique } from '../../../basics/text.ts'
import type { NodeHealth } from '../../nodes/health.ts'
import { isTerminal } from '../../rules/task-states.ts'
import { formatTaskName } from '../../snapshot/task.ts'
import type { Cluster, ClusterNode } from '../cluster.ts'

/** The ended tasks of a node. Read them before its containers: a task that ends in between is no leftover. */
export const listEndedTaskIds = (nodeId: string, { tasksByNode }: Cluster): readonly string[] =>
  (tasksByNode.get(nodeId) ?? []).flatMap(({ id, state }) => (isTerminal(state) ? id : []))

/** `a leftover container of the ended task web.1: 74772642ebfa`, or `''` if none is known to run. Untrusted text. */
export function formatLeftoverContainers(
  { node }: ClusterNode,
  health: NodeHealth | undefined,
  cluster: Cluster,
): string {
  const tasks = cluster.tasksByNode.get(node.id)?.filter(({ id }) => health?.leftoverTaskIds?.includes(id)) ?? []
  if (tasks.length === 0 || node.state === 'down') return ''
  const names = formatList(sortUnique(tasks.map(task => formatTaskName(task, cluster))))
  const ids = formatNames(tasks.map(({ containerId }) => containerId.slice(0, 12)))
  return tasks.length === 1
    ? `a leftover container of the ended task ${names}: ${ids}`
    : `leftover containers of ended tasks of ${names}: ${ids}`
}
