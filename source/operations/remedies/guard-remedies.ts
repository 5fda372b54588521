import { memoize } from '../../basics/memoize.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { NO_INVENTORY } from '../../swarm/cluster/data/inventory.ts'
import { findAllowedNodes } from '../../swarm/cluster/placement/placement.ts'
import { findRemovedReference } from '../../swarm/cluster/updates/removed-references.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Change } from '../consequences/explain-change.ts'
import { ALSO_AT_SOURCE } from '../data/new-placement.ts'
import { explainLostQuorum, guardOperations } from '../guard-operation.ts'
import { formatLock, readLock } from '../maintenance/lock.ts'
import type { Operation } from '../operation.ts'
import { findRisks } from '../risks/find-risks.ts'
import { findInventoryRisks } from '../risks/inventory-risks.ts'
import type { Risk } from '../risks/risk.ts'
import type { RiskKind } from '../risks/risk-kinds.ts'
import { listExpectedMoves } from '../risks/service-moves.ts'
import { type AdviceContext, applyEffectRules } from './effect-rules.ts'
import {
  asAlternative,
  asFirstChoice,
  isDiagnostic,
  isRollback,
  listChangeOperations,
  listingRemedy,
  manualRemedy,
  type Proposal,
  type Remedy,
  tieRemedy,
} from './remedy.ts'
import { tieWayBack } from './tie-way-back.ts'

/**
 * Turns proposals into the remedies that may be shown. After the rule for its effect, a proposal gets the risks of its changes,
 * as the last reading shows them. It is left out if the swarm would refuse it, or if it is not worth its risks.
 * If no change remains, a note says why the first one is refused.
 */
export function guardRemedies(
  proposals: readonly Proposal[],
  cluster: Cluster,
  context: AdviceContext = {},
): readonly Remedy[] {
  const results = applyEffectRules(proposals, cluster, context)
    .flatMap(remedy => guardChanges(remedy, cluster, context))
    .flatMap(result => addTiedWayBack(result, cluster, context))
  const hasChange = results.some(result => 'remedy' in result && result.remedy.changes.length > 0)
  const firstRefused = results.find(result => 'whyNot' in result)
  const hasRollback = results.some(result => 'remedy' in result && isRollback(result.remedy))
  const keepsSpec = hasRollback ? context.service : undefined
  const remedies = results.flatMap(result => {
    if ('remedy' in result) return [...listTiesBefore(result.remedy, keepsSpec, cluster), result.remedy]
    return result === firstRefused && !hasChange ? { ...manualRemedy('look', result.whyNot), risks: [] } : []
  })
  const hasFix = remedies.some(remedy => !isDiagnostic(remedy) && !remedy.isLastResort)
  const kept = hasFix ? remedies.filter(({ isLastResort }) => !isLastResort) : remedies
  // Removes a leading `Or`, and duplicates: the rules may have dropped the first alternative, or given two the same sentence.
  const first = kept.find(remedy => !isDiagnostic(remedy))
  const worded = kept.map(remedy => (remedy.instruction === first?.instruction ? asFirstChoice(remedy) : remedy))
  return [...new Map(worded.map(remedy => [`${remedy.instruction} ${remedy.command}`, remedy])).values()]
}

/** Whether the changes of a remedy leave a service with too few tasks, with a single node, or without its data. */
export const harmsService = ({ changes }: Proposal, cluster: Cluster): boolean =>
  findChangeRisks(changes, cluster).some(({ kind }) => LASTING_HARMS.includes(kind))

const LASTING_HARMS: readonly RiskKind[] = [
  'stays-down',
  'stays-short',
  'last-node',
  'data-left',
  'data-deleted',
  'tolerated-loss',
]

/**
 * The risk `untied` means that a remedy allows more nodes to a service that needs its present one. These steps first tie each
 * such service to that node by a constraint. A tie allows no further node, so guarding it does not recurse again.
 * `keepsSpec`: a service that gets no tie, because that update would overwrite the spec to which its rollback returns.
 */
function listTiesBefore({ risks }: Remedy, keepsSpec: ClusterService | undefined, cluster: Cluster): readonly Remedy[] {
  const untied = risks.flatMap(({ kind, subjects }) => (kind === 'untied' ? subjects : []))
  return untied
    .flatMap(({ id }) => cluster.serviceById.get(id) ?? [])
    .filter(entry => entry !== keepsSpec)
    .flatMap(entry => {
      const { service } = entry
      const ties = findAllowedNodes(service, cluster.nodes).map(({ node, name }) => {
        const tie = { nodeId: node.id, tasks: 'kept' } as const
        return listingRemedy([service.name], names =>
          tieRemedy(`First limit ${names} to ${name}, ${ALSO_AT_SOURCE}`, service, tie, cluster),
        )
      })
      return guardRemedies(ties, cluster, { service: entry, isTip: true })
    })
}

type GuardResult = { readonly remedy: Remedy } | { readonly whyNot: string }

/** Returns the remedy with the risks of its changes, or the reason why it is refused. Empty if it is not worth its risks. */
function guardChanges(remedy: Remedy, cluster: Cluster, { isTip }: AdviceContext): readonly GuardResult[] {
  const { changes, isOptional } = remedy
  if (changes.length === 0) return [{ remedy }]
  const refusal = findRefusal(remedy, cluster)
  if (refusal !== null) return [{ whyNot: refusal }]
  const isKnown = ({ kind, subjects }: Risk): boolean =>
    subjects.every(({ id }) =>
      remedy.risks.some(known => known.kind === kind && known.subjects.some(one => one.id === id)),
    )
  const risks = [...remedy.risks, ...findChangeRisks(changes, cluster).filter(risk => !isKnown(risk))]
  // Nothing is broken yet in a tip, so its remedy must never take a service down for good.
  const isBlocked = risks.some(risk => (isOptional && blocksOptional(risk)) || (isTip && risk.kind === 'stays-down'))
  return isBlocked ? [] : [{ remedy: { ...remedy, risks } }]
}

/** A way back that may leave the data becomes an alternative to the same change with a constraint. */
function addTiedWayBack(result: GuardResult, cluster: Cluster, context: AdviceContext): readonly GuardResult[] {
  if (!('remedy' in result) || context.service === undefined) return [result]
  const tied = tieWayBack(result.remedy, context.service, cluster)
  const [safe] = tied === null ? [] : guardChanges({ ...tied, risks: [] }, cluster, context)
  return safe !== undefined && 'remedy' in safe ? [safe, { remedy: asAlternative(result.remedy) }] : [result]
}

/** Whether a risk rules out an optional remedy, which only improves something that works. */
const blocksOptional = ({ kind, weight }: Risk): boolean =>
  weight === 'danger' ? !ACCEPTED_DANGERS.includes(kind) : BLOCKING_WARNINGS.includes(kind)

/** An `outage` is short and ends by itself. The user avoids `loses-settings` by connecting to another manager. */
const ACCEPTED_DANGERS: readonly RiskKind[] = ['outage', 'loses-settings']

/** These harms are not certain, but they would last: the service fails, or loses its data or its rollback. */
const BLOCKING_WARNINGS: readonly RiskKind[] = [
  'rejected',
  'other-system',
  'may-fail',
  'resumes-update',
  'loses-rollback',
  'image-volume',
  'no-volume',
  'worker-socket',
]

/** The risks that the changes themselves add. Leaves out evident ones, and those that need a node to be switched off too. */
function findChangeRisks(changes: readonly Change[], cluster: Cluster): readonly Risk[] {
  const key = JSON.stringify(changes)
  const cache = riskCacheOf(cluster)
  return cache.getOrInsertComputed(key, () =>
    [...findRisks(changes, cluster), ...guessImageRisks(changes, cluster)].filter(
      ({ kind, isOngoing, assumesShutdown }) => !isOngoing && !assumesShutdown && !EVIDENT_KINDS.includes(kind),
    ),
  )
}

/** A cache for each reading: thousands of slots can have the same remedy, and a screen asks for it in each frame. */
const riskCacheOf = memoize((_: Cluster) => new Map<string, readonly Risk[]>())

/** The finding or the instruction says these already. */
const EVIDENT_KINDS: readonly RiskKind[] = [
  'next-step',
  'below-target',
  'removal',
  'still-no-spare-manager',
  'manager-count',
]

/**
 * Guesses from the names of their images whether moved tasks lack their image or lose data. Remedies have no inventory of
 * registries and nodes. An update that replaces the tasks counts as a force update, which moves them in the same way.
 */
function guessImageRisks(changes: readonly Change[], cluster: Cluster): readonly Risk[] {
  const operations = changes.flatMap((change): readonly Operation[] => {
    if (change.kind !== 'update-service') return listChangeOperations([change])
    return change.tasks === 'kept' ? [] : [{ ...change, kind: 'force-update' }]
  })
  return findInventoryRisks(listExpectedMoves(operations, cluster), cluster, NO_INVENTORY)
}

function findRefusal({ changes, replacesReference }: Proposal, cluster: Cluster): string | null {
  const operations = listChangeOperations(changes)
  const needsQuorum = changes.some(({ kind }) => kind === 'update-service')
  return (
    findMaintenanceObstacle(operations, cluster) ??
    (replacesReference ? null : findRemovedReferenceObstacle(changes, cluster)) ??
    (needsQuorum && !cluster.quorum.hasQuorum ? explainLostQuorum(cluster) : null) ??
    guardOperations(operations, cluster, { isReadOnly: false })
  )
}

/** Returns why a node must not be removed or demoted: it is down for maintenance and will come back. `null` if it may. */
function findMaintenanceObstacle(operations: readonly Operation[], cluster: Cluster): string | null {
  for (const operation of operations) {
    if (operation.kind !== 'remove-node' && operation.kind !== 'demote') continue
    const node = cluster.nodeById.get(operation.nodeId)?.node
    const lock = node?.state === 'down' && findRejoinedNode(node.id, cluster) === null ? readLock(node) : null
    if (lock !== null) return `${operation.name} is in maintenance ${formatLock(lock)}`
  }
  return null
}

/** The swarm refuses changes of a service that uses a removed object. Returns what to do first, or `null`. */
function findRemovedReferenceObstacle(changes: readonly Change[], cluster: Cluster): string | null {
  for (const change of changes) {
    if (!('serviceId' in change) || change.kind === 'remove-service') continue
    const entry = cluster.serviceById.get(change.serviceId)
    const removed = entry === undefined ? null : findRemovedReference(entry)
    if (removed !== null) return `First replace the ${removed.kind} ${removed.name} in ${change.name}: it was removed`
  }
  return null
}
