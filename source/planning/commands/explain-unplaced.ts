import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { explainPendingTasks } from '../../swarm/cluster/placement/pending-tasks.ts'
import { evaluatePlacement } from '../../swarm/cluster/placement/placement.ts'
import { isLive } from '../../swarm/rules/task-states.ts'
import type { SwarmCopy } from '../copy-swarm.ts'
import { readCluster } from '../read-copy.ts'

/**
 * Returns a function that explains why no node takes the pending tasks of a service, with the numbers that the
 * scheduler's message lacks. It returns null if the nodes do not show the reason.
 */
export function createUnplacedExplainer(copy: SwarmCopy): (serviceId: string) => string | null {
  let cluster: Cluster | undefined
  return serviceId => {
    cluster ??= readCluster(copy)
    return explainUnplaced(serviceId, cluster)
  }
}

export function explainUnplaced(serviceId: string, cluster: Cluster): string | null {
  const entry = cluster.serviceById.get(serviceId)
  if (entry === undefined) return null
  const pending = entry.slots
    .flatMap(({ tasks }) => tasks)
    .filter(task => task.state === 'pending' && isLive(task.desired))
  if (pending.length === 0) return null
  const { constraints, availableNodes, unavailableNodes } = evaluatePlacement(entry.service, cluster.nodes)
  if (availableNodes.length + unavailableNodes.length === 0) {
    const unmet = constraints.filter(({ met }) => met.length === 0)
    return `no node meets ${(unmet.length > 0 ? unmet : constraints).map(({ text }) => text).join(' and ')}`
  }
  return explainPendingTasks(entry.service, pending, cluster)
}
