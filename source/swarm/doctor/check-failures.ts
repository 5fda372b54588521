import { formatShortDuration } from '../../basics/durations.ts'
import { type IsBefore, memoize, memoizeByTime, memoizeLast } from '../../basics/memoize.ts'
import { formatCount } from '../../basics/text.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService, Slot } from '../cluster/cluster.ts'
import { findFailureSeries, MAX_SERIES_BREAK_MS, selectLatestCause } from '../cluster/failure-series.ts'
import { hasEndedUnexpectedly, type ServiceKind } from '../cluster/service-kind.ts'
import { findCurrentTask } from '../cluster/slot-task.ts'
import { describeTaskEnd, formatFailureReason, type TaskEnd } from '../cluster/task-end.ts'
import { findTroubledSlots } from '../cluster/troubled.ts'
import { explainError } from '../errors/explain-error.ts'
import { hasFailedToStart } from '../life/outcome.ts'
import { hidesCrashLoops } from '../rules/history-limit.ts'
import { isJob, type Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import { type CheckResult, type Explanations, groupIntoFinding, rateShortage } from './finding.ts'
import { formatSubjects, type Subject, SWARM_SUBJECT, slotSubject } from './subject.ts'

/** Finds the slots of a service that are in a crash loop, and those that run again after failures. */
export const checkFailures = (entry: ClusterService, { snapshot }: Cluster): readonly CheckResult[] =>
  failureCheckOf(entry, snapshot.swarm.historyLimit)(snapshot.takenAt)

/** The cause depends on other objects, so it is not cached with the service. */
export const addLoopCause = (result: CheckResult, cluster: Cluster): CheckResult =>
  result.kind === 'crash-loop' ? { ...result, cause: explainError(result.task, cluster).cause } : result

/** Old failures stay in the slots for days, and each reading checks them. */
const failureCheckOf = memoizeLast((entry: ClusterService, historyLimit: number) =>
  memoizeByTime((isBefore): readonly CheckResult[] => {
    const rules = { isBefore, minFailures: countLoopFailures(entry.service, historyLimit) }
    const all = listFailingSlots(entry)
    const looping = findLooping(all, rules)
    if (looping.length > 0) return reportCrashLoop(entry, looping)
    return entry.isBelowTarget ? [] : reportRecovery(entry, findRecentlyFailing(all, rules), rules)
  }),
)

export function checkHistoryLimit({ snapshot }: Cluster): readonly CheckResult[] {
  const limit = snapshot.swarm.historyLimit
  return hidesCrashLoops(limit) ? [{ kind: 'short-history', severity: 'advice', subjects: [SWARM_SUBJECT], limit }] : []
}

/** Whether the slot is in a crash loop, even if it runs at the moment. */
export const isInCrashLoop = (entry: ClusterService, { key }: Slot, cluster: Cluster): boolean =>
  checkFailures(entry, cluster).some(
    ({ kind, subjects }) =>
      kind === 'crash-loop' && subjects.some(subject => subject.kind === 'slot' && subject.slot === key),
  )

/** The slots that had a failure a moment ago, whether they run again or not. */
export const findJustFailedSlots = (entry: ClusterService, now: number): readonly Slot[] =>
  listFailingSlots(entry).flatMap(({ slot, failures }) => (now - failures[0].stateAt < JUST_FAILED_MS ? [slot] : []))

/** The latest failure comes first. */
type FailingSlot = { readonly slot: Slot; readonly failures: readonly [Task, ...Task[]] }
/** `minFailures`: enough for a crash loop. */
type Rules = { readonly isBefore: IsBefore; readonly minFailures: number }

/** A slot is in a crash loop after this many failures in this time, if the latest one is recent. */
const MIN_LOOP_FAILURES = 3
export const LOOP_WITHIN_MS = 15 * MINUTE_MS
export const LOOP_LATEST_MS = 5 * MINUTE_MS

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
    return toFailingSlot(slot, slot.isRunning ? series.filter(task => !hasRecycledItself(task, service)) : series)
  }),
)

function toFailingSlot(slot: Slot, [latest, ...earlier]: readonly Task[]): FailingSlot | null {
  return latest === undefined ? null : { slot, failures: [latest, ...earlier] }
}

function findLooping(all: readonly FailingSlot[], rules: Rules): readonly FailingSlot[] {
  // A shortcut for the many slots with old failures, which `isLooping` would reject too.
  const unproven = all.filter(
    ({ slot, failures }) => !slot.isRunning || rules.isBefore(failures[0].stateAt + MAX_PROOF_MS),
  )
  return findRecentlyFailing(unproven, rules).filter(failing => isLooping(failing, rules))
}

const findRecentlyFailing = (all: readonly FailingSlot[], rules: Rules): readonly FailingSlot[] =>
  all.map(failing => keepRecentFailures(failing, rules)).filter(failing => failing !== null)

/** Two failures are enough if they fill the history beside the current task. */
const countLoopFailures = (service: Service, historyLimit: number): number =>
  countKeptTasks(service, historyLimit) > MIN_LOOP_FAILURES ? MIN_LOOP_FAILURES : 2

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
  if (!isWithin(LOOP_LATEST_MS, latest.stateAt)) return null
  const isRecent = ({ stateAt }: Task) => isWithin(LOOP_WITHIN_MS, stateAt)
  return failures.every(isRecent) ? failing : toFailingSlot(slot, failures.filter(isRecent))
}

/** Many workers exit with 0 after some minutes, to be restarted with fresh memory. */
const hasRecycledItself = (task: Task, service: Service): boolean =>
  task.state === 'complete' &&
  task.stateAt - task.createdAt >= MIN_WORK_MS + service.settings.restart.delayMs &&
  describeTaskEnd(task, service).isProbablyUnhealthy !== true

const MIN_WORK_MS = MINUTE_MS

/** A slot can run between two failures. Its loop is over when the task has clearly outlived the last ones. */
function isLooping({ slot, failures }: FailingSlot, { isBefore, minFailures }: Rules): boolean {
  if (failures.length < minFailures) return false
  if (!slot.isRunning) return slot.downReason?.kind === 'failing'
  const last = failures.slice(0, 2)
  if (last.every(task => hasFailedToStart(task))) return false
  const lifetimeMs = Math.max(...last.map(task => task.stateAt - task.createdAt))
  return isBefore(failures[0].stateAt + Math.min(MAX_PROOF_MS, Math.max(JUST_FAILED_MS, 1.5 * lifetimeMs)))
}

const MAX_PROOF_MS = 2 * MINUTE_MS
/** Without this, a crash loop would flicker on the screen until its third failure. */
export const JUST_FAILED_MS = 30_000

/** `addLoopCause` adds the cause. */
function reportCrashLoop(entry: ClusterService, looping: readonly FailingSlot[]): readonly CheckResult[] {
  const { service } = entry
  const all = listFailures(looping)
  const [latest] = all
  if (latest === undefined) return []
  return groupIntoFinding(listSubjects(entry, looping), {
    id: `crash-loop ${service.id}`,
    kind: 'crash-loop',
    severity: rateShortage(entry),
    service: service.name,
    times: all.length,
    withinMs: latest.stateAt - (all.at(-1) ?? latest).stateAt,
    end: describeTaskEnd(latest, service),
    cause: '',
    task: latest,
    spec: service,
  })
}

/** Failures that were no loop are worth a mention only for a moment. */
function reportRecovery(
  entry: ClusterService,
  failing: readonly FailingSlot[],
  { isBefore, minFailures }: Rules,
): readonly CheckResult[] {
  const { service } = entry
  const recovered = failing.filter(
    ({ slot, failures }) =>
      slot.isRunning && (failures.length >= minFailures || isBefore(failures[0].stateAt + JUST_FAILED_MS)),
  )
  const all = listFailures(recovered)
  const [latest] = all
  if (latest === undefined) return []
  return groupIntoFinding(listSubjects(entry, recovered), {
    id: `recovered ${service.id}`,
    kind: 'recovered',
    severity: 'advice',
    ...(isBefore(latest.stateAt + JUST_FAILED_MS) && { phase: 'just-ended' as const }),
    service: service.name,
    times: all.length,
    withinMs: latest.stateAt - (all.at(-1) ?? latest).stateAt,
    end: describeTaskEnd(latest, service),
    since: recovered.reduce((last, { slot }) => Math.max(last, findCurrentTask(slot)?.stateAt ?? 0), 0),
  })
}

const listFailures = (slots: readonly FailingSlot[]): readonly Task[] =>
  slots.flatMap(({ failures }) => failures).toSorted((one, other) => other.stateAt - one.stateAt)

const listSubjects = (entry: ClusterService, slots: readonly FailingSlot[]): readonly Subject[] =>
  slots.map(({ slot, failures }) => slotSubject(entry, slot, { count: failures.length }))

export const FAILURE_EXPLANATIONS = {
  'crash-loop': ({ service, times, withinMs, end, cause, task, spec, subjects }) => ({
    text: `${formatSubjects(subjects, 'slot', 'keeps', `of ${service} keep`)} failing: ${formatFailureReason(end)}`,
    why: [
      `${formatCount(times, 'failure')} in ${formatShortDuration(withinMs)}`,
      ...(isJob(spec) ? [cause, JOB_KEEPS_TASKS] : [cause || explainLoop(end, task)]),
    ]
      .filter(Boolean)
      .join('. '),
  }),
  recovered: ({ service, times, withinMs, end, since, subjects }, now) => ({
    text: `${formatSubjects(subjects, 'slot', 'failed', `of ${service} failed`)} ${times === 1 ? 'once' : `${times} times in ${formatShortDuration(withinMs)}`}, running for ${formatShortDuration(now - since)}`,
    why: `The last failure: ${formatFailureReason(end)}`,
  }),
  'short-history': ({ limit }) => ({
    text: `The task history limit of ${limit} hides crash loops`,
    why:
      limit > 1
        ? 'Swarm keeps only the last failure of a slot, so a service that keeps failing looks healthy while a task runs'
        : 'Swarm deletes a failed task at once, with its error and its log. A service that keeps failing seems to be starting or healthy, and a timer seems to be down',
  }),
} satisfies Partial<Explanations>

const JOB_KEEPS_TASKS = "Each attempt leaves a task behind: the task history limit doesn't apply to jobs"

function explainLoop({ error, exitCode, isProbablyUnhealthy }: TaskEnd, task: Task): string {
  if (hasFailedToStart(task)) return 'Its container does not start, so it has no log'
  if (isProbablyUnhealthy)
    return 'The engine stops a container that stays unhealthy. If the program then exits with 0, Docker shows Complete and no error'
  return error === '' && exitCode === 0
    ? 'Its program ends by itself, or a health check of the image stops it. Docker shows Complete and no error'
    : 'It can count as running between two failures, so the service may look healthy'
}
