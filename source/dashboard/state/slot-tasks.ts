import { memoize, memoizeLast } from '../../basics/memoize.ts'
import type { Groups } from '../../basics/sorted-lists.ts'
import type { ClusterService } from '../../swarm/cluster/cluster.ts'
import { dateSlot } from '../../swarm/life/date-tasks.ts'
import { findLives, type ObservedTask, type Period, type TaskLife } from '../../swarm/life/task-life.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { findKnownUntil, isStale } from './last-known.ts'
import { absentSince, type NodeAbsences } from './node-absences.ts'
import type { State } from './state.ts'
import { type TaskHistory, withObservedHistory } from './task-history.ts'

/** All observed tasks of a slot, deleted ones included: the live task first, then the newest first. `slot`: `Slot.key`. */
export function findObservedTasks(state: State, service: ClusterService, slot: string): readonly ObservedTask[] {
  return observedTasksBySlot(state.swarm.taskHistory)(service).get(slot) ?? NONE
}

const NONE: readonly ObservedTask[] = []

/** By `Slot.key`, including slots that the service no longer has. */
export const observedTasksBySlot = memoize((history: TaskHistory) =>
  memoize(({ service, slots }: ClusterService): ReadonlyMap<string, readonly ObservedTask[]> => {
    const deleted = history.services.get(service.id)?.slots ?? new Map<string, readonly ObservedTask[]>()
    const bySlot = new Map<string, readonly ObservedTask[]>()
    for (const { key, tasks } of slots) {
      const listed = tasks.map(task => withObservedHistory(history, task))
      bySlot.set(key, mergeTasks(listed, deleted.get(key) ?? NONE, service))
    }
    for (const [key, tasks] of deleted) if (!bySlot.has(key)) bySlot.set(key, mergeTasks([], tasks, service))
    return bySlot
  }),
)

/** The first task that Swarm lists stays first, because it is the current task of the slot. */
function mergeTasks(
  listed: readonly ObservedTask[],
  deleted: readonly ObservedTask[],
  service: Service,
): readonly ObservedTask[] {
  if (deleted.length === 0) return listed
  const tasks = [...deleted, ...listed].map(({ task }) => task)
  const dated = dateSlot(tasks, { service, tasksOfService: NO_TASKS, tasksByNode: NO_GROUPS })
  const withDate = (observed: ObservedTask, index: number) =>
    dated[index] === observed.task ? observed : { ...observed, task: dated[index] as Task }
  const [live, ...others] = listed
  const past = [...others, ...deleted.map(withDate)]
  past.sort((a, b) => b.task.createdAt - a.task.createdAt)
  return live === undefined ? past : [live, ...past]
}

const NO_TASKS: readonly Task[] = []
const NO_GROUPS: Groups<Task> = new Map()

/** The lives of the observed tasks of a slot, oldest first. The time since the last reading is unknown if it is stale. */
export function findSlotLives(
  state: State,
  { service }: ClusterService,
  tasks: readonly ObservedTask[],
): readonly TaskLife[] {
  const { reading, taskHistory } = state.swarm
  const { tasksByNode = NO_GROUPS, tasksByService = NO_GROUPS } = reading?.cluster ?? {}
  const staleSince = isStale(state) ? findKnownUntil(state) : null
  return findLivesOnce(
    tasks,
    service,
    tasksByNode,
    tasksByService,
    taskHistory.gaps,
    taskHistory.nodeAbsences,
    staleSince,
  )
}

const findLivesOnce = memoizeLast(
  (
    tasks: readonly ObservedTask[],
    service: Service,
    tasksByNode: Groups<Task>,
    tasksByService: Groups<Task>,
    gaps: readonly Period[],
    absences: NodeAbsences,
    staleSince: number | null,
  ) =>
    findLives(
      tasks,
      { service, tasksByNode, tasksOfService: tasksByService.get(service.id) ?? NO_TASKS },
      staleSince === null ? gaps : [...gaps, { from: staleSince, to: Number.POSITIVE_INFINITY }],
      nodeId => absentSince(absences, nodeId),
    ),
)
