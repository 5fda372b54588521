import { assertNever } from '../../basics/assert-never.ts'
import { formatRoundedDuration } from '../../basics/durations.ts'
import { memoizePair } from '../../basics/memoize.ts'
import { formatList } from '../../basics/name-lists.ts'
import { formatMounts } from '../../operations/data/explain-data-loss.ts'
import { FOLLOW_HOST_PORT, formatPortsWithVerb, WORKER_SOCKET } from '../../operations/data/moved-bindings.ts'
import { findDataOfService } from '../../operations/data/service-data.ts'
import { formatNeededVolumes } from '../../operations/data/shared-volumes.ts'
import { isWrittenByAll } from '../../operations/data/shared-writes.ts'
import { createCandidate } from '../../operations/rebalance/candidate.ts'
import { measureOccupancy } from '../../operations/rebalance/spread.ts'
import { adviseAgainstNewNode, listUntiedServices } from '../../operations/remedies/other-services.ts'
import type { Outage } from '../../operations/what-if/outage.ts'
import type { CaseWarning, CauseAndRemedy, ServiceImpact } from '../../operations/what-if/what-if-case.ts'
import { restartDelayMs } from '../../simulator/orchestrator/restart.ts'
import type { StoredTask } from '../../simulator/state/objects.ts'
import { listObjects } from '../../simulator/state/store.ts'
import type { Swarm } from '../../simulator/state/swarm.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts, mayNodesShare } from '../../swarm/cluster/data/local-data.ts'
import { type SortedVolumes, sortVolumes } from '../../swarm/cluster/data/node-volumes.ts'
import { mayKeepDataInTasks } from '../../swarm/cluster/data/store-data.ts'
import { dropRepeatedVolumes, listOpenedVolumes, type OpenedVolume } from '../../swarm/cluster/data/task-volumes.ts'
import { listSolePorts, mayLoseManager } from '../../swarm/cluster/placement/node-bindings.ts'
import { formatNamedObstacles } from '../../swarm/cluster/placement/pending-tasks.ts'
import { maskMessage } from '../../swarm/masking/mask-message.ts'
import type { PlacementObstacle } from '../../swarm/rules/scheduler-filters.ts'
import { formatNodeName } from '../../swarm/snapshot/task.ts'
import { findTaskObstacles, formatConstraints } from '../placement-obstacles.ts'
import { MAX_OUTAGE_MS, type SlotFate } from './simulate-outage.ts'

/** `swarm`: at the end of the run. `lostOn`: the names of the lost nodes that had tasks of the service. */
export type FateContext = {
  readonly entry: ClusterService
  readonly cluster: Cluster
  readonly swarm: Swarm
  readonly lostIds: readonly string[]
  readonly lostOn: readonly string[]
}

/** Explains why a slot has no running task, for a time or for good. The cause follows the name of the service. */
export function explainFate(fate: SlotFate, context: FateContext): CauseAndRemedy {
  switch (fate.kind) {
    case 'replaced':
      return explainInterruption(context)
    case 'pending':
      return explainNoNode(fate.successor, context)
    case 'abandoned':
      return fate.lost.isBound ? explainNoNode(fate.lost, context) : explainNoRestart(fate.lost)
    case 'failing':
      return {
        cause: `new tasks fail (${maskMessage(fate.successor.status.error) || 'they exit'})`,
        remedy: 'Fix the service: a new task gets its present spec',
      }
    case 'late':
      return restartDelayMs(fate.lost) > MAX_OUTAGE_MS / 2
        ? {
            cause: `its restart delay is ${formatRoundedDuration(restartDelayMs(fate.lost))}`,
            remedy: 'Shorten the restart delay',
          }
        : {
            cause: `no new task runs after ${formatRoundedDuration(MAX_OUTAGE_MS)}`,
            remedy: PLAY_CASE,
          }
    default:
      return assertNever(fate)
  }
}

/** `fates`: those of the lost tasks. The successor of one may open the volumes of another replica. */
export function explainLeftData(fates: readonly SlotFate[], { entry, cluster, lostOn }: FateContext): CauseAndRemedy {
  const { slots } = entry
  const { anonymousVolumes = [], isSharing = false } = findDataOfService(entry, cluster) ?? {}
  const { left } = sortLostVolumes(fates, entry, cluster)
  const mounts = [...left, ...anonymousVolumes]
  const mayBeShared = mounts.every(mayNodesShare)
  const cause = `${formatMounts(mounts)} ${mounts.length === 1 ? 'stays' : 'stay'} on ${formatList(lostOn)}${mayBeShared ? ', unless the nodes share it' : ''}`
  const meetsReplica = (fate: SlotFate): boolean =>
    fate.kind === 'replaced' && slots.some(({ liveTask }) => liveTask?.nodeId === fate.successor.nodeId)
  if (!isSharing && left.some(isWrittenByAll) && fates.some(meetsReplica))
    return {
      cause: `${cause}, and two replicas then write to the same data`,
      remedy: 'Allow one replica for each node with --replicas-max-per-node 1',
    }
  return { cause, remedy: `${SHARE_DATA}, or tie the service to its node so that it never starts empty` }
}

/** Sorts the volumes of the lost tasks of one service by what their successors find. */
export function sortLostVolumes(
  fates: readonly SlotFate[],
  { service }: ClusterService,
  cluster: Cluster,
): SortedVolumes<OpenedVolume> {
  const volumes = dropRepeatedVolumes(fates.flatMap(({ lost }) => listOpenedVolumes(service, lost, cluster)))
  const to = fates.flatMap(fate => (fate.kind === 'replaced' ? fate.successor.nodeId : []))
  return sortVolumes(volumes, { from: fates.map(({ lost }) => lost.nodeId), to }, cluster)
}

export function warnOfUncheckedVolumes(fates: readonly SlotFate[], cluster: Cluster): readonly CaseWarning[] {
  const replaced = fates.filter(({ kind }) => kind === 'replaced')
  return [...Map.groupBy(replaced, ({ lost }) => cluster.serviceById.get(lost.serviceId))].flatMap(([entry, own]) => {
    const unchecked = entry === undefined ? [] : sortLostVolumes(own, entry, cluster).unchecked
    if (entry === undefined || unchecked.length === 0) return []
    const { name } = entry.service
    const text = `${name}: ${formatNeededVolumes(unchecked)}`
    return { kind: 'unchecked-volume', services: [name], text, remedy: INSPECT_VOLUME }
  })
}

const INSPECT_VOLUME = 'Check it with docker volume inspect on each node that can run the service'

/** Warns of the services that run again, but not at their address or not on a manager. */
export function explainLostBindings(
  impacts: readonly ServiceImpact[],
  { nodes }: Outage,
  cluster: Cluster,
): readonly CaseWarning[] {
  const moved = new Set(
    impacts.flatMap(({ name, after, downMs, isAccepted }) => (after > 0 && downMs !== 0 && !isAccepted ? name : [])),
  )
  const from = nodes.length === 1 ? nodes[0]?.name : 'a lost node'
  return cluster.services
    .filter(({ service }) => moved.has(service.name))
    .flatMap(entry => {
      const { name } = entry.service
      const ports = listSolePorts(entry, cluster)
      const port = `${name}: ${formatPortsWithVerb(ports, 'move', true)} from ${from} to another node`
      const socket = `${name} may stop working: ${WORKER_SOCKET}`
      return [
        ...(ports.length > 0 ? [{ kind: 'port-moves' as const, text: port, remedy: FOLLOW_HOST_PORT }] : []),
        ...(mayLoseManager(entry, cluster)
          ? [{ kind: 'worker-socket' as const, text: socket, remedy: STAY_ON_MANAGERS }]
          : []),
      ].map(warning => ({ services: [name], ...warning }))
    })
}

const STAY_ON_MANAGERS = 'If it reads the swarm, add the constraint node.role==manager'
const PLAY_CASE = 'Play the case in the dashboard with :what-if, and look at the task'
const SHARE_DATA = 'Move the data to shared storage'

function explainInterruption({ entry, cluster, lostIds, lostOn }: FateContext): CauseAndRemedy {
  const { mode } = entry.service
  if (mode.kind === 'replicated' && mode.replicas === 1)
    return {
      cause: 'it has one replica',
      remedy: mayKeepDataInTasks(entry.service) ? SHARE_DATA : 'Run a second replica, if the program allows that',
    }
  if (entry.slots.filter(({ liveTask }) => lostIds.includes(liveTask?.nodeId ?? '')).length < entry.desired)
    return { cause: 'its other tasks do not run now', remedy: 'Wait until they run, or find out why they do not' }
  return {
    cause: `all its tasks are on ${lostOn.length === 1 ? lostOn[0] : 'the lost nodes'}`,
    remedy: suggestSpreading(entry, cluster),
  }
}

/** A placement preference moves no running task, so it helps only together with a force update. */
const suggestSpreading = memoizePair((entry: ClusterService, cluster: Cluster): string => {
  const isUneven = createCandidate(entry, cluster, measureOccupancy(cluster.nodes)).difference > 1
  if (isUneven) return 'Spread the tasks with :rebalance'
  return entry.service.settings.spreadPreferences.length > 0
    ? 'Add a replica for another node'
    : 'Add a placement preference and force an update, or add a replica for another node'
})

function explainNoRestart({ spec }: StoredTask): CauseAndRemedy {
  const { Condition, MaxAttempts = 0 } = spec.RestartPolicy ?? {}
  if (Condition === 'none')
    return {
      cause: 'its restart condition is none',
      remedy: 'If it should always run, set the restart condition to any',
    }
  return MaxAttempts > 0
    ? { cause: 'its restart attempts are used up', remedy: 'Remove the limit of restart attempts, or raise it' }
    : { cause: 'Swarm creates no new task', remedy: PLAY_CASE }
}

/** Another node would not have the data, so a service with data gets no advice to allow one. */
function explainNoNode(task: StoredTask, context: FateContext): CauseAndRemedy {
  const { cause, kind } = findObstacles(task, context)
  const { entry, cluster } = context
  if (findNodeLocalMounts(entry.service).length > 0)
    return { cause, remedy: `${SHARE_DATA}, before you let another node run the service` }
  const endangered = listUntiedServices(kind === 'constraint' ? entry.service.constraints : [], cluster)
  if (endangered.length > 0) return { cause, remedy: adviseAgainstNewNode(endangered) }
  const hasPort = kind === 'constraint' && listSolePorts(entry, cluster).length > 0
  return { cause, remedy: hasPort ? `${REMEDIES[kind]}. ${FOLLOW_HOST_PORT}` : REMEDIES[kind] }
}

function findObstacles(
  task: StoredTask,
  { swarm, cluster }: FateContext,
): { readonly cause: string; readonly kind: PlacementObstacle['kind'] } {
  const nodes = listObjects(swarm.nodes).filter(({ status }) => status.state !== 'down')
  const { obstacles, hasFreeNode } = findTaskObstacles(task, nodes, swarm, id => formatNodeName(id, cluster))
  if (obstacles.length === 0 && !hasFreeNode)
    return { kind: 'constraint', cause: `it needs ${formatConstraints(task)}` }
  return {
    kind: obstacles[0]?.obstacle.kind ?? 'state',
    cause: formatNamedObstacles(obstacles) ?? 'no other node runs it',
  }
}

const REMEDIES: Readonly<Record<PlacementObstacle['kind'], string>> = {
  state: 'Add a node that can run the service',
  availability: 'Activate a node that can run the service',
  cpu: 'Add a node, or reserve less CPU',
  memory: 'Add a node, or reserve less memory',
  generic: 'Add a node with that resource',
  plugin: 'Install the plugin on another node',
  constraint: 'Let another node meet the constraints, or relax them',
  platform: 'Add a node of that platform, or build the image for the others',
  port: 'Add a node, or publish the port on all nodes, through the routing mesh',
  'max-replicas': 'Add a node, or raise the limit of replicas per node',
  volume: 'Use a volume that another node can attach while the lost one holds it',
}
