import type { Integer } from '../../basics/exact-json.ts'
import type { ApiNode } from './node.ts'
import type { ApiService } from './service.ts'
import type { ApiTask } from './task.ts'
import type { ApiVolume } from './volume.ts'

/** The part of the answer to `GET /info` that concerns the swarm. Source: moby/moby api/types/system/info.go */
export type ApiInfo = {
  readonly ID?: string
  readonly Name?: string
  readonly SystemTime?: string
  readonly ServerVersion?: string
  readonly Labels?: readonly string[] | null
  readonly NCPU?: number
  readonly MemTotal?: number
  readonly MemoryLimit?: boolean
  readonly OperatingSystem?: string
  readonly OSType?: string
  readonly Architecture?: string
  readonly Swarm?: {
    readonly NodeID?: string
    readonly NodeAddr?: string
    readonly LocalNodeState?: string
    readonly ControlAvailable?: boolean
    readonly Error?: string
    readonly RemoteManagers?: readonly { readonly NodeID?: string; readonly Addr?: string }[] | null
    readonly Nodes?: number
    readonly Managers?: number
    readonly Cluster?: ApiCluster | null
    readonly Warnings?: readonly string[] | null
  }
  readonly Warnings?: readonly string[] | null
}

/** The cluster object in the answers to `/info` and `/swarm`. Its ID is `""` while the swarm has no quorum. */
export type ApiCluster = {
  readonly ID?: string
  readonly Version?: { readonly Index?: number }
  readonly CreatedAt?: string
  readonly UpdatedAt?: string
  readonly Spec?: {
    readonly Name?: string
    readonly Labels?: Readonly<Record<string, string>> | null
    readonly Orchestration?: { readonly TaskHistoryRetentionLimit?: Integer }
    readonly Raft?: {
      readonly ElectionTick?: Integer
      readonly HeartbeatTick?: Integer
      readonly SnapshotInterval?: Integer
      readonly KeepOldSnapshots?: Integer
      readonly LogEntriesForSlowFollowers?: Integer
    }
    readonly Dispatcher?: { readonly HeartbeatPeriod?: Integer }
    readonly CAConfig?: {
      readonly NodeCertExpiry?: Integer
      readonly ForceRotate?: Integer
      readonly ExternalCAs?: readonly { readonly Protocol?: string; readonly URL?: string }[] | null
    }
    readonly TaskDefaults?: object
    readonly EncryptionConfig?: { readonly AutoLockManagers?: boolean }
  }
  readonly TLSInfo?: { readonly TrustRoot?: string } | null
  readonly RootRotationInProgress?: boolean
  readonly DefaultAddrPool?: readonly string[] | null
  readonly SubnetSize?: number
  readonly DataPathPort?: number
}

/** The answer to `GET /swarm`: the cluster and its join tokens. Source: moby/moby api/types/swarm/swarm.go */
export type ApiSwarm = ApiCluster & {
  readonly JoinTokens?: { readonly Worker?: string; readonly Manager?: string }
}

/** The answer to `GET /version`. Source: moby/moby api/types/types.go (Version) */
export type ApiVersion = {
  readonly Version?: string
  readonly ApiVersion?: string
  readonly MinAPIVersion?: string
  readonly Os?: string
  readonly Arch?: string
}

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
}
