import { memoize, memoizeText } from '../../basics/memoize.ts'
import type { ApiServiceSpec } from '../api/service.ts'
import { createImageMatcher, mayBeLocal, type NodeImage } from '../nodes/unused-images.ts'
import { guessDataFolder, guessUndeclaredFolder } from '../rules/data-folders.ts'
import { normaliseImage, registryOf } from '../rules/images.ts'
import type { Mount } from '../snapshot/mount.ts'
import { isWithinPath } from '../snapshot/mount.ts'
import { asTexts } from '../snapshot/read-field.ts'
import type { Service } from '../snapshot/service.ts'
import { hasContainer, type Task } from '../snapshot/task.ts'
import type { ClusterNode } from './cluster.ts'

/** The facts about images and data that no spec has. It has only the images and nodes that were asked for. */
export type Inventory = {
  /** By image. */
  readonly registry: ReadonlyMap<string, { readonly status: PullStatus }>
  /** By node ID. */
  readonly nodes: ReadonlyMap<string, NodeInventory>
}

/**
 * Whether the manager can pull an image without a login. `asked`: the answer has not arrived. `refused`: the registry
 * asks for a login. Docker Hub does that for an unknown name too.
 */
export type PullStatus = 'asked' | 'pullable' | 'refused' | 'unpullable' | 'unknown'

export type NodeInventory = {
  readonly images: readonly NodeImage[]
  /** By service ID, for the services that run on the node: the data folders at which a container has a volume. */
  readonly volumes: ReadonlyMap<string, readonly string[]>
}

export type ServiceContainer = Pick<Task, 'serviceId' | 'containerId' | 'image'>

export const NO_INVENTORY = { registry: new Map<string, never>(), nodes: new Map<string, never>() } satisfies Inventory

/** Whether a node runs or lists an image; `null` if it does not run the image and was not read. */
export function hasImage(entry: ClusterNode, image: string, { nodes }: Inventory): boolean | null {
  if (runsImage(entry, image)) return true
  const listed = nodes.get(entry.node.id)
  return listed === undefined ? null : createImageSearch(listed)(image)
}

export const isPullFailing = (image: string, { registry }: Inventory): boolean =>
  ['refused', 'unpullable'].includes(registry.get(image)?.status ?? '')

/** Whether a refused image came from its registry: its name has the registry's host, or a node has pulled it. */
export function isPrivateImage(image: string, { registry, nodes }: Inventory): boolean {
  if (registry.get(image)?.status !== 'refused') return false
  return image.startsWith(`${registryOf(image)}/`) || createPullSearch(nodes)(image)
}

const createPullSearch = memoize((nodes: Inventory['nodes']) => {
  const pulled = [...nodes.values()].flatMap(({ images }) => images.filter(image => !mayBeLocal(image)))
  const distinct = [...new Map(pulled.map(image => [`${image.id} ${image.tags}`, image])).values()]
  return memoizeText(image => distinct.some(createImageMatcher([image])))
})

/** Ended tasks don't count, because their image may have been pruned since. */
export const runsImage = (entry: ClusterNode, image: string): boolean =>
  listRunningImages(entry).has(normaliseImage(image))

const listRunningImages = memoize(
  ({ tasks }: ClusterNode) =>
    new Set(tasks.flatMap(({ state, image }) => (state === 'running' ? normaliseImage(image) : []))),
)

const createImageSearch = memoize(({ images }: NodeInventory) =>
  memoizeText(image => images.some(createImageMatcher([image]))),
)

/** `isSeen`: a container shows them. Otherwise they follow from the name of the image. */
export type ImageVolumes = { readonly folders: readonly string[]; readonly isSeen: boolean }

/** The data folders that are in anonymous volumes because the image declares them, and the spec has no mount for them. */
export function findImageVolumes(service: Service, { nodes }: Inventory): ImageVolumes {
  const seen = [...nodes.values()].find(({ volumes }) => volumes.has(service.id))?.volumes.get(service.id)
  const declared = seen ?? [guessDataFolder(service.image) ?? []].flat()
  return { folders: declared.filter(folder => !hasOwnStorage(service, folder)), isSeen: seen !== undefined }
}

/** A mount above the folder does not help, because the volume of the image hides it. */
function hasOwnStorage(service: Service, folder: string): boolean {
  const dataPath = folder.includes('postgresql') ? findPostgresPath(service) : undefined
  if (dataPath !== undefined && !isWithinPath(dataPath, folder)) return true
  return service.mounts.some(
    ({ target, isReadOnly, dataAfterMove }) =>
      isWithinPath(target, folder) && (isWithinPath(folder, target) || !(isReadOnly || dataAfterMove === 'files')),
  )
}

const findPostgresPath = ({ specs }: Service): string | undefined =>
  asTexts((specs.present as ApiServiceSpec | undefined)?.TaskTemplate?.ContainerSpec?.Env)
    .findLast(variable => variable.startsWith('PGDATA=/'))
    ?.slice('PGDATA='.length)

/** The folder in which a well-known store probably writes to its container. No node shows that. */
export function guessContainerData({ image, mounts, specs }: Service): string | null {
  const folder = guessUndeclaredFolder(image)
  if (folder === null) return null
  const { Env, Command, Args } = (specs.present as ApiServiceSpec | undefined)?.TaskTemplate?.ContainerSpec ?? {}
  const settings = [Env, Command, Args].flatMap(asTexts)
  // A setting that names a mount probably moves the data there.
  const hasData = ({ target }: Mount): boolean =>
    isWithinPath(folder, target) || isWithinPath(target, folder) || settings.some(text => text.includes(target))
  return mounts.some(mount => !mount.isReadOnly && hasData(mount)) ? null : folder
}

/** Whether the name of its image suggests that a service has data which each of its tasks deletes. */
export const mayKeepDataInTasks = (service: Service): boolean =>
  findImageVolumes(service, NO_INVENTORY).folders.length > 0 || guessContainerData(service) !== null

export const listTaskContainers = ({
  tasks,
}: ClusterNode): readonly { readonly taskId: string; readonly containerId: string }[] =>
  tasks.filter(hasContainer).map(({ id, containerId }) => ({ taskId: id, containerId }))

export const listServiceContainers = ({ tasks }: ClusterNode): readonly ServiceContainer[] =>
  tasks.filter(hasContainer).map(({ serviceId, containerId, image }) => ({ serviceId, containerId, image }))
