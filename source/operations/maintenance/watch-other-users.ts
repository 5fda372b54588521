/* The reactions of a maintenance when another user changes its current node or its services. `null`: no such change. */

import type { ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { hasDeployToUndo } from '../../swarm/cluster/updates/task-version.ts'
import { formatResultDetail } from '../progress/result-detail.ts'
import { changeStep, type NextAction, putOnHold } from './action.ts'
import { findAvailabilityOfOthers } from './earlier-availability.ts'
import { findForeignLock, hasOwnLock } from './lock.ts'
import { changeMaintainedNode, isNodeUp, type MaintainedNode, type Maintenance } from './maintenance.ts'

/** Stores an availability that someone else has set. */
export function adoptAvailability(
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
): NextAction | null {
  const before = findAvailabilityOfOthers(maintenance, node, entry.node)
  return before === null ? null : changeStep(maintenance, node, { before, own: [] })
}

/** The user's permission for a takeover ends when the lock is replaced. Otherwise it would cover a later lock too. */
export function endTakeover(maintenance: Maintenance, node: MaintainedNode, entry: ClusterNode): NextAction | null {
  if (!node.accepted.includes('lock') || !hasOwnLock(entry.node, maintenance)) return null
  return changeStep(maintenance, node, { accepted: node.accepted.filter(kind => kind !== 'lock') })
}

/**
 * If another user changed or locked the drained node, the node is drained again once the user continues. After the work
 * on the machine, that would only stop its tasks once more.
 */
export function holdIfChangedByOthers(
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
): NextAction | null {
  const { availability } = entry.node
  const lock = findForeignLock(entry.node, maintenance)
  if ((availability === 'drain' || node.isUndrained) && lock === null) return holdIfUnlocked(maintenance, node, entry)
  const isBack = lock === null && node.step === 'returning' && isNodeUp(entry)
  const next = changeMaintainedNode(maintenance, node.nodeId, { step: isBack ? 'activating' : 'draining', own: [] })
  if (lock !== null) return putOnHold(next, 'check', `${entry.name} was taken over by ${lock.by}`)
  const detail = { kind: 'availability-changed', node: entry.name, availability } as const
  return putOnHold(next, 'check', formatResultDetail(detail), [], { name: null, detail })
}

/** Other maintenances would not count a manager without its lock as off. The lock is set again once the user continues. */
function holdIfUnlocked(maintenance: Maintenance, node: MaintainedNode, entry: ClusterNode): NextAction | null {
  if (entry.node.manager === null || node.step === 'returning' || hasOwnLock(entry.node, maintenance)) return null
  const next = changeMaintainedNode(maintenance, node.nodeId, { step: 'draining' })
  return putOnHold(next, 'check', `the lock of ${entry.name} was removed by someone else`)
}

/** Whether a force update would overwrite the rollback of a deploy that came after the start of the maintenance. */
export const isDeployedSinceStart = (
  { service }: ClusterService,
  { startedAt, swarmStartedAt }: Maintenance,
): boolean =>
  (service.update?.startedAt ?? service.updatedAt) > (swarmStartedAt ?? startedAt) && hasDeployToUndo(service)

/** `deployed`: a service of a graceful drain that must not be force updated. */
export function holdIfDeployed(
  maintenance: Maintenance,
  node: MaintainedNode,
  deployed: ClusterService | undefined,
): NextAction | null {
  if (deployed === undefined || node.accepted.includes('deploy')) return null
  const text = `${deployed.service.name} has a new deploy, and a force update would lose its rollback; if you continue, the drain moves it`
  return putOnHold(maintenance, 'check', text, ['deploy'])
}
