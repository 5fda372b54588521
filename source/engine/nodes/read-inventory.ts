import type { NodeInventory, ServiceContainer } from '../../swarm/cluster/data/inventory.ts'
import { createImageMatcher, readImage } from '../../swarm/nodes/unused-images.ts'
import { DATA_FOLDERS } from '../../swarm/rules/data-folders.ts'
import { asList, asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { type EngineResult, okResult } from '../engine.ts'
import type { EngineClient } from '../http/client.ts'
import { A_LIST, requestTyped } from '../http/request.ts'
import { markPulledImages } from './read-health.ts'

type MountedContainer = {
  readonly Id?: string
  readonly Mounts?: readonly { readonly Type?: string; readonly Destination?: string }[]
}

/** Reads the images of a node, and the volumes that these containers have at data folders. */
export async function readInventory(
  client: EngineClient,
  containers: readonly ServiceContainer[],
  signal: AbortSignal,
): Promise<EngineResult<NodeInventory>> {
  const images = await requestTyped<readonly object[]>(client, {
    path: '/images/json',
    run: docker => docker.listImages(),
    shape: A_LIST,
    signal,
  })
  if (!images.ok) return images
  const mounted = await requestTyped<readonly MountedContainer[]>(client, {
    path: '/containers/json',
    run: docker => docker.listContainers({ all: true, filters: { volume: [...DATA_FOLDERS] } }),
    shape: A_LIST,
    signal,
  })
  if (!mounted.ok) return mounted
  const foldersById = new Map(mounted.value.map(asObject).map(({ Id, Mounts }) => [Id, listDataFolders(Mounts)]))
  const listed = images.value.map(image => readImage(asObject(image)))
  const isUnpinned = createImageMatcher(containers.map(({ image }) => image).filter(image => !image.includes('@')))
  const marked = await markPulledImages(client, listed.filter(isUnpinned), signal)
  return okResult({
    images: [...marked, ...listed.filter(image => !isUnpinned(image))],
    volumes: new Map(containers.map(({ serviceId, containerId }) => [serviceId, foldersById.get(containerId) ?? []])),
  })
}

const listDataFolders = (mounts: MountedContainer['Mounts']): readonly string[] =>
  asList(mounts)
    .map(asObject)
    .flatMap(({ Type, Destination }) => (Type === 'volume' ? asText(Destination) : []))
    .filter(folder => DATA_FOLDERS.includes(folder))
