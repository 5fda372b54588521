import type { MachineAction } from '../../swarm/api/simulation.ts'
import type { ProbeObject } from '../../swarm/network/probes.ts'
import type { Consequence } from '../consequences/consequence.ts'
import type { InitSwarm, LeaveSwarm } from '../membership/membership-change.ts'
import type { Operation } from '../operation.ts'
import type { Risk } from '../risks/risk.ts'
import type { Sequence } from '../sequence.ts'

/** Every action that needs a confirmation. */
export type RequestedAction =
  Operation | Sequence | Fault | NewCluster | InitSwarm | LeaveSwarm | SendProbes | AcceptRisks

/** A fault of a simulated machine. No engine is called, and no spec changes. `nodeId`: the node on this machine. */
export type Fault = {
  readonly kind: 'fault'
  readonly action: MachineAction
  readonly nodeId: string
  /** A name, or `ALL_MACHINES`. */
  readonly machine: string
}

/**
 * Forces a new cluster on one manager of a simulated swarm. On a real swarm, the user runs the command on the machine
 * itself. `address`: the address of the manager for the other nodes.
 */
export type NewCluster = {
  readonly kind: 'new-cluster'
  readonly nodeId: string
  readonly name: string
  readonly machine: string
  readonly address: string
}

/** A network check. `network`: `null` for all overlay networks. `image`: of the probes. */
export type CheckRequest = { readonly network: string | null; readonly image: string; readonly triesPorts: boolean }

/** The traffic of a new check, or of the present one. `expired`: probes of earlier checks, which are removed first. */
export type SendProbes = CheckRequest & {
  readonly kind: 'probes'
  readonly action: 'send'
  readonly expired: readonly ProbeObject[]
  readonly isNewCheck: boolean
}

/** Starts or continues the maintenance on the screen, in spite of these risks. */
export type AcceptRisks = {
  readonly kind: 'maintenance'
  readonly action: 'start' | 'continue'
  readonly risks: readonly Risk[]
}

/** The question that the user confirms before an action starts. Texts contain names from the cluster: untrusted. */
export type Question = {
  readonly action: RequestedAction
  /** `Drain w1?` */
  readonly title: string
  /** A yes is withdrawn if these get worse. */
  readonly risks: readonly Risk[]
  /** The details, the most serious first. */
  readonly consequences: readonly Consequence[]
  /** The part of `consequences` that does not follow from the action and the reading. */
  readonly extraConsequences?: readonly Consequence[]
  /** The short form of a plan. Left out if the consequences are short enough to take it from them. */
  readonly summary?: QuestionSummary
  /** The shell commands that do the same, in order: `docker node update --availability drain w1`. */
  readonly commands: readonly string[]
  readonly confirmation: Confirmation
  /** Why the user cannot confirm. Left out if the user can. */
  readonly obstacle?: string
  /** Options of the command that a key turns on and off. */
  readonly switches?: readonly { readonly name: string; readonly key: string; readonly isOn: boolean }[]
}

export type QuestionSummary = {
  /** Phrases for one line, the most important first. */
  readonly effects: readonly Consequence[]
  /** Dangers and warnings stand above the effects, and notes below them. */
  readonly risks: readonly Consequence[]
}

/**
 * How the user confirms. `enter`: Yes is preselected, because the action is easy to undo. `default-no`: No is
 * preselected, because tasks may stop or move, or redundancy is lost. `type`: the user has to type `name`, because an
 * object is removed, the quorum is lost, or a key matches no certificate.
 */
export type Confirmation =
  { readonly kind: 'enter' } | { readonly kind: 'default-no' } | { readonly kind: 'type'; readonly name: string }
