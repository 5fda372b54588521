import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { isPersistent } from '../../swarm/cluster/data/task-volumes.ts'
import { discardsLog } from '../../swarm/cluster/engines/log-driver.ts'
import { isAlwaysServer, KEEPS_RUNNING_LABEL } from '../../swarm/cluster/service-kind.ts'
import { explainTaskState } from '../../swarm/cluster/slots/explain-state.ts'
import { toFailureFacts } from '../../swarm/cluster/slots/failure-series.ts'
import { describeTaskEnd } from '../../swarm/cluster/slots/task-end.ts'
import { findReferenceInError } from '../../swarm/cluster/updates/removed-references.ts'
import { extendStartPeriod, inspectHealthCheck } from '../../swarm/errors/exit-errors.ts'
import { explainError } from '../../swarm/errors/explain-error.ts'
import type { Fix } from '../../swarm/errors/known-error.ts'
import { hasEndedByItself, hasFailed, hasFailedToStart, isEvicted } from '../../swarm/life/outcome.ts'
import { isPausedState } from '../../swarm/rules/update-states.ts'
import { isJob, type Service } from '../../swarm/snapshot/service.ts'
import { formatNodeName, type Task } from '../../swarm/snapshot/task.ts'
import { formatServiceCommand } from '../changes/docker-command.ts'
import { checkOtherNodes } from '../consequences/open-nodes.ts'
import { replaceReferenceRemedy } from './remedies-for-service.ts'
import {
  FIX_THE_CAUSE,
  listReturnSteps,
  manualRemedy,
  operationRemedy,
  type Proposal,
  pruneRemedy,
  restartRemedy,
  rollbackRemedy,
  updateRemedy,
  viewRemedy,
} from './remedy.ts'

/** For a task that has ended, and that Swarm replaces. */
export const remediesForFailure = (task: Task, service: Service, cluster: Cluster): readonly Proposal[] => [
  ...listFixes(task, service, cluster),
  ...offerLogs(task, service, cluster),
  ...offerRollback(task, service, cluster),
  FIX_THE_CAUSE,
]

/** For a task that has ended, and that Swarm does not replace. */
export function remediesForEndedTask(task: Task, service: Service, cluster: Cluster): readonly Proposal[] {
  const { id: serviceId, name, restartCondition } = service
  const replacing = formatReplacement(service, cluster)
  const restart = (words: string): Proposal =>
    operationRemedy('other', `${words}${replacing}`, { kind: 'force-update', serviceId, name }, cluster)
  const update = (words: string, ...flags: readonly string[]): Proposal =>
    updateRemedy('other', `${words}${replacing}`, service, { flags, tasks: 'replaced' }, cluster)
  // A forced update would give a timer only the same number of runs again.
  const isLimitedTimer =
    cluster.serviceById.get(serviceId)?.kind === 'timer' && service.settings.restart.maxAttempts > 0
  if (isLimitedTimer)
    return [
      ...(hasFailed(task) ? remediesForFailure(task, service, cluster) : []),
      update('Remove the limit', '--restart-max-attempts', '0'),
    ]
  if (hasFailed(task) && toFailureFacts(task).lostWith === null) {
    const remedies = [...listFixes(task, service, cluster), ...offerLogs(task, service, cluster)]
    // The swarm refuses a forced update of a service with a removed secret or config.
    if (findReferenceInError(task.error, service) !== null) return remedies
    return [...remedies, restart('Fix the cause, then force an update'), ...offerRollback(task, service, cluster)]
  }
  if (task.state !== 'complete' || restartCondition === 'any') {
    const { maxAttempts, windowMs } = service.settings.restart
    const countsForEver = restartCondition !== 'none' && maxAttempts > 0 && windowMs === 0 && !isJob(service)
    return [
      ...listNodeSteps(task, service, cluster),
      restart('To run it again, force an update'),
      ...(countsForEver
        ? [update('Or start it, and let restarts count only for an hour', '--restart-window', '1h')]
        : []),
    ]
  }
  // Any other restart condition leaves a server down after each exit with 0, as when its machine shuts down.
  return [
    ...listFixes(task, service, cluster),
    keepRunningRemedy(service, cluster),
    ...(isAlwaysServer(service)
      ? []
      : [manualRemedy('other', `If it is meant to end, label it ${KEEPS_RUNNING_LABEL}=false`)]),
  ]
}

/** A new task needs the node of the old one, if no other node accepts it, or if its data is there. */
function listNodeSteps({ nodeId }: Task, service: Service, cluster: Cluster): readonly Proposal[] {
  const node = cluster.nodeById.get(nodeId)
  const isNeeded = service.mounts.some(isPersistent) || checkOtherNodes(service, new Set([nodeId]), cluster) !== 'open'
  return node !== undefined && isNeeded ? listReturnSteps(node, cluster) : []
}

/** For a service that Swarm does not restart after an exit with 0. */
export const keepRunningRemedy = (service: Service, cluster: Cluster): Proposal =>
  updateRemedy(
    'repeat',
    `If it should keep running, restart it after every exit${formatReplacement(service, cluster)}`,
    service,
    { flags: ['--restart-condition', 'any'], tasks: 'replaced' },
    cluster,
  )

/** For a task that stays in a state before Running. After an error, its node repeats every step but the pull. */
export function remediesForStuckTask(
  task: Task,
  service: Service,
  node: string,
  cluster: Cluster,
): readonly Proposal[] {
  const fixes = listFixes(task, service, cluster)
  const update = { kind: 'force-update', serviceId: service.id, name: service.name } as const
  if (explainError(task, cluster).step === 'pull') {
    const words = `Docker does not pull again: fix the cause, then force an update${formatReplacement(service, cluster)}`
    return [
      ...fixes,
      operationRemedy('other', words, update, cluster),
      rollbackRemedy('Or roll back', service, cluster),
    ]
  }
  if (fixes.length > 0) return fixes
  const { next, command, change, alternative } = explainTaskState(task, { service, node })
  if (change === 'restart-engine')
    return [
      restartRemedy(
        next,
        { nodeId: task.nodeId, name: node },
        cluster,
        node === formatNodeName(task.nodeId, cluster) ? node : 'NODE',
      ),
    ]
  if (change === 'force-update') return [manualRemedy('other', next, '', update)]
  return [
    manualRemedy(change === undefined ? 'look' : 'other', next, command),
    ...(alternative ? [manualRemedy('look', alternative.next, alternative.command)] : []),
  ]
}

/** The remedies for the cause of the task's error. Empty if the cause is in the log of its program. */
export function listFixes(task: Task, service: Service, cluster: Cluster): readonly Proposal[] {
  const wasSeenRunning = task.seen.earlier?.state === 'running'
  const fixes = describeTaskEnd(task, service).isProbablyUnhealthy
    ? [
        inspectHealthCheck(task, formatNodeName(task.nodeId, cluster)),
        ...(wasSeenRunning ? [] : extendStartPeriod(task, service)),
      ]
    : explainError(task, cluster).fixes
  return fixes.map(fix => toProposal(fix, task, service, cluster))
}

/** Swarm does not pause an update whose tasks fail only after its monitor time. A paused one has its own remedies. */
function offerRollback(task: Task, service: Service, cluster: Cluster): readonly Proposal[] {
  const { update } = service
  if (update === null || isPausedState(update.state) || task.createdAt < (update.startedAt ?? 0)) return []
  return isEvicted(task) ? [] : [rollbackRemedy('Roll back', service, cluster)]
}

function toProposal(fix: Fix, { nodeId }: Task, service: Service, cluster: Cluster): Proposal {
  const { effect, instruction, command, flags, replicas, change } = fix
  if (replicas !== undefined)
    return operationRemedy(
      effect,
      instruction,
      { kind: 'scale', serviceId: service.id, name: service.name, replicas },
      cluster,
    )
  if (change === 'restarts-engine')
    return restartRemedy(instruction, { nodeId, name: formatNodeName(nodeId, cluster) }, cluster)
  if (change === 'prunes-images') return pruneRemedy(instruction, nodeId)
  if (change === 'replaces-reference') return replaceReferenceRemedy(instruction, command ?? '', service)
  if (flags === undefined) return manualRemedy(effect, instruction, command)
  return change === 'keeps-tasks'
    ? updateRemedy(effect, instruction, service, { flags, tasks: 'kept' }, cluster)
    : updateRemedy(
        effect,
        `${instruction}${formatReplacement(service, cluster)}`,
        service,
        { flags, tasks: 'replaced' },
        cluster,
      )
}

/** The end of an instruction that replaces the tasks of a service. */
const formatReplacement = (service: Service, { serviceById }: Cluster): string =>
  !isJob(service) && (serviceById.get(service.id)?.running ?? 0) > 0 ? '; this replaces all tasks' : ''

export function offerLogs(task: Task, service: Service, cluster: Cluster): readonly Proposal[] {
  if (task.state === 'rejected' || !hasEndedByItself(task) || hasFailedToStart(task) || discardsLog(task)) return []
  return [
    viewRemedy('look', 'logs', 'Read its logs', formatServiceCommand(['logs', '--tail', '50'], service.id, cluster)),
  ]
}
