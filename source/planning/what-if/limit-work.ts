import { sum } from '../../basics/amounts.ts'
import { memoizePair } from '../../basics/memoize.ts'
import { sortFields } from '../../basics/objects.ts'
import type { Outage } from '../../operations/what-if/outage.ts'
import type { StoredTask } from '../../simulator/state/objects.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts } from '../../swarm/cluster/data/local-data.ts'
import { readTaskNeeds, viewCluster } from '../../swarm/cluster/placement/scheduler-view.ts'
import { hasUnfinishedUpdate } from '../../swarm/cluster/updates/update-progress.ts'
import { preparePipeline } from '../../swarm/rules/scheduler-filters.ts'
import { FIRST_SEED } from '../sample-runs.ts'
import type { Baseline } from './baseline.ts'
import { listLostTasks, MAX_OUTAGE_MS } from './simulate-outage.ts'

/** The numbers of seeds for swarms with up to `size` nodes and tasks. `contended`: tasks may compete for room. */
const SEED_COUNTS = [
  { size: 300, usual: 5, contended: 16 },
  { size: 2_000, usual: 3, contended: 8 },
] as const
const LARGE_SEED_COUNTS = { usual: 1, contended: 3 } as const

/** Chance always changes the times and the receiving nodes. It changes the effects if tasks compete for room. */
export function chooseSeeds(baseline: Baseline, { nodes }: Outage): readonly number[] {
  const { cluster } = baseline
  const counts = SEED_COUNTS.find(({ size }) => cluster.nodes.length + cluster.running <= size) ?? LARGE_SEED_COUNTS
  const rooms = rateRooms(
    baseline,
    nodes.map(({ nodeId }) => nodeId),
  )
  return Array.from(
    { length: rooms.includes('contended') ? counts.contended : counts.usual },
    (_, index) => FIRST_SEED + index,
  )
}

/** Up to this number of outages, each one is simulated. */
const MAX_WITHOUT_SAMPLING = 100

/** Puts the outages of interchangeable workers together, the busiest first. Any other outage is a group of its own. */
export function groupEqualOutages(baseline: Baseline, outages: readonly Outage[]): readonly (readonly Outage[])[] {
  if (outages.length <= MAX_WITHOUT_SAMPLING) return outages.map(outage => [outage])
  const groups = Map.groupBy(outages, outage => describeInterchangeable(baseline, outage) ?? outage)
  return [...groups.values()].map(group => sortByLoad(baseline, group))
}

/** The node with the largest task comes before the busiest, because one task can fill another node. */
function sortByLoad(baseline: Baseline, group: readonly Outage[]): readonly Outage[] {
  const loads = group
    .map(outage => {
      const sizes = listLostTasks(
        baseline,
        outage.nodes.map(({ nodeId }) => nodeId),
      )
        .filter(({ isBound }) => !isBound)
        .map(baseline.memoryBytesOf)
      return { outage, count: sizes.length, bytes: sum(sizes), maxBytes: Math.max(0, ...sizes) }
    })
    .toSorted((one, other) => other.bytes - one.bytes || other.count - one.count)
  const largest = loads.reduce((one, other) => (other.maxBytes > one.maxBytes ? other : one))
  return [...new Set([largest, ...loads])].map(({ outage }) => outage)
}

/** The labels and the size of a worker. `null` if its tasks may give it another result than its peers. */
function describeInterchangeable(baseline: Baseline, { kind, nodes: [first] }: Outage): string | null {
  const node = baseline.cluster.nodeById.get(first?.nodeId ?? '')?.node
  if (kind !== 'node' || node === undefined || node.manager !== null) return null
  const isOrdinary =
    listLostTasks(baseline, [node.id]).every(task => isDispensable(task, baseline)) &&
    rateRooms(baseline, [node.id]).every(room => room === 'ample')
  return isOrdinary
    ? JSON.stringify([node.role, sortFields(node.labels), sortFields(node.engineLabels), node.capacity])
    : null
}

/** The task has no data, its service also runs elsewhere, and nothing speaks against a replacement. */
function isDispensable({ serviceId, nodeId, spec }: StoredTask, baseline: Baseline): boolean {
  const service = baseline.cluster.serviceById.get(serviceId)?.service
  const { Condition, MaxAttempts = 0 } = spec.RestartPolicy ?? {}
  return (
    service !== undefined &&
    findNodeLocalMounts(service).length === 0 &&
    Condition !== 'none' &&
    MaxAttempts === 0 &&
    service.settings.restart.delayMs < MAX_OUTAGE_MS / 2 &&
    !hasUnfinishedUpdate(service) &&
    !baseline.unstableServiceIds.has(serviceId) &&
    (baseline.tasksByService.get(serviceId) ?? []).some(
      other => other.nodeId !== nodeId && other.status.state === 'running',
    )
  )
}

type Room = 'none' | 'contended' | 'ample'

/**
 * Rates the room on the other nodes, for each service whose tasks have to move. With as many open nodes as there are
 * such tasks in all, one node is always untouched, whatever the order.
 */
function rateRooms(baseline: Baseline, nodeIds: readonly string[]): readonly Room[] {
  const { cluster } = baseline
  const moving = listLostTasks(baseline, nodeIds).filter(({ isBound }) => !isBound)
  return [...new Set(moving.flatMap(({ serviceId }) => cluster.serviceById.get(serviceId) ?? []))].map(entry => {
    const count = countOpenNodes(entry, cluster, nodeIds)
    if (count === 0) return 'none'
    return findOpenNodes(entry, cluster).hasClaims && count < moving.length ? 'contended' : 'ample'
  })
}

export function countOpenNodes(entry: ClusterService, cluster: Cluster, lostIds: readonly string[]): number {
  const { openIds } = findOpenNodes(entry, cluster)
  return openIds.size - lostIds.filter(id => openIds.has(id)).length
}

/** The nodes that would take one more task now. `hasClaims`: other tasks can use up what the task needs. */
const findOpenNodes = memoizePair(({ service }: ClusterService, cluster: Cluster) => {
  const needs = readTaskNeeds(service, null, cluster)
  const { findObstacle } = preparePipeline(needs, viewCluster(cluster))
  const { nanoCpus, memoryBytes, maxReplicas, hostPorts, genericResources, clusterMounts } = needs
  return {
    openIds: new Set(cluster.nodes.flatMap(entry => (findObstacle(entry) === null ? entry.node.id : []))),
    hasClaims:
      nanoCpus + memoryBytes + maxReplicas + hostPorts.length + genericResources.length + clusterMounts.length > 0,
  }
})
