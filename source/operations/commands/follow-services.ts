import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { findUpdateStop } from '../../swarm/cluster/update-progress.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { isLive, isTerminal } from '../../swarm/rules/task-states.ts'
import { isJob, type Service, stackOf } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import type { OperationDefinition } from '../definition.ts'
import { followJob } from '../progress/follow-update.ts'
import { converged, failed, type Progress, running, type WatchedOperation } from '../progress/progress.ts'
import type { ResultDetail } from '../progress/result-detail.ts'

/** `services`: the names of those in the plan. `stack`: other changed services of it are followed too. */
type FollowedCommand = { readonly services: readonly string[]; readonly stack?: string }

/** The common part of the operations that a docker CLI carries out. Their questions are made from their plans. */
export const RUNS_COMMAND = {
  guard: () => null,
  consequences: () => [],
  mayStopTasks: () => true,
  follow: followServices,
} as const satisfies Partial<OperationDefinition<FollowedCommand, null>>

/** Follows the services of a command that has ended, until all of them have run for a while or the first one fails. */
function followServices(command: FollowedCommand, { before, after, previous }: WatchedOperation): Progress {
  const entries = findCommandServices(command, before, after)
  for (const entry of entries) {
    const failure = findFailure(entry, before, after)
    if (failure !== null) return failed(failure)
  }
  const open = entries.filter(entry => !hasConverged(entry, after))
  const [first] = open
  const [done, total] = [entries.length - open.length, entries.length]
  if (first !== undefined) return running(`${first.service.name}: ${formatState(first, before)}`, done, total)
  // The first reading may have begun before the command ended, and a task may fail soon after its start.
  const { takenAt } = after.snapshot
  const steadySince = (previous?.kind === 'running' ? previous.steadySince : undefined) ?? takenAt
  const leftMs = steadySince + MONITOR_MS - takenAt
  if (leftMs <= 0) return converged({ kind: 'services-run', services: total })
  return { kind: 'running', text: `${Math.ceil(leftMs / 1000)} s of monitoring left`, done, total, steadySince }
}

/** As in the docker CLI. */
const MONITOR_MS = 5_000
/** The scheduler needs a moment to notice room that has just become free. */
const PLACEMENT_MS = 10_000

/** The existing services that a command has changed, or that its plan names. */
export function findCommandServices(
  { services, stack }: FollowedCommand,
  before: Cluster,
  after: Cluster,
): readonly ClusterService[] {
  return after.services.filter(
    ({ service }) =>
      services.includes(service.name) ||
      (stackOf(service) === stack && !isSameSpec(service.specs.present, findOld(service, before)?.specs.present)),
  )
}

const findOld = ({ id }: Service, before: Cluster): Service | undefined => before.serviceById.get(id)?.service

function findFailure(entry: ClusterService, before: Cluster, after: Cluster): ResultDetail | null {
  const { service, slots } = entry
  const old = findOld(service, before)
  const isNew = createNewTaskCheck(entry, before)
  const isMakingRoom = slots.some(({ tasks }) => tasks.some(task => isStopping(task, after)))
  const hasFailed = (task: Task): boolean =>
    task.state === 'failed' ||
    task.state === 'rejected' ||
    (isWaiting(task) && !isMakingRoom && after.snapshot.takenAt - task.createdAt > PLACEMENT_MS)
  // An unchanged service does not get new tasks for those that have no place.
  const isUnchanged = isSameSpec(service.specs.present, old?.specs.present)
  const failures = slots.flatMap(slot =>
    slot.tasks
      .filter(task => (isNew(task) || (isUnchanged && isWaiting(task))) && hasFailed(task))
      .map(task => ({ slot, task })),
  )
  const [first] = failures.toSorted((one, other) => one.task.stateAt - other.task.stateAt)
  if (first !== undefined) return describeTask(first.slot, first.task, after)

  const { state } = service.update ?? {}
  if (state === undefined || service.version === old?.version) return null
  // Swarm's own rollback drops the previous spec. A requested one keeps it.
  const isRolledBack = state.startsWith('rollback') && service.specs.previous == null
  return isRolledBack || state.endsWith('paused')
    ? { kind: 'update-stopped', service: service.name, stop: findUpdateStop(entry, after) }
    : null
}

/** Tasks with the old spec can fail until the update begins. The deploy may be the fix for that. */
function createNewTaskCheck({ service }: ClusterService, before: Cluster): (task: Task) => boolean {
  const old = before.serviceById.get(service.id)
  const oldIds = new Set(old?.slots.flatMap(({ tasks }) => tasks.map(({ id }) => id)))
  const { state, startedAt } = service.update ?? {}
  const isOwnUpdate = state?.startsWith('rollback') === false && startedAt !== old?.service.update?.startedAt
  const since = isOwnUpdate ? (startedAt ?? 0) : 0
  return task => !oldIds.has(task.id) && task.createdAt >= since
}

const isWaiting = ({ state, desired, error }: Task): boolean =>
  isLive(desired) && (state === 'new' || (state === 'pending' && error !== ''))

const isStopping = ({ state, desired, nodeId }: Task, { nodeById }: Cluster): boolean =>
  !isLive(desired) && !isTerminal(state) && nodeById.get(nodeId)?.node.state === 'ready'

const describeTask = ({ name }: Slot, { state, error }: Task, { snapshot }: Cluster): ResultDetail => ({
  kind: 'task-failed',
  slot: { slot: name, reason: { kind: 'new-task', state, error }, node: '', at: snapshot.takenAt },
})

function hasConverged(entry: ClusterService, after: Cluster): boolean {
  if (isJob(entry.service)) return followJob(entry, after).kind === 'converged'
  const { state = 'completed' } = entry.service.update ?? {}
  return state.endsWith('completed') && entry.running + entry.slots.filter(hasEnded).length >= entry.desired
}

/** The restart policy does not replace the task, as for a migration that runs once. */
const hasEnded = ({ downReason }: Slot): boolean => downReason?.kind === 'ended'

function formatState(entry: ClusterService, before: Cluster): string {
  const { service, slots, running, desired } = entry
  if (isJob(service)) return 'the job runs'
  if (service.update === null || service.update.state.endsWith('completed')) return `${running} of ${desired} running`
  const isNew = createNewTaskCheck(entry, before)
  const replaced = slots.filter(({ tasks }) => tasks.some(task => isNew(task) && task.state === 'running')).length
  return `${replaced} of ${formatCount(desired, 'task')} replaced`
}
