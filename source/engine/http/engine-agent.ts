import { Agent, type AgentOptions, type ClientRequest, type ClientRequestArgs, type IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { inspect } from 'node:util'
import type { CustomHeaders } from '../endpoints/custom-headers.ts'
import type { Endpoint } from '../endpoints/endpoint.ts'
import { findProxy } from '../endpoints/proxy.ts'
import type { SharedLogin } from '../ssh/shared-login.ts'
import { SshError } from '../ssh/ssh-connection.ts'
import { type ConnectUnixSocket, openSocket } from './open-socket.ts'
import { createProxyAuthorization } from './proxy-connection.ts'

/** Methods of Node's agent that are missing in its types. */
type AgentPrototype = {
  addRequest(request: ClientRequest, options: ClientRequestArgs): void
  removeSocket(socket: Duplex, ...rest: unknown[]): void
}

const { addRequest, removeSocket } = Agent.prototype as unknown as AgentPrototype

/**
 * The connections to one engine over a unix socket, TCP, TLS, a proxy or ssh. dockerode only sends HTTP over them, so
 * its own ssh client and its settings from the environment are not used.
 */
export class EngineAgent extends Agent {
  readonly #endpoint: Endpoint
  readonly #connect: ConnectUnixSocket | undefined
  readonly #logins: SharedLogin | undefined
  readonly #secretHeaders: CustomHeaders
  readonly #hasProxy: boolean
  /** All open requests, including those that wait for a connection. */
  readonly #requests = new Set<ClientRequest>()

  constructor(endpoint: Endpoint, options: AgentOptions, connect?: ConnectUnixSocket, logins?: SharedLogin) {
    // An empty servername stops Node from computing one for TLS, which costs 10 ms on the first call.
    const agentOptions = { ...options, servername: '' }
    super(agentOptions)
    this.#endpoint = endpoint
    this.#connect = connect
    this.#logins = logins
    this.#hasProxy = endpoint.kind === 'tcp' && findProxy(endpoint) !== null
    this.#secretHeaders = createSecretHeaders(endpoint)
  }

  override createConnection(
    { signal = new AbortController().signal }: ClientRequestArgs,
    done: (error: Error | null, connection?: Duplex) => void,
  ): Duplex | undefined {
    const connection = openSocket(this.#endpoint, signal, this.#connect, this.#logins)
    if (!(connection instanceof Promise)) return this.#handleErrors(connection)
    connection.then(opened => done(null, this.#handleErrors(opened)), done)
    return undefined
  }

  /**
   * A request reports the error of its own connection. This listener handles connections without a request, and passes
   * ssh errors on to the waiting requests.
   */
  #handleErrors(connection: Duplex): Duplex {
    return connection.on('error', error => {
      if (error instanceof SshError) this.#failWaitingRequests(error)
    })
  }

  /**
   * Adds the secret headers and removes `Location` from the answer. An engine never redirects, but docker-modem would
   * follow a redirect to any host, and throw on some.
   */
  addRequest(request: ClientRequest, options: ClientRequestArgs): void {
    for (const [name, value] of Object.entries(this.#secretHeaders)) request.setHeader(name, value)
    this.#requests.add(request)
    request.once('close', () => this.#requests.delete(request))
    request.prependOnceListener('response', (answer: IncomingMessage) => delete answer.headers.location)
    // Only the tunnel through a proxy can be aborted while it opens.
    addRequest.call(this, request, this.#hasProxy ? { ...options, signal: createDestroySignal(request) } : options)
  }

  /**
   * When a connection closes, Node opens another one for the first waiting request, even if this request was aborted.
   * That would start a useless ssh process.
   * Source: nodejs/node lib/_http_agent.js
   */
  removeSocket(socket: Duplex, ...rest: unknown[]): void {
    this.#removeAbortedRequests()
    removeSocket.call(this, socket, ...rest)
  }

  override destroy(): void {
    for (const request of this.#requests) request.destroy(new Error('the engine was closed'))
    super.destroy()
  }

  /** If ssh fails, the waiting requests fail with the same error instead of starting ssh again. */
  #failWaitingRequests(error: SshError): void {
    for (const request of Object.values(this.requests).flat()) request?.destroy(error)
  }

  /**
   * Removes aborted requests from the queue. A request without a socket does not emit its error; `onSocket(null)` makes
   * it do so.
   */
  #removeAbortedRequests(): void {
    for (const [name, waiting = []] of Object.entries(this.requests)) {
      const [aborted, remaining] = [waiting.filter(isAborted), waiting.filter(request => !isAborted(request))]
      waiting.splice(0, waiting.length, ...remaining)
      if (remaining.length === 0) Reflect.deleteProperty(this.requests, name)
      for (const request of aborted) (request as unknown as { onSocket(socket: null): void }).onSocket(null)
    }
  }

  /**
   * docker-modem formats each request for its debug log, even if the log is off. Without this method, that takes 1.5 ms
   * per call.
   */
  [inspect.custom](): string {
    return 'EngineAgent'
  }
}

/** Returns the user's headers, and the login for a proxy that forwards plain HTTP requests. */
function createSecretHeaders(endpoint: Endpoint): CustomHeaders {
  const proxy = endpoint.kind === 'tcp' && endpoint.tls === null ? findProxy(endpoint) : null
  return { ...endpoint.headers, ...(proxy?.kind === 'http' ? createProxyAuthorization(proxy.login) : {}) }
}

/** Returns a signal that aborts when the request is destroyed. Node emits no event if the request has no socket yet. */
function createDestroySignal(request: ClientRequest): AbortSignal {
  const destroyed = new AbortController()
  const { destroy } = request
  request.destroy = error => {
    destroyed.abort(error)
    return destroy.call(request, error)
  }
  return destroyed.signal
}

const isAborted = (request: ClientRequest): boolean => request.destroyed
