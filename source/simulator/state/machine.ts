import type { Labels } from '../../swarm/api/field.ts'
import type { NodeAvailability } from '../../swarm/rules/node-spec.ts'
import type { Container, LogLoop, TimedLine } from './container.ts'
import type { EngineVersion } from './engine-version.ts'
import type { EngineEvent } from './event.ts'
import type { ImageBehaviour } from './images.ts'
import {
  type DesiredState,
  isPoolTaken,
  type LocalNetwork,
  type LocalVolume,
  type NodeDescription,
  type Pool,
  type StoredTask,
  type TaskStatus,
} from './objects.ts'
import type { Swarm } from './swarm.ts'

/** A machine and its engine. The managers' view of the machine is the node in the swarm's store, and may differ. */
export type Machine = MachineHealth & {
  readonly name: string
  readonly address: string
  readonly os: string
  readonly architecture: string
  readonly nanoCpus: number
  readonly memoryBytes: number
  readonly engine: EngineVersion
  readonly engineId: string
  engineLabels: Labels
  /** In copied swarms only: the description that the agent reports, if it has more fields than this machine. */
  readonly descriptionOverride?: NodeDescription
  /** While it is `booting`, the engine accepts calls but does not answer them yet. */
  power: 'on' | 'booting' | 'off'
  /** The machine is off, and connections to it time out instead of being refused. */
  isUnresponsive: boolean
  isNetworkCut: boolean
  /** Its name server refuses all requests, so pulls fail. Missing unless a scenario sets it. */
  isDnsBroken?: boolean
  /** `null` if the machine is in no swarm. Stored on disk, so it survives while the machine is off. */
  membership: Membership | null
  /** A membership that is only on disk, because its swarm node has failed to start. The next boot uses it. */
  unusedMembership?: Membership
  /** Missing if the machine is not joining a swarm. */
  pendingJoin?: PendingJoin
  /**
   * The end of the current boot step: the start of the daemon, then the wait for its swarm. `null` if the engine
   * answers calls.
   */
  bootsUntil: number | null
  /** Images that need no pull. */
  images: Record<string, true>
  /** When each running pull ends. Tasks with the same image wait for the same pull. */
  pulls: Record<string, number>
  /** By ID, oldest first. Stored on disk, so they survive while the machine is off. */
  containers: Record<string, Container>
  /** The agent's last report of each task, by task ID, until a leader has stored it. */
  pendingReports: Record<string, TaskStatus>
  /** The tasks of this node's agent, by ID. */
  tasks: Record<string, AgentTask>
  /** In copied swarms only: running tasks that the agent does not simulate until their desired state changes. */
  idleTasks?: Record<string, true>
  /** Local networks that users created, by ID. The copy of a real engine has its built-in networks here too. */
  networks?: Record<string, LocalNetwork>
  /** Local volumes, by name. */
  volumes?: Record<string, LocalVolume>
  /** Missing if no container has been connected to it since the engine started. */
  bridge?: Bridge
  /** For clients that ask with `since`. Read with `lastEvents`. */
  events: EngineEvent[]
}

/** Each field is missing unless a scenario sets it. */
export type MachineHealth = {
  readonly diskBytes?: number
  /** The space that is taken apart from images. */
  readonly diskUsedBytes?: number
  /** The time by which the machine's clock is ahead. `/info`, `date` and the agent's reports of tasks show it. The times that a leader sets do not. */
  readonly clockOffsetMs?: number
  /** Ports that its firewall drops, and the largest packet to other machines. Only `overlay.ts` uses them. */
  readonly closedPorts?: readonly number[]
  readonly mtu?: number
}

/** The engine's own bridge network. Addresses are numbers: 2 is 172.17.0.2, and 256 is 172.17.1.0. */
export type Bridge = {
  /** The lowest address that no container has had. */
  nextHost: number
  /** Lower addresses that are free again, highest first. */
  readonly freeHosts: number[]
  /** Ports of the machine that containers publish, such as `tcp 8080`. */
  readonly usedPorts: Record<string, true>
  /** The last port that the engine chose itself, by protocol. */
  readonly lastPorts: Record<string, number>
}

/** The swarm and node that a machine belongs to, as stored on the machine. */
type Membership = {
  /** The key of the swarm in the world. */
  swarm: string
  nodeId: string
  state: 'pending' | 'active' | 'locked' | 'error'
  /** `null` on a worker. */
  manager: ManagerState | null
  /** The term of the leader that the agent is registered with. `null` if the agent has no session. */
  session: number | null
  /** If missing, the machine's own address. */
  advertiseAddress?: string
  /** If missing, the default port. */
  managerPort?: number
  /** `--force-new-cluster` on another manager removed this one from the raft, and it has not noticed yet. */
  isExpelled?: boolean
  /**
   * In copied swarms only: the agent cannot reach the managers although the machine runs. A restart of the engine ends
   * this.
   */
  isAgentLost?: boolean
  /**
   * In copied swarms only: the other managers cannot reach this manager, but its agent works through them. A restart of the
   * engine ends this.
   */
  isManagerLost?: boolean
}

/** A machine's request to join a swarm. It is repeated if it is refused or gets no answer. */
export type PendingJoin = {
  readonly serial: number
  /** Address and port of the manager that is asked. */
  readonly remoteAddress: string
  readonly token: string
  readonly availability: NodeAvailability
  /** If `''`, the machine's own address. */
  readonly advertiseAddress: string
  readonly managerPort: number
  attempts: number
}

/** The state of one manager. Everything else is in the store, which managers read through the leader. */
export type ManagerState = {
  /** `false` after a join or a promotion, until the manager has joined the raft and its API answers. */
  isReady: boolean
  /** The node ID of the leader that this manager follows, which may be outdated. `''` if it has no leader. */
  leaderId: string
  leaderlessSince: number | null
  /** The highest raft term that it has seen, including its own campaigns. */
  term: number
  /** The last raft index in its log. `null` while it follows the leader and has the whole log. */
  lastLogIndex: number | null
  /** When its election timeout ends. `null` if there is a leader. */
  electionDue: number | null
  /** When it steps down, if it is a leader without a majority. */
  stepDownDue: number | null
  /** The number of the swarm's events that it has sent to its clients. */
  sentEventCount: number
  /** When it reconnects to the other managers after a partition. `null` if it is connected. */
  reconnectsAt: number | null
  /** A leader that was cut off still answers from this copy of the store after the others have elected a new leader. */
  staleSwarm: Swarm | null
}

/** The output of a container's command, if the simulator supports the command. */
export type CommandOutput = {
  readonly lines: readonly TimedLine[]
  /** Output that repeats after these lines. */
  readonly loop: LogLoop | null
}

/** A task in the agent's own state, which may be newer or older than the task in the managers' store. */
export type AgentTask = {
  readonly taskId: string
  /** The task as the managers assigned it. */
  readonly assigned: StoredTask
  readonly behaviour: ImageBehaviour
  readonly commandOutput: CommandOutput
  readonly stopGraceMs: number
  /**
   * The task has overlay networks or ingress ports. Load balancers drop such a task two seconds before its container
   * stops.
   */
  readonly hasNetwork: boolean
  /** A removed secret or config without which the container cannot start. Missing if the task has all it needs. */
  readonly missingObject?: MissingObject
  desiredState: DesiredState
  /** The task object was deleted from the store. */
  isDeleted: boolean
  status: TaskStatus
  /** `''` if no container was created yet. The container may have been removed since. */
  containerId: string
  /** The step in progress. */
  step: AgentStep | null
  /** The number of the last step. The timer of an older step is ignored. */
  stepSerial: number
  /** The CPU time for requests, up to the `countedAt` of the service's load. */
  usedRequestCpuNs?: number
}

export type MissingObject = { readonly kind: 'secret' | 'config'; readonly id: string }

export type AgentStep =
  /** Waits until its node has an address in each of the task's networks. */
  | { readonly kind: 'attach' }
  | { readonly kind: 'prepare' }
  | { readonly kind: 'start' }
  /** The container runs. The step ends at the container's next scheduled event. */
  | { readonly kind: 'run' }
  /** A change of the desired state cancelled the previous step. The agent continues after a second. */
  | { readonly kind: 'retry' }
  /** Load balancers drop the task before the container stops. `isUnhealthy`: a failed health check stops it. */
  | { readonly kind: 'leave-load-balancer'; readonly isUnhealthy: boolean }
  /** `isKilled`: the container does not exit within the stop grace period. */
  | { readonly kind: 'stop'; readonly isUnhealthy: boolean; readonly isKilled: boolean }
  /** The container does not exist, as after an orderly stop of the engine. */
  | { readonly kind: 'container-missing' }
  /** Load balancers drop the task again before its container is removed. */
  | { readonly kind: 'remove' }

export function newManagerState(known: Partial<ManagerState> = {}): ManagerState {
  return {
    isReady: true,
    leaderId: '',
    leaderlessSince: null,
    term: 0,
    lastLogIndex: null,
    electionDue: null,
    stepDownDue: null,
    sentEventCount: 0,
    reconnectsAt: null,
    staleSwarm: null,
    ...known,
  }
}

/** The description that the machine's agent reports to the managers. */
export function describeMachine(machine: Machine): NodeDescription {
  if (machine.descriptionOverride !== undefined) return machine.descriptionOverride
  return {
    hostname: machine.name,
    os: machine.os,
    architecture: machine.architecture,
    nanoCpus: machine.nanoCpus,
    memoryBytes: machine.memoryBytes,
    engineVersion: machine.engine.version,
    engineLabels: machine.engineLabels,
  }
}

/** The description of a node whose agent has not registered yet. */
export const EMPTY_DESCRIPTION: NodeDescription = {
  hostname: '',
  os: '',
  architecture: '',
  nanoCpus: 0,
  memoryBytes: 0,
  engineVersion: '',
  engineLabels: {},
}

/** An engine creates no network that overlaps one of its bridges. Leaves out: built-in ones with presumed subnets. */
export function checkLocalPools({ networks = {} }: Machine, wanted: readonly Pool[]): string | null {
  const existing = Object.values(networks).flatMap(({ driver, pools }) => (driver === 'bridge' ? pools : []))
  const isTaken = wanted.some(pool => existing.some(other => isPoolTaken(pool, other)))
  return isTaken ? 'invalid pool request: Pool overlaps with other one on this address space' : null
}
