import { addKey, deleteKey, distinct, listKeys } from '../state/key-set.ts'
import {
  isTerminalTask,
  type NetworkAttachment,
  type StoredNetwork,
  type StoredNode,
  type StoredTask,
} from '../state/objects.ts'
import { tasksOfNode, transact } from '../state/store.ts'
import type { AllocatorMemory, StoreChange, Swarm } from '../state/swarm.ts'
import type { World } from '../state/world.ts'
import {
  allocateEndpoint,
  findIngressNetwork,
  findTaskNetworks,
  isEndpointReady,
  releaseVirtualIps,
} from './endpoints.ts'
import {
  allocateAddress,
  allocateNetwork,
  getAllocatedAddresses,
  rebuildAllocatorMemory,
  releaseAddress,
} from './ipam.ts'

/**
 * Allocates subnets for networks, addresses and ports for services, and addresses for tasks and nodes. Tasks that have
 * all they need become `pending`, so that the scheduler can place them.
 *
 * Source: moby/swarmkit manager/allocator/{allocator,network,portallocator}.go
 * Leaves out: retrying every five minutes; whatever is freed or made is a reason to retry.
 */
export function runAllocator(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  if (swarm.leaderMemory.allocator === null) {
    initialiseAllocator(world, swarm)
    return
  }
  const memory = swarm.leaderMemory.allocator
  const services: string[] = []
  const nodes: string[] = []
  let hasWork = false

  for (const { kind, before, after } of changes) {
    switch (kind) {
      case 'network':
        hasWork = true
        if (after === null && before !== null) releaseNetwork(swarm, memory, before.id, nodes)
        break
      case 'service':
        hasWork = true
        if (after !== null) services.push(after.id)
        else if (before !== null) releaseVirtualIps(swarm, memory, before.virtualIps)
        break
      case 'node':
        if (after === null && before !== null) {
          releaseAttachments(swarm, memory, before.attachments ?? [])
          delete memory.unattachedNodes[before.id]
        } else if (after !== null && (needsCheck(before, after) || memory.unattachedNodes[after.id] === true)) {
          hasWork = true
          nodes.push(after.id)
        }
        break
      case 'task':
        if (trackTask(swarm, memory, before, after, nodes)) hasWork = true
        break
      default:
        break
    }
  }
  if (hasWork) allocateMissing(world, swarm, memory, { services, nodes })
}

/** Rebuilds the memory of the allocator from the store, as a new leader does, and allocates what is missing. */
export function initialiseAllocator(world: World, swarm: Swarm): void {
  const memory = rebuildAllocatorMemory(swarm)
  swarm.leaderMemory.allocator = memory
  const ids = { services: Object.keys(swarm.services), nodes: Object.keys(swarm.nodes) }
  allocateMissing(world, swarm, memory, ids)
}

/**
 * Allocates an address for a task in each of its networks. Returns null if one of them has no free address. `full`: IDs
 * of networks without free addresses. This function adds to them, so that other tasks need not try again.
 */
export function allocateTaskAttachments(
  swarm: Swarm,
  memory: AllocatorMemory,
  task: StoredTask,
  full: Set<string>,
): readonly NetworkAttachment[] | null {
  const attachments: NetworkAttachment[] = []
  for (const network of findTaskNetworks(swarm, swarm.services[task.serviceId], task.spec)) {
    const attachment = full.has(network.id) ? null : allocateAttachment(memory, network)
    if (attachment === null) {
      full.add(network.id)
      releaseAttachments(swarm, memory, attachments)
      return null
    }
    attachments.push(attachment)
  }
  return attachments
}

/**
 * Returns the networks in which a node needs an address for its load balancer, or null if nothing changes. These are
 * the overlay networks of the node's tasks, and always the ingress network.
 *
 * A network without a free address is left out. It is tried again after the next change of the node or of one of its
 * tasks.
 *
 * Source: moby/swarmkit manager/allocator/network.go (getNodeNetworks, allocateNode)
 */
export function allocateNodeAttachments(
  swarm: Swarm,
  memory: AllocatorMemory,
  node: StoredNode,
): readonly NetworkAttachment[] | null {
  const wanted = new Set<string>()
  for (const task of tasksOfNode(swarm, node.id)) {
    if (isTerminalTask(task)) continue
    for (const { networkId } of task.networks ?? []) {
      if (swarm.networks[networkId]?.isPredefined === false) wanted.add(networkId)
    }
  }
  const ingress = findIngressNetwork(swarm)
  if (ingress !== undefined) wanted.add(ingress.id)

  const present = node.attachments ?? []
  const kept = present.filter(({ networkId }) => wanted.has(networkId))
  const added: NetworkAttachment[] = []
  delete memory.unattachedNodes[node.id]
  for (const networkId of wanted) {
    const network = swarm.networks[networkId]
    if (network === undefined || kept.some(other => other.networkId === networkId)) continue
    const attachment = allocateAttachment(memory, network)
    if (attachment === null) memory.unattachedNodes[node.id] = true
    else added.push(attachment)
  }
  if (added.length === 0 && kept.length === present.length) return null
  releaseAttachments(
    swarm,
    memory,
    present.filter(attachment => !kept.includes(attachment)),
  )
  return [...kept, ...added]
}

/** Adds the nodes that were attached to the network to `nodes`, so that they are detached. */
function releaseNetwork(swarm: Swarm, memory: AllocatorMemory, networkId: string, nodes: string[]): void {
  delete memory.allocatedAddresses[networkId]
  for (const { id, attachments = [] } of Object.values(swarm.nodes)) {
    if (attachments.some(attachment => attachment.networkId === networkId)) nodes.push(id)
  }
}

/** A node is checked when it is new or has no attachments yet, and when a user has changed it. */
function needsCheck(
  before: { readonly spec: unknown } | null,
  after: { readonly spec: unknown; readonly attachments?: unknown },
): boolean {
  return before === null || before.spec !== after.spec || after.attachments === undefined
}

/** Returns whether the allocator must run, for this task or for others that are waiting. */
function trackTask(
  swarm: Swarm,
  memory: AllocatorMemory,
  before: StoredTask | null,
  after: StoredTask | null,
  nodes: string[],
): boolean {
  if (after !== null && before === null && after.status.state === 'new') {
    addKey(memory.waitingTasks, after.id)
    return true
  }
  const task = after ?? before
  if (task === null) return false
  if (after === null || isTerminalTask(after)) deleteKey(memory.waitingTasks, task.id)
  const isUnattached = memory.unattachedNodes[task.nodeId] === true
  if (isUnattached) nodes.push(task.nodeId)
  if ((task.networks ?? []).length === 0) return isUnattached
  const hasEnded = before !== null && !isTerminalTask(before) && (after === null || isTerminalTask(after))
  if (hasEnded) releaseAttachments(swarm, memory, task.networks ?? [])
  const isPlaced = after !== null && (before?.nodeId !== after.nodeId || before.networks !== after.networks)
  if ((hasEnded || isPlaced) && task.nodeId !== '') nodes.push(task.nodeId)
  return hasEnded || isPlaced || isUnattached
}

type ChangedIds = { readonly services: string[]; readonly nodes: string[] }

function allocateMissing(world: World, swarm: Swarm, memory: AllocatorMemory, { services, nodes }: ChangedIds): void {
  const waiting = listKeys(memory.waitingTasks)
  transact(world, swarm, transaction => {
    for (const network of Object.values(swarm.networks)) {
      if (network.allocation !== null) continue
      const state = allocateNetwork(swarm, network, memory.lastVxlanId + 1)
      if (state === null) continue
      memory.lastVxlanId++
      transaction.update('network', network.id, { allocation: state })
    }
  })
  const waitingServices = new Set<string>()
  transact(world, swarm, transaction => {
    for (const id of distinct([...services, ...waiting.map(id => swarm.tasks[id]?.serviceId ?? '')])) {
      const service = swarm.services[id]
      if (service === undefined || isEndpointReady(swarm, service)) continue
      const endpoint = allocateEndpoint(swarm, memory, service)
      if (endpoint !== null) transaction.updateService(service.id, endpoint)
      if (!isEndpointReady(swarm, { ...service, ...endpoint })) waitingServices.add(id)
    }
  })
  transact(world, swarm, transaction => {
    for (const id of distinct(nodes)) {
      const node = swarm.nodes[id]
      const attachments = node === undefined ? null : allocateNodeAttachments(swarm, memory, node)
      if (attachments !== null) transaction.updateNode(id, { attachments })
    }
  })
  const full = new Set<string>()
  transact(world, swarm, transaction => {
    for (const id of waiting) {
      const task = swarm.tasks[id]
      if (task?.status.state !== 'new') {
        deleteKey(memory.waitingTasks, id)
        continue
      }
      if (waitingServices.has(task.serviceId)) continue
      const networks = allocateTaskAttachments(swarm, memory, task, full)
      if (networks === null) continue
      deleteKey(memory.waitingTasks, id)
      const status = { ...task.status, at: world.now, state: 'pending', message: 'pending task scheduling' } as const
      transaction.updateTask(id, { status, ...(networks.length > 0 && { networks }) })
    }
  })
}

function releaseAttachments(swarm: Swarm, memory: AllocatorMemory, attachments: readonly NetworkAttachment[]): void {
  for (const { networkId, addresses } of attachments) {
    const network = swarm.networks[networkId]
    if (network === undefined) continue
    for (const address of addresses) releaseAddress(getAllocatedAddresses(memory, networkId), network, address)
  }
}

function allocateAttachment(memory: AllocatorMemory, network: StoredNetwork): NetworkAttachment | null {
  if (network.isPredefined) return { networkId: network.id, addresses: [] }
  if (network.allocation === null) return null
  const address = allocateAddress(getAllocatedAddresses(memory, network.id), network)
  return address === null ? null : { networkId: network.id, addresses: [address] }
}
