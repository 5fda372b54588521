import { getField } from '../../basics/objects.ts'

/** A volume that the swarm manages through a CSI plugin. */
export type ClusterVolume = {
  readonly id: string
  readonly name: string
  readonly group: string
  readonly driver: string
  readonly availability: 'active' | 'pause' | 'drain'
  /** Whether tasks on one node or on several nodes can use it at the same time. */
  readonly scope: 'single' | 'multi'
  readonly sharing: 'none' | 'readonly' | 'onewriter' | 'all'
  /** The volume's ID in its plugin. `''` until the plugin has created the volume. */
  readonly pluginVolumeId: string
  /** The places from which it can be reached. Empty: from everywhere. */
  readonly topologies: readonly Topology[]
}

/** A place in the terms of a CSI plugin, such as `{ zone: 'a' }`. */
export type Topology = Readonly<Record<string, string>>

/** The place of a node, as one of its CSI plugins reports it. */
export type NodeTopology = { readonly driver: string; readonly topology: Topology }

/** `source`: the name of a volume, or `group:NAME` for any volume of a group. */
export type ClusterMount = { readonly source: string; readonly isReadOnly: boolean }

/** A task that has a volume and has not ended. `service` and `node` are names. */
export type VolumeUser = {
  readonly service: string
  readonly nodeId: string
  readonly node: string
  readonly isReadOnly: boolean
}

/** `in-use`: `rule` is the part of the volume's access mode that forbids another task beside `user`. */
export type VolumeProblem =
  | { readonly kind: 'not-created' | 'unavailable' | 'read-only' | 'out-of-reach' }
  | { readonly kind: 'in-use'; readonly rule: 'one-node' | 'one-task' | 'one-writer'; readonly user: VolumeUser }

export type VolumeNode = { readonly id: string; readonly topologies: readonly NodeTopology[] }

/** Returns the name of the group that a mount asks for, or `null` if it names a volume. */
export const readVolumeGroup = (source: string): string | null =>
  source.startsWith(GROUP_PREFIX) ? source.slice(GROUP_PREFIX.length) : null

const GROUP_PREFIX = 'group:'

export function matchesMountSource({ name, group }: ClusterVolume, source: string): boolean {
  const wantedGroup = readVolumeGroup(source)
  return wantedGroup === null ? name === source : group === wantedGroup
}

/**
 * Finds why a task on the node cannot have the volume.
 * Source: moby/swarmkit manager/scheduler/volumes.go (checkVolume), scheduler.go (setupTasksList)
 */
export function findVolumeProblem(
  volume: ClusterVolume,
  users: readonly VolumeUser[],
  { isReadOnly }: ClusterMount,
  node: VolumeNode,
): VolumeProblem | null {
  if (volume.pluginVolumeId === '') return { kind: 'not-created' }
  if (volume.availability !== 'active') return { kind: 'unavailable' }
  if (volume.sharing === 'readonly' && !isReadOnly) return { kind: 'read-only' }
  if (!isInReach(volume, node)) return { kind: 'out-of-reach' }
  const [first] = users
  if (volume.sharing === 'none' && first !== undefined) return { kind: 'in-use', rule: 'one-task', user: first }
  const writer = volume.sharing === 'onewriter' && !isReadOnly ? users.find(user => !user.isReadOnly) : undefined
  if (writer !== undefined) return { kind: 'in-use', rule: 'one-writer', user: writer }
  const elsewhere = volume.scope === 'single' ? users.find(({ nodeId }) => nodeId !== node.id) : undefined
  return elsewhere === undefined ? null : { kind: 'in-use', rule: 'one-node', user: elsewhere }
}

/**
 * A node that reports no topology for the driver passes, even if it does not have the plugin.
 * Source: moby/swarmkit manager/scheduler/topology.go (IsInTopology)
 */
function isInReach({ driver, topologies }: ClusterVolume, node: VolumeNode): boolean {
  const place = node.topologies.find(other => other.driver === driver)?.topology
  if (place === undefined || topologies.length === 0) return true
  return topologies.some(topology =>
    Object.entries(topology).every(([name, value]) => (getField(place, name) ?? '') === value),
  )
}
