import { listNames } from '../../../basics/name-lists.ts'
import type { Cluster, ClusterNode, Slot } from '../../../swarm/cluster/cluster.ts'
import { formatPlacementObstacle } from '../../../swarm/cluster/format-obstacle.ts'
import { findPlacementObstacle, findPlacementObstacles } from '../../../swarm/cluster/placement.ts'
import { readTaskNeeds } from '../../../swarm/cluster/scheduler-view.ts'
import type { TaskNeeds } from '../../../swarm/rules/scheduler-filters.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { span } from '../../../text/row.ts'
import { QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { screenOf } from '../../state/screen.ts'
import type { SlotContext } from './slot-context.ts'

/**
 * Why no node can run the task. The scheduler's message only counts nodes for each reason; this names them.
 * Source: moby/swarmkit manager/scheduler/scheduler.go (noSuitableNode)
 */
export function slotPlacementFacts({ service: { service }, slot, cluster }: SlotContext): readonly Fact[] {
  const { downReason, liveTask } = slot
  if (downReason?.kind !== 'pending' || downReason.error === '') return []
  const needs = readTaskNeeds(service, liveTask, cluster)
  const verdicts = findPlacementObstacles(service, liveTask, cluster).map(({ node, obstacle }) => ({
    node,
    ...(obstacle === null
      ? explainNoObstacle(node, needs, cluster)
      : { label: UNSUITABLE, text: formatPlacementObstacle(obstacle) }),
  }))
  return [...Map.groupBy(verdicts, ({ text }) => text).values()].flatMap(members => {
    const [first] = members
    if (first === undefined) return []
    const { node, label, text } = first
    const names = members.map(member => member.node.name)
    return {
      id: `nodes-${text}`,
      label,
      parts: [
        span(listNames(names, MAX_NAMED_NODES), STRONG),
        span(`: ${text}`, label === UNSUITABLE ? WARNING : QUIET),
      ],
      opens: screenOf({ kind: 'node', id: node.node.id }),
    }
  })
}

const MAX_NAMED_NODES = 8
const UNSUITABLE = 'unsuitable'

type NodeVerdict = { readonly label: string; readonly text: string }

function explainNoObstacle({ node }: ClusterNode, needs: TaskNeeds, { snapshot }: Cluster): NodeVerdict {
  if (needs.plugins.length > 0 && node.plugins.length === 0) {
    return { label: 'unknown', text: 'the list of plugins is missing' }
  }
  if (needs.clusterMounts.length > 0 && snapshot.clusterVolumes === null) {
    return { label: 'unknown', text: 'the list of cluster volumes is missing' }
  }
  return { label: 'may fit', text: "passes all of the scheduler's filters now" }
}

/** A global service runs one task on each node that is ready, active and suitable. `null` without an obstacle. */
export function explainObstacle(service: Service, slot: Slot, cluster: Cluster): string | null {
  const node = cluster.nodeById.get(slot.key)
  if (node === undefined) return `${slot.name} is not needed: its node is no longer in the swarm`
  const obstacle = findPlacementObstacle(node, service, slot.tasks[0] ?? null, cluster)
  switch (obstacle?.kind) {
    case 'state':
      return `${node.name} is ${formatPlacementObstacle(obstacle)}, so the state of ${slot.name} is unknown. Swarm starts it again when ${node.name} is back.`
    case 'availability':
      return `${slot.name} is not running while ${node.name} is ${formatPlacementObstacle(obstacle)}`
    case 'constraint':
    case 'platform':
      return `${slot.name} is not needed: ${node.name} ${formatPlacementObstacle(obstacle)}`
    default:
      return null
  }
}
