/*
 * Finds services that are neither broken nor proven healthy: their tasks start normally, Swarm is about to replace
 * them, or their crash loop may continue. `watch` neither begins nor ends an alert for them, because each message
 * may wake a person.
 */

import { displayNow } from '../../../dashboard/state/clock.ts'
import type { State } from '../../../dashboard/state/state.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { hasServiceRun } from '../../../swarm/cluster/placement/replacement.ts'
import { hasTaskStuckOnError } from '../../../swarm/cluster/slots/down-reason.ts'
import { findProblemSlots } from '../../../swarm/cluster/slots/shortage.ts'
import { hasCondition, isRecycling, judgeSlot } from '../../../swarm/cluster/slots/slot-condition.ts'
import { SLOT_PROOF } from '../../../swarm/cluster/slots/stability.ts'
import { isUpdateRunning } from '../../../swarm/cluster/updates/update-progress.ts'
import { findBlocker } from '../../../swarm/doctor/blockers.ts'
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
  if (entry === undefined || kind !== 'short' || hasTaskStuckOnError(entry)) return false
  const { historyLimit } = cluster.snapshot.swarm
  const isHistoryKept = !deletesEndedTasks(historyLimit)
  const areTasksRequested = listDownSlots(entry).every(slot => hasRequestedTask(slot, entry, historyLimit))
  // Without a history, a crash loop looks like a start.
  if (isStarting && severity === 'degraded') return isHistoryKept || areTasksRequested || isUpdateRunning(entry.service)
  const isFirstStart = !hasServiceRun(entry) || (isHistoryKept && areTasksRequested)
  const slow = findProblemSlots(entry, cluster.snapshot.takenAt)
  const isUnderWay = slow.length > 0 && slow.every(({ downReason }) => downReason?.kind === 'under-way')
  return isFirstStart && (isStarting === true || isUnderWay)
}

/**
 * Whether a service still runs, and lacks only the tasks of nodes that were just lost. Swarm replaces them when it has
 * marked their node as Down, which takes about 30 s after an election. Each such node gets an alert.
 */
export function onlyWaitsForLostNodes(problems: readonly SwarmProblem[], entry: ClusterService, state: State): boolean {
  const { reading, statusTimes } = state.swarm
  if (reading === null || entry.running === 0) return false
  const { cluster } = reading
  const isOnlyShort = problems.every(({ kinds }) => kinds.every(kind => kind === 'short' || kind === 'pending'))
  const nodes = listDownSlots(entry).map(slot =>
    judgeSlot(slot) === 'starting'
      ? cluster.nodeById.get(slot.tasks[1]?.nodeId ?? '')
      : findBlocker(slot, entry.service, cluster)?.node,
  )
  const isJustLost = ({ node, isAbsent }: ClusterNode): boolean =>
    isAbsent && (node.state !== 'down' || displayNow(state) - (statusTimes.nodes[node.id]?.stateSince ?? 0) < REPAIR_MS)
  return isOnlyShort && nodes.length > 0 && nodes.every(node => node != null && isJustLost(node))
}

/** The time that Swarm gets to replace the tasks of a node after it has marked it as Down. */
const REPAIR_MS = 30_000

/** Whether a service lacks only workers that recycle themselves. In a large pool, one of them is always starting. */
export const isOnlyRecycling = (entry: ClusterService): boolean => listDownSlots(entry).every(isRecycling)

const listDownSlots = ({ slots }: ClusterService): readonly Slot[] =>
  slots.filter(({ downReason }) => downReason !== null)

/**
 * Whether a change of the service has asked for the task of the slot, as a scale does, and the task replaces none that has
 * run. A drain or an update may have interrupted earlier attempts to start it.
 */
function hasRequestedTask({ tasks }: Slot, { service }: ClusterService, historyLimit: number): boolean {
  const oldestAttemptIndex = tasks.findIndex((_, index) => !wasInterrupted(tasks[index + 1]))
  const [attempt, ...older] = tasks.slice(oldestAttemptIndex)
  if (attempt === undefined) return true
  const mayHideRun = oldestAttemptIndex > 0 && older.length === 0 && historyLimit >= 0 && tasks.length >= historyLimit
  const hasEndedBefore = ({ state, stateAt }: Task): boolean =>
    isTerminal(state) && stateAt < attempt.createdAt - SLACK_MS
  return !mayHideRun && attempt.createdAt <= service.updatedAt + SLACK_MS && older.every(hasEndedBefore)
}

/** Whether a replaced task was last seen before it ran. The API does not report whether an ended task has run. */
function wasInterrupted(task: Task | undefined): boolean {
  const lastLiveState = task !== undefined && isTerminal(task.state) ? task.seen.earlier?.state : task?.state
  return lastLiveState !== undefined && lastLiveState !== 'running'
}

/** The returned function finds the services whose crash loop may continue, even if their tasks run at the moment. */
export function followCrashLoops(): (cluster: Cluster, findings: readonly Finding[]) => readonly ClusterService[] {
  let unproven: readonly ClusterService[] = []

  return (cluster, findings) => {
    const looping = findings.flatMap(finding => (finding.kind === 'crash-loop' ? finding.spec : []))
    const ids = new Set([...looping, ...unproven.map(({ service }) => service)].map(({ id }) => id))
    const isUnproven = (entry: ClusterService): boolean =>
      entry.slots.some(slot => hasCondition(slot, ['unproven', 'failing'], { proof: SLOT_PROOF.alert, entry, cluster }))
    unproven = [...ids].flatMap(id => cluster.serviceById.get(id) ?? []).filter(isUnproven)
    return unproven
  }
}
