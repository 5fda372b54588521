import { getField, setField } from '../../basics/objects.ts'
import type { ApiMount } from '../../swarm/api/task.ts'
import { guessDataFolder } from '../../swarm/rules/data-folders.ts'
import { expandFields } from '../../swarm/rules/templates.ts'
import { emitVolumeEvent } from '../events/local-events.ts'
import type { Container } from '../state/container.ts'
import type { Machine } from '../state/machine.ts'
import type { LocalVolume, StoredTask } from '../state/objects.ts'
import { deriveHexId } from '../state/random.ts'
import type { World } from '../state/world.ts'
import { listTemplateValues } from './check-container.ts'

/** Creates the volumes that a new container mounts and that the machine does not have yet. */
export function createVolumes(world: World, machine: Machine, { id }: Container, task: StoredTask): void {
  for (const mount of listMounts(task, machine)) {
    const name = volumeName(id, mount)
    if (name === null || findVolume(machine, name) !== undefined) continue
    const { DriverConfig, Labels = null } = mount.VolumeOptions ?? {}
    const volume = {
      name,
      createdAt: world.now,
      driver: DriverConfig?.Name || 'local',
      labels: Labels,
      options: DriverConfig?.Options ?? null,
      ownerId: mount.Source ? '' : id,
    }
    machine.volumes ??= {}
    setField(machine.volumes, name, volume)
    emitVolumeEvent(world, machine, volume, 'create')
  }
}

/**
 * The mounts of the spec with their templates filled in, and the anonymous volume that the image of a well-known database declares.
 * Source: moby/moby daemon/create_unix.go (createContainerOSSpecificSettings)
 */
function listMounts(task: StoredTask, machine: Machine): readonly ApiMount[] {
  const { Image = '', Mounts } = task.spec.ContainerSpec ?? {}
  const mounts = (Mounts ?? []).map(mount =>
    mount.Source?.includes('{{')
      ? { ...mount, Source: expandFields(mount.Source, listTemplateValues(task, machine.name)) ?? mount.Source }
      : mount,
  )
  const targets = mounts.map(({ Target = '' }) => Target.replace(/\/$/, ''))
  const folder = guessDataFolder(Image, targets)
  return folder === null || targets.includes(folder) ? mounts : [...mounts, { Type: 'volume', Target: folder }]
}

export function removeAnonymousVolumes(world: World, machine: Machine, { id }: Container): void {
  for (const volume of Object.values(machine.volumes ?? {})) {
    if (volume.ownerId === id) removeVolume(world, machine, volume.name)
  }
}

export function removeVolume(world: World, machine: Machine, name: string): void {
  const volume = findVolume(machine, name)
  if (volume === undefined) return
  delete machine.volumes?.[name]
  emitVolumeEvent(world, machine, volume, 'destroy')
}

export function findVolume({ volumes = {} }: Machine, name: string): LocalVolume | undefined {
  return getField(volumes, name)
}

/** Returns null for mounts of another type. An anonymous volume gets a name that depends on its container. */
function volumeName(containerId: string, { Type, Source, Target }: ApiMount): string | null {
  if (Type !== 'volume') return null
  return Source || deriveHexId(`${containerId} ${Target}`)
}

type MountPoint = {
  readonly Type: string
  readonly Name?: string
  readonly Source: string
  readonly Destination: string
  readonly Driver?: string
  readonly Mode: string
  readonly RW: boolean
  readonly Propagation: string
}

/** Source: moby/moby volume/mounts/linux_parser.go (parseMountSpec), daemon/volumes.go (registerMountPoints) */
export function mountPointsOf(machine: Machine, { id, taskId }: Container): readonly MountPoint[] {
  const task = machine.tasks[taskId]?.assigned
  const mounts = task === undefined ? [] : listMounts(task, machine)
  return mounts.map(mount => {
    const { Type = 'bind', Source = '', Target = '', ReadOnly = false, BindOptions } = mount
    const name = volumeName(id, mount)
    const volume = findVolume(machine, name ?? '')
    return {
      Type,
      ...(name !== null && { Name: name }),
      Source: name === null ? Source : volumeDirectory(name),
      Destination: Target,
      ...(volume !== undefined && { Driver: volume.driver }),
      Mode: volume?.driver === 'local' ? 'z' : '',
      RW: !ReadOnly,
      Propagation: Type === 'bind' ? BindOptions?.Propagation || 'rprivate' : '',
    }
  })
}

export function volumeDirectory(volume: string): string {
  return `/var/lib/docker/volumes/${volume}/_data`
}
