import { formatShortDuration } from '../basics/durations.ts'
import { formatShellCommand } from '../basics/shell-command.ts'
import { formatCount } from '../basics/text.ts'
import { SECOND_MS, SECOND_NS } from '../basics/time-units.ts'
import type { Cluster, ClusterService, Slot } from '../swarm/cluster/cluster.ts'
import { hasUsedAllRestarts } from '../swarm/cluster/placement/replacement.ts'
import { hasEndedUnexpectedly } from '../swarm/cluster/service-kind.ts'
import { isUnlikelyToRun, judgeSlot } from '../swarm/cluster/slots/slot-condition.ts'
import { hasUnfinishedUpdate, isUpdateRunning } from '../swarm/cluster/updates/update-progress.ts'
import { DEFAULT_STOP_GRACE_NS } from '../swarm/rules/service-defaults.ts'
import { formatNodeName, formatTaskName, type Task } from '../swarm/snapshot/task.ts'
import { acceptedOutcome, type Calls, refusedBy, refusedOutcome } from './changes/calls.ts'
import type { OnService } from './changes/service-operation.ts'
import { type Consequence, guess, info, toDetailLine, toSummaryLine } from './consequences/consequence.ts'
import { checkOtherNodes } from './consequences/open-nodes.ts'
import { type DataEffect, findDataEffectOfUpdate } from './data/data-effect.ts'
import { findDataOfService, listVolumesOfSlots } from './data/service-data.ts'
import type { OperationDefinition } from './definition.ts'
import {
  AWAITING_READING,
  converged,
  failed,
  monitorTasks,
  type Progress,
  running,
  type WatchedOperation,
  waitForSlotState,
} from './progress/progress.ts'
import { describeFailedTask, describeSlot } from './progress/slot-state.ts'
import { note } from './risks/risk.ts'
import { findAddressRace, formatLastingHarm, guessOutage } from './risks/service-risks.ts'

/** Stops the container of a task on the engine of its node, so that Swarm replaces the task. */
export type RestartTask = OnService & {
  readonly kind: 'restart-task'
  /** `api.2`. */
  readonly task: string
  readonly taskId: string
  readonly containerId: string
  /** The container does not have the stop grace period of its service, so the call has to name it. */
  readonly graceSeconds: number
  /** The words that start a docker command on the node. */
  readonly docker: readonly string[]
}

export const createTaskRestart = (task: Task, { service }: ClusterService, cluster: Cluster): RestartTask => ({
  kind: 'restart-task',
  serviceId: service.id,
  name: service.name,
  task: formatTaskName(task, cluster),
  taskId: task.id,
  containerId: task.containerId,
  graceSeconds: Math.ceil((service.settings.stopGraceMs ?? DEFAULT_GRACE_MS) / SECOND_MS),
  docker: [],
})

const DEFAULT_GRACE_MS = (DEFAULT_STOP_GRACE_NS / SECOND_NS) * SECOND_MS

export const restartOneTask: OperationDefinition<RestartTask> = {
  fields: {
    serviceId: 'service-id',
    name: 'service',
    task: 'task',
    taskId: 'task-id',
    containerId: 'container-id',
    graceSeconds: 'count',
    docker: 'arguments',
  },
  format: ({ task }) => `restart ${task}`,
  title: ({ task }) => `Restart the task ${task}?`,
  guard: (operation, entry, cluster) => {
    const task = findRunningTask(operation, entry)
    if (task === undefined) return `This task of ${operation.task} is not running: choose one that runs`
    return explainNoSuccessor(task, entry, cluster)
  },
  consequences: explainRestart,
  data: (operation, entry, { cluster }) => findDataEffect(operation, entry, cluster),
  mayStopTasks: () => true,
  command: ({ docker, graceSeconds, containerId }) =>
    formatShellCommand(
      [...(docker.length === 0 ? ['docker'] : docker), 'stop', '-t', String(graceSeconds)],
      [containerId.slice(0, 12)],
    ),
  calls,
  follow: followRestart,
}

export const findRunningTask = ({ taskId }: RestartTask, entry: ClusterService | undefined): Task | undefined =>
  entry?.slots.flatMap(({ runningTasks }) => runningTasks).find(({ id }) => id === taskId)

/**
 * Why Swarm might not replace the task with an equal one; `null` if it does. Under `on-failure`, it does not replace a
 * container that exits with 0. During an update, the stop counts as a failure, and the successor gets the new spec.
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (shouldRestart), manager/orchestrator/update/updater.go
 */
export function explainNoSuccessor(task: Task, entry: ClusterService, cluster: Cluster): string | null {
  const { service, kind } = entry
  if (kind === 'job') return "Swarm may not replace a job's task"
  if (isUpdateRunning(service)) return 'A restart could break the running update'
  if (hasUnfinishedUpdate(service)) return 'The update of this service is paused'
  if (service.restartCondition !== 'any') return `Swarm may not replace it (restart: ${service.restartCondition})`
  if (hasUsedAllRestarts(task, entry, cluster.snapshot.takenAt))
    return "Swarm won't replace it (max_attempts is used up)"
  if (cluster.nodeById.get(task.nodeId)?.node.availability === 'active') return null
  const canMove =
    service.mode.kind === 'replicated' && checkOtherNodes(service, new Set([task.nodeId]), cluster) === 'open'
  return canMove ? null : "Swarm can't replace it while its node is paused"
}

function explainRestart(operation: RestartTask, entry: ClusterService, cluster: Cluster): readonly Consequence[] {
  const { service, kind, running } = entry
  const { restart } = service.settings
  const node = formatNodeName(findRunningTask(operation, entry)?.nodeId ?? '', cluster)
  const attempts = `Counts towards the limit of ${formatCount(restart.maxAttempts, 'restart')} (max_attempts)`
  return [
    ...(kind === 'server' && running === 1 ? [guess(guessOutage(entry, restart.delayMs))] : []),
    ...findAddressRace(entry, formatLastingHarm(running > 1), cluster).map(guess),
    ...(restart.maxAttempts > 0 ? [note('uses-attempt', entry, attempts)] : []),
    toSummaryLine(`Stops its container on ${node}`),
    info(`Restart delay: ${formatShortDuration(restart.delayMs)}`),
    toDetailLine('Docker and other dashboards show the stop like a crash'),
  ]
}

/** The effect of an update that replaces only this task. */
function findDataEffect(operation: RestartTask, entry: ClusterService, cluster: Cluster): DataEffect {
  const data = findDataOfService(entry, cluster)
  if (data === null) return {}
  const { nodeId, slot = 0 } = findRunningTask(operation, entry) ?? {}
  const nodes = data.nodes.map(node => ({ ...node, tasks: Number(node.nodeId === nodeId) }))
  const { tasksLeaving = [] } = findDataEffectOfUpdate(entry.service, { ...data, nodes }, cluster)
  const ofTask = tasksLeaving.map(group => ({ ...group, tasks: 1, left: listVolumesOfSlots(group.data, [slot]) }))
  return { tasksLeaving: ofTask, updatedServices: [data] }
}

function* calls({ containerId, graceSeconds }: RestartTask): Calls {
  const path = `/containers/${encodeURIComponent(containerId)}/stop`
  const stopped = yield { kind: 'call', method: 'POST', path, query: { t: graceSeconds } }
  if (stopped.ok) return acceptedOutcome()
  return stopped.status === NOT_MODIFIED
    ? refusedOutcome({ kind: 'not-run', text: 'the container had already stopped' })
    : refusedBy(stopped)
}

const NOT_MODIFIED = 304

/** A restart has converged when the successor has run for a while. */
function followRestart({ serviceId, name, taskId }: RestartTask, watch: WatchedOperation): Progress {
  const { before, after, isReview } = watch
  const entry = after.serviceById.get(serviceId)
  if (entry === undefined) return failed({ kind: 'service-removed', service: name })
  const old = before.serviceById.get(serviceId)?.slots.find(({ tasks }) => tasks.some(({ id }) => id === taskId))
  const slot = entry.slots.find(({ key }) => key === old?.key)
  if (slot === undefined) return failed({ kind: 'replicas-changed', replicas: entry.desired })
  if (slot.liveTask?.id === taskId) return AWAITING_READING
  const isNew = ({ id }: Task): boolean => !old?.tasks.some(known => known.id === id)
  const crashed = slot.tasks.find(one => isNew(one) && hasEndedUnexpectedly(one, entry.kind))
  if (crashed !== undefined && !isReview) return failed(describeFailedTask(slot, crashed, entry.service, after))
  const [successor] = slot.runningTasks
  if (successor === undefined) return followWaitingSlot(slot, after)
  const { steadySince, leftMs } = monitorTasks(watch)
  const node = formatNodeName(successor.nodeId, after)
  if (isReview || leftMs <= 0) return converged({ kind: 'task-restarted', node })
  return { kind: 'running', text: `monitoring the new task on ${node}`, done: 0, total: 1, steadySince }
}

/** A timer that waits for its next run is as it should be. A pending task may still get the room of the old one. */
function followWaitingSlot(slot: Slot, cluster: Cluster): Progress {
  const state = describeSlot(slot, cluster)
  if (state === null) return converged({ kind: 'tasks-replaced', tasks: 1 })
  return judgeSlot(slot) === 'ended'
    ? failed({ kind: 'task-failed', slot: state })
    : running('', 0, 1, waitForSlotState({ ...state, slot: 'new task' }, isUnlikelyToRun(slot)))
}
