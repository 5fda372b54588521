import { memoize, memoizeText } from '../../../basics/memoize.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { isMissingImage } from '../../life/outcome.ts'
import { createImageMatcher, mayBeLocal, type NodeImage } from '../../nodes/unused-images.ts'
import { normaliseImage, registryOf } from '../../rules/images.ts'
import { hasContainer, type Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterNode, ClusterService } from '../cluster.ts'
import { listDeletedTasks } from '../updates/task-version.ts'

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

/** Whether a container of the image has run on the node in the last minutes, and no later task there has lacked the image. */
export function hasJustRunImage(entry: ClusterNode, owner: ClusterService, cluster: Cluster): boolean {
  const image = normaliseImage(owner.service.image)
  const [last] = [...entry.tasks, ...listDeletedTasks(owner, cluster)]
    .filter(task => task.nodeId === entry.node.id && normaliseImage(task.image) === image)
    .filter(({ containerId, error }) => containerId !== '' || isMissingImage(error))
    .toSorted((one, other) => other.createdAt - one.createdAt)
  return last !== undefined && !isMissingImage(last.error) && cluster.snapshot.takenAt - last.stateAt < JUST_RUN_MS
}

/** Hardly anyone prunes an image within this time after its use. */
const JUST_RUN_MS = 10 * MINUTE_MS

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

export const listTaskContainers = ({
  tasks,
}: ClusterNode): readonly { readonly taskId: string; readonly containerId: string }[] =>
  tasks.filter(hasContainer).map(({ id, containerId }) => ({ taskId: id, containerId }))

export const listServiceContainers = ({ tasks }: ClusterNode): readonly ServiceContainer[] =>
  tasks.filter(hasContainer).map(({ serviceId, containerId, image }) => ({ serviceId, containerId, image }))
