import { memoizeLast } from '../../../basics/memoize.ts'
import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { formatUpdateState } from '../../../swarm/cluster/docker-format.ts'
import { findCurrentDownReason, findReplacementBlocker, SLOW_STARTUP_MS } from '../../../swarm/cluster/down-reason.ts'
import { formatFailureReason } from '../../../swarm/cluster/failures.ts'
import { formatShortageCause } from '../../../swarm/cluster/problems.ts'
import { findWorstSlot, hasFailed, type ObservedTask } from '../../../swarm/cluster/task-life.ts'
import { explainStoppedUpdate, findTaskThatStoppedUpdate } from '../../../swarm/cluster/update-progress.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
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
  const ofUpdate = problem.findings.flatMap(finding => explainUpdate(state, finding, entry, worst === undefined) ?? [])
  if (worst === undefined) return ofUpdate.length > 0 ? ofUpdate : explainRollback(state, entry, cluster)
  const { failures, since, isMinimum } = summarizeSlots(problem, entry, state.swarm.taskHistory)
  const isOver = failures === 1 && problem.slots.every(({ isRunning }) => isRunning)
  const count = isOver ? ', runs again' : failures < 2 ? '' : `, ${failures} failures`
  return [...ofUpdate, { text: formatSlotCause(worst, cluster) + count, age: measureAge(state, since, isMinimum) }]
}

/** `needsReason`: no broken slot gives the reason, so the text of the update has it. */
function explainUpdate(state: State, finding: Finding, entry: ClusterService, needsReason: boolean): Cause | null {
  if (finding.kind !== 'update-paused' && finding.kind !== 'update-stalled') return null
  const subject = finding.isRollback ? 'rollback' : 'update'
  if (finding.kind === 'update-stalled') {
    const reason = needsReason ? `: ${finding.cause || 'Swarm replaces no further task'}` : ''
    return {
      text: `${subject} stalled at ${finding.renewed}/${finding.total}${reason}`,
      age: measureAge(state, finding.since),
    }
  }
  const reason = findTaskThatStoppedUpdate(entry) === null ? 'a new task failed' : finding.message
  return { text: `${subject} paused${needsReason ? `: ${reason}` : ''}`, age: measureAge(state, findStopTime(entry)) }
}

function explainRollback(state: State, entry: ClusterService, cluster: Cluster): readonly Cause[] {
  const { update } = entry.service
  if (update === null) return []
  const text = `${formatUpdateState(update)}: ${explainStoppedUpdate(entry, cluster)}`
  return [{ text, age: measureAge(state, findStopTime(entry)) }]
}

/** Swarm does not record when it stopped an update, and it may have deleted the task that failed. */
const findStopTime = (entry: ClusterService): number =>
  findTaskThatStoppedUpdate(entry)?.task.stateAt ?? entry.service.update?.startedAt ?? entry.service.updatedAt

export function formatSlotCause(slot: Slot, cluster: Cluster): string {
  const blocker = findReplacementBlocker(slot)
  if (blocker !== null) return `update waits: ${formatShortageCause([{ ...slot, downReason: blocker }], cluster)}`
  const reason = findCurrentDownReason(slot, cluster.snapshot.takenAt)
  if (reason?.kind === 'ended' && cluster.snapshot.takenAt - reason.since >= SLOW_STARTUP_MS) {
    return `not restarted: ${reason.error === '' ? `its task ended as ${reason.state}` : formatFailureReason(reason)}`
  }
  // A slot in a crash loop runs between two failures.
  const failed = reason === null || reason.kind === 'failing' ? slot.tasks.find(hasFailed) : undefined
  if (failed !== undefined) return formatFailureReason(failed)
  return formatShortageCause([slot], cluster) || `${slot.name} has no running task`
}

/** `since`: by the swarm's clock. */
type Trouble = { readonly failures: number; readonly since: number; readonly isMinimum: boolean }

const summarizeSlots = memoizeLast((problem: BrokenObject, entry: ClusterService, history: TaskHistory): Trouble => {
  const tasksBySlot = observedTasksBySlot(history)(entry)
  return problem.slots
    .map(slot => measureTrouble(slot, tasksBySlot.get(slot.key) ?? [], entry.service))
    .reduce((all, one) => ({ ...(one.since < all.since ? one : all), failures: all.failures + one.failures }))
})

function measureTrouble(slot: Slot, observed: readonly ObservedTask[], service: Service): Trouble {
  const tasks = observed.map(({ task }) => task)
  const reason = slot.downReason ?? findReplacementBlocker(slot)
  const series = reason === null || reason.kind === 'failing' || reason.kind === 'ended' ? findFailureSeries(tasks) : []
  const first = series.at(-1)
  if (first !== undefined) {
    return { failures: series.length, since: first.stateAt, isMinimum: !isFirstFailure(first, tasks, service) }
  }
  // The scheduler dates a pending task again whenever its reason changes.
  const since =
    reason?.kind === 'pending' ? slot.liveTask?.createdAt : reason !== null && 'since' in reason ? reason.since : null
  return { failures: 0, since: since ?? service.updatedAt, isMinimum: false }
}

/** Swarm keeps only the last tasks of a slot, so earlier failures may be missing. */
function isFirstFailure(task: Task, tasks: readonly Task[], service: Service): boolean {
  const before = tasks[tasks.indexOf(task) + 1]
  const hasRunLong = task.stateAt - task.createdAt > MAX_FAILURE_GAP_MS
  const followsChange = task.createdAt - service.updatedAt < FIRST_TASK_WITHIN_MS
  return hasRunLong || followsChange || (before !== undefined && task.createdAt - before.stateAt < FIRST_TASK_WITHIN_MS)
}

const FIRST_TASK_WITHIN_MS = 5_000

/** The latest failures of one image in a row, newest first. A task that ran for long before it failed began the series. */
function findFailureSeries(tasks: readonly Task[]): readonly Task[] {
  const ended = tasks.filter((task, index) => index > 0 || isTerminal(task.state))
  const end = ended.findIndex((task, index) => {
    const newer = ended[index - 1]
    const isConnected =
      newer === undefined || (newer.image === task.image && newer.stateAt - task.stateAt < MAX_FAILURE_GAP_MS)
    return !hasFailed(task) || !isConnected
  })
  return end < 0 ? ended : ended.slice(0, end)
}

const MAX_FAILURE_GAP_MS = 30 * 60_000
