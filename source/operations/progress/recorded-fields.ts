import type { NameCount } from '../../basics/name-lists.ts'
import type { Labels } from '../../swarm/api/field.ts'
import type { UpdateStop } from '../../swarm/cluster/cluster.ts'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { NodeImage } from '../../swarm/nodes/unused-images.ts'
import type { NodeAvailability, NodeRole } from '../../swarm/rules/node-spec.ts'
import type { ImageResolution } from '../changes/image-resolution.ts'
import type {
  CallRefusal,
  LabelChange,
  RemovalRefusal,
  ScaledService,
  SlotState,
  VersionChange,
} from './recorded-values.ts'

/**
 * The words that describe a field of an operation or a result, each with the type of such a field. A recording has a
 * check for each word (`recording/line-schema.ts`), and a way to replace its names (`recording/scrub/scrub-entry.ts`).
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
  labels: Labels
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

/**
 * Describes each field of `Data`, apart from its kind, with a word. The compiler refuses a missing field, and a word
 * that does not fit the field's type. For `{ kind: 'scale'; name: string; replicas: number }`, this may be
 * `{ name: 'service', replicas: 'count' }`.
 */
export type RecordedFields<Data> = {
  readonly [Name in Exclude<keyof Data, 'kind'>]-?: FittingWord<Exclude<Data[Name], undefined>>
}

type Word = keyof RecordedTypes

/** The words whose type can hold `Value`: `'count' | 'integer'` for `number`. The brackets keep a union whole. */
type FittingWord<Value> = { [One in Word]: [Value] extends [RecordedTypes[One]] ? One : never }[Word]
