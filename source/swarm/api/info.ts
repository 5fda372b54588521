import {
  duration,
  flag,
  int,
  int64,
  labels,
  list,
  META_FIELDS,
  nullable,
  object,
  oneOf,
  options,
  pointer,
  scrubbedAway,
  struct,
  text,
  textAbout,
  uint32,
  uint64,
  unrecorded,
  type ValueOf,
} from './field.ts'
import type { ApiNode } from './node.ts'
import type { ApiService } from './service.ts'
import { DRIVER } from './service-spec.ts'
import type { ApiTask } from './task.ts'
import type { ApiVolume, NodeVolumes } from './volume.ts'

/** The part of the answer to `GET /info` that concerns the swarm. Source: moby/moby api/types/system/info.go */
export interface ApiInfo extends ValueOf<typeof INFO_FIELDS> {}

/** The cluster object in the answers to `/info` and `/swarm`. Its ID is `""` while the swarm has no quorum. */
export interface ApiCluster extends ValueOf<typeof SWARM_FIELDS> {}

/** The answer to `GET /swarm`: the cluster and its join tokens. Source: moby/moby api/types/swarm/swarm.go */
export type ApiSwarm = ApiCluster & {
  readonly JoinTokens?: { readonly Worker?: string; readonly Manager?: string }
}

/** The answer to `GET /version`. Source: moby/moby api/types/types.go (Version) */
export interface ApiVersion extends ValueOf<typeof VERSION_FIELDS> {}

/** One line of `GET /events`. Source: moby/moby api/types/events/events.go */
export type ApiEvent = {
  /** `status`, `id` and `from` are the old names of these fields. Only events of containers and images have them. */
  readonly status?: string
  readonly id?: string
  readonly from?: string
  readonly Type?: string
  readonly Action?: string
  readonly Actor?: { readonly ID?: string; readonly Attributes?: Readonly<Record<string, string>> }
  readonly scope?: string
  readonly time?: number
  readonly timeNano?: number
}

/** The unchanged answers of one manager to the calls of one reading. */
export type ApiReading = {
  readonly info: ApiInfo
  readonly version: ApiVersion
  readonly nodes: readonly ApiNode[]
  readonly services: readonly ApiService[]
  readonly tasks: readonly ApiTask[]
  /** Missing if no service mounts a cluster volume, and if they could not be read. */
  readonly clusterVolumes?: readonly ApiVolume[]
  /** The user's `shared-paths`. They are no answer of the manager, but every copy of the swarm needs them. */
  readonly sharedPaths?: readonly string[]
  /** From separate requests, also to other engines and at earlier times. */
  readonly nodeVolumes?: NodeVolumes | undefined
  /** The tasks whose containers the user has stopped in this dashboard. Swarm reports their ends like crashes. */
  readonly restartedTaskIds?: readonly string[]
}

const externalCa = struct('swarm.ExternalCA', {
  Protocol: oneOf('cfssl'),
  URL: textAbout('URL'),
  Options: unrecorded(options),
  CACert: unrecorded(text),
})

export const SWARM_SPEC = struct('swarm.Spec', {
  Name: textAbout('swarm'),
  Labels: labels,
  Orchestration: struct('swarm.OrchestrationConfig', { TaskHistoryRetentionLimit: pointer(int64) }),
  Raft: struct('swarm.RaftConfig', {
    ElectionTick: int64,
    HeartbeatTick: int64,
    SnapshotInterval: uint64,
    KeepOldSnapshots: pointer(uint64),
    LogEntriesForSlowFollowers: uint64,
  }),
  Dispatcher: struct('swarm.DispatcherConfig', { HeartbeatPeriod: duration }),
  CAConfig: struct('swarm.CAConfig', {
    NodeCertExpiry: duration,
    ForceRotate: uint64,
    ExternalCAs: list(pointer(externalCa)),
    SigningCACert: unrecorded(text),
    SigningCAKey: unrecorded(text),
  }),
  TaskDefaults: scrubbedAway(struct('swarm.TaskDefaults', { LogDriver: DRIVER })),
  EncryptionConfig: struct('swarm.EncryptionConfig', { AutoLockManagers: flag }),
})

export const SWARM_FIELDS = object({
  ID: textAbout('swarm ID'),
  ...META_FIELDS,
  Spec: SWARM_SPEC,
  // The certificate is public. Engines do not answer with its key.
  TLSInfo: nullable(object({ TrustRoot: textAbout('certificates'), CertIssuerSubject: textAbout('issuer') })),
  RootRotationInProgress: flag,
  DefaultAddrPool: list(textAbout('address')),
  SubnetSize: uint32,
  DataPathPort: uint32,
})

export const INFO_FIELDS = object({
  ID: text,
  Name: textAbout('node'),
  SystemTime: textAbout('time'),
  ServerVersion: textAbout('version'),
  Labels: list(textAbout('label')),
  NCPU: int,
  MemTotal: int,
  MemoryLimit: flag,
  OperatingSystem: textAbout('distribution'),
  OSType: textAbout('operating system'),
  Architecture: textAbout('architecture'),
  Swarm: object({
    NodeID: textAbout('node ID'),
    NodeAddr: textAbout('address'),
    LocalNodeState: oneOf('inactive', 'pending', 'active', 'error', 'locked'),
    ControlAvailable: flag,
    Error: textAbout('message'),
    RemoteManagers: list(object({ NodeID: textAbout('node ID'), Addr: textAbout('address') })),
    Nodes: int,
    Managers: int,
    Cluster: nullable(SWARM_FIELDS),
    Warnings: list(text),
  }),
  Warnings: list(text),
})

export const VERSION_FIELDS = object({
  Version: textAbout('version'),
  ApiVersion: textAbout('version'),
  MinAPIVersion: textAbout('version'),
  Os: textAbout('operating system'),
  Arch: textAbout('architecture'),
})
