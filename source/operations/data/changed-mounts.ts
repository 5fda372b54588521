/* An update can separate a service from its data although no task changes its node. */

import { posix } from 'node:path'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findStoreData, type MountedData } from '../../swarm/cluster/store-data.ts'
import { dropRepeatedVolumes, fillMountsForTasks, listOpenedVolumes } from '../../swarm/cluster/task-volumes.ts'
import { isWithinPath, type Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { danger, type Risk, warning } from '../risks/risk.ts'
import { explainUnusedData, formatMounts, listPlaceNames } from './explain-data-loss.ts'
import { findDataOfService } from './service-data.ts'
import { isWritten } from './shared-writes.ts'

export const explainChangedMounts = (entry: ClusterService, next: Service, cluster: Cluster): readonly Risk[] => [
  ...explainDroppedMounts(entry, next.mounts, cluster),
  ...explainOtherPaths(entry, next, cluster),
]

/** The data stays behind because the service no longer mounts it. A removed service keeps no mounts. */
export function explainDroppedMounts(
  entry: ClusterService,
  mounts: readonly Mount[],
  cluster: Cluster,
): readonly Risk[] {
  const data = findDataOfService(entry, cluster)
  if (data === null) return []
  const dropped = data.slots.flatMap(({ slot, nodeIds: [nodeId = ''], volumes }) => {
    const kept = listOpenedVolumes({ ...entry.service, mounts }, { slot, nodeId }, cluster)
    return volumes.filter(({ source }) => !kept.some(volume => volume.source === source))
  })
  const present = data.nodes.flatMap(({ name, tasks }) => (tasks > 0 ? name : []))
  const names = present.length > 0 ? present : listPlaceNames(data)
  return explainUnusedData('data-abandoned', data, dropRepeatedVolumes(dropped), names)
}

/** A mount that the service keeps. `name`: its volumes or paths, with their templates filled in. */
type KeptMount = { readonly old: Mount; readonly successors: readonly [Mount, ...Mount[]]; readonly name: string }

/** Covers the mounts that stay. Only a well-known store shows whether the program still finds its data in them. */
export function explainOtherPaths(entry: ClusterService, next: Service, cluster: Cluster): readonly Risk[] {
  const { service } = entry
  const [before, after] = [findStoreData(service), findStoreData(next)]
  return listKeptMounts(entry, next, cluster).flatMap(kept => {
    if (before === null || after === null) return guessOtherPath(entry, kept)
    if (before.mounted?.mount === kept.old) {
      // The tag of another image doesn't prove that its folder differs.
      const versions = [after, findStoreData({ ...next, image: service.image })]
      const isFound = versions.some(version => isSameData(before.mounted, version?.mounted ?? null, kept))
      return isFound ? [] : explainMisplacedData(entry, before.mounted, after.path, kept)
    }
    const isRepair =
      before.isKnown && before.mounted === null && kept.successors.some(mount => mount === after.mounted?.mount)
    return isRepair ? [] : guessOtherPath(entry, kept)
  })
}

function listKeptMounts(entry: ClusterService, next: Service, cluster: Cluster): readonly KeptMount[] {
  const fill = (mount: Mount): readonly Mount[] => fillMountsForTasks([mount], entry, cluster)
  return entry.service.mounts.filter(isWritten).flatMap(old => {
    const volumes = fill(old)
    const isOld = ({ source }: Mount, index: number): boolean => source === volumes[index]?.source
    const [first, ...others] = next.mounts.filter(mount => fill(mount).every(isOld))
    return first === undefined ? [] : { old, successors: [first, ...others], name: formatMounts(volumes) }
  })
}

const isSameData = (old: MountedData | null, now: MountedData | null, { successors }: KeptMount): boolean =>
  now !== null && successors.includes(now.mount) && now.pathInSource === old?.pathInSource

/** `path`: the folder that the store reads afterwards. */
function explainMisplacedData(entry: ClusterService, old: MountedData, path: string, kept: KeptMount): Risk {
  const [{ target, subpath = '' }] = kept.successors
  const dataPath = posix.resolve('/', target, posix.relative(posix.resolve('/', subpath), old.pathInSource))
  const cause =
    isWithinPath(dataPath, target) && !isSamePath(dataPath, path)
      ? `it reads ${path}, but the data in ${kept.name} is then at ${dataPath}`
      : `${path} then no longer has the data in ${kept.name}`
  const clause = `starts without its data: ${cause}`
  return { ...danger('data-misplaced', entry, `${entry.service.name} ${clause}`), clause }
}

function guessOtherPath(entry: ClusterService, { old, successors, name }: KeptMount): readonly Risk[] {
  if (successors.some(({ target, subpath }) => isSamePath(target, old.target) && subpath === old.subpath)) return []
  const clause = `may not find its data: ${name} moves from ${formatTarget(old)} to ${formatTarget(successors[0])}`
  return [{ ...warning('mount-moved', entry, `${entry.service.name} ${clause}`), clause }]
}

const isSamePath = (one: string, other: string): boolean => isWithinPath(one, other) && isWithinPath(other, one)

const formatTarget = ({ target, subpath }: Mount): string =>
  subpath === undefined ? target : `${target} (subpath ${subpath})`
