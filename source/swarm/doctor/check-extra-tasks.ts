import { formatList } from '../../basics/name-lists.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService, Slot } from '../cluster/cluster.ts'
import { findIrregularServices, findIrregularSlots } from '../cluster/notable.ts'
import { isUpdateRunning } from '../cluster/updates/update-progress.ts'
import { findStopBegin } from '../life/task-times.ts'
import { formatNodeName, type Task } from '../snapshot/task.ts'
import { type CheckResult, type Explanations, groupIntoFinding } from './finding.ts'
import { type Subjects, slotSubject } from './subject.ts'

/** Finds containers that work although their service does not need them. Swarm does not remove them by itself. */
export const checkExtraTasks = (cluster: Cluster): readonly CheckResult[] =>
  findIrregularServices(cluster.services).flatMap(entry => [
    ...findOverdueStops(entry, cluster),
    ...findDuplicates(entry, cluster),
  ])

/** Covers a busy engine, and reports that an election has delayed. */
const TOLERANCE_MS = 2 * MINUTE_MS

function findOverdueStops(entry: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const subjects = findIrregularSlots(entry).flatMap(slot => {
    const tasks = listOverdueStops(slot, cluster)
    const since = Math.min(...tasks.map(findStopBegin))
    return tasks.length === 0 ? [] : slotSubject(entry, slot, { since, detail: formatTasks(tasks, cluster) })
  })
  return groupIntoFinding(subjects, {
    id: `stop-overdue ${entry.service.id}`,
    kind: 'stop-overdue',
    severity: 'degraded',
  })
}

/** A node that was down begins to stop its tasks when it returns. That was at its last change, or earlier. */
export const listOverdueStops = ({ stoppingTasks }: Slot, { nodeById, snapshot }: Cluster): readonly Task[] =>
  stoppingTasks.filter(task => {
    const since = Math.max(findStopBegin(task), nodeById.get(task.nodeId)?.node.updatedAt ?? 0)
    return task.state === 'running' && snapshot.takenAt - since >= task.template.stopGraceMs + TOLERANCE_MS
  })

/**
 * A running update removes duplicates when it reaches their slot.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (isSlotDirty)
 */
function findDuplicates(entry: ClusterService, cluster: Cluster): readonly CheckResult[] {
  if (isUpdateRunning(entry.service)) return []
  const subjects = findIrregularSlots(entry).flatMap(slot => {
    const { runningTasks: tasks } = slot
    const since = Math.max(...tasks.map(({ stateAt }) => stateAt))
    if (tasks.length < 2 || cluster.snapshot.takenAt - since < TOLERANCE_MS) return []
    return slotSubject(entry, slot, { since, count: tasks.length, detail: formatTasks(tasks, cluster) })
  })
  const { id, name } = entry.service
  return groupIntoFinding(subjects, {
    id: `duplicate-task ${id}`,
    kind: 'duplicate-task',
    severity: 'degraded',
    service: name,
  })
}

/** The tasks of a slot share their name, so only the ID tells them apart. It is as long as in `docker service ps`. */
const formatTasks = (tasks: readonly Task[], cluster: Cluster): string =>
  `on ${formatNodesOf(tasks, cluster)} (${tasks.length === 1 ? 'task' : 'tasks'} ${tasks.map(({ id }) => id.slice(0, 12)).join(', ')})`

export const formatNodesOf = (tasks: readonly Task[], cluster: Cluster): string =>
  formatList([...new Set(tasks.map(({ nodeId }) => formatNodeName(nodeId, cluster)))])

const formatOtherSlots = ({ length }: Subjects): string => (length === 1 ? '' : `; ${length} slots in all`)

export const EXTRA_TASK_EXPLANATIONS = {
  'stop-overdue': ({ subjects }) => ({
    text: `${subjects[0].name} does not stop ${subjects[0].detail}${formatOtherSlots(subjects)}`,
    why: 'The stop grace period of this old task is long over, and its node still lists it as Running. Its container may still take work from queues and write data',
  }),
  'duplicate-task': ({ subjects }) => ({
    text: `${subjects[0].name} has ${subjects[0].count} running tasks ${subjects[0].detail}${formatOtherSlots(subjects)}`,
    why: 'A slot should have one task. These tasks all take requests and write data, and docker service ls counts each of them',
  }),
} satisfies Partial<Explanations>
