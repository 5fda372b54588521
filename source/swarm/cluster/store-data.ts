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
import { storesNothing } from '../rules/store-commands.ts'
import { isWithinPath, type Mount } from '../snapshot/mount.ts'
import { asList, asText, asTexts } from '../snapshot/read-field.ts'
import type { Service } from '../snapshot/service.ts'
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
}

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
    return hasMountForFolder(service, folder) ? [] : { path: folder, isInVolume: true }
  })
  if (unmounted.length === 0) return null
  const place = unmounted.some(({ isInVolume }) => isInVolume) ? 'image-volume' : 'container'
  const isSeen = seen !== undefined && !unmounted.every(({ mayBeElsewhere }) => mayBeElsewhere)
  return { folders: unmounted.map(({ path }) => path), place, isSeen }
}

/** A folder with data that no mount has. `mayBeElsewhere`: a configuration file may move the data into a mount. */
type Unmounted = { readonly path: string; readonly isInVolume: boolean; readonly mayBeElsewhere?: boolean }

/** A mount beside the data of such a store, or within it, counts only if a setting names the mount. */
function checkWholeFolder(service: Service, store: Store): Unmounted | null {
  const { mounts, configs, image } = service
  const path = findDefaultDataPath(
    store,
    image,
    mounts.map(({ target }) => target),
  )
  const written = mounts.filter(mount => mayHoldData(mount) && !CONFIGURATION.test(mount.target))
  const isNamed = ({ target }: Mount): boolean =>
    isWithinPath(target, store.folder) && formatSettings(service).includes(target)
  if (findMountOfPath(service, path, store.folder) !== null || written.some(isNamed)) return null
  if (written.length === 0) return { path: store.folder, isInVolume: true }
  const hasConfiguration = [...mounts, ...configs].some(({ target }) => CONFIGURATION.test(target))
  return { path, isInVolume: true, mayBeElsewhere: hasConfiguration }
}

const CONFIGURATION = /\.(?:conf|cnf)$|^\/etc\/(?:postgresql|mysql|my\.cnf\.d)\b/

/** Whether the name of its image suggests that a service has data which each of its tasks deletes. */
export const mayKeepDataInTasks = (service: Service): boolean => findTaskData(service, NO_INVENTORY) !== null

/** The place of a store's data in one of its mounts. */
export type MountedData = {
  readonly mount: Mount
  /** The store's folder in the volume, or below the mounted path of the node. */
  readonly pathInSource: string
}

type StoreData = {
  readonly path: string
  /** False if the store may have another folder. */
  readonly isKnown: boolean
  /** `null` if no mount has the folder. */
  readonly mounted: MountedData | null
}

/** `null` if the service is not a well-known store. */
export function findStoreData(service: Service): StoreData | null {
  const store = guessStore(service.image)
  if (store === null) return null
  const setPath = findSetPath(service, [store])
  const path = setPath ?? findDefaultDataPath(store, service.image)
  const isKnown = setPath !== null || hasKnownFolder(store, service.image)
  const mount = findMountOfPath(service, path, guessDataFolder(service.image))
  if (mount === null) return { path, isKnown, mounted: null }
  const pathInSource = posix.resolve('/', mount.subpath ?? '', posix.relative(posix.resolve('/', mount.target), path))
  return { path, isKnown, mounted: { mount, pathInSource } }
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
  return isMounted ? null : { folders: [path], place: 'container', isSeen: false }
}

/** The folder that the service sets for one of these stores. Of several values, the last one counts. */
function findSetPath(service: Service, stores: readonly Store[]): string | null {
  const matches = stores.flatMap(({ setting }) => (setting ? [...formatSettings(service).matchAll(setting)] : []))
  return matches.at(-1)?.[1]?.replaceAll(RANGE_OF_DRIVES, '$1') ?? null
}

const RANGE_OF_DRIVES = /\{(\w+)\.\.\.\w+\}/g

/** A line for each variable, and one for the command. */
function formatSettings(service: Service): string {
  const { variables, words } = readContainer(service)
  return [...variables, words.join(' ')].join('\n')
}

function readContainer({ specs }: Service): {
  readonly variables: readonly string[]
  readonly words: readonly string[]
} {
  const { Env, Command, Args } = (specs.present as ApiServiceSpec | undefined)?.TaskTemplate?.ContainerSpec ?? {}
  return { variables: asTexts(Env), words: [...asList(Command), ...asList(Args)].map(asText) }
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
