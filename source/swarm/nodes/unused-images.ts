import { sum } from '../../basics/amounts.ts'
import { compareNaturally } from '../../basics/text.ts'
import type { ApiServiceSpec } from '../api/service.ts'
import { isImageReference, removeDigest } from '../rules/images.ts'
import { isTerminal } from '../rules/task-states.ts'
import { asCount, asObject, asText, asTexts } from '../snapshot/read-field.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import type { UnusedImages } from './health.ts'

/**
 * An image on a node. `digests`: as in `api@sha256:…`. In containerd's image store, `tags` also has the references that
 * were pulled with a digest, as in `api:latest@sha256:…`.
 */
export type NodeImage = {
  readonly id: string
  readonly tags: readonly string[]
  readonly digests: readonly string[]
  /** Without the layers that other images share, unless `isUpperBound`. */
  readonly bytes: number
  readonly isUpperBound: boolean
  /** The engine has recorded a registry for the image. */
  readonly isPulled?: true
}

/** An entry of `GET /images/json`. */
export type ApiImage = {
  readonly Id?: string
  readonly ParentId?: string
  readonly RepoTags?: readonly string[] | null
  readonly RepoDigests?: readonly string[] | null
  readonly Size?: number
  readonly SharedSize?: number
}

/** The images of all current and previous service specs, and of tasks that have not ended. */
export function listNeededImages({ services, tasks }: Pick<Snapshot, 'services' | 'tasks'>): readonly string[] {
  const ofSpecs = services.flatMap(({ specs }) => [specs.present, specs.previous].map(readSpecImage))
  const ofTasks = tasks.flatMap(({ state, image }) => (isTerminal(state) ? [] : image))
  return [...new Set([...ofSpecs, ...ofTasks])].filter(Boolean)
}

const readSpecImage = (spec: unknown): string =>
  asText(asObject(asObject(asObject(spec as ApiServiceSpec).TaskTemplate).ContainerSpec).Image)

/**
 * The images that no container on the node uses and that are not in `needed`, the largest first. `usedIds`: the image
 * IDs of all containers, including stopped ones.
 */
export function findUnusedImages(
  listed: readonly ApiImage[],
  usedIds: readonly string[],
  needed: readonly string[],
): readonly NodeImage[] {
  const entries = listed.map(entry => asObject(entry))
  const keptIds = new Set([...usedIds, ...entries.map(({ ParentId }) => asText(ParentId))])
  const isNeeded = createImageMatcher(needed)
  return entries
    .map(readImage)
    .filter(image => /^sha256:[0-9a-f]{64}$/.test(image.id) && !keptIds.has(image.id) && !isNeeded(image))
    .toSorted((one, other) => other.bytes - one.bytes || compareNaturally(formatImageName(one), formatImageName(other)))
}

/** Old engines write `<none>:<none>` for an image without a tag, and -1 for an unknown size. */
export function readImage({ Id, RepoTags, RepoDigests, Size, SharedSize }: ApiImage): NodeImage {
  const sharedBytes = asCount(SharedSize, -1)
  return {
    id: asText(Id),
    tags: asTexts(RepoTags).filter(isImageReference),
    digests: asTexts(RepoDigests).filter(isImageReference),
    bytes: Math.max(0, asCount(Size) - Math.max(0, sharedBytes)),
    isUpperBound: sharedBytes < 0,
  }
}

/**
 * A reference with a tag and a digest matches by either: the tag may have moved on this node. An image's own tag with a
 * digest matches only by the digest, because every old version keeps such a tag.
 * Source: moby/moby daemon/containerd/image.go (resolveImage)
 */
export function createImageMatcher(references: readonly string[]): (image: NodeImage) => boolean {
  const names = new Set(references.map(normaliseName))
  const digests = new Set(references.flatMap(digestOf))
  const ids = references.flatMap(reference => /^(?:sha256:)?([0-9a-f]{4,64})(?::latest)?$/.exec(reference)?.[1] ?? [])
  return image =>
    image.tags.some(tag => !hasDigest(tag) && names.has(normaliseName(tag))) ||
    [image.id, ...image.digests.flatMap(digestOf)].some(digest => digests.has(digest)) ||
    ids.some(start => image.id.startsWith(`sha256:${start}`))
}

/** The image store of containerd uses the ID as the digest, even for an image that was built on the node. */
export const mayBeLocal = ({ id, tags, digests, isPulled }: NodeImage): boolean =>
  !isPulled && !tags.some(hasDigest) && digests.every(digest => digest.endsWith(`@${id}`))

const hasDigest = (reference: string): boolean => reference.includes('@')
const digestOf = (reference: string): readonly string[] => reference.split('@').slice(1)

/** Source: distribution/reference normalize.go (splitDockerDomain, TagNameOnly) */
function normaliseName(reference: string): string {
  const name = removeDigest(reference).replace(/^(?:(?:index\.)?docker\.io\/)?(?:library\/)?/, '')
  return /:[^/]*$/.test(name) ? name : `${name}:latest`
}

/** Its tags, or the name that it was pulled by and the start of its ID. */
export function formatImageName({ id, tags, digests }: NodeImage): string {
  const plainTags = tags.filter(tag => !hasDigest(tag))
  if (plainTags.length > 0) return plainTags.join(', ')
  return `${removeDigest(tags[0] ?? digests[0] ?? 'no name')} (${id.replace('sha256:', '').slice(0, 12)})`
}

export const summarizeImages = (images: readonly NodeImage[]): UnusedImages => ({
  count: images.length,
  bytes: sum(images.map(({ bytes }) => bytes)),
  isUpperBound: images.some(({ isUpperBound }) => isUpperBound),
})
