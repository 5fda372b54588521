import { posix } from 'node:path'
import type { ApiMount, ApiTaskSpec } from '../api/task.ts'
import { asCount, asLabels, asList, asObject, asText } from './read-field.ts'

/**
 * `type`: bind, volume, tmpfs, npipe, cluster. `source`: `''` for a volume without a name, and for types without a
 * source. `sizeBytes`: the limit of a tmpfs. 0: no limit.
 */
export type Mount = {
  readonly type: string
  readonly source: string
  readonly target: string
  readonly isReadOnly: boolean
  readonly sizeBytes: number
  /** The driver of a volume. `''` if the mount names none. */
  readonly driver: string
  /** The folder of the volume that is mounted. Left out for the whole volume. */
  readonly subpath?: string
  /** The options of the volume name a share of the network, such as NFS. */
  readonly isNetworkShare?: true
  /** The volume is `external` in its stack, so it may be a share that was created by hand. */
  readonly mayBeShared?: boolean
  /** A template gives the source another name on each node. */
  readonly isPerNode?: true
  readonly dataAfterMove: DataAfterMove
}

/**
 * The data that a task finds in a mount after it was started on another node.
 *
 * - `volume`: an empty volume, or an old one where the service ran before. The data stays in the volume of the first
 *   node.
 * - `path`: the data of that node at this path. If the path does not exist, the engine rejects the task.
 * - `task-volume`: an empty volume, even on the same node. The engine deletes an anonymous volume with the old task,
 *   and a name with the ID of the task is never used again.
 * - `files`: like `path`, but the service only reads it: the mount is read-only, or is a configuration file.
 * - `shared`: the same data as before, because the user has named the path as shared by all nodes.
 * - `none`: the same data as before, or nothing that a service stores: network shares, plugin volumes, tmpfs, sockets,
 *   devices.
 */
export type DataAfterMove = 'volume' | 'path' | 'task-volume' | 'files' | 'shared' | 'none'

export const readMounts = (
  raw: NonNullable<ApiTaskSpec['ContainerSpec']>['Mounts'],
  sharedPaths: readonly string[] = [],
  isInStack = false,
): readonly Mount[] =>
  asList(raw).map(element => {
    const mount = asObject(element)
    const subpath = asText(asObject(mount.VolumeOptions).Subpath)
    const driver = asObject(asObject(mount.VolumeOptions).DriverConfig)
    return {
      type: asText(mount.Type),
      source: asText(mount.Source),
      target: asText(mount.Target),
      isReadOnly: mount.ReadOnly === true,
      sizeBytes: asCount(asObject(mount.TmpfsOptions).SizeBytes),
      driver: asText(driver.Name),
      ...(subpath !== '' && { subpath }),
      ...(isNetworkShare(asLabels(driver.Options)) && { isNetworkShare: true }),
      ...(isInStack && isExternal(mount) && { mayBeShared: true }),
      ...(asText(mount.Source).includes('.Node.') && { isPerNode: true }),
      dataAfterMove: readMountData(mount, sharedPaths),
    }
  })

/**
 * A deploy gives each named volume of a stack options, and labels unless it is `external`.
 * Source: docker/cli cli/compose/convert/volume.go (handleVolumeToMount)
 */
const isExternal = (mount: Partial<ApiMount>): boolean =>
  readMountData(mount) === 'volume' && mount.VolumeOptions != null && mount.VolumeOptions.Labels == null

/** A volume that was created by hand counts as `volume`, because the service has only its name. `judgeVolume` corrects that. */
export function readMountData(mount: Partial<ApiMount>, sharedPaths: readonly string[] = []): DataAfterMove {
  const source = asText(mount.Source)
  const isReadOnly = mount.ReadOnly === true
  if (mount.Type === 'bind') {
    const isSetting = SETTINGS_FILE.test(source) || mount.Target === '/etc/localtime'
    return dataOfPath(source, isReadOnly || isSetting, sharedPaths)
  }
  if (mount.Type !== 'volume') return 'none'
  const driver = asObject(asObject(mount.VolumeOptions).DriverConfig)
  // Volume plugins usually share storage between nodes.
  if (!['', 'local'].includes(asText(driver.Name))) return 'none'
  const options = asLabels(driver.Options)
  const { type = '', device = '' } = options
  if (IN_MEMORY.test(type) || isNetworkShare(options)) return 'none'
  if (device.startsWith('/dev/')) return isReadOnly ? 'files' : 'path'
  if (device !== '') return dataOfPath(device, isReadOnly, sharedPaths)
  if (source !== '' && !hasNameOfTask({ source })) return 'volume'
  return isReadOnly ? 'none' : 'task-volume'
}

/** Whether a template gives each task a new volume. The name of a task contains its ID. */
export const hasNameOfTask = ({ source }: Pick<Mount, 'source'>): boolean => /\.Task\.(?:ID|Name)\b/.test(source)

function dataOfPath(path: string, isReadOnly: boolean, sharedPaths: readonly string[]): DataAfterMove {
  if (BELONGS_TO_NODE.test(path) || (isReadOnly && EXISTS_ON_EVERY_NODE.test(path))) return 'none'
  if (sharedPaths.some(shared => isWithinPath(path, shared))) return 'shared'
  return isReadOnly ? 'files' : 'path'
}

/** Whether `path` is the folder itself, or lies below it. */
export const isWithinPath = (path: string, folder: string): boolean => normalise(path).startsWith(normalise(folder))

const normalise = (path: string): string => posix.normalize(`${path}/`)

/** Programs keep their state in `.json` files too, as Traefik does in `acme.json`. */
const SETTINGS_FILE =
  /(?:[^/]\.(?:conf|config|cfg|cnf|ini|toml|ya?ml|xml|hcl|properties|pem|crt|cer|cert|key|pub|p12|pfx|jks)|\.env)$/i

/** The local driver passes its options to mount(2). Source: moby/moby volume/local/local_unix.go (getMountOptions) */
export const isNetworkShare = ({ type = '', o = '', device = '' }: Readonly<Record<string, string>>): boolean =>
  NETWORK_FILE_SYSTEM.test(type) || /(?:^|,)addr=/.test(o) || /^(?:\/\/|\\\\|[^/]*:)/.test(device)

const NETWORK_FILE_SYSTEM =
  /^(?:fuse\.)?(?:nfs|cifs|smb|ceph|gluster|9p|virtiofs|lustre|beegfs|moosefs|juicefs|s3fs|sshfs|davfs|afs|ocfs2|gfs2)/
const IN_MEMORY = /^(?:tmpfs|ramfs)$/

/**
 * Sockets, devices, and data of the machine or its engine. A service that mounts them needs those of the node it runs
 * on.
 */
const BELONGS_TO_NODE =
  /^(?:\/|(?:\/var)?\/run(?:\/.*)?|\/(?:dev|proc|sys|boot|lib\/modules)(?:\/.*)?|\/etc\/(?:localtime|timezone|machine-id|hostname|hosts|resolv\.conf)|\/var\/lib\/docker(?:\/(?!volumes\/.).*)?|.*\.sock(?:et)?)$/

const EXISTS_ON_EVERY_NODE =
  /^\/(?:bin|etc|home|lib(?:64)?|media|mnt|opt|root|sbin|srv|tmp|usr(?:\/.*)?|var|etc\/(?:ssl|pki|passwd|group|os-release)(?:\/.*)?|var\/(?:log|lib))\/?$/
