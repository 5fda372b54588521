/* Finds where a well-known store keeps its data: in a mount, in an anonymous volume of its image, or in its container. */

import { posix } from 'node:path'
import type { ApiServiceSpec } from '../api/service.ts'
import {
  findDefaultDataPath,
  guessDataFolder,
  guessStore,
  hasKnownFolder,
  listStoresAt,
  type Store,
} from '../rules/data-folders.ts'
import { startsServer, storesNothing } from '../rules/store-commands.ts'
import { hasNameOfTask, isWithinPath, type Mount } from '../snapshot/mount.ts'
import { asList, asText, asTexts } from '../snapshot/read-field.ts'
import type { Service } from '../snapshot/service.ts'
import { hasContainer } from '../snapshot/task.ts'
import type { ClusterService } from './cluster.ts'
import { type Inventory, NO_INVENTORY } from './inventory.ts'

/** Data that is deleted with each task. */
type TaskData = {
  readonly folders: readonly string[]
  /** `image-volume`: the image declares an anonymous volume there. */
  readonly place: 'image-volume' | 'container'
  /**
   * A container has the volume of a store. Otherwise the name of the image is the only evidence, or a configuration
   * file may name another folder.
   */
  readonly isSeen: boolean
  readonly owner: DataOwner
}

/** `database`: a well-known store that is seldom a cache. `other`: any other program, or an unknown command. */
export type DataOwner = 'database' | 'cache' | 'other'

/** `null` if the service stores nothing, or if its data is in a mount. */
export function findTaskData(service: Service, { nodes }: Inventory): TaskData | null {
  if (storesNothing(readContainer(service).words)) return null
  const seen = [...nodes.values()].find(({ volumes }) => volumes.has(service.id))?.volumes.get(service.id)
  const declared = seen ?? [guessDataFolder(service.image) ?? []].flat()
  if (declared.length === 0) return guessContainerData(service)
  const store = guessStore(service.image)
  const unmounted = declared.flatMap((folder): Unmounted | readonly [] => {
    const path = findSetPath(service, store?.folder === folder ? [store] : listStoresAt(folder))
    if (path !== null)
      return findMountOfPath(service, path, folder) === null ? { path, isInVolume: isWithinPath(path, folder) } : []
    const isFolderKnown = store?.folder === folder && (seen !== undefined || hasKnownFolder(store, service.image))
    if (isFolderKnown && store.needsWholeFolder) return checkWholeFolder(service, store) ?? []
    return hasMountForFolder(service, folder)
      ? []
      : { path: folder, isInVolume: true, mayBeElsewhere: mayConfigureFolder(service) }
  })
  if (unmounted.length === 0) return null
  const place = unmounted.some(({ isInVolume }) => isInVolume) ? 'image-volume' : 'container'
  const isSeen = seen !== undefined && !unmounted.every(({ mayBeElsewhere }) => mayBeElsewhere)
  return { folders: unmounted.map(({ path }) => path), place, isSeen, owner: findOwner(service, store) }
}

/** An unknown image with the volume of a store is often a tool for backups. */
function findOwner(service: Service, store: Store | null): DataOwner {
  if (store === null) return 'other'
  if (store.isOftenCache) return 'cache'
  return startsServer(readContainer(service).words, store) && !hasUnreadSetting(service, store) ? 'database' : 'other'
}

/** A folder with data that no mount has. `mayBeElsewhere`: a configuration file may move the data into a mount. */
type Unmounted = { readonly path: string; readonly isInVolume: boolean; readonly mayBeElsewhere?: boolean }

/** A mount beside the data of such a store, or within it, counts only if a setting names the mount. */
function checkWholeFolder(service: Service, store: Store): Unmounted | null {
  const { mounts, image } = service
  const path = findDefaultDataPath(
    store,
    image,
    mounts.map(({ target }) => target),
  )
  const written = listWrittenMounts(service)
  const isNamed = ({ target }: Mount): boolean =>
    isWithinPath(target, store.folder) && formatSettings(service).includes(target)
  if (findMountOfPath(service, path, store.folder) !== null || written.some(isNamed)) return null
  if (written.length === 0) return { path: store.folder, isInVolume: true }
  return { path, isInVolume: true, mayBeElsewhere: mayConfigureFolder(service) }
}

const listWrittenMounts = ({ mounts }: Service): readonly Mount[] =>
  mounts.filter(mount => mayHoldData(mount) && !CONFIGURATION.test(mount.target))

/** Whether a configuration file may move the data into a mount. */
const mayConfigureFolder = (service: Service): boolean =>
  listWrittenMounts(service).length > 0 && listFileTargets(service).some(target => CONFIGURATION.test(target))

const listFileTargets = ({ mounts, configs, secrets }: Service): readonly string[] =>
  [...mounts, ...configs, ...secrets].map(({ target }) => target)

const CONFIGURATION = /\.(?:conf|cnf)$|^\/etc\/(?:postgresql|mysql|my\.cnf\.d)\b/

/** Whether the name of its image suggests that a service has data which each of its tasks deletes. */
export const mayKeepDataInTasks = (service: Service): boolean => findTaskData(service, NO_INVENTORY) !== null

/** The place of a store's data in one of its mounts. */
export type MountedData = {
  readonly mount: Mount
  /** The store's folder in the volume, or below the mounted path of the node. */
  readonly pathInSource: string
}

export type StoreData = Pick<Store, 'folderOption'> & {
  readonly path: string
  /** False if the store may have another folder. */
  readonly isKnown: boolean
  /** The path has the hostname of the container, and each task gets another one. */
  readonly isPerTask: boolean
  /** The service certainly runs the server of the store. */
  readonly isServer: boolean
  readonly owner: DataOwner
  /** `null` if no mount has the folder. */
  readonly mounted: MountedData | null
}

/** Stands for the hostname that Docker gives to a container. */
const DEFAULT_HOSTNAME = '<container ID>'
const SERVICE_NAME = /\{\{ *\.Service\.Name *\}\}/g

/** `null` if the service is not a well-known store, or if its spec does not show the folder. */
export function findStoreData(service: Service, defaultHostname = DEFAULT_HOSTNAME): StoreData | null {
  const store = guessStore(service.image)
  const { variables, words } = readContainer(service)
  if (store === null || storesNothing(words) || hasUnreadSetting(service, store)) return null
  const hostname = service.settings.hostname.replaceAll(SERVICE_NAME, service.name) || defaultHostname
  const setPath = store.findServerFolder?.(variables, hostname) ?? findSetPath(service, [store])
  const path = setPath ?? findDefaultDataPath(store, service.image)
  const mount = findMountOfPath(service, path, guessDataFolder(service.image))
  return {
    ...(store.folderOption !== undefined && { folderOption: store.folderOption }),
    path,
    isKnown: setPath !== null || hasKnownFolder(store, service.image),
    isPerTask: path.includes(DEFAULT_HOSTNAME) || hasNameOfTask({ source: path }),
    isServer: startsServer(words, store),
    owner: findOwner(service, store),
    mounted: mount && { mount, pathInSource: findPathInSource(mount, path) },
  }
}

const findPathInSource = ({ subpath = '', target }: Mount, path: string): string =>
  posix.resolve('/', subpath, posix.relative(posix.resolve('/', target), path))

/** A script may add the option for the folder, and a recording has no variables or arguments. */
function hasUnreadSetting(service: Service, store: Store): boolean {
  if (store.unreadSetting === undefined) return false
  const { words, isPartial } = readContainer(service)
  const mayAddOption = !startsServer(words, store) && findSetPath(service, [store]) === null
  if (isPartial || (store.folderWithoutOption !== undefined && mayAddOption)) return true
  return store.unreadSetting.test([formatSettings(service), ...listFileTargets(service)].join('\n'))
}

/** The data of a store that the next task does not find in its mount. `hostname`: setting it keeps the data. */
export type TaskFolder = { readonly hostname: string | null }

/** `null` unless a running task has such data. In the network `host`, a container has the hostname of its node. */
export function findTaskFolder({ service, slots, kind }: ClusterService): TaskFolder | null {
  const data = findStoreData(service)
  if (kind !== 'server' || !data?.isPerTask || !data.isServer || data.mounted === null) return null
  if (data.mounted.mount.dataAfterMove === 'task-volume' || data.mounted.mount.type === 'tmpfs') return null
  const [task, ...others] = slots.flatMap(({ runningTasks }) => runningTasks)
  if (task === undefined || task.networkDrivers.includes('host')) return null
  const isNamedByDocker = service.settings.hostname === '' && hasContainer(task)
  return { hostname: isNamedByDocker && others.length === 0 ? task.containerId.slice(0, 12) : null }
}

/** Finds the unmounted data of a store whose image declares no volume. */
function guessContainerData(service: Service): TaskData | null {
  const store = guessStore(service.image)
  if (store === null) return null
  const path = findSetPath(service, [store]) ?? store.folder
  // If its setting is unknown, any setting that names a mount probably moves the data there.
  const isNamed = ({ target }: Mount): boolean =>
    store.setting === undefined && formatSettings(service).includes(target)
  const isMounted =
    findMountOfPath(service, path, null) !== null ||
    hasMountForFolder(service, path) ||
    service.mounts.some(mount => !mount.isReadOnly && isNamed(mount))
  return isMounted ? null : { folders: [path], place: 'container', isSeen: false, owner: findOwner(service, store) }
}

/** The folder that the service sets for one of these stores. Of several values, the last one counts. */
function findSetPath(service: Service, stores: readonly Store[]): string | null {
  const matches = stores.flatMap(({ setting }) => (setting ? [...formatSettings(service).matchAll(setting)] : []))
  const path = matches.at(-1)?.[1]?.replaceAll(RANGE_OF_DRIVES, '$1') ?? null
  const [store] = stores
  if (store?.folderWithoutOption === undefined) return path
  const { words } = readContainer(service)
  if (path === null && (words.length === 0 || !startsServer(words, store))) return null
  return posix.resolve('/', service.settings.workingDirectory || store.folder, path ?? store.folderWithoutOption)
}

const RANGE_OF_DRIVES = /\{(\w+)\.\.\.\w+\}/g

/** A line for each variable, and one for the command. */
function formatSettings(service: Service): string {
  const { variables, words } = readContainer(service)
  return [...variables, words.join(' ')].join('\n')
}

/** `isPartial`: a recording has left out variables or words. */
type Container = {
  readonly variables: readonly string[]
  readonly words: readonly string[]
  readonly isPartial: boolean
}

function readContainer({ specs }: Service): Container {
  const { ContainerSpec, LeftOut } = (specs.present as ApiServiceSpec | undefined)?.TaskTemplate ?? {}
  const { Env, Command, Args } = ContainerSpec ?? {}
  return {
    variables: asTexts(Env),
    words: [...asList(Command), ...asList(Args)].map(asText),
    isPartial: Object.keys(LeftOut ?? {}).some(path => /^ContainerSpec\.(?:Env|Command|Args)$/.test(path)),
  }
}

/** The innermost mount that has the path. `declared`: the volume of the image, which hides a mount above it. */
function findMountOfPath({ mounts }: Service, path: string, declared: string | null): Mount | null {
  const isHidden = ({ target }: Mount): boolean =>
    declared !== null && isWithinPath(path, declared) && !isWithinPath(target, declared)
  const [innermost = null] = mounts
    .filter(mount => isWithinPath(path, mount.target) && !isHidden(mount))
    .toSorted((one, other) => other.target.length - one.target.length)
  return innermost
}

/** A mount below the folder counts if the store may write its data there. */
const hasMountForFolder = ({ mounts }: Service, folder: string): boolean =>
  mounts.some(mount => isWithinPath(mount.target, folder) && (isWithinPath(folder, mount.target) || mayHoldData(mount)))

const mayHoldData = ({ target, isReadOnly, dataAfterMove }: Mount): boolean =>
  !isReadOnly && dataAfterMove !== 'files' && !OTHER_PURPOSE.test(target)

const OTHER_PURPOSE = /\/(?:backups?|dumps?|conf(?:ig|\.d)?|scripts?|logs?|docker-entrypoint-initdb\.d)\/?$/
