import { isTrueInGo } from '../../basics/amounts.ts'
import { parseExactJson } from '../../basics/exact-json.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import type { Request, RouteResult } from '../state/call.ts'
import { type EngineVersion, isVersionBelow } from '../state/engine-version.ts'
import type { Machine } from '../state/machine.ts'
import type { Swarm } from '../state/swarm.ts'
import type { World } from '../state/world.ts'
import { readShape, type Shape } from './json-shape.ts'
import { errorResult } from './result.ts'

/** A request as its route receives it. */
export type Call = {
  readonly world: World
  readonly machine: Machine
  readonly request: Request
  /** The decoded `{id}` or `{image}` of the path; `''` if the path has none. */
  readonly id: string
  readonly query: URLSearchParams
  /** The API version that the client uses. */
  readonly version: string
  /**
   * `fresh`: the first attempt. `waiting`: the call was pending and is tried again. `over`: its time limit has passed,
   * so it cannot wait any longer.
   */
  readonly waitPhase: 'fresh' | 'waiting' | 'over'
}

/** A call that only the leader can answer. `swarm`: the swarm's objects as the leader has them. */
export type ClusterCall = Call & { readonly swarm: Swarm }

/**
 * Reads the JSON body. A missing body gives `{}`. `root`: Go's name of the type, without its package.
 * Source: moby/moby api/server/httputils/httputils.go (ReadJSON, CheckForJSON)
 */
export function readBody<T extends object>(call: Call, root: string, shape: Shape<T>): Answer<T> {
  const { body } = call.request
  const type = call.request.headers['content-type'] ?? ''
  if (body === '' && type === '') return granted({} as T)
  if (type === '') return refused(400, 'malformed Content-Type header (): mime: no media type')
  const [media = ''] = type.split(';')
  if (media.trim().toLowerCase() !== 'application/json') {
    return refused(400, `unsupported Content-Type header (${type}): must be 'application/json'`)
  }
  if (body === '') return granted({} as T)
  const parsed = parseJson(body)
  if (!parsed.ok) return parsed
  const { value, problem } = readShape(shape, root, parsed.value)
  return problem === null ? granted(value ?? ({} as T)) : refused(400, `invalid JSON: ${problem}`)
}

function parseJson(text: string): Answer<unknown> {
  try {
    return granted(parseExactJson(text))
  } catch {
    return refused(400, 'invalid JSON')
  }
}

/** Reads the object version that an update is based on. `kind`: the object's type for error messages. */
export function readVersion(call: Call, kind: string): Answer<number> {
  const text = call.query.get('version') ?? ''
  if (/^\d{1,15}$/.test(text)) return granted(Number(text))
  return refused(
    400,
    `invalid ${kind} version '${text}': strconv.ParseUint: parsing ${JSON.stringify(text)}: invalid syntax`,
  )
}

/** Reads a boolean parameter and refuses unknown values. Source: Go strconv.ParseBool */
export function readBoolean(call: Call, name: string): Answer<boolean> {
  const text = call.query.get(name) ?? ''
  if (isTrueInGo(text)) return granted(true)
  if (['', '0', 'f', 'F', 'FALSE', 'false', 'False'].includes(text)) return granted(false)
  return refused(
    400,
    `invalid value for ${name}: ${text}: strconv.ParseBool: parsing ${JSON.stringify(text)}: invalid syntax`,
  )
}

/**
 * Reads a boolean parameter. All values except a few, such as `no`, count as true.
 * Source: moby/moby api/server/httputils/form.go (BoolValue)
 */
export function readLooseBoolean({ query }: Pick<Call, 'query'>, name: string): boolean {
  const text = (query.get(name) ?? '').trim().toLowerCase()
  return !['', '0', 'no', 'false', 'none'].includes(text)
}

/**
 * Returns the error for an unsupported API version; null if the version is supported. Clients below 1.24 get errors as
 * plain text.
 * Source: moby/moby daemon/server/middleware/version.go, daemon/server/server.go (makeHTTPHandler)
 */
export function findVersionError(version: string, { apiVersion, minApiVersion }: EngineVersion): RouteResult | null {
  if (isVersionBelow(apiVersion, version)) {
    return errorResult(400, `client version ${version} is too new. Maximum supported API version is ${apiVersion}`)
  }
  if (!isVersionBelow(version, minApiVersion)) return null
  const advice = 'please upgrade your client to a newer version'
  const text = `client version ${version} is too old. Minimum supported API version is ${minApiVersion}, ${advice}`
  if (!isVersionBelow(version, '1.24')) return errorResult(400, text)
  return { kind: 'text', status: 400, text: `${text}\n`, headers: { 'Content-Type': 'text/plain; charset=utf-8' } }
}
