import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { hasBrokenSlot } from '../../swarm/cluster/slots/slot-condition.ts'
import { UPDATE_PROOF } from '../../swarm/cluster/slots/stability.ts'
import { readPreviousVersion } from '../../swarm/cluster/updates/task-version.ts'
import { isServiceFailing, judgeUpdate } from '../../swarm/cluster/updates/update-condition.ts'
import { isUpdateRunning } from '../../swarm/cluster/updates/update-progress.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { resumesUpdate } from '../consequences/any-update.ts'
import type { VersionChange } from '../progress/recorded-values.ts'
import type { WayBack } from '../sequence.ts'
import { findOtherHalves } from './certificates.ts'
import { isFinishedJob } from './replace-versions.ts'
import {
  findOlderVersions,
  findVersionIn,
  type NewVersion,
  nameNewVersion,
  type Rotation,
  usesSecret,
} from './secret-versions.ts'
import { type EndedRotation, listOpenChanges } from './way-back.ts'

/**
 * A service that uses a secret or config of a rotation. Its undo can reach back over several rotations:
 *
 *     rotation                    api            web             undo
 *     (none yet)                  db             db
 *     1: wrong content, stops     db_v2, fails   db              api: db_v2 → db
 *     2: right content            db_v3          db_v3           api and web: db_v3 → db
 *
 * Rotation 1 is the `earlier` one of rotation 2. So api comes first, and never returns to db_v2.
 */
export type RotatedService = {
  readonly entry: ClusterService
  /** In `updating` and `done`, its spec has all new versions. */
  readonly stage: 'old' | 'finished-job' | 'updating' | 'done'
  /** `before`: it failed before any rotation. `rotation`: it fails since the last one. */
  readonly failsSince: 'before' | 'rotation' | null
  /** The changes that lead to the new versions, and those that lead back. An unknown name is `''`. */
  readonly changes: readonly VersionChange[]
  readonly undo: readonly VersionChange[]
}

/**
 * The services in the order of their updates. `ended`: the rotations of this session, oldest first. Swarm keeps only one
 * previous spec, so it may not show where those began. `earlier`: the one that this rotation continues or corrects.
 */
export function listRotatedServices(
  rotation: Rotation,
  cluster: Cluster,
  ended: readonly EndedRotation[],
  earlier: EndedRotation | undefined,
): readonly RotatedService[] {
  const failedBefore = new Set(ended.flatMap(({ wayBack }) => wayBack.failedBefore))
  return cluster.services
    .flatMap(entry => describeService(entry, rotation, { cluster, earlier, failedBefore }) ?? [])
    .toSorted((one, other) => rankService(one) - rankService(other))
}

/**
 * A service that fails since the last rotation, or is in its update, comes first: it tests the content without new harm.
 * Jobs follow the servers, which they may need. A service that failed before comes last, because it tests nothing.
 */
function rankService({ stage, failsSince, entry }: RotatedService): number {
  if (failsSince === 'before') return 3
  if (failsSince === 'rotation' || stage === 'updating') return 0
  return entry.kind === 'server' ? 1 : 2
}

/**
 * The rotation with which this one shares its way back: an unfinished one that it continues or repairs, or a finished one
 * that it repeats, or completes with the other half of a pair.
 */
export function findEarlierRotation(
  rotation: Rotation,
  cluster: Cluster,
  ended: readonly EndedRotation[],
): EndedRotation | undefined {
  const versions = rotation.flatMap(part => part.versions.all.map(({ name }) => name))
  const kept = [...rotation.map(nameNewVersion), ...findOtherHalves(rotation, cluster).map(({ name }) => name)]
  const mayRepair = (entry: ClusterService): boolean =>
    isServiceFailing(entry, cluster) && listFileChanges(entry.service, rotation).length > 0
  return ended.findLast(({ isStopped, wayBack }) => {
    const created = wayBack.operations.flatMap(({ changes }) => changes.map(({ from }) => from))
    const sharesFile = created.some(name => versions.includes(name))
    if (sharesFile && rotation.every(({ isStored }) => isStored)) return true
    const unfinished = isStopped ? listUnfinished(wayBack, cluster) : []
    if (unfinished.length === 0) return created.length > 0 && created.every(name => kept.includes(name))
    return sharesFile || unfinished.some(mayRepair)
  })
}

/** The services that a rotation has not reached, or that fail since it. */
function listUnfinished({ operations, failedBefore }: WayBack, cluster: Cluster): readonly ClusterService[] {
  return operations.flatMap(operation => {
    const entry = cluster.serviceById.get(operation.serviceId)
    if (entry === undefined || isFinishedJob(entry, cluster) || failedBefore.includes(operation.serviceId)) return []
    return listOpenChanges(operation, entry).length === 0 || isServiceFailing(entry, cluster) ? entry : []
  })
}

/** The change of each file of the service. `from` equals `to` if it has the new version. */
function listFileChanges(service: Service, rotation: Rotation): readonly VersionChange[] {
  return rotation.flatMap(part => {
    const { kind } = part.versions
    const to = nameNewVersion(part)
    const from = usesSecret(service, kind, to) ? to : findVersionIn(service, part.versions)?.name
    return from === undefined ? [] : { kind, from, to }
  })
}

type Context = {
  readonly cluster: Cluster
  readonly earlier: EndedRotation | undefined
  readonly failedBefore: ReadonlySet<string>
}

function describeService(entry: ClusterService, rotation: Rotation, context: Context): RotatedService | null {
  const { service } = entry
  const { cluster, earlier } = context
  const files = listFileChanges(service, rotation)
  const open = files.filter(({ from, to }) => from !== to)
  const hasAllVersions = open.length === 0
  const hasOnlyUnchangedFiles = hasAllVersions && rotation.some(part => isNewerThan(part, service))
  if (files.length === 0 || hasOnlyUnchangedFiles) return null

  const earlierStep = earlier?.wayBack.operations.find(({ serviceId }) => serviceId === service.id)
  const undoOfEarlier = earlierStep ? listOpenChanges(earlierStep, entry).filter(({ to }) => to !== '') : []
  const undoOfLastUpdate = listUndoOfLastUpdate(service, files)
  const wasJustRotated = undoOfLastUpdate.length > 0 && isUpdateInDoubt(entry, cluster)
  const failsSince = findStartOfFailure(entry, earlierStep !== undefined || wasJustRotated, context)
  const stage = findStage(entry, hasAllVersions, cluster)

  // If another process began the rotation, only the previous spec has the old versions.
  const hasBegun = hasAllVersions || failsSince === 'rotation'
  const undoSoFar = undoOfEarlier.length === 0 && hasBegun ? undoOfLastUpdate : undoOfEarlier
  const findOldVersion = (name: string): string | undefined => undoSoFar.find(({ from }) => from === name)?.to
  if (!hasAllVersions) {
    const undo = open.map(({ kind, from, to }) => ({ kind, from: to, to: findOldVersion(from) ?? from }))
    return { entry, stage, failsSince, changes: open, undo: [...undoSoFar, ...undo] }
  }
  const changes = files.map(file => ({ ...file, from: findOldVersion(file.to) ?? '' }))
  const undo = undoSoFar.length > 0 ? undoSoFar : files.map(file => ({ ...file, to: '' }))
  return { entry, stage, failsSince, changes, undo }
}

function isUpdateInDoubt(entry: ClusterService, { snapshot }: Cluster): boolean {
  const condition = judgeUpdate(entry, snapshot.takenAt, UPDATE_PROOF.recentUpdate)
  return condition === 'untried' || condition === 'failing' || resumesUpdate(entry)
}

const isNewerThan = ({ isStored, versions }: NewVersion, { updatedAt }: Service): boolean =>
  !isStored || versions.all[0].createdAt > updatedAt

/** The changes that undo the last update, if that has rotated one of these files. They include its other files. */
function listUndoOfLastUpdate(service: Service, files: readonly VersionChange[]): readonly VersionChange[] {
  const changes = findOlderVersions(service, readPreviousVersion(service))
  return changes.some(({ kind, from }) => files.some(file => file.kind === kind && file.from === from)) ? changes : []
}

function findStage(entry: ClusterService, hasAllVersions: boolean, cluster: Cluster): RotatedService['stage'] {
  if (hasAllVersions) return isUpdateRunning(entry.service) && !isServiceFailing(entry, cluster) ? 'updating' : 'done'
  return isFinishedJob(entry, cluster) ? 'finished-job' : 'old'
}

function findStartOfFailure(
  entry: ClusterService,
  wasRotated: boolean,
  { cluster, failedBefore }: Context,
): RotatedService['failsSince'] {
  if (wasRotated && !failedBefore.has(entry.service.id) && isServiceFailing(entry, cluster)) return 'rotation'
  return hasBrokenSlot(entry, cluster) ? 'before' : null
}
