import { sum } from '../../../basics/amounts.ts'
import { memoize } from '../../../basics/memoize.ts'
import { countAddressesIn, parseIpv4Address, parseSubnet, subnetContains } from '../../rules/subnets.ts'
import { isTerminal } from '../../rules/task-states.ts'
import { isSwarmOverlay, type Network, type NetworkSubnet } from '../../snapshot/network.ts'
import type { Service } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import { memoizeUntilChanged } from '../build-cluster.ts'
import type { Cluster, JoinedParts, Slot } from '../cluster.ts'
import { STEADY_MS } from '../slots/stability.ts'

/**
 * The addresses of an overlay network that tasks, services and nodes use. `total` is `used` plus `free`, and infinite
 * with an IPv6 subnet. `isEstimated`: calculated from the reading, because the engine does not report the free
 * addresses.
 */
export type AddressUse = {
  readonly name: string
  readonly subnets: readonly string[]
  readonly total: number
  readonly used: number
  readonly free: number
  readonly isEstimated: boolean
  /** In the ingress network, each node has an address, and so has each service and each task with ingress ports. */
  readonly isIngress: boolean
}

/** Measures the overlay networks of the swarm, by network ID. Networks without a subnet are left out. */
export const findAddressUse = (networks: readonly Network[], cluster: JoinedParts): ReadonlyMap<string, AddressUse> =>
  measureNetworks(networks)(cluster)

const measureNetworks = memoize((networks: readonly Network[]) =>
  memoizeUntilChanged(
    cluster =>
      new Map(
        networks
          .filter(network => isSwarmOverlay(network) && network.subnets.length > 0)
          .map(network => [network.id, measureAddressUse(network, cluster)]),
      ),
  ),
)

/** Whether at least 80 % of the addresses are used. */
export const isNearlyFull = ({ used, total }: Pick<AddressUse, 'used' | 'total'>): boolean => used >= total * 0.8

/**
 * The services whose tasks have waited for an address for a while, by the ID of the network. This needs no list of the
 * networks. Of several networks of a service, those count whose tasks show that they are nearly full.
 */
export const findAddressQueues = memoize((cluster: Cluster): ReadonlyMap<string, readonly Service[]> => {
  const isWaiting = ({ liveTask }: Slot): boolean =>
    liveTask?.state === 'new' && cluster.snapshot.takenAt - liveTask.createdAt >= STEADY_MS.tasks
  const queues = new Map<string, Service[]>()
  for (const { service } of cluster.services.filter(({ slots }) => slots.some(isWaiting))) {
    const ids = [...service.networks, ...(usesIngress(service) ? [findIngressId(cluster) ?? ''] : [])]
    const full = ids.length === 1 ? ids : ids.filter(id => looksFull(id, cluster))
    for (const id of full) queues.getOrInsert(id, []).push(service)
  }
  return queues
})

const usesIngress = ({ ports }: Service): boolean => ports.some(({ mode }) => mode === 'ingress')

/** The ingress network is the first one of a task that has it. `null` if no task has it. */
const findIngressId = memoize(({ services }: Cluster): string | null => {
  const entry = services.find(({ service, running }) => running > 0 && usesIngress(service))
  return entry?.slots.find(({ isRunning }) => isRunning)?.runningTasks[0]?.networkIds[0] ?? null
})

function looksFull(id: string, cluster: Cluster): boolean {
  const subnet = findSampleAddresses(cluster).get(id) ?? ''
  const used = countUsed({ id, name: id, isIngress: id === findIngressId(cluster) }, cluster)
  return isNearlyFull({ used, total: countAddresses({ subnet, range: '', gateway: '' }) })
}

/** The address of one task in each network, by its ID. Its prefix shows the size of the subnet. */
const findSampleAddresses = memoize(({ snapshot }: Cluster): ReadonlyMap<string, string | undefined> => {
  const samples = new Map<string, string | undefined>()
  for (const { networkIds, addresses } of snapshot.tasks)
    for (const id of networkIds) if (!samples.has(id)) samples.set(id, addresses[networkIds.indexOf(id)])
  return samples
})

function measureAddressUse(network: Network, cluster: JoinedParts): AddressUse {
  const { name, subnets, isIngress } = network
  const total = sum(subnets.map(countAddresses))
  const reported = sum(subnets.map(({ freeAddresses }) => freeAddresses ?? Number.NaN))
  const isEstimated = Number.isNaN(reported)
  const free = Math.min(Math.max(0, isEstimated ? total - countUsed(network, cluster) : reported), total)
  return {
    name,
    subnets: subnets.map(({ subnet }) => subnet),
    total,
    used: total === Number.POSITIVE_INFINITY ? countUsed(network, cluster) : total - free,
    free,
    isEstimated,
    isIngress,
  }
}

/** Excludes the addresses of the network, the broadcast and the gateway. A range limits the other addresses. */
function countAddresses({ subnet, range, gateway }: Pick<NetworkSubnet, 'subnet' | 'range' | 'gateway'>): number {
  const whole = parseSubnet(subnet)
  if (whole === null) return Number.POSITIVE_INFINITY
  const part = parseSubnet(range) ?? whole
  const last = whole.base + countAddressesIn(whole) - 1
  const reserved = new Set([whole.base, last, parseIpv4Address(gateway) ?? whole.base + 1])
  return Math.max(0, countAddressesIn(part) - [...reserved].filter(address => subnetContains(part, address)).length)
}

/**
 * Counts one address for each task that has not ended, for each service with a virtual IP, and for each node that
 * balances load.
 * Source: moby/moby daemon/libnetwork/cnmallocator/networkallocator.go (AllocateService, AllocateTask), moby/swarmkit
 * manager/allocator/network.go (getNodeNetworks)
 * Leaves out: containers that `docker run` attaches to the network; no list of the Engine API has them.
 */
function countUsed({ id, name, isIngress }: Pick<Network, 'id' | 'name' | 'isIngress'>, cluster: JoinedParts): number {
  const { tasks, nodes, services } = countAddressHolders(cluster)
  if (isIngress) return (tasks.get(id) ?? 0) + cluster.nodes.length + services.publishing
  const attached = (services.attached.get(id) ?? 0) + (services.attached.get(name) ?? 0)
  return (tasks.get(id) ?? 0) + (nodes.get(id) ?? 0) + attached
}

/**
 * The number of tasks, nodes and services with an address, by network. A service can refer to a network by name or by
 * ID.
 */
const countAddressHolders = memoizeUntilChanged(({ tasksByNode, nodeById, services }) => {
  const tasks = new Map<string, number>()
  const nodes = new Map<string, number>()
  for (const [nodeId, onNode] of tasksByNode) {
    for (const [id, count] of countTasksByNetwork(onNode)) {
      increment(tasks, id, count)
      if (nodeById.has(nodeId)) increment(nodes, id)
    }
  }
  const withVirtualIp = services.filter(({ service }) => service.settings.endpointMode === 'vip')
  const attached = new Map<string, number>()
  for (const { service } of withVirtualIp) for (const network of new Set(service.networks)) increment(attached, network)
  const publishing = withVirtualIp.filter(({ service }) => usesIngress(service)).length
  return { tasks, nodes, services: { attached, publishing } }
})

const countTasksByNetwork = memoize((tasks: readonly Task[]): readonly (readonly [id: string, count: number])[] => {
  const counts = new Map<string, number>()
  for (const { state, networkIds } of tasks) if (!isTerminal(state)) for (const id of networkIds) increment(counts, id)
  return [...counts]
})

function increment(counts: Map<string, number>, name: string, by = 1): void {
  counts.set(name, (counts.get(name) ?? 0) + by)
}
