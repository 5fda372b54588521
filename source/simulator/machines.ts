import { assertNever } from '../basics/assert-never.ts'
import { getField } from '../basics/objects.ts'
import type { MachineAction } from '../swarm/api/simulation.ts'
import { ALL_MACHINES, LEADER_MACHINE } from '../swarm/api/simulation.ts'
import { endAllContainers, finishBoot, resumeAgent } from './agent/agent.ts'
import { endExec, receiveInput } from './agent/exec.ts'
import { crashContainer } from './agent/stop-container.ts'
import { updateLeadership } from './leadership.ts'
import { updateAllLoads } from './load.ts'
import { joinReachableForks } from './membership/force-new-cluster.ts'
import { findLeader, resetElectionTimer } from './raft.ts'
import { type Answer, granted, refused } from './state/answer.ts'
import { type Machine, type ManagerState, newManagerState } from './state/machine.ts'
import { isUnlockKey } from './state/new-swarm.ts'
import { drawWithin } from './state/random.ts'
import type { Swarm } from './state/swarm.ts'
import { setTimer } from './state/timers.ts'
import { swarmOf, type World } from './state/world.ts'

/** An event that no call of the Engine API can cause. */
export type InjectedFault =
  | { readonly kind: 'machine'; readonly machine: string; readonly action: MachineAction }
  | { readonly kind: 'kill-container'; readonly taskId: string; readonly exitCode: number }
  /** The client of an upgraded connection has sent this text. `null`: its input has ended. */
  | { readonly kind: 'input'; readonly stream: string; readonly text: string | null }
  /** The client of this stream or pending call has disconnected. */
  | { readonly kind: 'hang-up'; readonly stream: string }

/** Applies a fault. Returns null, or one sentence that explains why the fault is impossible. */
export function injectFault(world: World, fault: InjectedFault): string | null {
  switch (fault.kind) {
    case 'machine':
      return changeMachine(world, fault.machine, fault.action)
    case 'kill-container': {
      const machine = Object.values(world.machines).find(({ tasks }) => tasks[fault.taskId] !== undefined)
      if (machine === undefined) return `No machine has a container of task ${fault.taskId}`
      const hasCrashed = crashContainer(world, machine, fault.taskId, fault.exitCode)
      return hasCrashed ? null : `The container of task ${fault.taskId} is not running`
    }
    case 'input':
      receiveInput(world, fault.stream, fault.text)
      return null
    case 'hang-up':
      disconnectClient(world, fault.stream)
      return null
    default:
      return assertNever(fault)
  }
}

/** The machines that a name stands for. In the copy of a real swarm, a machine may itself be called `leader`. */
export function resolveMachines(world: World, name: string): readonly string[] {
  if (Object.hasOwn(world.machines, name)) return [name]
  if (name === ALL_MACHINES) return Object.keys(world.machines)
  return name === LEADER_MACHINE
    ? Object.values(world.swarms).flatMap(swarm => findLeader(world, swarm)?.name ?? [])
    : []
}

function changeMachine(world: World, name: string, action: MachineAction): string | null {
  const machine = getField(world.machines, name)
  if (machine === undefined) return `Unknown machine ${name}: use one of ${Object.keys(world.machines).join(', ')}`
  const problem = explainInvalidAction(machine, action)
  if (problem === null) applyAction(world, machine, action)
  return problem
}

function explainInvalidAction(machine: Machine, action: MachineAction): string | null {
  const { name, power, isNetworkCut } = machine
  switch (action) {
    case 'kill':
    case 'poweroff':
    case 'stop':
      return power === 'off' ? `${name} is already off` : null
    case 'start':
      if (power === 'off') return null
      return power === 'on' ? `${name} is already on` : `${name} is already starting`
    case 'cut':
      return isNetworkCut ? `${name} is already cut off` : null
    case 'heal':
      return isNetworkCut ? null : `${name} is not cut off`
    default:
      return assertNever(action)
  }
}

function applyAction(world: World, machine: Machine, action: MachineAction): void {
  switch (action) {
    case 'kill':
    case 'poweroff':
    case 'stop':
      machine.isUnresponsive = action === 'poweroff'
      switchOff(world, machine, action === 'stop' ? 'stopped' : 'killed')
      break
    case 'start':
      startMachine(world, machine)
      break
    case 'cut':
      machine.isNetworkCut = true
      break
    case 'heal':
      restoreLink(world, machine)
      break
    default:
      assertNever(action)
  }
  updateAllLoads(world)
  joinReachableForks(world)
  const swarm = swarmOf(world, machine)
  if (swarm !== undefined) updateLeadership(world, swarm)
}

/** Clears everything that is not on disk. A leader does not announce its end, not even in an orderly shutdown. */
function switchOff(world: World, machine: Machine, how: 'killed' | 'stopped'): void {
  endAllContainers(world, machine, how)
  machine.power = 'off'
  machine.bootsUntil = null
  machine.events = []
  delete machine.bridge
  closeStreamsOfMachine(world, machine)
  machine.membership ??= machine.unusedMembership ?? null
  delete machine.unusedMembership
  const swarm = swarmOf(world, machine)
  const { membership } = machine
  if (swarm === undefined || membership === null) return
  membership.session = null
  if (membership.manager !== null) resetManager(membership.manager, swarm.commitIndex)
  if (swarm.raft.leaderId === membership.nodeId) swarm.raft.leaderId = ''
}

function resetManager(manager: ManagerState, index: number): void {
  manager.lastLogIndex ??= index
  manager.leaderId = ''
  manager.electionDue = null
  manager.stepDownDue = null
  manager.reconnectsAt = null
  manager.staleSwarm = null
}

/**
 * Time from the end of a cut until managers are connected again. A connection that the cut has broken takes longer,
 * since it is retried at growing intervals.
 */
const RECONNECT_MS = { unbroken: [100, 1_000], broken: [20_000, 40_000] } as const

function restoreLink(world: World, machine: Machine): void {
  machine.isNetworkCut = false
  const manager = machine.membership?.manager
  if (manager == null || machine.power !== 'on') return
  const isBroken = manager.leaderId === '' || manager.staleSwarm !== null
  const ms = drawWithin(world.random, RECONNECT_MS[isBroken ? 'broken' : 'unbroken'])
  manager.reconnectsAt = world.now + ms
  setTimer(world, ms, { kind: 'reconnect', machine: machine.name })
}

/** Connects a manager to the other managers again. Ignores the timer of an earlier cut. */
export function reconnectManager(world: World, machine: Machine): void {
  const manager = machine.membership?.manager
  const swarm = swarmOf(world, machine)
  if (swarm === undefined || manager == null || manager.reconnectsAt !== world.now) return
  manager.reconnectsAt = null
  updateLeadership(world, swarm)
}

/** A manager takes longer because it reads its raft log. */
const DAEMON_START_MS = { manager: [4_000, 6_500], worker: [1_000, 2_000] } as const
/** The daemon waits up to 20 s for its swarm node. This part remains after the daemon's start. */
const SWARM_START_MS = 15_000

/**
 * Switches a machine on. Its engine accepts calls immediately and answers them when the boot is over.
 *
 * Source: moby/moby daemon/command/daemon.go (start), daemon/cluster/cluster.go (Start, swarmConnectTimeout)
 */
function startMachine(world: World, machine: Machine): void {
  machine.power = 'booting'
  machine.isUnresponsive = false
  const isManager = machine.membership?.manager != null
  setBootTimer(world, machine, drawWithin(world.random, DAEMON_START_MS[isManager ? 'manager' : 'worker']))
}

/** Runs twice in a boot: when the daemon has started, and when the daemon stops waiting for its swarm node. */
export function continueBoot(world: World, machine: Machine): void {
  if (machine.bootsUntil !== world.now) return
  const hasWaited = machine.power === 'on'
  machine.power = 'on'
  joinReachableForks(world)
  const swarm = swarmOf(world, machine)
  if (hasWaited || swarm === undefined || lockManager(swarm, machine)) finishBoot(world, machine)
  else {
    setBootTimer(world, machine, SWARM_START_MS)
    startSwarmNode(world, swarm, machine)
  }
}

/** Starts the engine's swarm node. The agent continues its tasks, and a manager continues with its raft log. */
function startSwarmNode(world: World, swarm: Swarm, machine: Machine): void {
  const { membership } = machine
  if (membership === null) return
  membership.state = 'pending'
  membership.session = null
  membership.isAgentLost = false
  delete membership.isManagerLost
  if (membership.manager !== null) membership.manager = restartManager(world, swarm, machine, membership.manager)
  resumeAgent(world, machine)
  updateLeadership(world, swarm)
}

/**
 * Keeps only what the manager has on disk. The only member of a raft campaigns immediately, others wait for a leader.
 */
function restartManager(world: World, swarm: Swarm, machine: Machine, before: ManagerState): ManagerState {
  const { isReady, term, lastLogIndex, sentEventCount } = before
  const manager = newManagerState({ isReady, term, lastLogIndex, sentEventCount, leaderlessSince: world.now })
  if (Object.keys(swarm.raft.members).length > 1) resetElectionTimer(world, machine, manager, world.now)
  else {
    manager.electionDue = world.now
    setTimer(world, 0, { kind: 'election', machine: machine.name })
  }
  return manager
}

/**
 * Locks the manager of a swarm that uses autolock. It cannot read its raft log until a user has unlocked it. Returns
 * false for other machines.
 */
function lockManager(swarm: Swarm, { membership }: Machine): boolean {
  if (membership?.manager == null || swarm.cluster.unlockKey === '') return false
  membership.state = 'locked'
  return true
}

function setBootTimer(world: World, machine: Machine, ms: number): void {
  machine.bootsUntil = world.now + ms
  setTimer(world, ms, { kind: 'boot', machine: machine.name })
}

/**
 * Unlocks a manager. The caller has checked that the manager is locked.
 *
 * Source: moby/moby daemon/cluster/swarm.go (UnlockSwarm)
 */
export function unlockSwarm(world: World, machine: Machine, key: string): Answer<null> {
  const swarm = swarmOf(world, machine)
  if (!isUnlockKey(key)) return refused(400, 'invalid key string')
  if (swarm === undefined || machine.membership === null || key !== swarm.cluster.unlockKey) {
    return refused(401, 'swarm could not be unlocked: invalid key provided')
  }
  startSwarmNode(world, swarm, machine)
  return granted(null)
}

/**
 * Closes the stream or pending call of a client that has disconnected. If a stream answers a call that was pending, its
 * client uses the ID of the call.
 */
function disconnectClient(world: World, id: string): void {
  closeStream(world, id)
  const exec = world.execs?.[id]
  if (exec !== undefined) endExec(world, exec, 129)
  for (const [stream, call] of Object.entries(world.callIdByStream)) if (call === id) closeStream(world, stream)
}

function closeStreamsOfMachine(world: World, { name }: Machine): void {
  for (const { id, request } of Object.values(world.pendingCalls)) if (request.machine === name) closeStream(world, id)
  for (const { id, machine } of Object.values(world.eventStreams)) if (machine === name) closeStream(world, id)
  for (const { id, machine } of Object.values(world.logStreams)) if (machine === name) closeStream(world, id)
}

function closeStream(world: World, id: string): void {
  delete world.pendingCalls[id]
  delete world.eventStreams[id]
  delete world.logStreams[id]
  delete world.callIdByStream[id]
}
