import { hasFailedToStart } from '../life/outcome.ts'
import { measureSeenRuntime } from '../life/task-life.ts'
import { isTerminal } from '../rules/task-states.ts'
import type { Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import type { Cluster, ClusterService, DownReason, Slot } from './cluster.ts'
import { isInCrashLoop, isRecentCrash } from './crash-loops.ts'
import { SLOW_STARTUP_MS } from './down-reason.ts'
import { findFailureSeries } from './failure-series.ts'
import { hasCrashed, hasRecycledItself } from './service-kind.ts'
import { findProofMs, lifetimeOf, PROOF, type Proof, STEADY_MS } from './stability.ts'

export type SlotCondition =
  /** A task runs, and has given the proof. */
  | 'working'
  /** A task runs, but crashes put the slot in doubt: the task may be the next to crash. */
  | 'unproven'
  /** A task is on its way, without an error. */
  | 'starting'
  /** Swarm tries again after crashes, and no task runs yet. */
  | 'failing'
  /** No node accepts the task, or Swarm has created none. */
  | 'waiting'
  /** The task has ended although it should not have, and Swarm does not restart it. */
  | 'ended'
  /** The node of the task is down, or does not report. */
  | 'unknown'
  /** No task should run now: the slot has completed, waits for its next run, or was scaled away. */
  | 'finished'

/** `proof`: a row of `PROOF`. `entry`: the service of the slot. */
export type Demand = { readonly proof: Proof; readonly entry: ClusterService; readonly cluster: Cluster }

/** Without a demand, only the present counts: a slot works if a task runs. */
export function judgeSlot(slot: Slot, demand?: Demand): SlotCondition {
  const present = readPresentCondition(slot)
  if (demand === undefined || slot.liveTask === null || present === 'finished') return present
  const isInDoubt = isInCrashLoop(demand.entry, slot, demand.cluster) || hasOpenCrashes(slot, demand)
  if (slot.isRunning) return isInDoubt ? 'unproven' : 'working'
  return isInDoubt ? 'failing' : present
}

export const hasCondition = (slot: Slot, conditions: readonly SlotCondition[], demand?: Demand): boolean =>
  conditions.includes(judgeSlot(slot, demand))

/** Whether the slot will probably not run by itself. */
export const isUnlikelyToRun = (slot: Slot): boolean => hasCondition(slot, ['failing', 'waiting', 'ended'])

/** Whether the slot is down only until the successor of a task that has recycled itself runs. */
export const isRecycling = (slot: Slot): boolean =>
  judgeSlot(slot) === 'starting' && slot.tasks[1] !== undefined && hasRecycledItself(slot.tasks[1])

function readPresentCondition({ isRunning, downReason }: Slot): SlotCondition {
  if (downReason === null) return isRunning ? 'working' : 'finished'
  if (downReason.kind === 'pending') return downReason.error === '' ? 'starting' : 'waiting'
  return CONDITION_BY_REASON[downReason.kind]
}

const CONDITION_BY_REASON: Readonly<Record<Exclude<DownReason['kind'], 'pending'>, SlotCondition>> = {
  'under-way': 'starting',
  'waiting-to-start': 'starting',
  stopping: 'starting',
  failing: 'failing',
  'no-task': 'waiting',
  ended: 'ended',
  unreported: 'unknown',
  'on-down-node': 'unknown',
}

/** Whether the slot has as many crashes as the proof names, and no later task has outlived them. */
function hasOpenCrashes({ tasks }: Slot, { proof, entry, cluster }: Demand): boolean {
  const { crashes: count, withinMs = Number.POSITIVE_INFINITY, run } = proof
  if (count === undefined) return false
  const now = cluster.snapshot.takenAt
  const crashes = tasks.filter(task => hasCrashed(task, entry.kind) && now - task.stateAt < withinMs).slice(0, count)
  const [latest] = crashes
  if (latest === undefined || crashes.length < count) return false
  if (run === undefined) return true
  const hasOutlived = (task: Task): boolean =>
    task.state === 'running' ? now - task.stateAt >= findProofMs(crashes, run) : hasRecycledItself(task)
  return !tasks.slice(0, tasks.indexOf(latest)).some(hasOutlived)
}

/** Whether the service is in a crash loop, or below its target. The restart of a task that has worked does not count. */
export function isServiceBroken(entry: ClusterService, cluster: Cluster): boolean {
  const isRestarting = (slot: Slot): boolean =>
    slot.downReason?.kind === 'failing' && slot.tasks.some(task => hasJustWorked(task, slot, entry, cluster))
  return entry.slots.some(slot => isInCrashLoop(entry, slot, cluster) || (isUnlikelyToRun(slot) && !isRestarting(slot)))
}

/** Whether the slot has had no recent crash. */
export const isCrashFree = ({ tasks }: Slot, { kind }: ClusterService, now: number): boolean =>
  !tasks.some(task => isRecentCrash(task, kind, now))

/**
 * The slots with recent crashes of their present version, once one of them has had several: slots that lack room take
 * turns. A slot whose old task still runs is left out.
 */
export function listCrashingSlots(entry: ClusterService, now: number): readonly Slot[] {
  const countCrashes = ({ tasks }: Slot): number =>
    findFailureSeries(tasks, entry).filter(task => isRecentCrash(task, entry.kind, now)).length
  const hasOldTask = ({ runningTasks, liveTask }: Slot): boolean =>
    runningTasks.some(({ template }) => template.version !== liveTask?.template.version)
  const crashed = entry.slots.filter(slot => countCrashes(slot) > 0 && !hasOldTask(slot))
  return crashed.some(slot => countCrashes(slot) >= PROOF.newLoop.crashes) ? crashed : []
}

/** The slots that have a steady task, or restart after one. In a crash loop, their number varies less than `running`. */
export const listWorkingSlots = (entry: ClusterService, cluster: Cluster): readonly Slot[] =>
  entry.kind === 'server' ? entry.slots.filter(slot => isWorking(slot, entry, cluster)) : []

/** Whether a slot runs or starts without a recent crash before it, as after a drain or with a slow pull. */
export function isLikelyToWork(slot: Slot, { kind }: ClusterService, now: number): boolean {
  const last = slot.tasks.find(({ state }) => isTerminal(state))
  const followsCrash = last !== undefined && isRecentCrash(last, kind, now)
  return slot.liveTask !== null && !isUnlikelyToRun(slot) && !followsCrash
}

/** The longest usual time from the end of a task until its successor is steady. */
export function estimateRestartMs({ settings: { restart, healthCheck } }: Service): number {
  const firstCheckMs = healthCheck === null ? 0 : healthCheck.startPeriodMs + healthCheck.intervalMs
  return restart.delayMs + SLOW_STARTUP_MS + firstCheckMs + STEADY_MS.tasks
}

function isWorking(slot: Slot, entry: ClusterService, cluster: Cluster): boolean {
  if (slot.runningTasks.some(({ stateAt }) => cluster.snapshot.takenAt - stateAt >= STEADY_MS.tasks)) return true
  const last = slot.tasks.find(({ state }) => isTerminal(state))
  return last !== undefined && hasJustWorked(last, slot, entry, cluster)
}

/** Whether the task has just ended after a steady run, and its slot restarts the same version. */
const hasJustWorked = (task: Task, { liveTask }: Slot, { service }: ClusterService, { snapshot }: Cluster): boolean =>
  isTerminal(task.state) &&
  task.template.version === liveTask?.template.version &&
  snapshot.takenAt - task.stateAt < estimateRestartMs(service) &&
  hasRunSteadily(task, service)

/** For a task that was never seen alive, the lifetime must leave time for the restart delay and the start. */
function hasRunSteadily(task: Task, { settings }: Service): boolean {
  const { earlier } = task.sighting
  if (earlier !== null)
    return earlier.state === 'running' && (measureSeenRuntime(task) ?? lifetimeOf(task)) >= STEADY_MS.tasks
  return !hasFailedToStart(task) && lifetimeOf(task) >= settings.restart.delayMs + 2 * STEADY_MS.tasks
}
