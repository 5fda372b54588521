/*
 * The rules for the effects of advice, with or without a command. `guardRemedies` applies them to every proposal.
 * A *return* (`bring-back`) starts or activates a node again. A *rollback* (`go-back`) restores the previous spec of a service.
 */

import { assertNever } from '../../basics/assert-never.ts'
import { memoizePair } from '../../basics/memoize.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findMissingData, findNodeLocalMounts, listStaysOfSlot } from '../../swarm/cluster/data/local-data.ts'
import { findHomeToKeep } from '../../swarm/cluster/data/slot-home.ts'
import { fillMountsForTasks } from '../../swarm/cluster/data/task-volumes.ts'
import { findEngineAddresses } from '../../swarm/cluster/engines/absent-node.ts'
import { findFormerNode, findNodeWithPath } from '../../swarm/cluster/placement/former-node.ts'
import { findAllowedNodes } from '../../swarm/cluster/placement/placement.ts'
import { findSuspectPeer } from '../../swarm/cluster/updates/down-peers.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Mount } from '../../swarm/snapshot/mount.ts'
import { explainAdmittedUpdates, explainWaitingUpdate } from '../activate.ts'
import { explainEndlessRuns } from '../consequences/task-replacement.ts'
import { explainAdmitted } from '../data/data-effect.ts'
import { formatEmptyStartElsewhere, formatMounts } from '../data/explain-data-loss.ts'
import { ALSO_AT_SOURCE } from '../data/new-placement.ts'
import { explainUncheckedVolumes, sortServiceVolumes } from '../data/shared-volumes.ts'
import { sharesDataOnNode } from '../data/shared-writes.ts'
import { formatLock, readLock } from '../maintenance/lock.ts'
import { danger, type Risk, warning } from '../risks/risk.ts'
import { applyRollbackVerdict, proposeWayBack } from './judge-rollback.ts'
import { adviseAgainstNewNode, listUntiedServices, listWaitingServices, mayHaveData } from './other-services.ts'
import {
  asAlternative,
  isDiagnostic,
  isRollback,
  listingRemedy,
  listReturnSteps,
  manualRemedy,
  type Proposal,
  type Remedy,
  returnRemedy,
  tieRemedy,
} from './remedy.ts'

/** The subject of a list of proposals. */
export type AdviceContext = {
  /** Left out if they are not for a service. */
  readonly service?: ClusterService | undefined
  /** They are for a tip, so nothing is broken yet. */
  readonly isTip?: boolean
}

/** Adds the steps that restore what has worked, drops harmful proposals or warns of them, and puts risky moves last. */
export function applyEffectRules(
  proposals: readonly Proposal[],
  cluster: Cluster,
  context: AdviceContext,
): readonly Remedy[] {
  const all = putRecoveryFirst(proposals, cluster, context)
  const remedies = all.flatMap(proposal => applyRule({ ...proposal, risks: [] }, cluster, context))
  const riskyMoves = remedies.filter(isRiskyMove)
  const others = remedies.filter(remedy => !isRiskyMove(remedy)).map(markLateRollback)
  return [...others, ...(all.some(isReturn) ? riskyMoves.map(asAlternative) : riskyMoves)]
}

/** The order: an urgent way back, the fix of an outside cause, a leading diagnostic, the check of the manager, returns, the rest. Adds missing steps. */
function putRecoveryFirst(
  proposals: readonly Proposal[],
  cluster: Cluster,
  { service, isTip }: AdviceContext,
): readonly Proposal[] {
  const isServiceTip = service !== undefined && isTip
  const isServiceProblem = service !== undefined && !isTip
  const wayBack = isServiceProblem ? proposeWayBack(proposals, service, cluster) : []
  const outside = isServiceProblem ? proposeOutsideFix(service, cluster) : []
  const lacksReturn = isServiceProblem && proposals.length > 0 && !proposals.some(isReturn)
  const returns = lacksReturn ? proposeReturn(service, cluster) : proposals.filter(isReturn)
  const managerCheck = isServiceTip ? [] : proposeManagerCheck(returns, cluster)
  const first = [
    ...wayBack,
    ...(wayBack.length > 0 ? outside.map(asAlternative) : outside),
    ...proposals.slice(0, 1).filter(isDiagnostic),
    ...managerCheck,
    ...returns,
  ]
  // A tie to a named node replaces the advice to find that node.
  const isReplaced = ({ effect }: Proposal): boolean => effect === 'tie' && outside.some(one => one.effect === 'tie')
  return [...first, ...proposals.filter(proposal => !first.includes(proposal) && !isReplaced(proposal))]
}

/** A rollback after another update of the service would only undo that update, so it must read as an alternative. */
function markLateRollback(remedy: Remedy, index: number, all: readonly Remedy[]): Remedy {
  const isUpdate = ({ changes }: Remedy): boolean => changes.some(change => 'serviceId' in change)
  return isRollback(remedy) && all.slice(0, index).some(isUpdate) ? asAlternative(remedy) : remedy
}

const isReturn = ({ effect }: Proposal): boolean => effect === 'bring-back'

const isRiskyMove = ({ effect, risks }: Remedy): boolean => effect === 'run-elsewhere' && risks.length > 0

/** Returns the remedy, a safer one, or nothing. */
function applyRule(remedy: Remedy, cluster: Cluster, context: AdviceContext): readonly Remedy[] {
  const { service, isTip = false } = context
  if (remedy.joinsReplicas && service !== undefined && sharesDataOnNode(service.service))
    return isTip ? [adviseInsteadOfMove(service, [service], cluster)] : []
  switch (remedy.effect) {
    case 'look':
    case 'other':
      return [remedy]
    case 'bring-back':
      return judgeReturn(remedy, service, cluster)
    case 'run-elsewhere':
      return judgeMove(remedy, service, isTip, cluster)
    case 'tie':
      return [isTieCertain(remedy, service, cluster) ? remedy : withoutCommand(remedy)]
    case 'overwrite-data':
      return []
    case 'go-back':
      return service === undefined ? [] : applyRollbackVerdict(remedy, service, cluster)
    case 'new-version':
      return service === undefined ? [remedy] : [{ ...remedy, risks: [warnOfNewVersion(service, cluster)] }]
    case 'repeat':
      return [{ ...remedy, risks: service === undefined ? [] : explainEndlessRuns(service) }]
    default:
      return assertNever(remedy.effect)
  }
}

const withoutCommand = (remedy: Remedy): Remedy => ({ ...remedy, command: '', changes: [], action: undefined })

/** The fix for a cause outside the service: another service that is down, or a path that only one node has. */
function proposeOutsideFix(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const peer = findSuspectPeer(entry, cluster)
  if (peer !== null)
    return [manualRemedy('look', `First find out why ${peer.service.name} is down: it may be the cause`)]
  const former = findNodeWithPath(entry, cluster)
  if (former === null) return []
  const { node, name } = former.entry
  const words = `Limit ${entry.service.name} to ${name}, where it has run with this path, ${ALSO_AT_SOURCE}`
  return [tieRemedy(words, entry.service, { nodeId: node.id, tasks: 'moved-to-data' }, cluster)]
}

/** Brings back the former node of a service that can't start on its new one. A guess gets no command. */
function proposeReturn(service: ClusterService, cluster: Cluster): readonly Proposal[] {
  const former = findFormerNode(service, cluster)
  if (former === null) return []
  const { node, name } = former.entry
  if (former.isCertain) return listReturnSteps(former.entry, cluster, '; this version has worked there')
  const step = node.state === 'down' ? `start ${name}` : `activate ${name}, if its work is finished`
  return [returnRemedy(`It may help to ${step}: the service may have worked there`, node.id)]
}

/** Advises to check the connected manager if all other nodes are Down: they may be running, and unable to reach it. */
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

/**
 * Checks the return of a node for a service. Drops it if the machine has joined again with a new ID. Advises to wait if the node
 * is in maintenance. A return without changes gets its risks here, because `guardRemedies` finds only the risks of changes.
 */
function judgeReturn(remedy: Remedy, service: ClusterService | undefined, cluster: Cluster): readonly Remedy[] {
  const nodes = remedy.nodeIds?.flatMap(id => cluster.nodeById.get(id) ?? []) ?? []
  const only = nodes.length === 1 && service !== undefined ? nodes[0] : undefined
  if (only !== undefined && findRejoinedNode(only.node.id, cluster) !== null) return []
  const lock = only && readLock(only.node)
  if (lock)
    return [{ ...returnRemedy(`Wait for ${only.name}, which is in maintenance ${formatLock(lock)}`), risks: [] }]
  return [{ ...remedy, risks: remedy.changes.length > 0 ? [] : nodes.flatMap(node => explainReturn(node, cluster)) }]
}

/** The risks of a return, which are those of an activation: the node takes the waiting tasks of all services. */
const explainReturn = memoizePair((entry: ClusterNode, cluster: Cluster): readonly Risk[] => {
  const back = { ...entry.node, state: 'ready', availability: 'active' } as const
  return [...explainAdmitted(back, entry, cluster), ...explainAdmittedUpdates(back, entry, cluster)]
})

/** Warns that a task starts without its local data on another node. That may be worth it in an outage, but never for a tip. */
function judgeMove(
  remedy: Remedy,
  entry: ClusterService | undefined,
  isTip: boolean,
  cluster: Cluster,
): readonly Remedy[] {
  const { meets, nodeIds } = remedy
  // A new or returning node takes the tasks of other services too. A returning one meets the constraints of this service.
  const addsNode = meets !== undefined || nodeIds !== undefined
  const waiting = addsNode ? listWaitingServices(meets ?? entry?.service.constraints ?? [], cluster) : []
  // Some services stay with their data only because no second node meets their constraints. A returning node meets them already.
  // Advice about managers ties such services first.
  const untied = meets === undefined || entry === undefined ? [] : listUntiedServices(meets, cluster)
  const withData = [...new Set([...(entry === undefined ? [] : [entry]), ...untied, ...waiting])].filter(mayHaveData)
  const sortMounts = (one: ClusterService) => sortServiceVolumes(one, nodeIds ?? [], cluster)
  const endangered = withData.filter(one => sortMounts(one).left.length > 0)
  if (isTip && endangered.length > 0) return [adviseInsteadOfMove(entry, endangered, cluster)]
  const risks = [
    ...endangered.map(one => warnOfEmptyStart(one, cluster)),
    ...withData.flatMap(one =>
      explainUncheckedVolumes({ ...one.service, uncheckedVolumes: sortMounts(one).unchecked }),
    ),
    ...waiting.flatMap(one => explainWaitingUpdate(one, cluster)),
  ]
  return risks.some(({ kind }) => kind === 'shared-writes') ? [] : [{ ...remedy, risks }]
}

const warnOfEmptyStart = memoizePair(
  (entry: ClusterService, cluster: Cluster): Risk =>
    danger('data-left', entry, formatEmptyStartElsewhere(entry.service.name, listDataMounts(entry, cluster))),
)

/** A danger for a service with data: a newer program may convert its files, and the old one can't read them afterwards. */
function warnOfNewVersion(entry: ClusterService, cluster: Cluster): Risk {
  const text = `${entry.service.name} may get a newer version`
  if (!mayHaveData(entry)) return warning('new-version', entry, text)
  const data = formatMounts(listDataMounts(entry, cluster))
  return danger('data-converted', entry, `${text}, which may change its data in ${data} for good: make a backup first`)
}

/** Replaces a tip that endangers data: by a backup if it is the service's own data, and otherwise by advice against a new node. */
function adviseInsteadOfMove(
  entry: ClusterService | undefined,
  endangered: readonly ClusterService[],
  cluster: Cluster,
): Remedy {
  if (entry === undefined || !endangered.includes(entry))
    return { ...manualRemedy('look', adviseAgainstNewNode(endangered)), risks: [] }
  const formatBackup = (data: string): string =>
    `Keep a backup of ${data}: on another node, a task would start without it`
  // Alone, the advice names the volumes. Merged with that of other services, it names the services.
  const merged = listingRemedy([entry.service.name], names =>
    manualRemedy('other', formatBackup(`the data of ${names}`)),
  )
  return { ...merged, instruction: formatBackup(formatMounts(listDataMounts(entry, cluster))), risks: [] }
}

const listDataMounts = (entry: ClusterService, cluster: Cluster): readonly Mount[] =>
  fillMountsForTasks(findNodeLocalMounts(entry.service), entry, cluster)

/**
 * A tie limits a service to one node. That node is certain if the constraints allow no other, if it has the path that
 * others lack, or if it is the home of the only slot: the node with its data, judged by the periods that the slot has worked on each node (its stays).
 */
function isTieCertain(
  { nodeIds: [nodeId] = [] }: Remedy,
  entry: ClusterService | undefined,
  cluster: Cluster,
): boolean {
  if (entry === undefined) return false
  const withPath = findNodeWithPath(entry, cluster)
  if (withPath !== null) return withPath.isCertain && withPath.entry.node.id === nodeId
  const [only, second] = findAllowedNodes(entry.service, cluster.nodes)
  if (second === undefined) return only?.node.id === nodeId
  const slot = entry.desired === 1 ? entry.slots.find(({ liveTask }) => liveTask !== null) : undefined
  if (slot === undefined) return false
  const hasWorkedElsewhere = findMissingData(slot, cluster)?.evidence === 'visited'
  return !hasWorkedElsewhere && findHomeToKeep(listStaysOfSlot(slot, entry, cluster)) === nodeId
}
