import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { ImageLookup, ImagePlatform } from '../../swarm/connection/image-lookup.ts'
import { normaliseImage, removeDigest } from '../../swarm/rules/images.ts'

/** An operation that gives a service an image. Without a `resolution`, no registry is asked. */
export type WithImage = { readonly image: string; readonly resolution?: ImageResolution }

export type ImageResolution = {
  /** The image for the spec, with its digest if the registry has one. `''` until the registry has answered. */
  readonly image: string
  /** Empty if they are unknown. The service keeps its own then. */
  readonly platforms: readonly ImagePlatform[]
  /** The digest was found with the user's login. */
  readonly isPrivate: boolean
  /** The swarm stores the user's login with the service, for the nodes. */
  readonly sendsLogin: boolean
}

export const UNRESOLVED: ImageResolution = { image: '', platforms: [], isPrivate: false, sendsLogin: false }

export const LOGIN_SWITCH = '--with-registry-auth'
export const LOGIN_SWITCH_KEY = 'ctrl+r'

/** A digest that the user has typed stays. Source: moby/moby client/service_create.go (resolveContainerSpecImage) */
export function resolveImage(image: string, { answer, login }: ImageLookup, sendsLogin: boolean): ImageResolution {
  const name = normaliseImage(image)
  if (answer.kind !== 'found') return { ...UNRESOLVED, image: name, sendsLogin }
  const pinned = name.includes('@') ? name : `${name}@${answer.digest}`
  return { image: pinned, platforms: answer.platforms, isPrivate: login.kind === 'sent', sendsLogin }
}

export const resolvedImageOf = ({ image, resolution }: WithImage): string => resolution?.image || normaliseImage(image)

/** Gives a spec the image, and limits its tasks to the platforms of the image. */
export function setImage(spec: ApiServiceSpec, operation: WithImage): ApiServiceSpec {
  const { TaskTemplate: template } = spec
  const Platforms = operation.resolution?.platforms ?? []
  return {
    ...spec,
    TaskTemplate: {
      ...template,
      ContainerSpec: { ...template?.ContainerSpec, Image: resolvedImageOf(operation) },
      ...(Platforms.length > 0 && { Placement: { ...template?.Placement, Platforms } }),
    },
  }
}

/**
 * `docker service update --image` asks no registry in these versions (docker/cli#7302). It stores the image as typed, and
 * keeps the platforms of the service.
 */
export const CLI_WITHOUT_LOOKUP = 'docker CLI 29'

/**
 * The switches and the image for the docker command. `present`: the image of the service, if it exists. The command
 * needs the digest in two cases. The same tag would bring no new build with `CLI_WITHOUT_LOOKUP`. And the docker CLI finds
 * a private image only if it also sends the login to the nodes.
 */
export function toImageArguments(
  { image, resolution }: WithImage,
  present = '',
): {
  readonly switches: readonly string[]
  readonly image: string
} {
  if (resolution === undefined) return { switches: ['--no-resolve-image'], image }
  const { isPrivate, sendsLogin } = resolution
  const isSameTag = normaliseImage(removeDigest(present)) === normaliseImage(image)
  const needsDigest = resolution.image !== '' && (isSameTag || (isPrivate && !sendsLogin))
  return { switches: sendsLogin ? [LOGIN_SWITCH] : [], image: needsDigest ? resolution.image : image }
}
