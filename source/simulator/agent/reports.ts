import { stateRank } from '../../swarm/rules/task-states.ts'
import { canReachManager, canReachMember, findLeader, isManagerRunning } from '../raft.ts'
import type { Machine } from '../state/machine.ts'
import type { TaskStatus } from '../state/objects.ts'
import type { Swarm, TaskReport } from '../state/swarm.ts'
import { setLeaderTimer } from '../state/timers.ts'
import { linkBetween, machineOfNode, swarmOf, type World } from '../state/world.ts'

const BATCH_MS = 100

/**
 * Reports a task's status to the leader. The agent keeps the last status of each task until a leader has stored it.
 *
 * Source: moby/swarmkit manager/dispatcher/dispatcher.go (UpdateTaskStatus, processUpdates), agent/reporter.go
 */
export function reportToLeader(world: World, machine: Machine, taskId: string, status: TaskStatus): void {
  machine.pendingReports[taskId] = status
  const swarm = swarmOf(world, machine)
  if (swarm === undefined || !hasSession(world, swarm, machine)) return
  submitReport(world, swarm, { taskId, machine: machine.name, status, isRepeated: false })
}

/** Repeats the report of a task that has ended. The leader stores the status again although it has not changed. */
export function repeatReport(world: World, machine: Machine, taskId: string, status: TaskStatus): void {
  const swarm = swarmOf(world, machine)
  if (swarm === undefined || !hasSession(world, swarm, machine)) return
  submitReport(world, swarm, { taskId, machine: machine.name, status, isRepeated: true })
}

/**
 * Reports the status of all tasks to a leader with which the agent begins a session. The leader may have missed earlier
 * reports. It stores each of them, which renews the `UpdatedAt` of the task.
 */
export function reportAllTasks(world: World, swarm: Swarm, machine: Machine): void {
  for (const { taskId, status } of Object.values(machine.tasks)) {
    if (stateRank(status.state) > stateRank('assigned')) machine.pendingReports[taskId] ??= status
  }
  for (const [taskId, status] of Object.entries(machine.pendingReports))
    submitReport(world, swarm, { taskId, machine: machine.name, status, isRepeated: true })
}

/**
 * True if the agent of this machine can reach the leader. The agent of a manager connects through its own manager. The
 * agent of a worker connects through any manager that it can reach.
 *
 * Source: moby/swarmkit agent/session.go, node/node.go (the manager as the first of the agent's remotes)
 */
export function canAgentReachLeader(world: World, swarm: Swarm, machine: Machine): boolean {
  const { membership, power } = machine
  const leader = findLeader(world, swarm)
  if (leader === undefined || power !== 'on' || membership === null || membership.state === 'locked') return false
  if (membership.isAgentLost === true) return false
  if (isManagerRunning(machine) && swarm.raft.members[membership.nodeId] !== undefined) {
    return canReachMember(world, swarm, leader, membership.nodeId)
  }
  for (const id in swarm.raft.members) {
    const manager = machineOfNode(world, swarm, id)
    if (manager === undefined || linkBetween(machine, manager) !== 'open') continue
    if (canReachManager(leader, manager)) return true
  }
  return false
}

/** True if the agent has registered with the current leader and can still reach it. */
export function hasSession(world: World, swarm: Swarm, machine: Machine): boolean {
  return machine.membership?.session === swarm.raft.term && canAgentReachLeader(world, swarm, machine)
}

function submitReport(world: World, swarm: Swarm, report: TaskReport): void {
  const { reports } = swarm.leaderMemory.dispatcher
  if (reports.length === 0) setLeaderTimer(world, swarm, BATCH_MS, { kind: 'flush-reports' })
  reports.push(report)
}
