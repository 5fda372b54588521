import { connect as connectPlain } from 'node:net'
import type { Duplex } from 'node:stream'
import type { ConnectionOptions } from 'node:tls'
import { assertNever } from '../../basics/assert-never.ts'
import type { Endpoint, TlsMaterial } from '../endpoints/endpoint.ts'
import { findProxy } from '../endpoints/proxy.ts'
import { createTlsOptions } from '../endpoints/tls.ts'
import type { SharedLogin } from '../ssh/shared-login.ts'
import { createDialCommand } from '../ssh/ssh-arguments.ts'
import { connectThroughProxy } from './proxy-connection.ts'

/** Opens a connection to a unix socket. A simulation in this process replaces this function. */
export type ConnectUnixSocket = (path: string) => Duplex

const connectUnix: ConnectUnixSocket = path => connectPlain({ path })

/**
 * Opens a connection to an engine. It is returned at once and emits `error` if it fails. A connection through a proxy
 * is returned as a promise, which resolves when the tunnel is open and which `signal` can abort.
 */
export function openSocket(
  endpoint: Endpoint,
  signal: AbortSignal,
  connect: ConnectUnixSocket = connectUnix,
  logins?: SharedLogin,
): Duplex | Promise<Duplex> {
  switch (endpoint.kind) {
    case 'unix':
      return connect(endpoint.path)
    case 'tcp': {
      const { host, port, tls } = endpoint
      const proxy = findProxy(endpoint)
      if (proxy !== null) {
        const tunnel = connectThroughProxy(proxy, endpoint, signal)
        return tls === null ? tunnel : tunnel.then(socket => connectTls(tls, host, { socket }))
      }
      return tls === null ? connectPlain({ host, port, ...KEEP_ALIVE }) : connectTls(tls, host, { port, ...KEEP_ALIVE })
    }
    case 'ssh':
      if (logins === undefined) throw new Error('A connection over ssh needs a login')
      return logins.connect(endpoint, createDialCommand(endpoint))
    default:
      return assertNever(endpoint)
  }
}

/** TCP keep-alive probes detect a lost peer on a stream without data. */
const KEEP_ALIVE = { keepAlive: true, keepAliveInitialDelay: 30_000 }

function connectTls(tls: TlsMaterial, host: string, target: ConnectionOptions): Duplex {
  // Loaded on first use, because the first frame can appear without it.
  const { connect } = process.getBuiltinModule('node:tls')
  return connect({ ...target, ...createTlsOptions(tls, host) })
}
