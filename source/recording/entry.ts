/* The entries of the journal. Recordings store these objects, so their kinds and field names must stay. */

import type { HoldCause } from '../operations/maintenance/maintenance.ts'
import type { MembershipChange } from '../operations/membership/membership-change.ts'
import type { Operation } from '../operations/operation.ts'
import type { PortPlace } from '../operations/progress/port-places.ts'
import type { HaltedServices, ResultDetail } from '../operations/progress/result-detail.ts'
import type { Fault } from '../operations/questions/question.ts'
import type { Reminder, SequenceStop, SequenceTitle } from '../operations/sequence.ts'
import type { SwarmEvent } from '../swarm/cluster/cluster.ts'
import type { EngineProblem } from '../swarm/connection/engine-problem.ts'

export type OperationResult =
  /** The operation was requested. */
  | { readonly kind: 'asked' }
  | {
      readonly kind: 'converged'
      readonly detail: ResultDetail
      readonly afterMs: number
      /** The result replaces the last failure of the same operation. */
      readonly isAfterFailure?: true
      readonly portPlaces?: readonly PortPlace[]
    }
  | { readonly kind: 'failed'; readonly detail: ResultDetail }
  /** swarmtop stopped tracking the operation before it had a result. */
  | { readonly kind: 'left' }

export type SequenceResult = SequenceLeftovers &
  (
    | {
        readonly kind: 'converged'
        readonly afterMs: number
        /** The services that failed before the sequence, and still do. */
        readonly failing?: readonly string[]
        readonly reminder?: Reminder
      }
    /** The sequence stopped early, or failed after its last operation. */
    | {
        readonly kind: 'broken-off'
        readonly stop: SequenceStop
        /** The number of finished operations. */
        readonly done: number
        /** The number of all operations. */
        readonly of: number
        /** The result replaces the last success of the same sequence. */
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

export type MaintenanceEvent = {
  readonly what:
    | 'begun'
    /** The user continued a maintenance that swarmtop had found unfinished. */
    | 'gone-on'
    /** A node is ready for the user's work. */
    | 'handed-over'
    | 'command-started'
    | 'reboot-started'
    /** swarmtop put the maintenance on hold. */
    | 'held'
    /** One node is finished. */
    | 'done'
    /** One node is left out. */
    | 'skipped'
    /** The whole maintenance has ended. */
    | 'over'
  /** The names of the nodes. For `over`, only those that are done. */
  readonly nodes: readonly string[]
  /** For `over`: the nodes that were left out. */
  readonly skipped: readonly string[]
  /** Why the maintenance is on hold, or the versions of a finished node. Otherwise `''`. */
  readonly reason: string
  /** The reason as data, if it is an operation or a change by another user. */
  readonly cause?: HoldCause
}

/** The connection to the swarm. */
export type ConnectionStatus =
  | { readonly kind: 'connecting'; readonly since: StatusStart }
  | { readonly kind: 'live' }
  /** A reading is late. The cause may be the engine, or a missing leader. */
  | { readonly kind: 'late'; readonly since: StatusStart }
  /** The engine answers, but the swarm has no leader. */
  | {
      readonly kind: 'no-leader'
      /** `election`: the managers may be electing a leader. `no-quorum`: a majority of the managers is lost. */
      readonly phase: 'election' | 'no-quorum'
      readonly since: StatusStart
      /** The error of the failed call. */
      readonly problem?: EngineProblem & { readonly kind: 'no-leader' }
    }
  | { readonly kind: 'failed'; readonly problem: EngineProblem; readonly since: StatusStart; readonly retryAt: number }

/** The time at which a status began, by this machine's clock. */
type StatusStart = number

/** An entry of the journal. */
export type RecordedEntry = {
  /** By this machine's clock, or by the clock of the simulation. */
  readonly at: number
} & (
  | {
      readonly kind: 'happening'
      /** A change in the swarm between two readings. "Happening" is the stored word for a `SwarmEvent`. */
      readonly happening: SwarmEvent
      /** The event happened at an unknown time while swarmtop was paused. */
      readonly isInPause?: true
    }
  | {
      readonly kind: 'operation'
      readonly operation: Operation
      readonly result: OperationResult
      readonly command: string
    }
  | { readonly kind: 'sequence'; readonly title: SequenceTitle; readonly result: SequenceResult }
  | ({ readonly kind: 'maintenance' } & MaintenanceEvent)
  /** The user opened a shell in a task. The command and the typed text are never stored. */
  | {
      readonly kind: 'shell'
      readonly task: string
      readonly node: string
      /** A single command ran instead of a shell. */
      readonly isCommand: boolean
    }
  | { readonly kind: 'fault'; readonly fault: Fault }
  | { readonly kind: 'new-cluster'; readonly name: string; readonly result: NewClusterResult }
  | {
      readonly kind: 'membership'
      readonly action: MembershipChange['action']
      readonly name: string
      readonly result: MembershipResult
    }
  | {
      readonly kind: 'no-answer'
      readonly host: string
      /** The name of a discovered manager, whose URL has only its address. */
      readonly node?: string
      readonly problem: EngineProblem
      /** The engine belongs to a simulation, so the entry names its machine instead of the problem. */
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
  /** The first reading after a lost connection. */
  | { readonly kind: 'answers-again'; readonly afterMs: number }
  /** The first reading after a pause of swarmtop. */
  | { readonly kind: 'resumed'; readonly pausedMs: number }
  /** The text says which recording stopped, and why. */
  | { readonly kind: 'recording-stopped'; readonly text: string }
  /** The text says which part of the history was deleted to free memory. */
  | { readonly kind: 'memory-short'; readonly text: string }
)

/** The progress of `docker swarm init --force-new-cluster`. */
export type NewClusterResult =
  | { readonly kind: 'asked' }
  | { readonly kind: 'failed'; readonly text: string }
  /** A reading shows the new cluster, which another user may have forced. */
  | { readonly kind: 'seen' }
  /** The swarm has recovered: the steps after the new cluster are done. */
  | { readonly kind: 'made-good' }

export type MembershipResult =
  { readonly kind: 'asked' } | { readonly kind: 'done' } | { readonly kind: 'failed'; readonly text: string }
