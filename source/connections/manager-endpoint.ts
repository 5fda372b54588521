import { BlockList, isIP } from 'node:net'
import { dirname, join, resolve } from 'node:path'
import type { Endpoint, SshEndpoint } from '../engine/endpoints/endpoint.ts'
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
  manager: ManagerAddress,
  isSimulated: boolean,
): Endpoint | null {
  const { hostname, address } = manager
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
  const foundThrough = template.foundThrough ?? template
  return withNodeHostname({ ...template, name, host, requiresKnownHostKey: true, foundThrough }, manager)
}

/** Sets the name whose host key may serve for the node's address. The name of another node is removed. */
export const withNodeHostname = (
  { nodeHostname: _, ...endpoint }: SshEndpoint,
  { hostname, hasUniqueHostname }: ManagerAddress,
): SshEndpoint => (hasUniqueHostname ? { ...endpoint, nodeHostname: hostname } : endpoint)

/** Compares the addresses. Two found managers also need the same `nodeHostname`, because it chooses their host key. */
export function isSameEndpoint(one: Endpoint, other: Endpoint): boolean {
  const areFound = one.kind === 'ssh' && other.kind === 'ssh' && one.foundThrough && other.foundThrough
  return keyOf(one) === keyOf(other) && (!areFound || one.nodeHostname === other.nodeHostname)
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
