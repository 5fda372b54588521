import { majorityOf } from '../../swarm/rules/quorum.ts'
import { startLeadershipTransfer, updateLeadership } from '../leadership.ts'
import { isMemberReachable } from '../raft.ts'
import { type Answer, granted, refusedBySwarm } from '../state/answer.ts'
import type { StoredNode } from '../state/objects.ts'
import { drawWithin } from '../state/random.ts'
import { transact } from '../state/store.ts'
import type { StoreChange, Swarm } from '../state/swarm.ts'
import { setLeaderTimer } from '../state/timers.ts'
import type { World } from '../state/world.ts'
import { scheduleCertificate, touchNode } from './certificates.ts'

const DEMOTION_RETRY_MS = 5_000

/** Time from the removal from the raft to the change of the role. */
const ROLE_CHANGE_MS = [150, 450] as const

/**
 * Changes the observed role of each node to the desired one. A promoted node gets its new role at once and then joins
 * the raft. A demoted node leaves the raft first, as soon as the quorum allows it, and then gets its new role. A
 * removed node also leaves the raft.
 *
 * Source: moby/swarmkit manager/role_manager.go
 */
export function manageRoles(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  for (const change of changes) {
    if (change.kind !== 'node') continue
    const { before, after } = change
    if (after === null) {
      if (before !== null) reconcileRole(world, swarm, before.id)
      continue
    }
    if (before?.spec.role !== after.spec.role) reconcileRole(world, swarm, after.id)
    // Each registration writes the status, even if the node was away too briefly to be marked as down.
    const hasRegistered = after.status.state === 'ready' && before?.status !== after.status
    if (hasRegistered || before?.role !== after.role) scheduleCertificate(world, swarm, after.id)
  }
}

/** Takes the next step towards the desired role. If the quorum does not allow it, tries again five seconds later. */
export function reconcileRole(world: World, swarm: Swarm, nodeId: string): void {
  const node = swarm.nodes[nodeId]
  const isMember = swarm.raft.members[nodeId] !== undefined
  if (node === undefined ? !isMember : node.role === node.spec.role) return
  if (node?.spec.role === 'manager') {
    transact(world, swarm, transaction => transaction.updateNode(nodeId, { role: 'manager' }))
    return
  }
  if (!isMember) {
    transact(world, swarm, transaction => transaction.updateNode(nodeId, { role: 'worker' }))
    return
  }
  if (!canRemoveMember(world, swarm, nodeId)) {
    setLeaderTimer(world, swarm, DEMOTION_RETRY_MS, { kind: 'role', nodeId })
    return
  }
  if (swarm.raft.leaderId === nodeId) {
    startLeadershipTransfer(world, swarm)
    return
  }
  delete swarm.raft.members[nodeId]
  touchNode(world, swarm, nodeId)
  updateLeadership(world, swarm)
  setLeaderTimer(world, swarm, drawWithin(world.random, ROLE_CHANGE_MS), { kind: 'role', nodeId })
}

/**
 * Returns why a manager cannot be demoted. The checks are in Swarm's order.
 *
 * Source: moby/swarmkit manager/controlapi/node.go
 */
export function checkDemotion(world: World, swarm: Swarm, node: StoredNode): Answer<null> {
  const { nodes, raft } = swarm
  const managers = Object.values(nodes).filter(other => other.role === 'manager')
  if (managers.length === 1 && managers[0]?.id === node.id) {
    return refusedBySwarm('FailedPrecondition', 'attempting to demote the last manager of the swarm')
  }
  if (raft.members[node.id] === undefined) {
    return refusedBySwarm('NotFound', "can't find manager in raft memberlist")
  }
  if (!canRemoveMember(world, swarm, node.id)) {
    const text = "can't remove member from the raft: this would result in a loss of quorum"
    return refusedBySwarm('FailedPrecondition', text)
  }
  return granted(null)
}

/**
 * Returns whether the other members would still have a quorum.
 *
 * Source: moby/swarmkit manager/state/raft/raft.go (CanRemoveMember)
 */
function canRemoveMember(world: World, swarm: Swarm, nodeId: string): boolean {
  const others = Object.keys(swarm.raft.members).filter(id => id !== nodeId)
  return others.filter(id => isMemberReachable(world, swarm, id)).length >= majorityOf(others.length)
}
