import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { ImageLookup, ImagePlatform } from '../../swarm/connection/image-lookup.ts'
import { normaliseImage } from '../../swarm/rules/images.ts'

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
 * The switches and the image for the docker command. The docker CLI uses a login only if it also sends it to the
 * nodes, so otherwise the command needs the digest of a private image.
 */
export function toImageArguments({ image, resolution }: WithImage): {
  readonly switches: readonly string[]
  readonly image: string
} {
  if (resolution === undefined) return { switches: ['--no-resolve-image'], image }
  if (resolution.sendsLogin) return { switches: [LOGIN_SWITCH], image }
  return { switches: [], image: resolution.isPrivate ? resolution.image : image }
}
