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
  type PlacedTask,
  placeTask,
  type Surroundings,
} from './task-times.ts'

/** Sets `stateAt` and `lostWith` of the tasks of one slot. They keep their order, and stay the same objects if both are right. */
export function dateSlot(tasks: readonly Task[], surroundings: Surroundings): readonly Task[] {
  const slot = tasks.length === 1 ? tasks : tasks.toSorted((one, other) => one.createdAt - other.createdAt)
  const dated = new Map<Task, Task>()
  for (const [index, task] of slot.entries()) {
    const changed = withDate(placeTask(surroundings, slot, index))
    if (changed !== task) dated.set(task, changed)
  }
  return dated.size === 0 ? tasks : tasks.map(task => dated.get(task) ?? task)
}

/** Like `dateSlot`, for the deleted ones among the tasks of a slot. Their times are final once their neighbours have ended. Oldest first. */
export function dateDeletedTasks(
  tasks: readonly ObservedTask[],
  service: Surroundings['service'],
): readonly ObservedTask[] {
  const surroundings = { service, tasksOfService: [], tasksByNode: new Map() }
  const oldestFirst = tasks.toSorted((one, other) => one.task.createdAt - other.task.createdAt)
  const slot = oldestFirst.map(({ task }) => task)
  return oldestFirst.map((observed, index) => {
    const known = observed.removedAt === null ? observed : FINAL_DATES.get(observed)
    if (known !== undefined) return known
    const task = withDate(placeTask(surroundings, slot, index))
    const dated = task === observed.task ? observed : { ...observed, task }
    if (index < slot.length - MIN_LATER_TASKS) FINAL_DATES.set(observed, dated)
    return dated
  })
}

const FINAL_DATES = new WeakMap<ObservedTask, ObservedTask>()
const MIN_LATER_TASKS = 10

function withDate(placed: PlacedTask): Task {
  const { task } = placed
  const { stateAt, lostWith } = dateTask(placed)
  return stateAt === task.stateAt && lostWith === task.lostWith ? task : { ...task, stateAt, lostWith }
}

function dateTask(placed: PlacedTask): Pick<Task, 'stateAt' | 'lostWith'> {
  const { task } = placed
  if (task.state === 'running') return { stateAt: findStart(placed, null)?.earliest ?? task.createdAt, lostWith: null }
  const ending = findEnding(placed)
  return {
    stateAt: (ending ?? dateState(placed, task.sighting)).latest,
    lostWith: ending?.isLost ? 'node' : hasEndedWithEngine(placed) ? 'engine' : null,
  }
}

/** The tasks of a reading, grouped by node and by service. */
type GroupedTasks = { readonly tasksByNode: Groups<Task>; readonly tasksByService: Groups<Task> }

/** Dates the slots of the tasks in `outdated`. Returns the tasks whose time changes, in the order of their IDs. Yields between small steps. */
export function* dateSlotsOf(
  outdated: Iterable<Task>,
  findService: (id: string) => Service | undefined,
  { tasksByNode, tasksByService }: GroupedTasks,
): Generator<undefined, readonly ItemChange<Task>[]> {
  const changes: { readonly before: Task; readonly after: Task }[] = []
  let count = 0
  for (const [id, ofService] of Map.groupBy(outdated, ({ serviceId }) => serviceId)) {
    const [service, tasksOfService] = [findService(id), tasksByService.get(id)]
    if (tasksOfService === undefined) continue
    const isPerNode = service !== undefined && hasSlotPerNode(service)
    const slotOf = (task: Task) => (service === undefined ? task.id : isPerNode ? task.nodeId : task.slot)
    const keys = new Set(ofService.map(slotOf))
    const surroundings = { service: service ?? REMOVED_SERVICE, tasksOfService, tasksByNode }
    const affected = tasksOfService.filter(task => keys.has(slotOf(task)))
    for (const slot of Map.groupBy(affected, slotOf).values()) {
      for (const [index, after] of dateSlot(slot, surroundings).entries()) {
        if (after !== slot[index]) changes.push({ before: slot[index] as Task, after })
      }
      if (++count % SLOTS_PER_STEP === 0) yield
    }
  }
  return changes.sort((one, other) => compareTexts(one.after.id, other.after.id))
}

const SLOTS_PER_STEP = 200
const REMOVED_SERVICE = readService({ ID: '' })

/** The tasks of a node whose times depend on the node's other tasks. */
export function listDependentOnNode(tasks: readonly Task[]): readonly Task[] {
  if (findNodeClock(tasks) !== null) return tasks
  return [...selectByIds(tasks, findDatedTogetherOnNode(tasks)), ...selectByIds(tasks, findEndedTogether(tasks))]
}

/** The tasks of a service whose times depend on its other slots. */
export const listDependentOnService = (tasks: readonly Task[]): readonly Task[] =>
  selectByIds(tasks, findDatedTogetherInService(tasks))

const selectByIds = (tasks: readonly Task[], ids: ReadonlySet<string>): readonly Task[] =>
  ids.size === 0 ? [] : tasks.filter(({ id }) => ids.has(id))

/** Whether a change of a service affects the times of its tasks. */
export const affectsTimes = ({ before, after }: ItemChange<Service>): boolean =>
  before === null ||
  after === null ||
  before.createdAt !== after.createdAt ||
  before.mode.kind !== after.mode.kind ||
  before.settings.updateConfig.order !== after.settings.updateConfig.order ||
  before.settings.rollbackConfig.order !== after.settings.rollbackConfig.order
