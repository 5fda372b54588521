import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { formatHostPorts, listSolePorts } from '../../swarm/cluster/placement/node-bindings.ts'
import { findAllowedNodes } from '../../swarm/cluster/placement/placement.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { formatNodeName } from '../../swarm/snapshot/task.ts'
import { findDataOfService } from '../data/service-data.ts'
import type { Operation } from '../operation.ts'

/** The node that serves the host ports of a service with one task. Names are untrusted text. */
export type PortPlace = {
  readonly service: string
  readonly ports: readonly number[]
  readonly node: string
  readonly hasMoved: boolean
}

/** Finds the host ports whose only task was replaced during an operation, unless they can only be where they were. */
export function findPortPlaces(operation: Operation, before: Cluster, after: Cluster): readonly PortPlace[] {
  return after.services.flatMap(entry => {
    const { id, name } = entry.service
    const ports = listPortNumbers(entry, after)
    const earlier = before.serviceById.get(id)
    if (ports.length === 0 || earlier === undefined || ('serviceId' in operation && operation.serviceId !== id))
      return []
    const [task, oldTask] = [findServingTask(entry), findServingTask(earlier)]
    if (task === undefined || task.id === oldTask?.id) return []
    const oldNodeId = oldTask?.nodeId ?? findDataOfService(earlier, before)?.lastNodes[0]?.nodeId
    const hasMoved = earlier.running <= 1 && oldNodeId !== undefined && oldNodeId !== task.nodeId
    const isTied = findAllowedNodes(entry.service, after.nodes).length === 1
    return isTied && !hasMoved ? [] : { service: name, ports, node: formatNodeName(task.nodeId, after), hasMoved }
  })
}

/** The IDs of the services whose host ports only this node serves. */
export const listPortServiceIds = (nodeId: string, cluster: Cluster): readonly string[] =>
  cluster.services
    .filter(entry => listSolePorts(entry, cluster).length > 0 && findServingTask(entry)?.nodeId === nodeId)
    .map(({ service }) => service.id)

/** The new place of the host ports of a service. `null` if the old node serves them, or if no node does. */
export function findMovedPorts(serviceId: string, oldNodeId: string, cluster: Cluster): PortPlace | null {
  const entry = cluster.serviceById.get(serviceId)
  const task = entry && findServingTask(entry)
  if (entry === undefined || task === undefined || task.nodeId === oldNodeId) return null
  const ports = listPortNumbers(entry, cluster)
  const node = formatNodeName(task.nodeId, cluster)
  return ports.length === 0 ? null : { service: entry.service.name, ports, node, hasMoved: true }
}

const listPortNumbers = (entry: ClusterService, cluster: Cluster): readonly number[] => [
  ...new Set(listSolePorts(entry, cluster).map(port => Number.parseInt(port, 10))),
]

const findServingTask = ({ slots }: ClusterService): Task | undefined => slots.flatMap(slot => slot.runningTasks)[0]

/** `port 443 of proxy is now on w1`. */
export const formatPortPlace = ({ service, ports, node, hasMoved }: PortPlace): string =>
  `${formatHostPorts(ports.map(String))} of ${service} ${ports.length === 1 ? 'is' : 'are'} ${hasMoved ? 'now ' : ''}on ${node}`
