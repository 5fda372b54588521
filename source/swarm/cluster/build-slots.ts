import { assertNever } from '../../basics/assert-never.ts'
import { isSameList } from '../../basics/objects.ts'
import { isCompletionTimeUnknown } from '../life/node-times.ts'
import { hasEndedByItself, hasFailed } from '../life/outcome.ts'
import type { TaskActivity } from '../rules/task-activity.ts'
import { isLive } from '../rules/task-states.ts'
import type { Task } from '../snapshot/task.ts'
import type { Cluster, DownReason, IdleReason, NodeIndex, Slot, SlotOwner } from './cluster.ts'
import { findEligibleNodes } from './placement/placement.ts'
import { createEndedReason, findDownReason } from './slots/down-reason.ts'
import { findActivity } from './slots/find-activity.ts'

export type NodeLookup = Pick<Cluster, 'nodes' | 'nodeById'> & {
  /** For a caller that builds the same services many times on these nodes. A slot is stored with its first task. */
  readonly builtSlots?: WeakMap<Task, SlotOwner & { readonly tasks: readonly Task[]; readonly slot: Slot }>
}

/**
 * Creates the slots of a service: by number, or by node for a global service. Empty slots that should have a task are
 * included. Only tasks of the current iteration of a job count; older ones are history.
 */
export function buildSlots(owner: SlotOwner, tasks: readonly Task[], lookup: NodeLookup): readonly Slot[] {
  const { mode } = owner.service
  switch (mode.kind) {
    case 'replicated':
      return createReplicatedSlots(owner, tasks, lookup, mode.replicas)
    case 'global':
      return createGlobalSlots(owner, tasks, lookup)
    case 'replicated-job':
      return createNumberedSlots(owner, tasks, lookup).map(slot => explainFailedSlot(owner, slot, lookup))
    case 'global-job':
      return createNodeSlots(owner, tasks, lookup).map(slot => explainFailedSlot(owner, slot, lookup))
    default:
      return assertNever(mode)
  }
}

function createReplicatedSlots(
  owner: SlotOwner,
  tasks: readonly Task[],
  lookup: NodeLookup,
  replicas: number,
): readonly Slot[] {
  const slots = createNumberedSlots(owner, tasks, lookup)
  const lacking = Math.max(0, replicas - slots.filter(slot => slot.liveTask !== null).length)
  // A slot that was scaled away keeps its old crashes, so the slots with the latest changes are the missing ones.
  const ended = new Set(
    slots
      .filter(({ liveTask, tasks }) => liveTask === null && tasks[0]?.desired !== 'remove')
      .sort((one, other) => (other.tasks[0]?.updatedAt ?? 0) - (one.tasks[0]?.updatedAt ?? 0))
      .slice(0, lacking),
  )
  const explained = slots.map(slot => (ended.has(slot) ? explainEndedSlot(owner, slot, lookup) : slot))
  const missing = lacking - ended.size
  if (missing <= 0) return explained
  const used = new Set(slots.map(slot => slot.number))
  const empty: Slot[] = []
  for (let number = 1; empty.length < Math.min(missing, MAX_EMPTY_SLOTS); number++) {
    if (!used.has(number)) empty.push(createEmptySlot(String(number), `${owner.service.name}.${number}`, number))
  }
  return [...explained, ...empty].toSorted((a, b) => a.number - b.number)
}

/** Limits the work if a spec asks for millions of replicas and the orchestrator creates no tasks. */
const MAX_EMPTY_SLOTS = 1_000

/**
 * Swarm creates a task at once for each node that should have one. A node without a task therefore needs none, whatever
 * constraints, platforms and plugins require. Only a task that has ended by itself leaves its slot empty.
 */
function createGlobalSlots(owner: SlotOwner, tasks: readonly Task[], lookup: NodeLookup): readonly Slot[] {
  const eligible = new Set(findEligibleNodes(owner.service, lookup.nodes).map(({ node }) => node.id))
  return createNodeSlots(owner, tasks, lookup).map(slot => {
    const [last] = slot.tasks
    return last !== undefined && hasEndedByItself(last) && eligible.has(slot.key)
      ? explainEndedSlot(owner, slot, lookup)
      : slot
  })
}

function createNumberedSlots(owner: SlotOwner, tasks: readonly Task[], lookup: NodeLookup): readonly Slot[] {
  return [...Map.groupBy(tasks, task => task.slot)]
    .toSorted(([a], [b]) => a - b)
    .map(([number, inSlot]) => createNumberedSlot(owner, inSlot, lookup, number))
}

function createNumberedSlot(owner: SlotOwner, tasks: readonly Task[], lookup: NodeLookup, number: number): Slot {
  const { service, kind } = owner
  const first = tasks[0] as Task
  const built = lookup.builtSlots?.get(first)
  if (built?.service === service && built.kind === kind && isSameList(built.tasks, tasks)) return built.slot
  const slot = createSlot(owner, tasks, lookup, String(number), `${service.name}.${number}`, number)
  lookup.builtSlots?.set(first, { service, kind, tasks, slot })
  return slot
}

/** In the order of the nodes. Slots of removed nodes come last. */
function createNodeSlots(owner: SlotOwner, tasks: readonly Task[], lookup: NodeLookup): readonly Slot[] {
  const { service } = owner
  const tasksByNode = Map.groupBy(tasks, task => task.nodeId)
  const slots: Slot[] = []
  for (const { node, name } of lookup.nodes) {
    const inSlot = tasksByNode.get(node.id)
    tasksByNode.delete(node.id)
    if (inSlot !== undefined) slots.push(createSlot(owner, inSlot, lookup, node.id, `${service.name}.${name}`, 0))
  }
  const removedNodeSlots = [...tasksByNode].map(([id, inSlot]) =>
    createSlot(owner, inSlot, lookup, id, `${service.name}.${id}`, 0),
  )
  return [...slots, ...removedNodeSlots]
}

/**
 * An empty slot of a job is a problem only if its last task failed in this iteration. Other empty slots have not
 * started yet, or belong to an older iteration.
 */
function explainFailedSlot(owner: SlotOwner, slot: Slot, lookup: NodeLookup): Slot {
  const [last] = slot.tasks
  const isOfIteration = last !== undefined && last.jobIteration === owner.service.jobIteration
  return isOfIteration && hasFailed(last) && last.desired !== 'remove' ? explainEndedSlot(owner, slot, lookup) : slot
}

/** Creates a slot from all tasks that have ever been in it. */
function createSlot(
  owner: SlotOwner,
  inSlot: readonly Task[],
  lookup: NodeLookup,
  key: string,
  name: string,
  number: number,
): Slot {
  const { service, kind } = owner
  const newestFirst = inSlot.toSorted((a, b) => b.createdAt - a.createdAt)
  const countedTasks = newestFirst.filter(task => task.jobIteration === service.jobIteration || kind !== 'job')
  const live = countedTasks.find(task => isLive(task.desired)) ?? null
  const tasks = live === null ? newestFirst : [live, ...newestFirst.filter(task => task !== live)]
  const runningTasks = selectByActivity(countedTasks, 'running', lookup)
  const stoppingTasks = selectByActivity(newestFirst, 'stopping', lookup)
  const isRunning = runningTasks.length > 0
  const reason = live === null || isRunning ? null : findDownReason(live, { tasks, stoppingTasks }, owner, lookup)
  const idleReason = live === null || reason === null ? null : findIdleReason(live, tasks, owner, reason, lookup)
  return {
    key,
    name,
    number,
    tasks,
    liveTask: live,
    runningTasks,
    stoppingTasks,
    isRunning,
    downReason: idleReason === null ? reason : null,
    idleReason,
  }
}

/** The copy drops the spare capacity of a filtered array, which adds up in ten thousand slots. */
function selectByActivity(tasks: readonly Task[], activity: TaskActivity, lookup: NodeLookup): readonly Task[] {
  const selected = tasks.filter(task => findActivity(task, lookup) === activity)
  return selected.length === 0 ? NO_TASKS : selected.slice()
}

const NO_TASKS: readonly Task[] = []

/** The next task of a timer exists from the end of the last one, and waits for the restart delay. */
function findIdleReason(
  live: Task,
  tasks: readonly Task[],
  { service, kind }: SlotOwner,
  reason: DownReason,
  lookup: NodeLookup,
): IdleReason | null {
  if (kind === 'server') return null
  if (live.state === 'complete') return describeCompletion(live, lookup)
  // Swarm replaces a waiting task only when its delay is over, also on a node that is down.
  const isWaiting = live.desired === 'ready' && reason.kind !== 'pending'
  // With a task history limit of 1, Swarm has deleted the last task.
  const hasCompleted = kind === 'timer' && (tasks.find(hasEndedByItself)?.state ?? 'complete') === 'complete'
  return isWaiting && hasCompleted ? { kind: 'next-run', at: live.createdAt + service.settings.restart.delayMs } : null
}

/** Returns when a task completed, or when it began if its end is unknown. Its result is at most that old. */
export const describeCompletion = (task: Task, { nodeById }: NodeIndex): IdleReason =>
  isCompletionTimeUnknown(task, nodeById.get(task.nodeId)?.node)
    ? { kind: 'completed', at: task.createdAt, isEndUnknown: true }
    : { kind: 'completed', at: task.stateAt }

/** Adds how the last task ended, if the slot has no live task. */
function explainEndedSlot({ service, kind }: SlotOwner, slot: Slot, lookup: NodeLookup): Slot {
  const [last] = slot.tasks
  if (slot.liveTask !== null || last === undefined) return slot
  // Only max_attempts leaves a timer without a next task.
  if (last.state === 'complete' && kind === 'timer' && service.settings.restart.maxAttempts > 0)
    return { ...slot, downReason: { ...createEndedReason(last, service), isLastRun: true } }
  return last.state === 'complete' && kind !== 'server'
    ? { ...slot, idleReason: describeCompletion(last, lookup) }
    : { ...slot, downReason: createEndedReason(last, service) }
}

/** A slot that should have a task but has never had one. */
export const createEmptySlot = (key: string, name: string, number: number): Slot => ({
  key,
  name,
  number,
  tasks: [],
  liveTask: null,
  runningTasks: NO_TASKS,
  stoppingTasks: NO_TASKS,
  isRunning: false,
  downReason: { kind: 'no-task' },
  idleReason: null,
})
