import { IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import Docker from 'dockerode'
import { diagnoseConnectionError } from './connection-problem.ts'
import { type Endpoint, formatEndpointAddress } from './endpoint.ts'
import { type EngineResult, failedResult, okResult } from './engine.ts'
import type { EngineAgent } from './engine-agent.ts'
import { findProxy, type ProxyServer } from './proxy.ts'
import { ProxyError } from './proxy-connection.ts'

export type EngineCall = {
  readonly method: 'GET' | 'POST' | 'DELETE'
  /** The path without the API version, such as `/nodes`. */
  readonly path: string
  /** The API version that is put before the path. Without it, or with `''`, the path has no version. */
  readonly version?: string
  readonly query?: Readonly<Record<string, string | number | boolean | object>>
  readonly body?: object
  /** Asks for raw data in both directions. An answer with status 101 carries it on its `socket`. */
  readonly isUpgrade?: boolean
  readonly signal: AbortSignal
}

/** Sends HTTP calls to the engine at `address`. */
export type EngineClient = {
  readonly address: string
  /** True if the API version in the paths comes from the engine, not from `DOCKER_API_VERSION`. */
  readonly isNegotiated?: boolean
  /** Resolves when the headers of the answer have arrived. Every HTTP status counts as an answer. */
  readonly send: (call: EngineCall) => Promise<EngineResult<IncomingMessage>>
}

export function createEngineClient(endpoint: Endpoint, agent: EngineAgent): EngineClient {
  const { basePath, headers, proxy } = buildRequestTarget(endpoint)
  const modemOptions = { ...MODEM_OVERRIDES, socketPath: endpoint.name, headers, agent }
  const { modem } = createDocker(modemOptions)
  const send: EngineClient['send'] = ({ method, path, version = '', query, body, isUpgrade = false, signal }) =>
    new Promise(resolve => {
      const options = {
        method,
        path: `${basePath}${version === '' ? '' : `/v${version}`}${path}${query === undefined ? '' : '?'}`,
        options: { _query: query, _body: body },
        allowEmpty: true,
        isStream: true,
        hijack: isUpgrade,
        statusCodes: EVERY_STATUS,
        abortSignal: signal,
      }
      modem.dial(options, (error, result) => {
        const answer = isUpgrade && error === null ? toUpgradeAnswer(result) : (result as IncomingMessage)
        const failure = error ?? (proxy === null ? null : findProxyError(proxy, answer))
        if (failure === null) resolve(okResult(answer))
        else resolve(diagnoseConnectionError(failure, endpoint, path).then(failedResult))
      })
    })
  return { address: formatEndpointAddress(endpoint), send }
}

/** After an upgrade, docker-modem returns only the connection. */
const toUpgradeAnswer = (result: unknown): IncomingMessage =>
  result instanceof IncomingMessage ? result : Object.assign(new IncomingMessage(result as Socket), { statusCode: 101 })

/** docker-modem reads the whole body of a status that is not listed here, without a size limit. */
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
function createDocker(options: Docker.DockerOptions): Docker {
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
