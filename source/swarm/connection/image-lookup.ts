import { DEFAULT_REGISTRY, registryOf } from '../rules/images.ts'

/** The result of a question to an engine about an image. The engine asks the registry. It never contains the login. */
export type ImageLookup = { readonly answer: RegistryAnswer; readonly login: LoginUse }

export type RegistryAnswer =
  | { readonly kind: 'found'; readonly digest: string; readonly platforms: readonly ImagePlatform[] }
  | { readonly kind: 'missing' }
  /** Many registries also give this answer for a repository that does not exist. */
  | { readonly kind: 'refused' }
  /** `text` is untrusted. `isUnreachable`: a login would not change the answer. `isOffline`: the engine itself has no connection to the registry. */
  | { readonly kind: 'failed'; readonly text: string; readonly isUnreachable: boolean; readonly isOffline?: true }
  /** A simulation has the image, but no digest for it. */
  | { readonly kind: 'no-registry' }

/** As in the placement of a service. Without an architecture, every node of the operating system fits. */
export type ImagePlatform = { readonly Architecture?: string; readonly OS: string }

/** `unavailable`: the user has no login for the registry, or it can't be read. `text`: a clause with the fix. */
export type LoginUse = { readonly kind: 'unused' | 'sent' } | { readonly kind: 'unavailable'; readonly text: string }

export const formatLoginCommand = (image: string): string =>
  registryOf(image) === DEFAULT_REGISTRY ? 'docker login' : `docker login ${registryOf(image)}`

export const explainMissingLogin = (image: string): string => `you have none: run ${formatLoginCommand(image)}`
