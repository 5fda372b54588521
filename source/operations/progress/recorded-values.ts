import type { DownReason } from '../../swarm/cluster/cluster.ts'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { SecretKind } from '../../swarm/rules/secret-rules.ts'
import type { TaskState } from '../../swarm/rules/task-states.ts'

// The compound values in the fields of operations and results. Recordings store them as they are.

/** Versions of a secret or config. They are names, because a new version has no ID while the question is open. */
export type VersionChange = { readonly kind: SecretKind; readonly from: string; readonly to: string }

/** A service of a stack, with the replicas and labels that it gets. */
export type ScaledService = {
  readonly serviceId: string
  readonly name: string
  readonly replicas: number
  readonly labels: LabelChange
}

export type LabelChange = {
  readonly set: Readonly<Record<string, string>>
  readonly unset: readonly string[]
}

/**
 * Why a slot does not run, or does not run its new task, at the time `at` by the swarm's clock. `node`: the name of the
 * node in `reason`; `''` if there is none.
 */
export type SlotState = {
  readonly slot: string
  readonly reason: DownReason | NewTaskState
  readonly node: string
  readonly at: number
  /** The plain reason for the error of a task that waits, if it is known. Scrubbed copies leave it out. */
  readonly cause?: string
}

/** Why a call was refused. `text`: the engine's error message. `forbidden`: a proxy in front of the engine blocks it. */
export type CallRefusal =
  { readonly kind: 'refused'; readonly text: string } | { readonly kind: 'forbidden'; readonly problem: EngineProblem }

/** An object of a stack that was not removed. */
export type RemovalRefusal = {
  readonly kind: 'service' | 'secret' | 'config' | 'network'
  readonly name: string
  readonly reason: CallRefusal
}

/** The old task of the slot still runs. */
type NewTaskState = { readonly kind: 'new-task'; readonly state: TaskState; readonly error: string }
