import { SWARM_SPEC } from '../../swarm/api/info.ts'
import { NODE_SPEC } from '../../swarm/api/node.ts'
import { SECRET_FIELDS } from '../../swarm/api/secret.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { SERVICE_SPEC } from '../../swarm/api/service-spec.ts'
import { shapeOf } from './field-shape.ts'
import { bool, list, pointer, type Shape, struct, text, textList, textMap, uint32 } from './json-shape.ts'

const serviceSpec = shapeOf<ApiServiceSpec>(SERVICE_SPEC)

/**
 * The body of a request to create or update a service. Old clients send the task's networks beside the task template.
 */
export const serviceSpecShape: Shape<ApiServiceSpec> = (value, reading, path) => {
  const read = serviceSpec(value, reading, path)
  if (read === undefined) return undefined
  const { Networks, ...spec } = read
  if (Networks === undefined || spec.TaskTemplate?.Networks !== undefined) return spec
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks } }
}

/* Source: moby/moby api/types/swarm/{node,secret,config}.go, api/types/network/network.go */

export const nodeSpecShape = shapeOf(NODE_SPEC)

export const volumeUpdateShape = struct('volume.UpdateOptions', {
  Spec: struct('volume.ClusterVolumeSpec', { Availability: text }),
})

/** Configs have this shape, too, without a driver. */
export const secretSpecShape = shapeOf(SECRET_FIELDS.fields.Spec)

export const networkCreateShape = struct('network.CreateRequest', {
  Name: text,
  Driver: text,
  Scope: text,
  EnableIPv4: pointer(bool),
  EnableIPv6: pointer(bool),
  IPAM: struct('network.IPAM', {
    Driver: text,
    Options: textMap,
    Config: list(
      'network.IPAMConfig',
      struct('network.IPAMConfig', { Subnet: text, IPRange: text, Gateway: text, AuxiliaryAddresses: textMap }),
    ),
  }),
  Internal: bool,
  Attachable: bool,
  Ingress: bool,
  ConfigOnly: bool,
  ConfigFrom: struct('network.ConfigReference', { Network: text }),
  Options: textMap,
  Labels: textMap,
})

/* Source: moby/moby api/types/swarm/swarm.go. Read with `readBody(call, 'InitRequest', initRequestShape)`. */

export const clusterSpecShape = shapeOf(SWARM_SPEC)

export const initRequestShape = struct('swarm.InitRequest', {
  ListenAddr: text,
  AdvertiseAddr: text,
  DataPathAddr: text,
  DataPathPort: uint32,
  ForceNewCluster: bool,
  Spec: clusterSpecShape,
  AutoLockManagers: bool,
  Availability: text,
  DefaultAddrPool: textList,
  SubnetSize: uint32,
})

export const joinRequestShape = struct('swarm.JoinRequest', {
  ListenAddr: text,
  AdvertiseAddr: text,
  DataPathAddr: text,
  RemoteAddrs: textList,
  JoinToken: text,
  Availability: text,
})

export const unlockRequestShape = struct('swarm.UnlockRequest', { UnlockKey: text })
