import { lazy } from '../basics/memoize.ts'
import { formatPortableCommand } from '../basics/shell-command.ts'
import { parseHost } from './parse-host.ts'
import { formatProxyCommand, type SshCommand, toSshOptions } from './ssh-arguments.ts'
import { readSshConfiguration, type SshConfiguration } from './ssh-configuration.ts'

/**
 * With `-f`, ssh leaves the terminal's session after its last question, so that Ctrl+C and Ctrl+Z can't reach it. `-v`
 * reports how it has logged in.
 */
const ASKING_OPTIONS = ['-f', '-v']

/** The options of a login that may ask on the terminal, also for its jump hosts. */
export async function createAskingCommand(configuration: SshConfiguration, hops = 0): Promise<SshCommand> {
  const proxy = hops < MAX_HOPS ? await protectProxy(configuration, hops) : null
  const settings = proxy === null ? [] : [`ProxyCommand=${runAfter(`echo ${getProxyMark()} $$ >&2`, proxy)}`]
  return { options: [...ASKING_OPTIONS, ...toSshOptions(settings)], words: [], mayAsk: true }
}

/** Each proxy writes its process ID to ssh's standard error. Returns null for all other lines. */
export const parseProxyPid = (line: string): number | null =>
  line.startsWith(getProxyMark()) ? Number(line.slice(getProxyMark().length)) : null

/** Random, because the server's banner appears in the same output. */
const getProxyMark = lazy((): string => `debug1: proxy ${Math.random().toString(36).slice(2)}`)

/** Jump hosts can name each other in a circle. */
const MAX_HOPS = 4

/**
 * Returns the user's way to a host as a proxy command that outlives Ctrl+C and Ctrl+Z; null for a direct connection.
 * ssh starts its proxy before it moves to the background, so the proxy would stay in the terminal's process group.
 */
async function protectProxy(configuration: SshConfiguration, hops: number): Promise<string | null> {
  const { proxyjump: [jumps] = [], proxycommand: [command] = [] } = configuration
  if (jumps !== undefined) return formatJumps(jumps.split(','), hops)
  if (command === undefined) return null
  if (SSH_FORWARDING.test(command)) return command.replace('ssh ', `ssh ${ASKING_OPTIONS.join(' ')} `)
  return runAfter('trap "" INT QUIT TSTP', command)
}

const SSH_FORWARDING = /^(?:\S*\/)?ssh (?:.* )?-\w*W/

/** The last jump host forwards the connection. It is reached through the others, or as its own configuration says. */
async function formatJumps(jumps: readonly string[], hops: number): Promise<string | null> {
  // `ssh -G` puts brackets around IPv4 addresses too.
  const address = jumps
    .at(-1)
    ?.replace('ssh://', '')
    .replace(/\[([\d.]+)\]/, '$1')
  const parsed = parseHost(`ssh://${address}`, null)
  if (!parsed.ok || parsed.address.kind !== 'ssh') return null
  const last = { ...parsed.address, name: '', context: '' }
  const way = jumps.length > 1 ? { proxyjump: [jumps.slice(0, -1).join()] } : await readSshConfiguration(last)
  return formatProxyCommand(last, await createAskingCommand(way, hops + 1))
}

const runAfter = (script: string, command: string): string =>
  `${formatPortableCommand(['sh', '-c', `${script}; exec "$@"`, 'sh'])} ${command}`
