import { memoize } from '../../../basics/memoize.ts'
import type { Task } from '../../snapshot/task.ts'
import type { ClusterNode } from '../cluster.ts'

/**
 * Whether the swarm part of a node's engine has probably stopped working. Managers cannot see this, but `docker info`
 * on the node then shows `Swarm: error`. The node stays Ready, and rejects each task that needs an overlay network
 * until its engine is restarted. A single rejection is normal for a node that has just joined or started.
 * Source: moby/moby daemon/cluster/noderunner.go (State), libnetwork/controller.go (NewNetwork)
 */
export const isAgentProbablyStopped = (entry: ClusterNode): boolean => findAgentRejections(entry).length > 0

/** The rejected tasks of a stopped agent. Empty once the node has started a task that it would have rejected. */
export const findAgentRejections = memoize(({ node, tasks }: ClusterNode): readonly Task[] => {
  const rejected = node.state === 'down' ? [] : tasks.filter(isRejectedByAgent)
  if (rejected.length < 2) return []
  const services = new Set(rejected.map(({ serviceId }) => serviceId))
  const latest = Math.max(...rejected.map(({ createdAt }) => createdAt))
  const hasStartedSince = ({ state, serviceId, networkIds, createdAt }: Task) =>
    (state === 'running' || state === 'complete') &&
    createdAt > latest &&
    (services.has(serviceId) || networkIds.length > 0)
  return tasks.some(hasStartedSince) ? [] : rejected
})

export const isRejectedByAgent = ({ state, error }: Task): boolean =>
  state === 'rejected' && error.includes('cannot create a swarm scoped network when swarm is not active')
