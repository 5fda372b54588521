/* An update can separate a service from its data although no task changes its node. */

import { posix } from 'node:path'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { acceptsDataLoss } from '../../swarm/cluster/data/accepted-risk.ts'
import {
  findMajorOfData,
  hasNewStorage,
  isFailingFirstDeploy,
  mayHoldData,
} from '../../swarm/cluster/data/data-history.ts'
import { NO_INVENTORY } from '../../swarm/cluster/data/inventory.ts'
import {
  type DataFolder,
  findDataFolder,
  findTaskData,
  findTaskFolder,
  type MountedStorage,
  selectMounted,
} from '../../swarm/cluster/data/store-data.ts'
import { fillMountsForTasks } from '../../swarm/cluster/data/task-volumes.ts'
import { listVolumesWithIgnoredOptions, locateSource } from '../../swarm/cluster/data/volume-options.ts'
import { hasServiceRun } from '../../swarm/cluster/placement/replacement.ts'
import { readPreviousVersion } from '../../swarm/cluster/updates/task-version.ts'
import { findMajorVersion, haveOtherMajorVersions } from '../../swarm/rules/data-folders.ts'
import { hasNameOfTask, isWithinPath, type Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { createClauseRisk, danger, type Risk, rateStoreHarm, warning } from '../risks/risk.ts'
import type { RiskKind } from '../risks/risk-kinds.ts'
import { explainTaskData, formatMounts } from './explain-data-loss.ts'
import { isWritten } from './shared-writes.ts'

/** `old`: the version that has written the data. */
type Update = {
  readonly entry: ClusterService
  readonly old: Service
  readonly next: Service
  readonly cluster: Cluster
}

/** Compares the storage of the data folder before and after an update, and then the other mounts. */
export function explainChangedMounts(entry: ClusterService, next: Service, cluster: Cluster): readonly Risk[] {
  const { service } = entry
  const hasData = (mount: Mount): boolean => mayHoldData(mount, entry, cluster)
  // If no task has run with a new mount, the data is where the previous version had it.
  const isRetry = service.hasPreviousSpec && next.template.mounts !== service.template.mounts
  const old = isRetry && !service.mounts.every(hasData) ? readPreviousVersion(service) : service
  const update = { entry, old, next, cluster }
  const mounts = hasServiceRun(entry) ? old.mounts.filter(mount => keepsData(mount) && hasData(mount)) : []
  const { mount, risks = [] } = compareDataFolders(mounts, update) ?? {}
  const others = mounts.filter(({ source }) => source !== mount?.source)
  return [
    ...risks,
    ...(mounts.length === 0 ? [] : explainNewStore(update)),
    ...compareMounts(others, update),
    ...explainIgnoredOptions(entry, next),
  ]
}

/** Whether a database gets back the storage of its previous spec, and the present one has little data. */
export const returnsToData = (entry: ClusterService, next: Service, cluster: Cluster): boolean =>
  isSameFolder(readPreviousVersion(entry.service), next, { entry, old: entry.service, next, cluster }) &&
  hasNewStorage(entry, cluster)

const keepsData = (mount: Mount): boolean => isWritten(mount) || (mount.type === 'cluster' && !mount.isReadOnly)

/** Returns the mount of the data folder, with its risks. `null` unless both versions are stores with a known folder. */
function compareDataFolders(mounts: readonly Mount[], update: Update): { mount: Mount; risks: readonly Risk[] } | null {
  const before = findFolder(update.old, update)
  const after = findFolder(update.next, update)
  if (before === null || after === null) return null
  const { storage } = before
  if (storage.kind === 'mount')
    return mounts.includes(storage.mount)
      ? { mount: storage.mount, risks: judgeFolder(storage, before, after, update) }
      : null
  // A mount that moves to the folder is a repair.
  const repaired = mounts.find(mount => shareFiles(mount, selectMounted(after)?.mount, update))
  return repaired === undefined ? null : { mount: repaired, risks: [] }
}

/**
 * Covers an unknown program that becomes a well-known store without a mount for its folder. The old image may have kept
 * the same data at another path, as Bitnami's do.
 */
function explainNewStore(update: Update): readonly Risk[] {
  const { entry, old, next } = update
  const data = entry.kind === 'server' && findDataFolder(old) === null ? findTaskData(next, NO_INVENTORY) : null
  if (data === null || data.owner === 'other') return []
  return [explainTaskData(entry, data, { isAccepted: isLossAccepted(update) })]
}

/** A running task may have named its folder after its container. */
function findFolder(version: Service, { entry }: Update): DataFolder | null {
  const data = findDataFolder(version, { hostname: findTaskFolder(entry)?.hostname ?? undefined })
  return data?.storage.kind === 'unknown' ? null : data
}

function judgeFolder(data: MountedStorage, before: DataFolder, after: DataFolder, update: Update): readonly Risk[] {
  const { entry, old, next, cluster } = update
  const name = nameMounts([data.mount], update)
  const successor = findSuccessor(data.mount, update)
  const nextMount = selectMounted(after)?.mount
  const isNewVolume = nextMount !== undefined && keepsData(nextMount) && !shareFiles(data.mount, nextMount, update)
  const isSameProgram = before.store?.names === after.store?.names
  const isOtherMajor = haveOtherMajorVersions(old.image, next.image)
  const needsSameMajor = isSameProgram && before.store?.majorVersion !== undefined
  // The tag of another image doesn't prove that its folder differs.
  if ([next, { ...next, image: old.image }].some(version => isSameFolder(old, version, update)))
    return needsSameMajor ? explainOtherMajor(data.mount, update) : []
  if (needsSameMajor && isOtherMajor && successor !== undefined && !isNewVolume)
    return explainOtherMajor(data.mount, update)
  // No later task would have found the data of an ended one.
  if (before.isPerTask && findTaskFolder(entry) === null) return []
  if (returnsToData(entry, next, cluster)) return [explainReturn(name, update)]
  const isMigration = isNewVolume && (!isSameProgram || isOtherMajor)
  const isDatabase = before.owner === 'database' && after.owner === 'database'
  if (isMigration && successor !== undefined) return []
  if (isMigration || isFailingFirstDeploy(entry, cluster) || (successor === undefined && !isDatabase))
    return compareMounts([data.mount], update)
  const dropped = `it no longer mounts ${name}${nextMount === undefined ? `, and has no volume at ${after.path}` : ''}`
  const cause = successor === undefined ? dropped : explainOtherPlace(data, after, successor, name)
  return [describeHarm('data-misplaced', `starts without its data: ${cause}`, update)]
}

/** Warns if a store that can't read the data of other major versions gets one, or may get one. */
function explainOtherMajor(mount: Mount, update: Update): readonly Risk[] {
  const [major, nextMajor] = [findMajorVersion(update.old.image), findMajorVersion(update.next.image)]
  const dataMajor = major === nextMajor ? null : findMajorOfData(mount, update.entry, update.cluster)
  if (dataMajor === null || dataMajor === nextMajor) return []
  const files = `read its data in ${nameMounts([mount], update)}: the files are from version ${dataMajor}`
  return nextMajor === null
    ? [describe(warning, 'may-miss-data', `may not ${files}, and the new tag has no version`, update)]
    : [describeHarm('data-unreadable', `can't ${files}. Migrate them to ${nextMajor} first`, update)]
}

function explainOtherPlace(data: MountedStorage, { path, store }: DataFolder, successor: Mount, name: string): string {
  const { target, subpath = '' } = successor
  const dataPath = posix.resolve('/', target, posix.relative(posix.resolve('/', subpath), data.pathInSource))
  const advice = store?.folderOption === undefined ? '' : `. Use ${store.folderOption}=${dataPath}`
  return successor.source === data.mount.source && isWithinPath(dataPath, target) && !isSamePath(dataPath, path)
    ? `it reads ${path}, but the data in ${name} is then at ${dataPath}${advice}`
    : `${path} then no longer has the data in ${name}`
}

/** Nothing shows which of these mounts the program needs, or whether it follows one to another path. */
function compareMounts(mounts: readonly Mount[], update: Update): readonly Risk[] {
  const moved = mounts.flatMap(mount => explainMovedMount(mount, update))
  const dropped = mounts.filter(mount => findSuccessor(mount, update) === undefined)
  if (dropped.length === 0) return moved
  const names = nameMounts(dropped, update)
  const previous = readPreviousVersion(update.entry.service).mounts.filter(keepsData)
  const hasPreviousMounts =
    previous.length === update.next.mounts.filter(keepsData).length &&
    previous.every(mount => findSuccessor(mount, update) !== undefined)
  const abandoned = describe(danger, 'data-abandoned', `no longer uses the data in ${names}`, update)
  return [
    hasPreviousMounts && hasNewStorage(update.entry, update.cluster) ? explainReturn(names, update) : abandoned,
    ...moved,
  ]
}

function explainMovedMount(mount: Mount, update: Update): readonly Risk[] {
  const successor = findSuccessor(mount, update)
  if (successor === undefined || isAtSamePlace(mount, successor)) return []
  const move = `${nameMounts([mount], update)} moves from ${formatTarget(mount)} to ${formatTarget(successor)}`
  return [describe(warning, 'may-miss-data', `may not find its data: ${move}`, update)]
}

const explainReturn = (names: string, update: Update): Risk =>
  describe(warning, 'may-miss-data', `leaves what it has written in ${names}`, update)

const describeHarm = (kind: RiskKind, clause: string, update: Update): Risk =>
  rateStoreHarm(describe(danger, kind, clause, update), isLossAccepted(update))

const isLossAccepted = ({ entry, next }: Update): boolean => [entry.service, next].some(acceptsDataLoss)

const describe = (create: typeof danger, kind: RiskKind, clause: string, { entry }: Update): Risk => ({
  ...create(kind, entry, `${entry.service.name} ${clause}`),
  clause,
})

const explainIgnoredOptions = ({ service }: ClusterService, next: Service): readonly Risk[] =>
  listVolumesWithIgnoredOptions(service, next).map(name =>
    createClauseRisk(
      'warning',
      'old-options',
      service,
      `nodes that have the volume ${name} keep its old options: give it a new name`,
    ),
  )

/** The mount of the next version that has files of this one. */
function findSuccessor(mount: Mount, update: Update): Mount | undefined {
  const successors = update.next.mounts.filter(other => shareFiles(mount, other, update))
  return successors.find(other => isAtSamePlace(mount, other)) ?? successors[0]
}

/** Whether both versions have their data folder in a mount, and at the same place outside their containers. */
function isSameFolder(one: Service, other: Service, update: Update): boolean {
  const [place, otherPlace] = [one, other].map(version => {
    const data = selectMounted(findFolder(version, update))
    const outlivesTask = data !== null && data.mount.source !== '' && !hasNameOfTask(data.mount)
    return outlivesTask ? locate(data.mount, data.pathInSource, update) : null
  })
  return place !== null && place === otherPlace
}

const shareFiles = (mount: Mount, other: Mount | undefined, update: Update): boolean =>
  other !== undefined && locate(mount, '', update) === locate(other, '', update)

/** Identifies a folder of a mount, for all tasks. */
function locate(mount: Mount, folder: string, { entry, old, next, cluster }: Update): string {
  const source = posix.join(locateSource(mount.source, [old, next]), folder, '/')
  return fillMountsForTasks([{ ...mount, source }], entry, cluster)
    .map(filled => filled.source)
    .join('\n')
}

const nameMounts = (mounts: readonly Mount[], { entry, cluster }: Update): string =>
  formatMounts(fillMountsForTasks(mounts, entry, cluster))

const isAtSamePlace = (one: Mount, other: Mount): boolean =>
  isSamePath(one.target, other.target) && one.subpath === other.subpath

const isSamePath = (one: string, other: string): boolean => isWithinPath(one, other) && isWithinPath(other, one)

const formatTarget = ({ target, subpath }: Mount): string =>
  subpath === undefined ? target : `${target} (subpath ${subpath})`
