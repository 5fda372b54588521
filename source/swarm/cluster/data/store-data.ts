/* Finds the storage that holds the data folder of a service. Plans, confirmations and the doctor compare its answers. */

import { posix } from 'node:path'
import type { ApiServiceSpec } from '../../api/service.ts'
import {
  findDefaultDataPath,
  guessStore,
  hasKnownFolder,
  isOfficialDatabase,
  listStoresAt,
  type Store,
} from '../../rules/data-folders.ts'
import { startsServer, storesNothing } from '../../rules/store-commands.ts'
import { hasNameOfTask, isWithinPath, type Mount } from '../../snapshot/mount.ts'
import { asList, asText, asTexts } from '../../snapshot/read-field.ts'
import { isJob, type Service } from '../../snapshot/service.ts'
import { hasContainer } from '../../snapshot/task.ts'
import type { ClusterService } from '../cluster.ts'
import { type Inventory, NO_INVENTORY } from './inventory.ts'

export type DataFolder = {
  /** In the container. */
  readonly path: string
  readonly storage: MountedStorage | TaskStorage | { readonly kind: 'unknown' }
  /** `null` for another image that declares the volume of a store. It is often a tool for backups. */
  readonly store: Store | null
  readonly owner: DataOwner
  /** The service certainly runs the server of the store. */
  readonly isServer: boolean
  /** The path has the hostname of the container, and each task gets another one. */
  readonly isPerTask: boolean
}

/** `database`: a well-known store that is seldom a cache. `other`: any other program, or an unknown command. */
export type DataOwner = 'database' | 'cache' | 'other'

export type MountedStorage = {
  readonly kind: 'mount'
  readonly mount: Mount
  /** The data folder in the volume, or below the mounted path of the node. */
  readonly pathInSource: string
}

/** Storage that is deleted with each task. `image-volume`: an anonymous volume that the image declares. */
type TaskStorage = {
  readonly kind: 'image-volume' | 'container'
  /** The place for the missing mount. */
  readonly target: string
  /**
   * - `certain`: a container has the volume, or the table of stores describes this very image.
   * - `probable`: only the name of the image suggests it, or a setting may move the data into a mount.
   * - `possible`: a mount below the folder may have all the data.
   */
  readonly certainty: 'certain' | 'probable' | 'possible'
}

/** `volumes`: the data folders at which a running container has a volume. */
type ContainerFacts = { readonly volumes?: readonly string[] | undefined; readonly hostname?: string | undefined }

/** `null` if neither the image nor its container suggests a store, or if the command stores nothing. */
export function findDataFolder(service: Service, { volumes, hostname }: ContainerFacts = {}): DataFolder | null {
  const { variables, words } = readContainer(service)
  const targets = service.mounts.map(({ target }) => target)
  const store = guessStore(service.image, volumes ?? targets)
  const folder = store?.folder ?? volumes?.find(volume => !targets.includes(volume))
  if (folder === undefined || storesNothing(words)) return null
  const setPath = findSetPath(service, store === null ? listStoresAt(folder) : [store])
  const ownHostname = service.settings.hostname.replaceAll(SERVICE_NAME, service.name) || hostname
  const path =
    store?.findServerFolder?.(variables, ownHostname ?? DEFAULT_HOSTNAME) ??
    setPath ??
    (store === null ? folder : findDefaultDataPath(store, service.image, targets))
  const isUnread = store !== null && hasUnreadSetting(service, store)
  const isServer = store !== null && !isUnread && startsServer(words, store)
  const facts = { path, store, isServer }
  return {
    ...facts,
    storage: findStorage(service, { ...facts, folder, volumes, isSet: setPath !== null, isUnread }),
    owner: store?.isOftenCache ? 'cache' : isServer ? 'database' : 'other',
    isPerTask: !isUnread && (path.includes(DEFAULT_HOSTNAME) || hasNameOfTask({ source: path })),
  }
}

/** `null` unless the service is meant to run the server of a well-known store now: it is no job, and is not at 0. */
export function findServedFolder(service: Service): DataFolder | null {
  const isStopped = service.mode.kind === 'replicated' && service.mode.replicas === 0
  const data = isJob(service) || isStopped ? null : findDataFolder(service)
  return data?.isServer ? data : null
}

/** Stands for the hostname that Docker gives to a container. */
const DEFAULT_HOSTNAME = '<container ID>'
const SERVICE_NAME = /\{\{ *\.Service\.Name *\}\}/g

/** `folder`: the default of the image. `isSet`: a setting names `path`. `isUnread`: see `hasUnreadSetting`. */
type Clues = Pick<DataFolder, 'path' | 'store' | 'isServer'> &
  Pick<ContainerFacts, 'volumes'> & { readonly folder: string; readonly isSet: boolean; readonly isUnread: boolean }

function findStorage(service: Service, clues: Clues): DataFolder['storage'] {
  const { path, store, folder, volumes, isUnread } = clues
  const written = service.mounts.filter(mayGetData)
  if (isUnread && written.length > 0) return { kind: 'unknown' }
  const hasVolume = volumes?.includes(folder) ?? listStoresAt(folder).some(one => one === store)
  const isInVolume = hasVolume && isWithinPath(path, folder)
  // The volume of the image hides a mount above it.
  const [mount] = service.mounts
    .filter(({ target }) => isWithinPath(path, target) && (!isInVolume || isWithinPath(target, folder)))
    .toSorted((one, other) => other.target.length - one.target.length)
  if (mount !== undefined) return { kind: 'mount', mount, pathInSource: findPathInSource(mount, path) }
  // If the table lacks the setting of a store, any setting that names a mount probably moves the data there.
  if (store !== null && store.setting === undefined && written.some(one => isNamed(one, service)))
    return { kind: 'unknown' }
  const inFolder = written.filter(({ target }) => isWithinPath(target, folder))
  return {
    kind: isInVolume ? 'image-volume' : 'container',
    target: isInVolume && inFolder.length === 0 ? folder : path,
    certainty: rateTaskStorage(service, clues, inFolder),
  }
}

/** `inFolder`: the mounts below the folder of the image that may get data. */
function rateTaskStorage(service: Service, clues: Clues, inFolder: readonly Mount[]): TaskStorage['certainty'] {
  const { path, store, folder, volumes, isSet, isServer } = clues
  const isSeen = volumes?.includes(folder) === true
  const needsWholeFolder = store?.needsWholeFolder && (isSeen || hasKnownFolder(store, service.image))
  if (!isSet && inFolder.some(mount => !needsWholeFolder || isNamed(mount, service))) return 'possible'
  if (!isSet && mayMoveData(service)) return 'probable'
  const hasMountBelow = service.mounts.some(({ target, isReadOnly }) => !isReadOnly && isWithinPath(target, path))
  const isTableProof = isOfficialDatabase(service.image) && isServer && !readContainer(service).isPartial
  return isSeen || (isTableProof && !hasMountBelow) ? 'certain' : 'probable'
}

/** Whether a configuration file, or a setting that the table lacks, may move the data into a mount. */
function mayMoveData(service: Service): boolean {
  if (!service.mounts.some(mayGetData)) return false
  const hasFile = listFileTargets(service).some(target => CONFIGURATION.test(target))
  return hasFile || [...service.mounts, ...service.configs].some(file => isNamed(file, service))
}

const mayGetData = ({ type, target, isReadOnly, dataAfterMove }: Mount): boolean =>
  !isReadOnly &&
  type !== 'tmpfs' &&
  dataAfterMove !== 'files' &&
  !OTHER_PURPOSE.test(target) &&
  !CONFIGURATION.test(target)

const OTHER_PURPOSE = /\/(?:backups?|dumps?|conf(?:ig|\.d)?|scripts?|logs?|docker-entrypoint-initdb\.d)\/?$/
const CONFIGURATION =
  /\.(?:conf|cnf|ini)$|^\/conf$|^\/etc\/(?:postgresql|mysql|my\.cnf\.d|redis|cassandra)\b|\/elasticsearch\.yml$/

const listFileTargets = ({ mounts, configs, secrets }: Service): readonly string[] =>
  [...mounts, ...configs, ...secrets].map(({ target }) => target)

const isNamed = ({ target }: Pick<Mount, 'target'>, service: Service): boolean =>
  formatSettings(service).includes(target)

const findPathInSource = ({ subpath = '', target }: Mount, path: string): string =>
  posix.resolve('/', subpath, posix.relative(posix.resolve('/', target), path))

/** `null` unless a mount of the spec has the folder. */
export const selectMounted = (data: DataFolder | null): MountedStorage | null =>
  data?.storage.kind === 'mount' ? data.storage : null

export type TaskData = TaskStorage & Pick<DataFolder, 'owner'>

/** The data that each task of a service probably deletes; `null` if there is none. */
export function findTaskData(service: Service, { nodes }: Inventory): TaskData | null {
  const volumes = [...nodes.values()].find(node => node.volumes.has(service.id))?.volumes.get(service.id)
  const data = findDataFolder(service, { volumes })
  if (data === null || !('certainty' in data.storage) || data.storage.certainty === 'possible') return null
  return { ...data.storage, owner: data.owner }
}

export const mayKeepDataInTasks = (service: Service): boolean => findTaskData(service, NO_INVENTORY) !== null

/** The data of a store that the next task does not find in its mount. `hostname`: setting it keeps the data. */
export type TaskFolder = { readonly hostname: string | null }

/** `null` unless a running task has such data. In the network `host`, a container has the hostname of its node. */
export function findTaskFolder({ service, slots, kind }: ClusterService): TaskFolder | null {
  const data = findDataFolder(service)
  const mount = selectMounted(data)?.mount
  if (kind !== 'server' || !data?.isPerTask || !data.isServer || mount === undefined) return null
  if (mount.dataAfterMove === 'task-volume' || mount.type === 'tmpfs') return null
  const [task, ...others] = slots.flatMap(({ runningTasks }) => runningTasks)
  if (task === undefined || task.networkDrivers.includes('host')) return null
  const isNamedByDocker = service.settings.hostname === '' && hasContainer(task)
  return { hostname: isNamedByDocker && others.length === 0 ? task.containerId.slice(0, 12) : null }
}

/** A script may add the option for the folder, and a recording has no variables or arguments. */
function hasUnreadSetting(service: Service, store: Store): boolean {
  if (store.unreadSetting === undefined) return false
  const { words, isPartial } = readContainer(service)
  const mayAddOption = !startsServer(words, store) && findSetPath(service, [store]) === null
  if (isPartial || (store.folderWithoutOption !== undefined && mayAddOption)) return true
  return store.unreadSetting.test([formatSettings(service), ...listFileTargets(service)].join('\n'))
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
