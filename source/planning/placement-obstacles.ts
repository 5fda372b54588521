import { compareNaturally } from '../basics/text.ts'
import { prepareFilters } from '../simulator/scheduler/filters.ts'
import { getNodeUsage } from '../simulator/scheduler/node-info.ts'
import type { StoredNode, StoredTask } from '../simulator/state/objects.ts'
import { listObjects } from '../simulator/state/store.ts'
import type { Swarm } from '../simulator/state/swarm.ts'
import { formatNamedObstacles, type NamedObstacle } from '../swarm/cluster/placement/pending-tasks.ts'

type NameNode = (nodeId: string) => string

/**
 * Returns a function that gives the plain reason why no node of a copy takes a task, or `null` if the nodes do not show
 * it. The replicas of a service share one search.
 */
export function createCauseFinder(swarm: Swarm, nameNode: NameNode): (task: StoredTask) => string | null {
  const causes = new Map<string, string | null>()
  return task => {
    const key = `${task.serviceId} ${task.nodeId} ${task.status.error}`
    return causes.getOrInsertComputed(key, () => findCause(task, swarm, nameNode))
  }
}

function findCause(task: StoredTask, swarm: Swarm, nameNode: NameNode): string | null {
  const nodes = task.nodeId === '' ? listObjects(swarm.nodes) : [swarm.nodes[task.nodeId] ?? []].flat()
  const { obstacles, hasFreeNode } = findTaskObstacles(task, nodes, swarm, nameNode)
  if (hasFreeNode) return null
  const constraints = formatConstraints(task)
  return constraints !== '' && obstacles.every(isUnavailable)
    ? `no ${obstacles.length === 0 ? '' : 'available '}node meets ${constraints}`
    : formatNamedObstacles(obstacles.toSorted((one, other) => compareNaturally(one.name, other.name)))
}

/** The first obstacle of each node that meets the constraints. Unavailable nodes count only if there are no others. */
export function findTaskObstacles(
  task: StoredTask,
  nodes: readonly StoredNode[],
  swarm: Swarm,
  nameNode: NameNode,
): { readonly obstacles: readonly NamedObstacle[]; readonly hasFreeNode: boolean } {
  const { listObstacles } = prepareFilters(task, swarm)
  const allowed = nodes
    .map(node => ({
      name: nameNode(node.id),
      obstacles: listObstacles({ node, usage: getNodeUsage(swarm.leaderMemory.scheduler, node.id) }),
    }))
    .filter(({ obstacles }) => !obstacles.some(({ kind }) => kind === 'constraint'))
  const named = allowed.flatMap(({ name, obstacles: [obstacle] }) => (obstacle === undefined ? [] : { name, obstacle }))
  const available = named.filter(one => !isUnavailable(one))
  return { obstacles: available.length > 0 ? available : named, hasFreeNode: named.length < allowed.length }
}

const isUnavailable = ({ obstacle: { kind } }: NamedObstacle): boolean => kind === 'availability' || kind === 'state'

export const formatConstraints = ({ spec }: StoredTask): string => (spec.Placement?.Constraints ?? []).join(' and ')
