// To date a task is to set its `stateAt` and `lostWith`, by the rules in task-times.ts. Docker's timestamps can be
// wrong, so the rules also use the other tasks of its slot, its node and its service.

import type { Groups, ItemChange } from '../../basics/sorted-lists.ts'
import { compareTexts } from '../../basics/text.ts'
import { hasSlotPerNode, readService, type Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import { findDatedTogetherInService, findDatedTogetherOnNode, findEndedTogether, findNodeClock } from './node-times.ts'
import type { ObservedTask } from './task-life.ts'
import {
  dateState,
  findEnding,
  findStart,
  hasEndedWithEngine,
  type Surroundings,
  type TaskInSlot,
  toTaskInSlot,
} from './task-times.ts'

/** Dates the tasks of one slot, and keeps their order. Unchanged tasks stay the same objects. */
export function dateSlot(tasks: readonly Task[], surroundings: Surroundings): readonly Task[] {
  const oldestFirst = tasks.length === 1 ? tasks : tasks.toSorted((one, other) => one.createdAt - other.createdAt)
  const changed = new Map<Task, Task>()
  for (const [index, task] of oldestFirst.entries()) {
    const dated = dateTask(toTaskInSlot(surroundings, oldestFirst, index))
    if (dated !== task) changed.set(task, dated)
  }
  return changed.size === 0 ? tasks : tasks.map(task => changed.get(task) ?? task)
}

/** Dates each slot that has a task in `outdated`, and returns the changes, sorted by ID. Yields between batches. */
export function* dateOutdatedSlots(
  outdated: Iterable<Task>,
  findService: (id: string) => Service | undefined,
  { tasksByNode, tasksByService }: { readonly tasksByNode: Groups<Task>; readonly tasksByService: Groups<Task> },
): Generator<undefined, readonly ItemChange<Task>[]> {
  const changes: { readonly before: Task; readonly after: Task }[] = []
  let slotCount = 0
  for (const [id, outdatedOfService] of Map.groupBy(outdated, ({ serviceId }) => serviceId)) {
    const service = findService(id)
    const tasksOfService = tasksByService.get(id)
    if (tasksOfService === undefined) continue
    const surroundings = { service: service ?? REMOVED_SERVICE, tasksOfService, tasksByNode }
    for (const slot of listSlotsContaining(outdatedOfService, tasksOfService, service)) {
      for (const [index, after] of dateSlot(slot, surroundings).entries()) {
        if (after !== slot[index]) changes.push({ before: slot[index] as Task, after })
      }
      if (++slotCount % SLOTS_PER_YIELD === 0) yield
    }
  }
  return changes.sort((one, other) => compareTexts(one.after.id, other.after.id))
}

/** Dates the tasks of one slot that Swarm has deleted. Returns all tasks of the slot, oldest first. */
export function dateDeletedTasks(
  tasks: readonly ObservedTask[],
  service: Surroundings['service'],
): readonly ObservedTask[] {
  const surroundings = { service, tasksOfService: [], tasksByNode: new Map() }
  const oldestFirst = tasks.toSorted((one, other) => one.task.createdAt - other.task.createdAt)
  const slot = oldestFirst.map(({ task }) => task)
  return oldestFirst.map((observed, index) => {
    if (observed.removedAt === null) return observed
    const cached = FINAL_DATES.get(observed)
    if (cached !== undefined) return cached
    const task = dateTask(toTaskInSlot(surroundings, slot, index))
    const dated = task === observed.task ? observed : { ...observed, task }
    if (index < slot.length - MIN_LATER_TASKS) FINAL_DATES.set(observed, dated)
    return dated
  })
}

/** The tasks that a change on their node makes outdated: all if its clock is wrong, else those that share a time. */
export function listDependentOnNode(tasks: readonly Task[]): readonly Task[] {
  const hasWrongClock = findNodeClock(tasks) !== null
  if (hasWrongClock) return tasks
  return [...selectByIds(tasks, findDatedTogetherOnNode(tasks)), ...selectByIds(tasks, findEndedTogether(tasks))]
}

/** The tasks that a change in another slot of their service makes outdated: those that share a timestamp. */
export const listDependentOnService = (tasks: readonly Task[]): readonly Task[] =>
  selectByIds(tasks, findDatedTogetherInService(tasks))

/** Whether a change of the service itself makes all its tasks outdated. */
export const affectsTaskTimes = ({ before, after }: ItemChange<Service>): boolean =>
  before === null ||
  after === null ||
  before.createdAt !== after.createdAt ||
  before.mode.kind !== after.mode.kind ||
  before.settings.updateConfig.order !== after.settings.updateConfig.order ||
  before.settings.rollbackConfig.order !== after.settings.rollbackConfig.order

/** A running task gets its earliest possible start. Other tasks get the latest possible time of their state. */
function dateTask(inSlot: TaskInSlot): Task {
  const { task } = inSlot
  if (task.state === 'running') return withDate(task, findStart(inSlot, null)?.earliest ?? task.createdAt, null)
  const ending = findEnding(inSlot)
  if (ending?.isLost) return withDate(task, ending.latest, 'node')
  const { latest } = ending ?? dateState(inSlot, task.seen)
  return withDate(task, latest, hasEndedWithEngine(inSlot) ? 'engine' : null)
}

const withDate = (task: Task, stateAt: number, lostWith: Task['lostWith']): Task =>
  stateAt === task.stateAt && lostWith === task.lostWith ? task : { ...task, stateAt, lostWith }

/** The slots of a service that contain one of `tasks`. Each task of a removed service counts as a slot. */
function listSlotsContaining(tasks: readonly Task[], tasksOfService: readonly Task[], service: Service | undefined) {
  const keyField = service === undefined ? 'id' : hasSlotPerNode(service) ? 'nodeId' : 'slot'
  const keys = new Set(tasks.map(task => task[keyField]))
  const tasksInSlots = tasksOfService.filter(task => keys.has(task[keyField]))
  return Map.groupBy(tasksInSlots, task => task[keyField]).values()
}

const selectByIds = (tasks: readonly Task[], ids: ReadonlySet<string>): readonly Task[] =>
  ids.size === 0 ? [] : tasks.filter(({ id }) => ids.has(id))

const SLOTS_PER_YIELD = 200
const REMOVED_SERVICE = readService({ ID: '' })
/** With this many later tasks in its slot, the neighbours of a deleted task have ended, and its date is final. */
const MIN_LATER_TASKS = 10
const FINAL_DATES = new WeakMap<ObservedTask, ObservedTask>()
