import { assertNever } from '../../basics/assert-never.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { formatImage } from '../../swarm/cluster/docker-format.ts'
import { findRollbackTarget } from '../../swarm/cluster/updates/earlier-versions.ts'
import { judgePausedUpdate, judgeUpdate } from '../../swarm/cluster/updates/update-condition.ts'
import { countOldTasks, explainStoppedUpdate } from '../../swarm/cluster/updates/update-progress.ts'
import { isPausedState, isRollbackState } from '../../swarm/rules/update-states.ts'
import { danger, type Risk, warning } from '../risks/risk.ts'

/** The risks of every `docker service update`, whatever it changes. */
export const explainAnyUpdate = (entry: ClusterService, cluster: Cluster): readonly Risk[] => [
  ...explainJobRestart(entry),
  ...explainRunningUpdate(entry, cluster),
  ...explainLostRollback(entry, cluster),
]

/** The same as sentences for a printed command, without the last full stop. */
export const formatUpdateSideEffects = (entry: ClusterService, cluster: Cluster): string =>
  explainAnyUpdate(entry, cluster)
    .map(({ text }) => text)
    .join('. ')

/** Any update clears the status of the previous one, so it also resumes a paused update. */
export function explainRunningUpdate(
  entry: ClusterService,
  { snapshot }: Cluster,
  effect: 'Resumes' | 'Replaces' = 'Resumes',
): readonly Risk[] {
  const { name, update } = entry.service
  if (update === null) return []
  const noun = isRollbackState(update.state) ? 'rollback' : 'update'
  switch (update.state) {
    case 'updating':
    case 'rollback_started': {
      const text = `Replaces the running ${noun} of ${name}; its old tasks are still replaced`
      return [{ ...warning('resumes-update', entry, text), hasUnplannedTasks: true }]
    }
    case 'paused':
    case 'rollback_paused': {
      const hasWorkingTask = countOldTasks(entry) > 0
      const isFailing =
        effect === 'Resumes' && hasWorkingTask && judgePausedUpdate(entry, snapshot.takenAt) === 'failing'
      const text = `${effect} the paused ${noun} of ${name}${isFailing ? ': failing tasks may replace those that run' : ''}`
      const risk = isFailing ? danger('resumes-failure', entry, text) : warning('resumes-update', entry, text)
      return [{ ...risk, fullText: `${text} (${explainStoppedUpdate(entry)})` }]
    }
    case 'completed':
    case 'rollback_completed':
      return []
    default:
      return assertNever(update.state)
  }
}

/** Warns if a task waits for a node, and no running task has the image of the service yet. */
export function explainUntriedImage(entry: ClusterService): readonly Risk[] {
  const { name, image } = entry.service
  const isRunning = ({ runningTasks }: Slot): boolean => runningTasks.some(task => task.image === image)
  const isWaiting = entry.running > 0 && entry.slots.some(({ liveTask }) => liveTask?.state === 'pending')
  return !isWaiting || entry.slots.some(isRunning)
    ? []
    : [warning('may-fail', entry, `The new image of ${name} has not run yet: if it fails, ${name} may stay down`)]
}

/** Whether any change of the service stops more of its tasks, because it resumes a paused update. */
export const resumesUpdate = ({ service: { update } }: ClusterService): boolean => isPausedState(update?.state)

/**
 * Every update of a job starts a new iteration, even if it changes nothing.
 * Source: moby/swarmkit manager/controlapi/service.go (UpdateService), manager/orchestrator/jobs.
 */
export function explainJobRestart(entry: ClusterService): readonly Risk[] {
  if (entry.kind !== 'job') return []
  const running = entry.slots.filter(({ isRunning }) => isRunning).length
  const stopped = `Stops and removes ${formatCount(running, 'task')} of the current run`
  return [
    {
      ...danger('runs-again', entry, `Runs the job ${entry.service.name} again from the start`),
      hasUnplannedTasks: true,
    },
    ...(running === 0 ? [] : [warning('stops-run', entry, stopped)]),
  ]
}

/**
 * Every update makes the present spec the previous one, even if it changes nothing. `nextImage`: the image afterwards.
 * Source: moby/swarmkit manager/controlapi/service.go (UpdateService)
 */
export function explainLostRollback(
  entry: ClusterService,
  cluster: Cluster,
  nextImage = entry.service.image,
): readonly Risk[] {
  const previous = findRollbackTarget(entry, cluster)
  if (previous === null) return []
  const { name, image } = entry.service
  const old = formatImage(previous.image)
  const target = [image, nextImage].map(formatImage).includes(old) ? 'its previous settings' : old
  const create = judgeUpdate(entry, cluster.snapshot.takenAt) === 'failing' ? danger : warning
  return [create('loses-rollback', entry, `No rollback afterwards: ${name} can't return to ${target}`)]
}
