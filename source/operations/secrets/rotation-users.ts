import { HOUR_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { readPreviousVersion } from '../../swarm/cluster/task-version.ts'
import { isUpdateRunning } from '../../swarm/cluster/update-progress.ts'
import type { SecretKind } from '../../swarm/rules/secret-rules.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { resumesUpdate } from '../consequences/any-update.ts'
import { isServiceFailing } from '../progress/finished-services.ts'
import type { VersionChange } from '../progress/recorded-fields.ts'
import { findOtherHalves } from './certificates.ts'
import { findVersionIn, type NewVersion, nameNewVersion, type Rotation, usesSecret } from './secret-versions.ts'
import { type EndedRotation, isFinishedJob, listOpenChanges } from './way-back.ts'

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
 * The rotation with which this one shares its way back: a stopped one that it continues or repairs, or a finished one
 * that it repeats, or completes with the other half of a pair.
 */
export function findEarlierRotation(
  rotation: Rotation,
  cluster: Cluster,
  ended: readonly EndedRotation[],
): EndedRotation | undefined {
  const versions = rotation.flatMap(part => part.versions.all.map(({ name }) => name))
  const kept = [...rotation.map(nameNewVersion), ...findOtherHalves(rotation, cluster).map(({ name }) => name)]
  const repairedIds = cluster.services
    .filter(entry => listUses(entry.service, rotation).length > 0 && isServiceFailing(entry, cluster))
    .map(({ service }) => service.id)
  return ended.findLast(({ isStopped, wayBack: { operations, failedBefore } }) => {
    const names = operations.flatMap(({ changes }) => changes.map(({ from }) => from))
    if (!isStopped) return names.length > 0 && names.every(name => kept.includes(name))
    const isRepaired = operations.some(
      ({ serviceId }) => repairedIds.includes(serviceId) && !failedBefore.includes(serviceId),
    )
    return isRepaired || names.some(name => versions.includes(name))
  })
}

/** One file of a service. `present` is `next` if it has the new version. `previous`: `''` if its last update kept the file. */
type Use = { readonly kind: SecretKind; readonly present: string; readonly next: string; readonly previous: string }

function listUses(service: Service, rotation: Rotation): readonly Use[] {
  return rotation.flatMap(part => {
    const { kind, all } = part.versions
    const next = nameNewVersion(part)
    const present = usesSecret(service, kind, next) ? next : findVersionIn(service, part.versions)?.name
    if (present === undefined) return []
    const lost = all.find(
      ({ name }) => usesSecret(readPreviousVersion(service), kind, name) && !usesSecret(service, kind, name),
    )
    return { kind, present, next, previous: lost?.name ?? '' }
  })
}

type UserContext = {
  readonly cluster: Cluster
  readonly earlier: EndedRotation | undefined
  readonly failedBefore: ReadonlySet<string>
}

function describeUser(entry: ClusterService, rotation: Rotation, context: UserContext): User | null {
  const { service } = entry
  const uses = listUses(service, rotation)
  const open = uses.filter(({ present, next }) => present !== next)
  const hasAll = open.length === 0
  // Such a service has only files whose content stays.
  if (uses.length === 0 || (hasAll && rotation.some(part => isNewerThan(part, service)))) return null
  const undo = context.earlier?.wayBack.operations.find(({ serviceId }) => serviceId === service.id)
  const inherited = undo === undefined ? [] : listOpenChanges(undo, entry).filter(({ to }) => to !== '')
  const failsSince = findStartOfFailure(entry, uses, undo !== undefined, context)
  const isFromPrevious = inherited.length === 0 && (hasAll || failsSince === 'rotation')
  const origins = isFromPrevious ? listPreviousVersions(uses, hasAll) : inherited
  const changes = hasAll
    ? uses.map(({ kind, previous, next }) => ({ kind, from: previous, to: next }))
    : open.map(({ kind, present, next }) => ({ kind, from: present, to: next }))
  const back = [
    ...origins,
    ...open.map(({ kind, present, next }) => ({
      kind,
      from: next,
      to: origins.find(({ from }) => from === present)?.to ?? present,
    })),
  ]
  return {
    entry,
    stage: findStage(entry, hasAll, context.cluster),
    failsSince,
    changes,
    back: back.filter(({ from, to }) => from !== to),
  }
}

const isNewerThan = ({ isStored, versions }: NewVersion, { updatedAt }: Service): boolean =>
  !isStored || versions.all[0].createdAt > updatedAt

/** The changes that undo the last update. If that has kept all files, the origin of the new versions is unknown. */
function listPreviousVersions(uses: readonly Use[], hasAll: boolean): readonly VersionChange[] {
  const changed = uses.filter(({ previous }) => previous !== '')
  return (changed.length === 0 && hasAll ? uses : changed).map(({ kind, present, previous }) => ({
    kind,
    from: present,
    to: previous,
  }))
}

function findStage(entry: ClusterService, hasAll: boolean, cluster: Cluster): User['stage'] {
  if (hasAll) return isUpdateRunning(entry.service) && !isServiceFailing(entry, cluster) ? 'updating' : 'done'
  return isFinishedJob(entry, cluster) ? 'finished-job' : 'old'
}

/** `isInEarlier`: the service belongs to the rotation that this one continues. */
function findStartOfFailure(
  entry: ClusterService,
  uses: readonly Use[],
  isInEarlier: boolean,
  { cluster, failedBefore }: UserContext,
): User['failsSince'] {
  if (!isServiceFailing(entry, cluster)) return null
  const { id, update } = entry.service
  if (failedBefore.has(id)) return 'before'
  const isRecent = resumesUpdate(entry) || cluster.snapshot.takenAt - (update?.startedAt ?? 0) < HOUR_MS
  return isInEarlier || (isRecent && uses.some(({ previous }) => previous !== '')) ? 'rotation' : 'before'
}
