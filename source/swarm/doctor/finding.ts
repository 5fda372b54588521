import type { ClusterService, StartupState } from '../cluster/cluster.ts'
import type { MissingData } from '../cluster/data/local-data.ts'
import type { AddressUse } from '../cluster/placement/address-use.ts'
import type { ServiceKind } from '../cluster/service-kind.ts'
import type { TaskEnd } from '../cluster/slots/task-end.ts'
import type { PauseOutlook } from '../cluster/updates/update-condition.ts'
import type { StalledUpdate } from '../cluster/updates/updates.ts'
import type { KnownFault } from '../network/known-faults.ts'
import type { NodeHealth } from '../nodes/health.ts'
import type { Network } from '../snapshot/network.ts'
import type { Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import type { Subject, Subjects } from './subject.ts'

/** A problem of a swarm, or a tip, as data. `explainFinding` turns it into text. */
export type Finding = FindingData & {
  /** Unique in a diagnosis. The same finding has the same ID in the next reading. */
  readonly id: string
  readonly severity: Severity
  readonly subjects: Subjects
  /**
   * The dashboard and the commands differ only in phases. `starting`: tasks are missing, but start as usual. That counts
   * for `status` and `watch`, but is not shown as a problem. `just-ended`: the problem is over and counts for nothing,
   * but the dashboard keeps it for a while, so that it can be read.
   */
  readonly phase?: 'starting' | 'just-ended'
}

/** `advice` is a tip. It affects neither the verdict nor the exit code. */
export type Severity = (typeof SEVERITIES)[number]
/** The worst first. */
export const SEVERITIES = ['critical', 'degraded', 'advice'] as const

/** Whether the finding is a problem now, apart from tasks that start as usual. */
export const isLastingProblem = ({ severity, phase }: Finding): boolean => severity !== 'advice' && phase !== 'starting'

export type FindingKind = Finding['kind']
export type FindingOf<Kind extends FindingKind> = Extract<Finding, { readonly kind: Kind }>

/**
 * Each kind of finding, with the data that its text needs in addition to the subjects. `status --json` contains the
 * kinds, and scripts match them: never rename one.
 */
type FindingData =
  | {
      readonly kind: 'quorum-lost'
      readonly reachable: number
      readonly members: number
      readonly majority: number
      readonly hasLeader: boolean
    }
  | { readonly kind: 'no-tolerance'; readonly members: number }
  | { readonly kind: 'manager-unreachable' }
  /** `vote`: `missing` until the machine is back, `kept` if only its agent is down, `lost` for an old entry. */
  | { readonly kind: 'manager-down'; readonly majority: number; readonly vote: 'missing' | 'kept' | 'lost' }
  /**
   * A node with the role `manager` outside raft. `origin`: it was promoted, or a forced new cluster has left it out. It
   * may be waiting for one of the `unreachableManagers`.
   */
  | {
      readonly kind: 'no-raft-member'
      readonly origin: 'promotion' | 'recovery' | 'probable-recovery'
      readonly isDown: boolean
      readonly unreachableManagers: readonly string[]
    }
  /** A node with the role `worker` in raft. */
  | { readonly kind: 'still-raft-member'; readonly unreachableManagers: readonly string[] }
  | { readonly kind: 'single-manager' }
  /** If this zone fails, the quorum is lost. `hasAllManagers`: every manager is in this zone. */
  | { readonly kind: 'one-zone'; readonly zone: string; readonly hasAllManagers: boolean; readonly members: number }
  | { readonly kind: 'even-managers'; readonly members: number }
  | { readonly kind: 'too-many-managers'; readonly members: number }
  /**
   * The engine that answered us is listed as Down. `listed`: its address in the swarm. `own`: the address that the
   * engine itself reports. Either may be `''`.
   */
  | { readonly kind: 'down-but-answers'; readonly listed: string; readonly own: string }
  /**
   * A manager has a new address, but the others still use the one with which it joined. `listed`: the old address.
   * `own`: the new one.
   */
  | { readonly kind: 'manager-moved'; readonly listed: string; readonly own: string }
  /** `docker info` on the node probably shows `Swarm: error`: the node rejects tasks on overlay networks. */
  | { readonly kind: 'agent-stuck' }
  /** The node did so until `lastAt`. The tasks run elsewhere, so nothing shows whether it still would. */
  | { readonly kind: 'agent-was-stuck'; readonly lastAt: number }
  /** The root CA, which signs the certificates of all nodes, expires soon or has expired. */
  | { readonly kind: 'root-ends'; readonly expiresAt: number; readonly remainingMs: number }
  /** A rotation of the root CA waits for the subjects: nodes that are down. */
  | { readonly kind: 'rotation-waits' }
  | {
      readonly kind: 'crash-loop'
      readonly service: string
      readonly times: number
      /** Swarm may have deleted earlier failures. */
      readonly isMinimum: boolean
      readonly withinMs: number
      readonly end: TaskEnd
      /** The cause of the last error; `''` if it is unknown. */
      readonly cause: string
      /** The task that failed last. */
      readonly task: Task
      readonly spec: Service
    }
  /** Slots that run again after failures. `end`: of the last failure. `since`: from when all of them run. */
  | {
      readonly kind: 'recovered'
      readonly service: string
      readonly times: number
      /** Swarm may have deleted earlier failures. */
      readonly isMinimum: boolean
      readonly withinMs: number
      readonly end: TaskEnd
      readonly since: number
    }
  /** `cause`: the scheduler's error, or the constraint that explains it; `''` without an error. `isDropped`: a node fits. */
  | { readonly kind: 'pending'; readonly service: string; readonly cause: string; readonly isDropped: boolean }
  /** A global service without tasks. `hasMatchingNodes`: some nodes meet its constraints, but take no tasks. */
  | { readonly kind: 'no-node'; readonly cause: string; readonly hasMatchingNodes: boolean }
  /** Slots of a timer whose next run has not begun. */
  | { readonly kind: 'run-overdue'; readonly service: string }
  /** Tasks that stay in a state before Running. `task`: one of them. `node`: its name, or `its node` for several. */
  | {
      readonly kind: 'stuck-task'
      readonly state: StartupState
      readonly spec: Service
      readonly task: Task
      readonly node: string
      /** The cause of the error that holds the task; `''` without one. */
      readonly cause: string
    }
  /** `cause`: text such as `m3 is down`, or `''`. `lastTask`: a task that Swarm does not restart, or null. */
  | {
      readonly kind: 'short'
      readonly running: number
      readonly desired: number
      readonly serviceKind: ServiceKind
      readonly cause: string
      readonly lastTask: Task | null
      /** The cause of the error of `lastTask`; `''` if it is unknown. */
      readonly lastCause: string
      readonly hasTaskOnDownNode: boolean
      readonly spec: Service
    }
  | {
      readonly kind: 'update-paused'
      readonly isRollback: boolean
      readonly message: string
      readonly newTasks: PauseOutlook
    }
  /** Slots whose old task runs while the new one can't start. */
  | {
      readonly kind: 'update-blocked'
      readonly service: string
      readonly cause: string
      /** Set if a node has accepted the new task, and an error holds it there. `cause`: of that error; `''` if unknown. */
      readonly stuck?: { readonly task: Task; readonly cause: string }
    }
  /** Swarm is rolling back a failed update, or has just done so. */
  | { readonly kind: 'update-rolled-back'; readonly message: string; readonly isDone: boolean }
  | ({ readonly kind: 'update-stalled' } & StalledUpdate)
  /** Slots of one service that do not run on the node with their data. `missing`: in the order of the subjects. */
  | { readonly kind: 'data-left'; readonly service: string; readonly missing: readonly [MissingData, ...MissingData[]] }
  /** A slot has moved with a shared volume that was created by hand, and its new node may lack that volume. */
  | { readonly kind: 'unchecked-volume'; readonly moved: MissingData }
  /**
   * `isReplaced`: the replicated services that had tasks there run all their tasks elsewhere. `modes`: the modes of all
   * services that had tasks there, without jobs. `hasJobs`: jobs have unfinished tasks there.
   */
  | {
      readonly kind: 'node-down'
      readonly isReplaced: boolean
      readonly modes: 'replicated' | 'global' | 'mixed'
      readonly hasJobs: boolean
    }
  | { readonly kind: 'node-unready' }
  /** The `detail` of each node says how often it was down. */
  | { readonly kind: 'node-flapping' }
  /** `times`: the recent restarts of a node's engine. `starting` and `running`: the slots of the latest one. */
  | {
      readonly kind: 'engine-restarted'
      readonly times: number
      readonly starting: number
      readonly running: number
      /** All lost tasks of the latest restart may also have ended by themselves. */
      readonly isGuess: boolean
    }
  /** Slots with an old task that does not stop, or with several running tasks. Their `detail` names tasks and nodes. */
  | { readonly kind: 'stop-overdue' }
  | { readonly kind: 'duplicate-task'; readonly service: string }
  /** A node that is down, and whose hostname a newer node has. */
  | { readonly kind: 'dead-double' }
  /** `docker service ls` counts tasks on nodes that are down: `downNodes`. The subjects are the services. */
  | { readonly kind: 'dead-counted'; readonly tasks: number; readonly downNodes: readonly string[] }
  /** `docker service ls` counts tasks of removed nodes, which an old engine has left. The subjects are the services. */
  | { readonly kind: 'removed-counted' }
  | { readonly kind: 'mixed-digests'; readonly service: string; readonly image: string }
  /** The subjects use the older version of a secret or config in their `detail`. `renewed`: the names of the other services. */
  | { readonly kind: 'mixed-versions'; readonly newVersion: string; readonly renewed: readonly string[] }
  | { readonly kind: 'moved-tag'; readonly image: string }
  /** The task history limit is too low to show a crash loop. */
  | { readonly kind: 'short-history'; readonly limit: number }
  /** The label `swarmtop.keeps-running` is neither `true` nor `false`. */
  | { readonly kind: 'invalid-label'; readonly value: string }
  /** The subjects are well-known stores that run on one volume or path. */
  | { readonly kind: 'shared-data'; readonly source: string; readonly hasOldOptions: boolean }
  /** The `detail` of each service says what its settings do to its data. */
  | { readonly kind: 'unsafe-database' }
  /** The subjects are well-known stores of different stacks. `network`: `null` if the networks were not read. */
  | { readonly kind: 'shared-name'; readonly name: string; readonly network: string | null }
  /** `services`: the names of those without a reservation or limit, by the ID of the manager. */
  | { readonly kind: 'unreserved-on-manager'; readonly services: ReadonlyMap<string, readonly string[]> }
  | { readonly kind: 'no-spare-node'; readonly because: 'placement' | 'host-port' | 'max-replicas' }
  | { readonly kind: 'all-on-one-node' }
  | { readonly kind: 'single-replica' }
  | { readonly kind: 'node-drained' }
  | { readonly kind: 'drained-with-tasks' }
  | { readonly kind: 'node-paused' }
  /** Nodes without replicas, to which a rebalance would move some. */
  | { readonly kind: 'idle-node' }
  | { readonly kind: 'mixed-engines'; readonly usualVersion: string }
  /** The `detail` of each node has its numbers as text. */
  | { readonly kind: 'low-disk' }
  | { readonly kind: 'clock-off' }
  | { readonly kind: 'unused-images' }
  | { readonly kind: 'no-memory-cgroup' }
  /** The subjects are overlay networks. `isFull`: they have no free address. */
  | { readonly kind: 'few-addresses'; readonly isFull: boolean }
  /** The `detail` of each network says what its subnet overlaps. */
  | { readonly kind: 'subnet-overlap' }
  /** Encrypted networks. `deviant`: the nodes whose engines exchange no encrypted packets with the others. */
  | { readonly kind: 'mixed-encryption'; readonly deviant: readonly string[] }
  /** A result of the dashboard's network check. The subjects are the nodes to examine. */
  | ({ readonly kind: 'network-fault' } & KnownFault)

/** A finding as a check returns it. `id` is needed only if a diagnosis can have several findings of this kind. */
export type CheckResult = FindingData & Pick<Finding, 'severity' | 'subjects' | 'phase'> & { readonly id?: string }

/** Returns one finding about all subjects, or no finding if there are no subjects. */
export function groupIntoFinding<const F>(
  subjects: readonly Subject[],
  finding: F,
): readonly (F & { readonly subjects: Subjects })[] {
  const [first, ...others] = subjects
  return first === undefined ? [] : [{ ...finding, subjects: [first, ...others] }]
}

/**
 * `text` describes the problem in one line, and `why` its consequences. Neither ends with a full stop. Both contain
 * untrusted text.
 */
export type Explanation = { readonly text: string; readonly why: string }

/** A function for each kind of finding, which explains it. `now`: milliseconds by the swarm's clock. */
export type Explanations = {
  readonly [Kind in FindingKind]: (finding: FindingOf<Kind>, now: number) => Explanation
}

/** Facts that the checks need and that are not in a single reading. */
export type DiagnosisContext = {
  /** When each node was first seen with its present availability, by node ID. Times are by the swarm's clock. */
  readonly availabilitySince: Pick<ReadonlyMap<string, number>, 'get'>
  /** The same for the role together with the raft membership. */
  readonly roleSince: Pick<ReadonlyMap<string, number>, 'get'>
  /** When Swarm marked each node as down, oldest first, by node ID. Swarm itself keeps no record of that. */
  readonly outages: ReadonlyMap<string, readonly number[]>
  /** The managers that a forced new cluster has left out, if swarmtop has seen that. */
  readonly formerManagerIds: readonly string[]
  /** The operators of nodes in maintenance, by node ID. Untrusted text. */
  readonly maintainedBy: ReadonlyMap<string, string>
  /** The address use of overlay networks, by network ID. Empty if the networks were not read. */
  readonly addressUse: ReadonlyMap<string, AddressUse>
  /** The networks of the swarm and of the connected engine. Empty if they were not read. */
  readonly networks: readonly Network[]
  /** By node ID. Only nodes whose own engine was read. */
  readonly health: ReadonlyMap<string, NodeHealth>
  readonly networkFaults: readonly KnownFault[]
}

/** A service without a running task is critical, if it is meant to keep running. An unreported task may still run. */
export const rateShortage = ({ kind, running, unreported, isBelowTarget }: ClusterService): Severity =>
  isBelowTarget && running + unreported === 0 && kind === 'server' ? 'critical' : 'degraded'
