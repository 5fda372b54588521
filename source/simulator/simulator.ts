import { assertNever } from '../basics/assert-never.ts'
import { applyNodeAttachments } from './agent/agent.ts'
import { onPlainExitDue } from './agent/plain-containers.ts'
import { finishStep } from './agent/task-steps.ts'
import { runAllocator } from './allocator/allocator.ts'
import { queueAssignments, registerNode, sendAssignments, storeReports } from './dispatcher/dispatcher.ts'
import { markNodeDown, markTasksOrphaned } from './dispatcher/node-state.ts'
import { handleRequest, onCallDeadline, retryPendingCalls, takeDeliveries } from './engine-api/calls.ts'
import { endEventStreamWhenDue } from './engine-api/events.ts'
import { retryJoin } from './engine-api/join.ts'
import { publishEvents } from './events/events.ts'
import { campaign, finishLeadershipTransfer, stepDown } from './leadership.ts'
import { updateLoads } from './load.ts'
import { onLogTimer } from './logs/follow.ts'
import { continueBoot, type InjectedFault, injectFault, reconnectManager } from './machines.ts'
import { joinRaft, markManagerReady, onCertificateRenewalDue, receiveCertificate } from './membership/certificates.ts'
import { leadFork } from './membership/force-new-cluster.ts'
import { manageRoles, reconcileRole } from './membership/roles.ts'
import { enforceConstraints } from './orchestrator/constraint-enforcer.ts'
import { orchestrateGlobalServices } from './orchestrator/global.ts'
import { orchestrateJobs } from './orchestrator/jobs.ts'
import { orchestrateReplicatedServices } from './orchestrator/replicated.ts'
import { onRestartDelayOver, onStopTimeout, releaseDelayedStarts } from './orchestrator/restart.ts'
import { markTasksOfDeletedServices, notifyReaper, onReaperBatchDue } from './orchestrator/task-reaper.ts'
import { advanceUpdates, finishUpdate, onUpdateDelayOver } from './orchestrator/update.ts'
import { canCommit } from './raft.ts'
import { playStep } from './scenarios/play.ts'
import { notifyScheduler, scheduleTasks } from './scheduler/scheduler.ts'
import type { Reply, Request } from './state/call.ts'
import type { StoreChange, Swarm } from './state/swarm.ts'
import {
  type LeaderTimerEvent,
  type MachineTimerEvent,
  type MembershipTimerEvent,
  type TimerEvent,
  takeDueTimer,
} from './state/timers.ts'
import type { Delivery, World } from './state/world.ts'

/**
 * A simulated world and three synchronous operations. The world contains its own time and random state, so the same
 * world and the same calls give the same bytes.
 */
export type Simulator = {
  /** The current state, to read or to save. The operations change it in place. */
  readonly world: World
  /** Sends a request to a machine's engine. `advance` returns later data of a stream, with the stream's ID. */
  readonly handle: (request: Request) => Reply
  /**
   * Moves the time forward to `until`, in whole milliseconds since the world's epoch. Returns the new data for open
   * streams and pending calls.
   */
  readonly advance: (until: number) => readonly Delivery[]
  /** Applies a fault. Returns null, or one sentence that explains why the fault is impossible. */
  readonly inject: (fault: InjectedFault) => string | null
}

/**
 * Creates a simulator that continues from the state of `world`. Only the simulator may change the world from then on.
 * Exception: `server/serve.ts` adds an engine label.
 */
export function createSimulator(world: World, onChanges?: OnChanges): Simulator {
  return {
    world,
    handle: request => {
      const reply = handleRequest(world, request)
      settle(world, onChanges)
      return reply
    },
    advance: until => {
      for (let timer = takeDueTimer(world, until); timer !== null; timer = takeDueTimer(world, until)) {
        world.now = Math.max(world.now, timer.due)
        runTimer(world, timer.event)
        settle(world, onChanges)
      }
      world.now = Math.max(world.now, until)
      return takeDeliveries(world)
    },
    inject: fault => {
      const problem = injectFault(world, fault)
      settle(world, onChanges)
      return problem
    },
  }
}

/**
 * The time at which `advance` next has something to do, in milliseconds since the world's epoch. Null if this never
 * happens.
 */
export function nextAdvanceAt(world: World): number | null {
  if (world.deliveries.length > 0) return world.now
  return world.timers[0]?.due ?? null
}

/**
 * The controllers that react to committed changes, in this order. In Swarm each one runs in its own loop, so their
 * order is not fixed.
 * Source: moby/swarmkit manager/manager.go (becomeLeader)
 */
const CONTROLLERS: readonly ((world: World, swarm: Swarm, changes: readonly StoreChange[]) => void)[] = [
  publishEvents,
  manageRoles,
  markTasksOfDeletedServices,
  orchestrateReplicatedServices,
  orchestrateGlobalServices,
  orchestrateJobs,
  advanceUpdates,
  releaseDelayedStarts,
  runAllocator,
  notifyScheduler,
  enforceConstraints,
  notifyReaper,
  queueAssignments,
  updateLoads,
  applyNodeAttachments,
]

/** Runs the controllers of every swarm until they write no more changes. */
export function settle(world: World, onChanges?: OnChanges): void {
  for (const key in world.swarms) {
    const swarm = world.swarms[key]
    if (swarm !== undefined) runControllersOfSwarm(world, swarm, onChanges)
  }
}

/** Receives committed changes after all controllers have reacted to them. It must not change the world. */
export type OnChanges = (swarm: Swarm, changes: readonly StoreChange[]) => void

const MAX_ROUNDS = 1_000

function runControllersOfSwarm(world: World, swarm: Swarm, onChanges?: OnChanges): void {
  for (let round = 0; swarm.pendingChanges.length > 0; round++) {
    if (round === MAX_ROUNDS) throw new Error(`The controllers still write changes after ${MAX_ROUNDS} rounds`)
    const { pendingChanges } = swarm
    swarm.pendingChanges = []
    for (const runController of CONTROLLERS) runController(world, swarm, pendingChanges)
    onChanges?.(swarm, pendingChanges)
  }
}

function runTimer(world: World, event: TimerEvent): void {
  switch (event.kind) {
    case 'leader': {
      const swarm = world.swarms[event.swarm]
      if (swarm?.raft.term !== event.term || swarm.raft.leaderId === '') return
      if (canCommit(world, swarm)) runLeaderTimer(world, swarm, event.event)
      else swarm.leaderMemory.heldTimers.push(event.event)
      return
    }
    case 'agent-step': {
      const machine = world.machines[event.machine]
      const task = machine?.tasks[event.taskId]
      if (machine !== undefined && task?.stepSerial === event.serial) finishStep(world, machine, task)
      return
    }
    case 'plain-exit':
      onPlainExitDue(world, event.machine, event.containerId)
      return
    case 'timeline':
      playStep(world, event.step, event.round)
      return
    case 'log-lines':
      onLogTimer(world, event.stream)
      return
    case 'stream-end':
      endEventStreamWhenDue(world, event.stream)
      return
    case 'boot':
    case 'election':
    case 'step-down':
    case 'reconnect':
      runMachineTimer(world, event)
      return
    case 'call-deadline':
      onCallDeadline(world, event.call)
      return
    case 'retry-calls':
      retryPendingCalls(world)
      return
    case 'certificate':
    case 'certificate-renewal':
    case 'raft-join':
    case 'manager-ready':
    case 'fork':
      runMembershipTimer(world, event)
      return
    case 'join':
      retryJoin(world, event.machine, event.serial)
      return
    default:
      assertNever(event)
  }
}

function runMachineTimer(world: World, { kind, machine: name }: MachineTimerEvent): void {
  const machine = world.machines[name]
  if (machine === undefined) return
  switch (kind) {
    case 'boot':
      continueBoot(world, machine)
      return
    case 'election':
      campaign(world, machine)
      return
    case 'step-down':
      stepDown(world, machine)
      return
    case 'reconnect':
      reconnectManager(world, machine)
      return
    default:
      assertNever(kind)
  }
}

function runLeaderTimer(world: World, swarm: Swarm, event: LeaderTimerEvent): void {
  switch (event.kind) {
    case 'schedule':
      scheduleTasks(world, swarm)
      return
    case 'reap':
      onReaperBatchDue(world, swarm)
      return
    case 'flush-reports':
      storeReports(world, swarm)
      return
    case 'assign':
      sendAssignments(world, swarm, event.nodeId)
      return
    case 'restart-delay':
      onRestartDelayOver(world, swarm, event.taskId)
      return
    case 'stop-timeout':
      onStopTimeout(world, swarm, event.taskId)
      return
    case 'update-delay':
      onUpdateDelayOver(world, swarm, event.serviceId, event.update)
      return
    case 'update-monitored':
      finishUpdate(world, swarm, event.serviceId, event.update)
      return
    case 'role':
      reconcileRole(world, swarm, event.nodeId)
      return
    case 'node-ready':
      registerNode(world, swarm, event.nodeId)
      return
    case 'node-down':
      markNodeDown(world, swarm, event.nodeId, event.serial)
      return
    case 'orphan':
      markTasksOrphaned(world, swarm, event.nodeId, event.serial)
      return
    case 'transfer':
      finishLeadershipTransfer(world, swarm)
      return
    default:
      assertNever(event)
  }
}

/** Ignores the timer of a machine that is no longer this node. */
function runMembershipTimer(world: World, { kind, machine: name, nodeId }: MembershipTimerEvent): void {
  const machine = world.machines[name]
  if (machine?.membership?.nodeId !== nodeId) return
  switch (kind) {
    case 'certificate':
      receiveCertificate(world, machine, nodeId)
      return
    case 'certificate-renewal':
      onCertificateRenewalDue(world, machine, nodeId)
      return
    case 'raft-join':
      joinRaft(world, machine, nodeId)
      return
    case 'manager-ready':
      markManagerReady(machine, nodeId)
      return
    case 'fork':
      leadFork(world, machine)
      return
    default:
      assertNever(kind)
  }
}
