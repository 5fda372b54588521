import { existsSync } from 'node:fs'
import { userInfo } from 'node:os'
import { isPlainHostname } from '../../swarm/nodes/node-problem.ts'
import type { SshEndpoint } from '../endpoints/endpoint.ts'
import { escapeSshTokens, formatSshSetting, withSshSettings } from './ssh-arguments.ts'
import { findSshUser, readSshConfiguration, type SshConfiguration } from './ssh-configuration.ts'
import { runSshTool } from './ssh-connection.ts'

/**
 * Completes the endpoint of an address that was found in the swarm, because `~/.ssh/config` and `known_hosts` usually have
 * only names. Other endpoints stay as they are.
 */
export const completeFoundHost = async (endpoint: SshEndpoint): Promise<SshEndpoint> =>
  addKeyAlias(await inheritIdentity(endpoint))

/** Adds the user, the keys and the route of `foundThrough`. */
async function inheritIdentity({ foundThrough, ...endpoint }: SshEndpoint): Promise<SshEndpoint> {
  if (foundThrough === undefined) return endpoint
  const [named, own] = await Promise.all([readSshConfiguration(foundThrough), readSshConfiguration(endpoint)])
  const listMissing = (name: string): readonly string[] =>
    (named[name.toLowerCase()] ?? [])
      .map(value => expandHostTokens(value, named, foundThrough.host))
      .filter(value => !listConfigured(own, name.toLowerCase()).includes(value))
      .map(value => formatSshSetting(name, value))
  const settings = [
    ...(hasDefaultKeys(named) ? [] : listMissing('IdentityFile')),
    ...listMissing('CertificateFile'),
    ...listMissing('IdentityAgent'),
    ...(named.identitiesonly?.[0] === 'yes' ? listMissing('IdentitiesOnly') : []),
  ]
  const user = endpoint.user || findSshUser(hasDefaultUser(own) ? named : own)
  // A node behind swarmtop's own jump host is in the swarm's network, and the manager's port may be a forwarded one.
  return endpoint.jump === undefined
    ? inheritRoute({ ...endpoint, user, settings }, own, named)
    : { ...endpoint, user, settings }
}

/**
 * Adds the port and the jump host, unless the configuration has them for the address. A rule for the node's hostname comes
 * before those of the `named` host. ssh prints its defaults like rules, so `Port 22` counts only with a `HostName`, or as an
 * exception from `Host *`.
 */
async function inheritRoute(
  endpoint: SshEndpoint,
  own: SshConfiguration,
  named: SshConfiguration,
): Promise<SshEndpoint> {
  const { nodeHostname = '', settings = [] } = endpoint
  const [byName, forAll] = await Promise.all([
    isPlainHostname(nodeHostname)
      ? readSshConfiguration({ ...endpoint, host: nodeHostname })
      : ({} as SshConfiguration),
    readSshConfiguration({ ...endpoint, host: UNMATCHED_HOST }),
  ])
  const hasHostName = byName.hostname?.some(name => name !== nodeHostname.toLowerCase()) === true
  const rules = (hasHostName ? [byName] : [byName, named]).filter(rule => !isTunnel(rule))
  const hasOwnPort = [own, forAll].some(rule => readPort(rule) !== null)
  const hasOwnJump = [own, forAll].some(rule => (rule.proxyjump ?? rule.proxycommand) !== undefined)
  const port = hasOwnPort ? null : rules.map(readPort).find(found => found !== null)
  const jump = hasOwnJump ? [] : rules.map(listJumpSettings).find(found => found.length > 0)
  return { ...endpoint, port: endpoint.port ?? port ?? null, settings: [...settings, ...(jump ?? [])] }
}

/** Only `Host *` matches this address. Unlike a name, it causes no DNS lookup. */
const UNMATCHED_HOST = '255.255.255.255'

/** `null` for the default port. */
const readPort = ({ port: [port = '22'] = [] }: SshConfiguration): number | null =>
  port === '22' ? null : Number(port)

/** Leaves out a `ProxyCommand` without `%h`, which leads to one host only. */
function listJumpSettings({ proxyjump = [], proxycommand = [] }: SshConfiguration): readonly string[] {
  const [jump] = proxyjump
  const [command] = proxycommand
  if (jump !== undefined) return [`ProxyJump=${jump}`]
  return command?.includes('%h') ? [`ProxyCommand=${command}`] : []
}

/** Whether the host is a local tunnel, whose port differs from that of the machine at its end. */
const isTunnel = ({ hostname: [name = ''] = [] }: SshConfiguration): boolean =>
  /^(?:localhost|127\.[\d.]+|::1)$/.test(name)

const listConfigured = (configuration: SshConfiguration, name: string): readonly string[] =>
  name === 'identityfile' && hasDefaultKeys(configuration) ? [] : (configuration[name] ?? [])

/** Without an `IdentityFile`, ssh lists its default files, including those that do not exist. */
const hasDefaultKeys = ({ identityfile = [] }: SshConfiguration): boolean =>
  ['rsa', 'ecdsa', 'ed25519'].every(type => identityfile.includes(`~/.ssh/id_${type}`))

/** ssh prints a configuration only for an account with a name, so `userInfo` does not throw. */
const hasDefaultUser = ({ user }: SshConfiguration): boolean => user === undefined || user[0] === userInfo().username

/** Fills in the tokens of the named host, because `IdentityFile ~/.ssh/%h` would name another file for another host. */
function expandHostTokens(path: string, { hostname, hostkeyalias, port }: SshConfiguration, host: string): string {
  const values: SshConfiguration = { '%h': hostname, '%k': hostkeyalias ?? [host], '%n': [host], '%p': port }
  return path.replaceAll(/%./g, token => values[token]?.map(escapeSshTokens)[0] ?? token)
}

/**
 * If no host key is known for the address, lets ssh expect the key of the node's hostname. The keys are looked up before
 * the login, because a server counts a login that ends at its host key as a refusal.
 */
async function addKeyAlias({ nodeHostname, ...endpoint }: SshEndpoint): Promise<SshEndpoint> {
  if (nodeHostname === undefined || !isPlainHostname(nodeHostname)) return endpoint
  const own = await readSshConfiguration(endpoint)
  // Only ssh can ask such a command for the key of the address.
  if (own.knownhostscommand !== undefined) return endpoint
  const ofAddress = (await findKnownKeys(listKeyNames(own), own)).flatMap(({ lines }) => lines)
  if (!ofAddress.every(isMarkerLine)) return endpoint

  const named = await readSshConfiguration({ ...endpoint, host: nodeHostname })
  const ofNames = await findKnownKeys([...listKeyNames(named), nodeHostname.toLowerCase()], named)
  const alias = ofNames.find(({ lines }) => lines.some(line => !ofAddress.includes(line)))
  // A revocation or an authority with a wildcard applies to both. One for the address alone must stay in force.
  if (alias === undefined || !ofAddress.every(line => alias.lines.includes(line))) return endpoint

  const [files = ''] = named.userknownhostsfile ?? []
  const otherFiles =
    files === own.userknownhostsfile?.[0] ? [] : [formatSshSetting('UserKnownHostsFile', ...splitPaths(files))]
  const aliased = withSshSettings(endpoint, formatSshSetting('HostKeyAlias', alias.name), ...otherFiles)
  return { ...aliased, requiresKnownHostKey: true }
}

/** `@revoked` or `@cert-authority`. */
const isMarkerLine = (line: string): boolean => line.startsWith('@')

/** The names under which ssh looks for the host key, in its order. */
function listKeyNames({ hostkeyalias, hostname = [], port: [port = '22'] = [] }: SshConfiguration): readonly string[] {
  return hostkeyalias ?? hostname.flatMap(name => (port === '22' ? [name] : [`[${name}]:${port}`, name]))
}

type KnownKeys = { readonly name: string; readonly lines: readonly string[] }

/** The lines of the `known_hosts` files for each name. ssh-keygen also finds hashed names and wildcards. */
function findKnownKeys(names: readonly string[], configuration: SshConfiguration): Promise<readonly KnownKeys[]> {
  const files = listKnownHostsFiles(configuration)
  const find = async (name: string): Promise<KnownKeys> => {
    const results = await Promise.all(files.map(file => runSshTool('ssh-keygen', ['-F', name, '-f', file])))
    return { name, lines: results.flatMap(({ stdout }) => stdout.match(/^[^#\n].*/gm) ?? []) }
  }
  return Promise.all([...new Set(names)].map(find))
}

/** Older versions of ssh print the paths with their `~`. */
const listKnownHostsFiles = ({ userknownhostsfile = [], globalknownhostsfile = [] }: SshConfiguration): string[] =>
  [...userknownhostsfile, ...globalknownhostsfile]
    .flatMap(splitPaths)
    .map(path => path.replace(/^~(?=\/)/, () => userInfo().homedir))
    .filter(path => existsSync(path))

/** ssh prints several paths in one line, without quotes. */
const splitPaths = (paths: string): readonly string[] => paths.split(/ (?=[~/])/)
