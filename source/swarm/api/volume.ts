/**
 * The answer to `GET /volumes`: the volumes of this engine, and on a manager the cluster volumes. If a driver or the
 * leader does not answer, its volumes are missing and there is a warning.
 * Source: moby/moby api/types/volume
 */
export type ApiVolumes = {
  readonly Volumes?: readonly ApiVolume[] | null
  readonly Warnings?: readonly string[] | null
}

export type ApiVolume = {
  readonly Name?: string
  readonly Driver?: string
  readonly Mountpoint?: string
  readonly CreatedAt?: string
  readonly Scope?: string
  readonly Labels?: Readonly<Record<string, string>> | null
  /** Since API 1.42, only for cluster volumes. */
  readonly ClusterVolume?: {
    readonly ID?: string
    readonly Version?: { readonly Index?: number }
    readonly Spec?: ApiClusterVolumeSpec
    /** Missing until the plugin has created the volume. */
    readonly Info?: { readonly VolumeID?: string; readonly AccessibleTopology?: readonly ApiTopology[] | null } | null
  } | null
}

export type ApiClusterVolumeSpec = {
  readonly Group?: string
  readonly AccessMode?: { readonly Scope?: string; readonly Sharing?: string } | null
  readonly Availability?: string
}

export type ApiTopology = { readonly Segments?: Readonly<Record<string, string>> | null }
