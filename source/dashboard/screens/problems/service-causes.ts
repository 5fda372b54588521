import { memoizeLast } from '../../../basics/memoize.ts'
import { capitalise } from '../../../basics/text.ts'
import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import {
  findCurrentDownReason,
  findReplacementBlocker,
  findTaskStuckOnError,
  SLOW_STARTUP_MS,
} from '../../../swarm/cluster/down-reason.ts'
import { findFailureSeries, MAX_SERIES_BREAK_MS, selectLatestCause } from '../../../swarm/cluster/failure-series.ts'
import { hasEndedUnexpectedly, type ServiceKind } from '../../../swarm/cluster/service-kind.ts'
import { formatShortageCause } from '../../../swarm/cluster/shortage.ts'
import { findWorstSlot } from '../../../swarm/cluster/slot-task.ts'
import { describeTaskEnd, formatFailureReason, shortenTaskError } from '../../../swarm/cluster/task-end.ts'
import { findTaskThatStoppedUpdate, findUpdateStop } from '../../../swarm/cluster/update-progress.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import { explainError } from '../../../swarm/errors/explain-error.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { swarmNow } from '../../state/clock.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import type { TaskHistory } from '../../state/task-history.ts'
import { type Cause, measureAge } from './cause.ts'

/** A stopped update, and the cause of the worst slot with the failures and the age of all broken slots. */
export function listServiceCauses(
  state: State,
  problem: BrokenObject,
  entry: ClusterService,
  cluster: Cluster,
): readonly Cause[] {
  const worst = findWorstSlot({ ...entry, slots: problem.slots }) ?? problem.slots[0]
  const others = problem.findings.flatMap(finding => explainOther(state, finding, entry, worst === undefined) ?? [])
  if (worst === undefined || worst.idleReason !== null) return others
  const { failures, since, isMinimum } = summarizeSlots(problem, entry, state.swarm.taskHistory)
  const isOver = problem.findings.some(({ kind }) => kind === 'recovered') && findReplacementBlocker(worst) === null
  const text = [
    formatSlotCause(worst, entry, cluster),
    failures < 2 ? '' : `${failures} failures`,
    isOver ? 'recovered' : '',
  ]
  return [...others, { text: text.filter(Boolean).join(', '), age: measureAge(state, since, isMinimum) }]
}

/** For the findings that no slot explains. `needsReason`: no broken slot gives a reason, so the text of an update has it. */
function explainOther(state: State, finding: Finding, entry: ClusterService, needsReason: boolean): Cause | null {
  const since = (time: number) => measureAge(state, time)
  switch (finding.kind) {
    case 'update-stalled': {
      const reason = needsReason ? `: ${finding.cause || 'Swarm replaces no further task'}` : ''
      const text = `${finding.isRollback ? 'rollback' : 'update'} stalled at ${finding.renewed}/${finding.total}${reason}`
      return { text, age: since(finding.since) }
    }
    case 'update-paused': {
      const reason = findUpdateStop(entry).kind === 'message' ? 'a new task failed' : finding.message
      const text = `${finding.isRollback ? 'rollback' : 'update'} paused${needsReason ? `: ${reason}` : ''}`
      return { text, age: since(findStopTime(entry)) }
    }
    case 'update-rolled-back':
      return needsReason
        ? {
            text: `${finding.isDone ? 'rolled back' : 'rolling back'}: ${finding.message}`,
            age: since(findStopTime(entry)),
          }
        : null
    case 'short':
      return needsReason ? { text: 'Swarm has not created its tasks', age: null } : null
    case 'stop-overdue':
    case 'duplicate-task':
      return { text: explainFinding(finding, swarmNow(state)).text, age: since(finding.subjects[0].since ?? 0) }
    case 'data-left': {
      const [missing] = finding.missing
      return {
        text: `left its data on ${missing.dataNode.name}`,
        age: since(missing.movedAt),
      }
    }
    case 'no-node':
      return { text: finding.cause, age: null }
    case 'run-overdue':
      return { text: 'its next run is overdue', age: since(finding.subjects[0].since ?? 0) }
    default:
      return null
  }
}

/** Swarm does not record when it stopped an update, and it may have deleted the task that failed. */
const findStopTime = (entry: ClusterService): number =>
  findTaskThatStoppedUpdate(entry)?.task.stateAt ?? entry.service.update?.startedAt ?? entry.service.updatedAt

export function formatSlotCause(slot: Slot, { service, kind }: ClusterService, cluster: Cluster): string {
  const formatCause = (one: Slot) => formatShortageCause({ service, slots: [one] }, cluster)
  const stuck = findTaskStuckOnError(slot)
  if (stuck !== null) {
    // A narrow line would cut the error before its reason.
    const cause = explainError(stuck, cluster).cause || shortenTaskError(stuck.error)
    return `${slot.isRunning ? 'update waits' : `stays ${capitalise(stuck.state)}`}: ${cause}`
  }
  const blocker = findReplacementBlocker(slot)
  if (blocker !== null) return `update waits: ${formatCause({ ...slot, downReason: blocker })}`
  if (slot.idleReason !== null) return 'its next run is overdue'
  const reason = findCurrentDownReason(slot, cluster.snapshot.takenAt)
  if (
    reason?.kind === 'ended' &&
    isTerminal(reason.state) &&
    cluster.snapshot.takenAt - reason.since >= SLOW_STARTUP_MS
  ) {
    const hasCause = reason.error !== '' || reason.state === 'complete'
    return `not restarted${kind === 'job' ? ' for now' : ''}: ${hasCause ? shortenTaskError(formatFailureReason(reason)) : `its task ended as ${reason.state}`}`
  }
  // A slot in a crash loop runs between two failures.
  const isFailing = reason === null || reason.kind === 'failing'
  const failed = isFailing ? slot.tasks.find(task => hasEndedUnexpectedly(task, kind)) : undefined
  if (failed !== undefined) return shortenTaskError(formatFailureReason(describeTaskEnd(failed, service)))
  return formatCause(slot) || `${slot.name} has no running task`
}

/** `since`: by the swarm's clock. */
type Trouble = { readonly failures: number; readonly since: number; readonly isMinimum: boolean }

const summarizeSlots = memoizeLast((problem: BrokenObject, entry: ClusterService, history: TaskHistory): Trouble => {
  const tasksBySlot = observedTasksBySlot(history, entry)
  return problem.slots
    .map(slot => measureTrouble(slot, tasksBySlot.get(slot.key) ?? [], entry))
    .reduce((all, one) => ({ ...(one.since < all.since ? one : all), failures: all.failures + one.failures }))
})

function measureTrouble(slot: Slot, observed: readonly ObservedTask[], { service, kind }: ClusterService): Trouble {
  const reason = slot.downReason ?? findReplacementBlocker(slot)
  const mayBeFailing = reason === null || reason.kind === 'failing' || reason.kind === 'ended'
  const episode = mayBeFailing ? measureEpisode(observed, service, kind) : null
  if (episode !== null) return episode
  // The scheduler dates a pending task again whenever its reason changes.
  const since =
    reason?.kind === 'pending' ? slot.liveTask?.createdAt : reason !== null && 'since' in reason ? reason.since : null
  return { failures: 0, since: since ?? service.updatedAt, isMinimum: false }
}

/** The latest series of failures; `null` if there is none. */
const measureEpisode = memoizeLast(
  (observed: readonly ObservedTask[], service: Service, kind: ServiceKind): Trouble | null => {
    const tasks = observed.map(({ task }) => task)
    const series = selectLatestCause(findFailureSeries(tasks, { service, kind }), 'episode')
    const first = series.at(-1)
    if (first === undefined) return null
    return { failures: series.length, since: first.stateAt, isMinimum: !isFirstFailure(first, tasks, service) }
  },
)

/** Swarm keeps only the last tasks of a slot, so earlier failures may be missing. */
function isFirstFailure(task: Task, tasks: readonly Task[], service: Service): boolean {
  const before = tasks[tasks.indexOf(task) + 1]
  const hasRunLong = task.stateAt - task.createdAt > MAX_SERIES_BREAK_MS
  const followsChange = task.createdAt - service.updatedAt < FIRST_TASK_WITHIN_MS
  return hasRunLong || followsChange || (before !== undefined && task.createdAt - before.stateAt < FIRST_TASK_WITHIN_MS)
}

const FIRST_TASK_WITHIN_MS = 5_000
