import { memoize } from '../../../basics/memoize.ts'
import type { ObjectKind, Ref } from '../../../swarm/api/references.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { type Network, readNetworkList } from '../../../swarm/snapshot/network.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { readVolumeList } from '../../../swarm/snapshot/volume.ts'
import { findResource } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'
import { usersOfVolume } from './volume-users.ts'

/** The names of the services whose tasks are attached to the network, in the order of the reading. */
export function usersOfNetwork({ id, name, isIngress }: Network, cluster: Cluster): readonly string[] {
  if (isIngress) return servicesWithIngressPorts(cluster)
  const users = usersByNetwork(cluster)
  return distinct([...(users.get(id) ?? []), ...(users.get(name) ?? [])])
}

export const usersOfSecret = (id: string, cluster: Cluster): readonly string[] => usersBySecret(cluster).get(id) ?? NONE

export const usersOfConfig = (id: string, cluster: Cluster): readonly string[] => usersByConfig(cluster).get(id) ?? NONE

const NONE: readonly string[] = []

const servicesWithIngressPorts = memoize((cluster: Cluster) =>
  cluster.services
    .filter(({ service }) => service.ports.some(({ mode }) => mode === 'ingress'))
    .map(({ service }) => service.name),
)

const usersByNetwork = memoizeUsers(({ networks }) => networks)
const usersBySecret = memoizeUsers(({ secrets }) => secrets.map(({ id }) => id))
const usersByConfig = memoizeUsers(({ configs }) => configs.map(({ id }) => id))
type Users = ReadonlyMap<string, readonly string[]>

function memoizeUsers(usesOf: (service: Service) => readonly string[]): (cluster: Cluster) => Users {
  return memoize((cluster: Cluster) => groupUsers(cluster, usesOf))
}

function groupUsers(cluster: Cluster, usesOf: (service: Service) => readonly string[]): Users {
  const users = new Map<string, string[]>()
  for (const { service } of cluster.services) {
    for (const usedId of distinct(usesOf(service))) {
      users.getOrInsert(usedId, []).push(service.name)
    }
  }
  return users
}

const distinct = (texts: readonly string[]): readonly string[] => [...new Set(texts)]

/** The services that use the object. `null` if services cannot use it, and if that is unknown. */
export function usersOfObject(state: State, ref: Ref<ObjectKind>): readonly string[] | null {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return null
  switch (ref.kind) {
    case 'secret':
      return usersOfSecret(ref.id, cluster)
    case 'config':
      return usersOfConfig(ref.id, cluster)
    case 'volume': {
      const [volume] = readVolumeList({ Volumes: [findResource(state, ref)?.value] })
      return volume === undefined ? null : usersOfVolume(volume, cluster)
    }
    case 'network': {
      const [network] = readNetworkList([findResource(state, ref)?.value])
      return network === undefined ? null : usersOfNetwork(network, cluster)
    }
    default:
      return null
  }
}
