/* An update can separate a service from its data although no task changes its node. */

import { posix } from 'node:path'
import { isServiceAccepted } from '../../swarm/cluster/accepted-risk.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { hasServiceRun } from '../../swarm/cluster/replacement.ts'
import { hasCrashed } from '../../swarm/cluster/service-kind.ts'
import { findStoreData, findTaskFolder, type MountedData, type StoreData } from '../../swarm/cluster/store-data.ts'
import { readPreviousVersion } from '../../swarm/cluster/task-version.ts'
import { dropRepeatedVolumes, fillMountsForTasks, listOpenedVolumes } from '../../swarm/cluster/task-volumes.ts'
import { findLastWork, hasVersionToReturnTo } from '../../swarm/cluster/versions.ts'
import { listVolumesWithOtherOptions } from '../../swarm/cluster/volume-options.ts'
import { findMajorVersion } from '../../swarm/rules/data-folders.ts'
import { isWithinPath, type Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { createClauseRisk, danger, type Risk, rateStoreHarm, warning } from '../risks/risk.ts'
import type { RiskKind } from '../risks/risk-kinds.ts'
import { explainUnusedData, formatMounts, listPlaceNames } from './explain-data-loss.ts'
import { findDataOfService } from './service-data.ts'
import { isWritten } from './shared-writes.ts'

export const explainChangedMounts = (entry: ClusterService, next: Service, cluster: Cluster): readonly Risk[] => [
  ...explainDroppedMounts(entry, next.mounts, cluster),
  ...explainKeptMounts(entry, next, cluster),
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

/** Covers the mounts that stay. */
export const explainKeptMounts = (entry: ClusterService, next: Service, cluster: Cluster): readonly Risk[] => [
  ...listKeptMounts(entry, next, cluster).flatMap(kept => explainKeptData(entry, next, kept, cluster)),
  ...explainIgnoredOptions(entry, next),
]

/** Only a well-known store shows whether the program still finds its data in a mount, and can read it. */
function explainKeptData(entry: ClusterService, next: Service, kept: KeptMount, cluster: Cluster): readonly Risk[] {
  const { service } = entry
  const hostname = findTaskFolder(entry)?.hostname ?? undefined
  const [before, after] = [findStoreData(service, hostname), findStoreData(next, hostname)]
  if (before === null || after === null) return guessOtherPath(entry, kept)
  if (before.mounted?.mount !== kept.old) {
    const isRepair =
      before.isKnown && before.mounted === null && kept.successors.some(mount => mount === after.mounted?.mount)
    return isRepair ? [] : guessOtherPath(entry, kept)
  }
  const describe = (kind: RiskKind, clause: string): readonly Risk[] => [
    rateStoreHarm(
      { ...danger(kind, entry, `${service.name} ${clause}`), clause },
      [service, next].some(isServiceAccepted),
    ),
  ]
  const [major, nextMajor] = [findMajorVersion(service.image), findMajorVersion(next.image)]
  if (major !== null && nextMajor !== null && major !== nextMajor) {
    const isNewVolume = after.mounted !== null && !kept.successors.includes(after.mounted.mount)
    const dataMajor = isNewVolume ? null : findMajorOfData(entry, kept.old, cluster)
    if (dataMajor === null || dataMajor === nextMajor) return []
    const cause = `the files are from version ${dataMajor}. Migrate them to ${nextMajor} first`
    return describe('data-unreadable', `can't read its data in ${kept.name}: ${cause}`)
  }
  // No later task would have found the data of an ended one.
  if (before.isPerTask && findTaskFolder(entry) === null) return []
  // The tag of another image doesn't prove that its folder differs.
  const versions = [after, findStoreData({ ...next, image: service.image }, hostname)]
  if (versions.some(version => isSameData(before.mounted, version?.mounted ?? null, kept))) return []
  return describe('data-misplaced', `starts without its data: ${explainOtherPlace(before.mounted, after, kept)}`)
}

/** The major version that has last worked on the data in a mount. `null` if none is known to have worked. */
function findMajorOfData(entry: ClusterService, { source }: Mount, cluster: Cluster): string | null {
  if (!hasServiceRun(entry)) return null
  const { service, slots, kind } = entry
  const hasMount = ({ template }: Task | Service): boolean => template.mountSources.includes(source)
  const tasks = slots.flatMap(slot => slot.tasks).filter(hasMount)
  const crashes = tasks.filter(task => hasCrashed(task, kind))
  const worked = tasks
    .toSorted((one, other) => other.createdAt - one.createdAt)
    .find(task => findLastWork([task], crashes, cluster.snapshot.takenAt) > 0)
  if (worked !== undefined) return findMajorVersion(worked.image)
  // A crash loop or a stop deletes the tasks that have worked.
  const previous = hasVersionToReturnTo(service) ? readPreviousVersion(service) : service
  const [major, previousMajor] = [findMajorVersion(service.image), findMajorVersion(previous.image)]
  if (previousMajor !== major && hasMount(previous)) return previousMajor
  return crashes.length === 0 ? major : null
}

/** A return to the previous options needs no warning, because the nodes still have those. */
function explainIgnoredOptions(entry: ClusterService, next: Service): readonly Risk[] {
  const { service } = entry
  const previous = service.hasPreviousSpec ? readPreviousVersion(service) : service
  const isReturn = (name: string): boolean =>
    previous.template.mountSources.includes(name) && !listVolumesWithOtherOptions(previous, next).includes(name)
  return listVolumesWithOtherOptions(service, next)
    .filter(name => !isReturn(name))
    .map(name =>
      createClauseRisk(
        'warning',
        'old-options',
        service,
        `nodes that have the volume ${name} keep its old options: give it a new name`,
      ),
    )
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

function explainOtherPlace(old: MountedData, { path, folderOption }: StoreData, kept: KeptMount): string {
  const [{ target, subpath = '' }] = kept.successors
  const dataPath = posix.resolve('/', target, posix.relative(posix.resolve('/', subpath), old.pathInSource))
  const advice = folderOption === undefined ? '' : `. Use ${folderOption}=${dataPath}`
  return isWithinPath(dataPath, target) && !isSamePath(dataPath, path)
    ? `it reads ${path}, but the data in ${kept.name} is then at ${dataPath}${advice}`
    : `${path} then no longer has the data in ${kept.name}`
}

function guessOtherPath(entry: ClusterService, { old, successors, name }: KeptMount): readonly Risk[] {
  if (successors.some(({ target, subpath }) => isSamePath(target, old.target) && subpath === old.subpath)) return []
  const clause = `may not find its data: ${name} moves from ${formatTarget(old)} to ${formatTarget(successors[0])}`
  return [{ ...warning('mount-moved', entry, `${entry.service.name} ${clause}`), clause }]
}

const isSamePath = (one: string, other: string): boolean => isWithinPath(one, other) && isWithinPath(other, one)

const formatTarget = ({ target, subpath }: Mount): string =>
  subpath === undefined ? target : `${target} (subpath ${subpath})`
