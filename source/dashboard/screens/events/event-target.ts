import { type Operation, updatesSwarm } from '../../../operations/operation.ts'
import type { ObjectKind, Ref } from '../../../swarm/api/references.ts'
import type { Cluster, SwarmEvent } from '../../../swarm/cluster/cluster.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { formatTaskName } from '../../../swarm/snapshot/task.ts'
import { serviceOfTaskName } from '../../state/journal-text.ts'
import { type ScreenRef, screenOf } from '../../state/screen.ts'
import type { EarlierEvent, EventRow } from './earlier-events.ts'

/**
 * The screen of the object that an event is about, found by its name. `null` if the object no longer exists or has no
 * screen.
 */
export function findEventScreen(entry: EventRow, cluster: Cluster): ScreenRef | null {
  if (entry.kind === 'earlier') {
    if (isAboutRemovedObject(entry, cluster)) return null
    if ('node' in entry) return screenOf({ kind: 'node', id: entry.node.id })
    if ('service' in entry) return screenOf({ kind: 'service', id: entry.service.id })
    return (entry.repeated?.tasks.size ?? 1) > 1
      ? screenOf({ kind: 'service', id: entry.task.serviceId })
      : findSlotScreen(formatTaskName(entry.task, cluster), cluster)
  }
  if (entry.kind === 'happening') {
    const [task = '', secondTask] = entry.repeated?.tasks ?? []
    if (secondTask !== undefined && 'lostWith' in entry.happening) return findNodeScreen(entry.happening.node, cluster)
    return secondTask !== undefined
      ? findServiceScreen(serviceOfTaskName(task), cluster)
      : findSwarmEventScreen(entry.happening, cluster)
  }
  return entry.kind === 'operation' ? findOperationScreen(entry.operation, cluster) : null
}

function isAboutRemovedObject(event: EarlierEvent, { nodeById, serviceById }: Cluster): boolean {
  if ('node' in event) return !nodeById.has(event.node.id)
  return !serviceById.has('service' in event ? event.service.id : event.task.serviceId)
}

/** The screen of the object that an operation changes. `null` if the object no longer exists. */
export function findOperationScreen(operation: Operation, cluster: Cluster): ScreenRef | null {
  if ('nodeId' in operation)
    return cluster.nodeById.has(operation.nodeId) ? screenOf({ kind: 'node', id: operation.nodeId }) : null
  if ('serviceId' in operation) {
    const { serviceId } = operation
    return cluster.serviceById.has(serviceId) ? screenOf({ kind: 'service', id: serviceId }) : null
  }
  if (updatesSwarm(operation)) return { kind: 'swarm' }
  if (operation.kind === 'create-service') return findServiceScreen(operation.name, cluster)
  if (!('stack' in operation)) return null
  const { stack } = operation
  return cluster.services.some(({ service }) => stackOf(service) === stack)
    ? screenOf({ kind: 'stack', id: stack })
    : null
}

function findSwarmEventScreen(event: SwarmEvent, cluster: Cluster): ScreenRef | null {
  if ('task' in event) return findSlotScreen(event.task, cluster)
  if ('service' in event) return findServiceScreen(event.service, cluster)
  return findNodeScreen(event.kind === 'leader-changed' ? (event.to ?? event.from ?? '') : event.node, cluster)
}

function findSlotScreen(task: string, cluster: Cluster): ScreenRef | null {
  const serviceName = serviceOfTaskName(task)
  const service = cluster.services.find(entry => entry.service.name === serviceName)
  const slot = service?.slots.find(({ name }) => name === task)
  if (service === undefined || slot === undefined) return findServiceScreen(serviceName, cluster)
  return screenOf({ kind: 'slot', serviceId: service.service.id, slot: slot.key })
}

function findServiceScreen(name: string, { services }: Cluster): ScreenRef | null {
  const found = services.find(({ service }) => service.name === name)
  return found === undefined ? null : screenOf({ kind: 'service', id: found.service.id })
}

function findNodeScreen(name: string, { nodes }: Cluster): ScreenRef | null {
  const found = nodes.find(node => node.name === name)
  return found === undefined ? null : screenOf({ kind: 'node', id: found.node.id })
}

/** The object that an event is about, found by its name. `null` if it no longer exists. */
export function findEventObject(entry: EventRow, cluster: Cluster): Ref<ObjectKind> | null {
  if (entry.kind === 'earlier') {
    if (isAboutRemovedObject(entry, cluster)) return null
    if ('node' in entry) return { kind: 'node', id: entry.node.id }
    return 'service' in entry ? { kind: 'service', id: entry.service.id } : { kind: 'task', id: entry.task.id }
  }
  if (entry.kind === 'operation') {
    const { operation } = entry
    if ('nodeId' in operation) return { kind: 'node', id: operation.nodeId }
    if ('serviceId' in operation) return { kind: 'service', id: operation.serviceId }
    return updatesSwarm(operation) ? { kind: 'swarm', id: '' } : null
  }
  return entry.kind === 'happening' ? findSwarmEventObject(entry.happening, cluster) : null
}

function findSwarmEventObject(event: SwarmEvent, cluster: Cluster): Ref<ObjectKind> | null {
  if (event.kind === 'leader-changed') return findNode(event.to ?? '')
  if ('task' in event) {
    const slot = cluster.services.flatMap(({ slots }) => slots).find(({ name }) => name === event.task)
    return createRef('task', slot?.tasks[0]?.id ?? null)
  }
  if ('node' in event) return findNode(event.node)
  const found = cluster.services.find(({ service }) => service.name === event.service)
  return createRef('service', found?.service.id ?? null)

  function findNode(name: string): Ref<ObjectKind> | null {
    return createRef('node', cluster.nodes.find(node => node.name === name)?.node.id ?? null)
  }
}

const createRef = (kind: ObjectKind, id: string | null): Ref<ObjectKind> | null => (id === null ? null : { kind, id })
