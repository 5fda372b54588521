/*
 * Decides whether tasks keep crashing, and when something counts as steady.
 */
import { type IsBefore, memoize, memoizeLast } from '../../basics/memoize.ts'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../basics/time-units.ts'
import { hasFailed, hasFailedToStart } from '../life/outcome.ts'
import { measureSeenRuntime } from '../life/task-life.ts'
import { isTerminal } from '../rules/task-states.ts'
import { isJob, type Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import type { Cluster, ClusterService, Slot } from './cluster.ts'
import { isUnlikelyToRun, SLOW_STARTUP_MS } from './down-reason.ts'
import { findFailureSeries, MAX_SERIES_BREAK_MS, selectLatestCause } from './failure-series.ts'
import { hasCrashed, hasEndedUnexpectedly, type ServiceKind } from './service-kind.ts'
import { findTroubledSlots } from './troubled.ts'

/** A crash loop raises an alert, so it needs the most evidence. */
export const CRASH_LOOP = {
  failures: 3,
  withinMs: 15 * MINUTE_MS,
  /** The greatest age of the latest failure. */
  latestMs: 5 * MINUTE_MS,
  /** A running slot has left its loop this long after the latest failure, or earlier. */
  maxProofMs: 2 * MINUTE_MS,
} as const

/** Maintenances and sequences need fewer failures, because they must decide while a loop has only begun. */
const EARLY_LOOP = { failures: 2, withinMs: 2 * MINUTE_MS } as const

/** A plan needs fewer too, because a simulated failure repeats. A run of `proofMs` ends an earlier loop. */
export const LOOP_IN_PLAN = { failures: 2, proofMs: MINUTE_MS } as const

/** A failure stays on the screen for this time. Without it, a crash loop would flicker until its third failure. */
export const JUST_FAILED_MS = 30 * SECOND_MS

/** How long a state must last before it counts as steady. */
export const STEADY_MS = {
  /** Running tasks, as in the docker CLI. */
  tasks: 5 * SECOND_MS,
  /** A node that has returned. It waits longer, because a second loss would move its tasks again. */
  node: 15 * SECOND_MS,
  /** The services of a finished sequence. Programs may fail late, and this time delays nothing. */
  sequence: 2 * MINUTE_MS,
} as const

/** The limits for the run that proves a recovery from crashes. */
export const PROOF = {
  /** Withdraws the failure of an operation. It is short, because the user is waiting. */
  operation: { minMs: 30 * SECOND_MS, maxMs: 10 * MINUTE_MS },
  /** Ends the alert about a crash loop. */
  alert: { minMs: JUST_FAILED_MS, maxMs: CRASH_LOOP.withinMs },
  /** Ends the warnings that protect a rollback. A task that fails after `maxMs` does not fail because of its version. */
  version: { minMs: 5 * MINUTE_MS, maxMs: HOUR_MS },
} as const

/** Counts down `neededMs` for a state that holds now. `since`: the earlier result, or `null` if the state is new. */
export function countDownSteady(since: number | null, now: number, neededMs: number): SteadyTime {
  // The earlier time is in the future if the clock was set back.
  const steadySince = Math.min(since ?? now, now)
  return { steadySince, leftMs: steadySince + neededMs - now }
}

/** The state is steady once `leftMs` is 0 or less. */
export type SteadyTime = { readonly steadySince: number; readonly leftMs: number }

/** How long a task must run after these crashes: much longer than the crashed tasks, or it may be the next one. */
export function findProofMs(crashed: readonly Task[], purpose: keyof typeof PROOF): number {
  const { minMs, maxMs } = PROOF[purpose]
  const longestMs = crashed.reduce((ms, task) => Math.max(ms, lifetimeOf(task)), 0)
  return Math.min(maxMs, Math.max(minMs, 2 * longestMs))
}

/** From the creation of an ended task to its end. */
export const lifetimeOf = ({ stateAt, createdAt }: Task): number => stateAt - createdAt

/** The latest failure comes first. */
export type FailingSlot = { readonly slot: Slot; readonly failures: readonly [Task, ...Task[]] }

/** The slots in a crash loop, including those that run at the moment. */
export const findCrashLoops = (
  entry: ClusterService,
  historyLimit: number,
  isBefore: IsBefore,
): readonly FailingSlot[] => findLooping(listFailingSlots(entry), createRules(entry, historyLimit, isBefore))

export function isInCrashLoop(entry: ClusterService, slot: Slot, { snapshot }: Cluster): boolean {
  const failing = failureFinderOf(entry.service, entry.kind)(slot)
  const rules = createRules(entry, snapshot.swarm.historyLimit, at => snapshot.takenAt < at)
  return failing !== null && findLooping([failing], rules).length > 0
}

/** The slots that run after failures. Failures that were no loop count only for a moment. */
export function findRecoveredSlots(
  entry: ClusterService,
  historyLimit: number,
  isBefore: IsBefore,
): readonly FailingSlot[] {
  const rules = createRules(entry, historyLimit, isBefore)
  return findRecentlyFailing(listFailingSlots(entry), rules).filter(
    ({ slot, failures }) =>
      slot.isRunning && (failures.length >= rules.minFailures || isBefore(failures[0].stateAt + JUST_FAILED_MS)),
  )
}

/** The slots that had a failure a moment ago, whether they run again or not. */
export const findJustFailedSlots = (entry: ClusterService, now: number): readonly Slot[] =>
  listFailingSlots(entry).flatMap(({ slot, failures }) => (now - failures[0].stateAt < JUST_FAILED_MS ? [slot] : []))

/** Whether the task has crashed so recently that a crash loop may have begun with it. */
export const isRecentCrash = (task: Task, kind: ServiceKind, now: number): boolean =>
  hasCrashed(task, kind) && now - task.stateAt < CRASH_LOOP.latestMs

/** Whether a maintenance must expect that a running slot fails again. */
export function isLikelyToFailAgain({ isRunning, tasks }: Slot, now: number): boolean {
  const { failures, withinMs } = EARLY_LOOP
  return isRunning && tasks.filter(task => hasFailed(task) && now - task.stateAt < withinMs).length >= failures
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
  return crashed.some(slot => countCrashes(slot) >= EARLY_LOOP.failures) ? crashed : []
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

/** `minFailures`: enough for a crash loop. */
type Rules = { readonly isBefore: IsBefore; readonly minFailures: number }

/** Does not depend on the clock, so it is cached. */
const listFailingSlots = memoize((entry: ClusterService): readonly FailingSlot[] =>
  findTroubledSlots(entry)
    .map(failureFinderOf(entry.service, entry.kind))
    .filter(failing => failing !== null),
)

const failureFinderOf = memoizeLast((service: Service, kind: ServiceKind) =>
  memoize((slot: Slot): FailingSlot | null => {
    const { liveTask, tasks } = slot
    if (liveTask === null || slot.idleReason !== null) return null
    const series = findFailureSeries(tasks, { service, kind })
    if (series[0] !== tasks.find(task => hasEndedUnexpectedly(task, kind))) return null
    return toFailingSlot(slot, series)
  }),
)

function toFailingSlot(slot: Slot, [latest, ...earlier]: readonly Task[]): FailingSlot | null {
  return latest === undefined ? null : { slot, failures: [latest, ...earlier] }
}

function findLooping(all: readonly FailingSlot[], rules: Rules): readonly FailingSlot[] {
  // A shortcut for the many slots with old failures, which `isLooping` would reject too.
  const unproven = all.filter(
    ({ slot, failures }) => !slot.isRunning || rules.isBefore(failures[0].stateAt + CRASH_LOOP.maxProofMs),
  )
  return findRecentlyFailing(unproven, rules).filter(failing => isLooping(failing, rules))
}

const findRecentlyFailing = (all: readonly FailingSlot[], rules: Rules): readonly FailingSlot[] =>
  all.map(failing => keepRecentFailures(failing, rules)).filter(failing => failing !== null)

const createRules = ({ service }: ClusterService, historyLimit: number, isBefore: IsBefore): Rules => ({
  isBefore,
  minFailures: countLoopFailures(service, historyLimit),
})

/** Two failures are enough if they fill the history beside the current task. */
const countLoopFailures = (service: Service, historyLimit: number): number =>
  countKeptTasks(service, historyLimit) > CRASH_LOOP.failures ? CRASH_LOOP.failures : 2

/** Source: moby/swarmkit manager/orchestrator/taskreaper/task_reaper.go (tick) */
function countKeptTasks(service: Service, historyLimit: number): number {
  const { maxAttempts } = service.settings.restart
  const limit = maxAttempts > 0 ? maxAttempts + 1 : historyLimit
  return isJob(service) || limit < 0 ? Number.POSITIVE_INFINITY : limit
}

/** While a slot is not running, failures with one cause are a crash loop even if they are far apart. */
function keepRecentFailures(failing: FailingSlot, { isBefore, minFailures }: Rules): FailingSlot | null {
  const { slot, failures } = failing
  const { downReason } = slot
  const [latest] = failures
  // The last millisecond of the span counts.
  const isWithin = (spanMs: number, since: number) => isBefore(since + spanMs + 1)
  if (
    downReason?.kind === 'failing' &&
    downReason.times >= minFailures &&
    isWithin(downReason.times * MAX_SERIES_BREAK_MS, downReason.since)
  ) {
    return toFailingSlot(slot, selectLatestCause(failures, 'whole history'))
  }
  if (!isWithin(CRASH_LOOP.latestMs, latest.stateAt)) return null
  const isRecent = ({ stateAt }: Task) => isWithin(CRASH_LOOP.withinMs, stateAt)
  return failures.every(isRecent) ? failing : toFailingSlot(slot, failures.filter(isRecent))
}

/** A slot can run between two failures. Its loop is over when the task has clearly outlived the last ones. */
function isLooping({ slot, failures }: FailingSlot, { isBefore, minFailures }: Rules): boolean {
  if (failures.length < minFailures) return false
  if (!slot.isRunning) return slot.downReason?.kind === 'failing'
  const last = failures.slice(0, 2)
  if (last.every(task => hasFailedToStart(task))) return false
  const lifetimeMs = Math.max(...last.map(lifetimeOf))
  return isBefore(failures[0].stateAt + Math.min(CRASH_LOOP.maxProofMs, Math.max(JUST_FAILED_MS, 1.5 * lifetimeMs)))
}
