import { getField } from '../../basics/objects.ts'
import { normaliseImage } from '../../swarm/rules/images.ts'
import { findBehaviour, withTag } from './images.ts'
import { deriveHexId } from './random.ts'
import type { World } from './world.ts'

/** The digest of an image in the simulated registry, or null if it has none. The copy of a swarm invents no digest. */
export function findDigest({ images, digests = {}, isCopy }: World, image: string): string | null {
  const { isMissing, isLocal, onlyOn } = findBehaviour(images, image)
  if (isMissing || isLocal || onlyOn !== undefined) return null
  const known = digestOf(image) ?? getField(digests, tagOf(image))
  return known ?? (isCopy ? null : `sha256:${deriveHexId(`${tagOf(image)} manifest`)}`)
}

/**
 * Returns the image as a docker CLI without a login sends it.
 * Source: moby/moby client/service_create.go (resolveContainerSpecImage)
 */
export function pinImage(world: World, image: string): string {
  const name = normaliseImage(image)
  if (digestOf(name) !== undefined || findBehaviour(world.images, name).isPrivate) return name
  const digest = findDigest(world, name)
  return digest === null ? name : `${name}@${digest}`
}

/** Returns the digests of these images by `name:tag`. If a tag has several, the first one counts. */
export function collectDigests(images: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    images.toReversed().flatMap(image => {
      const digest = digestOf(image)
      return digest === undefined ? [] : [[tagOf(image), digest]]
    }),
  )
}

const digestOf = (image: string): string | undefined => image.split('@')[1]
const tagOf = (image: string): string => withTag(normaliseImage(image))
