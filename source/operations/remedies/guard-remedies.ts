import { memoize } from '../../basics/memoize.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { NO_INVENTORY } from '../../swarm/cluster/inventory.ts'
import { findAllowedNodes } from '../../swarm/cluster/placement.ts'
import { findRemovedReference } from '../../swarm/cluster/removed-references.ts'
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
import type { AdviceContext } from './effect-rules.ts'
import { applyEffectRules } from './effect-rules.ts'
import {
  asFirstChoice,
  isDiagnostic,
  listChangeOperations,
  listingRemedy,
  listWarnings,
  manualRemedy,
  type Proposal,
  type Remedy,
  tieRemedy,
} from './remedy.ts'

/**
 * The gate: every remedy passes here before it is shown. The rule for its effect applies first. A change then gets the risks
 * that its question would have without a plan. Changes that the swarm would refuse are left out, and so are improvements that
 * would do harm. If no change remains, the result says why the first one was left out.
 */
export function guardRemedies(
  proposals: readonly Proposal[],
  cluster: Cluster,
  context: AdviceContext = {},
): readonly Remedy[] {
  const results = applyEffectRules(proposals, cluster, context).map(remedy => guardChanges(remedy, cluster, context))
  const hasChange = results.some(result => typeof result !== 'string' && result.changes.length > 0)
  const explained = hasChange ? -1 : results.findIndex(result => typeof result === 'string')
  const remedies = results.flatMap((result, index) => {
    if (typeof result !== 'string') return [...listTies(result, cluster), result]
    return index === explained ? { ...manualRemedy('look', result), risks: [] } : []
  })
  // The rules may have dropped the first of several alternatives, or replaced two of them by one sentence.
  const first = remedies.find(remedy => !isDiagnostic(remedy))
  const worded = remedies.map(remedy => (remedy === first ? asFirstChoice(remedy) : remedy))
  return [...new Map(worded.map(remedy => [`${remedy.instruction} ${remedy.command}`, remedy])).values()]
}

/** The steps that keep the services on their nodes which this remedy would untie. */
function listTies({ risks }: Remedy, cluster: Cluster): readonly Remedy[] {
  const subjects = risks.flatMap(({ kind, subjects }) => (kind === 'untied' ? subjects : []))
  return subjects
    .flatMap(({ id }) => cluster.serviceById.get(id) ?? [])
    .flatMap(entry => {
      const { service } = entry
      const ties = findAllowedNodes(service, cluster.nodes).map(({ node, name }) =>
        listingRemedy([service.name], names =>
          tieRemedy(
            `First limit ${names} to ${name}, ${ALSO_AT_SOURCE}`,
            service,
            { nodeId: node.id, tasks: 'kept' },
            cluster,
          ),
        ),
      )
      return guardRemedies(ties, cluster, { service: entry, isTip: true })
    })
}

/** Returns the remedy with the risks of its changes, or the reason why it is left out. */
function guardChanges(remedy: Remedy, cluster: Cluster, { isTip }: AdviceContext): Remedy | string {
  const { changes, isOptional } = remedy
  if (changes.length === 0) return remedy
  const refusal = findRefusal(remedy, cluster)
  if (refusal !== null) return refusal
  const risks = [
    ...remedy.risks,
    ...findWarnings(changes, cluster).filter(({ kind }) => kind !== remedy.risks[0]?.kind),
  ]
  const harms = risks.filter(
    risk => (isOptional && outweighsImprovement(risk)) || (isTip && risk.kind === 'stays-down'),
  )
  return harms.length === 0
    ? { ...remedy, risks }
    : `The usual fix is not safe now. ${listWarnings({ risks: harms })[0]?.text}`
}

/** Whether the changes of a remedy leave a service with too few tasks, or without its data. */
export const harmsService = ({ changes }: Proposal, cluster: Cluster): boolean =>
  findWarnings(changes, cluster).some(({ kind }) => LASTING_KINDS.includes(kind))

const LASTING_KINDS: readonly RiskKind[] = ['stays-down', 'stays-short', 'data-left', 'data-deleted']

const outweighsImprovement = ({ kind, weight }: Risk): boolean =>
  weight === 'danger' ? kind !== 'outage' && kind !== 'loses-settings' : DISTURBING_KINDS.includes(kind)

const DISTURBING_KINDS: readonly RiskKind[] = [
  'rejected',
  'other-system',
  'may-fail',
  'resumes-update',
  'loses-rollback',
  'image-volume',
  'no-volume',
  'worker-socket',
]

function findWarnings(changes: readonly Change[], cluster: Cluster): readonly Risk[] {
  const key = JSON.stringify(changes)
  const known = warningsIn(cluster)
  const risks =
    known.get(key) ??
    [...findRisks(changes, cluster), ...findSuspicions(changes, cluster)].filter(
      ({ kind, isOngoing, assumesShutdown }) => !isOngoing && !assumesShutdown && !EVIDENT_KINDS.includes(kind),
    )
  known.set(key, risks)
  return risks
}

/** Remedies read neither registries nor nodes, so only the names of images count. */
function findSuspicions(changes: readonly Change[], cluster: Cluster): readonly Risk[] {
  const operations = changes.flatMap((change): readonly Operation[] => {
    if (change.kind === 'sequence') return change.operations
    if (change.kind === 'update-service') return change.tasks === 'kept' ? [] : [{ ...change, kind: 'force-update' }]
    return change.kind === 'restart-engine' ? [] : [change]
  })
  return findInventoryRisks(listExpectedMoves(operations, cluster), cluster, NO_INVENTORY)
}

/** Thousands of slots can have the same remedy, and a screen asks for it in each frame. */
const warningsIn = memoize((_: Cluster) => new Map<string, readonly Risk[]>())

/** The finding or the instruction says these already. */
const EVIDENT_KINDS: readonly RiskKind[] = [
  'next-step',
  'below-target',
  'removal',
  'still-no-spare-manager',
  'manager-count',
]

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

/**
 * Returns why a node must not be removed or demoted: it is down for maintenance and will come back. `null` if it may.
 */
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
