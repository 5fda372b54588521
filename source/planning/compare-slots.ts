import type { PlannedFailure, PlannedMove } from '../operations/plan/plan.ts'
import { matchesConstraints } from '../simulator/scheduler/filters.ts'
import {
  isInvalidNode,
  isLiveTask,
  isReplicated,
  isTaskBefore,
  isTerminalTask,
  replicasOf,
  type StoredTask,
  slotKey,
} from '../simulator/state/objects.ts'
import { tasksOfSlot } from '../simulator/state/store.ts'
import type { Swarm } from '../simulator/state/swarm.ts'
import { endsByItself } from '../swarm/cluster/service-kind.ts'
import { isEvicted } from '../swarm/life/outcome.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'
import { isUpdatingState } from '../swarm/rules/update-states.ts'
import type { SwarmCopy } from './copy-swarm.ts'
import { avoidsCause } from './failure-causes.ts'
import { findKindInCopy, hasFailedInCopy } from './service-kinds.ts'
import type { SimulationRun } from './simulate-operations.ts'
import { isCrashLooping, isServiceSettled, type SlotFailures } from './track-services.ts'

/**
 * The live tasks of one slot before the operations, after them, and at the same time without them (`baseline`). A run
 * that began and completed during the simulation counts as live, or the plan would not show it.
 */
export type ComparedSlot = {
  readonly serviceId: string
  readonly sample: StoredTask
  readonly before: readonly StoredTask[]
  readonly after: readonly StoredTask[]
  readonly baseline: readonly StoredTask[]
}

type TasksById = Readonly<Record<string, StoredTask>>

/**
 * Returns the slots that have other tasks after the operations. Compares references first, because a changed object is
 * always a new one.
 */
export function compareSlots(copy: SwarmCopy, baseline: SwarmCopy | null): readonly ComparedSlot[] {
  const [before, after] = [copy.initial.tasks, copy.swarm.tasks]
  const keys = new Set([...findChangedKeys(before, after), ...findChangedKeys(after, before)])
  const slots = {
    before: groupLiveTasks(before, keys, copy.swarm),
    after: groupLiveTasks(after, keys, copy.swarm),
    baseline: groupLiveTasks(baseline?.swarm.tasks ?? before, keys, (baseline ?? copy).swarm),
  }
  return [...keys].flatMap(key => {
    const compared = {
      before: slots.before.get(key) ?? [],
      after: slots.after.get(key) ?? findCompletedRun(copy, key),
      baseline: slots.baseline.get(key) ?? (baseline === null ? [] : findCompletedRun(baseline, key)),
    }
    const [sample] = [...compared.after, ...compared.before]
    if (sample === undefined || hasSameTasks(compared.before, compared.after)) return []
    return [{ ...compared, sample, serviceId: sample.serviceId }]
  })
}

function* findChangedKeys(some: TasksById, others: TasksById): Generator<string> {
  for (const id in some) {
    const task = some[id]
    if (task !== undefined && task !== others[id]) yield slotKey(task)
  }
}

function groupLiveTasks(
  tasks: TasksById,
  keys: ReadonlySet<string>,
  swarm: Swarm,
): ReadonlyMap<string, readonly StoredTask[]> {
  const slots = new Map<string, StoredTask[]>()
  if (keys.size === 0) return slots
  for (const id in tasks) {
    const task = tasks[id]
    if (task === undefined || !isLiveTask(task) || (isTerminalTask(task) && !hasFailedInCopy(swarm, task))) continue
    const key = slotKey(task)
    if (keys.has(key)) slots.getOrInsert(key, []).push(task)
  }
  return slots
}

/** The last task of a slot, if it got its node during the simulation and has completed as it should. Otherwise empty. */
export function findCompletedRun({ swarm, initial }: SwarmCopy, key: string): readonly StoredTask[] {
  const last = tasksOfSlot(swarm, key).at(-1)
  if (last?.status.state !== 'complete' || initial.tasks[last.id]?.nodeId === last.nodeId) return []
  return endsByItself(findKindInCopy(swarm, last.serviceId)) ? [last] : []
}

const hasSameTasks = (some: readonly StoredTask[], others: readonly StoredTask[]): boolean =>
  some.length === others.length && some.every(task => others.some(other => isSameTask(task, other)))

/** A pending task and the same task on a node count as different. */
const isSameTask = (one: StoredTask, other: StoredTask): boolean =>
  one.id === other.id && one.nodeId === other.nodeId && isAssigned(one) === isAssigned(other)

/** A task of a global service already has its node while it is pending. */
const isAssigned = (task: StoredTask): boolean => task.nodeId !== '' && !isTaskBefore(task, 'assigned')

/** Returns the effect of the operations on a slot. Null if its task stays, or would also go without the operations. */
export function findEffect(
  slot: ComparedSlot,
  run: SimulationRun,
  baseline: SimulationRun | null,
): PlannedMove['change'] | null {
  const previousTask = findPreviousTask(slot)
  const newTask = findNewTask(slot, run)
  if (!isCausedByOperations(slot, run, baseline)) return null
  if (previousTask === undefined) return newTask === undefined ? null : 'starts'
  if (slot.after.some(task => isSameTask(task, previousTask))) return null
  if (newTask !== undefined) return 'moves'
  // During a start-first update, the successor exists already.
  if (slot.after.some(isAssigned)) return 'ends'
  return needsTask(slot, run.copy.initial.services, run.copy.swarm) ? 'lost' : 'ends'
}

export const findPreviousTask = ({ before }: ComparedSlot): StoredTask | undefined => before.find(isAssigned)

/** Returns the new task on a node. A task that keeps failing counts even while it waits for another node. */
export function findNewTask({ before, after }: ComparedSlot, { failures }: SimulationRun): StoredTask | undefined {
  return after.find(
    task => (isAssigned(task) || isCrashLooping(failures, task)) && !before.some(other => isSameTask(task, other)),
  )
}

/**
 * Returns whether the operations changed the slot. A slot with failing tasks or an unfinished update would change
 * anyway. The operations then count only if they stop a task, start one with another spec, or let a pending one start.
 * A change of the service prevents the automatic rollback of its update, so the stops of that rollback do not count.
 */
function isCausedByOperations(slot: ComparedSlot, run: SimulationRun, baseline: SimulationRun | null): boolean {
  const { serviceId, sample, before, after } = slot
  const service = run.copy.initial.services[serviceId]
  if (baseline === null) return true
  if (before.some(task => canStayOnNode(task, run.copy.initial) && !canStayOnNode(task, run.copy.swarm))) return true
  // Chance decides whether a crash comes just before the end of a run, or just after it.
  if (!run.changedServiceIds.has(serviceId) && before.some(task => hasCrashedInRun(task, run))) return false
  if (hasSameTasks(before, slot.baseline) && !isUpdatingState(service?.updateStatus?.state)) return true
  if (run.copy.swarm.services[serviceId] === undefined) return true
  if ([before, slot.baseline].every(tasks => tasks.every(isPending)) && !after.every(isPending)) return true
  if (hasSameTasks(before, slot.baseline) && isUpdateStuck(serviceId, baseline) && !isUpdateStuck(serviceId, run))
    return true
  if (!run.changedServiceIds.has(serviceId)) return false
  const isStoppedAnyway = baseline.stoppedSlots.has(slotKey(sample)) && !baseline.rollbackStarts.has(serviceId)
  if (run.stoppedSlots.has(slotKey(sample)) && !isStoppedAnyway) return true
  const [lastTask, lastBaselineTask] = [after.at(-1), slot.baseline.at(-1)]
  if (lastTask === undefined || lastBaselineTask === undefined) return lastTask !== lastBaselineTask
  return !isSameSpec(lastTask.spec, lastBaselineTask.spec)
}

/** Whether a task that had its node before the run has failed by itself. */
function hasCrashedInRun(task: StoredTask, { failedTasks }: SimulationRun): boolean {
  const failed = failedTasks.get(task.id)
  return failed !== undefined && isAssigned(task) && !isEvicted(failed.status)
}

/** Whether the run ends with an update that waits for a node. */
const isUpdateStuck = (serviceId: string, { copy: { swarm }, failures }: SimulationRun): boolean =>
  serviceId in swarm.leaderMemory.updates && isServiceSettled(swarm, serviceId, failures)

/** Returns whether a task may stay on its node. */
function canStayOnNode({ nodeId, spec }: StoredTask, { nodes }: Pick<Swarm, 'nodes'>): boolean {
  const node = nodes[nodeId]
  return node !== undefined && !isInvalidNode(node) && matchesConstraints(spec, node)
}

export function findFailure(slot: ComparedSlot, run: SimulationRun, baseline: SimulationRun | null): PlannedFailure {
  const previousTask = findPreviousTask(slot)
  const newTask = findNewTask(slot, run)
  const isFailingBefore =
    previousTask !== undefined && (isFailing(previousTask, run.failuresBefore) || hasFailedInBaseline(previousTask))
  const failure = run.failuresBefore.get(slotKey(slot.sample))
  const hasSameCause =
    isFailingBefore &&
    newTask !== undefined &&
    isSameSpec(previousTask.spec, newTask.spec) &&
    (failure === undefined || !avoidsCause(failure, newTask))
  const isFailingAfter = newTask !== undefined && (isCrashLooping(run.failures, newTask) || hasSameCause)
  if (isFailingBefore) return isFailingAfter ? 'always' : 'before'
  return isFailingAfter ? 'after' : 'never'

  function hasFailedInBaseline(task: StoredTask): boolean {
    return baseline?.failures.get(slotKey(task))?.specVersion === task.specVersion
  }
}

const isFailing = (task: StoredTask, failures: SlotFailures): boolean =>
  task.status.state !== 'running' && isCrashLooping(failures, task)

/** Returns whether the slot should have a task after the operations. */
function needsTask({ sample, serviceId }: ComparedSlot, before: Swarm['services'], after: Swarm): boolean {
  const service = after.services[serviceId]
  if (service === undefined || service.job !== null) return false
  if (isReplicated(service)) return replicasOf(service) >= replicasOf(before[serviceId] ?? service)
  const node = after.nodes[sample.nodeId]
  return node !== undefined && !isInvalidNode(node) && matchesConstraints(service.spec.TaskTemplate, node)
}

/**
 * Returns the pending task of the slot. Null if a task was already pending, or would also be pending without the
 * operations.
 */
export function findNewlyPendingTask({ before, after, baseline }: ComparedSlot): StoredTask | null {
  const pendingTask = after.find(isUnschedulable)
  return pendingTask === undefined || before.some(isPending) || baseline.some(isPending) ? null : pendingTask
}

export const isUnschedulable = (task: StoredTask): boolean => isPending(task) && task.status.error !== ''

const isPending = ({ status }: StoredTask): boolean => status.state === 'pending'
