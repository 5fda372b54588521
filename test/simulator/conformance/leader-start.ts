import { applyAssignment, restoreAgentTask } from '../../../source/simulator/agent/agent.ts'
import { reportAllTasks } from '../../../source/simulator/agent/reports.ts'
import { initialiseControllers } from '../../../source/simulator/leadership.ts'
import type { Machine } from '../../../source/simulator/state/machine.ts'
import { newLeaderMemory } from '../../../source/simulator/state/new-swarm.ts'
import { hasReservations, type StoredTask } from '../../../source/simulator/state/objects.ts'
import { tasksOfNode } from '../../../source/simulator/state/store.ts'
import type { Swarm } from '../../../source/simulator/state/swarm.ts'
import { swarmOf, type World } from '../../../source/simulator/state/world.ts'

/**
 * Starts a new leader with the current store. Unlike after a real election, the nodes keep their states, because the
 * cases test only the controllers of the leader.
 */
export function startLeader(world: World, swarm: Swarm): void {
  swarm.raft.term++
  swarm.leaderMemory = newLeaderMemory()
  swarm.pendingChanges = []
  initialiseControllers(world, swarm)
  for (const machine of Object.values(world.machines)) if (!machine.isNetworkCut) resumeAgent(world, machine)
}

/** Sends an agent all tasks of its node, and sends the reports that no leader has stored yet. */
export function resumeAgent(world: World, machine: Machine): void {
  const swarm = swarmOf(world, machine)
  if (swarm === undefined || machine.membership === null) return
  machine.membership.session = swarm.raft.term
  for (const task of tasksOfNode(swarm, machine.membership.nodeId)) giveTask(world, machine, task)
  for (const id of Object.keys(machine.tasks)) {
    if (swarm.tasks[id] === undefined) applyAssignment(world, machine, id, null)
  }
  reportAllTasks(world, swarm, machine)
}

/**
 * Gives a task to its agent in the state that the store has. Tasks in the state `starting` are left out, so they never
 * become `running`.
 */
export function giveTask(world: World, machine: Machine, task: StoredTask): void {
  if (machine.tasks[task.id] !== undefined) applyAssignment(world, machine, task.id, task)
  else if (hasReservations(task) && task.status.state !== 'starting') restoreAgentTask(world, machine, task)
}
