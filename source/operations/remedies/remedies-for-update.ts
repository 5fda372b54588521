import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findPlacementObstacle } from '../../swarm/cluster/placement/placement.ts'
import { findTaskStuckOnError } from '../../swarm/cluster/slots/down-reason.ts'
import { findUnplacedReplacements } from '../../swarm/cluster/slots/shortage.ts'
import { findCurrentTask } from '../../swarm/cluster/slots/slot-task.ts'
import {
  canBeMissingNetwork,
  explainReferenceReplacement,
  findRemovedReference,
  RECREATE_SERVICE_ADVICE,
} from '../../swarm/cluster/updates/removed-references.ts'
import { hasOnlyNewImage, isOnlyForced } from '../../swarm/cluster/updates/task-version.ts'
import { judgePauseOutlook } from '../../swarm/cluster/updates/update-condition.ts'
import { findNewestFailureIfPaused } from '../../swarm/cluster/updates/update-progress.ts'
import { findStalledUpdate } from '../../swarm/cluster/updates/updates.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatNodeName } from '../../swarm/snapshot/task.ts'
import { formatServiceCommand } from '../changes/docker-command.ts'
import { sharesDataOnNode } from '../data/shared-writes.ts'
import { judgeRollback } from './judge-rollback.ts'
import { listFixes, remediesForStuckTask } from './remedies-for-failure.ts'
import { remediesForPendingSlot } from './remedies-for-pending.ts'
import { higherLimitRemedy, offerAbsentNodes, replaceReferenceRemedy } from './remedies-for-service.ts'
import {
  describeUpdateOf,
  FIX_THE_CAUSE,
  isRollback,
  manualRemedy,
  operationRemedy,
  type Proposal,
  rollbackRemedy,
  updateRemedy,
} from './remedy.ts'

/** `fixes`: the remedies for the failure that has stopped the update. */
export function remediesForStoppedUpdate(
  entry: ClusterService,
  cluster: Cluster,
  fixes = listUpdateFixes(entry, cluster),
): readonly Proposal[] {
  const { service } = entry
  const target = { serviceId: service.id, name: service.name }
  const removed = findRemovedReference(entry)
  if (removed !== null) {
    const { next, command } = explainReferenceReplacement(removed, service)
    return [replaceReferenceRemedy(next, command, service)]
  }
  const resume = (words: string): Proposal =>
    operationRemedy('other', words, { kind: 'resume-update', ...target }, cluster)
  const rollBack = (words: string): Proposal => rollbackRemedy(words, service, cluster)
  const pause = judgePauseOutlook(entry, cluster.snapshot.takenAt)
  if (pause === 'done') return [resume('Resume it: this only ends the pause')]
  if (pause === 'working') return [resume('Resume it: its new tasks have run well since'), rollBack('Or roll back')]
  if (pause === 'promising') return [resume('Resume it if the new version works'), rollBack('Or roll back')]

  const waysAround = listWaysAroundOldTask(entry, cluster)
  const cure = waysAround.length > 0 ? waysAround : fixes
  const wayBack = (words: string): readonly Proposal[] => (cure.some(isRollback) ? [] : [rollBack(words)])
  if (pause === 'failing')
    return [...wayBack('Roll back first'), ...cure, resume('Or resume the update once the cause is fixed')]
  if (canBeMissingNetwork(entry)) return [manualRemedy('other', RECREATE_SERVICE_ADVICE)]
  const mayRestart = findStalledUpdate(entry, cluster)?.isUnplaced === false
  const restart = operationRemedy(
    'other',
    'Start the update again: replaces all tasks',
    { kind: 'force-update', ...target },
    cluster,
  )
  return [...cure, ...(mayRestart ? [restart] : []), ...wayBack('Or roll back'), FIX_THE_CAUSE]
}

/** The remedies for the error that has paused the update, or for the obstacle of its new task. */
function listUpdateFixes(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { service, slots } = entry
  const failed = findNewestFailureIfPaused(entry)
  if (failed !== null) return listFixes(failed, service, cluster)
  const [stuck] = slots.flatMap(slot => findTaskStuckOnError(slot) ?? [])
  if (stuck !== undefined) return remediesForStuckTask(stuck, service, formatNodeName(stuck.nodeId, cluster), cluster)
  const pending = slots.find(({ liveTask }) => liveTask?.state === 'pending')
  return pending === undefined ? [] : remediesForPendingSlot(pending, entry, cluster)
}

/**
 * For a start-first update whose old task blocks the new one: by its reservation, its host port or the replica limit per node.
 * A forced update would be blocked too. Empty if the old task is not in the way.
 */
function listWaysAroundOldTask(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { service } = entry
  const [slot] = findUnplacedReplacements(entry)
  const node = slot && cluster.nodeById.get(findCurrentTask(slot)?.nodeId ?? '')
  if (slot === undefined || node === undefined) return []
  const obstacle = findPlacementObstacle(node, service, slot.liveTask, cluster)
  const freeNode = remediesForBlockingTask(entry, cluster)
  const bringBack = service.mode.kind === 'global' ? [] : offerAbsentNodes(entry, cluster)
  switch (obstacle?.kind) {
    case 'max-replicas':
      return [
        ...bringBack,
        higherLimitRemedy('Raise the limit per node', obstacle.limit + 1, service, cluster),
        ...freeNode,
      ]
    case 'port':
      return obstacle.heldBy === service.name ? [...bringBack, ...freeNode] : []
    case 'cpu':
    case 'memory': {
      const held = findCurrentTask(slot)?.reservation[obstacle.kind === 'cpu' ? 'nanoCpus' : 'memoryBytes'] ?? 0
      return obstacle.wanted <= obstacle.free + held ? [...bringBack, ...freeNode] : []
    }
    default:
      return []
  }
}

/**
 * Switches a single replica to stop-first. Several slots need a rollback first, or must all stop at once: the waiting task can
 * take the room that another slot frees. The scheduler never tries a task again that has found no node with an outdated spec,
 * so `--force` replaces the waiting ones.
 * Source: moby/swarmkit manager/scheduler/scheduler.go (noSuitableNode)
 */
function remediesForBlockingTask(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { service, desired } = entry
  const { settings } = service
  const stopFirst = (words: string, parallelism: number, ...flags: readonly string[]): Proposal => {
    const next = {
      ...service,
      settings: { ...settings, updateConfig: { ...settings.updateConfig, order: 'stop-first' as const, parallelism } },
    }
    const update = { flags: [...STOP_FIRST, ...flags, '--force'], tasks: 'replaced' } as const
    return {
      ...updateRemedy('other', words, service, update, cluster),
      changes: [{ ...describeUpdateOf(service, 'replaced'), next }],
    }
  }
  if (desired === 1) return [stopFirst('Or stop the old task first', 1)]
  // A force update is not worth stopping all at once: the waiting task could open a volume that an old task still writes to.
  if (isOnlyForced(service) && sharesDataOnNode(service))
    return [manualRemedy('look', 'Let it wait: its old tasks have the same version, and keep running')]
  if (judgeRollback(entry, cluster) !== 'none')
    return [rollbackRemedy('Or roll back', service, cluster), deployAgain(service, cluster)]
  const words = 'If it can be down for a while, stop all old tasks first, and set the parallelism back afterwards'
  return [stopFirst(words, ALL_AT_ONCE, '--update-parallelism', String(ALL_AT_ONCE))]
}

/** The step after a rollback. It has no action, because it is wrong before that, and no screen shows it afterwards. */
function deployAgain(service: Service, cluster: Cluster): Proposal {
  const risk = `if the new tasks fail, ${service.name} may stay down`
  if (!hasOnlyNewImage(service))
    return manualRemedy('other', `Then make the same change with ${STOP_FIRST.join(' ')}; ${risk}`)
  const command = formatServiceCommand(['update', ...STOP_FIRST, '--image', service.image], service.id, cluster)
  return manualRemedy('other', `Then deploy it with stop-first; ${risk}`, command)
}

const STOP_FIRST = ['--update-order', 'stop-first'] as const
const ALL_AT_ONCE = 0
