import { memoize } from '../../basics/memoize.ts'
import type { ApiGenericResource } from '../../swarm/api/node.ts'
import type { ApiMount, ApiTaskSpec } from '../../swarm/api/task.ts'
import type { ClusterMount, VolumeUser } from '../../swarm/rules/cluster-volumes.ts'
import { type PlacementNode, prepareConstraints } from '../../swarm/rules/constraints.ts'
import { claimGenericResources, type GenericResource, includesResource } from '../../swarm/rules/generic-resources.ts'
import { listNeededPlugins, type Plugin } from '../../swarm/rules/plugins.ts'
import {
  chooseVolume,
  nameHostPort,
  type Pipeline,
  preparePipeline,
  type SchedulerView,
  type TaskClaims,
  type TaskNeeds,
} from '../../swarm/rules/scheduler-filters.ts'
import {
  ENGINE_PLUGINS,
  hasReservations,
  type NodePlugin,
  type StoredNode,
  type StoredTask,
  type VolumeAttachment,
} from '../state/objects.ts'
import { listObjects, tasksOfNode } from '../state/store.ts'
import type { NodeReservations, Swarm } from '../state/swarm.ts'

export type CandidateNode = { readonly node: StoredNode; readonly usage: NodeReservations }

/** Applies the filters of `swarm/rules/` to the store and to the scheduler's memory. */
export function prepareFilters(task: StoredTask, swarm: Swarm): Pipeline<CandidateNode> {
  return preparePipeline(readNeeds(task, swarm), viewOf(swarm))
}

export function matchesConstraints(template: ApiTaskSpec | undefined, node: StoredNode): boolean {
  const constraints = template?.Placement?.Constraints ?? []
  return constraints.length === 0 || prepareConstraints(constraints)(describeForPlacement(node)) === null
}

/** Returns the generic resources that a task claims on a node that has passed the filters. */
export function selectGenericResources(
  swarm: Swarm,
  task: StoredTask,
  node: StoredNode,
): readonly ApiGenericResource[] {
  const wanted = fromApiResources(task.spec.Resources?.Reservations?.GenericResources)
  if (wanted.length === 0) return []
  const held = listClaimsOnNode(swarm, node).flatMap(({ genericResources }) => genericResources)
  return claimGenericResources(wanted, fromApiResources(node.description.genericResources), held).map(toApiResource)
}

/** Compares the claims of one task with the whole node. Claims of other tasks are not subtracted. */
export function hasGenericResources({ description }: StoredNode, { assignedGenericResources }: StoredTask): boolean {
  return fromApiResources(assignedGenericResources).every(claim =>
    includesResource(fromApiResources(description.genericResources), claim),
  )
}

/**
 * Returns a volume for each cluster mount of a task on a node that has passed the filters. A volume that was chosen for
 * one mount counts as used for the next.
 *
 * Source: moby/swarmkit manager/scheduler/volumes.go (chooseTaskVolumes)
 * Leaves out: the CSI plugin's own work; a volume is published on the node at once.
 */
export function selectVolumes(swarm: Swarm, task: StoredTask, candidate: CandidateNode): readonly VolumeAttachment[] {
  const attachments: VolumeAttachment[] = []
  for (const mount of listMounts(task, 'cluster')) {
    const placed = { ...task, nodeId: candidate.node.id, volumes: attachments }
    const listVolumeUsers = (id: string) => [...listUsersOfVolume(swarm, id), ...describeVolumeUse(placed, id)]
    const volume = chooseVolume(toClusterMount(mount), { ...viewOf(swarm), listVolumeUsers }, candidate)
    if (volume !== undefined)
      attachments.push({ id: volume.id, source: mount.Source ?? '', target: mount.Target ?? '' })
  }
  return attachments
}

function readNeeds(task: StoredTask, swarm: Swarm): TaskNeeds {
  const { Resources, Placement, Networks, LogDriver } = task.spec
  return {
    serviceId: task.serviceId,
    nanoCpus: Number(Resources?.Reservations?.NanoCPUs ?? 0),
    memoryBytes: Number(Resources?.Reservations?.MemoryBytes ?? 0),
    genericResources: fromApiResources(Resources?.Reservations?.GenericResources),
    plugins: listNeededPlugins({
      volumes: listMounts(task, 'volume').map(({ VolumeOptions }) => VolumeOptions?.DriverConfig?.Name ?? ''),
      networks: (Networks ?? []).map(({ Target = '' }) => swarm.networks[Target]?.driver ?? ''),
      log: LogDriver?.Name ?? '',
    }),
    constraints: Placement?.Constraints ?? [],
    platforms: (Placement?.Platforms ?? []).map(({ OS = '', Architecture = '' }) => ({
      os: OS,
      architecture: Architecture,
    })),
    hostPorts: listHostPortsOfTask(task),
    maxReplicas: Number(Placement?.MaxReplicas ?? 0),
    clusterMounts: listMounts(task, 'cluster').map(toClusterMount),
  }
}

const viewOf = memoize(
  (swarm: Swarm): SchedulerView<CandidateNode> => ({
    stateOf: ({ node }) => node.status.state,
    availabilityOf: ({ node }) => node.spec.availability,
    freeNanoCpusOf: ({ node, usage }) => node.description.nanoCpus - usage.nanoCpus,
    freeMemoryBytesOf: ({ node, usage }) => node.description.memoryBytes - usage.memoryBytes,
    genericResourcesOf: ({ node }) => fromApiResources(node.description.genericResources),
    pluginsOf: ({ node: { description } }) =>
      description.plugins === undefined ? BUILT_IN_PLUGINS : fromApiPlugins(description.plugins),
    placementNodeOf: ({ node }) => describeForPlacement(node),
    volumeNodeOf: ({ node }) => ({ id: node.id, topologies: node.description.topologies ?? [] }),
    listClaims: ({ node }) => listClaimsOnNode(swarm, node),
    countActiveTasks: ({ usage }, serviceId) => usage.activeByService[serviceId] ?? 0,
    listVolumes: () => (swarm.hasUnknownVolumes ? null : listObjects(swarm.volumes)),
    listVolumeUsers: id => listUsersOfVolume(swarm, id),
  }),
)

/** Not cached: creating the object takes less time than looking it up. */
const describeForPlacement = ({ id, role, spec, status, description }: StoredNode): PlacementNode => ({
  id,
  hostname: description.hostname,
  ip: status.address,
  role,
  platform: { os: description.os, architecture: description.architecture },
  labels: spec.labels,
  engineLabels: description.engineLabels,
})

function listClaimsOnNode(swarm: Swarm, node: StoredNode): readonly TaskClaims[] {
  return tasksOfNode(swarm, node.id)
    .filter(hasReservations)
    .map(task => ({
      service: task.serviceName,
      hostPorts: listHostPortsOfTask(task),
      genericResources: fromApiResources(task.assignedGenericResources),
    }))
}

function listHostPortsOfTask({ endpointSpec }: StoredTask): readonly string[] {
  const names: string[] = []
  for (const { PublishMode = '', PublishedPort = 0, Protocol = '' } of endpointSpec?.Ports ?? []) {
    const name = nameHostPort(PublishMode, PublishedPort, Protocol)
    if (name !== null) names.push(name)
  }
  return names
}

function listUsersOfVolume(swarm: Swarm, volumeId: string): readonly VolumeUser[] {
  return Object.keys(swarm.leaderMemory.scheduler.tasksWithVolumes ?? {}).flatMap(taskId => {
    const task = swarm.tasks[taskId]
    return task === undefined ? [] : describeVolumeUse(task, volumeId)
  })
}

/** Empty if the task does not have the volume. */
function describeVolumeUse(task: StoredTask, volumeId: string): readonly VolumeUser[] {
  return (task.volumes ?? [])
    .filter(({ id }) => id === volumeId)
    .map(({ target }) => ({
      service: task.serviceName,
      nodeId: task.nodeId,
      node: task.nodeId,
      isReadOnly: listMounts(task, 'cluster').some(({ Target, ReadOnly }) => Target === target && ReadOnly),
    }))
}

const listMounts = ({ spec }: StoredTask, type: string): readonly ApiMount[] =>
  (spec.ContainerSpec?.Mounts ?? []).filter(({ Type }) => Type === type)

const toClusterMount = ({ Source = '', ReadOnly = false }: ApiMount): ClusterMount => ({
  source: Source,
  isReadOnly: ReadOnly,
})

const fromApiPlugins = memoize((plugins: readonly NodePlugin[]): readonly Plugin[] =>
  plugins.map(({ Type, Name }) => ({ type: Type, name: Name })),
)

const BUILT_IN_PLUGINS = fromApiPlugins(ENGINE_PLUGINS)

const fromApiResources = (resources: readonly ApiGenericResource[] | null | undefined): readonly GenericResource[] =>
  (resources ?? []).map(({ NamedResourceSpec: named, DiscreteResourceSpec: counted }) =>
    named?.Value
      ? { kind: named.Kind ?? '', count: 1, name: named.Value }
      : { kind: counted?.Kind ?? '', count: Number(counted?.Value ?? 0), name: '' },
  )

const toApiResource = ({ kind, count, name }: GenericResource): ApiGenericResource =>
  name === ''
    ? { DiscreteResourceSpec: { Kind: kind, Value: count } }
    : { NamedResourceSpec: { Kind: kind, Value: name } }
