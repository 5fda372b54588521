import type { ApiPort } from '../../swarm/api/service.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { distinct } from '../state/key-set.ts'
import {
  isIngressPort,
  publishedPortKey,
  type StoredNetwork,
  type StoredService,
  type StoredTask,
  usesIngress,
} from '../state/objects.ts'
import type { AllocatorMemory, Swarm } from '../state/swarm.ts'
import { allocateAddress, checkRequestedPools, getAllocatedAddresses, releaseAddress } from './ipam.ts'

type Endpoint = Pick<StoredService, 'ports' | 'virtualIps'>

/**
 * Returns whether a service has numbers for all its ports and a virtual IP in each of its networks. With `dnsrr` it
 * needs no virtual IPs. Its tasks wait until the endpoint is ready.
 */
export function isEndpointReady(swarm: Swarm, service: StoredService): boolean {
  if (hasRemovedNetwork(swarm, service)) return false
  const ports = service.spec.EndpointSpec?.Ports ?? []
  const wanted = findVirtualIpNetworks(swarm, service)
  return (
    ports.length === service.ports.length &&
    ports.every((port, index) =>
      isSameSpec({ ...service.ports[index], PublishedPort: 0 }, { ...port, PublishedPort: 0 }),
    ) &&
    ports.every(
      ({ PublishedPort = 0 }, index) => PublishedPort === 0 || service.ports[index]?.PublishedPort === PublishedPort,
    ) &&
    wanted.length === service.virtualIps.length &&
    wanted.every(id => service.virtualIps.some(({ networkId }) => networkId === id))
  )
}

/**
 * Returns null if a port or an address is not available. Releases the addresses in networks that the service has left.
 */
export function allocateEndpoint(swarm: Swarm, memory: AllocatorMemory, service: StoredService): Endpoint | null {
  if (hasRemovedNetwork(swarm, service)) return null
  const wanted = findVirtualIpNetworks(swarm, service)
  const ports = allocatePorts(swarm, memory, service)
  if (ports === null || wanted.some(id => swarm.networks[id]?.allocation === null)) return null
  const kept = service.virtualIps.filter(({ networkId }) => wanted.includes(networkId))
  const added: { networkId: string; address: string }[] = []
  for (const networkId of wanted) {
    const network = swarm.networks[networkId]
    if (network === undefined || kept.some(vip => vip.networkId === networkId)) continue
    const address = allocateAddress(getAllocatedAddresses(memory, networkId), network)
    if (address === null) {
      releaseVirtualIps(swarm, memory, added)
      return null
    }
    added.push({ networkId, address })
  }
  releaseVirtualIps(
    swarm,
    memory,
    service.virtualIps.filter(vip => !kept.includes(vip)),
  )
  return { ports, virtualIps: [...kept, ...added] }
}

export function releaseVirtualIps(
  swarm: Swarm,
  memory: AllocatorMemory,
  virtualIps: StoredService['virtualIps'],
): void {
  for (const { networkId, address } of virtualIps) {
    const network = swarm.networks[networkId]
    if (network !== undefined) releaseAddress(getAllocatedAddresses(memory, networkId), network, address)
  }
}

/** Includes the ingress network if the service publishes ports through it. */
export function findTaskNetworks(
  swarm: Swarm,
  service: StoredService | undefined,
  template: ApiTaskSpec,
): readonly StoredNetwork[] {
  const ingress = usesIngress(service?.spec.EndpointSpec) ? findIngressNetwork(swarm) : undefined
  const networks = ingress === undefined ? [] : [ingress]
  for (const { Target = '' } of template.Networks ?? []) {
    const network = swarm.networks[Target]
    if (network !== undefined) networks.push(network)
  }
  return networks
}

/** Explains why a network of the task has no subnet, so that the task stays `new`. Returns null if all have one. */
export function explainMissingSubnet(swarm: Swarm, { serviceId, spec }: StoredTask): string | null {
  const networks = findTaskNetworks(swarm, swarm.services[serviceId], spec)
  const network = networks.find(({ allocation, isPredefined }) => allocation === null && !isPredefined)
  if (network === undefined) return null
  return checkRequestedPools(swarm, network) ?? `the swarm has no free subnet for the network ${network.name}`
}

export function findIngressNetwork(swarm: Swarm): StoredNetwork | undefined {
  return Object.values(swarm.networks).find(({ isIngress }) => isIngress)
}

/**
 * A rollback can refer to a removed network. The service gets no address there, so its tasks stay `new` forever. With
 * `dnsrr` the service needs no address, and its tasks start without that network.
 */
function hasRemovedNetwork(swarm: Swarm, { spec }: StoredService): boolean {
  if (spec.EndpointSpec?.Mode === 'dnsrr') return false
  return (spec.TaskTemplate?.Networks ?? []).some(({ Target = '' }) => swarm.networks[Target] === undefined)
}

function findVirtualIpNetworks(swarm: Swarm, service: StoredService): readonly string[] {
  if (service.spec.EndpointSpec?.Mode === 'dnsrr') return []
  const networks = findTaskNetworks(swarm, service, service.spec.TaskTemplate ?? {})
  return distinct(networks.filter(({ isPredefined }) => !isPredefined).map(({ id }) => id))
}

const FIRST_DYNAMIC_PORT = 30_000
const DYNAMIC_PORT_COUNT = 2_768
const MAX_PORT = 65_535

/**
 * Numbers each port: with the requested number, with the number that it had before, or with the next free one. Returns
 * null if a number is not available. A rollback can request a port that another service has published since.
 *
 * Source: moby/swarmkit manager/allocator/portallocator.go
 */
function allocatePorts(swarm: Swarm, memory: AllocatorMemory, service: StoredService): readonly ApiPort[] | null {
  const ports: ApiPort[] = []
  const taken = new Set<string>()
  for (const port of service.spec.EndpointSpec?.Ports ?? []) {
    const number = isIngressPort(port)
      ? choosePortNumber(swarm, memory, service, port, taken)
      : (port.PublishedPort ?? 0)
    if (number === null) return null
    const numbered = number === 0 ? port : { ...port, PublishedPort: number }
    if (isIngressPort(port)) taken.add(publishedPortKey(numbered))
    ports.push(numbered)
  }
  return ports
}

function choosePortNumber(
  swarm: Swarm,
  memory: AllocatorMemory,
  service: StoredService,
  port: ApiPort,
  taken: ReadonlySet<string>,
): number | null {
  const keyOf = (PublishedPort: number) => publishedPortKey({ ...port, PublishedPort })
  const requested = port.PublishedPort ?? 0
  const services = Object.values(swarm.services)
  if (requested !== 0) {
    const publishedByOthers = findPublishedPorts(services.filter(({ id }) => id !== service.id))
    return requested <= MAX_PORT && !publishedByOthers.has(keyOf(requested)) ? requested : null
  }
  const previous = findPreviousNumber(service, port)
  if (previous !== undefined && !taken.has(keyOf(previous))) return previous

  const published = findPublishedPorts(services)
  const { Protocol = 'tcp' } = port
  const last = memory.lastPorts?.[Protocol] ?? FIRST_DYNAMIC_PORT - 1
  for (let step = 1; step <= DYNAMIC_PORT_COUNT; step++) {
    const number = FIRST_DYNAMIC_PORT + ((last - FIRST_DYNAMIC_PORT + step) % DYNAMIC_PORT_COUNT)
    if (taken.has(keyOf(number)) || published.has(keyOf(number))) continue
    memory.lastPorts = { ...memory.lastPorts, [Protocol]: number }
    return number
  }
  return null
}

/** A port keeps its number unless the service publishes more or fewer ports than before. */
function findPreviousNumber({ spec, ports }: StoredService, { TargetPort, Protocol }: ApiPort): number | undefined {
  if (ports.length !== spec.EndpointSpec?.Ports?.length) return undefined
  return ports.find(port => isIngressPort(port) && port.TargetPort === TargetPort && port.Protocol === Protocol)
    ?.PublishedPort
}

function findPublishedPorts(services: readonly StoredService[]): ReadonlySet<string> {
  return new Set(services.flatMap(service => service.ports.filter(isIngressPort).map(publishedPortKey)))
}
