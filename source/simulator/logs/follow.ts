import type { Container } from '../state/container.ts'
import type { Machine } from '../state/machine.ts'
import type { StoredTask } from '../state/objects.ts'
import { tasksOfService } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { setTimer } from '../state/timers.ts'
import { type LogSelection, type LogStream, linkBetween, machineOfNode, type World } from '../state/world.ts'
import { encodeLogLines, findNextLineTime, type LogLineWithDetails, readLogLines } from './lines.ts'

/** New lines of a stream are collected for this time, so that a service with thousands of containers costs little. */
const BATCH_MS = 100

/** Sends new lines until the client closes the stream or the log is complete. */
export function followLog(world: World, stream: LogStream): void {
  world.logStreams[stream.id] = stream
  sendLines(world, stream.id)
}

/** Must be called after the start or end of a container, and when a node is connected again. */
export function scheduleLogReads(world: World): void {
  for (const id in world.logStreams) {
    const stream = world.logStreams[id]
    if (stream !== undefined) scheduleRead(world, stream, world.now + BATCH_MS)
  }
}

export function onLogTimer(world: World, id: string): void {
  if (world.logStreams[id]?.due === world.now) sendLines(world, id)
}

/** Log frames are binary, so they are sent in Base64. */
export function deliverLogBytes(world: World, stream: string, bytes: Buffer, isLast: boolean): void {
  if (bytes.length === 0 && !isLast) return
  world.deliveries.push({ stream, text: bytes.toString('base64'), encoding: 'base64', isLast })
}

type LogRange = { readonly since: number; readonly until: number; readonly limit: number }

/** Reads the lines of several containers, one container after another. */
export function readLines({ containers }: LogSources, range: LogRange): readonly LogLineWithDetails[] {
  return containers.flatMap(({ container, details }) =>
    readLogLines(container, range).map(line => ({ ...line, details })),
  )
}

/** Reads the lines of several containers, sorted by time. */
export function readMergedLines(sources: LogSources, range: LogRange): readonly LogLineWithDetails[] {
  return readLines(sources, range).toSorted((one, other) => one.at - other.at || one.nanoseconds - other.nanoseconds)
}

/** The containers of a log. `missingReasons` explain why some of them cannot be read. */
export type LogSources = {
  readonly containers: readonly { readonly container: Container; readonly details: Readonly<Record<string, string>> }[]
  readonly missingReasons: readonly string[]
  /** No more lines will follow. */
  readonly isComplete: boolean
}

/** Source: moby/swarmkit manager/logbroker/subscription.go (match, Err) */
export function findLogSources(
  world: World,
  queried: Machine,
  swarm: Swarm | undefined,
  selection: LogSelection,
): LogSources {
  if (selection.kind === 'container') {
    const container = queried.containers[selection.id]
    if (container === undefined) return { containers: [], missingReasons: [], isComplete: true }
    return { containers: [{ container, details: {} }], missingReasons: [], isComplete: container.state !== 'running' }
  }
  if (swarm === undefined) return { containers: [], missingReasons: [], isComplete: true }
  const tasks = selection.kind === 'service' ? tasksOfService(swarm, selection.id) : findSingleTask(swarm, selection.id)
  return {
    containers: tasks.flatMap(task => findContainers(world, queried, swarm, task)),
    missingReasons: [...new Set(tasks.flatMap(task => explainUnavailable(world, queried, swarm, task)))],
    isComplete:
      selection.kind === 'task' && (tasks.length === 0 || tasks.every(task => hasContainerExited(world, swarm, task))),
  }
}

function sendLines(world: World, id: string): void {
  const stream = world.logStreams[id]
  const machine = world.machines[stream?.machine ?? '']
  if (stream === undefined || machine === undefined) return
  const sources = findLogSources(world, machine, world.swarms[stream.swarm], stream.selection)
  const lines = readMergedLines(sources, {
    since: stream.sentUntil + 1,
    until: world.now,
    limit: Number.POSITIVE_INFINITY,
  })
  stream.sentUntil = world.now
  stream.due = null
  deliverLogBytes(world, id, encodeLogLines(world.epochMs, lines, stream.format), sources.isComplete)
  if (sources.isComplete) {
    delete world.logStreams[id]
    return
  }
  const next = sources.containers
    .map(({ container }) => findNextLineTime(container, world.now))
    .filter(at => at !== null)
  if (next.length > 0) scheduleRead(world, stream, Math.max(world.now + BATCH_MS, findMinimum(next)))
}

function scheduleRead(world: World, stream: LogStream, at: number): void {
  if (stream.due !== null && stream.due <= at) return
  stream.due = at
  setTimer(world, at - world.now, { kind: 'log-lines', stream: stream.id })
}

/** `Math.min(...numbers)` fails with very many numbers. */
function findMinimum(numbers: readonly number[]): number {
  return numbers.reduce((least, number) => Math.min(least, number), Number.POSITIVE_INFINITY)
}

function findSingleTask(swarm: Swarm, id: string): readonly StoredTask[] {
  const task = swarm.tasks[id]
  return task === undefined ? [] : [task]
}

function findContainers(world: World, queried: Machine, swarm: Swarm, task: StoredTask): LogSources['containers'] {
  const machine = machineOfNode(world, swarm, task.nodeId)
  if (machine === undefined || !canReachMachine(queried, machine)) return []
  const container = machine.containers[machine.tasks[task.id]?.containerId ?? '']
  if (container === undefined) return []
  const details = {
    'com.docker.swarm.node.id': task.nodeId,
    'com.docker.swarm.service.id': task.serviceId,
    'com.docker.swarm.task.id': task.id,
  }
  return [{ container, details }]
}

function explainUnavailable(world: World, queried: Machine, swarm: Swarm, task: StoredTask): readonly string[] {
  if (task.nodeId === '') return [`task ${task.id} has not been scheduled`]
  const machine = machineOfNode(world, swarm, task.nodeId)
  return machine !== undefined && canReachMachine(queried, machine) ? [] : [`node ${task.nodeId} is not available`]
}

function canReachMachine(queried: Machine, machine: Machine): boolean {
  return machine === queried || (linkBetween(queried, machine) === 'open' && machine.membership?.session != null)
}

function hasContainerExited(world: World, swarm: Swarm, task: StoredTask): boolean {
  const machine = machineOfNode(world, swarm, task.nodeId)
  return machine?.containers[machine.tasks[task.id]?.containerId ?? '']?.state === 'exited'
}
