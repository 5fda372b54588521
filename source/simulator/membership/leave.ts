import { resetAgent } from '../agent/agent.ts'
import { updateLeadership } from '../leadership.ts'
import { canCommit, canReachMember, findLeader, isMemberReachable } from '../raft.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import type { Machine } from '../state/machine.ts'
import type { Swarm } from '../state/swarm.ts'
import { swarmOf, type World } from '../state/world.ts'

const WARNING = 'You are attempting to leave the swarm on a node that is participating as a manager. '

const RECOVERY_HINT =
  'The only way to restore a swarm that has lost consensus is to reinitialize it with `--force-new-cluster`. Use `--force` to suppress this message.'

/**
 * Removes a machine and its containers from its swarm, or returns why it should stay.
 *
 * The managers are not informed. The node and its raft membership therefore remain until a user removes them. A swarm
 * without machines is deleted.
 *
 * Source: moby/moby daemon/cluster/swarm.go (Leave), daemon/cluster/utils.go
 */
export function leaveSwarm(world: World, machine: Machine, isForced: boolean): Answer<null> {
  const { membership } = machine
  if (machine.pendingJoin !== undefined) {
    delete machine.pendingJoin
    return granted(null)
  }
  const swarm = swarmOf(world, machine)
  if (membership === null || swarm === undefined) return refused(503, 'This node is not part of a swarm')
  const objection = isForced ? null : findObjection(world, swarm, machine)
  if (objection !== null) return refused(503, objection)

  resetAgent(world, machine)
  stopSwarmNode(world, swarm, machine)
  return granted(null)
}

/**
 * A forced new cluster restarts the swarm node without the unlock key, which fails under autolock. The engine then
 * reports no swarm, but its files and its containers stay.
 *
 * Source: moby/moby daemon/cluster/swarm.go (Init)
 */
export function failLockedRestart(world: World, swarm: Swarm, machine: Machine): void {
  const { membership } = machine
  if (membership?.manager == null) return
  membership.manager.lastLogIndex ??= swarm.commitIndex
  machine.unusedMembership = membership
  stopSwarmNode(world, swarm, machine)
}

/** An init or a join that fails empties the swarm's folder. Source: moby/moby daemon/cluster/utils.go (clearPersistentState) */
export function deleteUnusedMembership(world: World, machine: Machine): void {
  const swarm = world.swarms[machine.unusedMembership?.swarm ?? '']
  delete machine.unusedMembership
  resetAgent(world, machine)
  if (swarm !== undefined && hasNoMachines(world, swarm)) delete world.swarms[swarm.key]
}

function stopSwarmNode(world: World, swarm: Swarm, machine: Machine): void {
  if (swarm.raft.leaderId === machine.membership?.nodeId) swarm.raft.leaderId = ''
  machine.membership = null
  if (hasNoMachines(world, swarm)) delete world.swarms[swarm.key]
  else updateLeadership(world, swarm)
}

/** Machines that are off still belong to their swarm. */
export function hasNoMachines(world: World, swarm: Swarm): boolean {
  return !Object.values(world.machines).some(
    ({ membership, unusedMembership }) => (membership ?? unusedMembership)?.swarm === swarm.key,
  )
}

function findObjection(world: World, swarm: Swarm, { membership }: Machine): string | null {
  if (membership?.state === 'locked') {
    return 'Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this message.'
  }
  if (membership?.manager == null) return null
  if (!membership.manager.isReady) return `${WARNING}Doing so may lose the consensus of your cluster. ${RECOVERY_HINT}`
  const leader = findLeader(world, swarm)
  const isConnected = leader !== undefined && canReachMember(world, swarm, leader, membership.nodeId)
  return `${WARNING}${isConnected && canCommit(world, swarm) ? describeQuorumLoss(world, swarm) : RECOVERY_HINT}`
}

function describeQuorumLoss(world: World, swarm: Swarm): string {
  const members = Object.keys(swarm.raft.members)
  const reachable = members.filter(id => isMemberReachable(world, swarm, id)).length
  const unreachable = members.length - reachable
  if (reachable - 2 > unreachable) return RECOVERY_HINT
  if (reachable === 1 && unreachable === 0) {
    return 'Removing the last manager erases all current state of the swarm. Use `--force` to ignore this message. '
  }
  const loss = `Removing this node leaves ${reachable - 1} managers out of ${members.length}.`
  return `${loss} Without a Raft quorum your swarm will be inaccessible. ${RECOVERY_HINT}`
}
