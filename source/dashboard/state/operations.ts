import type { Integer } from '../../basics/exact-json.ts'
import type { CommandPlanResult } from '../../operations/commands/ask-command.ts'
import type { UserCommand } from '../../operations/commands/user-command.ts'
import type { Consequence } from '../../operations/consequences/consequence.ts'
import type { InitSwarm, LeaveSwarm, MembershipChange } from '../../operations/membership/membership-change.ts'
import type { Operation, OperationOf } from '../../operations/operation.ts'
import type { Plan } from '../../operations/plan/plan.ts'
import type { FinishedService } from '../../operations/progress/finished-services.ts'
import type { Progress } from '../../operations/progress/progress.ts'
import type { HaltedServices } from '../../operations/progress/result-detail.ts'
import type { FailureReview } from '../../operations/progress/review-failure.ts'
import type { ImageChange } from '../../operations/questions/image-question.ts'
import type { Fault, NewCluster, Question, SendProbes } from '../../operations/questions/question.ts'
import type { Risk } from '../../operations/risks/risk.ts'
import type { EndedRotation } from '../../operations/secrets/way-back.ts'
import type { Sequence } from '../../operations/sequence.ts'
import type { OperationResult } from '../../recording/entry.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import type { EditForm, EditProposal } from './form.ts'

/** The operations of this session, and the question about the next one. */
export type OperationsState = {
  /** The last ID that was given to an operation, a sequence or a plan request. */
  readonly lastId: number
  /** The question on the screen. */
  readonly question: OpenQuestion | null
  /** Operations that have not ended. */
  readonly running: readonly RunningOperation[]
  /** Operations that run one after another and have not all ended. */
  readonly sequences: readonly RunningSequence[]
  /** Sequences that are done, while a failure of their services still counts against them. */
  readonly watched: readonly WatchedSequence[]
  /** The time of the warning that operations are still running, after the user tried to quit; `null` before that. */
  readonly quitWarnedAt: number | null
  /** The ID of the request for which a command runs on a copy of the swarm; `null` if none does. */
  readonly commandPlanId: number | null
  /** The edit that waits for the IDs of its secrets and configs. */
  readonly editLookup: (EditProposal & { readonly requestId: number }) | null
  /** The request for secrets or configs that waits for its file or its lookup. */
  readonly secretRequestId: number | null
  /** The last tasks whose containers the user has stopped. Left out before the first one. */
  readonly restartedTaskIds?: readonly string[]
  /** The rotations that can be undone, oldest first. */
  readonly rotations: readonly EndedRotation[]
  /** The last deploy or command that failed, while it has services to roll back. */
  readonly failedCommand: FailedCommand | null
  /** Failed operations that may still succeed, oldest first. */
  readonly reviewed: readonly ReviewedOperation[]
  /** The init, join or leave that has no answer yet. */
  readonly pendingMembership: MembershipChange | null
}

export type FailedCommand = {
  readonly operation: OperationOf<'deploy' | 'run-command'>
  readonly clusterBefore: Cluster
  readonly failedAt: number
}

export type ReviewedOperation = { readonly failed: RunningOperation; readonly review: FailureReview }

export const NO_OPERATIONS: OperationsState = {
  lastId: 0,
  question: null,
  running: [],
  sequences: [],
  watched: [],
  quitWarnedAt: null,
  commandPlanId: null,
  editLookup: null,
  secretRequestId: null,
  rotations: [],
  failedCommand: null,
  reviewed: [],
  pendingMembership: null,
}

export type OpenQuestion = {
  readonly request: ChangeRequest
  readonly question: Question
  /** The answer that Enter gives, unless a name must be typed. */
  readonly selectedAnswer: 'yes' | 'no'
  /** No was preselected whatever the risks are. A question that replaces this one keeps that. */
  readonly isNoPreselected?: true
  /** The user said yes, and the change waits for its plan, a registry or a reading. */
  readonly isConfirmed: boolean
  /** The last key if it did not answer the question. */
  readonly rejectedKey: RejectedKey | null
  /** Risks that appeared after the question opened. While there are any, Enter does not say yes. */
  readonly newRisks: NewRisks | null
  /** The part of the required name that was typed. */
  readonly typedName: string
  /** The number of UTF-16 units of `typedName` behind the caret. Left out: none. */
  readonly typedAfterCaret?: number
  readonly openedAt: number
  /** The question without the results of the plan. */
  readonly baseQuestion: Question
  /** The specs of the targets when the question was last updated. */
  readonly specFingerprints: SpecFingerprints
  /** `null` if none of the operations can be simulated. */
  readonly planRequest: QuestionPlanRequest | null
  /** The user has allowed new logins, to read the images and volumes on the nodes. */
  readonly mayLogIn?: true
  /** The form that has led to the question. Esc returns to it. */
  readonly form?: EditForm
  /** The user has asked for the masked values of the changed settings. */
  readonly isRevealed?: boolean
  /** Whether the card shows all consequences instead of the summary. */
  readonly hasDetails: boolean
  /** Of the details, in rows. */
  readonly scrollOffset: number
}

/**
 * `early`: pressed before the question could be read.
 * `overtaken`: pressed just as the question became more serious.
 * `other`: a key without a meaning in the question.
 * `typed`: a character that looks like typed text. After that, `y` must be pressed twice to say yes.
 * `repeat`: the first of these two.
 */
export type RejectedKey = {
  readonly kind: 'early' | 'overtaken' | 'other' | 'typed' | 'repeat'
  readonly key: string
}

type NewRisks = {
  readonly at: number
  readonly risks: readonly Risk[]
  /** Other changes, as clauses: `someone else changed api`. */
  readonly texts: readonly string[]
  /** The user had read the question before, so the card highlights the new risks. */
  readonly isHighlighted: boolean
}

/** The simulation of the operations that the question is about. */
export type QuestionPlanRequest = {
  /** `null` if no simulation is running. */
  readonly requestId: number | null
  /** When the first simulation was requested, and when the latest one was. */
  readonly firstRequestedAt: number
  readonly requestedAt: number
  /** The parts of the swarm that the plan depends on, as a text: if they change, the plan is outdated. */
  readonly swarmFingerprint: string
  /** The result of the latest finished simulation; `null` before the first. */
  readonly result:
    | { readonly kind: 'plan'; readonly plan: Plan }
    | { readonly kind: 'failed'; readonly text: string }
    | null
}

/**
 * A change that the user requested. Impossible ones among `operations` are left out. A `sequence` runs as a whole or
 * not at all.
 */
export type ChangeRequest =
  | { readonly kind: 'operations'; readonly operations: readonly Operation[] }
  | { readonly kind: 'sequence'; readonly sequence: Sequence; readonly extraConsequences: readonly Consequence[] }
  /** Its operations depend on the tasks of the node, so they are computed again each time. */
  | { readonly kind: 'graceful-drain'; readonly nodeId: string; readonly name: string }
  /** Likewise for the services of the stacks. */
  | { readonly kind: 'stacks'; readonly action: 'stop' | 'start'; readonly stacks: readonly string[] }
  | Fault
  | NewCluster
  | { readonly kind: 'membership'; readonly change: InitSwarm | LeaveSwarm }
  /** The open risks of the maintenance on the screen. */
  | { readonly kind: 'maintenance' }
  | SendProbes
  | ImageRequest
  | CommandRequest

export type ImageRequest = { readonly kind: 'image'; readonly requestId: number } & ImageChange

/** A command of the user, with its plan. */
export type CommandRequest = {
  readonly kind: 'command'
  readonly command: UserCommand
  readonly requestId: number
  /** The cluster when the plan was requested. */
  readonly cluster: Cluster
  /** The objects whose change made this plan necessary. Empty for a first plan. */
  readonly changedNames: readonly string[]
  /** `null` while the command runs on the copy. */
  readonly result: CommandPlanResult | null
}

export type RunningSequence = {
  readonly id: number
  readonly sequence: Sequence
  readonly startedAt: number
  /** The cluster that the confirmation has described. */
  readonly confirmed: Cluster
  /** Set for the undo of a stopped sequence: the operations that it takes back. */
  readonly operationsToUndo?: readonly Operation[]
  /** The operations that were sent. */
  readonly sent: readonly Operation[]
  /** The index of the current or next operation. At the end, the number of operations. */
  readonly operationIndex: number
  /** The ID of the current operation; `null` before the next one is sent. */
  readonly operationId: number | null
  /** The result of the current operation, until the sequence continues. */
  readonly operationResult: OperationResult | null
  /** `stopping`: the user asked to stop after the current operation. */
  readonly phase: 'going-on' | 'stopping'
  /** Why the next operation cannot be sent yet; `null` if it can. */
  readonly waitReason: string | null
  /** The cluster when the last operation was sent; `null` before the first one. */
  readonly clusterBefore: Cluster | null
  /** The IDs of the services that were broken at the start. They stop the sequence only if they lose tasks. */
  readonly brokenBefore: readonly string[]
  /** The services of the operations that have ended. */
  readonly finished: readonly FinishedService[]
  /** The IDs of the finished services whose operation has failed, in this run or in an interrupted one. */
  readonly stillFailing: readonly string[]
  /** The IDs of the services whose spec it has changed. */
  readonly changed: readonly string[]
  /** The names of the services that it has left out, because a deploy has replaced their tasks. */
  readonly deployed: readonly string[]
  /** The services that its drains have left without their tasks; `null` if there are none. */
  readonly halted: HaltedServices | null
  /** The risks that the confirmation has shown. Left out for an undo. */
  readonly confirmedRisks?: readonly Risk[]
  /** The plan of the next drain, or of the last one. */
  readonly drainPlan?: DrainPlanRequest
}

/** After this time, a sequence or a maintenance checks a drain without its plan. */
export const MAX_DRAIN_PLAN_WAIT_MS = 3_000

type DrainPlanRequest = {
  readonly nodeId: string
  /** The other nodes and the services at the request, as a text. */
  readonly room: string
  /** `null` after the answer. */
  readonly requestId: number | null
  /** A busy swarm may outdate one plan after another, so the wait counts from the first request. */
  readonly firstRequestedAt: number
  /** `null` before the answer, and if it could not be computed. */
  readonly plan: Plan | null
}

/** `until`: by the swarm's clock. */
export type WatchedSequence = Pick<Sequence, 'title' | 'rotation'> & {
  readonly operationCount: number
  readonly finished: readonly FinishedService[]
  readonly until: number
}

export type RunningOperation = {
  readonly id: number
  readonly operation: Operation
  readonly command: string
  readonly startedAt: number
  /** The cluster when the operation was sent. */
  readonly clusterBefore: Cluster
  /** `sent`: not answered yet. `watched`: accepted by the engine, but not converged. */
  readonly phase: 'sent' | 'watched'
  readonly version: number
  readonly forceUpdate: Integer | null
  readonly progress: Progress
  /** `null` if the operation is not part of a sequence. */
  readonly sequenceId: number | null
}

/** The specs of the targets as texts, by `targetKeyOf`. A different text means that someone changed the target. */
export type SpecFingerprints = Readonly<Record<string, string>>
