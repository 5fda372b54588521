import { majorityOf } from '../swarm/rules/quorum.ts'
import type { Machine, ManagerState } from './state/machine.ts'
import { drawWithin } from './state/random.ts'
import type { Swarm } from './state/swarm.ts'
import { setTimer } from './state/timers.ts'
import { linkBetween, machineOfNode, swarmOf, type World } from './state/world.ts'

/** Checks that there is a leader that reaches a majority of the members, including itself. */
export function canCommit(world: World, swarm: Swarm): boolean {
  const leader = findLeader(world, swarm)
  if (leader === undefined) return false
  const members = Object.keys(swarm.raft.members)
  let missingVotes = majorityOf(members.length)
  for (const id of members) {
    if (id === swarm.raft.leaderId || canReachMember(world, swarm, leader, id)) missingVotes--
    if (missingVotes === 0) return true
  }
  return false
}

/** Returns the leader's machine, or `undefined` if its manager is not running. */
export function findLeader(world: World, swarm: Swarm): Machine | undefined {
  const machine = machineOfNode(world, swarm, swarm.raft.leaderId)
  return machine !== undefined && isManagerRunning(machine) ? machine : undefined
}

/** Checks whether raft messages arrive, in both directions. */
export function canReachMember(world: World, swarm: Swarm, from: Machine, nodeId: string): boolean {
  const to = machineOfNode(world, swarm, nodeId)
  return to !== undefined && canReachManager(from, to)
}

export function canReachManager(from: Machine, to: Machine): boolean {
  if (!isManagerRunning(to) || linkBetween(from, to) !== 'open') return false
  return from === to || (isConnected(from) && isConnected(to))
}

export function isManagerRunning({ power, membership }: Machine): boolean {
  return power === 'on' && membership?.manager != null && membership.state !== 'locked' && !membership.isManagerLost
}

/** After a long partition the managers reconnect only at their next retry, not when the network is back. */
function isConnected({ membership }: Machine): boolean {
  return membership?.manager?.reconnectsAt === null
}

/** A manager that has had no leader for longer than this refuses calls at once. */
const LEADERLESS_MS = 10_000

type Contact =
  /** `swarm` is the store that the leader answers from, and `leaderId` its node ID. `canWrite`: it has a majority. */
  | { readonly kind: 'leader'; readonly swarm: Swarm; readonly leaderId: string; readonly canWrite: boolean }
  /** There is no leader, or it refuses connections. A retry may succeed. */
  | { readonly kind: 'none' }
  /** There has been no leader for longer than `LEADERLESS_MS`. */
  | { readonly kind: 'given-up' }
  /** The leader does not reply, and connections to it time out. */
  | { readonly kind: 'silent' }

/**
 * Connects a manager to the leader that it follows, which may be outdated.
 *
 * Source: moby/swarmkit manager/state/raft/raft.go (LeaderConn), protobuf/plugin/raftproxy/raftproxy.go
 */
export function reachLeader(world: World, machine: Machine): Contact {
  const swarm = swarmOf(world, machine)
  const { nodeId, manager } = machine.membership ?? {}
  if (swarm === undefined || nodeId === undefined || manager == null) return { kind: 'none' }
  if (manager.leaderId === '') {
    const since = manager.leaderlessSince ?? world.now
    return world.now - since > LEADERLESS_MS ? { kind: 'given-up' } : { kind: 'none' }
  }
  if (manager.leaderId === nodeId) return connectToLeader(world, swarm, machine, nodeId)

  const leader = machineOfNode(world, swarm, manager.leaderId)
  if (leader === undefined) return { kind: 'none' }
  const link = linkBetween(machine, leader)
  if (link === 'silent') return { kind: 'silent' }
  if (link === 'refused' || !isManagerRunning(leader)) return { kind: 'none' }
  return connectToLeader(world, swarm, leader, manager.leaderId)
}

function connectToLeader(world: World, swarm: Swarm, leader: Machine, nodeId: string): Contact {
  const manager = leader.membership?.manager
  if (manager?.leaderId !== nodeId) return { kind: 'none' }
  if (manager.staleSwarm !== null)
    return { kind: 'leader', swarm: manager.staleSwarm, leaderId: nodeId, canWrite: false }
  return { kind: 'leader', swarm, leaderId: nodeId, canWrite: canCommit(world, swarm) }
}

export const TICK_MS = 1_000
const ELECTION_TICKS = [10, 19] as const

/**
 * Draws a new random election timeout, which begins at `since`, the time of the last heartbeat. Heartbeats are not
 * simulated: the timer runs only while the manager has no leader.
 *
 * Source: etcd-io/raft raft.go (tickElection, reset)
 */
export function resetElectionTimer(world: World, machine: Machine, manager: ManagerState, since: number): void {
  manager.electionDue = since + TICK_MS * drawWithin(world.random, ELECTION_TICKS)
  setTimer(world, manager.electionDue - world.now, { kind: 'election', machine: machine.name })
}

export function clearLeader(world: World, manager: ManagerState): void {
  manager.leaderId = ''
  manager.leaderlessSince ??= world.now
  manager.stepDownDue = null
  manager.staleSwarm = null
}

/** The API's `Reachability` of a member. It lags behind, since the leader notices a failure only after a while. */
export function isMemberReachable(world: World, { raft }: Swarm, nodeId: string): boolean {
  const from = raft.unreachableNoticedAt[nodeId]
  return raft.members[nodeId] !== undefined && (from === undefined || from > world.now)
}
