import { stateRank } from '../../swarm/rules/task-states.ts'
import { applyAllAssignments, applyAssignment, finishBoot } from '../agent/agent.ts'
import { canAgentReachLeader, hasSession, reportAllTasks } from '../agent/reports.ts'
import { scheduleLogReads } from '../logs/follow.ts'
import { findLeader } from '../raft.ts'
import { distinct } from '../state/key-set.ts'
import { describeMachine, type Machine } from '../state/machine.ts'
import type { StoredNode, TaskStatus } from '../state/objects.ts'
import { drawWithin } from '../state/random.ts'
import { tasksOfNode, transact } from '../state/store.ts'
import type { StoreChange, Swarm, TaskReport } from '../state/swarm.ts'
import { setLeaderTimer } from '../state/timers.ts'
import { machineOfNode, type World } from '../state/world.ts'
import { startHeartbeatTimeout } from './node-state.ts'

/** An agent that registers more often has to wait. */
const REGISTRATION_LIMIT = { count: 3, withinMs: 8_000 }

/**
 * Updates the sessions of all agents after a connection between machines has changed. An agent that cannot reach the
 * leader loses its session, and its node is down after the heartbeat timeout. An agent without a session registers
 * after a short delay once it reaches the leader.
 *
 * Source: moby/swarmkit manager/dispatcher/dispatcher.go (register, Session), agent/agent.go (backoff)
 */
export function updateSessions(world: World, swarm: Swarm): void {
  if (findLeader(world, swarm) === undefined) return
  const { dispatcher } = swarm.leaderMemory
  for (const node of Object.values(swarm.nodes)) {
    const machine = machineOfNode(world, swarm, node.id)
    const canReachLeader = machine !== undefined && canAgentReachLeader(world, swarm, machine)
    if (canReachLeader && machine.membership?.session !== swarm.raft.term) register(node, machine)
    if (canReachLeader) continue
    if (machine?.membership != null) machine.membership.session = null
    delete dispatcher.registering[node.id]
    if (node.status.state === 'ready' && dispatcher.missingNodes[node.id] === undefined) {
      startHeartbeatTimeout(world, swarm, node.id)
    }
  }

  function register(node: StoredNode, machine: Machine): void {
    if (dispatcher.registering[node.id] === true) return
    dispatcher.registering[node.id] = true
    const delayMs = drawWithin(world.random, registrationDelayMs(world, swarm, node, machine))
    setLeaderTimer(world, swarm, delayMs, { kind: 'node-ready', nodeId: node.id })
  }
}

/**
 * Registers an agent with the leader. The node becomes ready, the agent receives all its tasks and sends the reports
 * that it could not send before. After three registrations within eight seconds, the next one is delayed.
 */
export function registerNode(world: World, swarm: Swarm, nodeId: string): void {
  const { dispatcher } = swarm.leaderMemory
  const machine = machineOfNode(world, swarm, nodeId)
  delete dispatcher.registering[nodeId]
  if (machine === undefined || machine.membership === null || !canAgentReachLeader(world, swarm, machine)) return
  const recent = (dispatcher.recentRegistrations[nodeId] ?? []).filter(
    at => at > world.now - REGISTRATION_LIMIT.withinMs,
  )
  if (recent.length >= REGISTRATION_LIMIT.count) {
    dispatcher.registering[nodeId] = true
    setLeaderTimer(world, swarm, REGISTRATION_LIMIT.withinMs - (world.now - (recent[0] ?? 0)), {
      kind: 'node-ready',
      nodeId,
    })
    return
  }
  dispatcher.recentRegistrations[nodeId] = [...recent, world.now]
  delete dispatcher.missingNodes[nodeId]
  machine.membership.session = swarm.raft.term
  machine.membership.state = 'active'
  markNodeReady(world, swarm, machine, nodeId)
  sendAllAssignments(world, swarm, machine)
  reportAllTasks(world, swarm, machine)
  scheduleLogReads(world)
  finishBoot(world, machine)
}

function markNodeReady(world: World, swarm: Swarm, machine: Machine, nodeId: string): void {
  const node = swarm.nodes[nodeId]
  if (node === undefined) return
  const description = { ...node.description, ...describeMachine(machine) }
  const status = { state: 'ready', message: '', address: machine.address } as const
  const renewed = node.formerRoot && { formerRoot: null }
  transact(world, swarm, transaction => transaction.updateNode(nodeId, { status, description, ...renewed }))
}

/**
 * The range from which the delay of a registration is drawn. An agent without a leader retries at growing intervals of
 * up to eight seconds.
 */
function registrationDelayMs(
  world: World,
  swarm: Swarm,
  node: StoredNode,
  machine: Machine,
): readonly [number, number] {
  // The leader's own agent.
  if (machine.name === findLeader(world, swarm)?.name) return [150, 250]
  // The engine is starting, or the node is new.
  if (machine.bootsUntil !== null || node.description.hostname === '') return [50, 150]
  // A leader was just elected.
  if (world.now === swarm.raft.leaderSince) return [100, 5_500]
  // A node that is down retries less often.
  return node.status.state === 'down' ? [100, 8_000] : [100, 2_000]
}

const BATCH_MS = 100
const BATCH_SIZE = 100

/**
 * Collects changed assignments for each node. A batch is sent 100 ms after its last change. From 100 changes on,
 * further changes do not delay it.
 *
 * Source: moby/swarmkit manager/dispatcher/{dispatcher,assignments}.go
 * Leaves out: that secrets and configs travel along.
 */
export function queueAssignments(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  const { assignments } = swarm.leaderMemory.dispatcher
  for (const change of changes) {
    if (change.kind !== 'task' || !changesAssignment(change)) continue
    const task = change.after ?? change.before
    if (task === null || task.nodeId === '' || stateRank(task.status.state) < stateRank('assigned')) continue
    const batch = assignments[task.nodeId]
    if (batch === undefined) {
      assignments[task.nodeId] = { taskIds: [task.id], due: world.now + BATCH_MS }
      setLeaderTimer(world, swarm, BATCH_MS, { kind: 'assign', nodeId: task.nodeId })
      continue
    }
    batch.taskIds.push(task.id)
    if (batch.taskIds.length < BATCH_SIZE) batch.due = world.now + BATCH_MS
  }
}

/** Sends a batch to its agent. An agent without a session receives all its tasks when it registers. */
export function sendAssignments(world: World, swarm: Swarm, nodeId: string): void {
  const { assignments } = swarm.leaderMemory.dispatcher
  const batch = assignments[nodeId]
  if (batch === undefined) return
  if (world.now < batch.due) {
    setLeaderTimer(world, swarm, batch.due - world.now, { kind: 'assign', nodeId })
    return
  }
  delete assignments[nodeId]
  const machine = machineOfNode(world, swarm, nodeId)
  if (machine === undefined || !hasSession(world, swarm, machine)) return
  for (const taskId of distinct(batch.taskIds)) applyAssignment(world, machine, taskId, swarm.tasks[taskId] ?? null)
}

/**
 * Stores the last report of each task. A report with an earlier state than the stored one is dropped, so a rejected
 * task stays rejected. A report about a task of another node is dropped too.
 */
export function storeReports(world: World, swarm: Swarm): void {
  const { dispatcher } = swarm.leaderMemory
  const lastReports = new Map<string, TaskReport>()
  for (const report of dispatcher.reports) lastReports.set(report.taskId, report)
  dispatcher.reports = []
  transact(world, swarm, transaction => {
    for (const { taskId, machine, status, isRepeated } of lastReports.values()) {
      acknowledge(world.machines[machine], taskId, status)
      const task = swarm.tasks[taskId]
      if (task === undefined || stateRank(status.state) < stateRank(task.status.state)) continue
      if (isSameStatus(status, task.status) && !isRepeated) continue
      if (task.nodeId !== world.machines[machine]?.membership?.nodeId) continue
      transaction.updateTask(taskId, { status, appliedAt: world.now })
    }
  })
}

/** Sends all tasks to an agent that begins a session. The agent removes every other task that it has. */
function sendAllAssignments(world: World, swarm: Swarm, machine: Machine): void {
  const nodeId = machine.membership?.nodeId ?? ''
  delete swarm.leaderMemory.dispatcher.assignments[nodeId]
  const tasks = tasksOfNode(swarm, nodeId)
  applyAllAssignments(
    world,
    machine,
    tasks.filter(({ status }) => stateRank(status.state) >= stateRank('assigned')),
  )
}

/**
 * False for a change that comes from the agent's own report. A task that is bound to a node has its node ID before it
 * is assigned, so the step from pending to assigned counts as well.
 */
function changesAssignment({ before, after }: StoreChange & { readonly kind: 'task' }): boolean {
  if (before === null || after === null) return true
  return (
    before.desiredState !== after.desiredState ||
    (after.status.state === 'assigned' && before.status.state === 'pending')
  )
}

function isSameStatus(sent: TaskStatus, stored: TaskStatus): boolean {
  return sent.at === stored.at && sent.state === stored.state && sent.container?.exitCode === stored.container?.exitCode
}

/** Removes a stored report from the agent's queue, unless the agent has replaced it with a newer one. */
function acknowledge(machine: Machine | undefined, taskId: string, status: TaskStatus): void {
  const reported = machine?.pendingReports[taskId]
  if (reported !== undefined && reported.at === status.at && reported.state === status.state)
    delete machine?.pendingReports[taskId]
}
