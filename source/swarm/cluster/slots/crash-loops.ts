/*
 * Finds the crash loops that the doctor reports, with their failures. `judgeSlot` never calls such a slot working.
 */
import { type IsBefore, memoize, memoizeLast } from '../../../basics/memoize.ts'
import { hasFailedToStart } from '../../life/outcome.ts'
import { isJob, type Service } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService, Slot } from '../cluster.ts'
import { findNotableSlots } from '../notable.ts'
import { hasCrashed, hasEndedUnexpectedly, type ServiceKind } from '../service-kind.ts'
import { findFailureSeries, hasDeletedSuccessor, MAX_SERIES_BREAK_MS, selectLatestCause } from './failure-series.ts'
import { findProofMs, JUST_FAILED_MS, LOOP_CRASHES, LOOP_WINDOW_MS, PROVING_RUN, RECENT_CRASH_MS } from './stability.ts'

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

/** The slots that run after failures. They count for the window of a loop, and a single failure only for a moment. */
export function findRecoveredSlots(entry: ClusterService, isBefore: IsBefore): readonly FailingSlot[] {
  const isRecent = ({ stateAt }: Task): boolean => isBefore(stateAt + LOOP_WINDOW_MS)
  const recovered = listFailingSlots(entry).flatMap(({ slot, failures }) =>
    slot.isRunning ? (toFailingSlot(slot, failures.filter(isRecent)) ?? []) : [],
  )
  const [first, second] = recovered.flatMap(({ failures }) => failures)
  return second !== undefined || (first !== undefined && isBefore(first.stateAt + JUST_FAILED_MS)) ? recovered : []
}

/** The slots that had a failure a moment ago, whether they run again or not. */
export const findJustFailedSlots = (entry: ClusterService, now: number): readonly Slot[] =>
  listFailingSlots(entry).flatMap(({ slot, failures }) => (now - failures[0].stateAt < JUST_FAILED_MS ? [slot] : []))

/** Whether the task has crashed so recently that a crash loop may have begun with it. */
export const isRecentCrash = (task: Task, kind: ServiceKind, now: number): boolean =>
  hasCrashed(task, kind) && now - task.stateAt < RECENT_CRASH_MS

type Rules = {
  readonly service: Service
  readonly isBefore: IsBefore
  /** Enough for a crash loop. */
  readonly minFailures: number
}

/** Does not depend on the clock, so it is cached. */
const listFailingSlots = memoize((entry: ClusterService): readonly FailingSlot[] =>
  findNotableSlots(entry)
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
    ({ slot, failures }) => !slot.isRunning || rules.isBefore(failures[0].stateAt + PROVING_RUN.crashLoop.maxMs),
  )
  return findRecentlyFailing(unproven, rules).filter(failing => isLooping(failing, rules))
}

const findRecentlyFailing = (all: readonly FailingSlot[], rules: Rules): readonly FailingSlot[] =>
  all.map(failing => keepRecentFailures(failing, rules)).filter(failing => failing !== null)

const createRules = ({ service }: ClusterService, historyLimit: number, isBefore: IsBefore): Rules => ({
  service,
  isBefore,
  minFailures: countLoopFailures(service, historyLimit),
})

/** Two failures are enough if they fill the history beside the current task. */
const countLoopFailures = (service: Service, historyLimit: number): number =>
  countKeptTasks(service, historyLimit) > LOOP_CRASHES ? LOOP_CRASHES : 2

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
  if (!isWithin(RECENT_CRASH_MS, latest.stateAt)) return null
  const isRecent = ({ stateAt }: Task) => isWithin(LOOP_WINDOW_MS, stateAt)
  return failures.every(isRecent) ? failing : toFailingSlot(slot, failures.filter(isRecent))
}

/** A slot can run between two failures. Its loop is over when the task has clearly outlived the last ones. */
function isLooping({ slot, failures }: FailingSlot, { isBefore, minFailures, service }: Rules): boolean {
  if (failures.length < minFailures) return false
  // A scale to 0 and back repairs nothing.
  if (!slot.isRunning)
    return (
      slot.downReason?.kind === 'failing' || (slot.tasks[1] === failures[0] && hasDeletedSuccessor(slot.tasks, service))
    )
  const last = failures.slice(0, 2)
  if (last.every(task => hasFailedToStart(task))) return false
  return isBefore(failures[0].stateAt + findProofMs(last, PROVING_RUN.crashLoop))
}
