import { sum } from '../../basics/amounts.ts'
import { formatList } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, NodeIdentity } from '../../swarm/cluster/cluster.ts'
import { acceptsDataLoss } from '../../swarm/cluster/data/accepted-risk.ts'
import { isSameMachine } from '../../swarm/cluster/data/local-data.ts'
import { findDataFolder } from '../../swarm/cluster/data/store-data.ts'
import { dropRepeatedVolumes, listOpenedVolumes } from '../../swarm/cluster/data/task-volumes.ts'
import { findAllowedNodes, findEligibleNodes } from '../../swarm/cluster/placement/placement.ts'
import { readPreviousVersion } from '../../swarm/cluster/updates/task-version.ts'
import { listPresentCrashes } from '../../swarm/cluster/updates/versions.ts'
import type { Plan, PlannedMove } from '../plan/plan.ts'
import { danger, type Risk } from '../risks/risk.ts'
import { explainRestartElsewhere } from './data-effect.ts'
import {
  explainAnonymousVolumes,
  explainEmptyStart,
  explainMixedSlots,
  explainTaskFolder,
  explainTasksLeavingData,
  explainUnusedData,
  formatMounts,
  formatStartWithoutData,
  listPlaceNames,
  type ResultWhenTied,
  type TasksLeavingData,
} from './explain-data-loss.ts'
import { explainMovedBindings } from './moved-bindings.ts'
import {
  findDataOfAllServices,
  hasSlotVolumes,
  listVolumesOfSlots,
  type ServiceData,
  selectKeptData,
} from './service-data.ts'
import { explainUncheckedVolumes, listNodeIds, selectLocalData } from './shared-volumes.ts'
import { explainJoiningTasks, explainSharedData, isWrittenByAll } from './shared-writes.ts'

/** Explains which tasks leave their data, ports or socket. Tasks that stay on their node or stay pending are left out. */
export function explainPlannedData(plan: Plan, cluster: Cluster): readonly Risk[] {
  const movesByService = Map.groupBy(plan.moves, ({ serviceId }) => serviceId)
  const rolledBack = plan.operations.flatMap(operation => (operation.kind === 'roll-back' ? operation.serviceId : []))
  const planned = findDataOfAllServices(cluster).map(present => {
    const next = plan.newSettings?.get(present.id)
    const isAccepted = present.isAccepted || (next !== undefined && acceptsDataLoss(next))
    const data = { ...present, isAccepted, ...(rolledBack.includes(present.id) && { isRolledBack: true as const }) }
    const moves = movesByService.get(data.id) ?? []
    const mounted = next === undefined ? data : selectKeptData(data, next, cluster)
    // A rollback during retries may get another node than the planned one.
    const isOpen = data.isRolledBack && data.isDown && next !== undefined
    const to = isOpen ? listNodeIds(findEligibleNodes(next, cluster.nodes)) : listDestinations(moves)
    return { data, kept: selectLocalData(mounted, to, cluster), moves }
  })
  const scaled = planned.filter(({ data }) =>
    plan.operations.some(
      operation => operation.kind === 'scale' && operation.serviceId === data.id && operation.replicas > 0,
    ),
  )
  return [
    ...explainTasksLeavingData(
      planned.flatMap(({ kept, moves }) => (kept.isDown ? [] : findTasksLeavingData(kept, moves, plan))),
    ),
    ...planned.flatMap(({ kept, moves }) => {
      const risks = explainNewTasks(kept, moves, mayReturnToData(kept, plan, cluster))
      return risks.length > 0 ? risks : explainRollbackDuringRetries(kept, cluster)
    }),
    ...planned.flatMap(({ kept }) => explainUncheckedVolumes(kept)),
    ...planned.flatMap(({ data, moves }) => explainPlannedSharing(data, moves, plan, cluster)),
    ...planned.flatMap(({ data, moves }) => explainPlannedBindings(data, moves, plan, cluster)),
    ...scaled.flatMap(({ kept, moves }) => explainRemovedReplicas(kept, moves)),
    ...planned.flatMap(({ data, moves }) => explainStoppedTasks(data, moves, plan)),
    ...planned.flatMap(({ data, moves }) => (leavesTaskFolder(data, moves, plan) ? explainTaskFolder(data) : [])),
    ...(plan.sharedData ?? []).flatMap(explainSharedData),
    ...(plan.newDatabaseRisks ?? []),
  ]
}

const listDestinations = (moves: readonly PlannedMove[]): readonly string[] => [
  ...new Set(moves.flatMap(({ to }) => to?.map(({ nodeId }) => nodeId) ?? [])),
]

/** Explains the data on nodes that have no task of the service after its moves. */
export function explainEmptiedNodes(
  all: ServiceData,
  moves: readonly PlannedMove[],
  cluster: Cluster,
): readonly Risk[] {
  const data = selectLocalData(all, listDestinations(moves), cluster)
  const nodes = data.nodes.filter(({ nodeId, tasks }) => tasks > 0 && isEmptied(nodeId, data, moves))
  const slots = data.slots.filter(({ nodeIds }) => nodes.some(({ nodeId }) => nodeIds.includes(nodeId)))
  const volumes = dropRepeatedVolumes(slots.flatMap(slot => slot.volumes))
  const names = nodes.map(({ name }) => name)
  return explainUnusedData('data-unused', data, volumes, names)
}

/** Warns of anonymous volumes. Their loss is uncertain in an update that finds no room: it stops at a random slot. */
function explainStoppedTasks(data: ServiceData, moves: readonly PlannedMove[], { updates }: Plan): readonly Risk[] {
  const stops = moves.filter(({ from }) => from !== null)
  const isStuck = updates.some(({ serviceId, state }) => serviceId === data.id && state === 'unfinished')
  const isCertain = !isStuck && stops.some(({ count }) => count?.least !== 0)
  return stops.length === 0 ? [] : explainAnonymousVolumes([data], isCertain)
}

/** Whether a later task replaces one that stops. `explainChangedMounts` judges a new version that has a fixed folder. */
function leavesTaskFolder({ id }: ServiceData, moves: readonly PlannedMove[], { newSettings }: Plan): boolean {
  const next = newSettings?.get(id)
  if (next !== undefined && !findDataFolder(next)?.isPerTask) return false
  const isStopped = next?.mode.kind === 'replicated' && next.mode.replicas === 0
  return moves.some(({ from, change }) => from !== null && (change !== 'ends' || isStopped))
}

/** Explains moves away from a host port or the Docker socket. Without a running task, the last one's node counts. */
function explainPlannedBindings(
  data: ServiceData,
  moves: readonly PlannedMove[],
  { operations, newSettings }: Plan,
  cluster: Cluster,
): readonly Risk[] {
  const starts = moves.filter(({ to }) => to !== null)
  if (!data.isReplicated || starts.length === 0) return []
  const isDown = data.nodes.every(({ tasks }) => tasks === 0)
  const from = isDown ? data.lastNodes : starts.flatMap(move => move.from ?? [])
  const fromIds = new Set(from.map(({ nodeId }) => nodeId))
  const toIds = new Set(starts.flatMap(({ to }) => to?.map(({ nodeId }) => nodeId) ?? []))
  const otherIds = [...toIds].filter(id => ![...fromIds].some(fromId => isSameMachine(fromId, id, cluster)))
  const move = {
    data,
    from: [...new Set(from.map(({ name }) => name))],
    to: otherIds.flatMap(id => cluster.nodeById.get(id) ?? []),
    isCertain: starts.every(surelyStarts) && otherIds.length === toIds.size,
    isOnlyTask: starts.length === 1 && countKeptTasks(data, moves) === 0,
    whenTied: findResultWhenTied([...fromIds], operations),
    next: newSettings?.get(data.id),
  }
  return explainMovedBindings(move, cluster)
}

const countKeptTasks = ({ nodes }: ServiceData, moves: readonly PlannedMove[]): number =>
  Math.max(0, sum(nodes.map(({ tasks }) => tasks)) - moves.filter(({ from }) => from !== null).length)

/** A task that may get another node than the one in `from`. */
type Departure = Arrival & { readonly from: readonly NodeIdentity[] }

/** Groups tasks that may start on the same nodes. */
function findTasksLeavingData(
  data: ServiceData,
  moves: readonly PlannedMove[],
  { operations }: Plan,
): readonly TasksLeavingData[] {
  const departures = moves.flatMap(({ task, slot, from, to, fails, count }): readonly Departure[] =>
    from !== null && to?.some(({ nodeId }) => from.some(node => node.nodeId !== nodeId))
      ? [{ task, slot: Number(slot), from, to, isSure: fails === 'never' && count?.least !== 0 }]
      : [],
  )
  const usedNodes = [...data.nodes.filter(({ tasks }) => tasks > 0), ...departures.flatMap(({ from }) => from)]
  const usedIds = new Set(usedNodes.map(({ nodeId }) => nodeId))
  const groups = Map.groupBy(departures, ({ to }) => to.map(({ nodeId }) => nodeId).join(' '))
  return [...groups.values()].map(group => {
    const from = new Map(group.flatMap(task => task.from.map(({ nodeId, name }) => [nodeId, name] as const)))
    const emptiesNode = [...from.keys()].some(id => isEmptied(id, data, moves))
    return {
      data,
      tasks: group.length,
      from: [...from.values()],
      ...findLeftVolumes(data, group, usedIds, emptiesNode),
      whenTied: findResultWhenTied([...from.keys()], operations),
    }
  })
}

/**
 * Finds the volumes that moving tasks leave behind. `usedIds`: the nodes with replicas, where a volume with one name has
 * data too. After a move to such a node, it counts only if the old node is emptied and `explainPlannedSharing` is silent.
 */
function findLeftVolumes(
  data: ServiceData,
  group: readonly Departure[],
  usedIds: ReadonlySet<string>,
  emptiesNode: boolean,
): Pick<TasksLeavingData, 'left' | 'to' | 'isCertain' | 'isAbandoned'> {
  const slots = group.map(({ slot }) => slot)
  const volumes = listVolumesOfSlots(data, slots)
  const leftByAnyMove = volumes.filter(
    volume => volume.isPerSlot || (emptiesNode && (data.isSharing || !isWrittenByAll(volume))),
  )
  const isUnused = ({ nodeId }: NodeIdentity): boolean => !usedIds.has(nodeId)
  const lacksData = (node: NodeIdentity, { from }: Departure): boolean =>
    leftByAnyMove.length > 0 ? from.every(({ nodeId }) => nodeId !== node.nodeId) : isUnused(node)
  const to = group[0]?.to ?? []
  const isCertain = group.every(task => task.isSure && to.every(node => lacksData(node, task)))
  return {
    left: to.some(isUnused) ? volumes : leftByAnyMove,
    to: to.filter(node => group.some(task => lacksData(node, task))),
    isCertain,
    isAbandoned: (emptiesNode && to.every(isUnused)) || (isCertain && volumes.some(({ isPerSlot }) => isPerSlot)),
  }
}

/** False for a task that keeps failing, and for one whose room another service may get first. */
const surelyStarts = ({ fails, count }: Pick<PlannedMove, 'fails' | 'count'>): boolean =>
  (fails === 'never' || fails === 'before') && count?.least !== 0

/** Whether no task of the service runs on the node after its moves. */
function isEmptied(nodeId: string, { nodes }: ServiceData, moves: readonly PlannedMove[]): boolean {
  const isThere = (node: NodeIdentity): boolean => node.nodeId === nodeId
  return countLeaving(nodeId, moves) >= (nodes.find(isThere)?.tasks ?? 0) && !moves.some(({ to }) => to?.some(isThere))
}

/** The number of tasks that may stop on the node. */
const countLeaving = (nodeId: string, moves: readonly PlannedMove[]): number =>
  moves.filter(({ from }) => from?.some(node => node.nodeId === nodeId)).length

function findResultWhenTied(nodeIds: readonly string[], operations: Plan['operations']): ResultWhenTied {
  const ofNodes = operations.filter(operation => 'nodeId' in operation && nodeIds.includes(operation.nodeId))
  if (ofNodes.length === 0) return 'stays'
  return ofNodes.some(({ kind }) => kind === 'drain') ? 'waits' : 'lost'
}

/** A task that gets one of these nodes. `isSure`: it starts in every run. */
type Arrival = {
  readonly task: string
  readonly slot: number
  readonly to: readonly NodeIdentity[]
  readonly isSure: boolean
}

const listArrivals = (moves: readonly PlannedMove[]): readonly Arrival[] =>
  moves.flatMap(({ task, slot, to, ...move }) =>
    to === null ? [] : { task, slot: Number(slot), to, isSure: surelyStarts(move) },
  )

/** An image without a digest may exist only where it has run. Other nodes then reject the task, until it gets its old one. */
function mayReturnToData({ id, isDown, placeIds }: ServiceData, { newSettings }: Plan, cluster: Cluster): boolean {
  const service = cluster.serviceById.get(id)?.service
  if (!isDown || service === undefined || service.image.includes('@')) return false
  const places = (placeIds ?? []).flatMap(nodeId => cluster.nodeById.get(nodeId) ?? [])
  return findAllowedNodes(newSettings?.get(id) ?? service, places).length > 0
}

/** Each retry changes the load of the nodes, so a plan that finds the node with the data may be outdated before the user's yes. */
function explainRollbackDuringRetries(data: ServiceData, cluster: Cluster): readonly Risk[] {
  const entry = data.isRolledBack && data.isDown ? cluster.serviceById.get(data.id) : undefined
  if (entry === undefined || listPresentCrashes(entry).length === 0) return []
  return explainRestartElsewhere(readPreviousVersion(entry.service), data, cluster)
}

/** Covers new replicas and services that were not working. A global service has its own data on each node. */
function explainNewTasks(data: ServiceData, moves: readonly PlannedMove[], mayReturn: boolean): readonly Risk[] {
  const { persistentMounts, nodes, placeIds, slots, isDown } = data
  if (persistentMounts.length === 0 || placeIds?.length === 0 || (!data.isReplicated && !isDown)) return []
  const starts = listArrivals(moves.filter(({ change }) => isDown || change === 'starts'))
  const listOwnNodeIds = ({ slot }: Arrival): readonly string[] => slots.find(one => one.slot === slot)?.nodeIds ?? []
  const mayMissOwnNode = (start: Arrival): boolean =>
    listOwnNodeIds(start).some(id => start.to.some(({ nodeId }) => nodeId !== id))
  if (hasSlotVolumes(data) && nodes.length > 1 && starts.some(mayMissOwnNode)) return [explainMixedSlots(data)]
  const isNew = ({ nodeId }: NodeIdentity): boolean =>
    isDown ? !placeIds?.includes(nodeId) : !nodes.some(node => node.nodeId === nodeId)
  // A new slot with its own volume has no data to lack.
  const hasData = (start: Arrival): boolean =>
    !data.isReplicated || persistentMounts.some(({ isPerSlot }) => !isPerSlot) || listOwnNodeIds(start).length > 0
  const empty = starts.filter(start => hasData(start) && start.to.some(isNew))
  if (empty.length === 0) return []
  const mayBeRejected =
    mayReturn && empty.some(({ to }) => to.some(({ nodeId }) => !nodes.some(node => node.nodeId === nodeId)))
  const isCertain = placeIds !== null && !mayBeRejected && empty.every(({ to, isSure }) => isSure && to.every(isNew))
  const verb = isCertain ? (empty.length === 1 ? 'starts' : 'start') : 'may start'
  const targets = new Map(empty.flatMap(({ to }) => to.filter(isNew)).map(node => [node.nodeId, node]))
  const risk = explainEmptyStart(max => `${formatList(listTaskNames(empty), max)} ${verb}`, [...targets.values()], data)
  const clause = formatStartWithoutData(data, persistentMounts, listPlaceNames(data), isCertain)
  // New replicas beside running ones have no data to lose.
  return [isDown ? { ...risk, isCertain, clause } : risk]
}

/**
 * Covers tasks that get the node of another replica, and open its volumes. Replicas that already share a volume are meant
 * to, so only their additional slots count.
 */
function explainPlannedSharing(
  data: ServiceData,
  moves: readonly PlannedMove[],
  plan: Plan,
  cluster: Cluster,
): readonly Risk[] {
  const { id, nodes, slots, isSharing } = data
  const mounts = plan.newSettings?.get(id)?.mounts ?? cluster.serviceById.get(id)?.service.mounts ?? []
  // A retry may have got another node since the plan. It is replaced there too.
  const replacedIds = (cluster.serviceById.get(id)?.slots ?? []).flatMap(({ key, liveTask }) =>
    moves.some(({ slot }) => slot === key) ? (liveTask?.nodeId ?? []) : [],
  )
  const countGone = (nodeId: string): number =>
    Math.max(countLeaving(nodeId, moves), replacedIds.filter(other => other === nodeId).length)
  const keptIds = new Set(nodes.flatMap(({ nodeId, tasks }) => (tasks > countGone(nodeId) ? nodeId : [])))
  const isKept = ({ nodeId }: NodeIdentity): boolean => keptIds.has(nodeId)
  const wasShared = isSharing && data.persistentMounts.some(isWrittenByAll)
  const arrivals = listArrivals(moves).filter(({ slot }) => !wasShared || !slots.some(one => one.slot === slot))
  const sure = arrivals.filter(({ isSure }) => isSure)
  const freeIds = new Set(sure.flatMap(({ to }) => to.flatMap(node => (isKept(node) ? [] : node.nodeId))))
  // Some tasks get one node if there are more of them than nodes without a replica.
  const isCrowded = sure.length > freeIds.size
  const certain = sure.filter(({ to }) => to.every(isKept))
  const possible = isCrowded ? sure : arrivals.filter(({ to }) => to.some(isKept))
  const joining = certain.length > 0 ? certain : possible
  const volumes = joining
    .slice(0, 1)
    .flatMap(({ slot, to }) =>
      to.flatMap(({ nodeId }) => listOpenedVolumes({ ...data, mounts }, { slot, nodeId }, cluster)),
    )
    .filter(isWrittenByAll)
  if (!data.isReplicated || volumes.length === 0) return []
  return [
    explainJoiningTasks(data, listTaskNames(joining), dropRepeatedVolumes(volumes), isCrowded || certain.length > 0),
  ]
}

const listTaskNames = (moves: readonly { readonly task: string }[]): readonly string[] => moves.map(({ task }) => task)

/** Covers replicas that a scale down removes, unless other replicas on the node still use the data. */
function explainRemovedReplicas(data: ServiceData, moves: readonly PlannedMove[]): readonly Risk[] {
  const { persistentMounts, nodes } = data
  if (persistentMounts.length === 0) return []
  const ends = moves.flatMap(move =>
    move.change === 'ends' && move.from !== null ? [{ ...move, from: move.from }] : [],
  )
  const certain = ends.filter(({ from }) => from.length === 1)
  const risks = [...Map.groupBy(certain, ({ from }) => from[0].nodeId)].flatMap(([nodeId, group]) => {
    const before = nodes.find(node => node.nodeId === nodeId)
    const slots = group.map(({ slot }) => Number(slot))
    const unused = listVolumesOfSlots(data, slots).filter(
      ({ isPerSlot }) => isPerSlot || isEmptied(nodeId, data, group),
    )
    if (before === undefined || unused.length === 0) return []
    return [
      danger(
        'data-unused',
        data,
        max =>
          `The data of ${formatList(listTaskNames(group), max)} stays on ${before.name}, unused (${formatMounts(unused, max)})`,
      ),
    ]
  })
  const uncertain = ends.filter(({ from }) => from.length > 1)
  return [...risks, ...explainUncertainRemovals(data, uncertain)]
}

/** Swarm may choose any of several replicas to remove, so the nodes are uncertain. */
function explainUncertainRemovals(data: ServiceData, ends: readonly PlannedMove[]): readonly Risk[] {
  const { name, persistentMounts, nodes } = data
  const left = new Set(ends.flatMap(({ from }) => from?.map(({ nodeId }) => nodeId) ?? []))
  const isUnused = (nodeId: string): boolean => hasSlotVolumes(data) || isEmptied(nodeId, data, ends)
  if (!nodes.some(({ nodeId }) => left.has(nodeId) && isUnused(nodeId))) return []
  const where = ends.length === 1 ? 'its node' : 'their nodes'
  return [
    danger(
      'data-unused',
      data,
      `The data of ${formatCount(ends.length, 'task')} of ${name} may stay on ${where}, unused (${formatMounts(persistentMounts)})`,
    ),
  ]
}
