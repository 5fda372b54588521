import { readFile, stat } from 'node:fs/promises'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import { type Endpoint, formatEndpointAddress } from '../endpoints/endpoint.ts'
import { SshError } from '../ssh/ssh-connection.ts'
import { AnswerLimitError } from './answer-limits.ts'
import { ProxyError } from './proxy-connection.ts'

/** Explains why a connection failed. `path`: the path of the failed call. */
export async function diagnoseConnectionError(error: Error, endpoint: Endpoint, path: string): Promise<EngineProblem> {
  if (error instanceof SshError) {
    const { stderr, exitCode, details } = error
    return { kind: 'ssh', target: formatEndpointAddress(endpoint), stderr, exitCode, ...details }
  }
  if (error instanceof AnswerLimitError) return { kind: 'over-limit', path, ...error.exceeded }
  if (error instanceof ProxyError) {
    return { kind: 'proxy', proxy: error.proxy, address: formatEndpointAddress(endpoint), reason: error.reason }
  }
  const code = 'code' in error ? String(error.code) : ''
  const address = formatEndpointAddress(endpoint)
  const detail = error.message
  switch (code) {
    case 'ENOENT':
    case 'ENOTDIR':
      return { kind: 'no-socket', path: address }
    case 'EACCES':
    case 'EPERM':
      return { kind: 'permission-denied', path: address, group: await readSocketGroup(address) }
    // A plain file gives the first code on Linux, and the second on macOS.
    case 'ECONNREFUSED':
    case 'ENOTSOCK':
      return { kind: 'refused', address }
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return { kind: 'host-not-found', host: endpoint.kind === 'tcp' ? endpoint.host : address }
    case 'ETIMEDOUT':
    case 'EHOSTUNREACH':
    case 'ENETUNREACH':
    case 'EHOSTDOWN':
    case 'ENETDOWN':
    case 'EADDRNOTAVAIL':
    case 'EINVAL':
      return { kind: 'unreachable', address, detail }
    default:
      break
  }
  if (code.startsWith('HPE_')) return diagnoseNonHttpAnswer(error, endpoint, path)
  const side = usesTls(endpoint) ? classifyTlsError(code, readTlsReason(error)) : null
  return side === null ? { kind: 'closed', path, detail } : { kind: 'tls', side, address, detail: readTlsReason(error) }
}

function usesTls(endpoint: Endpoint): boolean {
  return endpoint.kind === 'tcp' && endpoint.tls !== null
}

/**
 * Returns the name of the group that owns the socket, or its number if it has no name. Returns `''` if the socket can't
 * be read.
 */
async function readSocketGroup(path: string): Promise<string> {
  try {
    const { gid } = await stat(path)
    const groups = await readFile('/etc/group', 'utf8').catch(() => '')
    const entry = groups.split('\n').find(line => line.split(':')[2] === String(gid))
    return entry?.split(':')[0] ?? String(gid)
  } catch {
    return ''
  }
}

/** TLS alerts come from the server. Certificate errors come from our own check of the server's certificate. */
function classifyTlsError(code: string, detail: string): 'we-refused' | 'they-refused' | 'not-tls' | null {
  if (/wrong version number|packet length too long|http request|record layer failure/.test(detail)) return 'not-tls'
  if (/\balert\b/.test(detail)) return 'they-refused'
  return /CERT|ISSUER|SIGNATURE|CRL|HOSTNAME_MISMATCH|INVALID_(?:CA|PURPOSE)/.test(code) ? 'we-refused' : null
}

/** Extracts the reason from OpenSSL's error line, or from Node's message, which may end with advice for developers. */
function readTlsReason(error: Error): string {
  const [, reason] = /SSL routines:[^:]*:([^:]+)/.exec(error.message) ?? []
  return reason ?? error.message.replace(/;.*/s, '')
}

/**
 * Explains an answer that is not HTTP. Over ssh, the output of the login shell comes before the answer, and the docker
 * CLI fails too. Some TLS servers answer plain HTTP with a TLS alert (RFC 8446: type 21, version 3.x).
 */
function diagnoseNonHttpAnswer(error: Error, endpoint: Endpoint, path: string): EngineProblem {
  const address = formatEndpointAddress(endpoint)
  const bytes = 'rawPacket' in error && error.rawPacket instanceof Uint8Array ? error.rawPacket : new Uint8Array()
  if (endpoint.kind === 'ssh') {
    const [text = ''] = Buffer.from(bytes).toString().split('HTTP/1.')
    return { kind: 'shell-output', target: address, text: text.trim().slice(0, MAX_SHELL_OUTPUT_LENGTH) }
  }
  if (bytes[0] === 21 && bytes[1] === 3) {
    return { kind: 'tls', side: 'tls-wanted', address, detail: 'it answered with a TLS alert' }
  }
  return { kind: 'bad-answer', path, detail: 'not HTTP' }
}

const MAX_SHELL_OUTPUT_LENGTH = 300
