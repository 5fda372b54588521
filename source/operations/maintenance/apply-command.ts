import { assertNever } from '../../basics/assert-never.ts'
import { EXIT_OK } from '../../basics/exit-codes.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { acceptRisks } from './accepted-risks.ts'
import { mayAwaitStarts } from './check-node.ts'
import { acceptOpenRejections, dropOpenRejections } from './finished-nodes.ts'
import { findForeignLock } from './lock.ts'
import {
  changeMaintainedNode,
  changeWorkProgress,
  findCurrentNode,
  isNodeUp,
  type MaintainedNode,
  type Maintenance,
  workProgressOf,
} from './maintenance.ts'

/**
 * A command from the user.
 * - `go-on`: ends a hold, or starts the next step of the current node. It skips no check.
 * - `skip-check`: skips the checks that have failed or are not finished.
 * - `skip`: leaves out a node and restores its previous availability.
 * - `take-over`: continues although another user has the node in maintenance.
 * - `keep-availability`: answers a hold by `availability`: the node ends with the one that it has now.
 * - `give-up`: ends the maintenance, and either restores the previous availability or leaves the node as it is.
 */
export type MaintenanceCommand =
  | { readonly kind: 'go-on' }
  | { readonly kind: 'skip-check' }
  | { readonly kind: 'hold' }
  | { readonly kind: 'skip'; readonly nodeId: string }
  | { readonly kind: 'change-manner' }
  | { readonly kind: 'take-over' }
  | { readonly kind: 'keep-availability' }
  | { readonly kind: 'give-up'; readonly isAvailabilityRestored: boolean }

/** Returns the changed maintenance, or a sentence that says why the command is not possible now. */
export function applyMaintenanceCommand(
  maintenance: Maintenance,
  command: MaintenanceCommand,
  cluster: Cluster,
): Maintenance | string {
  switch (command.kind) {
    case 'go-on':
      return continueMaintenance(maintenance, cluster)
    case 'skip-check':
      return skipCheck(maintenance, cluster)
    case 'hold':
      return { ...maintenance, held: { by: 'person', reason: 'at your request', accepts: [] } }
    case 'skip':
      return skipNode(maintenance, command.nodeId, cluster)
    case 'change-manner':
      return { ...maintenance, manner: maintenance.manner === 'plain' ? 'graceful' : 'plain' }
    case 'take-over':
      return takeOver(maintenance, cluster)
    case 'keep-availability':
      return keepAvailability(maintenance, cluster)
    case 'give-up':
      return endMaintenance(maintenance, command.isAvailabilityRestored, cluster)
    default:
      return assertNever(command)
  }
}

/** Whether the maintenance is waiting for a check that the user may skip. */
export function isCheckSkippable(maintenance: Maintenance, cluster: Cluster): boolean {
  const node = findCurrentNode(maintenance, cluster)
  const { held } = maintenance
  if (node === null) return false
  if (held !== null) return held.accepts.length > 0
  const entry = cluster.nodeById.get(node.nodeId)
  if (node.step === 'emptying') return mayAwaitStarts(entry, cluster)
  // The reading may be older than the reboot.
  const isBack = node.steadySince !== null && entry !== undefined && isNodeUp(entry)
  return node.step === 'checks' || node.step === 'recovering' || (node.step === 'returning' && isBack)
}

/** The loss of the quorum is accepted only in a confirmation, with the name of the manager. */
export const needsTypedName = ({ held }: Maintenance): boolean => held?.accepts.includes('quorum') === true

function continueMaintenance(maintenance: Maintenance, cluster: Cluster): Maintenance | string {
  const node = findCurrentNode(maintenance, cluster)
  if (node === null) return 'Nothing left to do'
  const { held, work } = maintenance
  if (held?.by === 'command') return changeWorkProgress({ ...maintenance, held: null }, node, { attempt: null })
  if (held?.by === 'rejection') return dropOpenRejections({ ...maintenance, held: null })
  if (held?.by === 'availability')
    return changeMaintainedNode({ ...maintenance, held: null }, node.nodeId, { before: 'active' })
  if (held !== null) return { ...maintenance, held: null }
  switch (node.step) {
    case 'confirming':
      return work === undefined ? maintenance : { ...maintenance, work: { ...work, isConfirmed: true } }
    case 'in-hand':
      return changeMaintainedNode(maintenance, node.nodeId, { step: 'returning' })
    case 'spreading':
      return changeMaintainedNode(maintenance, node.nodeId, { step: 'over' })
    case 'returning':
    case 'testing':
    case 'working':
    case 'recovering':
    case 'checks':
    case 'waiting':
    case 'moving':
    case 'draining':
    case 'emptying':
    case 'activating':
    case 'over':
      return 'The maintenance continues automatically as soon as it can'
    default:
      return assertNever(node.step)
  }
}

function skipCheck(maintenance: Maintenance, cluster: Cluster): Maintenance | string {
  const node = findCurrentNode(maintenance, cluster)
  if (node === null || !isCheckSkippable(maintenance, cluster)) {
    return node?.step === 'returning' && maintenance.held === null
      ? `${node.name} is not back yet: wait for it, or skip it`
      : 'No check can be skipped now'
  }
  const { held } = maintenance
  const free = { ...maintenance, held: null }
  if (held?.by === 'rejection') return acceptOpenRejections(free)
  if (node.step === 'recovering') return changeMaintainedNode(free, node.nodeId, { step: 'confirming' })
  if (held?.by === 'command') return countAsSuccess(free, node)
  if (held?.by === 'access')
    return { ...free, nodes: free.nodes.map(other => ({ ...other, ...addSkippedChecks(other, held.accepts) })) }
  if (needsTypedName(maintenance)) return 'Confirm the loss of the quorum first'
  if (held !== null)
    return changeMaintainedNode(acceptRisks(free, held.risks ?? []), node.nodeId, addSkippedChecks(node, held.accepts))
  if (node.step === 'emptying')
    return changeMaintainedNode(maintenance, node.nodeId, addSkippedChecks(node, ['starts']))
  return changeMaintainedNode(
    maintenance,
    node.nodeId,
    node.step === 'returning' ? { step: 'activating' } : addSkippedChecks(node, ['updates', 'services']),
  )
}

function countAsSuccess(maintenance: Maintenance, node: MaintainedNode): Maintenance {
  return workProgressOf(node).stage === 'reboot'
    ? changeWorkProgress(maintenance, node, { stage: 'done', attempt: null })
    : changeWorkProgress(maintenance, node, { attempt: { kind: 'exited', exitCode: EXIT_OK } })
}

const addSkippedChecks = (
  { accepted }: MaintainedNode,
  checks: MaintainedNode['accepted'],
): Partial<MaintainedNode> => ({
  accepted: [...new Set([...accepted, ...checks])],
})

function skipNode(maintenance: Maintenance, nodeId: string, cluster: Cluster): Maintenance | string {
  const node = maintenance.nodes.find(candidate => candidate.nodeId === nodeId)
  if (node === undefined) return 'Select a node of the maintenance to skip it'
  const isRestored = RESTORED_STEPS.has(node.step) && cluster.nodeById.has(nodeId)
  if (node.step === 'over' || isRestored) return `${node.name} is already finished`
  // Before a node starts, two checks can hold the maintenance: the access, and whether the node is still in the swarm.
  const isHoldOver =
    node.step !== 'waiting' ||
    maintenance.held?.by === 'access' ||
    (maintenance.held?.by === 'check' && findCurrentNode(maintenance, cluster) === node)
  return changeMaintainedNode(
    isHoldOver ? { ...maintenance, held: null } : maintenance,
    nodeId,
    endEarly(node, cluster),
  )
}

const RESTORED_STEPS: ReadonlySet<MaintainedNode['step']> = new Set(['recovering', 'confirming'])

/** Nothing is restored on a removed node. As long as `before` is `null`, nothing was changed. */
const endEarly = (node: MaintainedNode, { nodeById }: Cluster): Partial<MaintainedNode> => ({
  step:
    node.before === null || node.step === 'spreading' || RESTORED_STEPS.has(node.step) || !nodeById.has(node.nodeId)
      ? 'over'
      : 'activating',
  outcome:
    node.step === 'spreading' || node.step === 'activating' || RESTORED_STEPS.has(node.step) ? node.outcome : 'skipped',
  renewing: null,
  steadySince: null,
})

function takeOver(maintenance: Maintenance, cluster: Cluster): Maintenance | string {
  const node = findCurrentNode(maintenance, cluster)
  const entry = cluster.nodeById.get(node?.nodeId ?? '')
  if (node === null || entry === undefined) return 'There is no node to take over'
  if (findForeignLock(entry.node, maintenance) === null) return `No one else has ${node.name} in maintenance`
  return changeMaintainedNode({ ...maintenance, held: null }, node.nodeId, addSkippedChecks(node, ['lock']))
}

function keepAvailability(maintenance: Maintenance, cluster: Cluster): Maintenance {
  const nodeId = findCurrentNode(maintenance, cluster)?.nodeId ?? ''
  const before = cluster.nodeById.get(nodeId)?.node.availability ?? null
  return changeMaintainedNode({ ...maintenance, held: null }, nodeId, { before })
}

/** To leave a node as it is, no availability counts as the maintenance's own. The step `activating` still removes the lock. */
function endMaintenance(maintenance: Maintenance, isAvailabilityRestored: boolean, cluster: Cluster): Maintenance {
  const nodes = maintenance.nodes.map(
    (node): MaintainedNode =>
      node.step === 'over'
        ? node
        : { ...node, ...endEarly(node, cluster), ...(!isAvailabilityRestored && { own: [] }) },
  )
  return { ...maintenance, nodes, held: null }
}
