import { EXIT_SIGKILL } from '../../basics/exit-codes.ts'
import { memoize } from '../../basics/memoize.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { emitContainerEvent, emitContainerNetworkEvents, emitVolumeEvent } from '../events/local-events.ts'
import { updateBackend } from '../load.ts'
import { scheduleLogReads } from '../logs/follow.ts'
import { type Container, EMPTY_SCHEDULE, type Workload } from '../state/container.ts'
import { resolveProcess, withTag } from '../state/images.ts'
import type { AgentTask, Machine } from '../state/machine.ts'
import { type ContainerSpec, formatFullTaskName, type StoredTask, usesIngress } from '../state/objects.ts'
import { draw, drawContainerId } from '../state/random.ts'
import type { Swarm } from '../state/swarm.ts'
import { swarmOf, type World } from '../state/world.ts'
import { readHealthCheck, scheduleEvents, scheduleLog } from './behaviour.ts'
import { connectToBridge, disconnectFromBridge, hostPortsOf } from './bridge.ts'
import { killExecs } from './exec.ts'
import { createVolumes, mountPointsOf, removeAnonymousVolumes } from './volumes.ts'

export function containerOf(machine: Machine, task: AgentTask): Container | undefined {
  return machine.containers[task.containerId]
}

export function workloadOf(machine: Machine, { plain, taskId }: Container): Workload | undefined {
  return plain ?? machine.tasks[taskId]
}

export const NOT_STARTED = {
  bridgeHost: null,
  state: 'created',
  pid: 0,
  startedAt: null,
  finishedAt: null,
  exitCode: 0,
  isOutOfMemory: false,
  health: 'none',
  plan: EMPTY_SCHEDULE,
} as const

/** Source: moby/moby daemon/cluster/executor/container/container.go */
export function createContainer(
  world: World,
  machine: Machine,
  { assigned, behaviour, commandOutput, hasNetwork }: AgentTask,
  id: string = drawContainerId(world.random),
  createdAt: number = world.now,
): Container {
  const spec = assigned.spec.ContainerSpec ?? {}
  const name = formatFullTaskName(assigned)
  const container: Container = {
    id,
    name,
    taskId: assigned.id,
    image: withTag(spec.Image ?? ''),
    command: commandOf(spec),
    labels: {
      ...(spec.Labels ?? {}),
      'com.docker.swarm.node.id': assigned.nodeId,
      'com.docker.swarm.service.id': assigned.serviceId,
      'com.docker.swarm.service.name': assigned.serviceName,
      'com.docker.swarm.task': '',
      'com.docker.swarm.task.id': assigned.id,
      'com.docker.swarm.task.name': name,
    },
    networks: hasNetwork ? networksOf(swarmOf(world, machine), assigned) : [],
    ports: hostPortsOf(assigned),
    healthCheck: readHealthCheck(spec.Healthcheck),
    log: scheduleLog(assigned.spec, behaviour, commandOutput, id),
    createdAt,
    ...NOT_STARTED,
  }
  createVolumes(world, machine, container, assigned)
  machine.containers[container.id] = container
  emitContainerEvent(world, machine, container, 'create')
  return container
}

export function startContainer(world: World, machine: Machine, workload: Workload, container: Container): void {
  container.state = 'running'
  container.startedAt = world.now
  container.pid = 1_000 + Math.floor(draw(world.random) * 30_000)
  container.health = container.healthCheck === null ? 'none' : 'starting'
  container.plan = scheduleEvents(world, workload, container)
  connectToBridge(machine, container)
  emitMountEvents(world, machine, container, 'mount')
  emitContainerNetworkEvents(world, machine, container, 'connect')
  emitContainerEvent(world, machine, container, 'start')
  scheduleLogReads(world)
}

/**
 * Marks a running container as exited. `stop`: the engine stopped the container and also emits a `stop` event. `exit`:
 * any other end.
 */
export function endContainer(
  world: World,
  machine: Machine,
  container: Container,
  exitCode: number,
  how: 'stop' | 'exit',
): void {
  if (container.state !== 'running') return
  const ranMs = world.now - (container.startedAt ?? world.now)
  container.state = 'exited'
  container.finishedAt = world.now
  container.pid = 0
  killExecs(world, container)
  disconnectFromBridge(machine, container)
  container.exitCode = exitCode
  container.isOutOfMemory = how === 'exit' && container.plan.isOutOfMemory && container.plan.exitAt === world.now
  if (container.isOutOfMemory) emitContainerEvent(world, machine, container, 'oom')
  emitContainerNetworkEvents(world, machine, container, 'disconnect')
  emitMountEvents(world, machine, container, 'unmount')
  if (how === 'stop') emitContainerEvent(world, machine, container, 'stop')
  const attributes = { execDuration: String(Math.floor(ranMs / SECOND_MS)), exitCode: String(exitCode) }
  emitContainerEvent(world, machine, container, 'die', attributes)
  updateBackend(world, container.labels['com.docker.swarm.service.name'] ?? '', container.taskId)
  scheduleLogReads(world)
  endWaitStreams(world, container)
}

function endWaitStreams(world: World, container: Container): void {
  if (container.waitStreams === undefined) return
  const text = `${JSON.stringify({ StatusCode: container.exitCode })}\n`
  for (const stream of container.waitStreams) world.deliveries.push({ stream, text, isLast: true })
  container.waitStreams = []
}

/** The exit code of a container that gets the stop signal. A container that ignores the signal is killed. */
export function stopExitCode(machine: Machine, container: Container): number {
  if (ignoresSignals(machine, container)) return EXIT_SIGKILL
  return workloadOf(machine, container)?.behaviour.stopCode ?? 0
}

/** The process has no signal handlers, so only SIGKILL ends it. */
export function ignoresSignals(machine: Machine, container: Container): boolean {
  return workloadOf(machine, container)?.behaviour.stopMs === 'ignores-signal'
}

export function removeContainer(world: World, machine: Machine, container: Container): void {
  endContainer(world, machine, container, EXIT_SIGKILL, 'exit')
  endWaitStreams(world, container)
  delete machine.containers[container.id]
  removeAnonymousVolumes(world, machine, container)
  emitContainerEvent(world, machine, container, 'destroy')
}

/** Source: moby/moby daemon/volumes_unix.go (setupMounts), container/container.go (UnmountVolumes) */
function emitMountEvents(world: World, machine: Machine, container: Container, action: 'mount' | 'unmount'): void {
  for (const { Name: name = '', Driver: driver = '', Destination, RW } of mountPointsOf(machine, container)) {
    const details = action === 'mount' && { destination: Destination, 'read/write': String(RW), propagation: '' }
    if (name !== '') emitVolumeEvent(world, machine, { name, driver }, action, { container: container.id, ...details })
  }
}

/** A task that publishes ports through the routing mesh is also attached to the ingress network. */
function networksOf(swarm: Swarm | undefined, task: StoredTask): Container['networks'] {
  const networks = Object.values(swarm?.networks ?? {})
  const ingress = usesIngress(task.endpointSpec) ? networks.filter(({ isIngress }) => isIngress) : []
  const own = (task.spec.Networks ?? []).flatMap(({ Target }) => {
    return networks.filter(({ id, name }) => id === Target || name === Target)
  })
  return [...ingress, ...own].map(({ id, name }) => ({ id, name }))
}

/** Source: moby/moby container/view.go (transform) */
export const commandOf = memoize((spec: ContainerSpec): string => {
  const { entrypoint, command } = resolveProcess(spec)
  return [...entrypoint, ...command]
    .map((word, index) => (index > 0 && word.includes(' ') ? `'${word}'` : word))
    .join(' ')
})
