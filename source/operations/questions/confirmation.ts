import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { toleranceNow } from '../consequences/tolerance.ts'
import { predictCluster } from '../guard-operation.ts'
import { definitionOf, findSubject, type Operation } from '../operation.ts'
import type { Risk } from '../risks/risk.ts'
import type { Confirmation } from './question.ts'

/**
 * Returns how the user confirms operations that are requested together. The most serious one decides. Only the last
 * reading counts, not the plan, so that the preselected answer does not change while the user reads.
 */
export function decideConfirmation(
  operations: readonly Operation[],
  risks: readonly Risk[],
  cluster: Cluster,
): Confirmation {
  const removals = operations.filter(operation => definitionOf(operation).isRemoval === true)
  if (removals.length > 0) return confirmByTypedName(removals, 'remove')
  const [wrongKey] = risks.find(({ kind }) => kind === 'wrong-key')?.subjects ?? []
  if (wrongKey !== undefined) return { kind: 'type', name: wrongKey.name }
  const after = toleranceNow(operations.reduce((changed, one) => predictCluster(one, changed), cluster).quorum).canLose
  if (cluster.quorum.hasQuorum && after < 0) return confirmByTypedName(operations)
  const isSerious =
    risks.some(({ weight, kind }) => weight === 'danger' || QUORUM_RISKS.includes(kind)) ||
    operations.some(operation => mayStopTasks(operation, cluster)) ||
    after < toleranceNow(cluster.quorum).canLose
  return { kind: isSerious ? 'default-no' : 'enter' }
}

/** One more failure loses the quorum, so Enter never confirms these risks, even if they are only notes. */
const QUORUM_RISKS: readonly Risk['kind'][] = ['quorum-if-off', 'still-no-spare-manager']

export function mayStopTasks(operation: Operation, cluster: Cluster): boolean {
  const subject = findSubject(operation, cluster)
  return subject !== undefined && definitionOf(operation).mayStopTasks(operation, subject, cluster)
}

/** Returns `before` if it is stricter: an open question never becomes easier to confirm. */
export function stricterConfirmation(before: Confirmation, now: Confirmation): Confirmation {
  return strictnessOf(before) > strictnessOf(now) ? before : now
}

const strictnessOf = ({ kind }: Confirmation): number => ['enter', 'default-no', 'type'].indexOf(kind)

/** The user types the name of a single object, or else the kind of operation and the number: `demote 2`. */
export function confirmByTypedName(operations: readonly Operation[], verb?: string): Confirmation {
  const [operation] = operations
  const isOne = operation !== undefined && operations.length === 1
  return {
    kind: 'type',
    name: isOne ? typeableName(operation) : `${verb ?? operation?.kind ?? ''} ${operations.length}`,
  }
}

/** A name that cannot be typed is replaced by the start of the ID, as the docker CLI shows it. */
function typeableName(operation: Operation): string {
  const { name } = operation
  return /^[!-~]{1,64}$/.test(name) ? name : idOf(operation).slice(0, 12)
}

/** Stacks have no ID. */
function idOf(operation: Operation): string {
  if ('nodeId' in operation) return operation.nodeId
  return 'serviceId' in operation ? operation.serviceId : 'stack'
}
