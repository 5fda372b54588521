import type { Groups } from '../../basics/sorted-lists.ts'
import type { ObservedTask } from '../life/task-life.ts'
import type { NodeAvailability, NodeRole } from '../rules/node-spec.ts'
import type { TaskState } from '../rules/task-states.ts'
import type { UpdateState } from '../rules/update-states.ts'
import type { Network } from '../snapshot/network.ts'
import type { Node, NodeState } from '../snapshot/node.ts'
import type { Service } from '../snapshot/service.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import type { Loss, Task } from '../snapshot/task.ts'
import type { ServiceKind } from './service-kind.ts'

/** A snapshot with its nodes, services and tasks linked to each other. `diagnose` finds its problems. */
export type Cluster = {
  readonly snapshot: Snapshot
  /** In `docker node ls` order: by hostname, in natural order. */
  readonly nodes: readonly ClusterNode[]
  /** In `docker service ls` order: by name, in natural order. */
  readonly services: readonly ClusterService[]
  readonly quorum: Quorum
  readonly nodeById: ReadonlyMap<string, ClusterNode>
  /** The names that earlier readings had, by node ID. `formatNodeName` uses them for removed nodes. */
  readonly lastNodeNames?: ReadonlyMap<string, string>
  /** The tasks that earlier readings had and Swarm has deleted, by service ID and `Slot.key`. Read them with `listDeletedTasks`. */
  readonly deletedTasks?: ReadonlyMap<string, { readonly slots: ReadonlyMap<string, readonly ObservedTask[]> }>
  /** The few deleted tasks that show where local data is. Read them with `listSlotHistory`. */
  readonly rememberedTasks?: RememberedTasks
  /** The `tasksByService` of the reading before, if these two lack the tasks that Swarm has deleted since. */
  readonly lastTasksByService?: Groups<Task> | undefined
  /** The networks that were read before, for their names. A reading has only their IDs. */
  readonly lastNetworks?: readonly Network[]
  readonly serviceById: ReadonlyMap<string, ClusterService>
  /** All tasks by `nodeId` and by `serviceId`, including those without a node and those of removed objects. */
  readonly tasksByNode: Groups<Task>
  readonly tasksByService: Groups<Task>
  /** Sums over all services except jobs. Idle slots are not desired. */
  readonly running: number
  readonly desired: number
}

/** By service ID and slot number, oldest first. */
export type RememberedTasks = ReadonlyMap<string, ReadonlyMap<number, readonly Task[]>>

/** The parts of a cluster that do not depend on the time of the reading. */
export type JoinedParts = Pick<
  Cluster,
  'nodes' | 'services' | 'nodeById' | 'serviceById' | 'tasksByNode' | 'tasksByService'
>

export type NodeIndex = Pick<Cluster, 'nodeById' | 'lastNodeNames'>

export type ClusterNode = {
  readonly node: Node
  /** The hostname, with the end of the ID if nodes share it. The ID if the hostname is not known yet. */
  readonly name: string
  /** Whether the engine of this node answered the reading. */
  readonly isSelf: boolean
  /** All tasks assigned to this node, in `docker node ps` order: by name in natural order, newest first. */
  readonly tasks: readonly Task[]
  /** The node does not report, so the states of its tasks are only the last known ones. */
  readonly isAbsent: boolean
  /** The numbers of tasks by `TaskActivity`. `unknown` leaves out those that Swarm has given up. */
  readonly running: number
  readonly stopping: number
  readonly unknown: number
  /** Resources reserved by assigned tasks that have not ended, as the scheduler counts them. */
  readonly reserved: { readonly nanoCpus: number; readonly memoryBytes: number }
  /** The higher of the reserved shares of CPU and memory. Can exceed 1. `null` if the capacity is unknown. */
  readonly reservedShare: number | null
}

export type ClusterService = {
  /** An update that Swarm paused only because tasks ended as they should is `completed` here. */
  readonly service: Service
  readonly kind: ServiceKind
  readonly slots: readonly Slot[]
  /** Slots with a task whose `TaskActivity` is `running`. The verdict is based on them. */
  readonly running: number
  /** Tasks that are stopping, in any slot. */
  readonly stopping: number
  /** Slots that may run: their node does not report, and Swarm has not marked it as down. */
  readonly unreported: number
  /**
   * Replicated service: its replicas. Global service: the nodes that should run a task. Job: the completions of this
   * iteration.
   */
  readonly desired: number
  /** The part of `desired` that should not run now: slots that have completed, or wait for their next run. */
  readonly idle: number
  readonly isBelowTarget: boolean
  /** The numbers of `docker service ls`. They can read 100/4, because stopping tasks still count as running. */
  readonly dockerCounts: { readonly running: number; readonly desired: number; readonly completed: number }
}

/** One slot of a service, such as `api.3`. A global service has one slot for each node. */
export type Slot = {
  /** Unique within the service: the slot number, or the node's ID for a global service. */
  readonly key: string
  /** `api.3`; `api.w1` for a global service. */
  readonly name: string
  /** 0 for global services. */
  readonly number: number
  /** In `docker service ps` order: the live task, then all others, newest first. */
  readonly tasks: readonly Task[]
  /** The newest task whose desired state is at most `running`, or `complete` for a job. */
  readonly liveTask: Task | null
  /** By `TaskActivity`, newest first. More than one task runs only by a fault of Swarm, or briefly in an update. */
  readonly runningTasks: readonly Task[]
  readonly stoppingTasks: readonly Task[]
  readonly isRunning: boolean
  /** `null` if the slot is running, or should not run. */
  readonly downReason: DownReason | null
  /** Set if the slot does not run, and should not: its service is not meant to keep running. */
  readonly idleReason: IdleReason | null
}

export type SlotOwner = Pick<ClusterService, 'service' | 'kind'>

export type IdleReason = {
  readonly kind: 'completed' | 'next-run'
  /** When the last task completed, or when the next one starts. */
  readonly at: number
  /** Docker's time of the end may be false, so `at` is when the run began. */
  readonly isEndUnknown?: true
}

/** The states before `running`, except `pending`, which has its own kind of `DownReason`. */
export type StartupState = Extract<
  TaskState,
  'new' | 'allocated' | 'assigned' | 'accepted' | 'preparing' | 'ready' | 'starting'
>

/**
 * The reason why a slot is not running. `explainDownReason` formats it for people. `isProbablyUnhealthy`: the task has
 * no error, but ended when its health check would have stopped it.
 */
export type DownReason =
  /** `nodeId`: set for tasks of global services and global jobs, which have a node from the start; otherwise `''`. */
  | { readonly kind: 'pending'; readonly error: string; readonly nodeId: string; readonly since: number }
  | {
      readonly kind: 'under-way'
      readonly state: StartupState
      /** `''` if the task has no node yet. */
      readonly nodeId: string
      readonly since: number
      /** An error for which the node does not give the task up. From Docker 29.7, a failed pull can stay like this for good. */
      readonly error?: string
    }
  | { readonly kind: 'waiting-to-start'; readonly nodeId: string; readonly since: number }
  /** The new task waits for the old one, which is stopping on `nodeId`. */
  | { readonly kind: 'stopping'; readonly nodeId: string; readonly since: number }
  /** The node does not report, and is not marked as down. The task may still run. */
  | { readonly kind: 'unreported'; readonly nodeId: string; readonly since: number }
  | { readonly kind: 'on-down-node'; readonly nodeId: string; readonly since: number }
  | {
      readonly kind: 'failing'
      readonly error: string
      readonly exitCode: number | null
      readonly nodeId: string
      readonly isProbablyUnhealthy?: true
      readonly times: number
      /** Swarm may have deleted earlier failures. */
      readonly isMinimum?: true
      readonly since: number
    }
  /** The task ended, and the restart policy of the service does not replace it. */
  | {
      readonly kind: 'ended'
      readonly state: TaskState
      readonly error: string
      readonly exitCode: number | null
      readonly isProbablyUnhealthy?: true
      readonly isLastRun?: true
      readonly nodeId: string
      readonly since: number
    }
  | { readonly kind: 'no-task' }

/**
 * The parts of a cluster that are compared between two readings. Callers may leave out unchanged nodes, services and
 * tasks, if they do so in both.
 */
export type ComparableCluster = Pick<Cluster, 'nodes' | 'services' | 'serviceById' | 'quorum' | 'rememberedTasks'> &
  NodeIndex & {
    readonly snapshot: Pick<Snapshot, 'clusterId' | 'takenAt' | 'tasks' | 'nodeVolumes'>
  }

/**
 * The raft members and their majority. Nodes with the role `manager` do not count by themselves: a node has a
 * `ManagerStatus` exactly while it is a raft member (moby/swarmkit manager/state/raft/raft.go, GetMemberlist).
 */
export type Quorum = {
  readonly members: readonly QuorumMember[]
  /** The members that can vote. An old entry is left out, even if Docker lists it as Reachable. */
  readonly reachable: number
  readonly majority: number
  /**
   * The number of reachable members that can still fail before the majority is lost. Negative if it is already lost.
   */
  readonly toleratedLosses: number
  readonly hasQuorum: boolean
  readonly leader: QuorumMember | null
  /** Nodes with the role `manager` that are not raft members. */
  readonly unjoinedManagers: readonly NodeIdentity[]
  readonly advice: readonly QuorumAdvice[]
  /** The change that leads to a recommended number of managers. `null` if the number is right, and without a quorum. */
  readonly recommendedChange: ManagerChange | null
}

/** `name` is untrusted text. */
export type NodeIdentity = { readonly nodeId: string; readonly name: string }

export type ManagerChange =
  | { readonly kind: 'promote' | 'demote'; readonly nodes: readonly NodeIdentity[] }
  /**
   * Managers without a vote come first: old entries, unreachable ones, or promoted nodes that have not joined. After
   * that, the number may be right.
   */
  | { readonly kind: 'restore'; readonly nodes: readonly NodeIdentity[] }
  /** `count` more machines have to join the swarm. */
  | { readonly kind: 'join'; readonly count: number }

/** The promotion comes first, so that the number of managers never drops. */
export type ZoneMove = { readonly promoted: NodeIdentity; readonly demoted: NodeIdentity }

export type QuorumMember = {
  readonly nodeId: string
  readonly name: string
  readonly address: string
  readonly isLeader: boolean
  /** Decided by `judgeVotes`. */
  readonly canVote: boolean
  /** Set for an old entry, which never votes again: the node as which its machine has joined again. */
  readonly successor: NodeIdentity | null
  readonly isDown: boolean
  /** `''` if no zone label is set. */
  readonly zone: string
}

export type QuorumAdvice =
  | { readonly kind: 'too-many-managers'; readonly members: number }
  | { readonly kind: 'even-managers'; readonly members: number }
  | { readonly kind: 'single-manager' }
  | { readonly kind: 'no-tolerance' }
  /** Members that are down still count for the majority until they are demoted. */
  | { readonly kind: 'down-but-counted'; readonly names: readonly string[] }
  /** If this zone fails, the quorum is lost. */
  | {
      readonly kind: 'one-zone'
      readonly zone: string
      readonly zones: readonly { readonly zone: string; readonly names: readonly string[] }[]
      /** `null` if no worker in another zone is suitable. */
      readonly move: ZoneMove | null
    }

/**
 * Why Swarm stopped an update: the task that ended, or Swarm's message if the task is unknown. `node`: `''` if the task
 * had no node.
 */
export type UpdateStop =
  | {
      readonly kind: 'task'
      readonly task: string
      readonly state: TaskState
      readonly node: string
      readonly error: string
      readonly isProbablyUnhealthy?: true
      /** The drain of its node has stopped the task. */
      readonly isDrained?: true
    }
  | { readonly kind: 'message'; readonly message: string }

/**
 * A change in the swarm between two readings. `at`: milliseconds since 1970 by the engine's clock. Recordings store
 * these objects, so their kinds and fields never change, and new fields are optional.
 */
export type SwarmEvent = { readonly at: number } & (
  | { readonly kind: 'leader-changed'; readonly from: string | null; readonly to: string | null }
  | { readonly kind: 'manager-reachability-changed'; readonly node: string; readonly isReachable: boolean }
  | { readonly kind: 'node-joined'; readonly node: string }
  | { readonly kind: 'node-removed'; readonly node: string }
  /** The node reports another hostname. `from`: its name before. */
  | { readonly kind: 'node-renamed'; readonly node: string; readonly from: string }
  | {
      readonly kind: 'node-state-changed'
      readonly node: string
      readonly from: NodeState
      readonly to: NodeState
      readonly message: string
    }
  | {
      readonly kind: 'node-availability-changed'
      readonly node: string
      readonly from: NodeAvailability
      readonly to: NodeAvailability
    }
  | { readonly kind: 'node-role-changed'; readonly node: string; readonly to: NodeRole }
  | { readonly kind: 'service-created'; readonly service: string }
  | { readonly kind: 'service-removed'; readonly service: string }
  | { readonly kind: 'service-scaled'; readonly service: string; readonly from: number; readonly to: number }
  | { readonly kind: 'service-image-changed'; readonly service: string; readonly from: string; readonly to: string }
  | {
      readonly kind: 'update-changed'
      readonly service: string
      readonly from: UpdateState | null
      readonly to: UpdateState
      /** Swarm's message. */
      readonly message: string
      /** The task that made Swarm stop the update, if it is known. */
      readonly stop?: UpdateStop
      /** Only for a completed update whose new tasks keep failing: how many replicas run. */
      readonly below?: { readonly running: number; readonly desired: number }
    }
  | {
      readonly kind: 'task-ended'
      readonly task: string
      readonly node: string
      /** `complete`: only for a service that is meant to keep running. */
      readonly state: 'failed' | 'rejected' | 'orphaned' | 'complete'
      readonly error: string
      readonly exitCode: number | null
      readonly isProbablyUnhealthy?: true
      /** If it is `node`, `at` is the time of the loss, long before the node reported the end. */
      readonly lostWith?: Loss
    }
  /** `cause`: the plain reason for the scheduler's `error`, if it is known. */
  | { readonly kind: 'task-pending'; readonly task: string; readonly error: string; readonly cause?: string }
  /** Tasks of one service that started, were stopped by Swarm, or ended without an error. */
  | {
      readonly kind: 'tasks-started' | 'tasks-stopped' | 'tasks-finished'
      readonly service: string
      readonly count: number
      readonly nodes: readonly string[]
    }
  /**
   * A task runs on another node than its predecessor, and the data of the predecessor stayed there. `task`: `api.3`, or
   * the name of a service with one replica. `isBack`: the slot ran on this node before and finds its old data there.
   * `what`: `data` if the service has only paths, which the nodes may share.
   */
  | {
      readonly kind: 'data-left'
      readonly task: string
      /** `''` if failed tasks have replaced the history of the slot. */
      readonly from: string
      readonly to: string
      readonly what: 'volume' | 'data'
      readonly isBack: boolean
      /** The task opens the data that another slot has written on this node. */
      readonly isOfOtherSlot?: boolean
      /** The volume is `external` in its stack, and no engine shows that it is local. */
      readonly mayBeShared?: boolean
    }
)
