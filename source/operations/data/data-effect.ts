import { formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterNode, Slot } from '../../swarm/cluster/cluster.ts'
import { hasRun } from '../../swarm/cluster/data/local-data.ts'
import type { OpenedVolume } from '../../swarm/cluster/data/task-volumes.ts'
import { findEligibleNodes } from '../../swarm/cluster/placement/placement.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { guess } from '../consequences/consequence.ts'
import { checkOtherNodes, listNodesWithRoom } from '../consequences/open-nodes.ts'
import { findAdmitted, findExpelled, type TaskOnNode } from '../consequences/tasks-on-node.ts'
import { danger, type Risk } from '../risks/risk.ts'
import {
  explainAnonymousVolumes,
  explainEmptyStart,
  explainMixedSlots,
  formatMounts,
  isReturnToEarlierNode,
  type ResultWhenTied,
  type TasksLeavingData,
} from './explain-data-loss.ts'
import {
  findDataOfService,
  hasSlotVolumes,
  listVolumesOfSlots,
  type ServiceData,
  selectKeptData,
} from './service-data.ts'
import { explainUncheckedVolumes, listNodeIds, selectLocalData } from './shared-volumes.ts'
import { explainJoiningTasks, isWrittenByAll } from './shared-writes.ts'

/** How an operation separates services from their data, as the last reading shows it. */
export type DataEffect = {
  readonly tasksLeaving?: readonly TasksLeavingData[]
  /** Services with tasks that are replaced on any node. */
  readonly updatedServices?: readonly ServiceData[]
  readonly otherRisks?: readonly Risk[]
}

type Context = { readonly cluster: Cluster; readonly closed: ReadonlySet<string> }

/** Finds the data that stays on a node when these tasks leave it. */
export const findDataLeftBehind = (
  tasks: readonly TaskOnNode[],
  entry: ClusterNode,
  whenTied: ResultWhenTied,
  context: Context,
): DataEffect => ({
  tasksLeaving: findTasksLeavingData(tasks, entry, context).map(group => ({ ...group, whenTied })),
  updatedServices: [...new Set(tasks.map(({ service }) => service))].flatMap(
    service => findDataOfService(service, context.cluster) ?? [],
  ),
})

/** Tasks of global services stay on their node, and so do tasks that no other node can run. */
export function findTasksLeavingData(
  tasks: readonly TaskOnNode[],
  entry: ClusterNode,
  { closed, cluster }: Context,
): readonly TasksLeavingData[] {
  const closedAfterwards = new Set([entry.node.id, ...closed])
  return [...Map.groupBy(tasks, ({ service }) => service)].flatMap(([service, tasksOfService]) => {
    const all = findDataOfService(service, cluster)
    if (all === null || !all.isReplicated) return []
    const open = listNodesWithRoom(service.service, closedAfterwards, cluster)
    const data = selectLocalData(all, listNodeIds(open), cluster)
    const used = new Set(data.nodes.flatMap(({ nodeId, tasks }) => (tasks > 0 ? nodeId : [])))
    // Another service may free its room, but a replica keeps its own.
    const mayGetRoom = checkOtherNodes(service.service, new Set([...closedAfterwards, ...used]), cluster) !== 'none'
    if (open.length === 0 && !mayGetRoom) return []
    const slots = tasksOfService.map(({ task }) => task.slot)
    // The scheduler prefers a node without a task of the service.
    const joinsReplica = !data.isSharing && open.length > 0 && open.every(({ node }) => used.has(node.id))
    const isJoined = (volume: OpenedVolume): boolean => joinsReplica && isWrittenByAll(volume)
    const joined = listVolumesOfSlots(all, slots).filter(isJoined)
    const left = listVolumesOfSlots(data, slots).filter(volume => !isJoined(volume))
    const places = { from: [entry.name], to: [], isCertain: open.length > 0 }
    return [{ data, tasks: slots.length, left, joined: { slots, volumes: joined }, ...places, whenTied: 'waits' }]
  })
}

/** Explains the tasks that leave their node for one with another replica. */
export const explainJoinedVolumes = (groups: readonly TasksLeavingData[]): readonly Risk[] =>
  groups.flatMap(({ data, joined, isCertain }) => {
    if (joined === undefined || joined.volumes.length === 0) return []
    const names = joined.slots.map(slot => `${data.name}.${slot}`)
    return explainJoiningTasks(data, names, joined.volumes, isCertain)
  })

/** Finds the effect of changing a node to `changed`. Other tasks than before may meet its constraints. */
export const findDataEffectOfNodeChange = (changed: Node, entry: ClusterNode, context: Context): DataEffect => ({
  ...findDataLeftBehind(findExpelled(changed, entry, context.cluster).moving, entry, 'lost', context),
  otherRisks: explainAdmitted(changed, entry, context.cluster),
})

/** Pending tasks that can then start on the node, while their data is on other nodes. */
export function explainAdmitted(changed: Node, entry: ClusterNode, cluster: Cluster): readonly Risk[] {
  return cluster.services.flatMap(service => {
    const all = findDataOfService(service, cluster)
    if (all === null || !all.isReplicated || all.persistentMounts.length === 0 || all.placeIds?.length === 0) return []
    const data = selectLocalData(all, [changed.id], cluster)
    const isUsed = data.desiredTasks > 1 && data.nodes.some(({ nodeId }) => nodeId === changed.id)
    const hasDataElsewhere = ({ tasks }: Slot): boolean => {
      if (data.desiredTasks === 1) return !data.placeIds?.includes(changed.id)
      // With one volume name, a replica may take the node that another one has left.
      if (!hasSlotVolumes(data)) return !data.slots.some(({ nodeIds }) => nodeIds.includes(changed.id))
      return (tasks.find(hasRun)?.nodeId ?? changed.id) !== changed.id
    }
    const names = findAdmitted(changed, entry, service, cluster)
      .filter(hasDataElsewhere)
      .map(({ name }) => name)
    if (names.length === 0) return []
    if (data.persistentMounts.length === 0) return explainUncheckedVolumes(data).map(guess)
    const start = (max: number): string => `${formatList(names, max)} may start`
    return guess(
      isUsed
        ? danger(
            'data-left',
            data,
            max => `${start(max)} without ${names.length === 1 ? 'its' : 'their'} data on ${entry.name}`,
          )
        : explainEmptyStart(start, [{ nodeId: changed.id, name: entry.name }], data),
    )
  })
}

/**
 * Finds the effect of replacing all tasks of a service. The scheduler may prefer another node to the one with the data.
 * `service`: the new version.
 */
export function findDataEffectOfUpdate(service: Service, present: ServiceData | null, cluster: Cluster): DataEffect {
  if (present === null) return {}
  const eligibleNodes = findEligibleNodes(service, cluster.nodes)
  const data = selectLocalData(selectKeptData(present, service, cluster), listNodeIds(eligibleNodes), cluster)
  const nodes = data.nodes.filter(({ tasks }) => tasks > 0)
  if (data.isDown || data.placeIds === null)
    return {
      otherRisks: [...explainRestartElsewhere(service, data, cluster), ...explainUncheckedVolumes(data)].map(guess),
      updatedServices: nodes.length === 0 ? [] : [data],
    }
  const ids = new Set(nodes.map(({ nodeId }) => nodeId))
  const isTied = !data.isReplicated || checkOtherNodes(service, ids, cluster) !== 'open'
  const eligible = eligibleNodes.map(({ node, name }) => ({ nodeId: node.id, name }))
  const isReturn = isReturnToEarlierNode(data, eligible)
  const tasksLeaving = {
    data,
    tasks: data.desiredTasks,
    left: data.persistentMounts,
    from: nodes.map(({ name }) => name),
    to: isReturn ? eligible : [],
  }
  return {
    tasksLeaving: isTied ? [] : [{ ...tasksLeaving, isCertain: isReturn, whenTied: 'stays', next: service }],
    updatedServices: [data],
    otherRisks: isTied && data.nodes.length > 1 ? explainSwappedNodes(service, data) : [],
  }
}

/**
 * For replicas that no other node can run. A new task returns to its node if only that one has no task of the service at
 * that moment. Replicas with one volume name find data on each of the nodes.
 */
function explainSwappedNodes({ settings }: Service, data: ServiceData): readonly Risk[] {
  const { order, parallelism } = settings.updateConfig
  const hasOwnNodes = data.nodes.filter(({ tasks }) => tasks === 1).length === data.desiredTasks
  const keepsNodes = hasOwnNodes && order === 'stop-first' && parallelism === 1
  return hasSlotVolumes(data) && !keepsNodes ? [guess(explainMixedSlots(data))] : []
}

/** For a service without a working task on a node. Its next one may not get the node of the last one. */
export function explainRestartElsewhere(service: Service, data: ServiceData, cluster: Cluster): readonly Risk[] {
  const hasData =
    data.isReplicated && data.desiredTasks > 0 && data.persistentMounts.length > 0 && data.placeIds?.length !== 0
  return hasData && checkOtherNodes(service, new Set(data.placeIds), cluster) === 'open'
    ? [explainEmptyStart(() => `${data.name} may start`, [], data)]
    : []
}

export function explainDataOfRemovedService(data: ServiceData | null): readonly Risk[] {
  if (data === null || data.nodes.length === 0) return []
  const { name, persistentMounts, nodes } = data
  const names = nodes.map(node => node.name)
  const explain = (max: number): string =>
    `The data of ${name} stays on ${formatList(names, max)} (${formatMounts(persistentMounts, max)}): a new service finds it only there`
  return [
    ...(persistentMounts.length === 0 ? [] : [danger('data-abandoned', data, explain)]),
    ...explainAnonymousVolumes([data]).map(guess),
  ]
}
