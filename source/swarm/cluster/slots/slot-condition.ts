import { hasFailedToStart } from '../../life/outcome.ts'
import { measureSeenRuntime } from '../../life/task-life.ts'
import { isTerminal } from '../../rules/task-states.ts'
import type { Service } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService, DownReason, Slot } from '../cluster.ts'
import { hasCrashed, hasRecycledItself } from '../service-kind.ts'
import { isInCrashLoop } from './crash-loops.ts'
import { isStuckOnError, SLOW_STARTUP_MS } from './down-reason.ts'
import { findProofMs, lifetimeOf, SLOT_PROOF, type SlotProof, STEADY_MS } from './stability.ts'

export type SlotCondition =
  /** A task runs, and has given the proof. Some proofs count a short restart as running. */
  | 'working'
  /** A task runs, but crashes put the slot in doubt: the task may be the next to crash. */
  | 'unproven'
  /** A task is on its way without an error, or has not run for long enough. */
  | 'starting'
  /** No task runs steadily, and the last one has crashed, or crashes put the slot in doubt. */
  | 'failing'
  /** No node accepts the task, an error holds it on its node, or Swarm has created none. */
  | 'waiting'
  /** The task has ended although it should not have, and Swarm does not restart it. */
  | 'ended'
  /** The node of the task is down, or does not report. */
  | 'unknown'
  /** No task should run now: the slot has completed, waits for its next run, or was scaled away. */
  | 'finished'

/** `proof`: a row of `SLOT_PROOF`. `entry`: the service of the slot. */
export type Demand = { readonly proof: SlotProof; readonly entry: ClusterService; readonly cluster: Cluster }

/** Without a demand, only the present counts: a slot works if a task runs. */
export function judgeSlot(slot: Slot, demand?: Demand): SlotCondition {
  const present = readPresentCondition(slot)
  if (demand === undefined || slot.liveTask === null || present === 'finished') return present
  const isInDoubt = isInCrashLoop(demand.entry, slot, demand.cluster) || hasOpenCrashes(slot, demand)
  if (countsAsRunning(slot, demand)) return isInDoubt ? 'unproven' : 'working'
  if (isInDoubt) return 'failing'
  return present === 'working' ? 'starting' : present
}

export const hasCondition = (slot: Slot, conditions: readonly SlotCondition[], demand?: Demand): boolean =>
  conditions.includes(judgeSlot(slot, demand))

/** Whether a slot is in a crash loop or will not run by itself. The restart of a task that has worked does not count. */
export const hasBrokenSlot = (entry: ClusterService, cluster: Cluster): boolean =>
  entry.slots.some(slot =>
    hasCondition(slot, ['unproven', 'failing', 'waiting', 'ended'], { proof: SLOT_PROOF.broken, entry, cluster }),
  )

/** Whether the slot will probably not run by itself. */
export const isUnlikelyToRun = (slot: Slot): boolean => hasCondition(slot, ['failing', 'waiting', 'ended'])

/** Whether the slot is down only until the successor of a task that has recycled itself runs. */
export const isRecycling = (slot: Slot): boolean =>
  judgeSlot(slot) === 'starting' && slot.tasks[1] !== undefined && hasRecycledItself(slot.tasks[1])

function readPresentCondition({ isRunning, downReason }: Slot): SlotCondition {
  if (downReason === null) return isRunning ? 'working' : 'finished'
  if (downReason.kind === 'pending') return downReason.error === '' ? 'starting' : 'waiting'
  return isStuckOnError(downReason) ? 'waiting' : CONDITION_BY_REASON[downReason.kind]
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

/** Whether the slot has as many crashes as the proof names, and no later task has outlived them. Its newest task is first. */
function hasOpenCrashes({ tasks }: Slot, { proof, entry, cluster }: Demand): boolean {
  const { crashes: count, withinMs = Number.POSITIVE_INFINITY, onlyLastTask, run } = proof
  if (count === undefined) return false
  const now = cluster.snapshot.takenAt
  const ended = listEndedTasks(tasks).slice(0, onlyLastTask ? 1 : undefined)
  const crashes = ended.filter(task => hasCrashed(task, entry.kind) && now - task.stateAt < withinMs).slice(0, count)
  const [latest] = crashes
  if (latest === undefined || crashes.length < count) return false
  if (run === undefined) return true
  const hasOutlived = (task: Task): boolean =>
    task.state === 'running' ? now - task.stateAt >= findProofMs(crashes, run) : hasRecycledItself(task)
  const laterTasks = tasks.slice(0, tasks.indexOf(latest))
  return !laterTasks.some(hasOutlived)
}

/** The longest usual time from the end of a task until its successor is steady. */
export function estimateRestartMs({ settings: { restart, healthCheck } }: Service): number {
  const firstCheckMs = healthCheck === null ? 0 : healthCheck.startPeriodMs + healthCheck.intervalMs
  return restart.delayMs + SLOW_STARTUP_MS + firstCheckMs + STEADY_MS.tasks
}

function countsAsRunning(slot: Slot, { proof: { steadyMs, restart }, entry, cluster }: Demand): boolean {
  const hasRunLong = ({ stateAt }: Task): boolean =>
    steadyMs === undefined || cluster.snapshot.takenAt - stateAt >= steadyMs
  if (slot.runningTasks.some(hasRunLong)) return true
  const ended = listEndedTasks(slot.tasks)
  const isRestarted = (task: Task): boolean => hasJustWorked(task, slot, entry.service, cluster.snapshot.takenAt)
  if (restart === 'once') return ended.slice(0, 1).some(isRestarted)
  return restart === 'while-failing' && slot.downReason?.kind === 'failing' && ended.some(isRestarted)
}

const listEndedTasks = (tasks: readonly Task[]): readonly Task[] => tasks.filter(({ state }) => isTerminal(state))

/** Whether the task has just ended after a steady run, and its slot restarts the same version. */
const hasJustWorked = (task: Task, { liveTask }: Slot, service: Service, now: number): boolean =>
  task.template.version === liveTask?.template.version &&
  now - task.stateAt < estimateRestartMs(service) &&
  hasRunSteadily(task, service)

/** For a task that was never seen alive, the lifetime must leave time for the restart delay and the start. */
function hasRunSteadily(task: Task, { settings }: Service): boolean {
  const { earlier } = task.seen
  if (earlier !== null)
    return earlier.state === 'running' && (measureSeenRuntime(task) ?? lifetimeOf(task)) >= STEADY_MS.tasks
  return !hasFailedToStart(task) && lifetimeOf(task) >= settings.restart.delayMs + 2 * STEADY_MS.tasks
}
