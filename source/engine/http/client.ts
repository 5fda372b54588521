import type { Agent, IncomingMessage } from 'node:http'
import Docker from 'dockerode'
import { type Endpoint, formatEndpointAddress } from '../endpoints/endpoint.ts'
import { findProxy, type ProxyServer } from '../endpoints/proxy.ts'
import { type EngineResult, failedResult, okResult } from '../engine.ts'
import { diagnoseConnectionError } from './connection-problem.ts'
import type { EngineAgent } from './engine-agent.ts'
import { ProxyError } from './proxy-connection.ts'
import { createHoldingAgent, type HeldAnswer, type TypedCall } from './typed-call.ts'

/**
 * A call on dockerode's modem. dockerode's typed methods round 64-bit numbers, so they only make calls whose answer is
 * never sent back or copied. The polled lists, specs and changes stay on the modem, which returns the exact bytes.
 */
export type EngineCall = {
  readonly method: 'GET' | 'POST' | 'DELETE'
  /** The path without the API version, such as `/nodes`. */
  readonly path: string
  /** The API version that is put before the path. Without it, or with `''`, the path has no version. */
  readonly version?: string
  readonly query?: Readonly<Record<string, string | number | boolean | object>>
  readonly body?: object
  readonly signal: AbortSignal
}

/** Sends HTTP calls to the engine at `address`. */
export type EngineClient = {
  readonly address: string
  /** True if the API version in the paths comes from the engine, not from `DOCKER_API_VERSION`. */
  readonly isNegotiated?: boolean
  /** Resolves when the headers of the answer have arrived. Every HTTP status counts as an answer. */
  readonly send: (call: EngineCall) => Promise<EngineResult<IncomingMessage>>
  /** Like `send`. An upgraded connection has the status 101. */
  readonly sendTyped: <T>(call: TypedCall<T>) => Promise<EngineResult<HeldAnswer<T>>>
}

export function createEngineClient(endpoint: Endpoint, agent: EngineAgent): EngineClient {
  const { basePath, headers, proxy } = buildRequestTarget(endpoint)
  const modemOptions = { ...MODEM_OVERRIDES, socketPath: endpoint.name, headers, agent }
  const { modem } = createDocker(modemOptions)
  const formatPrefix = (version = '') => `${basePath}${version === '' ? '' : `/v${version}`}`
  const callFailed = (error: Error, path: string) => diagnoseConnectionError(error, endpoint, path).then(failedResult)
  const checkAnswer = <Answer extends IncomingMessage>(answer: Answer, path: string) => {
    const error = proxy === null ? null : findProxyError(proxy, answer)
    return error === null ? okResult(answer) : callFailed(error, path)
  }

  const send: EngineClient['send'] = ({ method, path, version, query, body, signal }) =>
    new Promise(resolve => {
      const options = {
        method,
        path: `${formatPrefix(version)}${path}${query === undefined ? '' : '?'}`,
        options: { _query: query, _body: body },
        allowEmpty: true,
        isStream: true,
        statusCodes: EVERY_STATUS,
        abortSignal: signal,
      }
      modem.dial(options, (error, answer) =>
        resolve(error === null ? checkAnswer(answer as IncomingMessage, path) : callFailed(error, path)),
      )
    })

  const sendTyped: EngineClient['sendTyped'] = ({ path, version, run, signal }) =>
    new Promise(resolve => {
      const onAnswer = (answer: IncomingMessage, passOn: (body?: Buffer) => void) => {
        const release = (body?: Buffer) => {
          passOn(body)
          return result
        }
        resolve(checkAnswer(Object.assign(answer, { release }), path))
      }
      const holdingAgent = createHoldingAgent(agent, { prefix: formatPrefix(version), signal }, onAnswer)
      const docker = createDocker({ ...modemOptions, agent: holdingAgent })
      const result = run(docker).then(okResult, error => callFailed(error, path))
      void result.then(ended => ended.ok || resolve(ended))
    })

  return { address: formatEndpointAddress(endpoint), send, sendTyped }
}

/** Accepts every status, because docker-modem reads the body of any other one without a size limit. */
const EVERY_STATUS = Object.fromEntries(Array.from({ length: 500 }, (_, index) => [100 + index, true]))

/**
 * Returns the prefix of all paths, and the `Host` header. A proxy that forwards plain HTTP requests needs the whole URL
 * in the path. `Host` has no default port, because some servers compare it with their name.
 */
function buildRequestTarget(endpoint: Endpoint) {
  if (endpoint.kind !== 'tcp') return { basePath: '', headers: {}, proxy: null }
  const { basePath, port, tls } = endpoint
  const host = formatEndpointAddress(endpoint).replace(port === (tls === null ? 80 : 443) ? /:\d+$/ : '', '')
  const proxy = tls === null ? findProxy(endpoint) : null
  if (proxy?.kind !== 'http') return { basePath, headers: { Host: host }, proxy: null }
  return { basePath: `http://${host}${basePath}`, headers: { Host: host }, proxy }
}

/** Returns an error if the answer comes from the proxy, not from the engine. Errors of an engine are JSON. */
function findProxyError(proxy: ProxyServer, answer: IncomingMessage): ProxyError | null {
  const { statusCode = 0, statusMessage, headers } = answer
  if (![407, 502, 503, 504].includes(statusCode) || /json/.test(headers['content-type'] ?? '')) return null
  answer.destroy()
  return new ProxyError(proxy, `it answered ${statusCode} ${statusMessage}`)
}

/**
 * Hides `DOCKER_HOST` from docker-modem. It reads the variable before its options, and fails if the URL is malformed or
 * its certificates are missing.
 */
function createDocker(options: Docker.DockerOptions & { readonly agent: Agent }): Docker {
  const { DOCKER_HOST } = process.env
  delete process.env.DOCKER_HOST
  try {
    return new Docker(options)
  } finally {
    if (DOCKER_HOST !== undefined) process.env.DOCKER_HOST = DOCKER_HOST
  }
}

/** Without these options, docker-modem uses the address and the certificates of the environment. */
const MODEM_OVERRIDES = { host: undefined, port: undefined, protocol: 'http', timeout: undefined } as const
