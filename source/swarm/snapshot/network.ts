import { parseTime } from '../../basics/durations.ts'
import { memoize } from '../../basics/memoize.ts'
import { getField } from '../../basics/objects.ts'
import type { Labels } from '../api/field.ts'
import type { ApiNetwork } from '../api/network.ts'
import { readTransport, type Transport } from '../rules/overlay.ts'
import { asLabels, asList, asNumber, asObject, asText, dropDuplicates } from './read-field.ts'

/** A network of the swarm, or a local network of the engine that answered. */
export type Network = Transport & {
  readonly id: string
  readonly name: string
  readonly driver: string
  /** `swarm` for a network between nodes, `local` for a network of one engine. */
  readonly scope: string
  readonly subnets: readonly NetworkSubnet[]
  readonly isInternal: boolean
  readonly isAttachable: boolean
  /** True for the network that routes published ports. */
  readonly isIngress: boolean
  readonly labels: Labels
  /** Milliseconds since 1970. */
  readonly createdAt: number
}

export type NetworkSubnet = {
  /** `10.0.1.0/24`. */
  readonly subnet: string
  /** The part of the subnet from which Docker assigns addresses. `''` for the whole subnet. */
  readonly range: string
  readonly gateway: string
  /** The number of free addresses. Null if the engine does not report it (before API 1.52). */
  readonly freeAddresses: number | null
}

/** Reads the answer to `GET /networks` and keeps its order. Networks without an ID are left out. Never throws. */
export const readNetworkList = (answer: unknown): readonly Network[] =>
  typeof answer === 'object' && answer !== null ? readOnce(answer) : NONE

export const isSwarmOverlay = ({ driver, scope }: Network): boolean => driver === 'overlay' && scope === 'swarm'

const NONE: readonly Network[] = []

const readOnce = memoize((answer: object) =>
  dropDuplicates(asList(answer as readonly ApiNetwork[]).map(readNetwork), ({ id }) => id),
)

function readNetwork(raw: ApiNetwork): Network {
  const network = asObject(raw)
  return {
    id: asText(network.Id),
    name: asText(network.Name),
    driver: asText(network.Driver),
    scope: asText(network.Scope),
    subnets: readSubnets(network),
    isInternal: network.Internal === true,
    isAttachable: network.Attachable === true,
    ...readTransport(asLabels(network.Options)),
    isIngress: network.Ingress === true,
    labels: asLabels(network.Labels),
    createdAt: parseTime(asText(network.Created)),
  }
}

function readSubnets({ IPAM, Status }: Partial<ApiNetwork>): readonly NetworkSubnet[] {
  const reported = asObject(asObject(asObject(Status).IPAM).Subnets)
  return asList(asObject(IPAM).Config).flatMap(element => {
    const config = asObject(element)
    const subnet = asText(config.Subnet)
    if (subnet === '') return []
    const free = asNumber(asObject(getField(reported, subnet)).DynamicIPsAvailable, -1)
    return [
      { subnet, range: asText(config.IPRange), gateway: asText(config.Gateway), freeAddresses: free < 0 ? null : free },
    ]
  })
}
