import type { NodeIdentity } from '../../swarm/cluster/cluster.ts'
import type { SharedData } from '../../swarm/cluster/data/shared-data.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Tolerance } from '../consequences/tolerance.ts'
import type { Operation } from '../operation.ts'
import type { ResultDetail } from '../progress/result-detail.ts'
import type { Risk } from '../risks/risk.ts'

/** The effects of operations, found by running them in a simulated copy of the swarm. Names are for display only. */
export type Plan = {
  /** In the order in which they run. */
  readonly operations: readonly Operation[]
  /** Tasks that stop, start or are replaced, ordered by service and slot. */
  readonly moves: readonly PlannedMove[]
  /**
   * Tasks that are pending at the end. Tasks that were pending before are included only if an operation changes their
   * service.
   */
  readonly pendingTasks: readonly PlannedPendingTask[]
  /** Services that run fewer tasks than desired, for a while or permanently. The longest shortages come first. */
  readonly shortages: readonly PlannedShortage[]
  /** Names of the changed services whose tasks fail now and keep failing without being replaced. */
  readonly stillFailing: readonly string[]
  /** Images that the service has not run yet. The plan assumes that they start. */
  readonly assumptions: readonly PlannedAssumption[]
  /** Removed objects that new tasks need to start. */
  readonly missingObjects: readonly PlannedMissingObject[]
  /** The changed services afterwards, by ID. */
  readonly newSettings?: ReadonlyMap<string, Service>
  /** The data that several stores may write to afterwards, but not before. A changed service comes first in each. */
  readonly sharedData?: readonly SharedData[]
  /** The risks of the databases that the operations create. */
  readonly newDatabaseRisks?: readonly Risk[]
  /** Results of the updates that the operations start. */
  readonly updates: readonly PlannedUpdate[]
  readonly quorum: { readonly before: Tolerance; readonly during: Tolerance; readonly after: Tolerance }
  /** `null` if the leader does not change. */
  readonly leaderChange: PlannedLeaderChange | null
  /** Operations that the swarm refuses, with the engine's message. Later operations do not run either. */
  readonly refusals: readonly PlannedRefusal[]
  /** The first operation that keeps the later ones waiting. Left out if each one finishes. */
  readonly blocked?: PlannedBlock
  /** `limit`: the simulation was stopped before the swarm had settled. `afterMs` is measured on the swarm's clock. */
  readonly end: { readonly kind: 'converged' | 'limit'; readonly afterMs: number }
  /** Tasks may keep failing although they start in the copy, so `end` is no prediction. */
  readonly isOpenEnded?: true
  /** A clause that says why the plan is only an estimate; `null` if it is exact. */
  readonly estimateReason: string | null
}

export type PlannedMove = {
  readonly serviceId: string
  readonly service: string
  /** See `Slot.key`. */
  readonly slot: string
  /** `api.3`, or `api.w1` for a global service. */
  readonly task: string
  /**
   * - `moves`: the task is replaced, on another node or on the same one.
   * - `starts`: no task ran in this slot before.
   * - `ends`: the task stops as intended, for example after a scale down, or as a global task on a drained node.
   * - `lost`: the task stops and is not replaced although it should be. No node is suitable, or the restart condition
   *   is none.
   */
  readonly change: 'moves' | 'starts' | 'ends' | 'lost'
  readonly fails: PlannedFailure
  /**
   * `null` if no task ran before. Several nodes if any of `possibleTasks` may be affected and they run on different
   * nodes.
   */
  readonly from: readonly [NodeIdentity, ...NodeIdentity[]] | null
  /** `null` if no task starts. Several nodes if Swarm may choose any of them. */
  readonly to: readonly [NodeIdentity, ...NodeIdentity[]] | null
  /** All tasks to which this may happen. Usually only the task itself; more if Swarm chooses between equal tasks. */
  readonly possibleTasks: readonly [string, ...string[]]
  /** Number of tasks of the service with the same change and the same `fails`, if it is uncertain; otherwise `null`. */
  readonly count: PlannedCount | null
}

export type PlannedCount = { readonly least: number; readonly most: number }

/** Which task keeps failing: the old one (`before`), the new one (`after`), both (`always`) or none (`never`). */
export type PlannedFailure = 'never' | 'before' | 'after' | 'always'

/** `reason`: the scheduler's message, such as `no suitable node (insufficient resources on 2 nodes)`. */
export type PlannedPendingTask = {
  readonly serviceId: string
  readonly service: string
  readonly slot: string
  readonly task: string
  readonly reason: string
  /** The plain reason; `null` if the nodes do not show it. */
  readonly cause: string | null
  /** Whether the task was pending before the operations. */
  readonly wasPending: boolean
  /** The operations create its service. */
  readonly isServiceNew?: true
  /** All tasks that may be the pending one, since Swarm chooses between equal tasks. */
  readonly possibleTasks: readonly [string, ...string[]]
}

export type PlannedShortage = {
  readonly serviceId: string
  readonly service: string
  readonly desired: number
  /** Number of slots that keep running at the end. The two values differ if it is uncertain. */
  readonly leastRunningAfter: number
  readonly mostRunningAfter: number
  /** Whether the operations cause a shortage that stays. */
  readonly isPermanent: boolean
  /** The lowest number of running slots at any time. A task that is stopping does not count. */
  readonly lowestRunning: number
  /** Total time with fewer running slots than before and afterwards. */
  readonly durationMs: number
  /** The running tasks were slow to start. swarmtop has not seen why, and the plan assumes a quick start. */
  readonly mayTakeLonger?: true
}

export type PlannedAssumption = {
  readonly serviceId: string
  readonly service: string
  readonly image: string
  /** Other services whose tasks keep failing with this image. */
  readonly failingServices: readonly string[]
}

/** `name` is the ID if the object is a network, because a service refers to networks by ID only. */
type PlannedMissingObject = {
  readonly serviceId: string
  readonly service: string
  readonly kind: 'secret' | 'config' | 'network'
  readonly name: string
}

/** `to`: `null` if there is no leader at the end; several nodes if any of them may win the election. */
export type PlannedLeaderChange = {
  readonly from: NodeIdentity
  readonly to: readonly [NodeIdentity, ...NodeIdentity[]] | null
}

type PlannedRefusal = { readonly operation: Operation; readonly detail: ResultDetail }

/** `services`: their tasks find no suitable node, and the operation is not finished until they run. */
export type PlannedBlock = { readonly operation: Operation; readonly services: readonly string[] }

export type PlannedUpdate = {
  readonly serviceId: string
  readonly service: string
  /** `rollback_completed` is also used if the service reports `completed` after a rollback. */
  readonly state: 'completed' | 'paused' | 'rollback_completed' | 'rollback_paused' | 'unfinished'
  /** Swarm's message. The task's ID is replaced with its name, or with `a task` if any of several tasks may fail. */
  readonly message: string
}
