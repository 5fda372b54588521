import { memoizePair } from '../../basics/memoize.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { acceptsDataLoss } from '../../swarm/cluster/data/accepted-risk.ts'
import { runsImage } from '../../swarm/cluster/data/inventory.ts'
import { findEligibleNodes } from '../../swarm/cluster/placement/placement.ts'
import { readPreviousVersion } from '../../swarm/cluster/updates/task-version.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import { returnsToData } from '../data/changed-mounts.ts'
import type { Operation } from '../operation.ts'
import { listTargetServices } from '../operation.ts'
import type { Plan } from '../plan/plan.ts'
import { groupByService } from '../plan/planned-service.ts'
import { mayStopTasks } from '../questions/confirmation.ts'

/** The nodes between which a change moves the tasks of a service, as IDs. A task may also be replaced on its node. */
export type ServiceMove = {
  readonly serviceId: string
  /** Running tasks stop there. */
  readonly from: readonly string[]
  /** New tasks may start there. Empty if they have another image than the present one. */
  readonly to: readonly string[]
  /** Swarm may try these after the others have rejected a task. */
  readonly fallback: readonly string[]
  /** A task of the service keeps running meanwhile. */
  readonly keepsTask: boolean
  /** The service afterwards has the label that accepts a harm to its database. */
  readonly getsAcceptance?: boolean
  /** Its database gets back the volume that the last update has taken away. */
  readonly isReturn?: boolean
}

export function listPlannedMoves(plan: Plan, cluster: Cluster): readonly ServiceMove[] {
  const drained = listDrainedIds(plan.operations)
  return groupByService(plan).flatMap(({ id, moves, update, shortage }) => {
    const entry = cluster.serviceById.get(id)
    if (entry === undefined || moves.length === 0) return []
    const { service } = entry
    const listIds = (side: 'from' | 'to', failing: 'before' | 'after'): readonly string[] => [
      ...new Set(
        moves
          .filter(({ fails }) => fails !== failing && fails !== 'always')
          .flatMap(move => move[side]?.map(({ nodeId }) => nodeId) ?? []),
      ),
    ]
    const from = listIds('from', 'before')
    const next = plan.newSettings?.get(id) ?? service
    return {
      serviceId: id,
      from,
      to: next.image === service.image ? listIds('to', 'after').slice(0, MAX_EXAMINED_NODES) : [],
      fallback: listOpenIds(service, update === undefined ? [...drained, ...from] : drained, cluster),
      keepsTask: shortage?.lowestRunning !== 0,
      getsAcceptance: acceptsDataLoss(next),
      isReturn: returnsToData(entry, next, cluster),
    }
  })
}

/** The moves that the last reading suggests, for a question without a plan. */
export function listExpectedMoves(operations: readonly Operation[], cluster: Cluster): readonly ServiceMove[] {
  const evictions = listEvictionMoves(listDrainedIds(operations), cluster)
  const updates = operations.flatMap(operation =>
    listTargetServices(operation).flatMap(target => {
      const entry = cluster.serviceById.get(target.serviceId)
      const isListed = evictions.some(({ serviceId }) => serviceId === entry?.service.id)
      if (entry === undefined || isListed || !mayStopTasks(operation, cluster)) return []
      const move = predictReplacement(entry, cluster)
      if (operation.kind === 'force-update' || operation.kind === 'restart-task') return move
      const next = operation.kind === 'roll-back' ? readPreviousVersion(entry.service) : entry.service
      return { ...move, to: [], isReturn: returnsToData(entry, next, cluster) }
    }),
  )
  return [...evictions, ...updates]
}

/** All tasks of the service are replaced, on any node that can run them. */
export function predictReplacement({ service, slots, running }: ClusterService, cluster: Cluster): ServiceMove {
  const from = [...new Set(slots.flatMap(({ runningTasks }) => runningTasks.map(({ nodeId }) => nodeId)))]
  return { serviceId: service.id, from, to: listOpenIds(service, [], cluster), fallback: [], keepsTask: running > 1 }
}

/** The moves when these nodes are drained or lost. */
export function listEvictionMoves(nodeIds: readonly string[], cluster: Cluster): readonly ServiceMove[] {
  const tasks = nodeIds
    .flatMap(id => cluster.nodeById.get(id) ?? [])
    .flatMap(entry => tasksOnNode(entry, cluster).moving)
    .filter(({ task }) => task.state === 'running')
  return [...Map.groupBy(tasks, ({ service }) => service)].map(([{ service, running }, own]) => ({
    serviceId: service.id,
    from: [...new Set(own.map(({ task }) => task.nodeId))],
    to: listOpenIds(service, nodeIds, cluster),
    fallback: [],
    keepsTask: running > own.length,
  }))
}

const listDrainedIds = (operations: readonly Operation[]): readonly string[] =>
  operations.flatMap(operation => (operation.kind === 'drain' ? operation.nodeId : []))

/** Any node can pull an image by its digest, so the nodes of such a service are not examined. */
const listOpenIds = (service: Service, closed: readonly string[], { nodes }: Cluster): readonly string[] =>
  hasDigest(service)
    ? []
    : listEligibleIds(service, nodes)
        .slice(0, MAX_EXAMINED_NODES + closed.length)
        .filter(id => !closed.includes(id))

/** In a large swarm, these nodes stand for the others: each one needs a login. */
export const MAX_EXAMINED_NODES = 20

export const hasDigest = ({ image }: Service): boolean => image.includes('@')

/** Those that run the image come first, so that a sample never hides them. */
const listEligibleIds = memoizePair((service: Service, nodes: readonly ClusterNode[]) =>
  findEligibleNodes(service, nodes)
    .toSorted((one, other) => Number(runsImage(other, service.image)) - Number(runsImage(one, service.image)))
    .map(({ node }) => node.id),
)
