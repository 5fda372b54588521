import { parseTime } from '../../basics/durations.ts'
import type { Labels } from '../api/field.ts'
import type { ApiVolume, ApiVolumes } from '../api/volume.ts'
import type { ClusterVolume } from '../rules/cluster-volumes.ts'
import { asLabels, asList, asObject, asOneOf, asText, dropDuplicates } from './read-field.ts'

/** A volume of one engine. Another engine can have a different volume with the same name. */
export type Volume = {
  readonly name: string
  readonly driver: string
  readonly mountPoint: string
  readonly scope: string
  readonly labels: Labels
  /** Milliseconds since 1970. 0 if the driver does not report it. */
  readonly createdAt: number
  /** Set if the volume belongs to the swarm, and so is the same on all nodes. */
  readonly clusterVolume: ClusterVolume | null
}

/** Reads the answer to `GET /volumes`. Volumes without a name are left out. Never throws. */
export const readVolumeList = (answer: unknown): readonly Volume[] =>
  dropDuplicates(asList(asObject(answer as ApiVolumes).Volumes).map(readVolume), ({ name }) => name)

function readVolume(raw: ApiVolume): Volume {
  const volume = asObject(raw)
  return {
    name: asText(volume.Name),
    driver: asText(volume.Driver),
    mountPoint: asText(volume.Mountpoint),
    scope: asText(volume.Scope),
    labels: asLabels(volume.Labels),
    createdAt: parseTime(asText(volume.CreatedAt)),
    clusterVolume: isClusterVolume(raw) ? readClusterVolume(raw) : null,
  }
}

export const isClusterVolume = (raw: ApiVolume): boolean => asText(asObject(asObject(raw).ClusterVolume).ID) !== ''

/** A missing access mode is read as the one that forbids nothing. */
export function readClusterVolume(raw: ApiVolume): ClusterVolume {
  const { Name, Driver, ClusterVolume: details } = asObject(raw)
  const { ID, Spec, Info } = asObject(details)
  const { Group, AccessMode, Availability } = asObject(Spec)
  return {
    id: asText(ID),
    name: asText(Name),
    group: asText(Group),
    driver: asText(Driver),
    availability: asOneOf(Availability, ['active', 'pause', 'drain']),
    scope: asOneOf(asObject(AccessMode).Scope, ['multi', 'single']),
    sharing: asOneOf(asObject(AccessMode).Sharing, ['all', 'none', 'readonly', 'onewriter']),
    pluginVolumeId: asText(asObject(Info).VolumeID),
    topologies: asList(asObject(Info).AccessibleTopology).map(topology => asLabels(asObject(topology).Segments)),
  }
}
