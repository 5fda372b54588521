import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { isServiceBroken } from '../../swarm/cluster/stability.ts'
import { readPreviousVersion } from '../../swarm/cluster/task-version.ts'
import { isUpdateRunning } from '../../swarm/cluster/update-progress.ts'
import { isServiceFailing, isUntried } from '../../swarm/cluster/versions.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { resumesUpdate } from '../consequences/any-update.ts'
import type { VersionChange } from '../progress/recorded-fields.ts'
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
 * A service of a rotation. In the stages `updating` and `done`, its spec has all new versions. `changes` lead to them,
 * and `back` from them; a name is `''` if it is unknown. `failsSince`: before any rotation, or since the last one.
 */
export type User = {
  readonly entry: ClusterService
  readonly stage: 'old' | 'finished-job' | 'updating' | 'done'
  readonly failsSince: 'before' | 'rotation' | null
  readonly changes: readonly VersionChange[]
  readonly back: readonly VersionChange[]
}

/**
 * The services in the order of their updates. `ended`: the rotations of this session, oldest first. Swarm keeps only one
 * previous spec, so it may not show where those began. `earlier`: the one that this rotation continues or corrects.
 */
export function listUsers(
  rotation: Rotation,
  cluster: Cluster,
  ended: readonly EndedRotation[],
  earlier: EndedRotation | undefined,
): readonly User[] {
  const failedBefore = new Set(ended.flatMap(({ wayBack }) => wayBack.failedBefore))
  return cluster.services
    .flatMap(entry => describeUser(entry, rotation, { cluster, earlier, failedBefore }) ?? [])
    .toSorted((one, other) => rankUser(one) - rankUser(other))
}

/**
 * A service that fails since the last rotation, or is in its update, tests the content without harm to another one. Jobs
 * may need the other services. A service that failed before shows nothing about the content.
 */
function rankUser({ stage, failsSince, entry }: User): number {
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
  return ended.findLast(({ isStopped, wayBack }) => {
    const names = wayBack.operations.flatMap(({ changes }) => changes.map(({ from }) => from))
    const isShared = names.some(name => versions.includes(name))
    if (isShared && rotation.every(({ isStored }) => isStored)) return true
    const open = isStopped ? listUnfinished(wayBack, cluster) : []
    if (open.length === 0) return names.length > 0 && names.every(name => kept.includes(name))
    return (
      isShared || open.some(entry => isServiceFailing(entry, cluster) && listUses(entry.service, rotation).length > 0)
    )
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
function listUses(service: Service, rotation: Rotation): readonly VersionChange[] {
  return rotation.flatMap(part => {
    const { kind } = part.versions
    const to = nameNewVersion(part)
    const from = usesSecret(service, kind, to) ? to : findVersionIn(service, part.versions)?.name
    return from === undefined ? [] : { kind, from, to }
  })
}

type UserContext = {
  readonly cluster: Cluster
  readonly earlier: EndedRotation | undefined
  readonly failedBefore: ReadonlySet<string>
}

function describeUser(entry: ClusterService, rotation: Rotation, context: UserContext): User | null {
  const { service } = entry
  const { cluster, earlier } = context
  const uses = listUses(service, rotation)
  const open = uses.filter(({ from, to }) => from !== to)
  const hasAll = open.length === 0
  // Such a service has only files whose content stays.
  if (uses.length === 0 || (hasAll && rotation.some(part => isNewerThan(part, service)))) return null
  const undo = earlier?.wayBack.operations.find(({ serviceId }) => serviceId === service.id)
  const inherited = undo === undefined ? [] : listOpenChanges(undo, entry).filter(({ to }) => to !== '')
  const previous = listPreviousVersions(service, uses)
  const isSuspect = undo !== undefined || (previous.length > 0 && (resumesUpdate(entry) || isUntried(entry, cluster)))
  const failsSince = findStartOfFailure(entry, isSuspect, context)
  const origins = inherited.length === 0 && (hasAll || failsSince === 'rotation') ? previous : inherited
  const findOrigin = (name: string): string | undefined => origins.find(({ from }) => from === name)?.to
  const stage = findStage(entry, hasAll, cluster)
  if (!hasAll) {
    const back = open.map(({ kind, from, to }) => ({ kind, from: to, to: findOrigin(from) ?? from }))
    return { entry, stage, failsSince, changes: open, back: [...origins, ...back] }
  }
  const changes = uses.map(use => ({ ...use, from: findOrigin(use.to) ?? '' }))
  return {
    entry,
    stage,
    failsSince,
    changes,
    back: origins.length > 0 ? origins : uses.map(use => ({ ...use, to: '' })),
  }
}

const isNewerThan = ({ isStored, versions }: NewVersion, { updatedAt }: Service): boolean =>
  !isStored || versions.all[0].createdAt > updatedAt

/** The changes that undo the last update, if that has rotated one of these files. They include its other files. */
function listPreviousVersions(service: Service, uses: readonly VersionChange[]): readonly VersionChange[] {
  const changes = findOlderVersions(service, readPreviousVersion(service))
  return changes.some(({ kind, from }) => uses.some(use => use.kind === kind && use.from === from)) ? changes : []
}

function findStage(entry: ClusterService, hasAll: boolean, cluster: Cluster): User['stage'] {
  if (hasAll) return isUpdateRunning(entry.service) && !isServiceFailing(entry, cluster) ? 'updating' : 'done'
  return isFinishedJob(entry, cluster) ? 'finished-job' : 'old'
}

/** `isSuspect`: a rotation may be the cause. */
function findStartOfFailure(
  entry: ClusterService,
  isSuspect: boolean,
  { cluster, failedBefore }: UserContext,
): User['failsSince'] {
  if (isSuspect && !failedBefore.has(entry.service.id) && isServiceFailing(entry, cluster)) return 'rotation'
  return isServiceBroken(entry, cluster) ? 'before' : null
}
