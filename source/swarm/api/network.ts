import { bySubnet, flag, int, labels, list, mapOf, nullable, object, oneOf, textAbout, type ValueOf } from './field.ts'

/**
 * A network in the answer to `GET /networks`. Only `GET /networks/{id}` sends `Status` (API 1.52). Its keys are
 * subnets.
 * Source: moby/moby api/types/network/network.go (Inspect, Summary), api/types/network/ipam.go (SubnetStatus)
 */
export interface ApiNetwork extends ValueOf<typeof NETWORK_FIELDS> {}

const ipamConfig = object({
  Subnet: textAbout('address'),
  IPRange: textAbout('address'),
  Gateway: textAbout('address'),
})
const ipamStatus = object({ Subnets: bySubnet(object({ IPsInUse: int, DynamicIPsAvailable: int })) })

export const NETWORK_FIELDS = object({
  Id: textAbout('network ID'),
  Name: textAbout('network'),
  Created: textAbout('time'),
  Scope: oneOf('swarm', 'local', 'global'),
  Driver: textAbout('driver'),
  EnableIPv6: flag,
  IPAM: nullable(object({ Driver: textAbout('driver'), Config: list(ipamConfig) })),
  Status: nullable(object({ IPAM: nullable(ipamStatus) })),
  Internal: flag,
  Attachable: flag,
  Ingress: flag,
  ConfigOnly: flag,
  Options: mapOf('network options'),
  Labels: labels,
})
