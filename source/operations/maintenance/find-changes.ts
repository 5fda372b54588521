import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import { formatShortage, formatShortageCause } from '../../swarm/cluster/slots/shortage.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import { findForeignLock } from './lock.ts'
import {
  isNodeAway,
  isNodeUp,
  type MaintainedNode,
  type Maintenance,
  type MaintenanceStep,
  type SwarmBaseline,
} from './maintenance.ts'

/**
 * Lists changes in the swarm since the maintenance was stored, one sentence each. Contains names from the cluster:
 * untrusted. Files of older versions have no `standing`. Then every node that is down and every service below target is
 * listed.
 */
export function findChangesMeanwhile(maintenance: Maintenance, cluster: Cluster): readonly string[] {
  const { standing } = maintenance
  const oldNodes = new Map(standing?.nodes.map(node => [node.nodeId, node]))
  const maintainedNodes = new Map(maintenance.nodes.map(node => [node.nodeId, node]))
  const open = maintenance.nodes.filter(({ step }) => step !== 'over')
  const expected = new Map([...open, ...oldNodes.values()].map(({ nodeId, name }) => [nodeId, name]))
  const removed = [...expected].filter(([nodeId]) => !cluster.nodeById.has(nodeId))
  return [
    ...removed.map(([, name]) => `${name} is no longer in the swarm`),
    ...cluster.nodes.flatMap(entry => {
      const node = maintainedNodes.get(entry.node.id)
      return [
        ...(node === undefined || node.step === 'over' ? [] : listConflicts(node, entry, maintenance, cluster)),
        ...listNodeChanges(oldNodes.get(entry.node.id), entry, node?.step ?? 'waiting'),
      ]
    }),
    ...listServiceChanges(standing, cluster),
  ]
}

function listConflicts(
  node: MaintainedNode,
  entry: ClusterNode,
  maintenance: Maintenance,
  cluster: Cluster,
): readonly string[] {
  const { availability } = entry.node
  const lock = findForeignLock(entry.node, maintenance)
  const { moving, lost, global } = tasksOnNode(entry, cluster)
  const tasks = moving.length + lost.length + global.length
  const isEmptied = isNodeAway(node) && !node.isUndrained
  return [
    ...(lock === null ? [] : [`${entry.name} is in maintenance by ${lock.by} now`]),
    ...(isEmptied && availability !== 'drain' ? [`${entry.name} was set to ${availability} by someone else`] : []),
    ...(isEmptied && tasks > 0 ? [`${formatCount(tasks, 'task')} came back to ${entry.name}`] : []),
  ]
}

/** Ignores the availability of the current node, because the maintenance itself changes it. */
function listNodeChanges(
  old: SwarmBaseline['nodes'][number] | undefined,
  entry: ClusterNode,
  step: MaintenanceStep,
): readonly string[] {
  const { node, name } = entry
  const isInactive = step === 'waiting' || step === 'over'
  return [
    ...(isNodeUp(entry) || old?.isUp === false ? [] : [`${name} is ${formatNodeProblem(entry)}`]),
    ...(old === undefined || old.role === node.role
      ? []
      : [`${name} was ${node.role === 'manager' ? 'promoted' : 'demoted'}`]),
    ...(old === undefined || old.availability === node.availability || !isInactive
      ? []
      : [`${name} was set to ${node.availability}`]),
  ]
}

const formatNodeProblem = ({ node }: ClusterNode): string => (node.state === 'ready' ? 'unreachable' : node.state)

function listServiceChanges(standing: SwarmBaseline | undefined, cluster: Cluster): readonly string[] {
  const wasBelowTarget = new Set(standing?.services.flatMap(({ serviceId, isShort }) => (isShort ? [serviceId] : [])))
  const removed = standing?.services.filter(({ serviceId }) => !cluster.serviceById.has(serviceId)) ?? []
  const belowTarget = cluster.services.filter(
    ({ service, isBelowTarget }) => isBelowTarget && !wasBelowTarget.has(service.id),
  )
  return [
    ...removed.map(({ name }) => `the service ${name} was removed`),
    ...belowTarget.map(entry =>
      formatShortage(entry.service.name, { ...entry, cause: formatShortageCause(entry, cluster) }),
    ),
  ]
}

/** Creates the baseline that `findChangesMeanwhile` compares with later. */
export const createSwarmBaseline = ({ nodes, services }: Cluster): SwarmBaseline => ({
  nodes: nodes.map(entry => ({
    nodeId: entry.node.id,
    name: entry.name,
    role: entry.node.role,
    availability: entry.node.availability,
    isUp: isNodeUp(entry),
  })),
  services: services.map(({ service, isBelowTarget }) => ({
    serviceId: service.id,
    name: service.name,
    isShort: isBelowTarget,
  })),
})
