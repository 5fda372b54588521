import { SWARM_SPEC } from '../../swarm/api/info.ts'
import { NODE_SPEC } from '../../swarm/api/node.ts'
import { SECRET_FIELDS } from '../../swarm/api/secret.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { SERVICE_SPEC } from '../../swarm/api/service-spec.ts'
import { shapeOf } from './field-shape.ts'
import {
  goBool,
  goPointer,
  goSlice,
  goString,
  goStringMap,
  goStrings,
  goStruct,
  goUint32,
  type Shape,
} from './json-shape.ts'

const serviceSpec = shapeOf<ApiServiceSpec>(SERVICE_SPEC)

/**
 * The body of a request to create or update a service. Old clients send the task's networks beside the task template.
 */
export const serviceSpecShape: Shape<ApiServiceSpec> = (value, context, path) => {
  const read = serviceSpec(value, context, path)
  if (read === undefined) return undefined
  const { Networks, ...spec } = read
  if (Networks === undefined || spec.TaskTemplate?.Networks !== undefined) return spec
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks } }
}

/* Source: moby/moby api/types/swarm/{node,secret,config}.go, api/types/network/network.go */

export const nodeSpecShape = shapeOf(NODE_SPEC)

export const volumeUpdateShape = goStruct('volume.UpdateOptions', {
  Spec: goStruct('volume.ClusterVolumeSpec', { Availability: goString }),
})

/** Configs have this shape, too, without a driver. */
export const secretSpecShape = shapeOf(SECRET_FIELDS.fields.Spec)

export const networkCreateShape = goStruct('network.CreateRequest', {
  Name: goString,
  Driver: goString,
  Scope: goString,
  EnableIPv4: goPointer(goBool),
  EnableIPv6: goPointer(goBool),
  IPAM: goStruct('network.IPAM', {
    Driver: goString,
    Options: goStringMap,
    Config: goSlice(
      'network.IPAMConfig',
      goStruct('network.IPAMConfig', {
        Subnet: goString,
        IPRange: goString,
        Gateway: goString,
        AuxiliaryAddresses: goStringMap,
      }),
    ),
  }),
  Internal: goBool,
  Attachable: goBool,
  Ingress: goBool,
  ConfigOnly: goBool,
  ConfigFrom: goStruct('network.ConfigReference', { Network: goString }),
  Options: goStringMap,
  Labels: goStringMap,
})

/* Source: moby/moby api/types/swarm/swarm.go. Read with `readBody(call, 'InitRequest', initRequestShape)`. */

export const clusterSpecShape = shapeOf(SWARM_SPEC)

export const initRequestShape = goStruct('swarm.InitRequest', {
  ListenAddr: goString,
  AdvertiseAddr: goString,
  DataPathAddr: goString,
  DataPathPort: goUint32,
  ForceNewCluster: goBool,
  Spec: clusterSpecShape,
  AutoLockManagers: goBool,
  Availability: goString,
  DefaultAddrPool: goStrings,
  SubnetSize: goUint32,
})

export const joinRequestShape = goStruct('swarm.JoinRequest', {
  ListenAddr: goString,
  AdvertiseAddr: goString,
  DataPathAddr: goString,
  RemoteAddrs: goStrings,
  JoinToken: goString,
  Availability: goString,
})

export const unlockRequestShape = goStruct('swarm.UnlockRequest', { UnlockKey: goString })
