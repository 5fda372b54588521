import { decideActivity, type TaskActivity } from '../../rules/task-activity.ts'
import { isLive } from '../../rules/task-states.ts'
import type { Node } from '../../snapshot/node.ts'
import type { Task } from '../../snapshot/task.ts'
import type { ClusterNode, NodeIndex } from '../cluster.ts'

/** The activity of a task of a reading. A node that was removed is absent. */
export const findActivity = (task: Task, { nodeById }: NodeIndex): TaskActivity =>
  decideActivity(task, nodeById.get(task.nodeId)?.isAbsent ?? true)

/** Swarm has replaced or removed the task without waiting for its end, because its node is down or removed. */
export const isGivenUp = ({ desired }: Task, node: Node | undefined): boolean =>
  !isLive(desired) && (node?.state ?? 'down') === 'down'

/** Whether nothing has to wait for the task: it has ended, or Swarm has given it up. */
export const isTaskOver = (task: Task, nodes: NodeIndex): boolean =>
  findActivity(task, nodes) === 'ended' || isGivenUp(task, nodes.nodeById.get(task.nodeId)?.node)

/** Whether the container of the task is known to work, and to use CPU and memory. This includes stopping tasks. */
export const hasWorkingContainer = (task: Task, nodes: NodeIndex): boolean =>
  task.state === 'running' && findActivity(task, nodes) !== 'unknown'

/** A drained node is not free while tasks stop or jobs run on it. */
export const isDraining = ({ node, running, stopping }: ClusterNode): boolean =>
  node.availability === 'drain' && running + stopping > 0

/** `1 running, 2 stopping`; `''` if the node has neither. */
export const formatBusyTasks = ({ running, stopping }: ClusterNode): string =>
  [running > 0 && `${running} running`, stopping > 0 && `${stopping} stopping`].filter(Boolean).join(', ')
