import { mkdtemp, rm } from 'node:fs/promises'
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from 'node:http'
import { createServer as createTlsServer, type ServerOptions } from 'node:https'
import type { AddressInfo, Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import type { Endpoint } from '../../../source/engine/endpoints/endpoint.ts'
import type { Engine } from '../../../source/engine/engine.ts'
import { openEngine } from '../../../source/engine/open-engine.ts'
import { atEnd } from '../process/at-end.ts'
import { withoutVersion } from '../texts/without-version.ts'

/** The answer for a path: a value that is sent as JSON, or a function that handles the request. */
export type Reply = object | string | ((request: IncomingMessage, response: ServerResponse) => unknown)
export type Replies = Readonly<Record<string, Reply>>

export type FakeEngine = {
  readonly endpoint: Endpoint
  /** Requests such as `GET /services?status=true`, in order of arrival, without pings and API versions. */
  readonly requests: readonly string[]
  /** All requests with their API versions: `GET /v1.50/services?status=true`. */
  readonly versionedRequests: readonly string[]
  /** Returns the number of connections opened so far. */
  readonly connections: () => number
}

/** The answers of a manager of an empty swarm, by path. */
export const MANAGER: Replies = {
  '/_ping': (_request, response) => response.setHeader('Api-Version', '1.50').end('OK'),
  '/info': { Name: 'm1', Swarm: { LocalNodeState: 'active', ControlAvailable: true, Cluster: { ID: 'c1' } } },
  '/version': { Version: '28.2.2', ApiVersion: '1.50' },
  '/nodes': [],
  '/services': [],
  '/tasks': [],
}

/** Answers with an error in the daemon's format. */
export function refusal(status: number, message: string): Reply {
  return (_request, response) => response.writeHead(status).end(`${JSON.stringify({ message })}\n`)
}

/** Answers with a body that never ends. */
export function endlessReply(status = 200): Reply {
  const chunk = Buffer.alloc(65_536, ' ')
  return (_request, response) => {
    const fill = () => {
      while (response.write(chunk));
    }
    response.writeHead(status).on('drain', fill)
    fill()
  }
}

/** Starts an HTTP server on a unix socket. It answers like a manager, except for the paths in `replies`. */
export async function startFakeEngine(test: TestContext, replies: Replies = {}): Promise<FakeEngine> {
  const { listener, versionedRequests, requests } = answering(replies)
  const directory = await mkdtemp(join(tmpdir(), 'fake-engine-'))
  const path = join(directory, 'docker.sock')
  const server = createServer(listener)
  const connections = await listen(test, server, path)
  atEnd(test, () => rm(directory, { recursive: true }))
  const endpoint = { kind: 'unix', name: `unix://${path}`, context: '', path } as const
  return { endpoint, requests, versionedRequests, connections }
}

/** Like `startFakeEngine`, on a port of 127.0.0.1. `server`: the options for TLS. */
export async function startFakeTcpEngine(
  test: TestContext,
  { server, replies = {} }: { readonly server?: ServerOptions; readonly replies?: Replies } = {},
): Promise<Endpoint & { kind: 'tcp' }> {
  const { listener } = answering(replies)
  const http = server === undefined ? createServer(listener) : createTlsServer(server, listener)
  await listen(test, http, 0)
  const { port } = http.address() as AddressInfo
  return { kind: 'tcp', name: `tcp://127.0.0.1:${port}`, context: '', host: '127.0.0.1', port, basePath: '', tls: null }
}

/** Opens an engine and closes it when the test ends. */
export function openForTest(test: TestContext, endpoint: Endpoint): Engine {
  const engine = openEngine(endpoint)
  atEnd(test, engine.close)
  return engine
}

function answering(replies: Replies) {
  const versionedRequests: string[] = []
  const requests: string[] = []
  const listener: RequestListener = (request, response) => {
    const { method = '', url = '' } = request
    const plainUrl = withoutVersion(url)
    const [path = ''] = plainUrl.split('?')
    versionedRequests.push(`${method} ${url}`)
    if (path !== '/_ping') requests.push(`${method} ${plainUrl}`)
    const reply = replies[path] ?? MANAGER[path] ?? refusal(404, 'page not found')
    if (typeof reply === 'function') reply(request, response)
    else
      response
        .setHeader('Content-Type', 'application/json')
        .end(typeof reply === 'string' ? reply : JSON.stringify(reply))
  }
  return { listener, versionedRequests, requests }
}

type Listening = ReturnType<typeof createServer> | ReturnType<typeof createTlsServer>

async function listen(test: TestContext, server: Listening, where: string | number): Promise<() => number> {
  const sockets = new Set<Socket>()
  server.on('connection', (socket: Socket) => sockets.add(socket))
  await new Promise<void>(resolve => {
    if (typeof where === 'string') server.listen(where, resolve)
    else server.listen(where, '127.0.0.1', resolve)
  })
  atEnd(test, () => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
  return () => sockets.size
}
