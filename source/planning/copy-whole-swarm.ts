import { isId } from '../basics/objects.ts'
import { allocateNodeAttachments, allocateTaskAttachments } from '../simulator/allocator/allocator.ts'
import { allocateEndpoint } from '../simulator/allocator/endpoints.ts'
import { allocateNetwork, rebuildAllocatorMemory } from '../simulator/allocator/ipam.ts'
import { newDefaultNetworks, newJoinToken } from '../simulator/state/new-swarm.ts'
import { isTerminalTask, type StoredNetwork } from '../simulator/state/objects.ts'
import type { RandomState } from '../simulator/state/random.ts'
import { newTrustRootExpiringAt } from '../simulator/state/root-certificate.ts'
import type { StoredCluster, Swarm } from '../simulator/state/swarm.ts'
import { machineOfNode, type World } from '../simulator/state/world.ts'
import type { ApiCluster } from '../swarm/api/info.ts'
import type { ApiService } from '../swarm/api/service.ts'
import { asCount, asLabels, asList, asObject, asText, asUint64, readIds } from '../swarm/snapshot/read-field.ts'
import { readRootCertificates } from '../swarm/snapshot/swarm-settings.ts'
import type { NameMachine } from './copy-nodes.ts'
import { copyLocalNetworks, copyNetworks, copySecrets } from './copy-resources.ts'
import { type CopiedWorld, copyWorld } from './copy-swarm.ts'
import type { InitialSwarm, ReadingClock } from './initial-swarm.ts'

/** Copies a swarm with all that a docker CLI can ask for: its settings, networks, addresses, secrets and configs. */
export function copyWholeSwarm(initial: InitialSwarm, seed: number, nameMachine: NameMachine): CopiedWorld {
  const existingIds = {
    networks: initial.networks && readIds(initial.networks),
    secrets: initial.secrets && readIds(initial.secrets),
    configs: initial.configs && readIds(initial.configs),
  }
  const copied = copyWorld(initial.reading, {}, seed, nameMachine, existingIds)
  copyObjects(copied.world, copied.swarm, initial, copied.clock)
  allocateAddresses(copied.swarm, initial.reading.services)
  return copied
}

function copyObjects(world: World, swarm: Swarm, initial: InitialSwarm, clock: ReadingClock): void {
  const { networks: apiNetworks, secrets, configs, reading } = initial
  const cluster: ApiCluster = initial.cluster ?? asObject(reading.info.Swarm).Cluster ?? {}
  const networks = copyNetworks(apiNetworks ?? [], clock)
  const ingress = Object.values(networks).find(({ isIngress }) => isIngress)
  // Users can remove the ingress network. The swarm then refuses published ports.
  const ingressNetworkId = apiNetworks === null ? swarm.cluster.ingressNetworkId : (ingress?.id ?? '')
  const unlisted = Object.values(swarm.networks).filter(({ id }) => !Object.hasOwn(networks, id))
  for (const network of Object.values(newDefaultNetworks(world.random, ingressNetworkId, 0))) {
    if (network.isIngress && apiNetworks !== null) continue
    const id = findPredefinedId(network, unlisted) ?? network.id
    networks[id] = { ...network, id }
  }
  swarm.networks = { ...swarm.networks, ...networks }
  const machine = machineOfNode(world, swarm, asText(asObject(reading.info.Swarm).NodeID))
  if (machine !== undefined) machine.networks = copyLocalNetworks(apiNetworks ?? [], clock)
  swarm.secrets = { ...swarm.secrets, ...copySecrets(secrets ?? [], clock) }
  swarm.configs = { ...swarm.configs, ...copySecrets(configs ?? [], clock) }
  swarm.cluster = { ...copyCluster(swarm.cluster, cluster, world.random, clock), ingressNetworkId }
}

/**
 * No list has the IDs of the networks `host` and `bridge`, but services refer to them. Their tasks name the driver. A
 * network of a service without tasks is presumed to be `host`.
 */
function findPredefinedId(
  { isPredefined, driver }: StoredNetwork,
  unlisted: readonly StoredNetwork[],
): string | undefined {
  const find = (wanted: string) => unlisted.find(network => network.driver === wanted)?.id
  return isPredefined ? (find(driver) ?? (driver === 'host' ? find('') : undefined)) : undefined
}

/**
 * Copies the recorded settings over those of a new swarm. The simulation has a root certificate of its own, which
 * expires at the same time as the real one. The join tokens are new.
 */
function copyCluster(
  newCluster: StoredCluster,
  apiCluster: ApiCluster,
  random: RandomState,
  clock: ReadingClock,
): StoredCluster {
  const { ID, Version, CreatedAt, UpdatedAt, TLSInfo, DefaultAddrPool, SubnetSize, DataPathPort } = asObject(apiCluster)
  const expiryTimes = readRootCertificates(asText(asObject(TLSInfo).TrustRoot)).flatMap(root => root?.validUntil ?? [])
  const trustRoot =
    expiryTimes.length === 0
      ? newCluster.trustRoot
      : newTrustRootExpiringAt(newCluster.joinTokens.worker, Math.max(...expiryTimes))
  return {
    ...newCluster,
    id: isId(ID) ? ID : newCluster.id,
    version: asCount(asObject(Version).Index, newCluster.version),
    createdAt: clock.at(CreatedAt),
    updatedAt: clock.at(UpdatedAt),
    spec: readClusterSpec(newCluster.spec, apiCluster),
    trustRoot,
    joinTokens: { worker: newJoinToken(random, trustRoot), manager: newJoinToken(random, trustRoot) },
    defaultAddressPool: asList(DefaultAddrPool).map(asText).filter(Boolean),
    subnetSize: asCount(SubnetSize) || newCluster.subnetSize,
    dataPathPort: asCount(DataPathPort) || newCluster.dataPathPort,
  }
}

/** Leaves autolock off, because the recording does not contain the unlock key. */
function readClusterSpec(defaults: StoredCluster['spec'], apiCluster: ApiCluster): StoredCluster['spec'] {
  const { Name, Labels, Orchestration, Raft, Dispatcher, CAConfig } = asObject(apiCluster.Spec)
  const period = asCount(asObject(Dispatcher).HeartbeatPeriod)
  const validity = asUint64(asObject(CAConfig).NodeCertExpiry)
  return {
    ...defaults,
    Name: asText(Name) || 'default',
    Labels: asLabels(Labels),
    Orchestration: { ...defaults.Orchestration, ...readCounts(Orchestration) },
    Raft: { ...defaults.Raft, ...readCounts(Raft) },
    ...(period > 0 && { Dispatcher: { HeartbeatPeriod: period } }),
    ...(validity > 0 && { CAConfig: { NodeCertExpiry: validity } }),
  }
}

function readCounts(apiSettings: object | undefined): Readonly<Record<string, number>> {
  const counts = Object.entries(asObject(apiSettings)).filter(
    ([, value]) => Number.isSafeInteger(value) && Number(value) >= 0,
  )
  return Object.fromEntries(counts) as Readonly<Record<string, number>>
}

/**
 * Allocates subnets and addresses before the simulation starts, because a running swarm has them already. Recorded
 * addresses of services are kept.
 */
function allocateAddresses(swarm: Swarm, apiServices: readonly ApiService[]): void {
  const virtualIpsByService = new Map(
    apiServices.map(service => [asObject(service).ID, readVirtualIps(swarm, service)]),
  )
  for (const service of Object.values(swarm.services)) {
    swarm.services[service.id] = { ...service, virtualIps: virtualIpsByService.get(service.id) ?? [] }
  }
  const memory = rebuildAllocatorMemory(swarm)
  for (const network of Object.values(swarm.networks)) {
    if (network.allocation !== null) continue
    // A recording can have listed the network in the moment before its allocation.
    const isInUse = Object.hasOwn(memory.allocatedAddresses, network.id)
    const state = allocateNetwork(
      swarm,
      isInUse ? { ...network, hasAllocationFailed: false } : network,
      memory.lastVxlanId + 1,
    )
    if (state === null) continue
    memory.lastVxlanId++
    swarm.networks[network.id] = { ...network, allocation: state }
  }
  for (const service of Object.values(swarm.services)) {
    swarm.services[service.id] = { ...service, ...allocateEndpoint(swarm, memory, service) }
  }
  const fullNetworkIds = new Set<string>()
  for (const task of Object.values(swarm.tasks)) {
    if (isTerminalTask(task) || task.status.state === 'new') continue
    const networks = allocateTaskAttachments(swarm, memory, task, fullNetworkIds) ?? []
    if (networks.length > 0) swarm.tasks[task.id] = { ...task, networks }
  }
  for (const node of Object.values(swarm.nodes)) {
    swarm.nodes[node.id] = { ...node, attachments: allocateNodeAttachments(swarm, memory, node) ?? [] }
  }
}

function readVirtualIps(swarm: Swarm, apiService: ApiService): Swarm['services'][string]['virtualIps'] {
  return asList(asObject(asObject(apiService).Endpoint).VirtualIPs).flatMap(entry => {
    const { NetworkID, Addr } = asObject(entry)
    const [networkId, address] = [asText(NetworkID), asText(Addr)]
    const isKnown = swarm.networks[networkId]?.isPredefined === false && address !== ''
    return isKnown ? [{ networkId, address }] : []
  })
}
