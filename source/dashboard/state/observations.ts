import type { ConnectionStatus, RecordedEntry } from '../../recording/entry.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import type { ResourceRef } from '../../swarm/api/references.ts'
import type { ApiLoad } from '../../swarm/api/simulation.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { NodeHealth } from '../../swarm/nodes/health.ts'
import type { NodeUsage, Usage } from '../../swarm/nodes/usage.ts'
import type { DisplayClock } from './display-clock.ts'
import type { TaskHistory } from './task-history.ts'

/**
 * The state of a swarm at one moment of a recording, or of this session: the data that the live dashboard had then.
 * `at`: by the recorder's clock, milliseconds since 1970.
 */
export type PastMoment = {
  readonly at: number
  /**
   * The last reading before or at this moment; `null` before the first. It is the same object for all moments up to the
   * next reading.
   */
  readonly reading: PastReading | null
  readonly link: ConnectionStatus
  readonly statusTimes: StatusTimes
  readonly journal: readonly JournalEntry[]
  readonly taskHistory: TaskHistory
  readonly trends: readonly TrendSample[]
  readonly nodeReports: NodeReports
  /** Objects that screens need in addition to the reading, by `resourceKey`, if they were recorded. */
  readonly resources: Readonly<Record<string, { readonly value: unknown; readonly receivedAt: number }>>
}

export type PastReading = {
  /** Without the fields that are never recorded. */
  readonly api: ApiReading
  readonly receivedAt: number
  readonly roundTripMs: number
  /** The name of the host that gave the reading. */
  readonly host: string
  /** The seconds that passed in the swarm per real second; 1 except in a simulation. */
  readonly pace: number
}

/**
 * The moment to find. `from`: the current moment. `reading`: the next one at which a reading or a change of the
 * connection was recorded.
 */
export type SeekTarget =
  | { readonly kind: 'time'; readonly at: number }
  | { readonly kind: 'first' | 'last' }
  | { readonly kind: 'reading' | 'event'; readonly from: number; readonly direction: 1 | -1 }
  /** The next event whose text or names contain `text`. */
  | { readonly kind: 'find'; readonly text: string; readonly from: number; readonly direction: 1 | -1 }

/** An overview of a recording for the bar at the bottom of the screen. Times as in `PastMoment`. */
export type PastOutline = {
  /** The first and the last recorded time. */
  readonly from: number
  readonly to: number
  /** In order of time. Periods of the same kind do not overlap. */
  readonly periods: readonly PastPeriod[]
  /** Events worth jumping to, in order of time. Routine events are left out. */
  readonly events: readonly PastEvent[]
  /** The clock for all displayed times. */
  readonly clock: DisplayClock
}

/**
 * `election`: the engine answered, but the swarm had no leader.
 * `no-quorum`: a majority of the managers was lost.
 * `below-desired`: a service had fewer running slots than it should.
 * `unseen`: nothing was recorded.
 */
export type PastPeriod = {
  readonly kind: 'election' | 'no-quorum' | 'no-answer' | 'below-desired' | 'unseen'
  readonly from: number
  readonly to: number
}

export type PastEvent = { readonly at: number; readonly weight: 'info' | 'warning' | 'danger' }

/** `cluster`: built once for each reading, not for each frame. */
export type Reading = {
  readonly cluster: Cluster
  /** By this machine's clock. */
  readonly receivedAt: number
  readonly roundTripMs: number
  /**
   * This machine's clock minus the engine's when the reading arrived. `now - clockOffsetMs` is the swarm's own time.
   */
  readonly clockOffsetMs: number
  readonly host: number
  /** In the past: the seconds that passed in the swarm per real second. */
  readonly pace?: number
  /** How old the oldest tasks were when the reading arrived, if it could not check them all. */
  readonly tasksAgeMs?: number
  /** The cluster has nodes and services, but no tasks yet. */
  readonly isEarly?: true
}

/**
 * The times at which the nodes and the leader got their present status, which the API does not report. By the clock of
 * `displayNow`.
 */
export type StatusTimes = {
  /** A status with this time may be older. Omitted before the first reading. */
  readonly firstReadAt?: number
  /** `isExact`: swarmtop observed the change of leader. Otherwise this node may have been the leader before `since`. */
  readonly leader: { readonly nodeId: string; readonly since: number; readonly isExact: boolean } | null
  /** By node ID. */
  readonly nodes: Readonly<Record<string, NodeStatusTimes>>
}

export type NodeStatusTimes = {
  readonly state: string
  readonly stateSince: number
  readonly reachability: string
  readonly reachabilitySince: number
  readonly availability: string
  readonly availabilitySince: number
  /** The role, and whether the node is a raft member. */
  readonly role: string
  readonly roleSince: number
}

/** An entry of the event strip. `repeated` is omitted while there is one failure of its kind. */
export type JournalEntry = RecordedEntry & { readonly number: number; readonly repeated?: RepeatedFailure }

/** Equal failures that share an entry. The entry itself describes the latest one. `tasks`: names such as `api.3`. */
export type RepeatedFailure = {
  readonly times: number
  /** The failures began before the first one that is counted. */
  readonly isMinimum?: boolean
  /** The time of the oldest failure, by the swarm's clock. */
  readonly firstAt: number
  readonly tasks: ReadonlySet<string>
  readonly nodes: ReadonlySet<string>
  /** The single failures, while they may turn out to belong to restarts of different engines. */
  readonly parts?: readonly RecordedEntry[]
}

/**
 * The swarm at one reading, for the charts. It covers the time from the previous reading, `from`, to its own, `at`,
 * both by the clock of `displayNow`. If readings failed in between, `from` equals `at`.
 */
export type TrendSample = {
  readonly from: number
  readonly at: number
  readonly running: number
  readonly desired: number
  /** Tasks that failed since the previous sample. */
  readonly failures: number
  readonly roundTripMs: number
  /** Omitted if no node is measured. */
  readonly usage?: UsageSample
  /** Of all services of a simulation. Omitted if none has a load. */
  readonly requests?: RequestRates
  /** The loads of the services. Only the newest sample has them. */
  readonly loads?: readonly ApiLoad[]
}

/**
 * One round of measurements. `nodes`: shares of each node's capacity. `services`: the sums over the measured tasks of
 * the largest services. `takenAt`: by this machine's clock.
 */
export type UsageSample = {
  readonly takenAt: number
  readonly nodes: UsageTable
  /** The nodes whose numbers include only their tasks. */
  readonly lowerBoundIds: readonly string[]
  readonly services: UsageTable
  /** The round without the nodes that are late, whose last numbers it repeats. Omitted if none is late. */
  readonly fresh?: UsageSample
}

/** A number for each ID, or NaN if it is not reported. Lists of plain numbers take a fraction of the memory of maps. */
export type UsageTable = { readonly ids: readonly string[] } & { readonly [Name in keyof Usage]: readonly number[] }

/** Requests a second. */
export type RequestRates = { readonly served: number; readonly failed: number }

/** The data that the engines of nodes have reported in the last minutes, by node ID. `usage`: oldest first. */
export type NodeReports = {
  readonly usage: ReadonlyMap<string, readonly Reported<NodeUsage>[]>
  /** `sameDiskSince`: the first report since the disk became low, or stopped being low. */
  readonly health: ReadonlyMap<string, Reported<NodeHealth> & { readonly sameDiskSince: number }>
}

/** `at`: by this machine's clock. */
export type Reported<T> = { readonly at: number; readonly value: T }

/**
 * An object, or a list of objects, that screens need in addition to the nodes, services and tasks of a reading. It is
 * read while a screen needs it. Networks are always read, because the doctor warns about their addresses.
 * `value`: the last answer, unchanged; `null` before the first. It stays if later requests fail.
 */
export type Resource = {
  readonly ref: ResourceRef
  /** The ID of the running request; `null` if there is none. */
  readonly requestId: number | null
  readonly requestedAt: number
  readonly value: unknown
  /** By this machine's clock; `null` before the first answer. */
  readonly receivedAt: number | null
  /** Why the last request failed; `null` if it succeeded. */
  readonly problem: EngineProblem | null
}
