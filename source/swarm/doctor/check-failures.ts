import { formatShortDuration } from '../../basics/durations.ts'
import { type IsBefore, memoizeByTime, memoizeLast } from '../../basics/memoize.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterService } from '../cluster/cluster.ts'
import { type FailingSlot, findCrashLoops, findRecoveredSlots } from '../cluster/slots/crash-loops.ts'
import { mayLackFailures } from '../cluster/slots/failure-series.ts'
import { formatFrequency } from '../cluster/slots/failures.ts'
import { findCurrentTask } from '../cluster/slots/slot-task.ts'
import { JUST_FAILED_MS } from '../cluster/slots/stability.ts'
import { describeTaskEnd, formatFailureReason, shortenPullError, type TaskEnd } from '../cluster/slots/task-end.ts'
import { formatErrorCause } from '../errors/explain-error.ts'
import { hasFailedToStart } from '../life/outcome.ts'
import { deletesEndedTasks, hidesCrashLoops } from '../rules/history-limit.ts'
import { isJob } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import {
  type CheckResult,
  type DiagnosisContext,
  type Explanations,
  groupIntoFinding,
  rateShortage,
} from './finding.ts'
import { formatSubjects, type Subject, SWARM_SUBJECT, slotSubject } from './subject.ts'

/** Finds the slots of a service that are in a crash loop, and those that run again after failures. */
export const checkFailures = (entry: ClusterService, { snapshot }: Cluster): readonly CheckResult[] =>
  failureCheckOf(entry, snapshot.swarm.historyLimit)(snapshot.takenAt)

/** The cause depends on other objects, so it is not cached with the service. */
export function addLoopCause(result: CheckResult, cluster: Cluster, { networks }: DiagnosisContext): CheckResult {
  if (result.kind !== 'crash-loop') return result
  return { ...result, cause: formatErrorCause(result.task, cluster, networks.length === 0 ? null : networks) }
}

/** Old failures stay in the slots for days, and each reading checks them. */
const failureCheckOf = memoizeLast((entry: ClusterService, historyLimit: number) =>
  memoizeByTime((isBefore): readonly CheckResult[] => {
    const looping = findCrashLoops(entry, historyLimit, isBefore)
    if (looping.length > 0) return reportCrashLoop(entry, looping)
    return entry.isBelowTarget ? [] : reportRecovery(entry, findRecoveredSlots(entry, isBefore), isBefore)
  }),
)

export function checkHistoryLimit({ snapshot }: Cluster): readonly CheckResult[] {
  const limit = snapshot.swarm.historyLimit
  return hidesCrashLoops(limit) ? [{ kind: 'short-history', severity: 'advice', subjects: [SWARM_SUBJECT], limit }] : []
}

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
    isMinimum: looping.some(failing => mayBeShort(entry, failing)),
    withinMs: latest.stateAt - (all.at(-1) ?? latest).stateAt,
    end: describeTaskEnd(latest, service),
    cause: '',
    task: latest,
    spec: service,
  })
}

function reportRecovery(
  entry: ClusterService,
  recovered: readonly FailingSlot[],
  isBefore: IsBefore,
): readonly CheckResult[] {
  const { service } = entry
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
    isMinimum: recovered.some(failing => mayBeShort(entry, failing)),
    withinMs: latest.stateAt - (all.at(-1) ?? latest).stateAt,
    end: describeTaskEnd(latest, service),
    since: recovered.reduce((last, { slot }) => Math.max(last, findCurrentTask(slot)?.stateAt ?? 0), 0),
  })
}

const listFailures = (slots: readonly FailingSlot[]): readonly Task[] =>
  slots.flatMap(({ failures }) => failures).toSorted((one, other) => other.stateAt - one.stateAt)

const listSubjects = (entry: ClusterService, slots: readonly FailingSlot[]): readonly Subject[] =>
  slots.map(failing =>
    slotSubject(entry, failing.slot, {
      count: failing.failures.length,
      ...(mayBeShort(entry, failing) && { isMinimum: true }),
    }),
  )

const mayBeShort = ({ service }: ClusterService, { slot, failures }: FailingSlot): boolean =>
  mayLackFailures(failures, slot.tasks, service)

export const formatFailureNumber = (count: number, isMinimum = false): string =>
  isMinimum && count > 1 ? `${count}+ failures` : formatCount(count, 'failure')

export const FAILURE_EXPLANATIONS = {
  'crash-loop': ({ service, times, isMinimum, withinMs, end, cause, task, spec, subjects }) => ({
    text: `${formatSubjects(subjects, 'slot', 'keeps', `of ${service} keep`)} failing: ${shortenPullError(formatFailureReason(end))}`,
    why: [
      `${formatFailureNumber(times, isMinimum)} in ${formatShortDuration(withinMs)}`,
      ...(isJob(spec) ? [cause, JOB_KEEPS_TASKS] : [cause || explainLoop(end, task)]),
    ]
      .filter(Boolean)
      .join('. '),
  }),
  recovered: ({ service, times, isMinimum, withinMs, end, since, subjects }, now) => ({
    text: `${formatSubjects(subjects, 'slot', 'failed', `of ${service} failed`)} ${formatFrequency(times, isMinimum, withinMs)}, running for ${formatShortDuration(now - since)}`,
    why: `The last failure: ${formatFailureReason(end)}`,
  }),
  'short-history': ({ limit }) => ({
    text: `The task history limit of ${limit} hides crash loops`,
    why: deletesEndedTasks(limit)
      ? 'Swarm deletes a failed task at once, with its error and its log. A service that keeps failing seems to be starting or healthy, and a timer seems to be down'
      : 'Swarm keeps only the last failure of a slot, so a service that keeps failing looks healthy while a task runs',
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
