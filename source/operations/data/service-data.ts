import { memoize, memoizePair } from '../../basics/memoize.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { acceptsDataLoss } from '../../swarm/cluster/data/accepted-risk.ts'
import { mayHoldData } from '../../swarm/cluster/data/data-history.ts'
import {
  findCertainDataNode,
  findNodeLocalMounts,
  hasRun,
  listStaysOfSlot,
} from '../../swarm/cluster/data/local-data.ts'
import { listSlotHistory } from '../../swarm/cluster/data/remembered-tasks.ts'
import { findHome, findHomeToKeep, isFalseStart } from '../../swarm/cluster/data/slot-home.ts'
import {
  type DataFolder,
  findDataFolder,
  findTaskFolder,
  type TaskFolder,
} from '../../swarm/cluster/data/store-data.ts'
import { dropRepeatedVolumes, listOpenedVolumes, type OpenedVolume } from '../../swarm/cluster/data/task-volumes.ts'
import { findBindings } from '../../swarm/cluster/placement/node-bindings.ts'
import { findAllowedNodes, isTiedToNode } from '../../swarm/cluster/placement/placement.ts'
import { hasServiceRun } from '../../swarm/cluster/placement/replacement.ts'
import { listKeptDataNodes, readKeptReplicas } from '../../swarm/cluster/stacks.ts'
import { readPreviousVersion } from '../../swarm/cluster/updates/task-version.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import { isLive, isTerminal } from '../../swarm/rules/task-states.ts'
import type { Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatNodeName, type Task } from '../../swarm/snapshot/task.ts'
import { formatKeepOnNodeCommand } from '../changes/docker-command.ts'
import { formatUpdateSideEffects } from '../consequences/any-update.ts'

/** A service that depends on its nodes: on their data, their ports or their Docker socket. */
export type ServiceData = {
  readonly id: string
  readonly name: string
  /** The volumes and paths of all its slots that outlive a task. */
  readonly persistentMounts: readonly OpenedVolume[]
  /** The shared volumes that its next node may lack. Set by `selectLocalData`. */
  readonly uncheckedVolumes?: readonly OpenedVolume[]
  /** Its present slots, or those that it had before a stop. */
  readonly slots: readonly SlotData[]
  /** Two of its replicas have worked on one node, and so share the volumes that have one name for all slots. */
  readonly isSharing: boolean
  /** The volumes of its running tasks that have no name, or a new one for each task. */
  readonly anonymousVolumes: readonly Mount[]
  /** `null` unless it is a well-known store. */
  readonly store: DataFolder | null
  /** `null` unless its next task looks for its data in another folder. */
  readonly taskFolder: TaskFolder | null
  /** Its label accepts a harm to its database. */
  readonly isAccepted: boolean
  /** Paths that the service only reads. */
  readonly readOnlyPaths: readonly Mount[]
  readonly isReplicated: boolean
  /** The desired number of tasks. */
  readonly desiredTasks: number
  /** The nodes with tasks of the service, then those with earlier tasks that Swarm still lists or that a stop has stored. */
  readonly nodes: readonly DataNode[]
  /** The node of its last task. Empty if that is unknown: scaling to 0 deletes that task, and only a stop stores its node. */
  readonly lastNodes: readonly DataNode[]
  /** The IDs of the nodes with its data or its ports. `null` if its tasks don't show them, as in a long crash loop. */
  readonly placeIds: readonly string[] | null
  /** The name of its known home, if its only task is elsewhere. */
  readonly home: string | null
  /** The other nodes where its only slot has worked, unless it runs at its known home. A move there may be a repair. */
  readonly earlierIds: readonly string[]
  /** No task works now: it has none on a node, or only one in a crash loop. */
  readonly isDown: boolean
  /** No node meets its constraints, or its machine has joined again as another node. */
  readonly isStranded: boolean
  /** Ties the service to the node with its data. `null` if that is several nodes or an excluded one, or if it is already tied. */
  readonly tieCommand: string | null
  /** A sentence about what else that command does; `''` if it does nothing else. */
  readonly tieEffect: string
  /** Also returns to the previous image. `null` without a `tieCommand`, or if that image is the same. */
  readonly tieWithPreviousImage: string | null
  /** A rollback would undo `tieCommand` instead of the last update. */
  readonly isRolledBack?: true
}

type SlotData = {
  /** 0 for a global service. */
  readonly slot: number
  /** The node where it works or has worked last. Empty if it has never run. Several after a stop of several replicas. */
  readonly nodeIds: readonly string[]
  readonly volumes: readonly OpenedVolume[]
}

type DataNode = { readonly nodeId: string; readonly name: string; readonly tasks: number }

export const findDataOfAllServices = memoize((cluster: Cluster): readonly ServiceData[] =>
  cluster.services.flatMap(entry => findDataOfService(entry, cluster) ?? []),
)

/** `null` if the service does not depend on its nodes. Cached, because a question about several nodes needs it many times. */
export const findDataOfService = memoizePair((entry: ClusterService, cluster: Cluster): ServiceData | null => {
  const { service, slots } = entry
  const mounts = findNodeLocalMounts(service)
  const readOnlyPaths = service.mounts.filter(({ dataAfterMove }) => dataAfterMove === 'files')
  const { data, ports, needsManager } = findBindings(entry, cluster)
  const taskFolder = findTaskFolder(entry)
  if (mounts.length + readOnlyPaths.length + ports.length === 0 && !needsManager && taskFolder === null) return null
  const tasks = slots.flatMap(slot => listSlotHistory(slot, entry, cluster))
  const present = Map.groupBy(tasks.filter(isPresent), ({ nodeId }) => nodeId)
  const kept = listKeptDataNodes(service, cluster)
  const past = new Set(kept.length > 0 ? kept : tasks.filter(hasRun).map(({ nodeId }) => nodeId))
  const ids = [...present.keys(), ...[...past].filter(id => !present.has(id) && cluster.nodeById.has(id))]
  const isReplicated = service.mode.kind === 'replicated'
  const hasSlotData = isReplicated && data.length > 0 && kept.length === 0
  const allowed = findAllowedNodes(service, cluster.nodes)
  const place = hasSlotData ? findDataPlace(entry, [...present.keys()], allowed, cluster) : null
  const lastIds = place === null ? (present.size > 0 ? [...present.keys()] : ids) : place.nodeIds
  // The new entry of a machine may have its volumes, or be a new installation.
  const hasRejoined = present.size === 0 && (lastIds ?? []).some(id => findRejoinedNode(id, cluster) !== null)
  const placeIds = hasRejoined ? null : lastIds
  const tie = (flags: readonly string[]): string | null =>
    isReplicated ? findTieCommand(entry, placeIds ?? [], flags, cluster) : null
  const nodes = [...new Set([...ids, ...(placeIds ?? [])])].map(nodeId => ({
    nodeId,
    name: formatNodeName(nodeId, cluster),
    tasks: present.get(nodeId)?.length ?? 0,
  }))
  const previousImage = service.hasPreviousSpec ? readPreviousVersion(service).image : service.image
  const slotData = data.length === 0 ? [] : listSlotData(entry, ids, cluster)
  const working = slotData.filter(({ nodeIds }) => nodeIds.length > 0)
  return {
    id: service.id,
    name: service.name,
    persistentMounts: dropRepeatedVolumes(slotData.flatMap(({ volumes }) => volumes)),
    slots: slotData,
    isSharing: working.length > new Set(working.flatMap(({ nodeIds }) => nodeIds)).size,
    anonymousVolumes: entry.running === 0 ? [] : mounts.filter(({ dataAfterMove }) => dataAfterMove === 'task-volume'),
    store: entry.kind === 'server' ? findDataFolder(service) : null,
    taskFolder,
    isAccepted: acceptsDataLoss(service),
    readOnlyPaths,
    isReplicated,
    desiredTasks: entry.desired,
    nodes,
    lastNodes: entry.desired > 0 || kept.length === 1 ? nodes.slice(0, 1) : [],
    placeIds,
    home: place?.home ?? null,
    earlierIds: place?.earlierIds ?? [],
    isDown: present.size === 0 || place?.isDown === true,
    isStranded: allowed.length === 0 || hasRejoined,
    tieCommand: tie([]),
    tieWithPreviousImage: previousImage === service.image ? null : tie(['--image', previousImage]),
    tieEffect: formatUpdateSideEffects(entry, cluster),
  }
})

/** Leaves out the volumes that the next version does not mount. Its node no longer matters for them. */
export function selectKeptData(data: ServiceData, { mounts }: Service, cluster: Cluster): ServiceData {
  const slots = data.slots.map(one => {
    const opened = listOpenedVolumes({ ...data, mounts }, { slot: one.slot, nodeId: one.nodeIds[0] ?? '' }, cluster)
    return { ...one, volumes: one.volumes.filter(({ source }) => opened.some(volume => volume.source === source)) }
  })
  const persistentMounts = dropRepeatedVolumes(slots.flatMap(({ volumes }) => volumes))
  return persistentMounts.length === data.persistentMounts.length ? data : { ...data, slots, persistentMounts }
}

/** Each volume of these slots once. */
export const listVolumesOfSlots = ({ slots }: ServiceData, numbers: readonly number[]): readonly OpenedVolume[] =>
  dropRepeatedVolumes(slots.flatMap(({ slot, volumes }) => (numbers.includes(slot) ? volumes : [])))

/** Whether it has several slots, and each has its own volume. They then can't take each other's nodes. */
export const hasSlotVolumes = ({ isReplicated, slots, persistentMounts }: ServiceData): boolean =>
  isReplicated && slots.length > 1 && persistentMounts.some(({ isPerSlot }) => isPerSlot)

/** `nodeIds`: all nodes with its data. A scale to 0 deletes the tasks that show which slot had which of them. */
function listSlotData(entry: ClusterService, nodeIds: readonly string[], cluster: Cluster): readonly SlotData[] {
  const { service, slots, desired } = entry
  const live = slots.filter(({ liveTask }) => liveTask !== null)
  const known = (live.length > 0 ? live : slots).map(slot => {
    const tasks = listSlotHistory(slot, entry, cluster)
    const last = tasks.find(isPresent) ?? tasks.find(hasRun)
    return { slot: slot.number, nodeIds: last === undefined ? [] : [last.nodeId] }
  })
  const count = readKeptReplicas(service.labels) ?? Math.max(1, slots.length)
  const stopped = Array.from({ length: Math.min(count, MAX_STOPPED_SLOTS) }, (_, index) => ({
    slot: index + 1,
    nodeIds,
  }))
  const mounts = service.mounts.filter(mount => mayHoldData(mount, entry, cluster))
  return (desired > 0 && known.length > 0 ? known : stopped).map(one => ({
    ...one,
    volumes: listOpenedVolumes({ ...service, mounts }, { slot: one.slot, nodeId: one.nodeIds[0] ?? '' }, cluster),
  }))
}

/** The label may have any number. */
const MAX_STOPPED_SLOTS = 1_000

type DataPlace = Partial<Pick<ServiceData, 'home' | 'earlierIds' | 'isDown'>> & {
  readonly nodeIds: ServiceData['placeIds']
}

/**
 * Finds the node with the data of a single replica: its home, or else the node where it works or has worked last.
 * `presentIds`: the nodes with its live tasks. Returns `null` if there is nothing to decide.
 */
function findDataPlace(
  entry: ClusterService,
  presentIds: readonly string[],
  allowed: readonly ClusterNode[],
  cluster: Cluster,
): DataPlace | null {
  const { slots, desired } = entry
  // Swarm deletes the tasks of a removed node.
  const hasKnownNode = slots.some(({ tasks }) => tasks.some(({ nodeId }) => cluster.nodeById.has(nodeId)))
  if (allowed.length === 0 && !hasKnownNode && hasServiceRun(entry)) return { nodeIds: null }
  if (desired > 1 || slots.length === 0) return null
  const [only, second] = allowed.map(({ node }) => node.id)
  if (only !== undefined && second === undefined) {
    // A service that waits for its only node has its data there, although it may have worked elsewhere too.
    const hasRunThere = slots.some(slot =>
      listSlotHistory(slot, entry, cluster).some(task => task.nodeId === only && hasRun(task)),
    )
    return presentIds.length === 0 && desired === 1 && hasRunThere ? { nodeIds: [only] } : null
  }
  // A service that starts again from 0 uses its first slot.
  const slot = slots.find(({ liveTask }) => liveTask !== null) ?? slots.find(({ number }) => number === 1)
  if (slot === undefined) return { nodeIds: null }
  const stays = listStaysOfSlot(slot, entry, cluster)
  if (stays.length === 0) return null
  const lastId = stays.at(-1)?.nodeId ?? findCertainDataNode(entry, cluster)?.node.id ?? ''
  const isDown = !presentIds.includes(lastId) || !hasWorkingTask(slot, entry, cluster)
  const isAway = !isDown && findHome(stays)?.nodeId !== lastId
  const earlierIds = stays.flatMap(({ nodeId }) => (isAway && nodeId !== null && nodeId !== lastId ? nodeId : []))
  const homeId = findHomeToKeep(stays)
  const home = allowed.find(({ node }) => node.id === homeId)
  if (home !== undefined) {
    const isThere = presentIds.includes(home.node.id) || (presentIds.length === 0 && lastId === homeId)
    return { nodeIds: [home.node.id], home: isThere ? null : home.name, earlierIds, isDown }
  }
  return { nodeIds: cluster.nodeById.has(lastId) ? [lastId] : null, earlierIds, isDown }
}

/** False while the slot has only a task that starts, or a retry that may fail like the task before it. */
function hasWorkingTask(slot: Slot, entry: ClusterService, cluster: Cluster): boolean {
  const tasks = listSlotHistory(slot, entry, cluster)
  const hasWorked = (task: Task, index: number): boolean =>
    task.state === 'running' &&
    !isFalseStart(task, tasks[index + 1], cluster.snapshot.takenAt - task.stateAt, entry.kind)
  return tasks.some((task, index) => isPresent(task) && hasWorked(task, index))
}

const isPresent = ({ nodeId, state, desired }: Task): boolean => nodeId !== '' && isLive(desired) && !isTerminal(state)

function findTieCommand(
  { service }: ClusterService,
  [nodeId, ...others]: readonly string[],
  flags: readonly string[],
  cluster: Cluster,
): string | null {
  const node = cluster.nodeById.get(nodeId ?? '')
  if (node === undefined || others.length > 0 || isTiedToNode(service)) return null
  const isAllowed = findAllowedNodes(service, [node]).length > 0
  return isAllowed ? formatKeepOnNodeCommand(service.id, node.node.id, cluster, flags) : null
}
