import { majorityOf } from '../../swarm/rules/quorum.ts'
import { endAllContainers, resumeAgent } from '../agent/agent.ts'
import { DEFAULT_ADDRESS_POOLS } from '../allocator/ipam.ts'
import { becomeLeader, updateLeadership } from '../leadership.ts'
import { canCommit, canReachMember, findLeader, isManagerRunning } from '../raft.ts'
import { type Machine, newManagerState } from '../state/machine.ts'
import type { Swarm } from '../state/swarm.ts'
import { setTimer } from '../state/timers.ts'
import { linkBetween, machineOfNode, swarmOf, type World } from '../state/world.ts'
import { raftAddress } from './addresses.ts'
import { hasNoMachines } from './leave.ts'

const RESTART_MS = 4_600

/** The longest time that an engine waits for its swarm components to stop. */
const MAX_STOP_MS = 15_000

/**
 * Implements `--force-new-cluster`: the manager continues with its copy of the store as the only member of a new raft.
 * Its containers are lost, and its API is unavailable during the restart. Returns the length of the restart in
 * milliseconds.
 *
 * The other machines move to the new swarm. They stay if they are running but unreachable, or if the other managers
 * still have a majority.
 *
 * Source: moby/moby daemon/cluster/swarm.go (Init), moby/swarmkit manager/state/raft/raft.go (ForceNewCluster)
 */
export function forkSwarm(world: World, machine: Machine): number {
  const old = swarmOf(world, machine)
  const { membership } = machine
  if (old === undefined || membership === null) throw new Error(`${machine.name} is in no swarm that it could fork`)
  const restartMs = RESTART_MS + longestStopMs(machine)
  const canOthersContinue = hasMajorityWithout(world, old, machine)
  const fork = copySwarm(world, membership.manager?.staleSwarm ?? old, machine)
  world.swarms[fork.key] = fork
  for (const other of Object.values(world.machines)) {
    if (other.membership?.swarm !== old.key || other === machine) continue
    const isUnreachable = other.power === 'on' && linkBetween(other, machine) !== 'open'
    if (!canOthersContinue && !isUnreachable) moveToFork(other, fork)
  }
  Object.assign(membership, { swarm: fork.key, state: 'pending', session: null, isAgentLost: false })
  const { term = 0, sentEventCount = 0 } = membership.manager ?? {}
  membership.manager = newManagerState({ term, sentEventCount })
  endAllContainers(world, machine, 'node-stopped')
  if (old.raft.leaderId === membership.nodeId) old.raft.leaderId = ''
  old.forkKey = fork.key
  if (hasNoMachines(world, old)) delete world.swarms[old.key]
  else updateLeadership(world, old)
  setTimer(world, restartMs, { kind: 'fork', machine: machine.name, nodeId: membership.nodeId })
  return restartMs
}

/** The manager has restarted as the only raft member, so it leads without an election. */
export function leadFork(world: World, machine: Machine): void {
  const { membership } = machine
  const swarm = swarmOf(world, machine)
  if (membership?.manager == null || swarm?.raft.leaderId !== '' || machine.power !== 'on') return
  becomeLeader(world, swarm, membership.nodeId)
  resumeAgent(world, machine)
}

/**
 * Moves machines to the swarm that `--force-new-cluster` has created from theirs, once they can reach its leader. They
 * stay if their old swarm still has a majority. Call this when a machine or a network link is back.
 */
export function joinReachableForks(world: World): void {
  for (const machine of Object.values(world.machines)) {
    const swarm = swarmOf(world, machine)
    const fork = world.swarms[swarm?.forkKey ?? '']
    const leader = fork && findLeader(world, fork)
    if (swarm === undefined || fork === undefined || leader === undefined || canCommit(world, swarm)) continue
    if (machine.power !== 'on' || linkBetween(machine, leader) !== 'open') continue
    moveToFork(machine, fork)
    if (hasNoMachines(world, swarm)) delete world.swarms[swarm.key]
    updateLeadership(world, fork)
  }
}

/** All containers stop at the same time, so the slowest one counts. */
export function longestStopMs({ containers, tasks }: Machine): number {
  const stopTimesMs = Object.values(containers).map(container => {
    const task = tasks[container.taskId]
    if (container.state !== 'running' || task === undefined) return 0
    const { stopMs } = task.behaviour
    return stopMs === 'ignores-signal' ? task.stopGraceMs : Math.min(stopMs[1], task.stopGraceMs)
  })
  return Math.min(MAX_STOP_MS, Math.max(0, ...stopTimesMs))
}

/** Former managers are no longer raft members. They stop after `EXPULSION_MS.noticed` (`certificates.ts`). */
function moveToFork({ membership }: Machine, fork: Swarm): void {
  if (membership === null) return
  Object.assign(membership, { swarm: fork.key, session: null })
  if (membership.manager !== null) membership.isExpelled = true
}

/** A manager that has restored its cluster from disk reports the default address pools. */
function copySwarm(world: World, { cluster, raft, ...rest }: Swarm, machine: Machine): Swarm {
  const nodeId = machine.membership?.nodeId ?? ''
  const pool = cluster.defaultAddressPool
  return {
    ...structuredClone(rest),
    key: `s${world.swarmSerial++}`,
    cluster: { ...cluster, defaultAddressPool: pool.length > 0 ? pool : DEFAULT_ADDRESS_POOLS },
    raft: { ...raft, members: { [nodeId]: { address: raftAddress(machine) } }, leaderId: '', unreachableNoticedAt: {} },
    pendingChanges: [],
  }
}

/** Returns whether the other managers reach each other and have a majority without this one. */
function hasMajorityWithout(world: World, swarm: Swarm, machine: Machine): boolean {
  const members = Object.keys(swarm.raft.members)
  const others = members.flatMap(id => machineOfNode(world, swarm, id) ?? []).filter(other => other !== machine)
  return others.filter(isManagerRunning).some(candidate => {
    const reachable = others.filter(other => canReachMember(world, swarm, candidate, other.membership?.nodeId ?? ''))
    return reachable.length >= majorityOf(members.length)
  })
}
