import { countNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { mayGetNodeSoon } from '../../swarm/cluster/placement/pending-tasks.ts'
import { hasRecycledItself } from '../../swarm/cluster/service-kind.ts'
import { findTaskStuckOnError, SLOW_STARTUP_MS } from '../../swarm/cluster/slots/down-reason.ts'
import { findActivity, isTaskOver } from '../../swarm/cluster/slots/find-activity.ts'
import { isRecycling, isUnlikelyToRun, judgeSlot } from '../../swarm/cluster/slots/slot-condition.ts'
import { countDownSteady, NEW_LOOP_CRASHES, STEADY_MS } from '../../swarm/cluster/slots/stability.ts'
import { findStuckSlots } from '../../swarm/cluster/slots/stuck-slots.ts'
import { hasEndedByItself } from '../../swarm/life/outcome.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatTaskName, type Task } from '../../swarm/snapshot/task.ts'
import { findExpelled, findNextRuns, type TasksOnNode, tasksOnNode } from '../consequences/tasks-on-node.ts'
import { type FinishedService, findNewFailure, listMovedServices } from './finished-services.ts'
import { converged, failed, type Progress, type ProgressWait, running, type WatchedOperation } from './progress.ts'
import type { SlotState } from './recorded-values.ts'
import type { ResultDetail } from './result-detail.ts'
import { describeSlot, formatSlotState } from './slot-state.ts'

type DrainReadings = Pick<WatchedOperation, 'before' | 'after'>

/**
 * A drain has converged when only tasks of jobs and next runs of timers are left on the node, and every slot that ran
 * there runs again, has completed, has no node or can't start. A slot that did not run before only has to leave the node.
 * A slot that worked before is monitored like the new task of an update, and its crash fails the drain.
 */
export function followDrain(node: ClusterNode, { before, after }: DrainReadings): Progress {
  const earlier = before.nodeById.get(node.node.id)
  const tasks = earlier === undefined ? NO_TASKS : tasksOnNode(earlier, before)
  const remaining = findRemainingTasks(node, after)
  const gone = tasks.moving.map(({ task }) => task).filter(({ id }) => !remaining.some(task => task.id === id))
  const stopped = gone.flatMap(task => waitForSlot(task, after))
  const isFailed = remaining.length === 0 && stopped.length > 0 && stopped.every(({ urgency }) => urgency === ENDED)

  const waits = [...stopped, ...remaining.map(task => waitForStop(task, after))]
  const [first] = waits.toSorted((a, b) => b.urgency - a.urgency)
  const moved = listMovedServices(node.node.id, { before, after })
  const [crash] = remaining.length > 0 ? [] : moved.flatMap(service => findNewFailure(service, after) ?? [])
  const lostSlot = crash?.slot ?? (isFailed ? first?.state : null)
  if (lostSlot) return failed({ kind: 'tasks-lost', node: node.name, slot: lostSlot })

  const total = countTasks(tasks, remaining)
  const done = total - waits.length
  const report = (wait: ProgressWait): Progress =>
    running(`${done} of ${formatCount(total, 'task')} ${formatMoved(tasks)}`, done, total, wait)
  const halts = stopped.flatMap(({ halt }) => halt ?? [])
  if (first !== undefined && halts.length < waits.length) {
    // Trouble needs the room for its cause.
    if (first.urgency !== NEEDS_TIME) return report({ kind: 'trouble', text: first.text })
    return report({ kind: 'usual', text: waits.length > 1 ? `${first.text} and ${waits.length - 1} more` : first.text })
  }
  const leftMs = Math.max(...moved.flatMap(service => listMonitoringLeftMs(service, { before, after })))
  if (leftMs > 0) return report({ kind: 'countdown', text: `monitoring for ${Math.ceil(leftMs / SECOND_MS)} s` })
  return converged(halts.length === 0 ? describeDrained(tasks, node, after) : describeEmptied(node, halts))
}

/** How long the moved task of a service must run before it counts: as long as Swarm monitors the task of an update. */
export const findMoveMonitorMs = ({ settings }: Pick<Service, 'settings'>): number =>
  Math.max(STEADY_MS.tasks, settings.updateConfig.monitorMs)

/** A worker that has recycled itself since the move has shown that it works, and may never reach a long monitor time. */
function listMonitoringLeftMs(
  { id, movedSlots }: FinishedService,
  { before, after }: DrainReadings,
): readonly number[] {
  const entry = after.serviceById.get(id)
  if (entry === undefined) return []
  const hasRecycled = (task: Task): boolean => task.createdAt >= before.snapshot.takenAt && hasRecycledItself(task)
  return entry.slots
    .flatMap(({ key, tasks, runningTasks }) =>
      movedSlots?.includes(key) && !tasks.some(hasRecycled) ? runningTasks : [],
    )
    .map(({ stateAt }) => countDownSteady(stateAt, after.snapshot.takenAt, findMoveMonitorMs(entry.service)).leftMs)
}

/**
 * Waits for the tasks that move because the changed node no longer meets their constraints. Returns `null` if none is on
 * its way. The change itself is complete even if a task finds no node.
 */
export function followExpelled({ node }: ClusterNode, { before, after }: WatchedOperation): Progress | null {
  const earlier = before.nodeById.get(node.id)
  const tasks = earlier === undefined ? [] : findExpelled(node, earlier, before).moving.map(({ task }) => task)
  const waiting = tasks.filter(task => awaitsSuccessor(task, after))
  if (waiting[0] === undefined) return null
  const done = tasks.length - waiting.length
  const { state } = slotOf(waiting[0], after)?.liveTask ?? waiting[0]
  const wait: ProgressWait = { kind: 'usual', text: `waiting for ${formatTaskName(waiting[0], after)} (${state})` }
  return running(`${done} of ${formatCount(tasks.length, 'task')} moved`, done, tasks.length, wait)
}

/** Swarm rejects an expelled task, so its slot counts as failing. Only a failure of a later task ends the wait. */
function awaitsSuccessor(task: Task, after: Cluster): boolean {
  const slot = slotOf(task, after)
  if (slot === undefined || task.state !== 'running') return false
  if (slot.liveTask?.id === task.id) return true
  const condition = judgeSlot(slot)
  if (condition !== 'failing') return condition === 'starting'
  return !slot.tasks.some(other => other.createdAt > task.createdAt && hasEndedByItself(other))
}

const NO_TASKS: TasksOnNode = { moving: [], lost: [], global: [], jobs: [] }

/** One of the tasks that the drain waits for. The progress shows the one with the highest urgency. */
type Wait = {
  readonly text: string
  readonly urgency: number
  readonly state: SlotState | null
  readonly halt: Halt | null
}

/** A slot that will not run by itself. `stuck`: its state, if an error holds its task on a node. */
type Halt = { readonly entry: ClusterService; readonly isFailing: boolean; readonly stuck?: SlotState | null }

/** The values of `urgency`. */
const NEEDS_TIME = 0
const UNLIKELY_TO_RUN = 1
const ENDED = 2

function findRemainingTasks(entry: ClusterNode, after: Cluster): readonly Task[] {
  const nextRuns = new Set(findNextRuns(entry, after).map(({ task }) => task))
  const stays = (task: Task): boolean => nextRuns.has(task) || after.serviceById.get(task.serviceId)?.kind === 'job'
  return entry.tasks.filter(task => !isTaskOver(task, after) && !stays(task))
}

const waitForStop = (task: Task, after: Cluster): Wait => ({
  text: `${formatTaskName(task, after)} ${findActivity(task, after) === 'stopping' ? 'is stopping' : 'is still there'}`,
  urgency: NEEDS_TIME,
  state: null,
  halt: null,
})

/** Empty if the slot runs again, or if its service was scaled down or removed in the meantime. */
function waitForSlot(task: Task, after: Cluster): readonly Wait[] {
  const slot = slotOf(task, after)
  const state = slot === undefined ? null : describeSlot(slot, after)
  if (slot === undefined || state === null || task.state !== 'running') return []
  return [
    {
      text: formatSlotState(state),
      urgency: judgeSlot(slot) === 'ended' ? ENDED : isUnlikelyToRun(slot) ? UNLIKELY_TO_RUN : NEEDS_TIME,
      state,
      halt: findHalt(slot, task, after),
    },
  ]
}

function findHalt(slot: Slot, drained: Task, after: Cluster): Halt | null {
  const { liveTask, tasks } = slot
  const entry = after.serviceById.get(drained.serviceId)
  if (entry === undefined) return null
  if (findTaskStuckOnError(slot) !== null) {
    const stuck = findStuckSlots(entry, after.snapshot.takenAt).find(({ key }) => key === slot.key)
    return stuck === undefined ? null : { entry, isFailing: false, stuck: describeSlot(stuck, after) }
  }
  if (hasLoopedSinceDrain(slot, drained, after) && !isRecycling(slot)) return { entry, isFailing: true }
  const condition = judgeSlot(slot)
  const hasNoNode =
    condition === 'waiting' && liveTask !== null && !mayGetNodeSoon(liveTask, tasks, entry.service, after)
  return hasNoNode || condition === 'ended' ? { entry, isFailing: false } : null
}

/**
 * Whether waiting longer for a slot is useless, because it has failed several times since the drain. Unlike the condition
 * of the slot, this ignores all earlier crashes. A short task history hides the failures. A task that was created long
 * after the drain, and waits for its restart delay, then counts instead.
 */
function hasLoopedSinceDrain(
  { downReason, liveTask, tasks }: Slot,
  drained: Task,
  { nodeById, snapshot }: Cluster,
): boolean {
  const failures = tasks.filter(task => task.createdAt > drained.createdAt && hasEndedByItself(task))
  if (downReason?.kind === 'failing' && failures.length >= NEW_LOOP_CRASHES) return true
  const drainedAt = nodeById.get(drained.nodeId)?.node.updatedAt ?? snapshot.takenAt
  const isHistoryShort = [0, 1, 2].includes(snapshot.swarm.historyLimit)
  const awaitsRestart = downReason?.kind === 'failing' || downReason?.kind === 'waiting-to-start'
  return isHistoryShort && awaitsRestart && (liveTask?.createdAt ?? 0) - drainedAt > SLOW_STARTUP_MS
}

function describeEmptied({ name }: ClusterNode, halts: readonly Halt[]): ResultDetail {
  const listNames = (isMeant: (halt: Halt) => boolean): readonly string[] => [
    ...new Set(halts.filter(isMeant).map(({ entry }) => entry.service.name)),
  ]
  return {
    kind: 'node-emptied',
    node: name,
    down: listNames(({ entry, isFailing }) => !isFailing && entry.running === 0),
    short: listNames(({ entry, isFailing }) => !isFailing && entry.running > 0),
    failing: listNames(({ isFailing }) => isFailing),
    stuck: halts.find(({ stuck }) => stuck)?.stuck ?? null,
  }
}

/** The tasks at the time of the request, and those that started on the node before the drain took effect. */
function countTasks({ moving, lost, global }: TasksOnNode, present: readonly Task[]): number {
  return new Set([...moving, ...lost, ...global].map(({ task }) => task.id).concat(present.map(({ id }) => id))).size
}

function formatMoved({ moving, lost, global }: TasksOnNode): string {
  if (lost.length + global.length === 0) return 'moved'
  return moving.length === 0 ? 'stopped' : 'moved or stopped'
}

function describeDrained({ moving, lost, global }: TasksOnNode, node: ClusterNode, after: Cluster): ResultDetail {
  const nodes = moving.flatMap(
    ({ task }) => after.nodeById.get(slotOf(task, after)?.liveTask?.nodeId ?? '')?.name ?? [],
  )
  return {
    kind: 'node-drained',
    moved: moving.length,
    places: countNames(nodes),
    stopped: lost.length + global.length,
    jobs: tasksOnNode(node, after).jobs.length,
  }
}

const slotOf = (task: Task, cluster: Cluster): Slot | undefined =>
  cluster.serviceById.get(task.serviceId)?.slots.find(({ number }) => number === task.slot)
