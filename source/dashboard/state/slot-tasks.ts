import { memoize, memoizeLast } from '../../basics/memoize.ts'
import { isSameList } from '../../basics/objects.ts'
import type { Groups } from '../../basics/sorted-lists.ts'
import type { ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { dateDeletedTasks } from '../../swarm/life/date-tasks.ts'
import { findLives, type ObservedTask, type Period, type TaskLife } from '../../swarm/life/task-life.ts'
import { mayHaveRun } from '../../swarm/life/task-times.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { findKnownUntil, isStale } from './last-known.ts'
import { findSilence, type NodeAbsences, observeTask } from './node-absences.ts'
import type { State } from './state.ts'
import type { TaskHistory } from './task-history.ts'

/** The observed tasks of a slot, deleted ones included: the live task first, then the newest first. */
type SlotTasks = readonly ObservedTask[]

/** `slot`: `Slot.key`. */
export function findObservedTasks(state: State, service: ClusterService, slot: string): SlotTasks {
  return observedTasksBySlot(state.swarm.taskHistory, service).get(slot) ?? NONE
}

const NONE: SlotTasks = []

/**
 * By `Slot.key`, including slots that the service no longer has. The result is not cached by the history, because the
 * past keeps old histories, and would keep their results too.
 */
export const observedTasksBySlot = (history: TaskHistory, entry: SlotList): ReadonlyMap<string, SlotTasks> =>
  observeSlots(
    entry,
    history.services.get(entry.service.id)?.slots ?? NO_SLOTS,
    history.nodeAbsences,
    history.heartbeatMs,
  )

export type SlotList = { readonly service: Service; readonly slots: readonly Pick<Slot, 'key' | 'tasks'>[] }

const NO_SLOTS: ReadonlyMap<string, SlotTasks> = new Map()

/** An unchanged slot keeps its merged list, so that one failing slot does not outdate the long histories of the others. */
const observeSlots = memoizeLast(
  (
    { service, slots }: SlotList,
    deletedBySlot: ReadonlyMap<string, SlotTasks>,
    nodeAbsences: NodeAbsences,
    heartbeatMs: number,
  ) => {
    const observe = (task: Task) => observeTask({ nodeAbsences, heartbeatMs }, task)
    const bySlot = new Map<string, SlotTasks>(slots.map(({ key, tasks }) => [key, tasks.map(observe)]))
    const merges = new Map<string, Merge>()
    for (const [key, deleted] of deletedBySlot) {
      const listed = bySlot.get(key) ?? NONE
      const last = LAST_MERGES.get(service)?.get(key)
      const isUnchanged = last?.deleted === deleted && isSameList(last.listed, listed, isSameObservation)
      const merge = isUnchanged ? last : { listed, deleted, merged: mergeTasks(listed, deleted, service) }
      merges.set(key, merge)
      bySlot.set(key, merge.merged)
    }
    LAST_MERGES.set(service, merges)
    return bySlot
  },
)

type Merge = Readonly<Record<'listed' | 'deleted' | 'merged', SlotTasks>>

const LAST_MERGES = new WeakMap<Service, ReadonlyMap<string, Merge>>()

const isSameObservation = (one: ObservedTask, other: ObservedTask): boolean =>
  one.task === other.task && one.nodeLostAt === other.nodeLostAt && one.noticeMs === other.noticeMs

/** The first task that Swarm lists stays first, because it is the current task of the slot. */
function mergeTasks(listed: SlotTasks, deleted: SlotTasks, service: Service): SlotTasks {
  const [live] = listed
  const past = dateDeletedTasks([...listed, ...deleted], service)
    .filter(observed => observed !== live)
    .sort((one, other) => other.task.createdAt - one.task.createdAt)
  return live === undefined ? past : [live, ...past]
}

const NO_TASKS: readonly Task[] = []
const NO_GROUPS: Groups<Task> = new Map()

/**
 * The lives of the observed tasks of a slot, oldest first. The time since the last reading is unknown if it is stale.
 * `since`: the result may lack tasks that were deleted before this time.
 */
export function findSlotLives(
  state: State,
  { service }: ClusterService,
  tasks: SlotTasks,
  since: number,
): readonly TaskLife[] {
  const { reading, taskHistory } = state.swarm
  const { tasksByNode = NO_GROUPS, tasksByService = NO_GROUPS } = reading?.cluster ?? {}
  const staleSince = isStale(state) ? findKnownUntil(state) : null
  return findLivesOnce(
    dropOldTasks(tasks, since),
    service,
    tasksByNode,
    tasksByService,
    reading?.cluster.snapshot.swarm.historyLimit ?? 0,
    taskHistory.gaps,
    taskHistory.nodeAbsences,
    staleSince,
  )
}

/** The life of one of the tasks of a slot. */
export function findTaskLife(
  state: State,
  service: ClusterService,
  tasks: SlotTasks,
  { task, removedAt }: ObservedTask,
): TaskLife | undefined {
  const lives = findSlotLives(state, service, tasks, removedAt ?? Number.POSITIVE_INFINITY)
  return lives.find(life => life.task.id === task.id)
}

/** Drops half of the list at a time, so that similar times get the same list and share its cached results. */
function dropOldTasks(tasks: SlotTasks, since: number): SlotTasks {
  if (tasks.length < MIN_HALVED_TASKS) return tasks
  const { newer, completeAfter } = halveTasks(tasks)
  return since > completeAfter ? dropOldTasks(newer, since) : tasks
}

const MIN_HALVED_TASKS = 12

/** The newer half also gets the task before it, and the last one that ran, because its lives depend on them. */
const halveTasks = memoize((tasks: SlotTasks) => {
  const half = Math.floor(tasks.length / 2)
  const older = tasks.slice(half)
  const lastRun = older.slice(1).find(({ task }) => mayHaveRun(task))
  return {
    newer: tasks.slice(0, half + 1).concat(lastRun ?? []),
    completeAfter: older.reduce((last, { removedAt }) => Math.max(last, removedAt ?? Number.POSITIVE_INFINITY), 0),
  }
})

const findLivesOnce = memoizeLast(
  (
    tasks: readonly ObservedTask[],
    service: Service,
    tasksByNode: Groups<Task>,
    tasksByService: Groups<Task>,
    historyLimit: number,
    gaps: readonly Period[],
    absences: NodeAbsences,
    staleSince: number | null,
  ) =>
    findLives(
      tasks,
      { service, tasksByNode, tasksOfService: tasksByService.get(service.id) ?? NO_TASKS, historyLimit },
      staleSince === null ? gaps : [...gaps, { from: staleSince, to: Number.POSITIVE_INFINITY }],
      task => findSilence(absences, task),
    ),
)
