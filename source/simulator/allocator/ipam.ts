import {
  countAddressesIn,
  formatIpv4Address,
  formatSubnet,
  parseIpv4Address,
  parseSubnet,
  type Subnet,
  subnetContains,
  subnetsOverlap,
} from '../../swarm/rules/subnets.ts'
import { addKey, newKeySet } from '../state/key-set.ts'
import { isPoolTaken, isTerminalTask, type NetworkAllocation, type Pool, type StoredNetwork } from '../state/objects.ts'
import type { AllocatedAddresses, AllocatorMemory, Swarm } from '../state/swarm.ts'

/**
 * Returns a free address with its prefix, such as `10.0.1.4/24`, or null if all are taken. Addresses are allocated in
 * sequence and continue at the start of the range after its end. A released address is therefore not reused at once.
 *
 * Source: moby/moby libnetwork/ipams/defaultipam (serial allocation), libnetwork/bitmap
 */
export function allocateAddress(allocated: AllocatedAddresses, network: StoredNetwork): string | null {
  const range = findAddressRange(network)
  if (range === null) return null
  const { first, last, base, bits, gateway } = range
  const count = last - first + 1
  const start = Math.max(allocated.last + 1, first)
  for (let step = 0; step < count; step++) {
    const offset = first + ((start - first + step) % count)
    if (offset === gateway || allocated.used[offset] === true) continue
    allocated.used[offset] = true
    allocated.last = offset
    return `${formatIpv4Address(base + offset)}/${bits}`
  }
  return null
}

export function releaseAddress(allocated: AllocatedAddresses, network: StoredNetwork, address: string): void {
  const offset = findAddressOffset(network, address)
  if (offset !== null) delete allocated.used[offset]
}

export function getAllocatedAddresses(memory: AllocatorMemory, networkId: string): AllocatedAddresses {
  const allocated = memory.allocatedAddresses[networkId] ?? { last: 0, used: {} }
  memory.allocatedAddresses[networkId] = allocated
  return allocated
}

/** The addresses of services, tasks and nodes in a network, as numbers. */
export function listAllocatedAddresses(swarm: Swarm, network: StoredNetwork): readonly number[] {
  const { allocatedAddresses } = swarm.leaderMemory.allocator ?? rebuildAllocatorMemory(swarm)
  const base = findAddressRange(network)?.base ?? 0
  return Object.keys(allocatedAddresses[network.id]?.used ?? {}).map(offset => base + Number(offset))
}

function markAddressUsed(allocated: AllocatedAddresses, network: StoredNetwork, address: string): void {
  const offset = findAddressOffset(network, address)
  if (offset !== null) allocated.used[offset] = true
}

function findAddressOffset(network: StoredNetwork, text: string): number | null {
  const range = findAddressRange(network)
  const address = parseIpv4Address(text.split('/')[0] ?? '')
  return range === null || address === null ? null : address - range.base
}

/** Excludes the network address and the broadcast address. */
function findAddressRange({ allocation }: StoredNetwork) {
  for (const pool of allocation?.pools ?? []) {
    const subnet = parseSubnet(pool.subnet)
    if (subnet === null) continue
    const range = parseSubnet(pool.range)
    const size = countAddressesIn(subnet)
    const from = range !== null && subnetContains(subnet, range.base) ? range.base - subnet.base : 0
    const to = range !== null && subnetContains(subnet, range.base) ? from + countAddressesIn(range) : size
    const gateway = parseIpv4Address(pool.gateway)
    return {
      ...subnet,
      first: Math.max(1, from),
      last: Math.min(size - 2, to - 1),
      gateway: gateway === null ? -1 : gateway - subnet.base,
    }
  }
  return null
}

const FIRST_VXLAN_ID = 4096
/** The option of an overlay network that holds its VXLAN ID. */
const VXLAN_OPTION = 'com.docker.network.driver.overlay.vxlanid_list'

/** Reads from the store which addresses and VXLAN IDs are in use, and which tasks are waiting. */
export function rebuildAllocatorMemory(swarm: Swarm): AllocatorMemory {
  const memory: AllocatorMemory = {
    allocatedAddresses: {},
    lastVxlanId: FIRST_VXLAN_ID - 1,
    waitingTasks: newKeySet(),
    unattachedNodes: {},
  }
  const markUsed = (networkId: string, addresses: readonly string[]) => {
    const network = swarm.networks[networkId]
    if (network === undefined) return
    for (const address of addresses) markAddressUsed(getAllocatedAddresses(memory, networkId), network, address)
  }
  for (const { allocation } of Object.values(swarm.networks)) {
    memory.lastVxlanId = Math.max(memory.lastVxlanId, Number(allocation?.options[VXLAN_OPTION] ?? 0) || 0)
  }
  for (const { virtualIps } of Object.values(swarm.services)) {
    for (const { networkId, address } of virtualIps) markUsed(networkId, [address])
  }
  for (const { attachments = [] } of Object.values(swarm.nodes)) {
    for (const { networkId, addresses } of attachments) markUsed(networkId, addresses)
  }
  for (const task of Object.values(swarm.tasks)) {
    if (task.status.state === 'new') addKey(memory.waitingTasks, task.id)
    if (isTerminalTask(task)) continue
    for (const { networkId, addresses } of task.networks ?? []) markUsed(networkId, addresses)
  }
  return memory
}

export const DEFAULT_ADDRESS_POOLS: readonly string[] = ['10.0.0.0/8']

/**
 * Allocates the subnet, the gateway and the VXLAN ID of a new network. A network without a requested subnet gets the
 * lowest free one from the address pools of the swarm. Returns null if no subnet is free, or if the requested
 * one can't be used.
 *
 * Source: moby/moby libnetwork/cnmallocator/networkallocator.go (Allocate, allocateDriverState, allocatePools)
 */
export function allocateNetwork(swarm: Swarm, network: StoredNetwork, vxlanId: number): NetworkAllocation | null {
  if (checkRequestedPools(swarm, network) !== null) return null
  const wanted = network.ipam?.pools ?? []
  const pools: Pool[] = []
  for (const { subnet, range, gateway } of wanted.length > 0 ? wanted : [{ subnet: '', range: '', gateway: '' }]) {
    const chosen = subnet === '' ? findFreeSubnet(swarm) : subnet
    if (chosen === null) return null
    pools.push({ subnet: chosen, range, gateway: gateway === '' ? firstAddressOf(chosen) : gateway })
  }
  return { options: { ...network.driverOptions, [VXLAN_OPTION]: String(vxlanId) }, pools }
}

/** Explains why a network can't get its requested subnets. Swarm accepts such a network, and only logs the failure. */
export function checkRequestedPools(swarm: Swarm, network: StoredNetwork): string | null {
  const { name, ipam } = network
  if (network.hasAllocationFailed) return `the network ${name} has no subnet, probably because it overlaps another one`
  if (!usesSwarmPools(network)) return null
  for (const pool of ipam?.pools ?? []) {
    for (const other of Object.values(swarm.networks).filter(usesSwarmPools)) {
      const taken = other.allocation?.pools.find(existing => isPoolTaken(pool, existing))
      if (taken !== undefined) return `the subnet ${pool.subnet} of ${name} overlaps ${taken.subnet} of ${other.name}`
    }
    if (parseSubnet(pool.subnet)?.base === parseIpv4Address(pool.gateway)) {
      return `the gateway ${pool.gateway} of ${name} is the address of the network itself`
    }
  }
  return null
}

/** Drivers such as bridge and macvlan allocate their addresses on each node. */
const usesSwarmPools = ({ driver, ipam, isPredefined }: StoredNetwork): boolean =>
  !isPredefined && (driver || 'overlay') === 'overlay' && (ipam?.driver ?? 'default') === 'default'

function findFreeSubnet(swarm: Swarm): string | null {
  const { defaultAddressPool, subnetSize } = swarm.cluster
  const taken = Object.values(swarm.networks)
    .flatMap(({ allocation }) => allocation?.pools ?? [])
    .map(({ subnet }) => parseSubnet(subnet))
    .filter(subnet => subnet !== null)
  for (const text of defaultAddressPool.length > 0 ? defaultAddressPool : DEFAULT_ADDRESS_POOLS) {
    const pool = parseSubnet(text)
    if (pool === null) continue
    const found = findFreeSubnetInPool(pool, Math.max(subnetSize, pool.bits), taken)
    if (found !== null) return formatSubnet(found)
  }
  return null
}

/** Skips each subnet that overlaps, so that a large pool takes no longer than a small one. */
function findFreeSubnetInPool(pool: Subnet, bits: number, taken: readonly Subnet[]): Subnet | null {
  const step = countAddressesIn({ bits })
  for (let base = pool.base; base < pool.base + countAddressesIn(pool);) {
    const candidate = { base, bits }
    const overlapping = taken.find(other => subnetsOverlap(candidate, other))
    if (overlapping === undefined) return candidate
    base = Math.max(base + step, overlapping.base + countAddressesIn(overlapping))
  }
  return null
}

function firstAddressOf(subnet: string): string {
  const parsed = parseSubnet(subnet)
  if (parsed !== null) return formatIpv4Address(parsed.base + 1)
  const [prefix = ''] = subnet.split('/')
  return parseIpv4Address(prefix) === null && prefix.endsWith('::') ? `${prefix}1` : ''
}
