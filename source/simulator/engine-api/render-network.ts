import type { ApiNetwork } from '../../swarm/api/network.ts'
import { countAddressesIn, parseIpv4Address, parseSubnet, subnetContains } from '../../swarm/rules/subnets.ts'
import { formatBridgeAddress } from '../agent/bridge.ts'
import { listAllocatedAddresses } from '../allocator/ipam.ts'
import { canGossip, listOverlayEndpoints } from '../overlay.ts'
import type { Container } from '../state/container.ts'
import { isVersionBelow } from '../state/engine-version.ts'
import type { Machine } from '../state/machine.ts'
import type { LocalNetwork, Pool, StoredNetwork } from '../state/objects.ts'
import { formatFullTaskName } from '../state/objects.ts'
import { deriveHexId, deriveShortHexId } from '../state/random.ts'
import type { Swarm } from '../state/swarm.ts'
import { formatTime } from '../state/time.ts'
import { machineOfNode, swarmOf, type World } from '../state/world.ts'
import { networksOfContainer } from './engine-networks.ts'

/* Source: moby/moby daemon/network.go, daemon/cluster/convert/network.go (BasicNetworkFromGRPC) */

export type RenderedNetwork = ReturnType<typeof renderLocalNetwork>

/** A swarm network with the leader's data, which does not include containers and peers. */
export function renderSwarmNetwork(world: World, network: StoredNetwork): RenderedNetwork {
  const { allocation, ipam } = network
  return {
    Name: network.name,
    Id: network.id,
    Created: formatTime(world, network.createdAt),
    Scope: 'swarm',
    Driver: allocation === null ? '' : network.driver || 'overlay',
    EnableIPv4: false,
    EnableIPv6: network.isIpv6,
    IPAM: {
      Driver: allocation === null ? '' : (ipam?.driver ?? 'default'),
      Options: ipam?.options ?? null,
      Config: allocation === null ? null : allocation.pools.map(renderPool),
    },
    Internal: network.isInternal,
    Attachable: network.isAttachable,
    Ingress: network.isIngress,
    ConfigFrom: { Network: '' },
    ConfigOnly: false,
    Containers: null,
    Options: allocation?.options ?? null,
    Labels: Object.keys(network.labels).length === 0 ? null : network.labels,
    Peers: undefined,
  }
}

/** A swarm network with the data of an engine that uses it: the engine's containers, and the nodes that it reaches as peers. */
export function renderAttachedNetwork(
  world: World,
  machine: Machine,
  swarm: Swarm,
  network: StoredNetwork,
): RenderedNetwork {
  const peers = Object.values(swarm.nodes).filter(({ id, attachments = [] }) => {
    const peer = attachments.some(({ networkId }) => networkId === network.id)
      ? machineOfNode(world, swarm, id)
      : undefined
    return peer !== undefined && canGossip(machine, peer)
  })
  return {
    ...renderSwarmNetwork(world, network),
    EnableIPv4: true,
    Containers: renderMembers(machine, swarm, network),
    Labels: network.labels,
    Peers: peers.map(({ id, status }) => ({ Name: deriveShortHexId(id), IP: status.address })),
  }
}

/** The tasks that an engine has learned by gossip, for `verbose=true`. Leaves out: virtual IPs and ports. */
export function renderServiceTable(world: World, machine: Machine, swarm: Swarm, network: StoredNetwork): object {
  const known = listOverlayEndpoints(world, swarm, network).filter(endpoint => canGossip(machine, endpoint.machine))
  return Object.fromEntries(
    Array.from(
      Map.groupBy(known, ({ task }) => task.serviceName),
      ([name, endpoints]) => {
        const Tasks = endpoints.map(({ task, address, machine: host }) => ({
          Name: formatFullTaskName(task),
          EndpointIP: address,
          Info: { 'Host IP': host.address },
        }))
        return [name, { Tasks }]
      },
    ),
  )
}

export function renderLocalNetwork(world: World, network: LocalNetwork) {
  const { pools } = network
  return {
    Name: network.name,
    Id: network.id,
    Created: formatTime(world, network.createdAt),
    Scope: 'local',
    Driver: network.driver,
    EnableIPv4: true,
    EnableIPv6: network.isIpv6,
    IPAM: {
      Driver: 'default',
      Options: null as Readonly<Record<string, string>> | null,
      Config: pools.length === 0 ? null : pools.map(renderPool),
    },
    Internal: network.isInternal,
    Attachable: network.isAttachable,
    Ingress: false,
    ConfigFrom: { Network: '' },
    ConfigOnly: false,
    Containers: {} as Readonly<Record<string, Member>> | null,
    Options: network.options as Readonly<Record<string, string>> | null,
    Labels: network.labels as Readonly<Record<string, string>> | null,
    Peers: undefined as readonly { readonly Name: string; readonly IP: string }[] | undefined,
  }
}

/**
 * Counts the used and free addresses of each subnet. Without `swarm`, only the engine's own endpoints count.
 * Leaves out: IPv6 subnets.
 * Source: moby/moby daemon/libnetwork/ipams/defaultipam/address_space.go (allocationStatus)
 */
export function renderNetworkStatus(
  { Id, IPAM, Containers }: RenderedNetwork,
  swarm: Swarm | null,
): ApiNetwork['Status'] {
  const endpoints = swarm?.networks[Id]
    ? listAllocatedAddresses(swarm, swarm.networks[Id])
    : Object.values(Containers ?? {}).flatMap(
        ({ IPv4Address }) => parseIpv4Address(IPv4Address.split('/')[0] ?? '') ?? [],
      )
  const subnets = (IPAM.Config ?? []).flatMap(({ Subnet, IPRange = '', Gateway = '' }) => {
    const subnet = parseSubnet(Subnet)
    if (subnet === null) return []
    const range = parseSubnet(IPRange) ?? subnet
    const broadcast = subnet.base + countAddressesIn(subnet) - 1
    const used = [...new Set([subnet.base, broadcast, parseIpv4Address(Gateway) ?? subnet.base, ...endpoints])]
    const IPsInUse = used.filter(address => subnetContains(subnet, address)).length
    const DynamicIPsAvailable = countAddressesIn(range) - used.filter(address => subnetContains(range, address)).length
    return [[Subnet, { IPsInUse, DynamicIPsAvailable }] as const]
  })
  return { IPAM: subnets.length === 0 ? {} : { Subnets: Object.fromEntries(subnets) } }
}

/** A container's addresses and DNS names, by network name. Source: moby/moby api/types/network/endpoint.go */
export function renderEndpoints(world: World, machine: Machine, container: Container, version: string) {
  const shortId = container.id.slice(0, 12)
  const networks = networksOfContainer(machine, container).toSorted((one, other) => (one.name < other.name ? -1 : 1))
  return Object.fromEntries(
    networks.map(({ id, name }) => {
      const isOnBridge = container.networks.length === 0
      const [address = '', prefix = ''] = addressInNetwork(world, machine, container, id).split('/')
      const isUp = container.state === 'running' && address !== ''
      const settings = {
        IPAMConfig: isOnBridge || address === '' ? null : { IPv4Address: address },
        Links: null,
        Aliases: !isOnBridge && isVersionBelow(version, '1.45') ? [shortId] : null,
        MacAddress: isUp ? macAddressOf(address) : '',
        DriverOpts: null,
        GwPriority: 0,
        NetworkID: id,
        EndpointID: isUp ? deriveHexId(`${container.id} ${id}`) : '',
        Gateway: isUp && isOnBridge ? '172.17.0.1' : '',
        IPAddress: isUp ? address : '',
        IPPrefixLen: isUp ? Number(prefix) : 0,
        IPv6Gateway: '',
        GlobalIPv6Address: '',
        GlobalIPv6PrefixLen: 0,
        DNSNames: isOnBridge ? null : [container.name, shortId],
      }
      return [name, settings] as const
    }),
  )
}

type Member = ReturnType<typeof renderMember>

/** The network's running containers on this machine, and the endpoint of the node's load balancer. */
function renderMembers(machine: Machine, swarm: Swarm, network: StoredNetwork): Readonly<Record<string, Member>> {
  const members: [string, Member][] = []
  for (const { id, name, taskId, state } of Object.values(machine.containers)) {
    const attachment = swarm.tasks[taskId]?.networks?.find(({ networkId }) => networkId === network.id)
    const [address] = attachment?.addresses ?? []
    if (state === 'running' && address !== undefined)
      members.push([id, renderMember(`${id} ${network.id}`, name, address)])
  }
  const node = swarm.nodes[machine.membership?.nodeId ?? '']
  const ownAddress = node?.attachments?.find(({ networkId }) => networkId === network.id)?.addresses[0]
  if (ownAddress !== undefined) {
    const key = network.isIngress ? 'ingress-sbox' : `lb-${network.name}`
    members.push([key, renderMember(`${node?.id} ${network.id}`, `${network.name}-endpoint`, ownAddress)])
  }
  return Object.fromEntries(members)
}

function renderMember(endpointKey: string, name: string, address: string) {
  const [ip = ''] = address.split('/')
  return {
    Name: name,
    EndpointID: deriveHexId(endpointKey),
    MacAddress: macAddressOf(ip),
    IPv4Address: address,
    IPv6Address: '',
  }
}

function renderPool({ subnet, range, gateway }: Pool) {
  return { Subnet: subnet, ...(range !== '' && { IPRange: range }), ...(gateway !== '' && { Gateway: gateway }) }
}

function macAddressOf(address: string): string {
  const octets = address.split('.').map(octet => Number(octet).toString(16).padStart(2, '0'))
  return ['02', '42', ...octets].join(':')
}

/** The address with its prefix length, `10.0.1.4/24`; `''` if the container has no address in the network. */
function addressInNetwork(
  world: World,
  machine: Machine,
  { taskId, bridgeHost }: Container,
  networkId: string,
): string {
  if (bridgeHost !== null) return `${formatBridgeAddress({ bridgeHost })}/16`
  const attachments = swarmOf(world, machine)?.tasks[taskId]?.networks ?? []
  return attachments.find(attachment => attachment.networkId === networkId)?.addresses[0] ?? ''
}
