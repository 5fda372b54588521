import { HOUR_MS } from '../../../source/basics/time-units.ts'
import type { ApiInfo, ApiReading, ApiVersion } from '../../../source/swarm/api/info.ts'
import type { ApiNode, ApiResources } from '../../../source/swarm/api/node.ts'
import type { ApiPort, ApiService, ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import type { ApiMount, ApiTask, ApiTaskSpec } from '../../../source/swarm/api/task.ts'

/** The time of all built readings, by the engine's clock. */
export const NOW = Date.parse('2026-11-21T12:00:00Z')

/** Formats the time `agoMs` milliseconds before `NOW` as in the API. */
export const timeAgo = (agoMs: number) => new Date(NOW - agoMs).toISOString()

/** Converts a name to its ID, so that tests can write `w1`. */
export const nodeIdOf = (name: string) => `node-${name}`
export const serviceIdOf = (name: string) => `service-${name}`

type NodeFields = {
  readonly name: string
  readonly id?: string
  readonly version?: number
  readonly role?: 'manager' | 'worker'
  readonly availability?: 'active' | 'pause' | 'drain'
  readonly state?: 'unknown' | 'down' | 'ready' | 'disconnected'
  readonly message?: string
  readonly isLeader?: boolean
  /** The default for a manager is `reachable`. `null`: the manager is not a raft member. */
  readonly reachability?: 'unknown' | 'unreachable' | 'reachable' | null
  readonly labels?: Readonly<Record<string, string>>
  readonly engineLabels?: Readonly<Record<string, string>>
  readonly engineVersion?: string
  readonly address?: string
  readonly resources?: ApiResources
  readonly createdAgoMs?: number
  /** The default is one hour. */
  readonly updatedAgoMs?: number
}

/** By default a worker that is Ready and Active, with two cores and 4 GiB. */
export function apiNode(fields: NodeFields): ApiNode {
  const { name, role = 'worker', address = '10.0.0.1', reachability = 'reachable' } = fields
  const isMember = role === 'manager' && reachability !== null
  return {
    ID: fields.id ?? nodeIdOf(name),
    Version: { Index: fields.version ?? 10 },
    CreatedAt: timeAgo(fields.createdAgoMs ?? 24 * HOUR_MS),
    UpdatedAt: timeAgo(fields.updatedAgoMs ?? HOUR_MS),
    Spec: { Labels: fields.labels ?? {}, Role: role, Availability: fields.availability ?? 'active' },
    Description: {
      Hostname: name,
      Platform: { Architecture: 'x86_64', OS: 'linux' },
      Resources: fields.resources ?? { NanoCPUs: 2e9, MemoryBytes: 4 * 2 ** 30 },
      Engine: { EngineVersion: fields.engineVersion ?? '28.2.2', Labels: fields.engineLabels ?? {} },
    },
    Status: {
      State: fields.state ?? 'ready',
      Addr: address,
      ...(fields.message === undefined ? {} : { Message: fields.message }),
    },
    ...(isMember
      ? {
          ManagerStatus: {
            ...(fields.isLeader ? { Leader: true } : {}),
            Reachability: reachability,
            Addr: `${address}:2377`,
          },
        }
      : {}),
  }
}

/** A manager that is a raft member: `apiManager('m1', { isLeader: true })`. */
export const apiManager = (name: string, fields: Omit<NodeFields, 'name' | 'role'> = {}) =>
  apiNode({ ...fields, name, role: 'manager' })

type ServiceFields = {
  readonly name: string
  readonly id?: string
  readonly version?: number
  readonly replicas?: number
  /** Instead of `replicas`. */
  readonly mode?: ApiServiceSpec['Mode']
  readonly image?: string
  readonly labels?: Readonly<Record<string, string>>
  readonly constraints?: readonly string[]
  readonly maxReplicasPerNode?: number
  readonly reservations?: ApiResources
  readonly restartCondition?: 'none' | 'on-failure' | 'any'
  readonly maxAttempts?: number
  readonly forceUpdate?: number
  readonly updateOrder?: 'stop-first' | 'start-first'
  readonly parallelism?: number
  readonly updateDelayMs?: number
  readonly update?: ApiService['UpdateStatus']
  readonly jobIteration?: number
  /** The daemon's counts. Engines before API 1.41 do not send them, and neither does the default. */
  readonly status?: readonly [running: number, desired: number, completed?: number]
  readonly ports?: readonly ApiPort[]
  readonly mounts?: readonly ApiMount[]
  /** The IDs of the networks. */
  readonly networks?: readonly string[]
  readonly createdAgoMs?: number
  readonly updatedAgoMs?: number
  /** The previous spec. */
  readonly previous?: Omit<ServiceFields, 'name'>
}

/** By default a replicated service with one replica and the image `NAME:1`. */
export function apiService(fields: ServiceFields): ApiService {
  const { name } = fields
  return {
    ID: fields.id ?? serviceIdOf(name),
    Version: { Index: fields.version ?? 20 },
    CreatedAt: timeAgo(fields.createdAgoMs ?? 12 * HOUR_MS),
    UpdatedAt: timeAgo(fields.updatedAgoMs ?? HOUR_MS),
    Spec: serviceSpecOf(fields),
    ...(fields.previous === undefined ? {} : { PreviousSpec: serviceSpecOf({ name, ...fields.previous }) }),
    Endpoint: { Spec: {}, ...(fields.ports === undefined ? {} : { Ports: fields.ports }) },
    ...(fields.update === undefined ? {} : { UpdateStatus: fields.update }),
    ...(fields.jobIteration === undefined ? {} : { JobStatus: { JobIteration: { Index: fields.jobIteration } } }),
    ...(fields.status === undefined
      ? {}
      : {
          ServiceStatus: {
            RunningTasks: fields.status[0],
            DesiredTasks: fields.status[1],
            CompletedTasks: fields.status[2] ?? 0,
          },
        }),
  }
}

function serviceSpecOf(fields: ServiceFields): ApiServiceSpec {
  const { name, replicas = 1, mode = { Replicated: { Replicas: replicas } } } = fields
  return {
    Name: name,
    Labels: fields.labels ?? {},
    TaskTemplate: taskSpecOf(fields),
    Mode: mode,
    ...updateConfigOf(fields),
  }
}

/** Returns no `UpdateConfig` if none of its fields is set. */
function updateConfigOf({
  updateOrder,
  parallelism,
  updateDelayMs,
}: ServiceFields): Pick<ApiServiceSpec, 'UpdateConfig'> {
  if (updateOrder === undefined && parallelism === undefined && updateDelayMs === undefined) return {}
  return {
    UpdateConfig: {
      Order: updateOrder ?? 'stop-first',
      Parallelism: parallelism ?? 1,
      Delay: (updateDelayMs ?? 0) * 1e6,
    },
  }
}

function taskSpecOf(fields: Omit<ServiceFields, 'mode' | 'status' | 'update'>): ApiTaskSpec {
  return {
    ContainerSpec: {
      Image: fields.image ?? `${fields.name}:1`,
      ...(fields.mounts === undefined ? {} : { Mounts: fields.mounts }),
    },
    Resources: { Limits: {}, Reservations: fields.reservations ?? {} },
    ...(fields.restartCondition === undefined
      ? {}
      : { RestartPolicy: { Condition: fields.restartCondition, MaxAttempts: fields.maxAttempts ?? 0 } }),
    Placement: {
      ...(fields.constraints === undefined ? {} : { Constraints: fields.constraints }),
      ...(fields.maxReplicasPerNode === undefined ? {} : { MaxReplicas: fields.maxReplicasPerNode }),
    },
    ForceUpdate: fields.forceUpdate ?? 0,
    ...(fields.networks === undefined ? {} : { Networks: fields.networks.map(Target => ({ Target })) }),
  }
}

type TaskFields = {
  /** The name of the service; `''` for a task without a service. */
  readonly service: string
  readonly id?: string
  /** Left out or 0 for a global service. */
  readonly slot?: number
  /** The name of the node; left out for a task without a node. */
  readonly node?: string
  readonly state?: string
  readonly desired?: string
  readonly message?: string
  readonly error?: string
  readonly exitCode?: number
  readonly image?: string
  readonly forceUpdate?: number
  readonly reservations?: ApiResources
  readonly jobIteration?: number
  readonly createdAgoMs?: number
  /** The time since the last change of the state. The default is the time since the creation. */
  readonly stateAgoMs?: number
  /** For a task whose desired state has changed since. */
  readonly updatedAgoMs?: number
}

/** By default a task that has been running for an hour. */
export function apiTask(fields: TaskFields): ApiTask {
  const { service, slot = 0, node, state = 'running', createdAgoMs = HOUR_MS } = fields
  // An ended task with the exit code −1 had a container, and shows no code.
  const exitCode = fields.exitCode ?? (node !== undefined && HAS_RUN.has(state) ? -1 : undefined)
  const place = slot === 0 ? (node ?? '0') : slot
  return {
    ID: fields.id ?? `task-${service}.${place}-${state}-${createdAgoMs}`,
    Version: { Index: 30 },
    CreatedAt: timeAgo(createdAgoMs),
    UpdatedAt: timeAgo(fields.updatedAgoMs ?? fields.stateAgoMs ?? createdAgoMs),
    Labels: {},
    Spec: taskSpecOf({
      name: service,
      ...(fields.image === undefined ? {} : { image: fields.image }),
      ...(fields.forceUpdate === undefined ? {} : { forceUpdate: fields.forceUpdate }),
      ...(fields.reservations === undefined ? {} : { reservations: fields.reservations }),
    }),
    ServiceID: service === '' ? '' : serviceIdOf(service),
    ...(slot === 0 ? {} : { Slot: slot }),
    ...(node === undefined ? {} : { NodeID: nodeIdOf(node) }),
    Status: {
      Timestamp: timeAgo(fields.stateAgoMs ?? createdAgoMs),
      State: state,
      Message: fields.message ?? (state === 'running' || state === 'failed' ? 'started' : state),
      ...(fields.error === undefined ? {} : { Err: fields.error }),
      ...(exitCode !== undefined && { ContainerStatus: { ContainerID: '0a81c0c9021b', PID: 0, ExitCode: exitCode } }),
      PortStatus: {},
    },
    DesiredState: fields.desired ?? (ENDED.has(state) ? 'shutdown' : 'running'),
    ...(fields.jobIteration === undefined ? {} : { JobIteration: { Index: fields.jobIteration } }),
  }
}

const HAS_RUN: ReadonlySet<string> = new Set(['shutdown', 'failed', 'complete', 'orphaned'])
const ENDED: ReadonlySet<string> = new Set(['shutdown', 'failed', 'rejected', 'orphaned'])

/** Returns one running task for each node, in slots 1, 2, …: `apiTasks('api', ['w1', 'w2'])`. */
export const apiTasks = (service: string, nodes: readonly string[]): readonly ApiTask[] =>
  nodes.map((node, index) => apiTask({ service, node, slot: index + 1 }))

/** The answer to `GET /info` of `m1`, a manager of a healthy swarm. */
export function apiInfo(fields: ApiInfo = {}): ApiInfo {
  return {
    ID: '290ca786-97bf-4254-b61f-4749f933efb2',
    Name: 'm1',
    SystemTime: timeAgo(0),
    ServerVersion: '28.2.2',
    Labels: [],
    NCPU: 2,
    MemTotal: 4 * 2 ** 30,
    OSType: 'linux',
    Architecture: 'x86_64',
    Warnings: null,
    ...fields,
    Swarm: {
      NodeID: nodeIdOf('m1'),
      NodeAddr: '10.0.0.1',
      LocalNodeState: 'active',
      ControlAvailable: true,
      Error: '',
      RemoteManagers: [{ NodeID: nodeIdOf('m1'), Addr: '10.0.0.1:2377' }],
      Nodes: 1,
      Managers: 1,
      Cluster: { ID: 'cluster', Spec: { Name: 'default', Orchestration: { TaskHistoryRetentionLimit: 5 } } },
      ...fields.Swarm,
    },
  }
}

const VERSION: ApiVersion = { Version: '28.2.2', ApiVersion: '1.50', MinAPIVersion: '1.24', Os: 'linux', Arch: 'amd64' }

/** A complete reading. By default the swarm has one manager, `m1`. */
export function apiReading(fields: Partial<ApiReading> = {}): ApiReading {
  return {
    info: apiInfo(),
    version: VERSION,
    nodes: [apiManager('m1', { isLeader: true })],
    services: [],
    tasks: [],
    ...fields,
  }
}
