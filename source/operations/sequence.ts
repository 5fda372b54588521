import { formatList, formatNames } from '../basics/name-lists.ts'
import { formatCount } from '../basics/text.ts'
import type { Cluster, ClusterService } from '../swarm/cluster/cluster.ts'
import { hasBrokenSlot } from '../swarm/cluster/slots/slot-condition.ts'
import type { SecretKind } from '../swarm/rules/secret-rules.ts'
import {
  formatOperationKind,
  OPERATIONS,
  type Operation,
  type OperationKind,
  type OperationOf,
  updatesService,
} from './operation.ts'
import type { VersionChange } from './progress/recorded-values.ts'
import { formatNamedDetail, type ResultDetail } from './progress/result-detail.ts'

/** Operations that are done one after another, each when the previous one has converged. */
export type Sequence = {
  readonly kind: 'sequence'
  readonly title: SequenceTitle
  readonly operations: readonly [Operation, ...Operation[]]
  /** The operations that restore the previous state if the sequence stops early. Each is for one node. Usually empty. */
  readonly undo: readonly Operation[]
  readonly rotation?: RotationDetails
}

/** The part of a sequence that only a rotation of secrets or configs has. */
export type RotationDetails = {
  /** Offered to the user when the rotation has ended. */
  readonly wayBack: WayBack
  /** The IDs of failing services that the rotation must repair. They stop it if they fail again. */
  readonly repairs: readonly string[]
  /** The IDs of the services that an interrupted run has finished. They are watched like those of this run. */
  readonly finishedEarlier: readonly string[]
  readonly reminder: Reminder | null
  /** The command that continues it; `''` if the user has typed or edited a content. */
  readonly command: string
}

/** The work that is left for the user when a sequence is done. `command`: `''` if there is none for it. */
export type Reminder = { readonly text: string; readonly command: string }

/** The data for undoing a rotation. */
export type WayBack = {
  readonly title: SequenceTitle
  /** The old and the new version of each rotated file. */
  readonly versions: readonly VersionChange[]
  /** One for each service of the rotation, even if it was not reached. A `to` is `''` if it is unknown. */
  readonly operations: readonly OperationOf<'replace-versions'>[]
  /** The IDs of the services that the rotation has not changed. If they have its versions, those are someone else's. */
  readonly unreached: readonly string[]
  /** The IDs of the services that failed before the rotation. */
  readonly failedBefore: readonly string[]
}

/** A title as recordings store it. */
export type SequenceTitle = {
  /** `text`: an older recording has the whole title in `names`. */
  readonly action: OperationKind | 'drain-gracefully' | 'rebalance' | `rotate-${SecretKind}` | 'text'
  /** The nodes or services that are changed, or the `listVersionNames` of a rotation. */
  readonly names: readonly string[]
  readonly isUndo: boolean
}

/** `db`, `db_v2`, `key`, `key_v2`: the old and the new name of each file in turn. */
export const listVersionNames = (versions: readonly VersionChange[]): readonly string[] =>
  versions.flatMap(({ from, to }) => [from, to])

const selectOldNames = (names: readonly string[]): readonly string[] => names.filter((_, index) => index % 2 === 0)

/** `drain w1, w2 and w3`, `force update 5 services`, `undo drain w1 gracefully`. Contains names from the cluster: untrusted text. */
export function formatSequence(title: SequenceTitle): string {
  return `${title.isUndo ? 'undo ' : ''}${formatAction(title)}`
}

function formatAction({ action, names, isUndo }: SequenceTitle): string {
  switch (action) {
    case 'drain-gracefully':
      return `drain ${formatList(names)} gracefully`
    case 'rebalance':
      return `rebalance ${areCounted(names) ? formatCount(names.length, 'service') : formatNames(names)}`
    case 'rotate-secret':
    case 'rotate-config':
      return `${isUndo ? 'the rotation of' : 'rotate'} ${formatList([...new Set(selectOldNames(names))])}`
    case 'text':
      return names.join(', ')
    default: {
      const noun = OPERATIONS[action].fields.name
      // `remove node` ends with the kind of its objects, `drain` does not.
      const kind = formatOperationKind(action)
      const verb = kind.replace(` ${noun}`, '')
      if (areCounted(names)) return `${verb} ${formatCount(names.length, noun)}`
      return `${kind}${names.length > 1 && verb !== kind ? 's' : ''} ${formatList(names)}`
    }
  }
}

/** Whether a title has the number of these names instead. They would leave no room for the progress or the result. */
export const areCounted = (names: readonly string[]): boolean =>
  names.length > MAX_TITLE_NAMES || (names.length > 1 && formatList(names).length > MAX_TITLE_NAMES_LENGTH)

const MAX_TITLE_NAMES = 3
const MAX_TITLE_NAMES_LENGTH = 24

/** Operations of one kind on several nodes or services, as one sequence. */
export const createSequence = (operations: readonly [Operation, ...Operation[]]): Sequence => ({
  kind: 'sequence',
  title: { action: operations[0].kind, names: operations.map(({ name }) => name), isUndo: false },
  operations,
  undo: [],
})

/** The services that are broken before the sequence. They stop it only if they lose tasks. */
export function listBrokenServices({ operations, rotation }: Sequence, cluster: Cluster): readonly ClusterService[] {
  const { finishedEarlier = [], repairs = [] } = rotation ?? {}
  return [...finishedEarlier, ...operations.flatMap(operation => findUpdatedServiceId(operation) ?? [])]
    .filter(id => !repairs.includes(id))
    .flatMap(id => cluster.serviceById.get(id) ?? [])
    .filter(entry => hasBrokenSlot(entry, cluster))
}

/** `null` unless the operation is an update of a single service. */
export const findUpdatedServiceId = (operation: Operation | undefined): string | null =>
  operation !== undefined && 'serviceId' in operation && updatesService(operation) ? operation.serviceId : null

/** The reason why a sequence stopped before its end. `name`: the node or service of the last operation. */
export type SequenceStop =
  | { readonly kind: 'failed'; readonly name: string; readonly detail: ResultDetail }
  | { readonly kind: 'untracked'; readonly name: string }
  | { readonly kind: 'requested' }
  /** The next operation cannot be done; `text` is the reason that `guardOperation` gives. */
  | { readonly kind: 'impossible'; readonly operation: Operation; readonly text: string }
  /** From recordings of versions that stored the sentence. */
  | { readonly kind: 'text'; readonly text: string }

/** Contains names and errors from the cluster: untrusted text. */
export function formatSequenceStop(stop: SequenceStop): string {
  switch (stop.kind) {
    case 'failed':
      return formatNamedDetail(stop.name, stop.detail)
    case 'untracked':
      return `${stop.name} is no longer tracked`
    case 'requested':
      return 'on request'
    default:
      return stop.text
  }
}
