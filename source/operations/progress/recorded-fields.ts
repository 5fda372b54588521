import type { NameCount } from '../../basics/name-lists.ts'
import type { DownReason, UpdateStop } from '../../swarm/cluster/cluster.ts'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { NodeImage } from '../../swarm/nodes/unused-images.ts'
import type { NodeAvailability, NodeRole } from '../../swarm/rules/node-spec.ts'
import type { SecretKind } from '../../swarm/rules/secret-rules.ts'
import type { TaskState } from '../../swarm/rules/task-states.ts'
import type { ImageResolution } from '../changes/image-resolution.ts'

/**
 * The types of the fields of operations and results, each with a word for it. By this word, a recording is checked when
 * it is read, and names are replaced when it is scrubbed.
 */
export type RecordedTypes = {
  'node-id': string
  'service-id': string
  'task-id': string
  'container-id': string
  'secret-id': string
  'config-id': string
  /** The names on the screen. */
  node: string
  nodes: readonly string[]
  service: string
  services: readonly string[]
  task: string
  stack: string
  secret: string
  config: string
  /** A name of any kind. */
  name: string
  /** A constant text, because a swarm has no name. */
  swarm: string
  image: string
  /** May be left out. */
  'image-resolution': ImageResolution
  images: readonly NodeImage[]
  /** The name of a program that the user has run, and its arguments. */
  program: string
  arguments: readonly string[]
  count: number
  integer: number
  flag: boolean
  /** May be left out. */
  'flag?': boolean
  availability: NodeAvailability
  role: NodeRole
  /** Values by the name of the label. */
  labels: Readonly<Record<string, string>>
  'label-names': readonly string[]
  /** May be left out. */
  'label-change': LabelChange
  'scaled-services': readonly ScaledService[]
  'version-changes': readonly VersionChange[]
  /** The number of tasks on each node. */
  places: readonly NameCount[]
  /** A message of an engine or of a task. */
  'engine-text': string
  problem: EngineProblem
  'call-refusal': CallRefusal
  'slot-state': SlotState
  'slot-state?': SlotState | null
  'update-stop': UpdateStop
  refusals: readonly RemovalRefusal[]
  /** `removeSecrets` must leave it out. */
  unrecorded: object
}

/** Each field of `Data`, apart from its kind, with the word for its type. */
export type RecordedFields<Data> = {
  readonly [Name in Exclude<keyof Data, 'kind'>]-?: WordFor<Exclude<Data[Name], undefined>>
}
type WordFor<Value> = {
  [Word in keyof RecordedTypes]: [Value] extends [RecordedTypes[Word]] ? Word : never
}[keyof RecordedTypes]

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
  | { readonly kind: 'refused'; readonly text: string }
  | { readonly kind: 'forbidden'; readonly problem: EngineProblem }

/** An object of a stack that was not removed. */
export type RemovalRefusal = {
  readonly kind: 'service' | 'secret' | 'config' | 'network'
  readonly name: string
  readonly reason: CallRefusal
}

/** The old task of the slot still runs. */
type NewTaskState = { readonly kind: 'new-task'; readonly state: TaskState; readonly error: string }
