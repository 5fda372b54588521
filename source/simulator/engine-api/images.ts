import { DAY_MS, SECOND_MS } from '../../basics/time-units.ts'
import { repositoryOf } from '../../swarm/rules/images.ts'
import type { Filters } from '../events/filters.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'
import { isVersionBelow } from '../state/engine-version.ts'
import { findBehaviour, withTag } from '../state/images.ts'
import type { Machine } from '../state/machine.ts'
import { deriveHexId } from '../state/random.ts'
import { findDigest } from '../state/registry.ts'
import { formatTime } from '../state/time.ts'
import type { World } from '../state/world.ts'
import { readBooleanFilter, readFilters } from './filters.ts'
import { compilePattern } from './patterns.ts'
import { type Call, readLooseBoolean } from './request.ts'
import { errorResult, jsonResult, toResult } from './result.ts'

const DEFAULT_IMAGE_BYTES = 48_000_000
const IMAGE_AGE_MS = 30 * DAY_MS
const FILTERS = ['before', 'dangling', 'label', 'reference', 'since', 'until']

/**
 * All images have a name, no labels and the same age.
 * Source: moby/moby daemon/images/image_list.go
 * Leaves out: `until`, which chooses by age.
 */
export function listImages(call: Call): RouteResult {
  const filters = readFilters(call, FILTERS)
  if (!filters.ok) return toResult(filters)
  const SharedSize = readLooseBoolean(call, 'shared-size') && !isVersionBelow(call.version, '1.42') ? 0 : -1
  return toResult(filterImages(call.machine, filters.value), images =>
    jsonResult(images.map(image => renderImage(call, image, { SharedSize, Containers: -1 }))),
  )
}

export function inspectImage({ world, machine, id, version }: Call): RouteResult {
  const image = findImage(machine, id)
  if (image === null) return errorResult(404, `No such image: ${withTag(id)}`)
  return jsonResult({
    Id: imageId(image),
    RepoTags: [image],
    RepoDigests: listRepoDigests(world, image),
    Parent: '',
    Comment: '',
    Created: formatTime(world, -IMAGE_AGE_MS),
    DockerVersion: '',
    Author: '',
    Config: {},
    Architecture: 'amd64',
    Os: 'linux',
    ...renderSizes(measureImage(world, image), version),
    GraphDriver: { Data: null, Name: 'overlay2' },
    RootFS: { Type: 'layers', Layers: [imageId(`${image} layer`)] },
    Metadata: { LastTagTime: formatTime(world, 0) },
  })
}

/**
 * Source: moby/moby daemon/images/image_delete.go (ImageDelete)
 * Leaves out: `force`, events.
 */
export function deleteImage({ machine, id }: Call): RouteResult {
  const image = findImage(machine, id)
  if (image === null) return errorResult(404, `No such image: ${withTag(id)}`)
  const container = Object.values(machine.containers).find(other => withTag(other.image) === image)
  if (container !== undefined) {
    const use = `container ${container.id.slice(0, 12)} is using its referenced image ${imageId(image).slice(7, 19)}`
    return errorResult(409, `conflict: unable to remove repository reference "${id}" (must force) - ${use}`)
  }
  delete machine.images[image]
  return jsonResult([{ Untagged: image }, { Deleted: imageId(image) }])
}

export const measureAllImages = (world: World, { images }: Machine): number =>
  Object.keys(images).reduce((bytes, image) => bytes + measureImage(world, image), 0)

export const measureImage = (world: World, image: string): number =>
  findBehaviour(world.images, image).sizeBytes ?? DEFAULT_IMAGE_BYTES

/** Images with the sizes and counts of `/system/df`. They share no layers. */
export function listImageUsage(call: Call): readonly object[] {
  const containers = Object.values(call.machine.containers)
  return Object.keys(call.machine.images).map(name => {
    const Containers = containers.filter(({ image }) => image === name).length
    return renderImage(call, name, { SharedSize: 0, Containers })
  })
}

/** Finds an image by name or by the beginning of its ID. The default tag is `latest`. */
export function findImage(machine: Machine, text: string): string | null {
  const images = Object.keys(machine.images)
  const named = images.find(image => image === withTag(text))
  if (named !== undefined) return named
  const digits = text.replace(/^sha256:/, '')
  return (digits !== '' && images.find(image => imageId(image).startsWith(`sha256:${digits}`))) || null
}

/** The same name has the same ID on every machine. */
export function imageId(image: string): string {
  return `sha256:${deriveHexId(image)}`
}

function filterImages(machine: Machine, filters: Filters): Answer<readonly string[]> {
  const { reference = [], label = [], before = [], since = [] } = filters
  const isDangling = readBooleanFilter(filters, 'dangling')
  if (!isDangling.ok) return isDangling
  const unknown = [...before, ...since].find(image => findImage(machine, image) === null)
  if (unknown !== undefined) return refused(404, `No such image: ${withTag(unknown)}`)
  if (reference.some(glob => /\[[^\]]*$|\\$/.test(glob))) return refused(500, 'syntax error in pattern')
  if (isDangling.value === true || [...label, ...before, ...since].length > 0) return granted([])
  const patterns = reference.map(readGlob)
  return granted(
    Object.keys(machine.images).filter(
      image => patterns.length === 0 || patterns.some(matches => matches(image) || matches(repositoryOf(image))),
    ),
  )
}

/** `*` and `?` do not match slashes. */
function readGlob(glob: string): (text: string) => boolean {
  const pattern = glob.replace(/\[[^\]]*\]|\\.|[^\w]/gu, token => {
    if (token === '*') return '[^/]*'
    if (token === '?') return '[^/]'
    return token.length > 1 ? token : `\\${token}`
  })
  return compilePattern(`^${pattern}$`)
}

function renderImage(
  { world, version }: Call,
  image: string,
  usage: { readonly SharedSize: number; readonly Containers: number },
) {
  return {
    Id: imageId(image),
    ParentId: '',
    RepoTags: [image],
    RepoDigests: listRepoDigests(world, image),
    Created: Math.floor((world.epochMs - IMAGE_AGE_MS) / SECOND_MS),
    ...renderSizes(measureImage(world, image), version),
    Labels: null,
    ...usage,
  }
}

function listRepoDigests(world: World, image: string): readonly string[] {
  const digest = findDigest(world, image)
  return digest === null ? [] : [`${repositoryOf(image)}@${digest}`]
}

/** Clients up to API 1.43 add up `VirtualSize` instead of `Size`. */
function renderSizes(bytes: number, version: string): object {
  return { Size: bytes, ...(isVersionBelow(version, '1.44') && { VirtualSize: bytes }) }
}
