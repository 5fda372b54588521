import { sum } from '../../../basics/amounts.ts'
import { formatNames } from '../../../basics/name-lists.ts'
import { countsCompletedJobs, isLive, isTerminal } from '../../rules/task-states.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterNode, ClusterService } from '../cluster.ts'

/**
 * At each change of an active node, Swarm adds up the reservations of its tasks, and rejects those that don't fit. The sum
 * also has tasks that use nothing, so it can exceed a node on which everything has room.
 * Source: moby/swarmkit manager/orchestrator/constraintenforcer/constraint_enforcer.go
 */
export type Overbooking = {
  /** The global services with a pending task, and the jobs with completed tasks. */
  readonly causes: readonly ClusterService[]
  /** The services that may lose a task. Swarm goes by task IDs, which are random. */
  readonly endangered: readonly ClusterService[]
}

/** `null` unless unused reservations make the sum exceed the node. `at`: a time by the swarm's clock. */
export function findOverbooking(
  entry: ClusterNode,
  cluster: Cluster,
  at = Number.POSITIVE_INFINITY,
): Overbooking | null {
  const tasks = entry.tasks.filter(
    ({ createdAt, reservation }) => createdAt <= at && reservation.nanoCpus + reservation.memoryBytes > 0,
  )
  const unused = tasks.filter(task => isCountedUnused(task, cluster, at))
  const used = tasks.filter(
    task => !unused.includes(task) && (isTerminal(task.state) ? task.stateAt >= at : isLive(task.desired)),
  )
  const isExceeded = (['nanoCpus', 'memoryBytes'] as const).some(
    key => sum([...used, ...unused].map(({ reservation }) => reservation[key])) > entry.node.capacity[key],
  )
  if (!isExceeded || unused.length === 0) return null
  const listServices = (some: readonly Task[]): readonly ClusterService[] => [
    ...new Set(some.flatMap(({ serviceId }) => cluster.serviceById.get(serviceId) ?? [])),
  ]
  return { causes: listServices(unused), endangered: listServices(used) }
}

function isCountedUnused({ serviceId, state, desired, stateAt }: Task, cluster: Cluster, at: number): boolean {
  if (!isLive(desired)) return false
  const isGlobal = cluster.serviceById.get(serviceId)?.service.mode.kind === 'global'
  if (isGlobal) return state === 'pending' || (!isTerminal(state) && stateAt >= at)
  const leader = cluster.nodes.find(({ node }) => node.manager?.isLeader)
  return state === 'complete' && desired === 'complete' && countsCompletedJobs(leader?.node.engineVersion ?? '')
}

/** `the pending task of agent`, `the completed tasks of backup`. */
export function formatOverbookingCauses({ causes }: Overbooking): string {
  const groups = Map.groupBy(causes, ({ kind }) => (kind === 'job' ? 'completed tasks of the job' : 'pending task of'))
  return [...groups]
    .map(([tasks, services]) => `the ${tasks} ${formatNames(services.map(({ service }) => service.name))}`)
    .join(' and ')
}
