import { memoizePair } from '../../basics/memoize.ts'
import { formatNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts } from '../../swarm/cluster/data/local-data.ts'
import { formatPlacementObstacle } from '../../swarm/cluster/placement/format-obstacle.ts'
import { findRollbackTarget } from '../../swarm/cluster/updates/earlier-versions.ts'
import { isServiceFailing } from '../../swarm/cluster/updates/update-condition.ts'
import { hasClusterMounts } from '../../swarm/snapshot/service.ts'
import { type Consequence, info } from '../consequences/consequence.ts'
import { findRoomElsewhere } from '../consequences/open-nodes.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import { explainDrains } from '../drain.ts'
import { canForceUpdates, explainForceUpdate } from '../force-update.ts'
import { explainLock } from '../maintenance/lock.ts'
import type { Operation } from '../operation.ts'
import { isRisk, note, warning } from '../risks/risk.ts'
import type { Sequence } from '../sequence.ts'

/** A drain that first moves services with force updates. */
type GracefulDrain = {
  readonly sequence: Sequence
  /** The services that a forced update moves, in order. */
  readonly moved: readonly ClusterService[]
  /** The services that the drain moves, each with the reason. */
  readonly left: readonly LeftToDrain[]
}

export type LeftToDrain = { readonly service: ClusterService } & ReasonToLeave

/** `isObstacle`: a problem prevents a graceful update. Otherwise an update would not be better than the drain. */
type ReasonToLeave = {
  readonly isObstacle: boolean
  /** A clause: `its update is paused`. */
  readonly reason: string
}

/**
 * Pauses the node, so that the scheduler ignores it (moby/swarmkit manager/scheduler/filter.go, ReadyFilter). Then it
 * updates each service with tasks on the node, by the service's own order and limits, and drains the rest. Services
 * with few tasks come first, so that problems show while little has moved. If the sequence stops early, the node gets
 * back its availability. Cached, because a question and the checks of a maintenance need it several times.
 */
export const gracefulDrain = memoizePair((entry: ClusterNode, cluster: Cluster): GracefulDrain => {
  const { moved, left } = sortServices(entry, cluster)
  const { node, name } = entry
  const drain: Operation = { kind: 'drain', nodeId: node.id, name }
  const pause: Operation = { kind: 'pause', nodeId: node.id, name }
  const forceUpdates = moved.map(
    ({ service }): Operation => ({ kind: 'force-update', serviceId: service.id, name: service.name }),
  )
  return {
    sequence: {
      kind: 'sequence',
      title: { action: 'drain-gracefully', names: [name], isUndo: false },
      operations: forceUpdates.length === 0 ? [drain] : [pause, ...forceUpdates, drain],
      undo: node.availability === 'active' ? [{ kind: 'activate', nodeId: node.id, name }] : [],
    },
    moved,
    left,
  }
})

/** The consequences of the whole sequence. */
export function explainGracefulSequence(entry: ClusterNode, cluster: Cluster): readonly Consequence[] {
  const { sequence, moved } = gracefulDrain(entry, cluster)
  const movedIds = new Set(moved.map(({ service }) => service.id))
  const leftThere = { ...entry, tasks: entry.tasks.filter(({ serviceId }) => !movedIds.has(serviceId)) }
  return [
    ...explainLock(entry),
    ...explainGracefulDrain(entry, cluster),
    ...moved.flatMap(service => explainForceUpdate(service, cluster).filter(isRisk)),
    ...explainDrains([leftThere], cluster),
    ...(sequence.undo.length === 0 ? [] : [info(`If a step fails or you stop it, ${entry.name} is activated again`)]),
  ]
}

/** Explains the differences from a plain drain, which `explainDrains` covers. */
export function explainGracefulDrain(entry: ClusterNode, cluster: Cluster): readonly Consequence[] {
  const { moved, left } = gracefulDrain(entry, cluster)
  const movedServices = moved.map(
    ({ service, desired }) =>
      `${service.name} (${formatCount(desired, 'task')}, ${service.settings.updateConfig.order})`,
  )
  const obstacles = left.filter(({ isObstacle }) => isObstacle)
  const alike = Map.groupBy(
    left.filter(({ isObstacle }) => !isObstacle),
    ({ reason }) => reason,
  )
  return [
    ...obstacles.map(({ service, reason }) =>
      warning(
        'not-graceful',
        service,
        `${service.service.name} can't move gracefully: ${reason}. The drain stops it before it starts elsewhere.`,
      ),
    ),
    ...(moved.length === 0
      ? [note('needless', entry, 'Same as a plain drain: no service on this node can move more gracefully')]
      : [
          info(
            max =>
              `Pauses ${entry.name}, then replaces all tasks of these services one after another: ${formatNames(movedServices, max)}`,
          ),
        ]),
    ...[...alike].map(([reason, same]) =>
      info(
        max =>
          `Left to the drain at the end: ${formatNames(
            same.map(({ service }) => service.service.name),
            max,
          )} (${reason})`,
      ),
    ),
  ]
}

/**
 * The services with tasks that leave the node. Tasks of global services stop there in any case, and jobs continue.
 * Source: moby/swarmkit manager/orchestrator/global/global.go, jobs/
 */
function sortServices(
  entry: ClusterNode,
  cluster: Cluster,
): { readonly moved: readonly ClusterService[]; readonly left: readonly LeftToDrain[] } {
  const { moving, lost } = tasksOnNode(entry, cluster)
  const byService = Map.groupBy([...moving, ...lost], ({ service }) => service)
  const services = [...byService].map(([service, tasks]) => ({
    service,
    reasonToLeave: findReasonToLeave(service, tasks.length, entry, cluster),
  }))
  return {
    moved: services
      .filter(({ reasonToLeave }) => reasonToLeave === null)
      .map(({ service }) => service)
      .toSorted((one, other) => one.desired - other.desired),
    left: services.flatMap(({ service, reasonToLeave }) =>
      reasonToLeave === null ? [] : [{ service, ...reasonToLeave }],
    ),
  }
}

/** `null` if a forced update moves the tasks more gracefully than a drain. */
function findReasonToLeave(
  entry: ClusterService,
  tasks: number,
  node: ClusterNode,
  cluster: Cluster,
): ReasonToLeave | null {
  const { service } = entry
  if (entry.kind !== 'server') return { isObstacle: false, reason: 'not meant to keep running' }
  if (
    service.settings.updateConfig.order === 'stop-first' &&
    service.restartCondition !== 'none' &&
    tasks <= atOnce(entry)
  ) {
    return { isObstacle: false, reason: explainNoBenefit(entry, tasks) }
  }
  // A forced update would also move its tasks on other nodes away from their data.
  if (findNodeLocalMounts(service).length > 0)
    return { isObstacle: false, reason: 'the data stays on the node either way' }
  // The tasks that an update has not reached yet can keep the volume from the new ones.
  if (hasClusterMounts(service)) return { isObstacle: false, reason: 'an update could wait for its cluster volume' }
  if (!canForceUpdates(cluster)) return { isObstacle: true, reason: 'force updates need Docker 1.13' }
  const reason = findUpdateObstacle(entry, cluster) ?? findLackOfRoom(entry, tasks, node, cluster)
  return reason === null ? null : { isObstacle: true, reason }
}

/** A stop-first update stops as many tasks at once as the drain does, and also replaces all other tasks. */
const explainNoBenefit = ({ desired }: ClusterService, tasks: number): string =>
  desired === 1
    ? 'one task with stop-first: an update would also stop it first'
    : `stop-first: an update would also stop ${tasks === 1 ? 'one task' : 'as many tasks'} at a time`

const atOnce = ({ service, desired }: ClusterService): number => service.settings.updateConfig.parallelism || desired

/** Returns why an update of the service would fail, independently of the nodes of its tasks. */
function findUpdateObstacle(entry: ClusterService, cluster: Cluster): string | null {
  const { service, slots } = entry
  switch (service.update?.state) {
    case 'updating':
    case 'rollback_started':
      return 'its update is running'
    case 'paused':
    case 'rollback_paused':
      return 'its update is paused, and a force update would resume it'
    default: {
      const failing = slots.find(slot => slot.downReason?.kind === 'failing')
      if (failing !== undefined) return `${failing.name} keeps crashing, and an update would fail too`
      const needsRollback = findRollbackTarget(entry, cluster) !== null && isServiceFailing(entry, cluster)
      return needsRollback ? 'its new version fails, and a force update would lose the rollback' : null
    }
  }
}

/**
 * With start-first each new task needs room while the old one still runs; with stop-first only the tasks from this node
 * do. An update without room never ends.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go, without a time limit.
 */
function findLackOfRoom(entry: ClusterService, tasks: number, node: ClusterNode, cluster: Cluster): string | null {
  const { service, desired } = entry
  const { order } = service.settings.updateConfig
  const { nodes: others, room } = findRoomElsewhere(service, new Set([node.node.id]), order, cluster)
  const needed = tasks + (order === 'start-first' && desired > tasks ? 1 : 0)
  if (room >= needed) return null
  const closed = others.flatMap(({ node: other, obstacle }) =>
    obstacle === null ? [] : [`${other.name} ${formatPlacementObstacle(obstacle)}`],
  )
  const why = closed.length === 0 ? '' : ` (${formatNames(closed)})`
  return closed.length === others.length
    ? `no other node can run it${why}`
    : `it needs room for ${formatCount(needed, 'task')}, but other nodes only have room for ${room}${why}`
}
