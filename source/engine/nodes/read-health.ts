import type { Labels } from '../../swarm/api/field.ts'
import type { NodeHealth } from '../../swarm/nodes/health.ts'
import { findUnusedImages, mayBeLocal, type NodeImage, summarizeImages } from '../../swarm/nodes/unused-images.ts'
import { asList, asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { type EngineResult, okResult } from '../engine.ts'
import type { EngineClient } from '../http/client.ts'
import { A_LIST, AN_OBJECT, requestTyped } from '../http/request.ts'
import { identifyEngine, type NodeLink } from './node-link.ts'

/** The facts of the last reading that the health of a node depends on. */
export type HealthContext = {
  /** As in `findUnusedImages`. */
  readonly neededImages: readonly string[]
  readonly endedTaskIds: readonly string[]
}

/** `manager`: the connected engine; `null` if it is this node. */
export async function readHealth(
  link: NodeLink,
  manager: EngineClient | null,
  { neededImages, endedTaskIds }: HealthContext,
  signal: AbortSignal,
): Promise<EngineResult<NodeHealth>> {
  const engine =
    manager === null ? okResult({ clock: { offsetMs: 0, errorMs: 0 } }) : await readEngineHealth(link, manager, signal)
  if (!engine.ok) return engine
  const disk = await link.readDisk(signal)
  const addresses = manager === null ? await link.readAddresses?.(signal) : undefined
  const images = await listImages(link.client, signal)
  const containers = await listContainers(link.client, signal)
  const unused = images.ok && containers.ok ? findUnused(images.value, containers.value, neededImages) : null
  return okResult({
    ...engine.value,
    disk,
    images: unused && summarizeImages(unused),
    ...(containers.ok && findUnmanagedContainers(containers.value, endedTaskIds)),
    ...(addresses?.length && { addresses }),
  })
}

type ListedContainer = {
  readonly Id?: string
  readonly Names?: readonly string[]
  readonly ImageID?: string
  readonly State?: string
  readonly Labels?: Labels
}

/** Finds the running containers that Swarm does not manage. */
function findUnmanagedContainers(
  containers: readonly ListedContainer[],
  endedTaskIds: readonly string[],
): Pick<NodeHealth, 'otherContainers' | 'leftoverTaskIds'> {
  const running = containers.filter(({ State }) => State === 'running')
  const taskIds = running.map(readTaskId)
  return {
    otherContainers: running.filter(container => readTaskId(container) === '').map(nameContainer),
    leftoverTaskIds: endedTaskIds.filter(id => taskIds.includes(id)),
  }
}

const readTaskId = ({ Labels }: ListedContainer): string => asText(asObject(Labels)['com.docker.swarm.task.id'])

const nameContainer = ({ Names, Id }: ListedContainer): string =>
  asText(asList(Names)[0]).replace(/^\//, '') || asText(Id).slice(0, 12)

/** The node reads its clock between two readings of the manager's. The clock of this machine does not matter. */
async function readEngineHealth(
  link: NodeLink,
  manager: EngineClient,
  signal: AbortSignal,
): Promise<EngineResult<Pick<NodeHealth, 'clock' | 'lacksMemoryCgroup'>>> {
  const before = await identifyEngine(manager, signal)
  const node = await link.identify(signal)
  if (!node.ok) return node
  const after = await identifyEngine(manager, signal)
  const memory = node.value.lacksMemoryCgroup && ({ lacksMemoryCgroup: true } as const)
  if (!before.ok || !after.ok || [before, node, after].some(({ value }) => value.time === 0))
    return okResult({ ...memory, clock: null })
  const [from, to] = [before.value.time, after.value.time]
  const clock = { offsetMs: Math.round(node.value.time - (from + to) / 2), errorMs: Math.ceil(Math.abs(to - from) / 2) }
  return okResult({ ...memory, clock })
}

/** Does not use `/system/df`: before API 1.42 it measures all volumes too, which can take minutes. */
export async function listUnusedImages(
  client: EngineClient,
  neededImages: readonly string[],
  signal: AbortSignal,
): Promise<EngineResult<readonly NodeImage[]>> {
  const images = await listImages(client, signal)
  if (!images.ok) return images
  const containers = await listContainers(client, signal)
  return containers.ok ? okResult(findUnused(images.value, containers.value, neededImages)) : containers
}

const listImages = (client: EngineClient, signal: AbortSignal): Promise<EngineResult<readonly object[]>> =>
  requestTyped<readonly object[]>(client, {
    path: '/images/json',
    run: docker => docker.listImages({ 'shared-size': true }),
    shape: A_LIST,
    signal,
  })

const listContainers = (client: EngineClient, signal: AbortSignal): Promise<EngineResult<readonly ListedContainer[]>> =>
  requestTyped<readonly ListedContainer[]>(client, {
    path: '/containers/json',
    run: docker => docker.listContainers({ all: true }),
    shape: A_LIST,
    signal,
  })

function findUnused(
  images: readonly object[],
  containers: readonly ListedContainer[],
  neededImages: readonly string[],
): readonly NodeImage[] {
  const usedIds = containers.map(({ ImageID }) => asText(ImageID))
  return findUnusedImages(images, usedIds, neededImages)
}

type InspectedImage = { readonly Id?: string; readonly Identity?: { readonly Pull?: readonly object[] } }

/**
 * Since API 1.53, containerd's image store reports the registries of an image. This takes a call for each image. An
 * image without an answer may still be local.
 * Source: moby/moby daemon/containerd/image_identity.go
 */
export async function markPulledImages(
  client: EngineClient,
  images: readonly NodeImage[],
  signal: AbortSignal,
): Promise<readonly NodeImage[]> {
  const pulledIds = new Set<string>()
  for (const { id } of images.filter(mayBeLocal)) {
    if (signal.aborted) break
    const answer = await requestTyped<InspectedImage>(client, {
      path: `/images/${id}/json`,
      run: docker => docker.getImage(id).inspect(),
      shape: AN_OBJECT,
      signal,
    })
    if (answer.ok && asList(asObject(answer.value.Identity).Pull).length > 0) pulledIds.add(id)
  }
  return images.map(image => (pulledIds.has(image.id) ? { ...image, isPulled: true } : image))
}
