import type { HoldCause } from '../operations/maintenance/maintenance.ts'
import type { MembershipChange } from '../operations/membership/membership-change.ts'
import type { Operation } from '../operations/operation.ts'
import type { PortPlace } from '../operations/progress/port-places.ts'
import type { HaltedServices, ResultDetail } from '../operations/progress/result-detail.ts'
import type { Fault } from '../operations/questions/question.ts'
import type { Reminder, SequenceStop, SequenceTitle } from '../operations/sequence.ts'
import type { SwarmEvent } from '../swarm/cluster/cluster.ts'
import type { EngineProblem } from '../swarm/connection/engine-problem.ts'

/**
 * `asked`: the operation was requested. `left`: swarmtop stopped tracking it before it had a result. `isAfterFailure`: the
 * result replaces the last failure of the same operation.
 */
export type OperationResult =
  | { readonly kind: 'asked' }
  | {
      readonly kind: 'converged'
      readonly detail: ResultDetail
      readonly afterMs: number
      readonly isAfterFailure?: true
      readonly portPlaces?: readonly PortPlace[]
    }
  | { readonly kind: 'failed'; readonly detail: ResultDetail }
  | { readonly kind: 'left' }

/**
 * `failing`: services that failed before the sequence, and still do. `done`, `of`: numbers of operations. `isAfterDone`: the
 * result replaces the last success of the same sequence.
 */
export type SequenceResult = SequenceLeftovers &
  (
    | {
        readonly kind: 'converged'
        readonly afterMs: number
        readonly failing?: readonly string[]
        readonly reminder?: Reminder
      }
    | {
        readonly kind: 'broken-off'
        readonly stop: SequenceStop
        readonly done: number
        readonly of: number
        readonly isAfterDone?: true
      }
  )

/** Names of services. An empty list is left out. */
export type SequenceLeftovers = {
  /** They keep an old version after a rotation, or the new one after its undo. */
  readonly leftOut?: readonly string[]
  /** The sequence has left them out, because someone else's deploy has replaced their tasks. */
  readonly deployed?: readonly string[]
  /** From recordings of versions that overwrote the spec from before someone else's deploy. */
  readonly lostRollbacks?: readonly string[]
  /** The drains of the sequence have left them without their tasks. */
  readonly halted?: HaltedServices
}

/**
 * `skipped`: nodes that a finished maintenance has left out. `reason`: why it is on hold, or the versions of a finished node; otherwise `''`. `cause`: the
 * same as data, if the reason is an operation or a change by another user.
 */
export type MaintenanceEvent = {
  readonly what:
    | 'begun'
    | 'gone-on'
    | 'handed-over'
    | 'command-started'
    | 'reboot-started'
    | 'held'
    | 'done'
    | 'skipped'
    | 'over'
  readonly nodes: readonly string[]
  readonly skipped: readonly string[]
  readonly reason: string
  readonly cause?: HoldCause
}

/** The connection to the swarm. `since`: the start of this status, by this machine's clock. */
export type ConnectionStatus =
  | { readonly kind: 'connecting'; readonly since: number }
  | { readonly kind: 'live' }
  /** A reading is late. The cause may be the engine, or a missing leader. */
  | { readonly kind: 'late'; readonly since: number }
  /**
   * The engine answers, but the swarm has no leader. `election`: the managers may be electing one. `no-quorum`: a
   * majority of the managers is lost.
   */
  | {
      readonly kind: 'no-leader'
      readonly phase: 'election' | 'no-quorum'
      readonly since: number
      /** The error of the failed call. */
      readonly problem?: EngineProblem & { readonly kind: 'no-leader' }
    }
  | { readonly kind: 'failed'; readonly problem: EngineProblem; readonly since: number; readonly retryAt: number }

/**
 * An entry of the journal. `at`: by this machine's clock, or by the clock of the simulation. `isInPause`: the event
 * happened at an unknown time while swarmtop was paused.
 */
export type RecordedEntry = { readonly at: number } & (
  | { readonly kind: 'happening'; readonly happening: SwarmEvent; readonly isInPause?: true }
  | {
      readonly kind: 'operation'
      readonly operation: Operation
      readonly result: OperationResult
      readonly command: string
    }
  | { readonly kind: 'sequence'; readonly title: SequenceTitle; readonly result: SequenceResult }
  | ({ readonly kind: 'maintenance' } & MaintenanceEvent)
  /** `isCommand`: a single command ran instead of a shell. The command and the typed text are never stored. */
  | { readonly kind: 'shell'; readonly task: string; readonly node: string; readonly isCommand: boolean }
  | { readonly kind: 'fault'; readonly fault: Fault }
  | { readonly kind: 'new-cluster'; readonly name: string; readonly result: NewClusterResult }
  | {
      readonly kind: 'membership'
      readonly action: MembershipChange['action']
      readonly name: string
      readonly result: MembershipResult
    }
  /** `isSimulated`: the engine belongs to a simulation, so the entry names its machine instead of the problem. */
  | {
      readonly kind: 'no-answer'
      readonly host: string
      /** The name of a discovered manager, whose URL has only its address. */
      readonly node?: string
      readonly problem: EngineProblem
      readonly isSimulated: boolean
    }
  | {
      readonly kind: 'host-changed'
      readonly from: string
      readonly to: string
      /** The names of both managers, if they are known and differ. */
      readonly nodes?: { readonly from: string; readonly to: string }
    }
  | { readonly kind: 'leader-lost' }
  | { readonly kind: 'quorum-lost' }
  | { readonly kind: 'answers-again'; readonly afterMs: number }
  /** The first reading after a pause of swarmtop. */
  | { readonly kind: 'resumed'; readonly pausedMs: number }
  /** `text`: a sentence that says which recording stopped, and why. */
  | { readonly kind: 'recording-stopped'; readonly text: string }
  /** `text`: a sentence that says which part of the history was deleted to free memory. */
  | { readonly kind: 'memory-short'; readonly text: string }
)

/**
 * `seen`: a reading shows the new cluster, which another user may have forced. `made-good`: the steps after it are
 * done, so the swarm has recovered.
 */
export type NewClusterResult =
  | { readonly kind: 'asked' }
  | { readonly kind: 'failed'; readonly text: string }
  | { readonly kind: 'seen' }
  | { readonly kind: 'made-good' }

export type MembershipResult =
  | { readonly kind: 'asked' }
  | { readonly kind: 'done' }
  | { readonly kind: 'failed'; readonly text: string }
