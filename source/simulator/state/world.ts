import type { PendingCall } from './call.ts'
import type { SimulatedExec } from './exec.ts'
import type { ImageBehaviour } from './images.ts'
import type { Machine } from './machine.ts'
import { drawId, type RandomState, shuffle } from './random.ts'
import type { ScenarioStep } from './scenario.ts'
import type { Swarm } from './swarm.ts'
import type { Timer } from './timers.ts'

/**
 * The whole state of a simulation, as plain data that survives `JSON.stringify`. It includes the clock, the timers and
 * the random generator, so equal worlds with the same calls have the same future.
 *
 * Tables with the IDs of tasks or containers as keys are made with `newRecord`. In a plain `{}`, V8 creates a hidden
 * class for each new key.
 */
export type World = {
  readonly scenario: string
  /** A hash of the names of the scenario's machines and services. */
  readonly scenarioId?: string
  /** The time at which `now` is 0, in milliseconds since 1970. */
  readonly epochMs: number
  /** Milliseconds since `epochMs`. Negative during the scenario's history. */
  now: number
  random: RandomState
  /** A binary heap with the earliest timer first. */
  timers: Timer[]
  timerSerial: number
  /** By name, in the order of the scenario. */
  readonly machines: Record<string, Machine>
  /** By key. There may be several. A swarm and its fork (`--force-new-cluster`) have the same cluster ID. */
  swarms: Record<string, Swarm>
  swarmSerial: number
  /** By `name:tag`, by `name` for all tags, or by `*:tag` for all names. */
  readonly images: Readonly<Record<string, ImageBehaviour>>
  /** The digests that the scenario or the copied swarm names, by `name:tag`. */
  readonly digests?: Readonly<Record<string, string>>
  /** The world is the copy of a real swarm, and not a scenario. */
  readonly isCopy?: true
  /** The number of started containers by `behaviourKey`, for images with an `exitPattern`. */
  containerStarts: Record<string, number>
  /** In copied swarms: estimated behaviour, by the keys in `images.ts`. It overrides `images`. */
  readonly estimatedBehaviours?: Record<string, ImageBehaviour>
  /** The start times for tags that are new to a service of a copied swarm, by `repositoryKey`. */
  readonly estimatedStarts?: Readonly<Record<string, Partial<ImageBehaviour>>>
  /** In copied swarms: the errors of `checkContainer` that the real nodes do not report, by service ID. */
  ignoredErrors?: Readonly<Record<string, readonly string[]>>
  /** In copied swarms: the ID of the next service, network, secret or config, so that all copies give it the same one. */
  nextObjectId?: string
  /** In copied swarms: machine names by node ID, for nodes whose hostname is not unique. */
  readonly machineNameByNodeId?: Readonly<Record<string, string>>
  /** Missing if random decisions are not recorded. */
  chanceLog?: ChanceLog
  /** Simulated requests, by service name. */
  loads: Record<string, ServiceLoad>
  readonly timeline: readonly ScenarioStep[]
  pendingCalls: Record<string, PendingCall>
  callSerial: number
  /** Call IDs by stream ID, for streams that answer a pending call. The client knows only the ID of its call. */
  callIdByStream: Record<string, string>
  eventStreams: Record<string, EventStream>
  streamSerial: number
  /** Followed logs, by stream ID. */
  logStreams: Record<string, LogStream>
  /** By ID. Missing before the first `docker exec`. */
  execs?: Readonly<Record<string, SimulatedExec>>
  /** Data for open streams and pending calls that `advance` has not returned yet. */
  deliveries: Delivery[]
}

type FirstFields = 'scenario' | 'epochMs' | 'now' | 'random' | 'machines' | 'swarms' | 'images'

/** Creates a world in which no timer is set and no call is open. */
export function newWorld(fields: Pick<World, FirstFields> & Partial<World>): World {
  return {
    timers: [],
    timerSerial: 0,
    swarmSerial: Object.keys(fields.swarms).length,
    containerStarts: {},
    loads: {},
    timeline: [],
    pendingCalls: {},
    callSerial: 0,
    callIdByStream: {},
    eventStreams: {},
    streamSerial: 0,
    logStreams: {},
    deliveries: [],
    ...fields,
  }
}

/** The result of connecting to a machine. `silent`: no reply at all, so the connection times out. */
type Link = 'open' | 'refused' | 'silent'

export function linkBetween(from: Machine, to: Machine): Link {
  if (from.name !== to.name && (from.isNetworkCut || to.isNetworkCut)) return 'silent'
  if (to.power === 'on') return 'open'
  return to.power === 'off' && to.isUnresponsive ? 'silent' : 'refused'
}

/** An open `/events` call. */
type EventStream = {
  readonly id: string
  readonly machine: string
  readonly filters: Readonly<Record<string, readonly string[]>>
  /** When the stream ends; `null` if the client did not set an end. */
  readonly until: number | null
}

/** The next part of the body of an open call. */
export type Delivery = {
  /** The ID of the stream or of the pending call. */
  readonly stream: string
  /** The status and headers, in the first delivery to a pending call. */
  readonly head?: { readonly status: number; readonly headers: Readonly<Record<string, string>> }
  readonly text: string
  /** The encoding of the bytes in `text`. If missing, UTF-8. */
  readonly encoding?: 'base64'
  readonly isLast: boolean
}

/** A followed log of a service, a task or a container. */
export type LogStream = {
  readonly id: string
  /** The machine whose engine received the call. */
  readonly machine: string
  /** The key of the machine's swarm; `''` for the log of a container. */
  readonly swarm: string
  readonly selection: LogSelection
  readonly format: LogFormat
  /** All lines up to this time have been sent. */
  sentUntil: number
  /** When the next lines are read; `null` if no lines are expected. */
  due: number | null
}

export type LogSelection =
  { readonly kind: 'service' | 'task'; readonly id: string } | { readonly kind: 'container'; readonly id: string }

export type LogFormat = {
  readonly hasStdout: boolean
  readonly hasStderr: boolean
  readonly hasTimestamps: boolean
  readonly hasDetails: boolean
  /** The container has a terminal, so its output is sent without frames. */
  readonly isTty: boolean
}

/** Simulated requests to a service. `requests` and `failures` are counted up to `countedAt`. */
export type ServiceLoad = {
  readonly requestsPerSecond: number
  /** The tasks behind the load balancer, by ID, and whether they answer. */
  readonly backends: Record<string, boolean>
  /** The machines of the answering backends that use CPU time for requests, by task ID. */
  readonly busyBackends: Record<string, string>
  backendCount: number
  answeringCount: number
  countedAt: number
  requests: number
  failures: number
  /** Whether a task of the service has ever answered. */
  hasAnswered: boolean
}

/** The random decisions in a copied swarm. They show whether another run might have had another result. */
type ChanceLog = {
  readonly choices: NodeChoice[]
  /** At least one decision was random. */
  hasDrawn: boolean
}

/** Tasks that were placed together, and all nodes that any of them might have been assigned to at random. */
export type NodeChoice = {
  readonly serviceId: string
  readonly taskIds: readonly string[]
  readonly nodeIds: readonly string[]
  /** The nodes that were passed over only because they have more tasks of other services. */
  readonly runnerUpIds: readonly string[]
}

/** Shuffles items whose order is random in Swarm too. */
export function pickRandomOrder<T>(world: World, items: readonly T[]): readonly T[] {
  if (items.length < 2) return items
  logDraw(world)
  return shuffle(world.random, items)
}

export function logDraw({ chanceLog }: World): void {
  if (chanceLog !== undefined) chanceLog.hasDrawn = true
}

export function logChoice({ chanceLog }: World, choice: NodeChoice): void {
  if (chanceLog === undefined) return
  chanceLog.choices.push(choice)
  chanceLog.hasDrawn ||= choice.nodeIds.length > 1
}

/** Returns `undefined` if the machine has left the swarm, even if the node still exists. */
export function machineOfNode(world: World, swarm: Swarm, nodeId: string): Machine | undefined {
  const hostname = swarm.nodes[nodeId]?.description.hostname
  if (hostname === undefined) return undefined
  const machine = world.machines[world.machineNameByNodeId?.[nodeId] ?? hostname]
  if (machine !== undefined && isMachineOfNode(machine, swarm, nodeId)) return machine
  // A new node has no hostname until its agent registers.
  return hostname === '' ? searchMachines(world, swarm, nodeId) : undefined
}

function searchMachines(world: World, swarm: Swarm, nodeId: string): Machine | undefined {
  return Object.values(world.machines).find(machine => isMachineOfNode(machine, swarm, nodeId))
}

function isMachineOfNode({ membership }: Machine, swarm: Swarm, nodeId: string): boolean {
  return membership?.swarm === swarm.key && membership.nodeId === nodeId
}

export function swarmOf(world: World, machine: Machine): Swarm | undefined {
  return world.swarms[machine.membership?.swarm ?? '']
}

/** The ID of a new service, network, secret or config. */
export function takeObjectId(world: World, draw = drawId): string {
  const id = world.nextObjectId ?? draw(world.random)
  delete world.nextObjectId
  return id
}

/** The stored local networks of all machines, by ID. */
export const collectLocalNetworks = ({ machines }: World): NonNullable<Machine['networks']> =>
  Object.fromEntries(Object.values(machines).flatMap(({ networks = {} }) => Object.entries(networks)))
