import { memoizePair } from '../../../basics/memoize.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { findActivity } from '../../../swarm/cluster/slots/find-activity.ts'
import { formatTaskName } from '../../../swarm/snapshot/task.ts'
import type { State } from '../../state/state.ts'
import { factsDetail, tableDetail, textDetail } from '../details/details.tsx'
import type { Detail } from '../panels/panel.ts'
import type { TaskRow } from '../tasks/task-rows.ts'
import { TASKS } from '../tasks/tasks.tsx'
import { explainMissingUsage } from '../usage/usage-table.ts'
import { briefNodeFacts } from './node-facts.ts'

/** A node below a list: the tasks that it has at present, and its facts. `listed`: the visible columns of `NODES`. */
export function nodeDetails(
  state: State,
  entry: ClusterNode | null | undefined,
  listed: readonly string[] = [],
): readonly Detail[] {
  const cluster = state.swarm.reading?.cluster
  if (entry == null || cluster === undefined) return []
  const { node, name } = entry
  const tasks = listPresentTasks(entry, cluster)
  const columns = (TASKS.columns ?? []).filter(({ name }) => name !== 'node')
  const advice = explainMissingUsage(state, node.id)
  return [
    ...(advice.length === 0 ? [] : [textDetail(state, 'Not measured', () => advice)]),
    ...tableDetail(state, `Tasks on ${name}`, { ...TASKS, columns }, tasks),
    factsDetail(state, `Node ${name}`, briefNodeFacts(state, entry, cluster, listed)),
  ]
}

/** The task of a global service does not repeat the name of its node. */
const listPresentTasks = memoizePair(({ tasks, name }: ClusterNode, cluster: Cluster): readonly TaskRow[] =>
  tasks
    .filter(task => findActivity(task, cluster) !== 'ended')
    .map(task => ({ task, name: formatTaskName(task, cluster).replace(`.${name}`, ''), isHistory: false })),
)
