import { isIP } from 'node:net'
import { homedir } from 'node:os'
import { type Endpoint, formatHostAndPort, type SshEndpoint } from '../engine/endpoints/endpoint.ts'
import { findEndpoints } from '../engine/endpoints/find-endpoints.ts'
import { findNodeRule, type NodeRule, OFF, PLACEHOLDERS } from '../engine/nodes/node-rules.ts'
import { completeFoundHost } from '../engine/ssh/found-host.ts'
import { listDockerOptions, toSshOptions } from '../engine/ssh/ssh-arguments.ts'
import { findSshUser, readSshConfiguration } from '../engine/ssh/ssh-configuration.ts'
import { isPlainHostname, type NodeCommandLine, type NodeResult } from '../swarm/nodes/node-problem.ts'
import type { NodeAddress } from '../swarm/nodes/node-target.ts'
import { deriveManagerEndpoint, isLoopback, parseMachineIp, withNodeHostname } from './manager-endpoint.ts'

export type NodeAccess = { readonly rules: readonly NodeRule[]; readonly environment: NodeJS.ProcessEnv }

/** Finds the endpoint of a node other than the `connected` engine. Does not connect to it. */
export async function findNodeEndpoint(
  connected: Endpoint,
  node: NodeAddress,
  isSimulated: boolean,
  access: NodeAccess,
): Promise<NodeResult<Endpoint>> {
  if (isSimulated) return findSimulatedEndpoint(connected, node, access)
  const rule = findNodeRule(access.rules, node)
  if (rule?.url === OFF) return { ok: false, problem: { kind: 'off' } }
  if (rule !== null) return applyRule(rule, node, connected, access.environment)
  if (connected.kind !== 'ssh') return NO_RULE
  const host = parseMachineIp(node.address)
  if (host === null) return refuseName('address')
  return { ok: true, value: await jumpTo(host, node, connected) }
}

/** Follows only a rule that leads to this machine: the names and addresses of simulated machines may belong to real ones. */
async function findSimulatedEndpoint(
  connected: Endpoint,
  node: NodeAddress,
  { rules, environment }: NodeAccess,
): Promise<NodeResult<Endpoint>> {
  const rule = findNodeRule(rules, node)
  if (rule !== null && rule.url !== OFF) {
    const ruled = await applyRule(rule, node, connected, environment)
    if (ruled.ok && isOnThisMachine(ruled.value)) return ruled
  }
  const machine = deriveManagerEndpoint(connected, node, true)
  return machine === null ? NO_RULE : { ok: true, value: machine }
}

const NO_RULE: NodeResult<never> = { ok: false, problem: { kind: 'no-rule' } }

const isOnThisMachine = (endpoint: Endpoint): boolean => endpoint.kind === 'unix' || isLoopback(endpoint.host)

const refuseName = (field: 'hostname' | 'address'): NodeResult<never> => ({
  ok: false,
  problem: { kind: 'bad-name', field },
})

async function applyRule(
  { url }: NodeRule,
  node: NodeAddress,
  connected: Endpoint,
  env: NodeJS.ProcessEnv,
): Promise<NodeResult<Endpoint>> {
  const { hostname, address } = node
  const ip = parseMachineIp(address)
  if (url.includes('{hostname}') && !isUsableHostname(hostname)) return refuseName('hostname')
  if (url.includes('{address}') && ip === null) return refuseName('address')
  const urlIp = bracketIpv6(ip ?? '')
  const host = url.replace(PLACEHOLDERS, (_, name) => (name === 'hostname' ? hostname : urlIp))
  const found = await findEndpoints({ hosts: [host], context: null, env, home: homedir() })
  const [endpoint] = found.ok ? found.value.endpoints : []
  if (!found.ok || endpoint === undefined) {
    const problem = found.ok ? ({ kind: 'host-not-found', host } as const) : found.problem
    return { ok: false, problem: { kind: 'engine', problem, commandLine: { login: [], docker: ['--host', host] } } }
  }
  const inherited = await inheritAccess(endpoint, connected)
  // Headers go only to hosts that the user has named in full.
  const ruled = host === url ? inherited : { ...inherited, headers: {} }
  const isSshToAddress = ruled.kind === 'ssh' && url.includes('{address}')
  return { ok: true, value: isSshToAddress ? await completeFoundHost(withNodeHostname(ruled, node)) : ruled }
}

/** A TCP connection uses the certificates of the connected engine. ssh jumps through that engine if the node is behind it. */
async function inheritAccess(endpoint: Endpoint, connected: Endpoint): Promise<Endpoint> {
  if (endpoint.kind === 'tcp' && connected.kind === 'tcp') return { ...endpoint, tls: connected.tls ?? endpoint.tls }
  if (endpoint.kind !== 'ssh' || connected.kind !== 'ssh') return endpoint
  return (await isBehind(endpoint, connected)) ? { ...endpoint, jump: connected } : endpoint
}

/** Whether the user's `ProxyJump` for the node is this manager. */
async function isBehind(node: SshEndpoint, manager: SshEndpoint): Promise<boolean> {
  const { proxyjump: [printed] = [] } = await readSshConfiguration(node)
  // ssh prints IPv4 addresses in brackets too.
  const jump = printed?.replace(/\[([\d.]+)\]/, '$1')
  return jump === formatJump(manager) || jump === formatJump({ ...manager, user: '' })
}

const isUsableHostname = (hostname: string): boolean =>
  isPlainHostname(hostname) || (/^[\d.]+$/.test(hostname) && parseMachineIp(hostname) !== null)

/** The manager's port may be a forwarded one, so the node gets the default port. */
async function jumpTo(host: string, node: NodeAddress, manager: SshEndpoint): Promise<SshEndpoint> {
  const { socketPath, foundThrough = manager } = manager
  const jump = await completeFoundHost(manager)
  const user = jump.user || findSshUser(await readSshConfiguration(jump))
  const name = `ssh://${addUser(user, bracketIpv6(host))}${socketPath}`
  const endpoint = { kind: 'ssh', name, context: '', user, host, port: null, socketPath, jump, foundThrough } as const
  return completeFoundHost(withNodeHostname(endpoint, node))
}

const formatJump = ({ user, host, port }: SshEndpoint): string =>
  addUser(user, port === null ? bracketIpv6(host) : formatHostAndPort(host, port))

const bracketIpv6 = (host: string): string => (isIP(host) === 6 ? `[${host}]` : host)

const addUser = (user: string, host: string): string => (user === '' ? host : `${user}@${host}`)

/** `isNamed`: the user has named this endpoint, so its context leads there. */
export function describeCommandLine(endpoint: Endpoint, isNamed: boolean): NodeCommandLine {
  if (endpoint.kind !== 'ssh') {
    const hasContext = isNamed && endpoint.context !== ''
    return { login: [], docker: hasContext ? ['--context', endpoint.context] : ['--host', endpoint.name] }
  }
  const { jump, port, user, host, settings = [] } = endpoint
  const options = [
    ...(jump === undefined ? [] : ['-J', formatJump(jump)]),
    ...toSshOptions(settings),
    ...(port === null ? [] : ['-p', String(port)]),
  ]
  return { login: [...options, addUser(user, host)], docker: listDockerOptions(endpoint) }
}
