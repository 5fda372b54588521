import { formatShortDuration } from '../../../basics/durations.ts'
import {
  followUpdate,
  hasBegun,
  isReadingFinal,
  isSkipped,
  mayPauseBeHarmless,
  mayUpdateBegin,
} from '../../../operations/progress/follow-update.ts'
import { formatReplicaProgress } from '../../../operations/progress/progress.ts'
import { describeSlot, formatSlotState } from '../../../operations/progress/slot-state.ts'
import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { findAllowedNodes, isDownOrDrained } from '../../../swarm/cluster/placement/placement.ts'
import { isAlwaysServer, type ServiceKind } from '../../../swarm/cluster/service-kind.ts'
import { findFailureSeries } from '../../../swarm/cluster/slots/failure-series.ts'
import { hasCondition } from '../../../swarm/cluster/slots/slot-condition.ts'
import { findProofMs, PROVING_RUN, STEADY_MS } from '../../../swarm/cluster/slots/stability.ts'
import { isScaledToZero } from '../../../swarm/cluster/stacks.ts'
import { createWantedFilter } from '../../../swarm/cluster/updates/task-version.ts'
import { explainStoppedUpdate, isUpdateRunning } from '../../../swarm/cluster/updates/update-progress.ts'
import { findActiveUpdateSettings } from '../../../swarm/cluster/updates/updates.ts'
import type { FindingKind } from '../../../swarm/doctor/finding.ts'
import { SLACK_MS } from '../../../swarm/life/node-times.ts'
import { isSameSpec } from '../../../swarm/rules/same-spec.ts'
import { isLive, isTerminal } from '../../../swarm/rules/task-states.ts'
import { isPausedState } from '../../../swarm/rules/update-states.ts'
import { hasSlotPerNode, type Service, wasRolledBack, wasRolledBackBySwarm } from '../../../swarm/snapshot/service.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'

export type Readiness = {
  /** `failed`: the deploy can't succeed by itself. `undecided`: Swarm may not have acted on the last change yet. */
  readonly kind: 'ready' | 'waiting' | 'undecided' | 'failed'
  /** Follows the name of the service. Unless it has failed, it changes only with the state. Untrusted text. */
  readonly text: string
  /** The finding of the doctor that has the fixes for this failure. Left out: the worst problem of the service. */
  readonly finding?: FindingKind
}

/** The evidence that the tasks of a server must give. */
export type RunProof = {
  /** How long they must have run. `null`: by the settings of the service. */
  readonly forMs: number | null
  /** Their states are known up to this time, by the swarm's clock. */
  readonly knownUntil: number
  /** When data began to arrive again after a gap, by the swarm's clock. `null` without a gap. */
  readonly resumedAt: number | null
}

/** Decides from one reading whether a service runs as its spec says, may still do so, or never will. */
export function judgeService(listed: ClusterService, cluster: Cluster, proof: RunProof): Readiness {
  const { service } = listed
  if (wasRolledBackBySwarm(service))
    return { kind: 'failed', text: explainRollback(listed, cluster), finding: 'update-rolled-back' }
  if (mayUpdateBegin(service, cluster)) return { kind: 'undecided', text: 'has just been changed' }
  const idleText = explainIdleService(listed)
  if (idleText !== null) return { kind: isUpdateRunning(service) ? 'waiting' : 'ready', text: idleText }

  const isNew = createKeptFilter(listed, cluster)
  const deploy = { entry: selectAwaitedSlots(listed, cluster, isNew), cluster, isNew }
  const openWork = describeOpenWork(deploy)
  if (openWork === null)
    return deploy.entry.kind === 'server' ? judgeRun(deploy, proof) : { kind: 'ready', text: 'completed' }
  // The deploy may be the repair of an earlier failure.
  const failure = isReadingFinal(service, cluster) ? (findFinalPause(deploy) ?? findFinalEnd(deploy)) : null
  return failure ?? { kind: 'waiting', text: openWork }
}

/** A service that is never restarted counts as one-shot even before its first task has completed. */
export const findAwaitedKind = ({ service, kind }: ClusterService): ServiceKind =>
  kind === 'server' && service.restartCondition === 'none' && !isAlwaysServer(service) ? 'one-shot' : kind

/** The end of a rollback, or its last change of state. Swarm keeps the start time of the failed update. */
export const findRollbackTime = ({ update, updatedAt }: Service): number => update?.completedAt ?? updatedAt

/** A service with the slots that `wait` waits for. */
type Deploy = {
  readonly entry: ClusterService
  readonly cluster: Cluster
  /** Whether the task has the present spec, so that Swarm would not replace it. */
  readonly isNew: (task: Task) => boolean
}

function explainRollback(entry: ClusterService, cluster: Cluster): string {
  const { service } = entry
  const age = formatAge(findRollbackTime(service), cluster.snapshot.takenAt)
  const verb = service.update?.state === 'rollback_completed' ? 'rolled' : 'began to roll'
  return `Swarm ${verb} it back ${age}: ${explainStoppedUpdate(entry, cluster)}`
}

/** `null` if the service needs a task now. */
function explainIdleService({ service, kind }: ClusterService): string | null {
  if (kind === 'cron' || kind === 'timer') return 'runs on its schedule'
  return isScaledToZero(service) ? 'is scaled to 0' : null
}

/**
 * Selects the tasks that Swarm keeps. A task with another placement stays if its node meets the new constraints.
 * Source: moby/swarmkit manager/orchestrator/task.go (IsTaskDirty)
 */
function createKeptFilter(entry: ClusterService, { nodes }: Cluster): Deploy['isNew'] {
  const { service } = entry
  const hasWantedVersion = createWantedFilter(entry)
  const allowedIds = new Set(findAllowedNodes(service, nodes).map(({ node }) => node.id))
  return task =>
    hasWantedVersion(task) && (task.template.placement === service.template.placement || allowedIds.has(task.nodeId))
}

/** Leaves out the slots that Swarm doesn't fill or update: those that were scaled away, and those of unavailable nodes. */
function selectAwaitedSlots(entry: ClusterService, cluster: Cluster, isNew: Deploy['isNew']): ClusterService {
  const { service } = entry
  const kind = findAwaitedKind(entry)
  const inUse = entry.slots.filter(slot => (slot.liveTask ?? slot.downReason ?? slot.idleReason) !== null)
  if (!hasSlotPerNode(service)) return { ...entry, kind, slots: inUse }
  const slots = inUse.filter(slot => {
    const node = cluster.nodeById.get(slot.key)?.node
    return node !== undefined && !isDownOrDrained(node) && !isSkipped(slot, service, cluster, isNew)
  })
  return { ...entry, kind, slots, desired: slots.length, running: slots.filter(({ isRunning }) => isRunning).length }
}

/** The progress of the update, or of the start. `null` if all slots have only new tasks, which run or have completed. */
function describeOpenWork({ entry, cluster, isNew }: Deploy): string | null {
  const { service, kind, slots, desired } = entry
  if (hasSlotPerNode(service) && desired === 0) return 'runs on no node'
  // After an update has ended or paused, only the tasks count: they may still heal.
  const update = isUpdateRunning(service) ? service.update : null
  const requested = { isNew, before: null, isRollback: wasRolledBack(service), hasBegun: true }
  const progress = followUpdate({ ...entry, service: { ...service, update } }, cluster, requested)
  const oldTasks = kind === 'server' ? slots.flatMap(slot => listOldTasks(slot, isNew)) : []
  if (progress.kind !== 'running') return oldTasks.length === 0 ? null : 'an old task runs beside its new one'
  const isOnlyShort = kind === 'server' && update === null && oldTasks.length === 0
  return isOnlyShort ? formatReplicaProgress(entry) : progress.text
}

const listOldTasks = ({ tasks }: Slot, isNew: Deploy['isNew']): readonly Task[] =>
  tasks.filter(task => isLive(task.desired) && !isNew(task))

/** For a server whose new tasks all run. */
function judgeRun({ entry }: Deploy, { forMs, knownUntil, resumedAt }: RunProof): Readiness {
  const usualMs = forMs ?? Math.max(STEADY_MS.deploy, findActiveUpdateSettings(entry.service).monitorMs)
  const runs = entry.slots.flatMap(slot =>
    slot.runningTasks.map(task => ({
      task,
      neededMs: Math.max(usualMs, findProofAfterCrashes(task, slot, entry)),
    })),
  )
  const unproven = runs.filter(({ task, neededMs }) => knownUntil - task.stateAt < neededMs)
  // A task may have ended in the gap, and its node needs a moment to report that.
  const mayBeOutdated = resumedAt !== null && knownUntil - resumedAt < Math.min(usualMs, STEADY_MS.deploy)
  if (unproven.length === 0 && !mayBeOutdated) {
    const isInDelay = runs.some(({ task }) => mayBeInUpdateDelay(task, entry.service, knownUntil))
    return isInDelay ? { kind: 'waiting', text: 'waits for its update delay' } : { kind: 'ready', text: 'runs' }
  }
  const longestMs = Math.max(usualMs, ...unproven.map(({ neededMs }) => neededMs))
  const monitoring = `monitoring for ${formatShortDuration(longestMs)}${longestMs > usualMs ? ' after a crash' : ''}`
  return { kind: 'waiting', text: `${formatReplicaProgress(entry)}, ${monitoring}` }
}

/**
 * Whether an update may have just started this task, and continues after its delay. A second deploy of the same spec
 * clears the status of a running update. If only ports have changed, the old tasks don't show that update either.
 */
function mayBeInUpdateDelay(task: Task, { update, specs, settings, createdAt }: Service, now: number): boolean {
  const isReplacement = task.createdAt > createdAt + SLACK_MS
  const isDelayOver = hasBegun({ elapsedMs: now - task.stateAt - settings.updateConfig.delayMs })
  return update === null && isReplacement && !isDelayOver && isSameSpec(specs.present, specs.previous)
}

/** How long a task must run to outlive the last crashes of its version in its slot. 0 without a crash. */
function findProofAfterCrashes(task: Task, { tasks }: Slot, entry: ClusterService): number {
  const crashes = findFailureSeries(tasks.slice(tasks.indexOf(task)), entry).slice(0, 2)
  return crashes.length === 0 ? 0 : findProofMs(crashes, PROVING_RUN.crashLoop)
}

/** `null` unless a pause leaves a slot with its old version for good. An old task that crashes gets a new successor. */
function findFinalPause({ entry, cluster, isNew }: Deploy): Readiness | null {
  const { service, slots } = entry
  if (!isPausedState(service.update?.state) || mayPauseBeHarmless(entry, cluster)) return null
  const mayCrashAgain = (task: Task, slot: Slot): boolean =>
    cluster.snapshot.takenAt - task.stateAt < findProofAfterCrashes(task, slot, entry)
  const staysOld = (slot: Slot): boolean =>
    slot.liveTask === null
      ? !slot.tasks.some(isNew)
      : listOldTasks(slot, isNew).some(task => task.desired === 'running' && !mayCrashAgain(task, slot))
  if (!slots.some(staysOld)) return null
  const text = `its ${wasRolledBack(service) ? 'rollback' : 'update'} is paused: ${explainStoppedUpdate(entry, cluster)}`
  return { kind: 'failed', text, finding: 'update-paused' }
}

/** `null` unless a new task has ended although it should not have, and Swarm does not replace it. */
function findFinalEnd({ entry, cluster, isNew }: Deploy): Readiness | null {
  const { kind, slots } = entry
  // Swarm fills the empty slots of a job whenever another one of its tasks ends.
  const mayRefill = ({ liveTask }: Slot): boolean =>
    liveTask !== null &&
    (!isTerminal(liveTask.state) || !hasBegun({ elapsedMs: cluster.snapshot.takenAt - liveTask.updatedAt }))
  if (kind === 'job' && slots.some(mayRefill)) return null
  const ended = slots.find(
    slot => slot.liveTask === null && hasCondition(slot, ['ended']) && slot.tasks.slice(0, 1).some(isNew),
  )
  const state = ended === undefined ? null : describeSlot(ended, cluster)
  return state === null ? null : { kind: 'failed', text: formatSlotState(state) }
}
