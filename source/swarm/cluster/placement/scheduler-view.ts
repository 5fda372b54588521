import { lazy, memoize } from '../../../basics/memoize.ts'
import type { VolumeUser } from '../../rules/cluster-volumes.ts'
import type { PlacementNode } from '../../rules/constraints.ts'
import { listNeededPlugins } from '../../rules/plugins.ts'
import {
  nameHostPort,
  preparePipeline,
  type SchedulerView,
  type TaskClaims,
  type TaskNeeds,
} from '../../rules/scheduler-filters.ts'
import { holdsResources, isLive } from '../../rules/task-states.ts'
import type { Node } from '../../snapshot/node.ts'
import type { Service } from '../../snapshot/service.ts'
import { formatNodeName, type Task } from '../../snapshot/task.ts'
import { sumReservations } from '../build-nodes.ts'
import type { Cluster, ClusterNode } from '../cluster.ts'

type ServiceIndex = Pick<Cluster, 'serviceById'>

/**
 * The needs of a task, or of a new task of the service. Only tasks name the drivers of their networks, so a new task is
 * presumed to need those of a live one.
 */
export function readTaskNeeds(service: Service, task: Task | null, { serviceById }: ServiceIndex): TaskNeeds {
  const { id, constraints, mounts, settings } = service
  const { nanoCpus, memoryBytes } = task?.reservation ?? service.reservation
  const example = task ?? serviceById.get(id)?.slots[0]?.liveTask
  return {
    serviceId: id,
    nanoCpus,
    memoryBytes,
    genericResources: task?.genericReservations ?? settings.genericReservations,
    plugins: listNeededPlugins({
      volumes: mounts.filter(({ type }) => type === 'volume').map(({ driver }) => driver),
      networks: example?.networkDrivers ?? [],
      log: settings.logDriver?.name ?? '',
    }),
    constraints,
    platforms: settings.platforms,
    hostPorts: listHostPorts(service),
    maxReplicas: service.maxReplicasPerNode,
    clusterMounts: mounts.filter(({ type }) => type === 'cluster'),
  }
}

/** A reading as the scheduler sees it. */
export const viewCluster = memoize((cluster: Cluster): SchedulerView<ClusterNode> => {
  const usersByVolume = lazy(() => groupVolumeUsers(cluster))
  return {
    ...viewNodes(cluster),
    listVolumes: () => cluster.snapshot.clusterVolumes,
    listVolumeUsers: id => usersByVolume().get(id) ?? [],
  }
})

/** Like `viewCluster`, without the cluster volumes. */
export const viewNodes = ({ serviceById }: ServiceIndex): SchedulerView<ClusterNode> => ({
  stateOf: ({ node }) => node.state,
  availabilityOf: ({ node }) => node.availability,
  freeNanoCpusOf: ({ node, reserved }) => node.capacity.nanoCpus - reserved.nanoCpus,
  freeMemoryBytesOf: ({ node, reserved }) => node.capacity.memoryBytes - reserved.memoryBytes,
  genericResourcesOf: ({ node }) => node.genericResources,
  pluginsOf: ({ node }) => node.plugins,
  placementNodeOf: ({ node }) => toPlacementNode(node),
  volumeNodeOf: ({ node }) => node,
  // Cached: each pending service examines all nodes, and few tasks have claims.
  listClaims: memoize(({ tasks }: ClusterNode) =>
    tasks
      .filter(({ state }) => holdsResources(state))
      .map(task => readClaims(task, serviceById))
      .filter(({ hostPorts, genericResources }) => hostPorts.length + genericResources.length > 0),
  ),
  countActiveTasks: (node, id) => groupActiveTasks(node).get(id)?.length ?? 0,
  listVolumes: () => null,
  listVolumeUsers: () => [],
})

/**
 * Whether a task, or a new one of the service, fits on a node without the tasks in `ending`. It needs no other service, so
 * slots can be built with it.
 */
export function fitsWithout(ending: readonly Task[], task: Task | null, service: Service, entry: ClusterNode): boolean {
  const tasks = entry.tasks.filter(one => !ending.includes(one))
  const { findObstacle } = preparePipeline(readTaskNeeds(service, task, NO_SERVICES), viewNodes(NO_SERVICES))
  return findObstacle({ ...entry, tasks, reserved: sumReservations(tasks) }) === null
}

const NO_SERVICES: ServiceIndex = { serviceById: new Map() }

const groupActiveTasks = memoize(({ tasks }: ClusterNode) =>
  Map.groupBy(
    tasks.filter(({ state, desired }) => holdsResources(state) && isLive(desired)),
    ({ serviceId }) => serviceId,
  ),
)

/** The fields of a node to which constraints can refer. */
export const toPlacementNode = (node: Node): PlacementNode => ({
  id: node.id,
  hostname: node.hostname,
  ip: node.address,
  role: node.manager === null ? 'worker' : 'manager',
  platform: node.platform,
  labels: node.labels,
  engineLabels: node.engineLabels,
})

export const listHostPorts = memoize(({ ports }: Pick<Service, 'ports'>): readonly string[] =>
  ports.flatMap(({ mode, published, protocol }) => nameHostPort(mode, published, protocol) ?? []),
)

/** A task reports its ports once it runs. After an update, they may differ from those of its service. */
function readClaims(task: Task, serviceById: Cluster['serviceById']): TaskClaims {
  const service = serviceById.get(task.serviceId)?.service
  return {
    service: service?.name ?? task.serviceId,
    hostPorts: listHostPorts(task.ports.length > 0 ? task : (service ?? task)),
    genericResources: task.genericReservations,
  }
}

function groupVolumeUsers(cluster: Cluster): ReadonlyMap<string, readonly VolumeUser[]> {
  const users = new Map<string, VolumeUser[]>()
  for (const { serviceId, nodeId, state, volumes } of cluster.snapshot.tasks) {
    if (volumes.length === 0 || !holdsResources(state)) continue
    const service = cluster.serviceById.get(serviceId)?.service.name ?? serviceId
    for (const { id, isReadOnly } of volumes) {
      users.getOrInsert(id, []).push({ service, nodeId, node: formatNodeName(nodeId, cluster), isReadOnly })
    }
  }
  return users
}
