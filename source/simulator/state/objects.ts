import type { Labels } from '../../swarm/api/field.ts'
import type { ApiGenericResource } from '../../swarm/api/node.ts'
import type { ApiEndpointSpec, ApiPort, ApiServiceSpec } from '../../swarm/api/service.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import type { ClusterVolume, NodeTopology } from '../../swarm/rules/cluster-volumes.ts'
import type { NodeAvailability, NodeRole } from '../../swarm/rules/node-spec.ts'
import { acceptsNewTasks } from '../../swarm/rules/scheduler-filters.ts'
import { parseSubnet, subnetsOverlap } from '../../swarm/rules/subnets.ts'
import { holdsResources, isLive, isTerminal, stateRank, type TaskState } from '../../swarm/rules/task-states.ts'
import type { UpdateState } from '../../swarm/rules/update-states.ts'
import type { TrustRoot } from './root-certificate.ts'

/** The fields that every object in the swarm's store has. Times are in the world's time. */
export type StoredObject = {
  readonly id: string
  /** The raft index of the last write. */
  readonly version: number
  readonly createdAt: number
  readonly updatedAt: number
}

export type StoredService = StoredObject & {
  /** Exactly as the client sent it. Defaults are inserted only for display. */
  readonly spec: ApiServiceSpec
  /** 0 at creation, then the version in the client's last update. Tasks copy it. */
  readonly specVersion: number
  readonly previous: { readonly spec: ApiServiceSpec; readonly specVersion: number } | null
  readonly updateStatus: UpdateStatus | null
  /** The registry credentials of the last update. The API never returns them. */
  readonly registryAuth?: string
  /** `null` if the service is not a job. `iteration` counts the runs after the first. */
  readonly job: { readonly iteration: number; readonly lastExecution: number } | null
  /** Published ports, including the numbers that the allocator chose. */
  readonly ports: readonly ApiPort[]
  readonly virtualIps: readonly { readonly networkId: string; readonly address: string }[]
}

export type UpdateStatus = {
  readonly state: UpdateState
  readonly startedAt: number | null
  readonly completedAt: number | null
  readonly message: string
}

export function isGlobal(service: StoredService): boolean {
  return service.spec.Mode?.Global !== undefined
}

export function isReplicated(service: StoredService): boolean {
  return !isGlobal(service) && !hasJobMode(service)
}

export function hasJobMode(service: Pick<StoredService, 'spec'>): boolean {
  return service.spec.Mode?.ReplicatedJob !== undefined || isGlobalJob(service)
}

export function isGlobalJob(service: Pick<StoredService, 'spec'>): boolean {
  return service.spec.Mode?.GlobalJob !== undefined
}

export function replicasOf(service: StoredService): number {
  return Number(service.spec.Mode?.Replicated?.Replicas ?? 1)
}

/** The port is published on every node, through the ingress network. */
export function isIngressPort(port: ApiPort): boolean {
  return port.PublishMode !== 'host'
}

export function usesIngress(endpoint: ApiEndpointSpec | null | undefined): boolean {
  return (endpoint?.Ports ?? []).some(isIngressPort)
}

/** Such as `tcp 8080`: the same number can be published over TCP and over UDP. */
export function publishedPortKey({ Protocol = 'tcp', PublishedPort = 0 }: ApiPort): string {
  return `${Protocol} ${PublishedPort}`
}

/** The settings of a service's containers. */
export type ContainerSpec = NonNullable<ApiTaskSpec['ContainerSpec']>

/** Tasks of jobs have `complete` instead of `running`. */
export type DesiredState = 'ready' | 'running' | 'complete' | 'shutdown' | 'remove'

export type StoredTask = StoredObject & {
  readonly serviceId: string
  /** The service's name and labels at the creation of the task. Filters use these. */
  readonly serviceName: string
  readonly serviceLabels: Labels
  /** 0 for tasks of global services and global jobs. Replicated jobs count from 0, other services from 1. */
  readonly slot: number
  /** The task was created for one node, as in global services and global jobs. The node takes the place of the slot. */
  readonly isBound: boolean
  /** `''` until the scheduler assigns a node. */
  readonly nodeId: string
  readonly spec: ApiTaskSpec
  readonly specVersion: number
  readonly endpointSpec: ApiEndpointSpec | null
  /** The registry credentials for the image. The API never returns them. */
  readonly registryAuth?: string
  readonly desiredState: DesiredState
  readonly status: TaskStatus
  /** Generic resources that the scheduler reserved for the task. */
  readonly assignedGenericResources?: readonly ApiGenericResource[]
  /** The task's networks, with its addresses. Missing if it has no networks, or none yet. */
  readonly networks?: readonly NetworkAttachment[]
  /** Cluster volumes that the scheduler chose for the task's mounts. */
  readonly volumes?: readonly VolumeAttachment[]
  /** `null` if the task does not belong to a job. */
  readonly jobIteration: number | null
  /** When the manager stored the agent's last report. The task history is sorted by it. */
  readonly appliedAt: number | null
  /** Only in the copy of a swarm: the task had recycled itself before the reading. */
  readonly isRecycled?: true
  /** Only in the copy of a swarm: the time that the container took to start, if swarmtop has watched that. */
  readonly seenStart?: { readonly leastMs: number; readonly mostMs: number }
}

export type VolumeAttachment = { readonly id: string; readonly source: string; readonly target: string }

export type TaskStatus = {
  readonly at: number
  readonly state: TaskState
  readonly message: string
  readonly error: string
  readonly container: ContainerStatus | null
  /** Host-mode ports in use on the node. */
  readonly ports: readonly ApiPort[]
  /** The removed secret or config without which the container could not start. The API has it only in the error. */
  readonly missingObjectId?: string
}

/** `exitCode` is -1 from the moment a stop begins until the container is gone. */
export type ContainerStatus = { readonly id: string; readonly pid: number; readonly exitCode: number }

/** `web.1.ID`, also the name of the task's container. Source: moby/swarmkit api/naming/naming.go (Task) */
export function formatFullTaskName(task: Pick<StoredTask, 'id' | 'serviceName' | 'slot' | 'nodeId'>): string {
  return `${task.serviceName}.${task.slot || task.nodeId}.${task.id}`
}

/** Swarm is not stopping or removing the task. A failed task is live until its desired state changes. */
export function isLiveTask(task: StoredTask): boolean {
  return isLive(task.desiredState)
}

export function isTerminalTask(task: StoredTask): boolean {
  return isTerminal(task.status.state)
}

/** The task still occupies its resources on a node, even if it is meant to stop. */
export function hasReservations(task: StoredTask): boolean {
  return task.nodeId !== '' && holdsResources(task.status.state)
}

export function isTaskBefore(task: StoredTask, state: TaskState): boolean {
  return stateRank(task.status.state) < stateRank(state)
}

/** A service ID and a slot. In global services and global jobs, each node is a slot. */
export type SlotKey = `${string}.${string}`

export function slotKey(task: Pick<StoredTask, 'serviceId' | 'slot' | 'isBound' | 'nodeId'>): SlotKey {
  return `${task.serviceId}.${task.isBound ? task.nodeId : task.slot}`
}

/**
 * Oldest first, by the last change that the manager stored.
 * Source: moby/swarmkit manager/orchestrator/task.go (TasksByTimestamp)
 */
export function compareByTimestamp(one: StoredTask, other: StoredTask): number {
  return (one.appliedAt ?? one.status.at) - (other.appliedAt ?? other.status.at) || one.createdAt - other.createdAt
}

export type StoredNode = StoredObject & {
  readonly spec: NodeSpec
  /** The current role, which constraints and the role filter use. It follows `spec.role`, the desired role. */
  readonly role: NodeRole
  readonly description: NodeDescription
  readonly status: NodeStatus
  /**
   * The addresses of the engine's load balancer, one for each overlay network on the node. Missing if the node has no
   * address yet.
   */
  readonly attachments?: readonly NetworkAttachment[]
  /** The issuer of the node's certificate, if the node was absent when the root CA was rotated. */
  readonly formerRoot?: TrustRoot | null
}

export type NodeSpec = {
  readonly name: string
  readonly labels: Labels
  readonly role: NodeRole
  readonly availability: NodeAvailability
  /** Accepted, if missing. Every update through the Engine API makes it `pending`, since the API has no such field. */
  readonly membership?: 'pending'
}

export type NodeDescription = {
  readonly hostname: string
  readonly os: string
  readonly architecture: string
  readonly nanoCpus: number
  readonly memoryBytes: number
  readonly engineVersion: string
  readonly engineLabels: Labels
  /** Missing if the engine has only the plugins that every engine has. Empty if they are unknown. */
  readonly plugins?: readonly NodePlugin[]
  readonly genericResources?: readonly ApiGenericResource[]
  readonly topologies?: readonly NodeTopology[]
}

export type NodePlugin = { readonly Type: string; readonly Name: string }

export type NodeStatus = {
  readonly state: 'unknown' | 'down' | 'ready' | 'disconnected'
  readonly message: string
  readonly address: string
}

/**
 * The node cannot keep its tasks: it is down, drained or removed.
 * Source: moby/swarmkit manager/orchestrator/task.go (InvalidNode)
 */
export function isInvalidNode(node: StoredNode | undefined): boolean {
  return node === undefined || node.status.state === 'down' || node.spec.availability === 'drain'
}

/** The scheduler can place new tasks on the node. */
export function isAvailableNode(node: StoredNode): boolean {
  return acceptsNewTasks(node.status.state, node.spec.availability)
}

const LOG_DRIVERS = ['awslogs', 'fluentd', 'gcplogs', 'gelf', 'journald', 'json-file', 'local', 'splunk', 'syslog']
const NETWORK_DRIVERS = ['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay']
const VOLUME_DRIVERS = ['local']

/** The plugins that every engine has, grouped as in `/info`. */
export const ENGINE_PLUGINS_BY_KIND = {
  Volume: VOLUME_DRIVERS,
  Network: NETWORK_DRIVERS,
  Authorization: null,
  Log: LOG_DRIVERS,
}

/** The same plugins, as in a node's description. */
export const ENGINE_PLUGINS: readonly NodePlugin[] = [
  ...LOG_DRIVERS.map(Name => ({ Type: 'Log', Name })),
  ...NETWORK_DRIVERS.map(Name => ({ Type: 'Network', Name })),
  ...VOLUME_DRIVERS.map(Name => ({ Type: 'Volume', Name })),
]

/** A network in the swarm's store. Networks of a single engine are `LocalNetwork`. */
export type StoredNetwork = StoredObject & {
  readonly name: string
  readonly labels: Labels
  /** As requested. The allocator's choices are in `allocation`. */
  readonly driver: string
  readonly driverOptions: Readonly<Record<string, string>>
  readonly ipam: Ipam | null
  readonly isIngress: boolean
  readonly isInternal: boolean
  readonly isAttachable: boolean
  readonly isIpv6: boolean
  /**
   * The `host` and `bridge` networks, which every engine has. Services can use them, but they are not listed and have
   * no addresses to allocate.
   */
  readonly isPredefined: boolean
  /** `null` until the allocator has processed the network. */
  readonly allocation: NetworkAllocation | null
  /** In copied swarms only: the real allocator has failed. The API does not show the requested subnet then. */
  readonly hasAllocationFailed?: boolean
}

/** A network of a single engine. */
export type LocalNetwork = {
  readonly id: string
  readonly createdAt: number
  readonly name: string
  readonly driver: string
  readonly labels: Labels
  readonly options: Readonly<Record<string, string>>
  readonly pools: readonly Pool[]
  readonly isInternal: boolean
  readonly isAttachable: boolean
  readonly isIpv6: boolean
}

/** The requested address management. Fields are `''` if the client left the choice to the swarm. */
export type Ipam = {
  readonly driver: string
  readonly options: Readonly<Record<string, string>> | null
  readonly pools: readonly Pool[]
}

export type Pool = { readonly subnet: string; readonly range: string; readonly gateway: string }

/**
 * A pool with a range may overlap others, unless it repeats their subnet and range.
 * Leaves out: IPv6.
 * Source: moby/moby daemon/libnetwork/ipams/defaultipam/address_space.go (allocateSubnet)
 */
export function isPoolTaken(wanted: Pool, existing: Pool): boolean {
  if (wanted.range !== '') return wanted.subnet === existing.subnet && wanted.range === existing.range
  const [one, other] = [parseSubnet(wanted.subnet), parseSubnet(existing.subnet)]
  return one !== null && other !== null && subnetsOverlap(one, other)
}

export type NetworkAllocation = {
  readonly options: Readonly<Record<string, string>>
  /** Addresses come from the first IPv4 pool. */
  readonly pools: readonly Pool[]
}

/** Connects a task or a node to a network. Addresses include the prefix length: `10.0.1.4/24`. */
export type NetworkAttachment = { readonly networkId: string; readonly addresses: readonly string[] }

export type StoredSecret = StoredObject & {
  readonly name: string
  readonly labels: Labels
  /** Base64. The API returns it only for configs. `''` in a copy of a real swarm if the data is unknown. */
  readonly data: string
  readonly driver: Driver | null
  readonly templating: Driver | null
}

/** Configs have the same fields, but never a driver. */
export type Config = StoredSecret

export type Driver = { readonly name: string; readonly options: Readonly<Record<string, string>> }

/** Volumes of a single engine are `LocalVolume`. */
export type StoredVolume = StoredObject & ClusterVolume

/** A volume of a single engine. */
export type LocalVolume = {
  readonly name: string
  readonly createdAt: number
  readonly driver: string
  readonly labels: Labels | null
  readonly options: Readonly<Record<string, string>> | null
  /** The container that an anonymous volume is removed with; `''` for a named volume. */
  readonly ownerId: string
}
