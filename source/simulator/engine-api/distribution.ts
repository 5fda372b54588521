import { NO_REGISTRY_STATUS } from '../../swarm/api/simulation.ts'
import { containsLogin, normaliseImage } from '../../swarm/rules/images.ts'
import type { RouteResult } from '../state/call.ts'
import { findBehaviour } from '../state/images.ts'
import { findDigest } from '../state/registry.ts'
import type { Call } from './request.ts'
import { errorResult, jsonResult } from './result.ts'

/** Docker Hub does not reveal whether a repository is private or does not exist. */
const UNKNOWN_REPOSITORY_ERROR =
  'errors:\ndenied: requested access to the resource is denied\nunauthorized: authentication required\n'

/** Answers for the simulated registry. It names no platforms, because its images run on every machine. */
export function inspectDistribution({ world, request, id }: Call): RouteResult {
  const image = normaliseImage(id)
  const { isMissing, isPrivate, onlyOn } = findBehaviour(world.images, image)
  if (onlyOn !== undefined) return errorResult(403, UNKNOWN_REPOSITORY_ERROR)
  if (isPrivate && !containsLogin(request.headers['x-registry-auth']))
    return errorResult(401, 'unauthorized: authentication required')
  if (isMissing) return errorResult(404, 'manifest unknown: manifest unknown')
  const digest = findDigest(world, image)
  if (digest === null) return errorResult(NO_REGISTRY_STATUS, `a simulation has no registry: can't look up ${id}`)
  return jsonResult({
    Descriptor: { mediaType: 'application/vnd.oci.image.manifest.v1+json', digest, size: 1024 },
    Platforms: [],
  })
}
