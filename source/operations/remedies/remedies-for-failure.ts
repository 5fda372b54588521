import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { explainTaskState } from '../../swarm/cluster/explain-state.ts'
import { discardsLog } from '../../swarm/cluster/log-driver.ts'
import { findReferenceInError } from '../../swarm/cluster/removed-references.ts'
import { isAlwaysServer, KEEPS_RUNNING_LABEL } from '../../swarm/cluster/service-kind.ts'
import { describeTaskEnd, hasFailedToStart, isEvicted } from '../../swarm/cluster/task-end.ts'
import { hasEndedByItself } from '../../swarm/cluster/task-life.ts'
import { inspectHealthCheck } from '../../swarm/errors/exit-errors.ts'
import { explainError } from '../../swarm/errors/explain-error.ts'
import type { Fix } from '../../swarm/errors/known-error.ts'
import { isJob, type Service } from '../../swarm/snapshot/service.ts'
import { formatNodeName, type Task } from '../../swarm/snapshot/task.ts'
import { formatServiceCommand } from '../changes/docker-command.ts'
import { checkData } from './remedies-for-service.ts'
import { manualRemedy, operationRemedy, type Remedy, viewRemedy } from './remedy.ts'

/** For a task that has ended, and that Swarm replaces. */
export const remediesForFailure = (task: Task, service: Service, cluster: Cluster): readonly Remedy[] => [
  ...listFixes(task, service, cluster),
  ...offerLogs(task, service, cluster),
  ...offerRollback(task, service, cluster),
]

/** For a task that has ended, and that Swarm does not replace. */
export function remediesForEndedTask(task: Task, service: Service, cluster: Cluster): readonly Remedy[] {
  const { id: serviceId, name, restartCondition } = service
  const effects = formatUpdateEffects(service, cluster)
  const restart = (words: string): Remedy =>
    operationRemedy(`${words}${effects}`, { kind: 'force-update', serviceId, name }, cluster)
  if (task.state === 'failed' || task.state === 'rejected') {
    const remedies = [...listFixes(task, service, cluster), ...offerLogs(task, service, cluster)]
    // The swarm refuses a forced update of a service with a removed secret or config.
    if (findReferenceInError(task.error, service) !== null) return remedies
    return [...remedies, restart('Fix the cause, then force an update'), ...offerRollback(task, service, cluster)]
  }
  if (task.state !== 'complete' || restartCondition === 'any') return [restart('To run it again, force an update')]
  // Any other restart condition leaves a server down after each exit with 0, as when its machine shuts down.
  const restartAlways = formatServiceCommand(['update', '--restart-condition', 'any'], serviceId, cluster)
  return [
    ...listFixes(task, service, cluster),
    manualRemedy(`Start it, and restart it after every exit${effects}`, restartAlways),
    ...(isAlwaysServer(service) ? [] : [manualRemedy(`If it is meant to end, label it ${KEEPS_RUNNING_LABEL}=false`)]),
  ]
}

/** For a task that stays in a state before Running. A node tries again after a timeout, and reports the error. */
export function remediesForStuckTask(task: Task, service: Service, node: string, cluster: Cluster): readonly Remedy[] {
  const fixes = listFixes(task, service, cluster)
  const { next, command } = explainTaskState(task, { service, node })
  return fixes.length > 0 ? fixes : [manualRemedy(next, command)]
}

/** The remedies for the cause of the task's error. Empty if the cause is in the log of its program. */
export function listFixes(task: Task, service: Service, cluster: Cluster): readonly Remedy[] {
  const fixes = describeTaskEnd(task, service).isProbablyUnhealthy
    ? [inspectHealthCheck(task, formatNodeName(task.nodeId, cluster))]
    : explainError(task, cluster).fixes
  return fixes.map(fix => toRemedy(fix, service, cluster))
}

/** Swarm completes an update whose tasks fail only after its monitor time. */
function offerRollback(task: Task, service: Service, cluster: Cluster): readonly Remedy[] {
  const { id: serviceId, name, update, hasPreviousSpec } = service
  if (update?.state !== 'completed' || !hasPreviousSpec || task.createdAt < (update.startedAt ?? 0)) return []
  if (isEvicted(task) || cluster.snapshot.takenAt - (update.completedAt ?? 0) > RECENT_UPDATE_MS) return []
  const instruction = `If the last update is the cause, roll it back${checkData(service, cluster).caution}`
  return [operationRemedy(instruction, { kind: 'roll-back', serviceId, name }, cluster)]
}

/** An older update is not a likely cause. */
const RECENT_UPDATE_MS = 3_600_000

function toRemedy({ instruction, command, flags }: Fix, service: Service, cluster: Cluster): Remedy {
  if (flags === undefined) return manualRemedy(instruction, command)
  const update = formatServiceCommand(['update', ...flags], service.id, cluster)
  return manualRemedy(`${instruction}${formatUpdateEffects(service, cluster)}`, update)
}

/** The end of an instruction that replaces the tasks of a service. */
function formatUpdateEffects(service: Service, cluster: Cluster): string {
  const isRunning = (cluster.serviceById.get(service.id)?.running ?? 0) > 0
  const effect = isJob(service) ? '; the job starts from the beginning' : isRunning ? '; this replaces all tasks' : ''
  return `${effect}${checkData(service, cluster).caution}`
}

function offerLogs(task: Task, service: Service, cluster: Cluster): readonly Remedy[] {
  if (task.state === 'rejected' || !hasEndedByItself(task) || hasFailedToStart(task) || discardsLog(task)) return []
  return [viewRemedy('logs', 'Read its logs', formatServiceCommand(['logs', '--tail', '50'], service.id, cluster))]
}
