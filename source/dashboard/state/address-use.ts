import { type AddressUse, findAddressUse } from '../../swarm/cluster/placement/address-use.ts'
import { type Network, readNetworkList } from '../../swarm/snapshot/network.ts'
import { findResource } from './resource.ts'
import type { State } from './state.ts'

/** The address use of the swarm's overlay networks, by network ID. Empty until the networks have been read. */
export function addressUseOf(state: State): ReadonlyMap<string, AddressUse> {
  return state.swarm.reading === null ? NONE : findAddressUse(knownNetworksOf(state), state.swarm.reading.cluster)
}

export const knownNetworksOf = (state: State): readonly Network[] =>
  readNetworkList(findResource(state, { kind: 'networks' })?.value)

const NONE: ReadonlyMap<string, AddressUse> = new Map()
