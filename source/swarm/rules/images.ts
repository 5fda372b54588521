/** `[registry/]path[:tag][@digest]`. Source: distribution/reference regexp.go, normalize.go (ParseNormalizedNamed) */
export function isImageReference(text: string): boolean {
  if (text.length > MAX_NAME_LENGTH + 300 || IDENTIFIER.test(text)) return false
  const [named = '', digest] = splitAt(text, text.indexOf('@'))
  const colon = named.lastIndexOf(':')
  const [name = '', tag] = splitAt(named, colon > named.lastIndexOf('/') ? colon : -1)
  return (
    name.length <= MAX_NAME_LENGTH &&
    NAME.test(name) &&
    (tag === undefined || TAG.test(tag)) &&
    (digest === undefined || DIGEST.test(digest))
  )
}

function splitAt(text: string, index: number): readonly string[] {
  return index < 0 ? [text] : [text.slice(0, index), text.slice(index + 1)]
}

const MAX_NAME_LENGTH = 255

const PATH = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*'
const LABEL = '[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?'
const HOST = `(?:${LABEL}(?:\\.${LABEL})*|\\[[a-fA-F0-9:]+\\])(?::[0-9]+)?`
const NAME = new RegExp(`^(?:(${HOST})/)?(${PATH}(?:/${PATH})*)$`)
const TAG = /^\w[\w.-]{0,127}$/
const DIGEST = /^[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}$/
const IDENTIFIER = /^[a-f0-9]{64}$/

/** Returns `registry:5000/team/api` for `registry:5000/team/api:1.9@sha256:…`. */
export const repositoryOf = (image: string): string => removeDigest(image).replace(/:[^:/]*$/, '')

/** Any other `@` stays, because masking finds a password in an invalid name by it. */
export const removeDigest = (image: string): string => image.replace(/@sha\d+:.*/s, '')

/**
 * The image as the docker CLI sends it: `docker.io/library/nginx` is `nginx:latest`.
 * Source: distribution/reference normalize.go (FamiliarString, TagNameOnly)
 */
export function normaliseImage(image: string): string {
  const short = toFamiliarName(image)
  return /[:@][^/]*$/.test(short) ? short : `${short}:latest`
}

/** Removes the prefixes of Docker Hub: `docker.io/library/nginx` is `nginx`. */
export const toFamiliarName = (image: string): string =>
  image.replace(/^(?:index\.)?docker\.io\//, '').replace(/^library\/(?!.*\/)/, '')

export const DEFAULT_REGISTRY = 'docker.io'

/** The host of the image's registry, with its port. Source: distribution/reference normalize.go (splitDockerDomain) */
export function registryOf(image: string): string {
  const [, host = ''] = /^([^/]+)\//.exec(image) ?? []
  return /[.:A-Z]|^localhost$/.test(host) && host !== 'index.docker.io' ? host : DEFAULT_REGISTRY
}

export const isDigest = (text: string): boolean => DIGEST.test(text)

export const isSameRepository = (one: string, other: string): boolean =>
  repositoryOf(normaliseImage(one)) === repositoryOf(normaliseImage(other))

/** Whether a header `X-Registry-Auth` has a secret. A docker CLI without a login sends an object without one. */
export const containsLogin = (header = ''): boolean =>
  /"(?:password|auth|identitytoken|registrytoken)":"[^"]/.test(Buffer.from(header, 'base64url').toString())

/** The image of the network check's probes, unless the user chooses another one. */
export const DEFAULT_PROBE_IMAGE = 'busybox:1.37.0'

export const explainInvalidProbeImage = (image: string): string | null =>
  isImageReference(image) ? null : `"${image}" is not an image: write it as in --image ${DEFAULT_PROBE_IMAGE}`
