import { BlockList, isIP } from 'node:net'
import { dirname, join, resolve } from 'node:path'
import type { Endpoint } from '../engine/endpoint.ts'
import type { ManagerAddress } from '../swarm/connection/connection-settings.ts'
import { removePort } from '../swarm/rules/subnets.ts'

/**
 * The endpoint of a manager, derived from the known endpoint of another one: its address in the swarm, with the same
 * user, port and certificates. Headers may contain a login, so only hosts that the user named receive them.
 *
 * Null if it can't be derived: a unix socket or the path of a proxy leads to one engine only. The machines of a
 * simulation have their sockets in one folder.
 */
export function deriveManagerEndpoint(
  knownEndpoint: Endpoint,
  { hostname, address }: ManagerAddress,
  isSimulated: boolean,
): Endpoint | null {
  const { headers: _, ...template } = knownEndpoint
  const { context } = template
  if (template.kind === 'unix') {
    if (!isSimulated || !MACHINE_NAME.test(hostname)) return null
    const path = join(dirname(template.path), `${hostname}.sock`)
    return { kind: 'unix', name: `unix://${path}`, context, path }
  }
  const host = parseMachineIp(address)
  // A loopback address is the end of a tunnel. Other addresses would bypass it.
  if (isSimulated || host === null || isLoopback(template.host) !== isLoopback(host)) return null
  const urlHost = isIP(host) === 6 ? `[${host}]` : host
  if (template.kind === 'tcp') {
    return template.basePath === '' ? { ...template, name: `tcp://${urlHost}:${template.port}`, host } : null
  }
  const user = template.user === '' ? '' : `${encodeURIComponent(template.user)}@`
  const port = template.port === null ? '' : `:${template.port}`
  const name = `ssh://${user}${urlHost}${port}${template.socketPath}`
  return { ...template, name, host, requiresKnownHostKey: true, foundThrough: template.foundThrough ?? template }
}

/** Compares only the addresses. */
export function isSameEndpoint(one: Endpoint, other: Endpoint): boolean {
  return keyOf(one) === keyOf(other)
}

function keyOf(endpoint: Endpoint): string {
  if (endpoint.kind === 'unix') return resolve(endpoint.path)
  const { kind, host, port } = endpoint
  return [kind, host, port, kind === 'tcp' ? endpoint.basePath : endpoint.socketPath].join(' ')
}

/** Other hostnames could lead to another folder. */
const MACHINE_NAME = /^[\w-][\w.-]*$/

/** Removes the port. Null for text that is not the address of a machine. */
export function parseMachineIp(address: string): string | null {
  const ip = removePort(address)
  const version = isIP(ip)
  return version === 0 || createSpecialAddressList().check(ip, version === 6 ? 'ipv6' : 'ipv4') ? null : ip
}

/**
 * Unspecified, link-local (cloud metadata too), multicast and broadcast addresses. Node takes milliseconds for its
 * first `BlockList`, so none is made before the first frame.
 */
function createSpecialAddressList(): BlockList {
  const addresses = new BlockList()
  addresses.addSubnet('0.0.0.0', 8)
  addresses.addSubnet('169.254.0.0', 16)
  addresses.addSubnet('224.0.0.0', 3)
  addresses.addAddress('::', 'ipv6')
  addresses.addSubnet('fe80::', 10, 'ipv6')
  addresses.addSubnet('ff00::', 8, 'ipv6')
  return addresses
}

export function isLoopback(host: string): boolean {
  const version = isIP(host)
  if (version === 0) return host === 'localhost' || host.endsWith('.localhost')
  const loopback = new BlockList()
  loopback.addSubnet('127.0.0.0', 8)
  loopback.addAddress('::1', 'ipv6')
  return loopback.check(host, version === 6 ? 'ipv6' : 'ipv4')
}
