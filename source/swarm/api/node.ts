import type { Integer } from '../../basics/exact-json.ts'
import type { ApiTopology } from './volume.ts'

/**
 * A node in the answer to `GET /nodes`. Every field except the ID can be missing: a node that has just joined has no
 * description, and a proxy can remove fields.
 * Source: moby/moby api/types/swarm/node.go
 */
export type ApiNode = {
  readonly ID: string
  readonly Version?: { readonly Index?: number }
  readonly CreatedAt?: string
  readonly UpdatedAt?: string
  readonly Spec?: ApiNodeSpec
  readonly Description?: {
    readonly Hostname?: string
    readonly Platform?: { readonly Architecture?: string; readonly OS?: string }
    readonly Resources?: ApiResources
    readonly Engine?: {
      readonly EngineVersion?: string
      readonly Labels?: Readonly<Record<string, string>> | null
      readonly Plugins?: readonly { readonly Type?: string; readonly Name?: string }[] | null
    }
    readonly TLSInfo?: {
      readonly TrustRoot?: string
      readonly CertIssuerSubject?: string
      readonly CertIssuerPublicKey?: string
    }
    /** Since API 1.42, one entry for each CSI plugin. */
    readonly CSIInfo?:
      | readonly { readonly PluginName?: string; readonly AccessibleTopology?: ApiTopology | null }[]
      | null
  }
  readonly Status?: { readonly State?: string; readonly Message?: string; readonly Addr?: string }
  readonly ManagerStatus?: { readonly Leader?: boolean; readonly Reachability?: string; readonly Addr?: string } | null
}

/** The part of a node that users can change. `POST /nodes/{id}/update` needs the complete spec. */
export type ApiNodeSpec = {
  readonly Name?: string
  readonly Labels?: Readonly<Record<string, string>> | null
  readonly Role?: string
  readonly Availability?: string
}

/** CPU in billionths of a core, memory in bytes. */
export type ApiResources = {
  readonly NanoCPUs?: Integer
  readonly MemoryBytes?: Integer
  readonly GenericResources?: readonly ApiGenericResource[] | null
}

/** A number of resources of one kind, or a single named resource. */
export type ApiGenericResource = {
  readonly DiscreteResourceSpec?: { readonly Kind?: string; readonly Value?: Integer }
  readonly NamedResourceSpec?: { readonly Kind?: string; readonly Value?: string }
}
