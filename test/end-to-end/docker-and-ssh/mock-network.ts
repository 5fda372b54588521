import { chmodSync } from 'node:fs'
import { createServer as createHttpServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { createServer, type Socket } from 'node:net'
import { type SecureContextOptions, TLSSocket } from 'node:tls'

/** The route of a connection: its target address, and the proxy that it used. */
type Way = { readonly to: string; readonly by: string }

/**
 * Listens on all of these ports and sockets. Each answers as an engine, as an HTTP proxy or as a SOCKS proxy, with or
 * without TLS. `onRequest` receives one line for each request. `names`: the hosts by their addresses.
 */
export async function startMockNetwork(options: {
  readonly places: readonly (number | string)[]
  readonly names: Readonly<Record<string, string>>
  readonly tls: SecureContextOptions
  readonly onRequest: (line: string) => void
}): Promise<void> {
  const { places, names, tls, onRequest } = options
  const ways = new WeakMap<object, Way>()
  const http = createHttpServer((request, response) => {
    onRequest(describe(request, ways.get(request.socket)))
    answer(request, response)
  })
  http.on('connect', (request: IncomingMessage, socket: Socket) => {
    const by = ` by CONNECT to ${[ways.get(socket)?.to, ...headersOf(request)].join(' ')}`
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    accept(socket, { to: request.url ?? '', by })
  })

  const accept = (socket: Socket, way: Way): void => {
    socket.on('error', () => {})
    socket.once('data', first => {
      socket.pause()
      if (first[0] === SOCKS) acceptSocks(socket, way)
      else {
        socket.unshift(first)
        if (first[0] === TLS_HANDSHAKE) acceptTls(socket, way)
        else acceptHttp(socket, way)
      }
      process.nextTick(() => socket.resume())
    })
  }
  const acceptHttp = (socket: Socket, way: Way): void => {
    ways.set(socket, way)
    http.emit('connection', socket)
  }
  const acceptTls = (socket: Socket, { to, by }: Way): void => {
    const secure = new TLSSocket(socket, { isServer: true, ...tls, requestCert: true, rejectUnauthorized: false })
    secure.on('error', () => {})
    secure.once('secure', () => {
      const { servername } = secure as { readonly servername?: string | false }
      const client = secure.getPeerCertificate().subject === undefined ? '' : ' with a client certificate'
      acceptHttp(secure, { to: `${to} by TLS to ${servername || 'an address'}${client}`, by })
    })
  }
  const acceptSocks = (socket: Socket, { to }: Way): void => {
    socket.write(Buffer.from([SOCKS, 0]))
    socket.once('data', request => {
      const name = request.subarray(5, -2)
      const host = request[3] === 3 ? String(name) : request.subarray(4, -2).join('.')
      socket.write(Buffer.from([SOCKS, 0, 0, 1, 0, 0, 0, 0, 0, 0]))
      accept(socket, { to: `${host}:${request.readUInt16BE(request.length - 2)}`, by: ` by SOCKS to ${to}` })
    })
  }

  const listening = places.map(place => {
    const server = createServer(socket => {
      const address = socket.localAddress?.replace('::ffff:', '') ?? ''
      accept(socket, { to: typeof place === 'string' ? place : `${names[address] ?? address}:${place}`, by: '' })
    })
    return new Promise<void>(resolve => {
      server.listen(place, () => {
        if (typeof place === 'string') chmodSync(place, 0o666)
        resolve()
      })
    })
  })
  await Promise.all(listening)
}

/** The first byte of what a client sends. */
const SOCKS = 5
const TLS_HANDSHAKE = 22

/** `engine.test:2375 /_ping x-token=1` */
function describe(request: IncomingMessage, way: Way | undefined): string {
  return [`${way?.to}${way?.by} ${request.url}`, ...headersOf(request)].join(' ')
}

/** The headers that a user can set. */
const headersOf = ({ headers }: IncomingMessage): readonly string[] =>
  Object.entries(headers)
    .filter(([name]) => /^(?:x-|authorization|proxy-authorization)/.test(name))
    .map(([name, value]) => `${name}=${value}`)
    .toSorted()

function answer({ url = '' }: IncomingMessage, response: ServerResponse): void {
  response.setHeader('Api-Version', '1.41').setHeader('Ostype', 'linux')
  if (url.endsWith('/_ping')) response.end('OK')
  else response.end('{"Version":"20.10.0","ApiVersion":"1.41","MinAPIVersion":"1.12","Os":"linux","Arch":"amd64"}')
}
