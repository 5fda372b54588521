import type { ApiCluster } from '../../swarm/api/info.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { EngineEvent } from './event.ts'
import type { KeySet } from './key-set.ts'
import type {
  Config,
  StoredNetwork,
  StoredNode,
  StoredObject,
  StoredSecret,
  StoredService,
  StoredTask,
  StoredVolume,
  TaskStatus,
} from './objects.ts'
import type { TrustRoot } from './root-certificate.ts'
import type { LeaderTimerEvent } from './timers.ts'

/** The store that the managers replicate, and the memory of the leader's controllers. */
export type Swarm = {
  readonly key: string
  /** The key of the fork that a manager created from this swarm with `--force-new-cluster`. */
  forkKey?: string
  cluster: StoredCluster
  /** The raft commit index, which every `Version.Index` comes from. */
  commitIndex: number
  nodes: Record<string, StoredNode>
  services: Record<string, StoredService>
  tasks: Record<string, StoredTask>
  networks: Record<string, StoredNetwork>
  /** Removed networks that tasks in the history still refer to. */
  removedNetworks?: Record<string, StoredNetwork>
  secrets: Record<string, StoredSecret>
  configs: Record<string, Config>
  volumes: Record<string, StoredVolume>
  /** In a copy of a swarm whose cluster volumes were not read. Every cluster mount is then accepted. */
  readonly hasUnknownVolumes?: true
  /** Task IDs by service, by node and by slot (`slotKey`). */
  tasksByService: TaskIndex
  tasksByNode: TaskIndex
  tasksBySlot: TaskIndex
  /** The number of tasks in the state `running`, by service ID. Missing if it is 0. */
  runningTaskCounts: Record<string, number>
  raft: Raft
  leaderMemory: LeaderMemory
  /**
   * Committed changes that the controllers have not processed yet. Empty whenever `handle`, `advance` or `inject`
   * returns.
   */
  pendingChanges: StoreChange[]
  /** Read with `lastEvents`. A manager that was cut off sends the events that it missed when it is connected again. */
  recentEvents: EngineEvent[]
  /** The number of events so far. */
  eventCount: number
}

/** Lists of task IDs, in the order in which they were added. No list is empty. */
export type TaskIndex = Record<string, string[]>

export type StoredCluster = StoredObject & {
  readonly spec: NonNullable<ApiCluster['Spec']>
  readonly joinTokens: { readonly worker: string; readonly manager: string }
  /** `''` if autolock is off. */
  readonly unlockKey: string
  readonly trustRoot: TrustRoot
  readonly defaultAddressPool: readonly string[]
  readonly subnetSize: number
  readonly dataPathPort: number
  /** `''` if the ingress network was removed. */
  readonly ingressNetworkId: string
}

export type Raft = {
  /** By node ID, oldest member first. A node with the role `manager` is a member only after it has joined the raft. */
  members: Record<string, { readonly address: string }>
  /** A node ID, or `''` if there is no leader. The node may be off or cut off: `canCommit` checks for a majority. */
  leaderId: string
  /** Increases with each leader. Timers and sessions of earlier terms are invalid. */
  term: number
  leaderSince: number
  /** Members that the leader cannot reach, by node ID, and when it notices that. The time may be in the future. */
  unreachableNoticedAt: Record<string, number>
}

/** The memory of the leader's controllers. It is not in the store, so a new leader rebuilds it. */
export type LeaderMemory = {
  /** Delayed starts, by the ID of the task to start. */
  delayedStarts: Record<string, DelayedStart>
  /** The tasks in `delayedStarts`, by the ID of the old task that must stop first. */
  delayedStartsByOldTask: Record<string, string[]>
  /** The times of restarts by slot, which count towards `MaxAttempts`. */
  restartHistory: Record<string, { specVersion: number; at: number[] }>
  updates: Record<string, Update>
  updateSerial: number
  /** Set while a copy of a swarm starts. Unlike a new leader, it waits for the slots that its updates have begun. */
  isResuming?: true
  scheduler: SchedulerMemory
  /** Timers that became due while the leader had no majority. They run when it has one again. */
  heldTimers: LeaderTimerEvent[]
  reaper: ReaperMemory
  /** `null` until it is first needed. It can be rebuilt from the store at any time. */
  allocator: AllocatorMemory | null
  dispatcher: DispatcherMemory
}

/** `waitsFor` is the ID of the old task that must stop first, or `''`. The start waits only until `waitUntil`. */
type DelayedStart = { waitsFor: string; isDelayOver: boolean; delayUntil: number; waitUntil: number }

/** One rolling update. Each worker updates one slot at a time, and `Parallelism` limits the number of workers. */
export type Update = {
  readonly serial: number
  /** The target. While the service has this spec, no other update starts. */
  readonly spec: ApiServiceSpec
  readonly isRollback: boolean
  /** Slots that no worker has started with. */
  waitingSlots: DirtySlot[]
  /** The number of busy workers. */
  busyWorkers: number
  readonly dirtySlotCount: number
  /** The tasks that workers wait for, by ID: `start`, until the task may start, or `running`, until it runs. */
  awaitedTasks: Record<string, 'start' | 'running'>
  /** The tasks that this update created, by ID. */
  newTasks: Record<string, NewTask>
  /**
   * New tasks that ended while the last workers were busy. Swarm does not check for failures then, so they are checked
   * when the monitoring after the last slot begins.
   */
  uncheckedTasks: string[]
  failureCount: number
  /** A failure stopped the update: workers get no further slots. */
  isStopped: boolean
  /** All slots are done, and the new tasks are monitored for failures. */
  isMonitoring: boolean
}

export type DirtySlot = {
  /** The IDs of the slot's tasks when the update began. */
  readonly tasks: readonly string[]
  /** `false` if none of these tasks was meant to run when the update began. */
  readonly isLive: boolean
}

type NewTask = {
  /** Tasks to shut down once this one runs (start-first). */
  readonly oldTaskIds: readonly string[]
  /** When the worker noticed that the task was running or had ended. */
  noticedAt: number | null
  hasFailed: boolean
}

type ReaperMemory = {
  /** Slots whose history may be too long, by `slotKey`. */
  slots: KeySet
  /** Tasks to delete, by ID. */
  tasks: KeySet
  /** When the next run is due; `null` if none is scheduled. */
  due: number | null
}

export type SchedulerMemory = {
  /** The tasks that hold cluster volumes, by ID. Missing until there is one. */
  tasksWithVolumes?: Record<string, true>
  /** Pending tasks without a node, by ID. */
  unassigned: KeySet
  /** Pending tasks that were created for one node, by ID. */
  bound: KeySet
  nodes: Record<string, NodeReservations>
  /** The times of task failures, by `specKey` and node ID. */
  failures: Record<string, Record<string, number[]>>
  /** The first commit since the last scheduling pass; `null` if no pass is due. */
  firstCommitAt: number | null
  lastCommitAt: number
}

/** The reserved resources and the active tasks of a node. */
export type NodeReservations = {
  nanoCpus: number
  memoryBytes: number
  activeTasks: number
  activeByService: Record<string, number>
}

type DispatcherMemory = {
  /** The reports since the last flush, oldest first. The first one schedules the next flush. */
  reports: TaskReport[]
  /** Nodes whose agents can reach the leader and will register soon, by ID. */
  registering: Record<string, true>
  /** The times of recent registrations, by node ID. More than three in eight seconds are refused. */
  recentRegistrations: Record<string, number[]>
  /** Nodes without a heartbeat, by ID, and the serial of the timer that marks them down or orphans their tasks. */
  missingNodes: Record<string, number>
  missingNodeSerial: number
  /** Changes that the agents have not received yet, by node ID: the task of each change, and when they are sent. */
  assignments: Record<string, { taskIds: string[]; due: number }>
}

export type TaskReport = {
  readonly taskId: string
  /** The name of the machine that sent the report. */
  readonly machine: string
  readonly status: TaskStatus
  /** The report is stored even if it changes nothing. */
  readonly isRepeated: boolean
}

export type AllocatorMemory = {
  /** Allocated addresses, by network ID. */
  allocatedAddresses: Record<string, AllocatedAddresses>
  /** The VXLAN ID of the last new overlay network. IDs are assigned in sequence. */
  lastVxlanId: number
  /** The last published port that the allocator chose, by protocol. */
  lastPorts?: Readonly<Record<string, number>>
  /** Tasks that wait for their own addresses or those of their service, by ID. */
  waitingTasks: KeySet
  /** Nodes that got no address in one of their networks because none was free, by ID. */
  unattachedNodes: Record<string, true>
}

/** Addresses are offsets in their subnet. The search for a free one starts after `last`. */
export type AllocatedAddresses = { last: number; used: Record<number, true> }

export type Stored = {
  readonly node: StoredNode
  readonly service: StoredService
  readonly task: StoredTask
  readonly network: StoredNetwork
  readonly secret: StoredSecret
  readonly config: Config
  readonly volume: StoredVolume
}

export type Kind = keyof Stored

/** One write to the store. `before` is `null` for a creation, `after` for a removal. */
export type StoreChange =
  | { [K in Kind]: { readonly kind: K; readonly before: Stored[K] | null; readonly after: Stored[K] | null } }[Kind]
  | { readonly kind: 'cluster'; readonly before: StoredCluster; readonly after: StoredCluster }
