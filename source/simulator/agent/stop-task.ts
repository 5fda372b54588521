import { EXIT_SIGKILL } from '../../basics/exit-codes.ts'
import { emitContainerEvent } from '../events/local-events.ts'
import { updateBackend } from '../load.ts'
import type { AgentStep, AgentTask, Machine } from '../state/machine.ts'
import { drawWithin } from '../state/random.ts'
import type { World } from '../state/world.ts'
import { containerOf, endContainer, removeContainer } from './containers.ts'
import { beginStep, reportTaskStatus } from './task-status.ts'

/** Time for load balancers to remove a task before its container gets the stop signal. */
const NETWORK_DRAIN_MS = 2_000
/** Time from SIGKILL until the engine notices the exit. */
const KILL_MS = [30, 250] as const
/** The exit code of a removed container is unknown, and the engine reports 0. */
const REMOVED_CONTAINER = { pid: 0, exitCode: 0 }

/**
 * Shuts a task down. A task without a running container is shut down immediately.
 *
 * Source: moby/moby daemon/cluster/executor/container/controller.go (Shutdown), daemon/stop.go
 */
export function shutDownTask(world: World, machine: Machine, task: AgentTask): void {
  const container = containerOf(machine, task)
  if (container?.state === 'running') {
    beginContainerStop(world, machine, task, false)
    return
  }
  const details = container === undefined ? REMOVED_CONTAINER : {}
  reportTaskStatus(world, machine, task, 'shutdown', 'shutdown', details)
}

/** `isUnhealthy`: the container is stopped because it is unhealthy, not because the managers shut the task down. */
export function beginContainerStop(world: World, machine: Machine, task: AgentTask, isUnhealthy: boolean): void {
  if (!task.hasNetwork) {
    sendStopSignal(world, machine, task, isUnhealthy)
    return
  }
  beginStep(world, machine, task, { kind: 'leave-load-balancer', isUnhealthy }, NETWORK_DRAIN_MS)
  updateBackend(world, task.assigned.serviceName, task.taskId)
}

/** Sends the stop signal. A container that still runs after the stop grace period is killed. */
export function sendStopSignal(world: World, machine: Machine, task: AgentTask, isUnhealthy: boolean): void {
  const container = containerOf(machine, task)
  if (container?.state !== 'running') return
  const { stopMs } = task.behaviour
  const handledMs = stopMs === 'ignores-signal' ? Number.POSITIVE_INFINITY : drawWithin(world.random, stopMs)
  const exitMs = Math.min(handledMs, Math.max(0, (container.plan.exitAt ?? Number.POSITIVE_INFINITY) - world.now))
  const isKilled = exitMs > task.stopGraceMs
  const delayMs = isKilled ? task.stopGraceMs + drawWithin(world.random, KILL_MS) : exitMs
  beginStep(world, machine, task, { kind: 'stop', isUnhealthy, isKilled }, delayMs)
  updateBackend(world, task.assigned.serviceName, task.taskId)
  emitContainerEvent(world, machine, container, 'kill', { signal: '15' })
}

export function finishContainerStop(
  world: World,
  machine: Machine,
  task: AgentTask,
  { isUnhealthy, isKilled }: AgentStep & { readonly kind: 'stop' },
): void {
  const container = containerOf(machine, task)
  if (container?.state === 'running') {
    const { exitAt, exitCode } = container.plan
    const hasExited = exitAt !== null && exitAt <= world.now
    if (isKilled) emitContainerEvent(world, machine, container, 'kill', { signal: '9' })
    const code = isKilled ? EXIT_SIGKILL : hasExited ? exitCode : task.behaviour.stopCode
    endContainer(world, machine, container, code, 'stop')
  }
  if (isUnhealthy)
    reportExit(world, machine, task, container?.exitCode ?? EXIT_SIGKILL, ': dockerexec: unhealthy container')
  else reportTaskStatus(world, machine, task, 'shutdown', 'shutdown')
}

/**
 * Reports the end of a task that the managers did not shut down. Exit code 0 completes the task, even if its container
 * was stopped because it was unhealthy.
 */
export function reportExit(world: World, machine: Machine, task: AgentTask, exitCode: number, cause = ''): void {
  if (exitCode === 0) reportTaskStatus(world, machine, task, 'complete', 'finished')
  else
    reportTaskStatus(world, machine, task, 'failed', task.status.message, {
      error: `task: non-zero exit (${exitCode})${cause}`,
    })
}

/**
 * Removes a deleted task and its container after the container has stopped. The engine shuts the container down once
 * more before it removes it, so a task with networks waits for its load balancers a second time.
 *
 * Source: moby/moby daemon/cluster/executor/container/controller.go (Remove)
 */
export function removeIfDeleted(world: World, machine: Machine, task: AgentTask): void {
  if (!task.isDeleted || task.step !== null) return
  if (task.hasNetwork && containerOf(machine, task) !== undefined) {
    beginStep(world, machine, task, { kind: 'remove' }, NETWORK_DRAIN_MS)
  } else {
    removeAgentTask(world, machine, task)
  }
}

export function removeAgentTask(world: World, machine: Machine, task: AgentTask): void {
  const container = containerOf(machine, task)
  if (container !== undefined) removeContainer(world, machine, container)
  delete machine.tasks[task.taskId]
  delete machine.pendingReports[task.taskId]
}
