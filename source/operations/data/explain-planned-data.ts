import { sum } from '../../basics/amounts.ts'
import { ALL_NAMES, formatAlternatives, formatList } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, NodeIdentity } from '../../swarm/cluster/cluster.ts'
import type { Plan, PlannedMove } from '../plan/plan.ts'
import { danger, type Risk } from '../risks/risk.ts'
import {
  explainAnonymousVolumes,
  explainEmptyStart,
  explainStay,
  explainTasksLeavingData,
  formatMounts,
  formatStartWithoutData,
  listPlaceNames,
  type ResultWhenTied,
  type TasksLeavingData,
} from './explain-data-loss.ts'
import { explainMovedBindings } from './moved-bindings.ts'
import type { ServiceData } from './service-data.ts'
import { findDataOfAllServices } from './service-data.ts'

/** Explains which tasks leave their data, ports or socket. Tasks that stay on their node or stay pending are left out. */
export function explainPlannedData(plan: Plan, cluster: Cluster): readonly Risk[] {
  const movesOf = Map.groupBy(plan.moves, ({ serviceId }) => serviceId)
  const rolledBack = plan.operations.flatMap(operation => (operation.kind === 'roll-back' ? operation.serviceId : []))
  const planned = findDataOfAllServices(cluster).map(data => ({
    data: rolledBack.includes(data.id) ? { ...data, isRolledBack: true as const } : data,
    moves: movesOf.get(data.id) ?? [],
  }))
  const scaledDown = planned.filter(({ data }) =>
    plan.operations.some(
      operation => operation.kind === 'scale' && operation.serviceId === data.id && operation.replicas > 0,
    ),
  )
  return [
    ...explainTasksLeavingData(planned.flatMap(({ data, moves }) => findTasksLeavingData(data, moves, plan))),
    ...planned.flatMap(({ data, moves }) => explainNewTasks(data, moves)),
    ...planned.flatMap(({ data, moves }) => explainPlannedBindings(data, moves, plan, cluster)),
    ...scaledDown.flatMap(({ data, moves }) => explainRemovedReplicas(data, moves)),
    ...explainAnonymousVolumes(
      planned.flatMap(({ data, moves }) => (moves.some(({ from }) => from !== null) ? [data] : [])),
    ),
  ]
}

/** The data stays behind on nodes that have no task of the service after its moves. */
export const explainEmptiedNodes = (data: ServiceData, moves: readonly PlannedMove[]): readonly Risk[] =>
  explainStay(data, data.persistentMounts, nodeId => isEmptied(nodeId, data, moves))

/** A service without a running task leaves the node of its last one. */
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
  const otherIds = [...toIds].filter(id => !fromIds.has(id))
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

/** Groups tasks that may start on the same nodes. */
function findTasksLeavingData(
  data: ServiceData,
  moves: readonly PlannedMove[],
  { operations }: Plan,
): readonly TasksLeavingData[] {
  const leaving = moves.flatMap(({ from, to, ...move }) =>
    from !== null && to?.some(({ nodeId }) => from.some(node => node.nodeId !== nodeId))
      ? [{ from, to, isSure: surelyStarts(move) }]
      : [],
  )
  const dataIds = new Set(data.nodes.flatMap(({ nodeId, tasks }) => (tasks > 0 ? nodeId : [])))
  const isElsewhere = ({ nodeId }: NodeIdentity): boolean => !dataIds.has(nodeId)
  const groups = Map.groupBy(leaving, ({ to }) => to.map(({ nodeId }) => nodeId).join(' '))
  return [...groups.values()].map(group => {
    const from = new Map(group.flatMap(task => task.from.map(({ nodeId, name }) => [nodeId, name] as const)))
    const to = new Map(group.flatMap(task => task.to.map(node => [node.nodeId, node] as const)))
    return {
      data,
      tasks: group.length,
      from: [...from.values()],
      to: [...to.values()].filter(({ nodeId }) => group.length > 1 || !from.has(nodeId)),
      isCertain: group.every(
        task => task.isSure && task.to.every(({ nodeId }) => task.from.every(node => node.nodeId !== nodeId)),
      ),
      isAbandoned:
        group.some(task => task.to.every(isElsewhere)) && [...from.keys()].some(id => isEmptied(id, data, moves)),
      whenTied: findResultWhenTied([...from.keys()], operations),
    }
  })
}

/** A task that keeps failing may never reach its data, and another service may get the room first. */
const surelyStarts = ({ fails, count }: Pick<PlannedMove, 'fails' | 'count'>): boolean =>
  (fails === 'never' || fails === 'before') && count?.least !== 0

/** Whether no task of the service runs on the node after its moves. */
function isEmptied(nodeId: string, { nodes }: ServiceData, moves: readonly PlannedMove[]): boolean {
  const isThere = (node: NodeIdentity): boolean => node.nodeId === nodeId
  const stopped = moves.filter(({ from }) => from?.some(isThere)).length
  return stopped >= (nodes.find(isThere)?.tasks ?? 0) && !moves.some(({ to }) => to?.some(isThere))
}

function findResultWhenTied(nodeIds: readonly string[], operations: Plan['operations']): ResultWhenTied {
  const ofNodes = operations.filter(operation => 'nodeId' in operation && nodeIds.includes(operation.nodeId))
  if (ofNodes.length === 0) return 'stays'
  return ofNodes.some(({ kind }) => kind === 'drain') ? 'waits' : 'lost'
}

/** Covers new replicas and services that were not running. A global service has its own data on each node. */
function explainNewTasks(data: ServiceData, moves: readonly PlannedMove[]): readonly Risk[] {
  const { name, persistentMounts, nodes, placeIds } = data
  const isDown = nodes.every(({ tasks }) => tasks === 0)
  if (persistentMounts.length === 0 || placeIds?.length === 0 || (!data.isReplicated && !isDown)) return []
  const starts = moves.flatMap(({ change, to, task, ...move }) =>
    change === 'starts' && to !== null ? [{ task, to, isSure: surelyStarts(move) }] : [],
  )
  const tasksAt = new Map(nodes.map(({ nodeId, tasks }) => [nodeId, tasks]))
  const isNew = ({ nodeId }: NodeIdentity) => (isDown ? !placeIds?.includes(nodeId) : !tasksAt.has(nodeId))
  const empty = starts.filter(({ to }) => to.some(isNew))
  const sharing = starts.filter(({ to, isSure }) => isSure && to.every(({ nodeId }) => (tasksAt.get(nodeId) ?? 0) > 0))
  const consequences: Risk[] = []
  if (empty.length > 0) {
    const isCertain = placeIds !== null && empty.every(({ to, isSure }) => isSure && to.every(isNew))
    const verb = isCertain ? (empty.length === 1 ? 'starts' : 'start') : 'may start'
    const where = formatAlternatives([...new Set(empty.flatMap(({ to }) => to.filter(isNew)).map(node => node.name))])
    const risk = explainEmptyStart(max => `${formatList(listTasks(empty), max)} ${verb}`, where, data)
    const clause = formatStartWithoutData(data, listPlaceNames(data), isCertain)
    // New replicas beside running ones have no data to lose.
    consequences.push(isDown ? { ...risk, isCertain, clause } : risk)
  }
  if (sharing.length > 0) {
    const write = (max: number): string =>
      `write to the same data at the same time (${formatMounts(persistentMounts, max)})`
    const explain = (max: number): string =>
      `${formatList(listTasks(sharing), max)} and other tasks of ${name} ${write(max)}`
    consequences.push({ ...danger('shared-writes', data, explain), clause: `several tasks ${write(ALL_NAMES)}` })
  }
  return consequences
}

const listTasks = (moves: readonly { readonly task: string }[]): readonly string[] => moves.map(({ task }) => task)

/** Covers replicas that a scale down removes, unless other replicas on the node still use the data. */
function explainRemovedReplicas(data: ServiceData, moves: readonly PlannedMove[]): readonly Risk[] {
  const { persistentMounts, nodes } = data
  if (persistentMounts.length === 0) return []
  const ends = moves.flatMap(move =>
    move.change === 'ends' && move.from !== null ? [{ ...move, from: move.from }] : [],
  )
  const certain = ends.filter(({ from }) => from.length === 1)
  const lines = [...Map.groupBy(certain, ({ from }) => from[0].nodeId)].flatMap(([nodeId, group]) => {
    const before = nodes.find(node => node.nodeId === nodeId)
    if (before === undefined || !isEmptied(nodeId, data, group)) return []
    return [
      danger(
        'data-unused',
        data,
        max =>
          `The data of ${formatList(listTasks(group), max)} stays on ${before.name}, unused (${formatMounts(persistentMounts, max)})`,
      ),
    ]
  })
  const uncertain = ends.filter(({ from }) => from.length > 1)
  return [...lines, ...explainUncertainRemovals(data, uncertain)]
}

/** Swarm may choose any of several replicas to remove, so the nodes are uncertain. */
function explainUncertainRemovals(data: ServiceData, ends: readonly PlannedMove[]): readonly Risk[] {
  const { name, persistentMounts, nodes } = data
  const left = new Set(ends.flatMap(({ from }) => from?.map(({ nodeId }) => nodeId) ?? []))
  if (!nodes.some(({ nodeId }) => left.has(nodeId) && isEmptied(nodeId, data, ends))) return []
  const where = ends.length === 1 ? 'its node' : 'their nodes'
  return [
    danger(
      'data-unused',
      data,
      `The data of ${formatCount(ends.length, 'task')} of ${name} may stay on ${where}, unused (${formatMounts(persistentMounts)})`,
    ),
  ]
}
