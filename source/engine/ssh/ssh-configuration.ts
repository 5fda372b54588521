import type { SshEndpoint } from '../endpoints/endpoint.ts'
import { listDestination, toSshOptions } from './ssh-arguments.ts'
import { runSshTool } from './ssh-connection.ts'

/** The values of each setting, by its name in lower case. */
export type SshConfiguration = Readonly<Partial<Record<string, readonly string[]>>>

/** The user's configuration for this host; empty if ssh does not print it. `-G` does not connect. */
export async function readSshConfiguration(endpoint: SshEndpoint): Promise<SshConfiguration> {
  const words = ['-G', '-T', ...toSshOptions(endpoint.settings ?? []), ...listDestination(endpoint)]
  return parseConfiguration((await runSshTool('ssh', words)).stdout)
}

function parseConfiguration(output: string): SshConfiguration {
  const values = new Map<string, string[]>()
  for (const [, name = '', value = ''] of output.matchAll(/^(\w+) (.+)$/gm)) values.getOrInsert(name, []).push(value)
  return Object.fromEntries(values)
}

/** Returns `''` unless the name is plain. */
export const findSshUser = ({ user: [name = ''] = [] }: SshConfiguration): string =>
  /^\w[\w.@-]*$/.test(name) ? name : ''
