import { majorityOf } from '../swarm/rules/quorum.ts'
import { initialiseAllocator } from './allocator/allocator.ts'
import { updateSessions } from './dispatcher/dispatcher.ts'
import { markNodesUnknown } from './dispatcher/node-state.ts'
import { sendNewEvents } from './events/events.ts'
import { initialiseTasks } from './orchestrator/resume-tasks.ts'
import { initialiseReaper } from './orchestrator/task-reaper.ts'
import {
  canCommit,
  canReachMember,
  clearLeader,
  findLeader,
  isManagerRunning,
  resetElectionTimer,
  TICK_MS,
} from './raft.ts'
import { initialiseScheduler } from './scheduler/scheduler.ts'
import type { Machine, ManagerState } from './state/machine.ts'
import { newLeaderMemory } from './state/new-swarm.ts'
import { drawWithin } from './state/random.ts'
import type { Swarm, TaskIndex } from './state/swarm.ts'
import { setLeaderTimer, setTimer } from './state/timers.ts'
import { linkBetween, machineOfNode, swarmOf, type World } from './state/world.ts'

/** A leader checks at this interval whether a majority has answered since the last check. */
const CHECK_QUORUM_MS = 10 * TICK_MS
/** The time until a leader notices that a member is gone. Without a refused connection this takes a timeout. */
const NOTICED_MS = { refused: [50, 300], silent: [2_000, 2_600] } as const

/**
 * Updates everything that depends on the managers' connections: each manager's leader, the timers for elections and for
 * a leader without a majority, the agents' sessions, unsent events and pending calls.
 *
 * Must be called after every change that affects the managers' connections: a machine's power or network, the raft
 * members, or the leader. Nothing else is computed between two such changes, since heartbeats are not simulated.
 *
 * Source: moby/swarmkit manager/state/raft/raft.go (Run), etcd-io/raft raft.go (stepFollower, checkQuorumActive)
 */
export function updateLeadership(world: World, swarm: Swarm): void {
  stepDownIfOutdated(world, swarm)
  const leader = findLeader(world, swarm)
  for (const nodeId of Object.keys(swarm.raft.members)) {
    const machine = machineOfNode(world, swarm, nodeId)
    const manager = machine?.membership?.manager
    if (machine === undefined || manager == null) continue
    if (machine === leader) updateLeader(world, swarm, machine, manager)
    else if (leader !== undefined && canReachMember(world, swarm, leader, nodeId)) followLeader(swarm, manager)
    else startElectionTimer(world, swarm, machine, manager)
  }
  updateUnreachableMembers(world, swarm, leader)
  updateSessions(world, swarm)
  sendNewEvents(world, swarm)
  if (Object.keys(world.pendingCalls).length > 0) setTimer(world, 0, { kind: 'retry-calls' })
}

/** A leader steps down after too long without a majority. Its pending writes are refused. */
export function stepDown(world: World, machine: Machine): void {
  const { nodeId, manager } = machine.membership ?? {}
  const swarm = swarmOf(world, machine)
  if (swarm === undefined || manager == null || manager.stepDownDue !== world.now) return
  if (swarm.raft.leaderId === nodeId) swarm.raft.leaderId = ''
  manager.lastLogIndex ??= swarm.commitIndex
  clearLeader(world, manager)
  resetElectionTimer(world, machine, manager, world.now)
  updateLeadership(world, swarm)
}

/**
 * Swarm uses raft without PreVote. A member that was cut off therefore campaigned again and again, so its term is
 * higher, and the leader steps down as soon as they are connected again.
 */
function stepDownIfOutdated(world: World, swarm: Swarm): void {
  const leader = findLeader(world, swarm)
  const manager = leader?.membership?.manager
  if (leader === undefined || manager == null) return
  for (const nodeId of Object.keys(swarm.raft.members)) {
    const term = machineOfNode(world, swarm, nodeId)?.membership?.manager?.term ?? 0
    if (term <= swarm.raft.term || !canReachMember(world, swarm, leader, nodeId)) continue
    manager.term = Math.max(manager.term, term)
    swarm.raft.leaderId = ''
  }
  if (swarm.raft.leaderId !== '') return
  clearLeader(world, manager)
  resetElectionTimer(world, leader, manager, world.now)
}

function updateLeader(world: World, swarm: Swarm, machine: Machine, manager: ManagerState): void {
  const { stepDownDue } = manager
  followLeader(swarm, manager)
  if (canCommit(world, swarm)) {
    for (const event of swarm.leaderMemory.heldTimers.splice(0)) setLeaderTimer(world, swarm, 0, event)
    return
  }
  manager.lastLogIndex = swarm.commitIndex
  manager.stepDownDue = stepDownDue
  if (stepDownDue !== null) return
  const checks = Math.floor((world.now - swarm.raft.leaderSince) / CHECK_QUORUM_MS)
  manager.stepDownDue = swarm.raft.leaderSince + (checks + 2) * CHECK_QUORUM_MS
  setTimer(world, manager.stepDownDue - world.now, { kind: 'step-down', machine: machine.name })
}

function followLeader(swarm: Swarm, manager: ManagerState): void {
  manager.leaderId = swarm.raft.leaderId
  manager.leaderlessSince = null
  manager.term = swarm.raft.term
  manager.lastLogIndex = null
  manager.electionDue = null
  manager.stepDownDue = null
  manager.staleSwarm = null
}

/**
 * The manager has no contact with a leader. A leader without a majority does not campaign until it has stepped down.
 */
function startElectionTimer(world: World, swarm: Swarm, machine: Machine, manager: ManagerState): void {
  manager.lastLogIndex ??= swarm.commitIndex
  if (!isManagerRunning(machine) || manager.electionDue !== null || manager.stepDownDue !== null) return
  const sinceHeartbeat = Math.max(0, world.now - swarm.raft.leaderSince) % TICK_MS
  resetElectionTimer(world, machine, manager, world.now - sinceHeartbeat)
}

/**
 * Updates the leader's table of unreachable members, which the API's `Reachability` is read from. A member is reachable
 * if any manager answers at its address: a manager drops messages for other members without an error.
 *
 * Source: moby/swarmkit manager/state/raft/raft.go (GetMemberlist, ProcessRaftMessage)
 */
function updateUnreachableMembers(world: World, swarm: Swarm, leader: Machine | undefined): void {
  const { raft } = swarm
  if (leader === undefined) return
  const members = Object.entries(raft.members)
  const answering = members.flatMap(([id, { address }]) => (canReachMember(world, swarm, leader, id) ? address : []))
  for (const [nodeId, { address }] of members) {
    if (answering.includes(address)) delete raft.unreachableNoticedAt[nodeId]
    else raft.unreachableNoticedAt[nodeId] ??= world.now + drawWithin(world.random, NOTICED_MS[linkTo(nodeId)])
  }

  function linkTo(nodeId: string): keyof typeof NOTICED_MS {
    const peer = machineOfNode(world, swarm, nodeId)
    const isSilent = leader !== undefined && peer !== undefined && linkBetween(leader, peer) === 'silent'
    return isSilent ? 'silent' : 'refused'
  }
}

/**
 * Runs when a manager's election timeout ends. The manager needs the votes of a majority of all members. Votes take no
 * time.
 *
 * Source: etcd-io/raft raft.go (campaign, Step), moby/swarmkit manager/state/raft/raft.go
 */
export function campaign(world: World, machine: Machine): void {
  const manager = machine.membership?.manager
  const swarm = swarmOf(world, machine)
  if (manager == null || swarm === undefined || manager.electionDue !== world.now || !isManagerRunning(machine)) return
  manager.term++
  clearLeader(world, manager)
  resetElectionTimer(world, machine, manager, world.now)
  const nodeId = machine.membership?.nodeId ?? ''
  const members = Object.keys(swarm.raft.members)
  if (!members.includes(nodeId)) return
  const votes = members.filter(id => id === nodeId || grantsVote(world, swarm, machine, manager, id))
  if (votes.length >= majorityOf(members.length)) becomeLeader(world, swarm, nodeId)
}

/**
 * A member rejects the vote if it follows a leader, leads itself or campaigns at the same instant. Otherwise it votes
 * for the first candidate of a term, if the candidate's log is not shorter than its own.
 */
function grantsVote(world: World, swarm: Swarm, from: Machine, candidate: ManagerState, nodeId: string): boolean {
  const voter = machineOfNode(world, swarm, nodeId)
  const manager = voter?.membership?.manager
  if (voter === undefined || manager == null || !canReachMember(world, swarm, from, nodeId)) return false
  if (manager.electionDue === null || manager.electionDue === world.now || manager.term >= candidate.term) return false
  manager.term = candidate.term
  clearLeader(world, manager)
  resetElectionTimer(world, voter, manager, world.now)
  return lastLogIndexOf(swarm, candidate) >= lastLogIndexOf(swarm, manager)
}

function lastLogIndexOf(swarm: Swarm, manager: ManagerState): number {
  return manager.lastLogIndex ?? swarm.commitIndex
}

const TRANSFER_MS = 40

/** A leader transfers its leadership before it is demoted. */
export function startLeadershipTransfer(world: World, swarm: Swarm): void {
  setLeaderTimer(world, swarm, TRANSFER_MS, { kind: 'transfer' })
}

/**
 * Makes the oldest member that the leader reaches the new leader. Without such a member nothing changes.
 *
 * Source: moby/swarmkit manager/state/raft/raft.go (TransferLeadership)
 */
export function finishLeadershipTransfer(world: World, swarm: Swarm): void {
  const leader = findLeader(world, swarm)
  if (leader === undefined) return
  const candidates = Object.keys(swarm.raft.members).filter(id => id !== swarm.raft.leaderId)
  const candidate = candidates.find(id => canReachMember(world, swarm, leader, id))
  if (candidate !== undefined) becomeLeader(world, swarm, candidate)
}

/**
 * Makes a manager the leader of a new term. The memory of the old leader is lost, and the controllers rebuild theirs
 * from the store. All nodes are `unknown` until their agents have registered, except for nodes that are down.
 *
 * Must not be called while controllers process changes.
 *
 * Source: moby/swarmkit manager/manager.go (becomeLeader)
 */
export function becomeLeader(world: World, swarm: Swarm, nodeId: string): void {
  const { raft } = swarm
  copyStoreForOldLeader(world, swarm)
  const term = machineOfNode(world, swarm, nodeId)?.membership?.manager?.term ?? 0
  raft.term = Math.max(raft.term + 1, term)
  raft.leaderId = nodeId
  raft.leaderSince = world.now
  swarm.leaderMemory = newLeaderMemory()
  markNodesUnknown(world, swarm)
  initialiseControllers(world, swarm)
  initialiseRoles(world, swarm)
  updateLeadership(world, swarm)
  // The new leader knows from its campaign which members are unreachable.
  for (const id of Object.keys(raft.unreachableNoticedAt)) raft.unreachableNoticedAt[id] = world.now
}

/**
 * An old leader that is cut off answers from a copy of the store until it steps down. Objects in the store are replaced
 * and never changed, so it is enough to copy the tables.
 */
function copyStoreForOldLeader(world: World, swarm: Swarm): void {
  const { raft } = swarm
  const manager = machineOfNode(world, swarm, raft.leaderId)?.membership?.manager
  if (manager?.leaderId !== raft.leaderId || manager.stepDownDue === null) return
  manager.staleSwarm = {
    ...swarm,
    nodes: { ...swarm.nodes },
    services: { ...swarm.services },
    tasks: { ...swarm.tasks },
    networks: { ...swarm.networks },
    secrets: { ...swarm.secrets },
    configs: { ...swarm.configs },
    volumes: { ...swarm.volumes },
    tasksByService: copyIndex(swarm.tasksByService),
    tasksByNode: copyIndex(swarm.tasksByNode),
    tasksBySlot: copyIndex(swarm.tasksBySlot),
    runningTaskCounts: { ...swarm.runningTaskCounts },
    raft: { ...raft, members: { ...raft.members }, unreachableNoticedAt: { ...raft.unreachableNoticedAt } },
    leaderMemory: newLeaderMemory(),
    pendingChanges: [],
    recentEvents: [],
  }
}

function copyIndex(index: TaskIndex): TaskIndex {
  return Object.fromEntries(Object.entries(index).map(([key, ids]) => [key, [...ids]]))
}

/**
 * Rebuilds the memory of a new leader's controllers from the store. `swarm.leaderMemory` must be new.
 *
 * Source: moby/swarmkit manager/manager.go (becomeLeader)
 */
export function initialiseControllers(world: World, swarm: Swarm): void {
  initialiseScheduler(world, swarm)
  initialiseReaper(world, swarm)
  initialiseTasks(world, swarm)
  initialiseAllocator(world, swarm)
}

const FIRST_ROLE_CHECK_MS = 100

/** Checks all nodes whose role differs from the desired one, and all raft members whose node was removed. */
export function initialiseRoles(world: World, swarm: Swarm): void {
  const removed = Object.keys(swarm.raft.members).filter(nodeId => swarm.nodes[nodeId] === undefined)
  const outdated = Object.values(swarm.nodes).filter(node => node.role !== node.spec.role)
  for (const nodeId of [...removed, ...outdated.map(node => node.id)])
    setLeaderTimer(world, swarm, FIRST_ROLE_CHECK_MS, { kind: 'role', nodeId })
}
