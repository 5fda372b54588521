import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { connect, type Socket } from 'node:net'
import { formatHostAndPort, type TlsMaterial } from '../endpoints/endpoint.ts'
import type { ProxyServer } from '../endpoints/proxy.ts'
import { createTlsOptions } from '../endpoints/tls.ts'

/** The proxy did not connect to the engine. `reason` contains no password. */
export class ProxyError extends Error {
  readonly proxy: string
  readonly reason: string

  constructor(proxy: ProxyServer, reason: string) {
    super('the proxy has failed')
    this.proxy = formatHostAndPort(proxy.host, proxy.port)
    this.reason = reason
  }
}

type Target = { readonly host: string; readonly port: number; readonly tls: TlsMaterial | null }

/**
 * Opens a connection to an engine through a proxy. The caller starts the engine's TLS on it. An HTTP proxy forwards
 * plain HTTP requests, whose path contains the engine's address. Other connections use a tunnel. Errors until the
 * tunnel is open are reported as errors of the proxy.
 */
export async function connectThroughProxy(proxy: ProxyServer, target: Target, signal: AbortSignal): Promise<Socket> {
  const socket = connectToProxy(proxy, target.tls)
  const onAbort = () => socket.destroy(signal.reason)
  signal.addEventListener('abort', onAbort)
  try {
    await Promise.race([openTunnel(socket, proxy, target), rejectWhenClosed(socket)])
    return socket
  } catch (error) {
    socket.destroy()
    throw signal.aborted ? signal.reason : new ProxyError(proxy, explainError(error))
  } finally {
    signal.removeEventListener('abort', onAbort)
  }
}

async function openTunnel(socket: Socket, proxy: ProxyServer, target: Target): Promise<void> {
  await once(socket, proxy.isTls ? 'secureConnect' : 'connect')
  if (proxy.kind === 'socks') await openSocksTunnel(socket, proxy, target)
  else if (target.tls !== null) await openHttpTunnel(socket, proxy, target)
}

function rejectWhenClosed(socket: Socket): Promise<never> {
  return new Promise((_, reject) => {
    socket.on('error', reject).once('close', () => reject(new Error(REASONS.ECONNRESET)))
  })
}

/** Connects to the proxy. Like docker, uses the engine's certificates for a proxy with TLS. */
function connectToProxy({ host, port, isTls }: ProxyServer, tls: TlsMaterial | null): Socket {
  if (!isTls) return connect({ host, port, keepAlive: true, keepAliveInitialDelay: 30_000 })
  const { connect: connectTls } = process.getBuiltinModule('node:tls')
  return connectTls({ port, ...createTlsOptions(tls, host) })
}

async function openHttpTunnel(socket: Socket, { login }: ProxyServer, { host, port }: Target): Promise<void> {
  const path = formatHostAndPort(host, port)
  const headers = { Host: path, ...createProxyAuthorization(login) }
  const tunnel = request({ method: 'CONNECT', path, headers, createConnection: () => socket }).end()
  const [{ statusCode, statusMessage }, , head] = (await once(tunnel, 'connect')) as [IncomingMessage, Socket, Buffer]
  if (statusCode !== 200) throw new Error(`it answered ${statusCode} ${statusMessage}`)
  if (head.length > 0) socket.unshift(head)
}

async function openSocksTunnel(socket: Socket, { host, port, login }: ProxyServer, target: Target): Promise<void> {
  const { SocksClient } = await import('socks')
  await SocksClient.createConnection({
    proxy: { host, port, type: 5, ...(login === null ? {} : { userId: login.user, password: login.password }) },
    command: 'connect',
    destination: { host: target.host, port: target.port },
    existing_socket: socket,
  })
}

/** Returns the header with the user and the password for the proxy. */
export function createProxyAuthorization(login: ProxyServer['login']): Readonly<Record<string, string>> {
  if (login === null) return {}
  return { 'Proxy-Authorization': `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}` }
}

/** If a host has several addresses, Node's error has a code but no message. */
function explainError(error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException
  return REASONS[code] ?? (message || code)
}

const REASONS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ENOTFOUND: 'unknown host',
  EAI_AGAIN: 'unknown host',
  ECONNRESET: 'it closed the connection',
  EPIPE: 'it closed the connection',
}
