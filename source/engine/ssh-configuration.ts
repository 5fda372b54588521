import { userInfo } from 'node:os'
import type { SshEndpoint } from './endpoint.ts'
import { escapeSshTokens, formatSshSetting, listDestination, toSshOptions } from './ssh-arguments.ts'
import { runSshTool } from './ssh-connection.ts'

/** The values of each setting, by its name in lower case. */
export type SshConfiguration = Readonly<Partial<Record<string, readonly string[]>>>

/** The user's configuration for this host; empty if ssh does not print it. `-G` does not connect. */
export async function readSshConfiguration(endpoint: SshEndpoint): Promise<SshConfiguration> {
  const words = ['-G', '-T', ...toSshOptions(endpoint.settings ?? []), ...listDestination(endpoint)]
  return parseConfiguration((await runSshTool('ssh', words)).stdout)
}

function parseConfiguration(output: string): SshConfiguration {
  const values = new Map<string, readonly string[]>()
  for (const [, name = '', value = ''] of output.matchAll(/^(\w+) (.+)$/gm))
    values.set(name, [...(values.get(name) ?? []), value])
  return Object.fromEntries(values)
}

/** Adds the user and the keys of `foundThrough`, because a `Host` block with its name does not match an address. */
export async function inheritIdentity({ foundThrough, ...endpoint }: SshEndpoint): Promise<SshEndpoint> {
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
  return { ...endpoint, user: endpoint.user || findSshUser(hasDefaultUser(own) ? named : own), settings }
}

/** Returns `''` unless the name is plain. */
export const findSshUser = ({ user: [name = ''] = [] }: SshConfiguration): string =>
  /^\w[\w.@-]*$/.test(name) ? name : ''

const listConfigured = (configuration: SshConfiguration, name: string): readonly string[] =>
  name === 'identityfile' && hasDefaultKeys(configuration) ? [] : (configuration[name] ?? [])

/** Without an `IdentityFile`, ssh lists its default files, including those that do not exist. */
const hasDefaultKeys = ({ identityfile = [] }: SshConfiguration): boolean =>
  ['rsa', 'ecdsa', 'ed25519'].every(type => identityfile.includes(`~/.ssh/id_${type}`))

/** ssh prints a configuration only for an account with a name, so `userInfo` does not throw. */
const hasDefaultUser = ({ user }: SshConfiguration): boolean => user === undefined || user[0] === userInfo().username

/** `IdentityFile ~/.ssh/%h` would name another file for another host. */
function expandHostTokens(path: string, { hostname, hostkeyalias, port }: SshConfiguration, host: string): string {
  const values: SshConfiguration = { '%h': hostname, '%k': hostkeyalias ?? [host], '%n': [host], '%p': port }
  return path.replaceAll(/%./g, token => values[token]?.map(escapeSshTokens)[0] ?? token)
}
