import { findIngressNetwork } from '../allocator/endpoints.ts'
import { type Answer, granted, refusedBySwarm } from '../state/answer.ts'
import {
  ENGINE_PLUGINS_BY_KIND,
  isLiveTask,
  isTerminalTask,
  type StoredNetwork,
  usesIngress,
} from '../state/objects.ts'
import { transact } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { takeObjectId, type World } from '../state/world.ts'
import { checkDnsName } from './check-service.ts'

/* Source: moby/swarmkit manager/controlapi/network.go, moby/moby libnetwork/cnmallocator/drivers_*.go */

const PREDEFINED_LABEL = 'com.docker.swarm.predefined'

type NetworkSpec = Pick<
  StoredNetwork,
  'name' | 'labels' | 'driver' | 'driverOptions' | 'isIngress' | 'isInternal' | 'isAttachable' | 'isIpv6' | 'ipam'
>

/** Returns the ID of the new network. The allocator adds its subnet later. */
export function createNetwork(world: World, swarm: Swarm, spec: NetworkSpec): Answer<string> {
  const problem = checkNetworkSpec(spec)
  if (problem !== null) return refusedBySwarm('InvalidArgument', problem)
  if (Object.hasOwn(spec.labels, PREDEFINED_LABEL)) {
    const reason = 'is for internally created predefined networks and cannot be applied by users'
    return refusedBySwarm('PermissionDenied', `label ${PREDEFINED_LABEL} ${reason}`)
  }
  const ingress = findIngressNetwork(swarm)
  if (spec.isIngress && ingress !== undefined) {
    return refusedBySwarm('AlreadyExists', `ingress network (${ingress.id}) is already present`)
  }
  if (Object.values(swarm.networks).some(({ name }) => name.toLowerCase() === spec.name.toLowerCase())) {
    return refusedBySwarm('Unknown', 'name conflicts with an existing object')
  }
  const id = takeObjectId(world)
  transact(world, swarm, transaction =>
    transaction.create('network', { ...spec, id, isPredefined: false, allocation: null }),
  )
  if (spec.isIngress) transact(world, swarm, transaction => transaction.updateCluster({ ingressNetworkId: id }))
  return granted(id)
}

/** Refuses to remove a network that a service or a live task uses. */
export function removeNetwork(world: World, swarm: Swarm, network: StoredNetwork): Answer<null> {
  const problem = network.isIngress ? checkIngressUnused(swarm) : checkNetworkUnused(swarm, network)
  if (network.isPredefined) {
    const text = `network ${network.id} (${network.name}) is a swarm predefined network and cannot be removed`
    return refusedBySwarm('FailedPrecondition', text)
  }
  if (problem !== null) return refusedBySwarm('FailedPrecondition', problem)
  keepRemovedNetwork(swarm, network)
  transact(world, swarm, transaction => {
    transaction.delete('network', network.id)
    if (network.isIngress) transaction.updateCluster({ ingressNetworkId: '' })
  })
  return granted(null)
}

/** The API still shows a removed network on the ended tasks that used it. */
function keepRemovedNetwork(swarm: Swarm, network: StoredNetwork): void {
  const idsInTasks = new Set(
    Object.values(swarm.tasks).flatMap(({ networks = [] }) => networks.map(one => one.networkId)),
  )
  const kept = [...Object.values(swarm.removedNetworks ?? {}), network].filter(({ id }) => idsInTasks.has(id))
  swarm.removedNetworks = Object.fromEntries(kept.map(one => [one.id, one]))
}

function checkIngressUnused(swarm: Swarm): string | null {
  const user = Object.values(swarm.services).find(({ spec }) => usesIngress(spec.EndpointSpec))
  return user === undefined ? null : `ingress network cannot be removed because service ${user.id} depends on it`
}

function checkNetworkUnused(swarm: Swarm, { id }: StoredNetwork): string | null {
  const service = Object.values(swarm.services).find(({ spec }) =>
    (spec.TaskTemplate?.Networks ?? []).some(({ Target }) => Target === id),
  )
  if (service !== undefined) return `network ${id} is in use by service ${service.id}`
  const task = Object.values(swarm.tasks).find(
    one => isLiveTask(one) && !isTerminalTask(one) && (one.spec.Networks ?? []).some(({ Target }) => Target === id),
  )
  return task === undefined ? null : `network ${id} is in use by task ${task.id}`
}

function checkNetworkSpec(spec: NetworkSpec): string | null {
  if (spec.isAttachable && spec.isIngress) return 'ingress network cannot be attachable'
  if (spec.name === '') return 'meta: name must be provided'
  return checkDnsName(spec.name) ?? checkIpamDriver(spec.ipam?.driver ?? '')
}

/** Refuses the names of network drivers. Any other name may be that of a plugin. */
function checkIpamDriver(driver: string): string | null {
  return ENGINE_PLUGINS_BY_KIND.Network.includes(driver) ? `error during lookup of plugin ${driver}` : null
}
