import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService } from '../cluster/cluster.ts'
import { findIrregularServices } from '../cluster/notable.ts'
import { findPendingCause } from '../cluster/placement/pending-tasks.ts'
import { findReplacementBlocker } from '../cluster/slots/down-reason.ts'
import { findLastingBlocks, formatStuckTask } from '../cluster/slots/shortage.ts'
import { judgePauseOutlook } from '../cluster/updates/update-condition.ts'
import { explainStoppedUpdate, findTaskThatStoppedUpdate } from '../cluster/updates/update-progress.ts'
import { findStalledUpdate, formatStalledUpdate, type StalledUpdate } from '../cluster/updates/updates.ts'
import { formatErrorCause } from '../errors/explain-error.ts'
import { type CheckResult, type Explanations, groupIntoFinding } from './finding.ts'
import { serviceSubject, slotSubject } from './subject.ts'

/** Finds updates that do not finish by themselves, and those that Swarm has taken back. */
export const checkUpdateStates = (cluster: Cluster): readonly CheckResult[] =>
  findIrregularServices(cluster.services).flatMap(service => {
    const stalled = reportStalledUpdate(service, cluster)
    return [
      ...reportPausedUpdate(service, cluster),
      ...(stalled.length > 0 ? stalled : reportBlockedUpdate(service, cluster)),
      ...reportRollback(service, cluster),
    ]
  })

function reportPausedUpdate(service: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const { id, update } = service.service
  const newTasks = judgePauseOutlook(service, cluster.snapshot.takenAt)
  if (newTasks === null) return []
  return [
    {
      id: `update-paused ${id}`,
      kind: 'update-paused',
      severity: 'degraded',
      subjects: [serviceSubject(service)],
      isRollback: update?.state === 'rollback_paused',
      newTasks,
      message: explainStoppedUpdate(service, cluster),
    },
  ]
}

function reportStalledUpdate(service: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const stalled = findStalledUpdate(service, cluster)
  if (stalled === null) return []
  return [
    {
      id: `update-stalled ${service.service.id}`,
      kind: 'update-stalled',
      // If all tasks are replaced, the service is fine and only the state of its update is out of date.
      severity: stalled.renewed < stalled.total ? 'degraded' : 'advice',
      subjects: [serviceSubject(service)],
      ...stalled,
    },
  ]
}

function reportBlockedUpdate(entry: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const { service } = entry
  const blocked = findLastingBlocks(entry, cluster.snapshot.takenAt)
  const [first] = blocked
  if (first?.liveTask == null) return []
  const task = first.liveTask
  const downReason = findReplacementBlocker(first)
  const stuckCause = downReason?.kind === 'under-way' ? formatStuckTask({ ...first, downReason }, cluster) : null
  return groupIntoFinding(
    blocked.map(slot => slotSubject(entry, slot, { since: slot.liveTask?.createdAt ?? 0 })),
    {
      id: `update-blocked ${service.id}`,
      kind: 'update-blocked',
      severity: 'degraded',
      service: service.name,
      cause: stuckCause ?? findPendingCause(task, cluster) ?? task.error,
      ...(stuckCause !== null && { stuck: { task, cause: formatErrorCause(task, cluster) } }),
    },
  )
}

/** The service runs, but not in its new version. */
function reportRollback(entry: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const { state, completedAt = null } = entry.service.update ?? {}
  const isDone = state === 'rollback_completed'
  const isRecent = isDone ? cluster.snapshot.takenAt - (completedAt ?? 0) < RECENT_MS : state === 'rollback_started'
  if (!isRecent || findTaskThatStoppedUpdate(entry) === null) return []
  return [
    {
      id: `update-rolled-back ${entry.service.id}`,
      kind: 'update-rolled-back',
      severity: 'advice',
      phase: 'just-ended',
      subjects: [serviceSubject(entry)],
      message: explainStoppedUpdate(entry, cluster),
      isDone,
    },
  ]
}

const RECENT_MS = 5 * MINUTE_MS

export const UPDATE_EXPLANATIONS = {
  'update-paused': ({ isRollback, message, newTasks, subjects: [first] }) => {
    const what = isRollback ? 'rollback' : 'update'
    return {
      text: `The ${what} of ${first.name} is paused${message && `: ${message}`}`,
      why: {
        done: 'All tasks have run well since, but Swarm does not end the pause by itself',
        promising:
          'All tasks run the new version, and have outlived the failed one. It may have failed for another reason',
        working: `Old and new versions run side by side while the ${what} is paused`,
        failing: `Swarm does not continue the ${what} by itself`,
      }[newTasks],
    }
  },
  'update-stalled': (finding, now) => ({
    text: formatStalledUpdate(finding.subjects[0].name, finding, now),
    why: explainStalledUpdate(finding),
  }),
  'update-blocked': ({ service, cause, stuck }) => ({
    text: `The update of ${service} waits: ${cause}`,
    why: [
      stuck?.cause ?? 'Each new task must start before its old one stops, and no node accepts it',
      'The old tasks keep running, and Swarm waits without a time limit',
    ]
      .filter(Boolean)
      .join('. '),
  }),
  'update-rolled-back': ({ message, isDone, subjects: [first] }) => ({
    text: `The update of ${first.name} failed and ${isDone ? 'was' : 'is being'} rolled back: ${message}`,
    why: `The service ${isDone ? 'has' : 'returns to'} its previous version`,
  }),
} satisfies Partial<Explanations>

function explainStalledUpdate({ cause, renewed, total }: StalledUpdate): string {
  if (renewed >= total) return 'All tasks run the new version, but Swarm has not marked the update as completed'
  const why =
    cause === ''
      ? 'Swarm can lose track of an update when the leader changes, a node is lost or another update follows at once'
      : 'Swarm waits until this task runs or fails, without a time limit'
  return total > 1 ? `${why}. The remaining slots keep their old tasks` : why
}
