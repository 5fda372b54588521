import { stateRank, type TaskState } from '../../swarm/rules/task-states.ts'
import { updateBackend } from '../load.ts'
import type { AgentStep, AgentTask, Machine } from '../state/machine.ts'
import type { ContainerStatus, TaskStatus } from '../state/objects.ts'
import { setTimer } from '../state/timers.ts'
import type { World } from '../state/world.ts'
import { containerOf } from './containers.ts'
import { reportToLeader } from './reports.ts'

/** Reports of earlier states do not include the container, even if it exists. */
const FIRST_STATE_WITH_CONTAINER = stateRank('starting')

/** `pid` and `exitCode` replace the container's real values. */
type StatusDetails = Partial<Pick<TaskStatus, 'error' | 'missingObjectId'> & Pick<ContainerStatus, 'pid' | 'exitCode'>>

/** Sets the task's status and reports it to the managers. */
export function reportTaskStatus(
  world: World,
  machine: Machine,
  task: AgentTask,
  state: TaskState,
  message: string,
  details: StatusDetails = {},
): void {
  const container = containerOf(machine, task)
  const latest = container ?? task.status.container
  const includesContainer = stateRank(state) >= FIRST_STATE_WITH_CONTAINER
  const status = {
    at: nodeTime(world, machine),
    state,
    message,
    error: details.error ?? '',
    container: includesContainer
      ? {
          id: latest?.id ?? '',
          pid: details.pid ?? latest?.pid ?? 0,
          exitCode: details.exitCode ?? latest?.exitCode ?? 0,
        }
      : null,
    // Engines report each port twice, for IPv4 and for IPv6.
    ports: state === 'running' && container !== undefined ? container.ports.flatMap(port => [port, port]) : [],
  }
  const { missingObjectId } = details
  task.status = missingObjectId === undefined ? status : { ...status, missingObjectId }
  updateBackend(world, task.assigned.serviceName, task.taskId)
  if (!task.isDeleted) reportToLeader(world, machine, task.taskId, task.status)
}

/** An agent dates the states of its tasks by its own clock. */
export const nodeTime = (world: World, machine: Machine): number => world.now + (machine.clockOffsetMs ?? 0)

/**
 * Reports that the agent has stopped waiting for a running container. The exit code becomes −1, so the status gets a new
 * time. A second report would be equal, and is left out.
 *
 * Source: moby/swarmkit agent/exec/controller.go (Do)
 */
export function reportInterruptedWait(world: World, machine: Machine, task: AgentTask): void {
  const { state, container } = task.status
  if (state === 'running' && container?.exitCode !== -1)
    reportTaskStatus(world, machine, task, 'running', 'started', { exitCode: -1 })
}

/** Begins a step that ends after `durationMs`. With null, no timer is set and another event has to end the step. */
export function beginStep(
  world: World,
  machine: Machine,
  task: AgentTask,
  step: AgentStep,
  durationMs: number | null,
): void {
  task.step = step
  task.stepSerial++
  const { taskId, stepSerial: serial } = task
  if (durationMs !== null) setTimer(world, durationMs, { kind: 'agent-step', machine: machine.name, taskId, serial })
}

/** Ends the current step early. The new serial makes its timer void. */
export function cancelStep(task: AgentTask): void {
  task.step = null
  task.stepSerial++
}
