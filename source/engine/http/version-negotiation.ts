import type { IncomingHttpHeaders, IncomingMessage } from 'node:http'
import { type Clock, sleep, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { isJsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import { compareNaturally } from '../../basics/text.ts'
import { configurationFailed, type EngineResult, failedResult, okResult } from '../engine.ts'
import type { EngineCall, EngineClient } from './client.ts'
import { readAnswerBody } from './request.ts'

/** A call that can be sent in any API version. */
type VersionedCall<Answer> = Pick<EngineCall, 'path' | 'signal'> & {
  readonly sendIn: (version: string) => Promise<EngineResult<Answer>>
}

type VersionSearch = {
  readonly client: EngineClient
  /** The time limit for each call of the search, or `null`. */
  readonly limit: { readonly clock: Clock; readonly ms: number } | null
}

/**
 * Finds the API version for the paths of the calls to an engine, such as `1.50`. It must be the engine's newest
 * version: with an older one the engine removes newer settings from the specs that it receives, and it refuses newer
 * ones.
 *
 * The search runs before the first call, and again after a failure, because the engine may have been upgraded.
 * Source: moby/moby client/client.go (NegotiateAPIVersion)
 */
export class VersionNegotiation {
  readonly #search: VersionSearch
  readonly #isFixed: boolean
  /** `''` means paths without a version. `null` means that the version must be found first. */
  #version: string | null
  /** The running search. Its result is `null` if the call that started it was aborted. */
  #runningSearch: Promise<EngineResult<string> | null> | null = null

  /** `fixed`: the version in `DOCKER_API_VERSION`, or `null`. */
  constructor(search: VersionSearch, fixed: string | null) {
    this.#search = search
    this.#isFixed = fixed !== null
    this.#version = fixed
  }

  /** Returns the same client with the version in its paths. */
  addVersionTo(client: EngineClient): EngineClient {
    return {
      address: client.address,
      isNegotiated: !this.#isFixed,
      send: call => this.#send({ ...call, sendIn: version => client.send({ ...call, version }) }),
      sendTyped: call => this.#send({ ...call, sendIn: version => client.sendTyped({ ...call, version }) }),
    }
  }

  async #send<Answer extends IncomingMessage>(call: VersionedCall<Answer>): Promise<EngineResult<Answer>> {
    const version = await this.#findVersion(call)
    if (!version.ok) return version
    const answer = await call.sendIn(version.value)
    if (this.#isFixed) return answer
    if (!answer.ok) {
      if (!call.signal.aborted) this.#version = null
      return answer
    }
    const { headers, statusCode = 0 } = answer.value
    const engineVersion = readVersionHeader(headers)
    if (engineVersion === null) {
      if (version.value !== '')
        return statusCode === 400 ? this.#searchAndResend(call, answer.value, version.value) : answer
      if (statusCode < 400) return answer
      // A proxy may refuse a path without a version. If a late answer has named the version, use it now. Otherwise
      // search again.
      if (this.#version && statusCode < 500) return this.#resend(call, answer.value, this.#version)
      this.#version = null
      return answer
    }
    if (isNewer(engineVersion, this.#version ?? '')) this.#version = engineVersion
    // Behind a load balancer, engines of different versions may answer. If an older one refuses the call, repeat it in
    // its version.
    if (statusCode !== 400 || !isNewer(version.value, engineVersion)) return answer
    return this.#resend(call, answer.value, engineVersion)
  }

  /**
   * Searches for the version again and repeats the call. This is needed when a proxy removes the version from the
   * headers and an older engine takes over: it refuses calls with 400 without naming its version. A call that was
   * refused for another reason fails again and changes nothing.
   */
  async #searchAndResend<Answer>(
    call: VersionedCall<Answer>,
    refusal: IncomingMessage,
    refused: string,
  ): Promise<EngineResult<Answer>> {
    if (this.#version === refused) this.#version = null
    const version = await this.#findVersion(call)
    return version.ok ? this.#resend(call, refusal, version.value) : version
  }

  #resend<Answer>(
    call: VersionedCall<Answer>,
    refusal: IncomingMessage,
    version: string,
  ): Promise<EngineResult<Answer>> {
    void readAnswerBody(refusal, call)
    return call.sendIn(version)
  }

  async #findVersion({ path, signal }: VersionedCall<unknown>): Promise<EngineResult<string>> {
    while (this.#version === null && !signal.aborted) {
      this.#runningSearch ??= searchVersion(this.#search, signal, version => {
        if (this.#version === '') this.#version = version
      })
      const awaited = this.#runningSearch
      const answer = await unlessAborted(awaited, signal)
      // An aborted search may hang. The next call starts a new one.
      if (this.#runningSearch === awaited) this.#runningSearch = null
      if (answer?.ok) this.#version = answer.value
      else if (answer !== null) return answer
    }
    return this.#version === null
      ? failedResult({ kind: 'closed', path, detail: 'the call was given up' })
      : okResult(this.#version)
  }
}

/**
 * Reads the version in `DOCKER_API_VERSION`, or `null` if it is not set. Like the docker CLI, accepts `v1.41` for 1.41.
 * Source: moby/moby client/client_options.go (WithAPIVersionFromEnv)
 */
export function readApiVersion({ DOCKER_API_VERSION: variable = '' }: NodeJS.ProcessEnv): EngineResult<string | null> {
  const text = variable.trim()
  const version = parseVersion(text.replace(/^v/, ''))
  if (text === '' || version !== null) return okResult(version)
  return configurationFailed(`DOCKER_API_VERSION is "${text}"; unset it, or set a version such as 1.50`)
}

/**
 * The calls that find the version. A proxy may refuse the ping or remove its header. `/version` contains the version
 * too, and an engine that refuses 1.24 names its own version in the header. If both calls fail, the paths have no
 * version, which means the engine's newest. The docker CLI would use 1.24.
 */
const VERSION_CALLS = [{ path: '/_ping' }, { path: '/version', version: '1.24' }] as const

/** `onLateAnswer` receives the version if an answer arrives after the time limit. */
async function searchVersion(
  { client, limit }: VersionSearch,
  signal: AbortSignal,
  onLateAnswer: (version: string) => void,
): Promise<EngineResult<string> | null> {
  for (const versionCall of VERSION_CALLS) {
    const request = (...limits: AbortSignal[]) =>
      requestVersion(client, { method: 'GET', ...versionCall, signal: AbortSignal.any([signal, ...limits]) })
    // A late call outlives the search, so it needs a time limit of its own.
    const pending = limit === null ? request() : withTimeout(limit.clock, LIMITS.callsMs.fetch, request)
    const answer = limit === null ? await pending : await waitUntilLimit(pending, limit)
    if (signal.aborted) return null
    if (answer === null) {
      void pending.then(lateAnswer => lateAnswer.ok && lateAnswer.value !== null && onLateAnswer(lateAnswer.value))
      continue
    }
    if (!answer.ok) return answer
    if (answer.value !== null) return okResult(answer.value)
  }
  return okResult('')
}

/** Returns `null` if the answer arrives after the limit. */
async function waitUntilLimit<T>(
  answer: Promise<T>,
  { clock, ms }: NonNullable<VersionSearch['limit']>,
): Promise<T | null> {
  const answered = new AbortController()
  const first = await Promise.race([answer, sleep(clock, ms, answered.signal).then(() => null)])
  answered.abort()
  return first
}

/** Returns `null` if the answer contains no version. The status does not matter. */
async function requestVersion(client: EngineClient, call: EngineCall): Promise<EngineResult<string | null>> {
  const answer = await client.send(call)
  if (!answer.ok) return answer
  const body = await readAnswerBody(answer.value, call)
  return okResult(
    readVersionHeader(answer.value.headers) ?? (body.ok ? readVersionInBody(body.value.toString()) : null),
  )
}

const readVersionHeader = (headers: IncomingHttpHeaders): string | null => parseVersion(headers['api-version'])

function readVersionInBody(text: string): string | null {
  const version = parseJsonOrNull(text)
  return isJsonObject(version) ? parseVersion(version.ApiVersion) : null
}

const parseVersion = (value: unknown): string | null =>
  typeof value === 'string' && /^\d{1,4}\.\d{1,4}$/.test(value) ? value : null

const isNewer = (version: string, other: string): boolean => compareNaturally(version, other) > 0

function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T | null> {
  return new Promise(resolve => {
    const onAbort = () => resolve(null)
    signal.addEventListener('abort', onAbort, { once: true })
    void promise.then(value => {
      signal.removeEventListener('abort', onAbort)
      resolve(value)
    })
  })
}
