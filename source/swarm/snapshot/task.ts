import { parseTime } from '../../basics/durations.ts'
import type { Integer } from '../../basics/exact-json.ts'
import type { ApiTask } from '../api/task.ts'
import type { GenericResource } from '../rules/generic-resources.ts'
import { isTerminal, TASK_STATES, type TaskState } from '../rules/task-states.ts'
import type { ContainerEnd } from './container-end.ts'
import { type Resources, readGenericResources, readResources } from './node.ts'
import { asCount, asList, asMessage, asObject, asOneOf, asText, asTexts, asUint64 } from './read-field.ts'
import { addSeenState, readSeenState, type SeenState } from './seen-state.ts'
import { type Port, readPorts, type ServiceMode } from './service.ts'
import { readLogDriver, type ServiceSettings } from './service-settings.ts'
import { readTaskTemplate, type TaskTemplate } from './task-template.ts'

/** A task of the swarm. Swarm never restarts or moves a task: a new task replaces it in its slot. */
export type Task = {
  readonly id: string
  readonly serviceId: string
  /** 0 for tasks of global services, and for the first slot of a replicated job. */
  readonly slot: number
  /** `''` until the scheduler has assigned the task to a node. */
  readonly nodeId: string
  readonly state: TaskState
  readonly desired: TaskState
  /**
   * When the task entered `state`, in milliseconds since 1970. In a cluster, `life/` has decided it: by the leader's
   * clock, the earliest possible start of a running task, and the latest possible end of an ended one.
   */
  readonly stateAt: number
  /** `null` unless the task ended because it was lost. Like `stateAt`, it is decided by `life/`. */
  readonly lostWith: Loss | null
  /** The user has stopped its container. `state` is `shutdown`, although Swarm reports `complete` or `failed`. */
  readonly isRestarted?: true
  /** Only the page of a slot reads it from the node, and adds it. */
  readonly containerEnd?: ContainerEnd
  readonly seen: SeenState
  readonly template: TaskTemplate
  readonly message: string
  readonly error: string
  /** `null` if the task has no container that has ended. */
  readonly exitCode: number | null
  readonly image: string
  readonly forceUpdate: Integer
  readonly jobIteration: number
  readonly reservation: Resources
  readonly genericReservations: readonly GenericResource[]
  /** 0 for a resource without a limit. */
  readonly limit: Resources
  /** `null`: the default of the swarm or of the node's engine. */
  readonly logDriver: ServiceSettings['logDriver']
  /** `''` until the node has created the container. */
  readonly containerId: string
  /** Host-mode ports that the task holds on its node. */
  readonly ports: readonly Port[]
  /** The networks in which the task has an address. */
  readonly networkIds: readonly string[]
  /** With the lengths of their prefixes: `10.0.1.5/24`. Swarm reuses those of an ended task. */
  readonly addresses: readonly string[]
  /** The drivers of its networks, without `overlay`, which every engine has. */
  readonly networkDrivers: readonly string[]
  /** The cluster volumes that the scheduler chose for the task. */
  readonly volumes: readonly { readonly id: string; readonly isReadOnly: boolean }[]
  readonly createdAt: number
  /** Any change renews it, also a report that repeats the state. */
  readonly updatedAt: number
}

/** `node`: Swarm gave the task up while its node was away. `engine`: the engine restarted before Swarm did so. */
export type Loss = 'node' | 'engine'

export function readTask(raw: ApiTask): Task {
  const task = asObject(raw)
  const spec = asObject(task.Spec)
  const status = asObject(task.Status)
  const container = asObject(status.ContainerStatus)
  const state = asOneOf(status.State, TASK_STATES)
  const desired = asOneOf(task.DesiredState, TASK_STATES)
  const seen = readSeenState(task, state, desired)
  const reservations = asObject(asObject(spec.Resources).Reservations)
  return {
    id: asText(task.ID),
    serviceId: asText(task.ServiceID),
    slot: asCount(task.Slot),
    nodeId: asText(task.NodeID),
    state,
    desired,
    stateAt: seen.at,
    lostWith: null,
    seen,
    template: readTaskTemplate(task.Spec),
    message: asMessage(status.Message),
    error: asMessage(status.Err),
    exitCode: readExitCode(state, container),
    image: asText(asObject(spec.ContainerSpec).Image),
    forceUpdate: asUint64(spec.ForceUpdate),
    jobIteration: asCount(asObject(task.JobIteration).Index),
    reservation: readResources(reservations),
    genericReservations: reservations.GenericResources ? readGenericResources(reservations.GenericResources) : NONE,
    limit: readResources(asObject(spec.Resources).Limits),
    logDriver: readLogDriver(spec.LogDriver),
    containerId: asText(container.ContainerID),
    ports: dropRepeatedPorts(readPorts(asObject(status.PortStatus).Ports)),
    networkIds: readNetworkIds(task.NetworksAttachments),
    addresses: task.NetworksAttachments ? readAddresses(task.NetworksAttachments) : NONE,
    networkDrivers: readNetworkDrivers(task.NetworksAttachments),
    volumes: task.Volumes ? readTaskVolumes(task) : NONE,
    createdAt: parseTime(asText(task.CreatedAt)),
    updatedAt: seen.storedAt,
  }
}

/** Replaces the seen state of a task, for example by one that includes earlier readings. */
export const withSeenState = (task: Task, seen: SeenState): Task =>
  seen === task.seen ? task : { ...task, seen, stateAt: seen.at }

/**
 * The next version of a task, with the seen states of the last one. They are of no use if all its times have moved.
 * `lastReadAt`: the time of the reading that had `last`.
 */
export const followTask = (last: Task, next: Task, lastReadAt: number): Task =>
  last.createdAt !== next.createdAt ? next : withSeenState(next, addSeenState(last.seen, next.seen, lastReadAt))

/** Local networks of the node, such as `host`, have no address here and are left out. */
function readNetworkIds(raw: ApiTask['NetworksAttachments']): readonly string[] {
  const attachments = asList(raw)
  if (attachments.length === 0) return NONE
  return attachments.flatMap(element => {
    const { Network, Addresses } = asObject(element)
    return asList(Addresses).length === 0 ? [] : [asText(asObject(Network).ID)]
  })
}

const readAddresses = (raw: ApiTask['NetworksAttachments']): readonly string[] =>
  asList(raw).flatMap(element => asTexts(asObject(element).Addresses))

/** `10.0.1.5, 10.0.2.9`. */
export const formatTaskAddresses = ({ addresses }: Task): string =>
  addresses.map(address => address.replace(/\/\d+$/, '')).join(', ')

function readNetworkDrivers(raw: ApiTask['NetworksAttachments']): readonly string[] {
  let drivers: readonly string[] = NONE
  for (const element of asList(raw)) {
    const driver = asText(asObject(asObject(asObject(element).Network).DriverState).Name)
    if (driver !== '' && driver !== 'overlay') drivers = [...drivers, driver]
  }
  return drivers
}

function readTaskVolumes({ Spec, Volumes }: Partial<ApiTask>): Task['volumes'] {
  const mounts = asList(asObject(asObject(Spec).ContainerSpec).Mounts).map(mount => asObject(mount))
  return asList(Volumes).map(element => {
    const { ID, Target } = asObject(element)
    return { id: asText(ID), isReadOnly: mounts.some(mount => mount.Target === Target && mount.ReadOnly === true) }
  })
}

/** Most tasks share this list. */
const NONE: readonly never[] = []

/** The API sends 0 while a container runs and −1 while it is stopping. A rejected task never had a container. */
function readExitCode(
  state: TaskState,
  container: { readonly ContainerID?: string; readonly ExitCode?: number },
): number | null {
  const hasEnded = isTerminal(state) && asText(container.ContainerID) !== ''
  const code = asCount(container.ExitCode, -1)
  return hasEnded && code >= 0 ? code : null
}

/** The part of a `Cluster` that is needed to find names. */
export type NameLookup = {
  readonly nodeById: ReadonlyMap<string, { readonly name: string }>
  readonly lastNodeNames?: ReadonlyMap<string, string>
  readonly serviceById: ReadonlyMap<string, { readonly service: { readonly name: string; readonly mode: ServiceMode } }>
}

/**
 * Returns `api.3`, or `agent.w1` for a task of a global service. The docker CLI shows the node's ID instead of its
 * name. It also does so for the first task of a replicated job, whose slot is 0. Here that task is `job.0`.
 */
export function formatTaskName(task: Task, names: NameLookup): string {
  const service = names.serviceById.get(task.serviceId)?.service
  const isNumbered = task.slot > 0 || service?.mode.kind === 'replicated-job' || task.nodeId === ''
  return `${service?.name || task.serviceId || NO_SERVICE}.${isNumbered ? task.slot : formatNodeName(task.nodeId, names)}`
}

/** For the task of a container that `docker run` has attached to a network of the swarm. */
const NO_SERVICE = '(no service)'

/** A removed node has its last known name, or else its ID, as in the docker CLI. */
export const formatNodeName = (nodeId: string, names: Omit<NameLookup, 'serviceById'>): string =>
  names.nodeById.get(nodeId)?.name ?? names.lastNodeNames?.get(nodeId) ?? nodeId

/** The ID becomes part of a command line, so it has to be one. */
export const hasContainer = ({ state, containerId }: Task): boolean => state === 'running' && /^\w+$/.test(containerId)

/** The engine reports a host port once for IPv4 and once for IPv6. */
const dropRepeatedPorts = (ports: readonly Port[]): readonly Port[] =>
  ports.filter(
    (port, index) =>
      index ===
      ports.findIndex(({ published, protocol }) => published === port.published && protocol === port.protocol),
  )
