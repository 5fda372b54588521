import { ALL_NAMES, formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { acceptsDataLoss } from '../../swarm/cluster/data/accepted-risk.ts'
import type { SharedData } from '../../swarm/cluster/data/shared-data.ts'
import { type DataFolder, findDataFolder, selectMounted } from '../../swarm/cluster/data/store-data.ts'
import {
  fillMountsForTasks,
  isPerSlot,
  isPersistent,
  type OpenedVolume,
} from '../../swarm/cluster/data/task-volumes.ts'
import { findPlacementObstacle } from '../../swarm/cluster/placement/placement.ts'
import { findCurrentTask } from '../../swarm/cluster/slots/slot-task.ts'
import { MAX_STOP_WAIT_MS } from '../../swarm/life/task-times.ts'
import { hasNameOfTask, type Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { createClauseRisk, danger, type Risk, rateStoreHarm } from '../risks/risk.ts'
import { formatMounts } from './explain-data-loss.ts'
import type { ServiceData } from './service-data.ts'

/**
 * With start-first, the new task mounts the data while the old one still writes to it. Most databases do not survive
 * that. `next`: the new version, with the order.
 */
export function explainSharedWrites(
  entry: ClusterService,
  next: Service,
  cluster: Cluster,
  flag = '--update-order',
): readonly Risk[] {
  const { service } = entry
  // With the same version, the update is forced and replaces all tasks.
  const keptVersion = next.template.version === service.template.version ? null : next.template.version
  if (next.settings.updateConfig.order !== 'start-first')
    return [...explainWaitingTasks(entry, keptVersion, cluster), ...explainSlowStop(entry, next, cluster)]
  const mounts = listCommonMounts(entry, next, cluster)
  if (mounts.length === 0) return []
  const volumes = fillMountsForTasks(mounts, entry, cluster)
  const explain = (tasks: string, max?: number): string =>
    `${tasks} may write to the same data at once (${formatMounts(volumes, max)}): use ${flag} stop-first`
  const risk = {
    ...danger('shared-writes', entry, max => explain(`Two tasks of ${service.name}`, max)),
    clause: explain('two tasks'),
  }
  const isHarmful = entry.kind === 'server' && hasDatabase(mounts, findDataFolder(service))
  return [isHarmful ? rateStoreHarm(risk, [service, next].some(acceptsDataLoss)) : risk]
}

/** Swarm waits only a minute for the old task. `next`: the new version, or `null` if the task leaves its node. */
export function explainSlowStop(entry: ClusterService, next: Service | null, cluster: Cluster): readonly Risk[] {
  const { service } = entry
  if (service.template.stopGraceMs <= MAX_STOP_WAIT_MS) return []
  // A task that is stopping does not count for the limit per node.
  const mounts = listCommonMounts(entry, { ...(next ?? service), maxReplicasPerNode: 0 }, cluster).filter(
    mount => next !== null || isOnEveryNode(mount),
  )
  const names = formatMounts(fillMountsForTasks(mounts, entry, cluster))
  const clause = `if a task needs over a minute to stop, Swarm starts the next one anyway, and both write to the same data (${names})`
  return mounts.length === 0 ? [] : [createClauseRisk('warning', 'slow-stop', service, clause)]
}

/** The mounts to which a running task and its successor may both write. Data that replicas already share is left out. */
function listCommonMounts(entry: ClusterService, next: Service, cluster: Cluster): readonly Mount[] {
  const written = entry.service.mounts.filter(
    mount => isWritten(mount) && next.mounts.some(other => isWritten(other) && other.source === mount.source),
  )
  if (written.length === 0) return []
  const nodeIds = entry.slots.flatMap(slot => (slot.isRunning ? (findCurrentTask(slot)?.nodeId ?? []) : []))
  const mayMeetOnNode =
    new Set(nodeIds).size === nodeIds.length &&
    nodeIds.some(id => {
      const node = cluster.nodeById.get(id)
      return node !== undefined && findPlacementObstacle(node, next, null, cluster) === null
    })
  return written.filter(mount =>
    isOnEveryNode(mount) ? nodeIds.length > 0 && (entry.desired === 1 || isPerSlot(mount)) : mayMeetOnNode,
  )
}

/** Whether one of these mounts has the folder that all tasks of a well-known database use. */
const hasDatabase = (mounts: readonly Mount[], store: DataFolder | null): boolean =>
  store?.owner === 'database' &&
  !store.isPerTask &&
  mounts.some(({ target }) => target === selectMounted(store)?.mount.target)

/** The risk belongs to the first service, which the change has brought to the data. */
export function explainSharedData({ services, mount, isCertain, isByDevice }: SharedData): readonly Risk[] {
  const [service, ...others] = services
  if (service === undefined) return []
  const names = formatList(others.map(({ name }) => name))
  const advice = isByDevice ? `. Give it ${OWN_FOLDER}` : ''
  const clause = `${isCertain ? 'writes' : 'may write'} to the same data as ${names}: two databases in ${formatMounts([mount])} can destroy it${advice}`
  const risk = { ...danger('shared-writes', service, `${service.name} ${clause}`), clause, isCertain }
  return [rateStoreHarm(risk, services.some(acceptsDataLoss))]
}

/** A node that has a volume ignores its new device. */
export const OWN_FOLDER = 'its own folder, and its volume a new name'

/**
 * A task that waits for the limit per node starts as soon as any old task is told to stop, whatever the order.
 * `keptVersion`: the update does not replace the tasks with this version.
 * Source: moby/swarmkit manager/scheduler/nodeinfo.go (addTask), which counts tasks by their desired state.
 */
export function explainWaitingTasks(
  entry: ClusterService,
  keptVersion: string | null,
  cluster: Cluster,
): readonly Risk[] {
  const { service, slots } = entry
  const isReplaced = ({ template }: Task): boolean => template.version !== keptVersion
  // With a higher limit, the replicas already share their volumes.
  const mayTakeNode = service.maxReplicasPerNode === 1 && slots.some(({ liveTask }) => liveTask?.state === 'pending')
  if (!mayTakeNode || !sharesDataOnNode(service) || !slots.some(slot => slot.runningTasks.some(isReplaced))) return []
  const mounts = formatMounts(fillMountsForTasks(service.mounts.filter(isWritten), entry, cluster))
  const text = `A waiting task of ${service.name} may write to the same data as one that is stopping (${mounts})`
  return [danger('shared-writes', entry, text)]
}

/** For tasks that start on a node with another replica, and open its volumes. `tasks`: their names. */
export function explainJoiningTasks(
  service: ServiceData,
  tasks: readonly string[],
  volumes: readonly Mount[],
  isCertain: boolean,
): Risk {
  const write = (max: number): string =>
    `${isCertain ? '' : 'may '}write to the same data at the same time (${formatMounts(volumes, max)})`
  const explain = (max: number): string => `${formatList(tasks, max)} and other tasks of ${service.name} ${write(max)}`
  const risk = { ...danger('shared-writes', service, explain), clause: `several tasks ${write(ALL_NAMES)}` }
  return hasDatabase(volumes, service.store) ? rateStoreHarm(risk, service.isAccepted) : risk
}

/** Whether all replicas on a node write to this volume. */
export const isWrittenByAll = ({ isPerSlot, isReadOnly }: OpenedVolume): boolean => !isPerSlot && !isReadOnly

/** Whether two tasks of the service on one node write to the same local data. Start-first runs two tasks of one slot. */
export const sharesDataOnNode = ({ mounts, settings }: Service): boolean =>
  mounts.some(
    mount =>
      isWritten(mount) && !isOnEveryNode(mount) && (!isPerSlot(mount) || settings.updateConfig.order === 'start-first'),
  )

/** The scheduler protects cluster volumes. */
export const isWritten = (mount: Mount): boolean =>
  !mount.isReadOnly && (isPersistent(mount) || (isOnEveryNode(mount) && !hasNameOfTask(mount)))

/** A shared path, a network share, or a volume of a plugin. */
const isOnEveryNode = ({ type, source, dataAfterMove }: Mount): boolean =>
  dataAfterMove === 'shared' || (type === 'volume' && source !== '' && dataAfterMove === 'none')
