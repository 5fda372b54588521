/*
 * A node creates a volume once, and ignores the options of each later mount with that name.
 * Source: moby/moby volume/service/store.go (create)
 */

import { isIP } from 'node:net'
import { posix } from 'node:path'
import type { ApiServiceSpec } from '../../api/service.ts'
import { isSameSpec } from '../../rules/same-spec.ts'
import { hasNameOfTask } from '../../snapshot/mount.ts'
import { asLabels, asList, asObject, asText } from '../../snapshot/read-field.ts'
import type { Service } from '../../snapshot/service.ts'
import { readPreviousVersion } from '../updates/task-version.ts'

/** The volumes that get other options in vain. A return to the previous options is left out, because the nodes still have those. */
export function listVolumesWithIgnoredOptions(service: Service, next: Service): readonly string[] {
  const previous = service.hasPreviousSpec ? readPreviousVersion(service) : service
  const isReturn = (name: string): boolean =>
    previous.template.mountSources.includes(name) && !listVolumesWithOtherOptions(previous, next).includes(name)
  return listVolumesWithOtherOptions(service, next).filter(name => !isReturn(name))
}

/** The names of the volumes that both versions have, with different options. */
function listVolumesWithOtherOptions(service: Service, next: Service): readonly string[] {
  const after = readVolumeOptions(next)
  return [...readVolumeOptions(service)].flatMap(([name, options]) =>
    after.has(name) && !isSameSpec(options, after.get(name)) ? name : [],
  )
}

/**
 * Identifies the files behind a volume or path: volumes with different names can have the same device. The first of the
 * `versions` that has a volume decides its options. A share is `server:/path`.
 */
export function locateSource(source: string, versions: readonly Service[]): string {
  const options = versions.map(readVolumeOptions).find(byName => byName.has(source))
  return locateDevice(options?.get(source) ?? {}) ?? source.replace(FOLDER_OF_VOLUME, '$1')
}

/** The share or the path in the options of a local volume, without a login. `null` if they don't show one. */
export function locateDevice({ device = '', o = '' }: Readonly<Record<string, string>>): string | null {
  if (device === '') return null
  const server = findServer(o, device)
  const path = posix.join(findPath(device), FOLDER_IN_OPTIONS.exec(o)?.[1] ?? '')
  if (server !== '') return `${server}:${path}`
  // A scrubbed export has no addresses, so equal paths may be on different servers.
  return o.includes('addr=') || device.startsWith(':') ? null : path
}

/** With btrfs, an overlay or CephFS, an option selects the files on a device. */
const FOLDER_IN_OPTIONS = /(?:^|,)(?:subvol|subvolid|upperdir|mds_namespace)=([^,]+)/

/** The result of `locateSource` as a path. */
export const removeServer = (location: string): string => location.replace(SERVER_IN_DEVICE, '')

const FOLDER_OF_VOLUME = /^\/.*\/volumes\/([^/]+)\/_data\b/

/** `value`: the path or the address that the node has used. Untrusted text. */
export type OldVolume = { readonly name: string; readonly value: string }

/**
 * Finds the volume whose mount has failed with a path or an address that the service does not have. The engine replaces the
 * name of a server by its address, so only addresses are compared.
 * Source: moby/moby volume/local/local_unix.go (mount)
 */
export function findOldVolume(error: string, service: Service): OldVolume | null {
  const [, usedDevice = '', name = ''] = FAILED_MOUNT.exec(error) ?? []
  const { device = '', o = '' } = readVolumeOptions(service).get(name) ?? {}
  if (device === '' || `${device}${o}`.includes('{{')) return null
  const [usedServer, server] = [findServer(error, usedDevice), findServer(o, device)]
  if (isIP(server) !== 0 && usedServer !== '' && usedServer !== server) return { name, value: usedServer }
  return findPath(usedDevice) === findPath(device) ? null : { name, value: findPath(usedDevice) }
}

const FAILED_MOUNT = /local volume: mount (.+?):\/[^:]*\/volumes\/([^/]+)\/_data/

/** The server in `//server/path` and `server:/path`. A URL may have a login before it. */
const SERVER_IN_DEVICE = /^(?:(?:https?:)?\/\/(?:[^/]*@)?([^/]+)|([^/]*):(?=\/))/

function findServer(options: string, device: string): string {
  const [, smb, nfs] = SERVER_IN_DEVICE.exec(device) ?? []
  return /(?:^|[ ,])addr=([^\s,]+?)(?:,|: |$)/.exec(options)?.[1] ?? smb ?? nfs ?? ''
}

const findPath = (device: string): string => posix.resolve('/', device.replace(SERVER_IN_DEVICE, ''))

/** The options of the volumes that outlive a task, by name. They may have passwords. */
function readVolumeOptions({ specs }: Service): ReadonlyMap<string, Readonly<Record<string, string>>> {
  const mounts = asList((specs.present as ApiServiceSpec | undefined)?.TaskTemplate?.ContainerSpec?.Mounts)
  return new Map(
    mounts.map(asObject).flatMap(({ Type, Source, VolumeOptions }) => {
      const source = asText(Source)
      const isKept = Type === 'volume' && source !== '' && !hasNameOfTask({ source })
      return isKept ? [[source, asLabels(VolumeOptions?.DriverConfig?.Options)] as const] : []
    }),
  )
}
