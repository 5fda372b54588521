import type { Cluster, ClusterNode, ClusterService } from '../swarm/cluster/cluster.ts'
import type { Node } from '../swarm/snapshot/node.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import type { Calls } from './changes/calls.ts'
import type { OnNode } from './changes/node-operation.ts'
import type { OnService } from './changes/service-operation.ts'
import type { Consequence } from './consequences/consequence.ts'
import type { DataEffect } from './data/data-effect.ts'
import type { Progress, WatchedOperation } from './progress/progress.ts'
import type { RecordedFields } from './progress/recorded-fields.ts'
import type { TypedValue } from './values/typed-value.ts'

/**
 * Defines one kind of operation. Each kind has a file with one such object, and `operation.ts` lists them. `subject`:
 * the node or service that the operation changes, as in the last reading. If it was removed, the functions are not
 * called.
 */
export type OperationDefinition<Operation, Subject = SubjectOf<Operation>> = {
  /** The fields of the operation, each with its type in recordings. Scrubbing uses the types to find names. */
  readonly fields: RecordedFields<Operation>
  /** `scale api to 5`. Left out if the kind and the name are enough: `drain w1`. */
  readonly format?: (operation: Operation) => string
  /** The title of the question: `Scale api to 5?` */
  readonly title: (operation: Operation) => string
  /** Returns the reason why the operation is not possible now, and what to do about it; `null` if it is possible. */
  readonly guard: (operation: Operation, subject: Subject, cluster: Cluster) => string | null
  /** Whether the swarm is already as requested, so that a sequence skips the operation. Left out: never. */
  readonly isDone?: (operation: Operation, subject: Subject, cluster: Cluster) => boolean
  readonly consequences: (operation: Operation, subject: Subject, cluster: Cluster) => readonly Consequence[]
  /** The consequences for several subjects of one sequence. Left out if each subject has its own. */
  readonly consequencesTogether?: (subjects: readonly Subject[], cluster: Cluster) => readonly Consequence[]
  /** Whether an update of a service returns to the previous spec, or leaves that spec alone. Left out: neither. */
  readonly keepsWayBack?: (operation: Operation, subject: Subject) => boolean
  /** The service afterwards if all its tasks get a version that may fail, otherwise `null`. The operation has `addsDelay`. */
  readonly findUntriedSpec?: (operation: Operation, subject: Subject, cluster: Cluster) => Service | null
  /** Returns the node afterwards. Left out if the operation changes nothing that a constraint reads. */
  readonly predictNode?: (operation: Operation, node: Node) => Node
  /** The data that tasks leave behind. Left out: none. `closed`: the IDs of nodes that take no new tasks afterwards. */
  readonly data?: (
    operation: Operation,
    subject: Subject,
    context: { readonly cluster: Cluster; readonly closed: ReadonlySet<string> },
  ) => DataEffect
  /**
   * Whether it may stop or move running tasks. It is derived from the last reading, so that the preselected answer does
   * not change when the plan arrives.
   */
  readonly mayStopTasks: (operation: Operation, subject: Subject, cluster: Cluster) => boolean
  /** The docker command that does the same, or one for each service. */
  readonly command: (operation: Operation, cluster: Cluster) => string | readonly string[]
  /** Left out if a docker CLI makes the change. */
  readonly calls?: (operation: Operation) => Calls
  /** The kind of spec that the operation sends back as a whole. Left out if it sends none. */
  readonly replaces?: 'service' | 'other'
  readonly follow: (operation: Operation, watch: WatchedOperation) => Progress
  /** The result says how the update of the service has ended, so it replaces that event in the journal. */
  readonly followsUpdate?: true
  /** Returns the operation for the journal and recordings. Left out if it has no secrets. */
  readonly removeSecrets?: (operation: Operation) => Operation
  /** The removed object can't be restored, so the user has to type its name. */
  readonly isRemoval?: true
  /** The node takes no new tasks afterwards. */
  readonly closesNode?: true
  /** Returns the cluster after the operation, for the guard of the next one. Left out if no guard depends on it. */
  readonly applyTo?: (operation: Operation, cluster: Cluster) => Cluster
}

/** Defines an operation on nodes, services or the swarm, for which the user types a value. */
export type ValueOperationDefinition<Operation> = OperationDefinition<Operation> & {
  readonly value: TypedValue<Omit<Operation, 'kind' | keyof OnNode | keyof OnService>, SubjectOf<Operation>>
}

type SubjectOf<Operation> = Operation extends OnNode ? ClusterNode : Operation extends OnService ? ClusterService : null
