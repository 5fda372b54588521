import { assertNever } from '../../basics/assert-never.ts'
import { formatNames } from '../../basics/name-lists.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts, formatMountName } from '../../swarm/cluster/data/local-data.ts'
import { mayKeepDataInTasks } from '../../swarm/cluster/data/store-data.ts'
import { fillMountsForTasks } from '../../swarm/cluster/data/task-volumes.ts'
import { hasClusterMounts, type Service, type ServiceUpdateStatus } from '../../swarm/snapshot/service.ts'
import { simulateForceUpdate } from './simulate-force-update.ts'
import {
  compareUnevenness,
  countTasksByNode,
  findNodesForService,
  findRoomsForService,
  findTaskCountDifference,
  groupRoomsByPreferences,
  listTaskNodeIds,
  measureUnevenness,
  needsRoomCheck,
  type Occupancy,
  type TaskSpread,
  type Unevenness,
  updateOccupancy,
} from './spread.ts'

/**
 * A service before the rebalance. `nodes`: the nodes that can run it. `difference`: the largest number in its
 * unevenness.
 */
export type Candidate = {
  readonly entry: ClusterService
  readonly taskNodeIds: readonly string[]
  readonly spread: TaskSpread
  readonly nodes: readonly ClusterNode[]
  readonly difference: number
  readonly eligibility: RebalanceEligibility
}

export function createCandidate(entry: ClusterService, cluster: Cluster, occupancy: Occupancy): Candidate {
  const taskNodeIds = listTaskNodeIds(entry)
  const spread = countTasksByNode(taskNodeIds)
  const { service } = entry
  if (!needsRoomCheck(service)) {
    const nodes = findNodesForService(service, cluster)
    const difference = findTaskCountDifference(nodes, spread)
    return { entry, taskNodeIds, spread, nodes, difference, eligibility: checkEligibility(entry, nodes, cluster) }
  }
  const rooms = findRoomsForService(service, cluster, occupancy, spread)
  const nodes = rooms.map(({ node }) => node)
  const difference = Math.max(...measureUnevenness(groupRoomsByPreferences(service, rooms), spread))
  return { entry, taskNodeIds, spread, nodes, difference, eligibility: checkEligibility(entry, nodes, cluster) }
}

export type PredictedUpdate = {
  /** One possible result, and the occupancy of all nodes after it. */
  readonly spread: TaskSpread
  readonly occupancy: Occupancy
  /** The occupancy of all nodes after each possible result. */
  readonly possibleOccupancies: readonly Occupancy[]
  /** `better`: the service is spread more evenly in all results. `worse`: less evenly in at least one. */
  readonly change: 'better' | 'same' | 'worse'
}

/** Predicts a force update of the service; `null` if the update would not finish. */
export function predictForceUpdate(
  { entry, taskNodeIds, spread }: Candidate,
  cluster: Cluster,
  occupancy: Occupancy,
): PredictedUpdate | null {
  const { service } = entry
  const tree = groupRoomsByPreferences(service, findRoomsForService(service, cluster, occupancy, spread))
  const spreads = simulateForceUpdate(service, tree, taskNodeIds)
  if (spreads === null) return null
  const before = measureUnevenness(tree, spread)
  const worst = Math.max(
    ...spreads.map(after => compareUnevenness(assumeWorstCase(measureUnevenness(tree, after), service), before)),
  )
  const possibleOccupancies = spreads.map(after => updateOccupancy(occupancy, service, spread, after))
  return {
    spread: spreads[0],
    occupancy: possibleOccupancies[0] ?? occupancy,
    possibleOccupancies,
    change: worst < 0 ? 'better' : worst > 0 ? 'worse' : 'same',
  }
}

/**
 * With start-first, the scheduler places the new task while the old one still counts. Once the old task has ended, its
 * node may have fewer tasks than the others. Whether this happens is random, so the worst case is assumed.
 */
function assumeWorstCase(unevenness: Unevenness, { settings }: Service): Unevenness {
  const { order, parallelism } = settings.updateConfig
  if (order === 'stop-first') return unevenness
  const together = parallelism === 0 ? Number.POSITIVE_INFINITY : parallelism
  return unevenness.map(difference => Math.max(difference, 1 + together))
}

/**
 * Whether a service can be rebalanced. `never`: the user cannot choose it. `unless-chosen`: the user can choose it, but
 * it is never suggested. `open`: it may be suggested. Reasons contain names from the cluster: untrusted.
 */
export type RebalanceEligibility =
  | { readonly kind: 'never'; readonly reason: string }
  | { readonly kind: 'unless-chosen'; readonly reason: string }
  | { readonly kind: 'open' }

export function checkEligibility(
  entry: ClusterService,
  nodes: readonly ClusterNode[],
  cluster: Cluster,
): RebalanceEligibility {
  const { service } = entry
  const obstacle = explainNever(entry, nodes, cluster)
  if (obstacle !== null) return { kind: 'never', reason: obstacle }
  const reason = explainUnlessChosen(service)
  return reason === null ? { kind: 'open' } : { kind: 'unless-chosen', reason }
}

function explainNever(entry: ClusterService, nodes: readonly ClusterNode[], cluster: Cluster): string | null {
  const { service, kind, running, desired, isBelowTarget } = entry
  switch (service.mode.kind) {
    case 'global':
      return 'global: one per node'
    case 'replicated-job':
    case 'global-job':
      return 'a job: an update would run it again'
    case 'replicated':
      break
    default:
      return assertNever(service.mode)
  }
  if (service.mode.replicas === 0) return 'scaled to 0'
  if (kind !== 'server') return 'not meant to keep running: an update would run it again'
  const data = fillMountsForTasks(findNodeLocalMounts(service), entry, cluster)
  if (data.length > 0) return `its data would stay behind: ${formatNames(data.map(formatMountName))}`
  if (mayKeepDataInTasks(service)) return 'it probably keeps data without a named volume'
  const busy = explainUpdate(service.update)
  if (busy !== null) return busy
  if (isBelowTarget) return `below target: ${running} of ${desired} running`
  const [node, other] = nodes
  if (node === undefined) return 'no active node has room for it'
  return other === undefined ? `only ${node.name} can run it` : null
}

/** A new update would replace a running one and resume a paused one. */
function explainUpdate(update: ServiceUpdateStatus | null): string | null {
  switch (update?.state) {
    case 'updating':
      return 'its update is running'
    case 'paused':
      return 'its update is paused'
    case 'rollback_started':
      return 'its rollback is running'
    case 'rollback_paused':
      return 'its rollback is paused'
    default:
      return null
  }
}

function explainUnlessChosen(service: Service): string | null {
  if (hasClusterMounts(service)) return 'its cluster volumes may keep the tasks where they are'
  if (service.mode.kind !== 'replicated' || service.mode.replicas > 1) return null
  return service.settings.updateConfig.order === 'start-first' ? 'one task' : 'one task: short outage'
}
