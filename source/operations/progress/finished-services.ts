import type { Cluster, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { hasCrashed } from '../../swarm/cluster/service-kind.ts'
import { isRecentCrash } from '../../swarm/cluster/slots/crash-loops.ts'
import { findTaskStuckOnError } from '../../swarm/cluster/slots/down-reason.ts'
import { findFailureSeries } from '../../swarm/cluster/slots/failure-series.ts'
import { isAwaitingRetry } from '../../swarm/cluster/slots/jobs.ts'
import {
  type Demand,
  estimateRestartMs,
  hasCondition,
  type SlotCondition,
} from '../../swarm/cluster/slots/slot-condition.ts'
import { NEW_LOOP_CRASHES, SLOT_PROOF, STEADY_MS } from '../../swarm/cluster/slots/stability.ts'
import { isUpdateRunning } from '../../swarm/cluster/updates/update-progress.ts'
import { hasFailedToStart, isEvicted } from '../../swarm/life/outcome.ts'
import { wasRolledBack } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import { isReadingFinal } from './follow-update.ts'
import type { ResultDetail } from './result-detail.ts'
import { describeFailedTask, type TaskFailure } from './slot-state.ts'

/** A service that a sequence has changed. */
export type FinishedService = {
  readonly id: string
  readonly name: string
  /** Of its spec at the end of its step. */
  readonly version: string
  /** Of its live tasks then. They differ from `version` on some engines. */
  readonly taskVersions: ReadonlySet<string>
  /** The replaced tasks that do not count: those from before the step, and those that one node could not start. */
  readonly oldTaskIds: ReadonlySet<string>
  /** The end of the step, by the swarm's clock. */
  readonly finishedAt: number
  /** Set for a service that was broken before, and must only keep its tasks. Otherwise `null`: no task may fail. */
  readonly tasksBefore: TaskCounts | null
  /**
   * Set after a drain: the keys of the slots that it has moved. Only their tasks count, and only once they have started,
   * because the drain names the slots that no node can start.
   */
  readonly movedSlots?: readonly string[]
}

/** `crashFree`: those of the working slots that have had no recent crash. */
type TaskCounts = { readonly working: number; readonly crashFree: number }

/** `before` and `after`: the readings at both ends of the step. */
export type FinishedStep = { readonly before: Cluster; readonly after: Cluster; readonly wasBroken: boolean }

export function toFinishedService(entry: ClusterService, { before, after, wasBroken }: FinishedStep): FinishedService {
  const { service, slots } = entry
  const old = before.serviceById.get(service.id) ?? entry
  const knownIds = new Set(old.slots.flatMap(({ tasks }) => tasks.map(({ id }) => id)))
  const replaced = slots.flatMap(({ tasks, liveTask }) => tasks.filter(task => task !== liveTask))
  return {
    id: service.id,
    name: service.name,
    version: service.template.version,
    taskVersions: new Set(slots.flatMap(({ liveTask }) => liveTask?.template.version ?? [])),
    oldTaskIds: new Set(replaced.filter(task => knownIds.has(task.id) || hasFailedToStart(task)).map(({ id }) => id)),
    finishedAt: after.snapshot.takenAt,
    tasksBefore: wasBroken ? countTasks(old, before) : null,
  }
}

/** The replicated services whose slots worked on this node before its drain. A crash of any version counts against it. */
export function listMovedServices(
  nodeId: string,
  { before, after }: Pick<FinishedStep, 'before' | 'after'>,
): readonly FinishedService[] {
  const node = before.nodeById.get(nodeId)
  const services = new Set(node === undefined ? [] : tasksOnNode(node, before).moving.map(({ service }) => service))
  return [...services].flatMap(old => {
    const entry = after.serviceById.get(old.service.id)
    const moved = listCrashFreeSlots(old, before).filter(({ liveTask }) => liveTask?.nodeId === nodeId)
    if (entry === undefined || moved.length === 0) return []
    return {
      ...toFinishedService(entry, { before, after, wasBroken: false }),
      taskVersions: new Set(entry.slots.flatMap(({ tasks }) => tasks.map(({ template }) => template.version))),
      movedSlots: moved.map(({ key }) => key),
    }
  })
}

const countTasks = (entry: ClusterService, cluster: Cluster): TaskCounts => ({
  working: listWorkingSlots(entry, cluster).length,
  crashFree: listCrashFreeSlots(entry, cluster).length,
})

const listWorkingSlots = (entry: ClusterService, cluster: Cluster): readonly Slot[] =>
  selectSlots(['working', 'unproven'], { proof: SLOT_PROOF.step, entry, cluster })

const listCrashFreeSlots = (entry: ClusterService, cluster: Cluster): readonly Slot[] =>
  selectSlots(['working'], { proof: SLOT_PROOF.crashFree, entry, cluster })

/** Only a server must keep its tasks. */
const selectSlots = (conditions: readonly SlotCondition[], demand: Demand): readonly Slot[] =>
  demand.entry.kind === 'server' ? demand.entry.slots.filter(slot => hasCondition(slot, conditions, demand)) : []

/** The failure of a finished service that stops its sequence, or `null`. Times after `until` do not count. */
export function findStepFailure(
  finished: FinishedService,
  cluster: Cluster,
  until = Number.POSITIVE_INFINITY,
): ResultDetail | null {
  if (finished.tasksBefore === null) return findNewFailure(finished, cluster, until)
  const tasks = checkKeptTasks(finished, cluster)
  return tasks.kind === 'fewer-tasks' && cluster.snapshot.takenAt <= until ? tasks : null
}

/**
 * The first task that has failed since the step of its service began, and not after `until`, by the swarm's clock. `null` if
 * there is none, or if the service has another version by now.
 */
export function findNewFailure(
  { id, version, taskVersions, oldTaskIds, movedSlots }: FinishedService,
  cluster: Cluster,
  until = Number.POSITIVE_INFINITY,
): TaskFailure | null {
  const entry = cluster.serviceById.get(id)
  if (entry?.service.template.version !== version) return null
  const [first] = entry.slots
    .filter(slot => !isAwaitingRetry(slot, entry) && movedSlots?.includes(slot.key) !== false)
    .flatMap(slot => slot.tasks.map(task => ({ slot, task })))
    .filter(({ task }) => hasCrashed(task, entry.kind) && !isEvicted(task))
    .filter(({ task }) => movedSlots === undefined || !hasFailedToStart(task))
    .filter(({ task }) => task.stateAt <= until && taskVersions.has(task.template.version) && !oldTaskIds.has(task.id))
    .toSorted((one, other) => one.task.stateAt - other.task.stateAt)
  return first === undefined ? null : describeFailedTask(first.slot, first.task, entry.service, cluster)
}

/** `open`: the update still runs, or the missing tasks may still start. */
type KeptTasks = { readonly kind: 'kept' | 'open' } | (ResultDetail & { readonly kind: 'fewer-tasks' })

/** Compares the tasks of a service that was already broken with those before its step. */
export function checkKeptTasks(finished: FinishedService, cluster: Cluster): KeptTasks {
  const { id, version, tasksBefore, finishedAt } = finished
  const entry = cluster.serviceById.get(id)
  if (entry === undefined || tasksBefore === null || tasksBefore.working === 0) return { kind: 'kept' }
  const { service } = entry
  const isRolledBack = wasRolledBack(service)
  const isChangedByOthers = service.template.version !== version && !isRolledBack
  if (isChangedByOthers) return { kind: 'kept' }
  if (isUpdateRunning(service) && findOverdueTask(entry, cluster) === null) return { kind: 'open' }
  const verdict = compareTasks(tasksBefore, entry, cluster)
  const waitedMs = cluster.snapshot.takenAt - Math.max(finishedAt, service.updatedAt)
  if (waitedMs > estimateRestartMs(service)) return verdict
  // After a failure of the new version, the tasks that run may be the next to fail.
  const isInDoubt =
    waitedMs < STEADY_MS.sequence &&
    (isRolledBack || service.update?.state === 'paused' || findNewFailure(finished, cluster) !== null)
  return { kind: verdict.kind === 'kept' && !isInDoubt ? 'kept' : 'open' }
}

/** A slot is lost if it is down, or if it had no crash before and is in a loop now. */
function compareTasks(before: TaskCounts, entry: ClusterService, cluster: Cluster): KeptTasks {
  const isShort = ({ length }: readonly Slot[], count: number): boolean => length < Math.min(count, entry.desired)
  const working = listWorkingSlots(entry, cluster)
  const isLost = (slot: Slot): boolean =>
    slot.liveTask === null ||
    hasCondition(slot, ['failing', 'waiting', 'ended'], { proof: SLOT_PROOF.step, entry, cluster })
  const expected = entry.slots.filter(slot => !isLost(slot))
  if (isShort(expected, before.working)) return { kind: 'fewer-tasks', running: working.length, before: before.working }
  const looping = new Set(findNewLoop(entry, cluster.snapshot.takenAt))
  const lasting = expected.filter(slot => !looping.has(slot))
  if (isShort(lasting, before.crashFree))
    return { kind: 'fewer-tasks', running: lasting.length, before: before.crashFree }
  return { kind: isShort(working, before.working) ? 'open' : 'kept' }
}

/**
 * The slots in which the present version has crashed recently, once one of them has had several crashes. This is a question
 * about the whole service, because slots that lack room take turns. A slot whose old task still runs is left out.
 */
function findNewLoop(entry: ClusterService, now: number): readonly Slot[] {
  const countCrashes = ({ tasks }: Slot): number =>
    findFailureSeries(tasks, entry).filter(task => isRecentCrash(task, entry.kind, now)).length
  const hasOldTask = ({ runningTasks, liveTask }: Slot): boolean =>
    runningTasks.some(({ template }) => template.version !== liveTask?.template.version)
  const crashed = entry.slots.filter(slot => countCrashes(slot) > 0 && !hasOldTask(slot))
  return crashed.some(slot => countCrashes(slot) >= NEW_LOOP_CRASHES) ? crashed : []
}

/**
 * A task that has had no node, or an error on its node, for longer than a restart takes. A running update waits only for
 * its own tasks.
 */
export function findOverdueTask({ service, slots, stopping }: ClusterService, cluster: Cluster): ResultDetail | null {
  if (stopping > 0 || !isReadingFinal(service, cluster)) return null
  const since = isUpdateRunning(service) ? (service.update?.startedAt ?? 0) : 0
  const isOverdue = ({ createdAt }: Task): boolean =>
    createdAt >= since && cluster.snapshot.takenAt - createdAt > estimateRestartMs(service)
  const isWaiting = (slot: Slot): boolean => slot.liveTask?.state === 'pending' || findTaskStuckOnError(slot) !== null
  const slot = slots.find(one => one.liveTask !== null && isWaiting(one) && isOverdue(one.liveTask))
  return slot?.liveTask ? describeFailedTask(slot, slot.liveTask, service, cluster) : null
}
