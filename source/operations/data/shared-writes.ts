import { ALL_NAMES, formatList } from '../../basics/name-lists.ts'
import { isServiceAccepted } from '../../swarm/cluster/accepted-risk.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findPlacementObstacle } from '../../swarm/cluster/placement.ts'
import type { SharedData } from '../../swarm/cluster/shared-data.ts'
import { findCurrentTask } from '../../swarm/cluster/slot-task.ts'
import { findStoreData, type StoreData } from '../../swarm/cluster/store-data.ts'
import { fillMountsForTasks, isPerSlot, isPersistent, type OpenedVolume } from '../../swarm/cluster/task-volumes.ts'
import { hasNameOfTask, type Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { danger, type Risk, rateStoreHarm } from '../risks/risk.ts'
import { formatMounts } from './explain-data-loss.ts'
import type { ServiceData } from './service-data.ts'

/**
 * With start-first, the new task mounts the data while the old one still writes to it. Most databases do not survive
 * that. Data that several tasks of the service share already is left out. `next`: the new version, with the order.
 */
export function explainSharedWrites(
  entry: ClusterService,
  next: Service,
  cluster: Cluster,
  flag = '--update-order',
): readonly Risk[] {
  const { service, slots } = entry
  // With the same version, the update is forced and replaces all tasks.
  const keptVersion = next.template.version === service.template.version ? null : next.template.version
  if (next.settings.updateConfig.order !== 'start-first') return explainWaitingTasks(entry, keptVersion, cluster)
  const written = service.mounts.filter(
    mount => isWritten(mount) && next.mounts.some(other => isWritten(other) && other.source === mount.source),
  )
  if (written.length === 0) return []
  const nodeIds = slots.flatMap(slot => (slot.isRunning ? (findCurrentTask(slot)?.nodeId ?? []) : []))
  const mayMeetOnNode =
    new Set(nodeIds).size === nodeIds.length &&
    nodeIds.some(id => {
      const node = cluster.nodeById.get(id)
      return node !== undefined && findPlacementObstacle(node, next, null, cluster) === null
    })
  const mounts = written.filter(mount =>
    isOnEveryNode(mount) ? entry.desired === 1 && nodeIds.length > 0 : mayMeetOnNode,
  )
  if (mounts.length === 0) return []
  const volumes = fillMountsForTasks(mounts, entry, cluster)
  const explain = (tasks: string, max?: number): string =>
    `${tasks} may write to the same data at once (${formatMounts(volumes, max)}): use ${flag} stop-first`
  const risk = {
    ...danger('shared-writes', entry, max => explain(`Two tasks of ${service.name}`, max)),
    clause: explain('two tasks'),
  }
  const isHarmful = entry.kind === 'server' && hasDatabase(mounts, findStoreData(service))
  return [isHarmful ? rateStoreHarm(risk, [service, next].some(isServiceAccepted)) : risk]
}

/** Whether one of these mounts has the folder that all tasks of a well-known database use. */
const hasDatabase = (mounts: readonly Mount[], store: StoreData | null): boolean =>
  store?.owner === 'database' && !store.isPerTask && mounts.some(({ target }) => target === store.mounted?.mount.target)

/** The risk belongs to the first service, which the change has brought to the data. */
export function explainSharedData({ services, mount, isCertain }: SharedData): readonly Risk[] {
  const [service, ...others] = services
  if (service === undefined) return []
  const names = formatList(others.map(({ name }) => name))
  const clause = `${isCertain ? 'writes' : 'may write'} to the same data as ${names}: two databases in ${formatMounts([mount])} can destroy it`
  const risk = { ...danger('shared-writes', service, `${service.name} ${clause}`), clause, isCertain }
  return [rateStoreHarm(risk, services.some(isServiceAccepted))]
}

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
