import QuickLRU from 'quick-lru'
import { memoize } from '../../basics/memoize.ts'
import { isSameList } from '../../basics/objects.ts'
import type { ClusterService, JoinedParts } from '../cluster/cluster.ts'
import { canTakeTasks } from '../cluster/placement/placement.ts'
import { listHostPorts, readTaskNeeds, viewNodes } from '../cluster/placement/scheduler-view.ts'
import { keepFixedNeeds, preparePipeline } from '../rules/scheduler-filters.ts'
import type { Node } from '../snapshot/node.ts'
import type { Service } from '../snapshot/service.ts'
import { type CheckResult, type Explanations, groupIntoFinding } from './finding.ts'
import { formatSubjects, serviceSubject } from './subject.ts'

type Weakness = 'placement' | 'host-port' | 'max-replicas' | 'all-on-one-node' | 'single-replica'

/**
 * Finds replicated services that the loss of one node can stop, or leave with a pending replica. Each service is
 * reported once, for its most severe reason. Swarms with one node are not checked.
 */
export function checkRedundancy(cluster: JoinedParts): readonly CheckResult[] {
  if (cluster.nodes.length < 2) return []
  const countPossibleNodes = createNodeCounter(cluster)
  const byWeakness = Map.groupBy(
    cluster.services.flatMap(service => {
      const weakness = findWeakness(service, countPossibleNodes)
      return weakness === null ? [] : [{ service, weakness }]
    }),
    ({ weakness }) => weakness,
  )
  const subjectsWith = (weakness: Weakness) =>
    (byWeakness.get(weakness) ?? []).map(({ service }) =>
      serviceSubject(service, weakness === 'all-on-one-node' ? { detail: nameRunningNodes(service, cluster) } : {}),
    )
  const severity = 'advice' as const
  return [
    ...(['placement', 'host-port', 'max-replicas'] as const).flatMap(because =>
      groupIntoFinding(subjectsWith(because), {
        id: `no-spare-node ${because}`,
        kind: 'no-spare-node',
        severity,
        because,
      }),
    ),
    ...groupIntoFinding(subjectsWith('all-on-one-node'), { kind: 'all-on-one-node', severity }),
    ...groupIntoFinding(subjectsWith('single-replica'), { kind: 'single-replica', severity }),
  ]
}

function findWeakness(entry: ClusterService, countPossibleNodes: (service: Service) => number): Weakness | null {
  const { service } = entry
  // `checkSlots` reports services that do not run at all.
  if (service.mode.kind !== 'replicated' || entry.kind !== 'server' || entry.running === 0) return null
  if (service.mode.replicas === 0) return null
  const { replicas } = service.mode
  const possibleNodes = countPossibleNodes(service)
  // No node can run the service now, so `checkSlots` reports a pending task.
  if (possibleNodes === 0) return null
  if (possibleNodes === 1) return 'placement'
  if (listHostPorts(service).length > 0 && possibleNodes - 1 < replicas) return 'host-port'
  const { maxReplicasPerNode } = service
  if (maxReplicasPerNode > 0 && (possibleNodes - 1) * maxReplicasPerNode < replicas) return 'max-replicas'
  if (replicas === 1) return 'single-replica'
  return runningNodeIdsOf(entry).size === 1 && entry.running > 1 ? 'all-on-one-node' : null
}

const runningNodeIdsOf = memoize(
  ({ slots }: ClusterService): ReadonlySet<string> =>
    new Set(slots.flatMap(({ runningTasks }) => runningTasks.map(({ nodeId }) => nodeId))),
)

const nameRunningNodes = (service: ClusterService, { nodeById }: JoinedParts): string =>
  [...runningNodeIdsOf(service)].map(id => nodeById.get(id)?.name ?? id).join()

/**
 * Counts the nodes that meet the fixed needs of a service. The counts are cached by these needs until a node changes. If
 * every service has its own constraints, this would otherwise take longer than all other checks together.
 */
function createNodeCounter(cluster: JoinedParts): (service: Service) => number {
  const entries = cluster.nodes.filter(({ node }) => canTakeTasks(node))
  const openNodes = entries.map(({ node }) => node)
  if (!isSameList(cache.openNodes, openNodes)) cache = { openNodes, counts: new QuickLRU({ maxSize: MAX_CACHED }) }
  const { counts } = cache
  // A node whose state is unknown after an election counts, too.
  const view = { ...viewNodes(cluster), stateOf: () => 'ready' as const }
  return service => {
    const needs = readTaskNeeds(service, null, cluster)
    const { constraints, platforms, plugins } = needs
    if (constraints.length + platforms.length + plugins.length === 0) return openNodes.length
    const key = JSON.stringify([constraints, platforms, plugins])
    return counts.getOrInsertComputed(key, () => {
      const { findObstacle } = preparePipeline(keepFixedNeeds(needs), view)
      return entries.filter(entry => findObstacle(entry) === null).length
    })
  }
}

const MAX_CACHED = 2_000
let cache: { readonly openNodes: readonly Node[]; readonly counts: Map<string, number> } = {
  openNodes: [],
  counts: new QuickLRU({ maxSize: MAX_CACHED }),
}

export const REDUNDANCY_EXPLANATIONS = {
  'no-spare-node': ({ because, subjects }) => {
    const { one, many, why } = NO_SPARE_NODE[because]
    return { text: formatSubjects(subjects, 'service', one, many), why }
  },
  'all-on-one-node': ({ subjects }) => ({
    text: formatSubjects(
      subjects,
      'service',
      `has all its replicas on ${subjects[0].detail}`,
      'have all their replicas on one node',
    ),
    why: 'If that node fails, the service is down until new tasks have started',
  }),
  'single-replica': ({ subjects }) => ({
    text: formatSubjects(subjects, 'service', 'has one replica', 'have one replica each'),
    why: 'If its node fails, is drained or updated, the service is down until a new task has started elsewhere',
  }),
} satisfies Partial<Explanations>

const NO_SPARE_NODE = {
  placement: {
    one: 'can run on only one node',
    many: 'can run on only one node',
    why: 'Constraints exclude all other nodes, or no other node is left. If this node fails, the service is down',
  },
  'host-port': {
    one: 'needs a node for each replica',
    many: 'need a node for each replica',
    why: 'Only one task per node can use a host port, and there is no spare node. After a node failure, or in a start-first update, one replica stays pending',
  },
  'max-replicas': {
    one: 'is at its limit of replicas per node',
    many: 'are at their limit of replicas per node',
    why: "If a node fails, some replicas can't be scheduled because of this limit",
  },
} as const
