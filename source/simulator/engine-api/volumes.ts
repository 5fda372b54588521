import type { ApiVolume } from '../../swarm/api/volume.ts'
import { findVolume, mountPointsOf, removeVolume, volumeDirectory } from '../agent/volumes.ts'
import { findClusterVolume, updateClusterVolume } from '../control-api/volumes.ts'
import { hasLabel, matchesFilter } from '../events/filters.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'
import { isVersionBelow } from '../state/engine-version.ts'
import type { Machine } from '../state/machine.ts'
import type { LocalVolume, StoredVolume } from '../state/objects.ts'
import { listObjects, listSortedById } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { formatTime } from '../state/time.ts'
import type { World } from '../state/world.ts'
import { readBooleanFilter, readFilters } from './filters.ts'
import { askLeader, checkManager, type LeaderAnswer } from './leader.ts'
import { compilePattern } from './patterns.ts'
import { type Call, type ClusterCall, readBody, readVersion } from './request.ts'
import { volumeUpdateShape } from './request-shapes.ts'
import { EMPTY_RESULT, errorResult, jsonResult, NO_CONTENT, toResult } from './result.ts'

const FILTERS = ['dangling', 'driver', 'label', 'name']

/**
 * Lists the engine's own volumes. A manager also requests the cluster volumes from the leader. Filters do not apply to
 * them, and a failed request adds a warning to the answer.
 *
 * Source: moby/moby api/server/router/volume/volume_routes.go (getVolumesList), volume/service/convert.go (filtersToBy)
 */
export function listVolumes(call: Call): RouteResult {
  const { world, machine } = call
  const filters = readFilters(call, FILTERS)
  if (!filters.ok) return toResult(filters)
  const isDangling = readBooleanFilter(filters.value, 'dangling')
  if (!isDangling.ok) return toResult(isDangling)
  const answer = askForClusterVolumes(call)
  if (answer?.kind === 'wait') return answer
  const patterns = (filters.value.name ?? []).map(compilePattern)
  const users = findVolumeUsers(machine)
  const volumes = Object.values(machine.volumes ?? {}).filter(
    ({ name, driver, labels }) =>
      (patterns.length === 0 || patterns.some(matches => matches(name))) &&
      matchesFilter(filters.value, 'driver', one => one === driver) &&
      (filters.value.label ?? []).every(label => hasLabel(labels ?? {}, label)) &&
      (isDangling.value === null || isDangling.value !== users.has(name)),
  )
  const clusterVolumes = answer?.kind === 'answered' ? renderClusterVolumes(world, answer.swarm) : []
  return jsonResult({
    Volumes: [...volumes.map(volume => renderVolume(world, volume)), ...clusterVolumes],
    Warnings: listWarnings(answer),
  })
}

/** Returns `null` if the engine or the client's API version has no cluster volumes. */
function askForClusterVolumes(call: Call): LeaderAnswer | null {
  const needsLeader = !isVersionBelow(call.version, '1.42') && checkManager(call.world, call.machine).ok
  return needsLeader ? askLeader(call, 'read') : null
}

/** Without a warning, clients would conclude that the volumes which a copy lacks do not exist. */
function listWarnings(answer: LeaderAnswer | null): readonly string[] | null {
  if (answer?.kind === 'refused') return [answer.refusal.message]
  if (answer?.kind !== 'answered' || !answer.swarm.hasUnknownVolumes) return null
  const isMounted = listObjects(answer.swarm.services).some(({ spec }) =>
    spec.TaskTemplate?.ContainerSpec?.Mounts?.some(({ Type }) => Type === 'cluster'),
  )
  return isMounted ? ['the cluster volumes of this swarm were not recorded'] : null
}

export function inspectVolume(call: Call): RouteResult {
  const local = findRequestedVolume(call)
  const answer = local.ok ? null : askForClusterVolumes(call)
  if (answer?.kind === 'wait') return answer
  const found = answer?.kind === 'answered' ? findClusterVolume(answer.swarm, call.id) : undefined
  if (found !== undefined) return jsonResult(renderClusterVolume(call.world, found))
  return toResult(local, volume => jsonResult(renderVolume(call.world, volume)))
}

export function putVolume(call: ClusterCall): RouteResult {
  const version = readVersion(call, 'swarm object')
  if (!version.ok) return toResult(version)
  const body = readBody(call, 'UpdateOptions', volumeUpdateShape)
  if (!body.ok) return toResult(body)
  const availability = body.value.Spec?.Availability ?? ''
  return toResult(updateClusterVolume(call.world, call.swarm, call.id, version.value, availability), () => EMPTY_RESULT)
}

export function deleteVolume(call: Call): RouteResult {
  const { world, machine } = call
  return toResult(findRequestedVolume(call), ({ name }) => {
    const users = findVolumeUsers(machine).get(name) ?? []
    if (users.length > 0) {
      return errorResult(409, `remove ${name}: volume is in use - [${users.join(', ')}]`)
    }
    removeVolume(world, machine, name)
    return NO_CONTENT
  })
}

/** Volumes with the sizes and counts of `/system/df`. */
export function listVolumeUsage({ world, machine }: Call): readonly object[] {
  const users = findVolumeUsers(machine)
  return Object.values(machine.volumes ?? {}).map(volume => ({
    ...renderVolume(world, volume),
    UsageData: { RefCount: users.get(volume.name)?.length ?? 0, Size: 0 },
  }))
}

function findRequestedVolume({ machine, id }: Call): Answer<LocalVolume> {
  const found = findVolume(machine, id)
  return found === undefined ? refused(404, `get ${id}: no such volume`) : granted(found)
}

/** The IDs of the containers that mount each volume, running or not. */
function findVolumeUsers(machine: Machine): ReadonlyMap<string, readonly string[]> {
  const users = new Map<string, string[]>()
  for (const container of Object.values(machine.containers)) {
    const volumes = new Set(mountPointsOf(machine, container).flatMap(({ Name }) => Name ?? []))
    for (const volume of volumes) {
      users.getOrInsert(volume, []).push(container.id)
    }
  }
  return users
}

function renderVolume(world: World, { name, createdAt, driver, labels, options }: LocalVolume) {
  return {
    CreatedAt: formatTime(world, createdAt),
    Driver: driver,
    Labels: labels,
    Mountpoint: volumeDirectory(name),
    Name: name,
    Options: options,
    Scope: 'local',
  }
}

export function renderClusterVolumes(world: World, swarm: Swarm): readonly ApiVolume[] {
  return listSortedById(swarm.volumes).map(volume => renderClusterVolume(world, volume))
}

/**
 * Source: moby/moby daemon/cluster/convert/volume.go (VolumeFromGRPC)
 * Leaves out: labels, options, capacity, and the nodes on which the volume is published.
 */
function renderClusterVolume(world: World, volume: StoredVolume): ApiVolume {
  const { id, version, group, scope, sharing, availability, pluginVolumeId, topologies } = volume
  return {
    ClusterVolume: {
      ID: id,
      Version: { Index: version },
      Spec: {
        ...(group !== '' && { Group: group }),
        AccessMode: { Scope: scope, Sharing: sharing },
        Availability: availability,
      },
      ...(pluginVolumeId !== '' && {
        Info: { VolumeID: pluginVolumeId, AccessibleTopology: topologies.map(Segments => ({ Segments })) },
      }),
    },
    CreatedAt: formatTime(world, volume.createdAt),
    Driver: volume.driver,
    Labels: null,
    Mountpoint: '',
    Name: volume.name,
    Scope: 'global',
  }
}
