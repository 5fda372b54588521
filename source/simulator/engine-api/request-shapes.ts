import type { ApiNodeSpec } from '../../swarm/api/node.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { SERVICE_SPEC } from '../../swarm/api/service-spec.ts'
import { shapeOf } from './field-shape.ts'
import {
  bool,
  bytes,
  duration,
  int64,
  list,
  pointer,
  type Shape,
  struct,
  text,
  textList,
  textMap,
  uint32,
  uint64,
} from './json-shape.ts'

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

const driverShape = struct('swarm.Driver', { Name: text, Options: textMap })

/* Source: moby/moby api/types/swarm/{node,secret,config}.go, api/types/network/network.go */

export const nodeSpecShape: Shape<ApiNodeSpec> = struct('swarm.NodeSpec', {
  Name: text,
  Labels: textMap,
  Role: text,
  Availability: text,
})

export const volumeUpdateShape = struct('volume.UpdateOptions', {
  Spec: struct('volume.ClusterVolumeSpec', { Availability: text }),
})

/** Configs have this shape, too, without a driver. */
export const secretSpecShape = struct('swarm.SecretSpec', {
  Name: text,
  Labels: textMap,
  Data: bytes,
  Driver: driverShape,
  Templating: driverShape,
})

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

export const clusterSpecShape = struct('swarm.Spec', {
  Name: text,
  Labels: textMap,
  Orchestration: struct('swarm.OrchestrationConfig', { TaskHistoryRetentionLimit: pointer(int64) }),
  Raft: struct('swarm.RaftConfig', {
    SnapshotInterval: uint64,
    KeepOldSnapshots: pointer(uint64),
    LogEntriesForSlowFollowers: uint64,
    ElectionTick: int64,
    HeartbeatTick: int64,
  }),
  Dispatcher: struct('swarm.DispatcherConfig', { HeartbeatPeriod: duration }),
  CAConfig: struct('swarm.CAConfig', {
    NodeCertExpiry: duration,
    ExternalCAs: list(
      '*swarm.ExternalCA',
      struct('swarm.ExternalCA', { Protocol: text, URL: text, Options: textMap, CACert: text }),
    ),
    SigningCACert: text,
    SigningCAKey: text,
    ForceRotate: uint64,
  }),
  TaskDefaults: struct('swarm.TaskDefaults', { LogDriver: driverShape }),
  EncryptionConfig: struct('swarm.EncryptionConfig', { AutoLockManagers: bool }),
})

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
