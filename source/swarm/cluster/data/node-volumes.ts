/*
 * A spec has only the name of a volume that was created by hand, which may be a network share. Such a volume must exist on
 * each node: where it is missing, the engine creates an empty local one. So the answer of one engine leaves a doubt.
 * Source: moby/moby volume/service/store.go (create)
 */

import type { ApiVolume, ApiVolumes, NodeVolumes, VolumeShares } from '../../api/volume.ts'
import { isNetworkShare, type Mount } from '../../snapshot/mount.ts'
import { asLabels, asList, asObject, asText } from '../../snapshot/read-field.ts'
import type { Service } from '../../snapshot/service.ts'
import { isClusterVolume } from '../../snapshot/volume.ts'
import type { Cluster, ClusterService, ComparableCluster } from '../cluster.ts'
import { findAllowedNodes } from '../placement/placement.ts'
import { locateDevice } from './volume-options.ts'

/** The IDs of the nodes that tasks leave, and of those that they may get. Empty if they are unknown. */
export type NodeMove = { readonly from: readonly string[]; readonly to: readonly string[] }

type ClusterWithVolumes = Pick<ComparableCluster, 'snapshot' | 'nodeById'>

/**
 * - `plain`: one of the nodes has a local volume, or a new node has none.
 * - `shared`: all of them have the same share.
 * - `unchecked`: an engine of the swarm has a share with this name, but the new node may lack it.
 * - `unknown`: no engine shows a share.
 */
export type VolumeVerdict = 'plain' | 'shared' | 'unchecked' | 'unknown'

/** Decides whether a task finds the data of a volume on its new node. */
export function judgeVolume(mount: Mount, { from, to }: NodeMove, cluster: ClusterWithVolumes): VolumeVerdict {
  const { nodeVolumes } = cluster.snapshot
  if (nodeVolumes === undefined || !mayBeHandMade(mount)) return 'unknown'
  const shares = new Set([...from, ...to].map(id => nodeVolumes.get(id)?.get(mount.source)))
  const isMissing = to.some(id => nodeVolumes.get(id)?.has(mount.source) === false)
  if (shares.has(null) || isMissing) return 'plain'
  const areNodesKnown = from.length > 0 && to.length > 0 && !shares.has(undefined)
  if (areNodesKnown && shares.size === 1) return 'shared'
  return isShareOnSomeNode(mount, cluster) ? 'unchecked' : 'unknown'
}

/** `left`: the mounts whose data stays behind. `unchecked`: the shares that the new node may lack. */
export type SortedVolumes<Volume> = Readonly<Record<'left' | 'unchecked', readonly Volume[]>>

export function sortVolumes<Volume extends Mount>(
  mounts: readonly Volume[],
  move: NodeMove,
  cluster: ClusterWithVolumes,
): SortedVolumes<Volume> {
  const { plain = [], unknown = [], unchecked = [] } = Object.groupBy(mounts, one => judgeVolume(one, move, cluster))
  const left = mounts.filter(mount => plain.includes(mount) || unknown.includes(mount))
  return { left: left.map(mount => (plain.includes(mount) ? { ...mount, mayBeShared: false } : mount)), unchecked }
}

/** A name from a template of the node differs between the nodes, so it can't be compared. */
export const mayBeHandMade = ({ dataAfterMove, isPerNode }: Mount): boolean => dataAfterMove === 'volume' && !isPerNode

export const hasNamedVolume = ({ mounts }: Service): boolean => mounts.some(mayBeHandMade)

/** Whether Swarm may move a task of the service away from a named volume. */
export const hasMovableVolume = ({ service }: ClusterService, { nodes }: Cluster): boolean =>
  service.mode.kind === 'replicated' && hasNamedVolume(service) && findAllowedNodes(service, nodes).length > 1

/** The answers may include nodes of another swarm, from before a change of the docker context. */
export function isShareOnSomeNode(mount: Mount, { snapshot, nodeById }: ClusterWithVolumes): boolean {
  if (!mayBeHandMade(mount)) return false
  const answers = [...(snapshot.nodeVolumes ?? [])]
  return answers.some(([nodeId, shares]) => nodeById.has(nodeId) && typeof shares.get(mount.source) === 'string')
}

export const withNodeVolumes = (cluster: Cluster, nodeVolumes: NodeVolumes | undefined): Cluster =>
  nodeVolumes === cluster.snapshot.nodeVolumes
    ? cluster
    : { ...cluster, snapshot: { ...cluster.snapshot, nodeVolumes } }

/** Reads the answer to `GET /volumes`, without the options: they may have passwords. Never throws. */
export function readVolumeShares(answer: unknown): VolumeShares {
  const volumes = asList(asObject(answer as ApiVolumes).Volumes).map(asObject)
  const named = volumes.filter(volume => !isClusterVolume(volume) && !ANONYMOUS_NAME.test(asText(volume.Name)))
  return new Map(named.map(volume => [asText(volume.Name), identifyShare(volume)]))
}

export const readRecordedVolumes = (nodeId: string, answer: unknown): NodeVolumes | undefined =>
  answer == null ? undefined : new Map([[nodeId, readVolumeShares(answer)]])

const ANONYMOUS_NAME = /^[0-9a-f]{64}$/

function identifyShare({ Driver, Options }: ApiVolume): string | null {
  if (!['', 'local'].includes(asText(Driver))) return asText(Driver)
  const options = asLabels(Options)
  return isNetworkShare(options) ? (locateDevice(options) ?? '') : null
}
