import {
  labels,
  list,
  mapOf,
  nullable,
  object,
  objectVersion,
  oneOf,
  options,
  textAbout,
  unrecorded,
  type ValueOf,
} from './field.ts'

/**
 * The answer to `GET /volumes`: the volumes of this engine, and on a manager the cluster volumes. If a driver or the
 * leader does not answer, its volumes are missing and there is a warning.
 * Source: moby/moby api/types/volume
 */
export type ApiVolumes = {
  readonly Volumes?: readonly ApiVolume[] | null
  readonly Warnings?: readonly string[] | null
}

/** By the name of a volume: the network share or the plugin that has its data. `null`: the node itself has it. */
export type VolumeShares = ReadonlyMap<string, string | null>

/** By node ID, for the engines that have listed their volumes. */
export type NodeVolumes = ReadonlyMap<string, VolumeShares>

export interface ApiVolume extends ValueOf<typeof VOLUME_FIELDS> {}

export const TOPOLOGY = object({ Segments: mapOf('topology') })

const clusterVolumeSpec = object({
  Group: textAbout('volume group'),
  AccessMode: nullable(
    object({ Scope: oneOf('single', 'multi'), Sharing: oneOf('none', 'readonly', 'onewriter', 'all') }),
  ),
  Availability: oneOf('active', 'pause', 'drain'),
})

export const VOLUME_FIELDS = object({
  Name: textAbout('volume'),
  Driver: textAbout('driver'),
  Mountpoint: textAbout('path'),
  CreatedAt: textAbout('time'),
  Scope: oneOf('local', 'global'),
  Options: options,
  Labels: labels,
  /** Since API 1.42, only for cluster volumes. */
  ClusterVolume: nullable(
    object({
      ID: textAbout('volume ID'),
      Version: unrecorded(objectVersion),
      Spec: clusterVolumeSpec,
      /** Missing until the plugin has created the volume. */
      Info: nullable(object({ VolumeID: textAbout('storage ID'), AccessibleTopology: list(TOPOLOGY) })),
    }),
  ),
})
