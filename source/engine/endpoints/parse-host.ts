import { isIP } from 'node:net'
import { maxSocketPathBytes } from '../../basics/socket-paths.ts'
import type { EndpointAddress, TlsMaterial } from './endpoint.ts'

export const DEFAULT_SOCKET_PATH = '/var/run/docker.sock'

export type ParsedHost =
  | { readonly ok: true; readonly address: EndpointAddress }
  /** `reason` says what is wrong and how to correct it. It follows `--host "…": `. */
  | { readonly ok: false; readonly reason: string }

/**
 * Parses a host of `--host` or `DOCKER_HOST` like the docker CLI: `unix://PATH`, `tcp://[HOST][:PORT][/PATH]`, the same
 * without `tcp://`, and `ssh://[USER@]HOST[:PORT][/SOCKET]`. The default TCP port is 2375, even with `tls`.
 * Source: docker/cli opts/hosts.go (ParseHost, ParseTCPAddr), cli/connhelper/ssh/ssh.go (ParseURL)
 */
export function parseHost(host: string, tls: TlsMaterial | null): ParsedHost {
  const typo = findTypo(host)
  if (typo !== null) return refuse(typo)
  const [, scheme = 'tcp', rest = ''] = /^(?:([^:/]*):\/\/)?(.*)$/s.exec(host) ?? []
  switch (scheme) {
    case 'unix':
      return parseUnix(rest)
    case 'tcp':
      return parseTcp(rest, tls, 2375)
    case 'ssh':
      return parseSsh(host)
    case 'http':
    case 'https':
      return refuse(`${scheme}:// is not supported by Docker; use tcp://${rest}`)
    case 'fd':
    case 'npipe':
      return refuse(`${scheme}:// doesn't work here; ${SUPPORTED_FORMS}`)
    default:
      return refuse(`${scheme}:// is not supported; ${SUPPORTED_FORMS}`)
  }
}

/**
 * Parses the host of a context, for which docker has other rules. An unknown scheme means HTTP. The default TCP port is
 * 80, or 443 with `tls`.
 * Source: moby/moby client/client.go (ParseHostURL)
 */
export function parseContextHost(host: string, tls: TlsMaterial | null): ParsedHost {
  const typo = findTypo(host)
  if (typo !== null) return refuse(typo)
  const [, scheme = '', rest = ''] = /^([a-z][a-z\d+.-]*):\/\/(.+)$/is.exec(host) ?? []
  switch (scheme.toLowerCase()) {
    case '':
      return refuse(`this is not a URL; ${SUPPORTED_FORMS}`)
    case 'unix':
      return parseUnix(rest)
    case 'ssh':
      return parseSsh(host)
    case 'fd':
    case 'npipe':
      return refuse(`${scheme}:// doesn't work here; ${SUPPORTED_FORMS}`)
    default:
      if (scheme !== 'tcp' && rest.includes('/')) return refuse(`only tcp:// can have a path; use tcp://${rest}`)
      return parseTcp(rest, tls, tls === null ? 80 : 443)
  }
}

/**
 * Finds typing errors that docker reads as a host called `unix`, `tcp`, `ssh` or `~`, or as a folder called `~`.
 * Returns how to correct them.
 */
function findTypo(host: string): string | null {
  const [, scheme = '', rest = ''] = /^(unix|tcp|ssh):(?!\/\/|\d+(?:\/|$))\/?(.*)$/is.exec(host) ?? []
  if (scheme !== '') {
    const slashes = scheme.toLowerCase() === 'unix' ? ':///' : '://'
    return `slashes are missing after "${scheme}:"; use ${scheme.toLowerCase()}${slashes}${rest}`
  }
  const [, path] = /^(?:unix:\/\/)?~(\/.*)$/s.exec(host) ?? []
  return path === undefined ? null : `~ has no meaning here; use unix://$HOME${path}`
}

const SUPPORTED_FORMS = 'use unix:///path/to.sock, tcp://host:port or ssh://user@host'

function refuse(reason: string): ParsedHost {
  return { ok: false, reason }
}

const refusePort = (digits: string): ParsedHost => refuse(`port ${digits} is not valid; use 1 to 65535`)

function parseUnix(path: string): ParsedHost {
  if (path.includes('://')) return refuse(`unix:// needs a path; use unix://${DEFAULT_SOCKET_PATH}`)
  if (Buffer.byteLength(path) > maxSocketPathBytes()) {
    return refuse(
      `the path is too long for a socket (at most ${maxSocketPathBytes()} bytes); use a symbolic link with a shorter path`,
    )
  }
  return { ok: true, address: { kind: 'unix', path: path === '' ? DEFAULT_SOCKET_PATH : path } }
}

/** IPv6 addresses need brackets if a port or a path follows. Like docker, ignores a user, a password and a query. */
function parseTcp(rest: string, tls: TlsMaterial | null, defaultPort: number): ParsedHost {
  if (rest.startsWith('/')) return refuse(`this is a path, not a host; for a socket use unix://${rest}`)
  const parts = TCP_ADDRESS.exec(isIP(rest) === 6 ? `[${rest}]` : rest)
  if (parts === null) return refuse('this is not a valid host and port; use tcp://host:2375')
  const [, ipv6, name = '', digits = '', basePath = ''] = parts
  const port = digits === '' ? defaultPort : Number(digits)
  if (port < 1 || port > 65_535) return refusePort(digits)
  const host = ipv6 ?? (name === '' ? 'localhost' : name)
  return { ok: true, address: { kind: 'tcp', host, port, basePath: basePath.replace(/\/+$/, ''), tls } }
}

const TCP_ADDRESS =
  /^(?:[^/?#@]*@)?(?:\[([0-9a-f:.]+(?:%[\w.]+)?)\]|([^\s:/?#@[\]]*))(?::(\d*))?(\/[^?#]*)?(?:[?#].*)?$/i

function parseSsh(host: string): ParsedHost {
  const url = URL.parse(host)
  const user = decodeEscapes(url?.username)
  const hostname = decodeEscapes(url?.hostname)?.replace(/^\[(.*)\]$/, '$1')
  const path = decodeEscapes(url?.pathname)
  if (url === null || user === null || hostname === undefined || path === null)
    return refuse(`this is not a valid ssh URL; ${SSH_FORMS}`)
  if (url.password !== '') return refuse('passwords are not supported; remove it and use a key or ssh-agent')
  if (url.search !== '' || url.hash !== '') return refuse(`ssh URLs can't contain ? or #; ${SSH_FORMS}`)
  if (hostname === '') return refuse(`the host is missing; ${SSH_FORMS}`)
  // URL.parse removes line breaks and tabs without an error.
  if (/\p{Cc}/u.test(host + path)) return refuse(`control characters are not allowed; ${SSH_FORMS}`)
  if (isUnsafeName(user) || isUnsafeName(hostname)) return refuse(`the user or host name is not valid; ${SSH_FORMS}`)
  const port = url.port === '' ? null : Number(url.port)
  if (port === 0) return refusePort(url.port)
  return { ok: true, address: { kind: 'ssh', user, host: hostname, port, socketPath: path.replace(/^\/+$/, '') } }
}

const SSH_FORMS = 'use ssh://user@host, ssh://user@host:port or ssh://user@host/path/to.sock'

/** Returns `null` if a percent escape is not valid. */
function decodeEscapes(part = ''): string | null {
  try {
    return decodeURIComponent(part)
  } catch {
    return null
  }
}

/**
 * True if ssh would read the text as an option, or the shell of a `ProxyCommand %h` would read it as more than a name.
 */
function isUnsafeName(text: string): boolean {
  return text.startsWith('-') || /[\s\0-\x1f\x7f'"`$&;<>|()]/.test(text)
}
