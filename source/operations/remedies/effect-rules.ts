/* The rules for the effects of advice, with or without a command. `guardRemedies` applies them to every proposal. */

import { assertNever } from '../../basics/assert-never.ts'
import { memoizePair } from '../../basics/memoize.ts'
import { findEngineAddresses } from '../../swarm/cluster/absent-node.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findFormerNode } from '../../swarm/cluster/former-node.ts'
import { findMissingData, findNodeLocalMounts, listStaysOfSlot } from '../../swarm/cluster/local-data.ts'
import { findAllowedNodes } from '../../swarm/cluster/placement.ts'
import { findHomeToKeep } from '../../swarm/cluster/slot-home.ts'
import { fillMountsForTasks } from '../../swarm/cluster/task-volumes.ts'
import { isUpdateFailing } from '../../swarm/cluster/update-condition.ts'
import { findRollbackTarget, isRollbackAdvisable } from '../../swarm/cluster/versions.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Mount } from '../../swarm/snapshot/mount.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { explainAdmittedUpdates, explainWaitingUpdate } from '../activate.ts'
import { explainAdmitted } from '../data/data-effect.ts'
import { formatEmptyStartElsewhere, formatMounts } from '../data/explain-data-loss.ts'
import { sharesDataOnNode } from '../data/shared-writes.ts'
import { formatLock, readLock } from '../maintenance/lock.ts'
import { danger, type Risk, warning } from '../risks/risk.ts'
import { adviseAgainstNewNode, listUntiedServices, listWaitingServices, mayHaveData } from './other-services.ts'
import {
  asAlternative,
  isDiagnostic,
  listingRemedy,
  listReturnSteps,
  manualRemedy,
  type Proposal,
  type Remedy,
  returnRemedy,
  rollbackRemedy,
} from './remedy.ts'

/** The subject of a list of proposals. */
export type AdviceContext = {
  /** Left out if they are not for a service. */
  readonly service?: ClusterService | undefined
  /** They are for a tip, so nothing is broken yet. */
  readonly isTip?: boolean
  /** Tasks of the service that Swarm may have deleted. */
  readonly seen?: readonly Task[]
}

/** Adds the ways back to what has worked, drops harmful proposals or warns of them, and puts the safest first. */
export function applyEffectRules(
  proposals: readonly Proposal[],
  cluster: Cluster,
  context: AdviceContext,
): readonly Remedy[] {
  const { service, isTip, seen = [] } = context
  const broken = isTip ? undefined : service
  const rollback = broken === undefined ? [] : proposeUrgentRollback(proposals, broken, cluster)
  const needsReturn = broken !== undefined && proposals.length > 0 && !proposals.some(isReturn)
  const returns = needsReturn ? proposeReturn(broken, cluster, seen) : proposals.filter(isReturn)
  const managerCheck = isTip && service !== undefined ? [] : proposeManagerCheck(returns, cluster)
  // A look at the problem is no fix, and keeps its place above them.
  const first = [...rollback, ...proposals.slice(0, 1).filter(isDiagnostic), ...managerCheck, ...returns]
  const remedies = [...first, ...proposals.filter(proposal => !first.includes(proposal))].flatMap(proposal =>
    applyRule({ ...proposal, risks: [] }, cluster, context),
  )
  const { safe = [], risky = [] } = Object.groupBy(remedies, ({ effect, risks }) =>
    effect === 'run-elsewhere' && risks.length > 0 ? 'risky' : 'safe',
  )
  return [...safe, ...(returns.length > 0 ? risky.map(asAlternative) : risky)]
}

const isReturn = ({ effect }: Proposal): boolean => effect === 'bring-back'

/** Returns the remedy, a safer one, or nothing. */
function applyRule(remedy: Remedy, cluster: Cluster, { service, isTip = false }: AdviceContext): readonly Remedy[] {
  if (remedy.joinsReplicas && service !== undefined && sharesDataOnNode(service.service))
    return isTip ? [{ ...adviseToStay(service, [service], cluster), risks: [] }] : []
  switch (remedy.effect) {
    case 'look':
    case 'other':
      return [remedy]
    case 'bring-back':
      return judgeReturn(remedy, service, cluster)
    case 'run-elsewhere':
      return service === undefined ? [remedy] : judgeNewPlace(remedy, service, isTip, cluster)
    case 'tie':
      return [
        mayNameNode(remedy, service, cluster) ? remedy : { ...remedy, command: '', changes: [], action: undefined },
      ]
    case 'overwrite-data':
      return []
    case 'go-back':
      return service !== undefined && isRollbackAdvisable(service, cluster.snapshot.takenAt) ? [remedy] : []
    case 'new-version':
      return service === undefined ? [remedy] : [{ ...remedy, risks: [warnOfNewVersion(service, cluster)] }]
    default:
      return assertNever(remedy.effect)
  }
}

/** For a paused update whose tasks fail. Any other update resumes it, and overwrites the spec to which a rollback returns. */
function proposeUrgentRollback(
  proposals: readonly Proposal[],
  entry: ClusterService,
  cluster: Cluster,
): readonly Proposal[] {
  const { service } = entry
  const now = cluster.snapshot.takenAt
  if (service.update?.state !== 'paused' || !isUpdateFailing(entry, now) || findRollbackTarget(entry, now) === null)
    return []
  return [
    proposals.find(({ effect }) => effect === 'go-back') ??
      rollbackRemedy('Roll back first: the update is paused, and its new tasks fail', service, cluster),
  ]
}

/** For a service that can't start on its new node. A guess gets no command. */
function proposeReturn(service: ClusterService, cluster: Cluster, seen: readonly Task[]): readonly Proposal[] {
  const former = findFormerNode(service, cluster, seen)
  if (former === null) return []
  const { node, name } = former.entry
  if (former.isCertain) return listReturnSteps(former.entry, cluster, '; this version has worked there')
  const step = node.state === 'down' ? `start ${name}` : `activate ${name}, if its work is finished`
  const words = `It may help to ${step}: the service may have worked there`
  return [returnRemedy(words, node.id)]
}

/** If all other nodes are Down, they may be running, and unable to reach the manager. */
function proposeManagerCheck(
  returns: readonly Proposal[],
  { nodes, nodeById, snapshot }: Cluster,
): readonly Proposal[] {
  const awaited = returns.flatMap(({ nodeIds = [] }) => nodeIds.flatMap(id => nodeById.get(id) ?? []))
  if (!awaited.some(isLostWorker)) return []
  const [self, other] = nodes.filter(({ node }) => node.state !== 'down')
  if (!self?.isSelf || other !== undefined) return []
  const { listed } = findEngineAddresses(self, snapshot)
  const check = `First check that ${self.name} still has the address ${listed}, and that its port 2377 is open`
  const next = 'If the address is gone, restore it unless another machine has it. Then look at each node that is down'
  return [manualRemedy('bring-back', `${check}. ${next}`)]
}

/** Leaves out nodes that are down for a known reason: a maintenance, or a former manager after a recovery of the quorum. */
const isLostWorker = ({ node }: ClusterNode): boolean =>
  node.state === 'down' && node.role === 'worker' && readLock(node) === null

/** An old entry never comes back. A node in maintenance belongs to its operator, so a service has to wait for it. */
function judgeReturn(remedy: Remedy, service: ClusterService | undefined, cluster: Cluster): readonly Remedy[] {
  const nodes = remedy.nodeIds?.flatMap(id => cluster.nodeById.get(id) ?? []) ?? []
  const only = nodes.length === 1 && service !== undefined ? nodes[0] : undefined
  if (only !== undefined && findRejoinedNode(only.node.id, cluster) !== null) return []
  const lock = only && readLock(only.node)
  if (lock)
    return [{ ...returnRemedy(`Wait for ${only.name}, which is in maintenance ${formatLock(lock)}`), risks: [] }]
  return [{ ...remedy, risks: remedy.changes.length > 0 ? [] : nodes.flatMap(node => explainReturn(node, cluster)) }]
}

/** A node that returns takes the waiting tasks of all services, so a sentence gets the warnings of an activation. */
const explainReturn = memoizePair((entry: ClusterNode, cluster: Cluster): readonly Risk[] => {
  const back = { ...entry.node, state: 'ready', availability: 'active' } as const
  return [...explainAdmitted(back, entry, cluster), ...explainAdmittedUpdates(back, entry, cluster)]
})

/** On another node, a task starts without its local data. That may be worth it in an outage, but never for a tip. */
function judgeNewPlace(remedy: Remedy, entry: ClusterService, isTip: boolean, cluster: Cluster): readonly Remedy[] {
  const { meets, nodeIds } = remedy
  const waiting =
    meets === undefined && nodeIds === undefined ? [] : listWaitingServices(meets ?? entry.service.constraints, cluster)
  const endangered = [...new Set([entry, ...listUntiedServices(meets ?? [], cluster), ...waiting])].filter(mayHaveData)
  if (isTip && endangered.length > 0) return [{ ...adviseToStay(entry, endangered, cluster), risks: [] }]
  const risks = [
    ...endangered.map(one => warnOfEmptyStart(one, cluster)),
    ...waiting.flatMap(one => explainWaitingUpdate(one, cluster)),
  ]
  return risks.some(({ kind }) => kind === 'shared-writes') ? [] : [{ ...remedy, risks }]
}

const warnOfEmptyStart = memoizePair(
  (entry: ClusterService, cluster: Cluster): Risk =>
    danger('data-left', entry, formatEmptyStartElsewhere(entry.service.name, listDataMounts(entry, cluster))),
)

/** A newer program may convert its files, and the old one can't read them afterwards. */
function warnOfNewVersion(entry: ClusterService, cluster: Cluster): Risk {
  const text = `${entry.service.name} may get a newer version`
  if (!mayHaveData(entry)) return warning('new-version', entry, text)
  const data = formatMounts(listDataMounts(entry, cluster))
  return danger('data-converted', entry, `${text}, which may change its data in ${data} for good: make a backup first`)
}

function adviseToStay(entry: ClusterService, endangered: readonly ClusterService[], cluster: Cluster): Proposal {
  if (!endangered.includes(entry)) return manualRemedy('look', adviseAgainstNewNode(endangered))
  const backUp = (data: string): Proposal =>
    manualRemedy('other', `Keep a backup of ${data}: on another node, a task would start without it`)
  // One service has room for the names of its volumes.
  const { instruction } = backUp(formatMounts(listDataMounts(entry, cluster)))
  return { ...listingRemedy([entry.service.name], names => backUp(`the data of ${names}`)), instruction }
}

const listDataMounts = (entry: ClusterService, cluster: Cluster): readonly Mount[] =>
  fillMountsForTasks(findNodeLocalMounts(entry.service), entry, cluster)

/** Whether the node of a tie is the known home of the service, or the only node that its constraints allow. */
function mayNameNode({ nodeIds: [nodeId] = [] }: Remedy, entry: ClusterService | undefined, cluster: Cluster): boolean {
  if (entry === undefined) return false
  const [only, second] = findAllowedNodes(entry.service, cluster.nodes)
  if (second === undefined) return only?.node.id === nodeId
  const slot = entry.desired === 1 ? entry.slots.find(({ liveTask }) => liveTask !== null) : undefined
  // After hours on another node, the right data may be there.
  if (slot === undefined || findMissingData(slot, cluster)?.evidence === 'visited') return false
  return findHomeToKeep(listStaysOfSlot(slot, entry, cluster)) === nodeId
}
