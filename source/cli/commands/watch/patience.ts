/*
 * `watch` wakes people, so it is more patient than the doctor: it waits for tasks that start normally, and for the proof
 * that a crash loop is over.
 */
import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { isStartingNormally } from '../../../swarm/cluster/down-reason.ts'
import { hasServiceRun } from '../../../swarm/cluster/replacement.ts'
import { hasCrashed, hasRecycledItself } from '../../../swarm/cluster/service-kind.ts'
import { findProofMs } from '../../../swarm/cluster/stability.ts'
import { isUpdateRunning } from '../../../swarm/cluster/update-progress.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import type { SwarmProblem } from '../../../swarm/doctor/verdict.ts'
import { SLACK_MS } from '../../../swarm/life/node-times.ts'
import { deletesEndedTasks } from '../../../swarm/rules/history-limit.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'

/**
 * Whether the problem is only that tasks are starting: while other replicas run, or as the first tasks of their service.
 * A task that takes too long gets a finding of another kind.
 */
export function isNormalStart({ object, kind, severity, isStarting }: SwarmProblem, cluster: Cluster): boolean {
  const entry = object.kind === 'service' ? cluster.serviceById.get(object.id) : undefined
  if (entry === undefined || kind !== 'short') return false
  const down = entry.slots.filter(({ downReason }) => downReason !== null)
  const isHistoryKept = !deletesEndedTasks(cluster.snapshot.swarm.historyLimit)
  const areTasksRequested = down.every(slot => hasRequestedTask(slot, entry))
  // Without a history, a crash loop looks like a start.
  if (isStarting && severity === 'degraded') return isHistoryKept || areTasksRequested || isUpdateRunning(entry.service)
  const isFirstStart = !hasServiceRun(entry) || (isHistoryKept && areTasksRequested)
  return isFirstStart && (isStarting === true || (down.length > 0 && down.every(isStartingNormally)))
}

/**
 * Whether a change of the service has asked for the task of the slot, as a scale does, and the task replaces none that has
 * run. A drain or an update may have interrupted its first attempts.
 */
function hasRequestedTask({ tasks }: Slot, { service }: ClusterService): boolean {
  const firstIndex = tasks.findIndex((_, index) => !wasNeverRunning(tasks[index + 1]))
  const [first, ...older] = tasks.slice(firstIndex)
  if (first === undefined) return true
  const hasEndedBefore = ({ state, stateAt }: Task): boolean =>
    isTerminal(state) && stateAt < first.createdAt - SLACK_MS
  return first.createdAt <= service.updatedAt + SLACK_MS && older.every(hasEndedBefore)
}

/** An ended task has no record of that, so only earlier readings can show it. */
function wasNeverRunning(task: Task | undefined): boolean {
  const lastLiveState = task !== undefined && isTerminal(task.state) ? task.sighting.earlier?.state : task?.state
  return lastLiveState !== undefined && lastLiveState !== 'running'
}

/** The returned function finds the services whose crash loop may continue, even if their tasks run at the moment. */
export function followCrashLoops(): (cluster: Cluster, findings: readonly Finding[]) => readonly ClusterService[] {
  let unproven: readonly ClusterService[] = []

  return ({ serviceById, snapshot }, findings) => {
    const looping = findings.flatMap(finding => (finding.kind === 'crash-loop' ? finding.spec : []))
    const ids = new Set([...looping, ...unproven.map(({ service }) => service)].map(({ id }) => id))
    unproven = [...ids]
      .flatMap(id => serviceById.get(id) ?? [])
      .filter(entry => entry.slots.some(slot => mayCrashAgain(slot, entry, snapshot.takenAt)))
    return unproven
  }
}

/** Whether no task of the slot has clearly outlived its last two crashed ones. */
function mayCrashAgain({ tasks, liveTask, idleReason }: Slot, { kind }: ClusterService, now: number): boolean {
  const [latest, earlier] = tasks.filter(task => hasCrashed(task, kind))
  if (latest === undefined || earlier === undefined || liveTask === null || idleReason !== null) return false
  const proofMs = findProofMs([latest, earlier], 'alert')
  const isProof = (task: Task): boolean =>
    task.state === 'running' ? now - task.stateAt >= proofMs : hasRecycledItself(task)
  return !tasks.slice(0, tasks.indexOf(latest)).some(isProof)
}
