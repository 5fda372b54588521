import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse, request as sendRequest } from 'node:http'
import { basename, join } from 'node:path'
import type { TestContext } from 'node:test'
import { atEnd } from '../process/at-end.ts'
import { temporaryFolder } from '../process/temporary-folder.ts'

export type ProxiedRequest = { readonly method: string; readonly path: string }

type SocketProxy = {
  /** The folder of the proxy's sockets. Each has the name of the socket behind it. */
  readonly directory: string
  /** All requests so far, including the blocked ones. */
  readonly asked: readonly ProxiedRequest[]
}

/**
 * Starts a filtering proxy in front of these sockets until the test ends. `decide` returns true to pass a request
 * on, false to block it, or the JSON with which the proxy answers.
 */
export async function startSocketProxy(
  test: TestContext,
  sockets: readonly string[],
  decide: (asked: ProxiedRequest) => boolean | object = () => true,
): Promise<SocketProxy> {
  const directory = temporaryFolder(test)
  const asked: ProxiedRequest[] = []
  for (const socket of sockets) {
    const server = createServer((request, response) => {
      const { method = '', url = '' } = request
      const path = url.replace(/\?.*/, '')
      asked.push({ method, path })
      const decision = decide({ method, path })
      if (decision === true) passOn(socket, request, response)
      else if (decision) response.writeHead(200, { 'Content-Type': 'application/json' }).end(JSON.stringify(decision))
      else response.writeHead(403, { 'Content-Type': 'text/html' }).end(FORBIDDEN)
    })
    server.listen(join(directory, basename(socket)))
    await once(server, 'listening')
    atEnd(test, () => {
      server.close()
      server.closeAllConnections()
    })
  }
  return { directory, asked }
}

/** The error page of HAProxy, on which Tecnativa's docker-socket-proxy is based. */
const FORBIDDEN = '<html><body><h1>403 Forbidden</h1>\nRequest forbidden by administrative rules.\n</body></html>\n'

function passOn(socketPath: string, request: IncomingMessage, response: ServerResponse): void {
  const { method, url, headers } = request
  const passed = sendRequest({ socketPath, method, path: url, headers }, answer => {
    response.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders()
    answer.pipe(response)
  })
  passed.on('error', () => response.destroy())
  response.on('close', () => passed.destroy())
  request.pipe(passed)
}

/** A proxy has to allow these for the dashboard to start. Tests compare both lists with the requests and the manual. */
export const REQUIRED_ENDPOINTS = ['/info', '/version', '/_ping', '/nodes', '/services', '/tasks']
export const OPTIONAL_ENDPOINTS = [
  '/events',
  '/services/{id}/logs',
  '/tasks/{id}/logs',
  '/networks',
  '/volumes',
  '/secrets',
  '/configs',
  '/swarm',
  '/containers/{id}/stats',
  '/containers/json',
  '/images/json',
]
