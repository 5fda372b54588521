import { EXIT_SIGKILL } from '../../basics/exit-codes.ts'
import { emitContainerEvent } from '../events/local-events.ts'
import type { Container } from '../state/container.ts'
import type { Machine } from '../state/machine.ts'
import type { World } from '../state/world.ts'
import { endContainer, ignoresSignals, removeContainer, stopExitCode } from './containers.ts'
import { watchContainer } from './task-steps.ts'

const SIGKILL = 9
const SIGTERM = 15

/** `docker kill`: a process that ignores the signal keeps running, unless the signal is SIGKILL. */
export function signalContainer(world: World, machine: Machine, container: Container, signal: number): void {
  emitContainerEvent(world, machine, container, 'kill', { signal: String(signal) })
  if (signal !== SIGKILL && ignoresSignals(machine, container)) return
  const exitCode = signal === SIGKILL ? EXIT_SIGKILL : stopExitCode(machine, container)
  endContainerAndTask(world, machine, container, exitCode, 'exit')
}

/** `docker stop`: a container that ignores SIGTERM is killed. The grace period is not simulated. */
export function stopContainer(world: World, machine: Machine, container: Container): void {
  emitContainerEvent(world, machine, container, 'kill', { signal: String(SIGTERM) })
  if (ignoresSignals(machine, container))
    emitContainerEvent(world, machine, container, 'kill', { signal: String(SIGKILL) })
  endContainerAndTask(world, machine, container, stopExitCode(machine, container), 'stop')
}

/** `docker rm --force`: kills a running container first. */
export function destroyContainer(world: World, machine: Machine, container: Container): void {
  if (container.state === 'running') signalContainer(world, machine, container, SIGKILL)
  removeContainer(world, machine, container)
}

/** Ends a task's container as if its process had crashed. Returns false if the container is not running. */
export function crashContainer(world: World, machine: Machine, taskId: string, exitCode: number): boolean {
  const container = machine.containers[machine.tasks[taskId]?.containerId ?? '']
  if (container?.state !== 'running') return false
  // A killed container does not write its `log-last` lines. Any other exit does.
  if (exitCode !== EXIT_SIGKILL)
    container.plan = { ...container.plan, exitAt: world.now, exitCode, isOutOfMemory: false }
  endContainerAndTask(world, machine, container, exitCode, 'exit')
  return true
}

/** Ends a container independently of the swarm. Its task ends immediately. */
function endContainerAndTask(
  world: World,
  machine: Machine,
  container: Container,
  exitCode: number,
  how: 'stop' | 'exit',
): void {
  endContainer(world, machine, container, exitCode, how)
  const task = machine.tasks[container.taskId]
  if (task?.step?.kind !== 'run') return
  task.step = null
  watchContainer(world, machine, task)
}
