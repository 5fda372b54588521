import { NO_REGISTRY_STATUS } from '../../swarm/api/simulation.ts'
import { containsLogin, isSameRepository, normaliseImage } from '../../swarm/rules/images.ts'
import type { RouteResult } from '../state/call.ts'
import { findBehaviour, withTag } from '../state/images.ts'
import { deriveHexId } from '../state/random.ts'
import type { World } from '../state/world.ts'
import type { Call } from './request.ts'
import { errorResult, jsonResult } from './result.ts'

/**
 * The simulated registry has digests for private images, and for repositories that a service has pinned. A digest for
 * every image would make a deploy replace all tasks of a scenario that is written without digests.
 */
export function inspectDistribution({ world, request, id: image }: Call): RouteResult {
  const { isMissing, isPrivate = false } = findBehaviour(world.images, image)
  if (isPrivate && !containsLogin(request.headers['x-registry-auth']))
    return errorResult(401, 'unauthorized: authentication required')
  if (isMissing) return errorResult(404, 'manifest unknown: manifest unknown')
  const pinned = [image, ...listImages(world)].filter(other => other.includes('@') && isSameRepository(other, image))
  if (pinned.length === 0 && !isPrivate)
    return errorResult(NO_REGISTRY_STATUS, `a simulation has no registry: can't look up ${image}`)
  const tagOf = (reference: string): string => withTag(normaliseImage(reference))
  const known = pinned.find(other => tagOf(other) === tagOf(image))
  const digest = known?.split('@')[1] ?? `sha256:${deriveHexId(tagOf(image))}`
  return jsonResult({
    Descriptor: { mediaType: 'application/vnd.oci.image.manifest.v1+json', digest, size: 1024 },
    Platforms: [],
  })
}

const listImages = ({ swarms }: World): readonly string[] =>
  Object.values(swarms)
    .flatMap(({ services }) => Object.values(services))
    .flatMap(({ spec, previous }) => [spec, previous?.spec])
    .flatMap(spec => spec?.TaskTemplate?.ContainerSpec?.Image ?? [])
