import { lazy } from '../../basics/memoize.ts'
import { foldScript, formatPortableCommand } from '../../basics/shell-command.ts'
import { parseHost } from '../endpoints/parse-host.ts'
import {
  escapeSshTokens,
  formatControlPath,
  formatProxyCommand,
  type SshCommand,
  toSshOptions,
  withSshSettings,
} from './ssh-arguments.ts'
import { readSshConfiguration, type SshConfiguration } from './ssh-configuration.ts'

/** The options of a login that may ask on the terminal, also for its jump hosts. */
export async function createAskingCommand(configuration: SshConfiguration): Promise<SshCommand> {
  return { options: [...ASKING_OPTIONS, ...(await listProxyOptions(configuration, 0))], words: [], mayAsk: true }
}

/** Each proxy writes its process ID to ssh's standard error. Returns null for all other lines. */
export const parseProxyPid = (line: string): number | null =>
  line.startsWith(getProxyMark()) ? Number(line.slice(getProxyMark().length)) : null

/**
 * With `-f`, ssh leaves the terminal's session after its last question, so that Ctrl+C and Ctrl+Z can't reach it. `-v`
 * reports how it has logged in.
 */
const ASKING_OPTIONS = ['-f', '-v']

/** Random, because the server's banner appears in the same output. */
const getProxyMark = lazy((): string => `debug1: proxy ${Math.random().toString(36).slice(2)}`)

/** Jump hosts can name each other in a circle. */
const MAX_HOPS = 4

async function listProxyOptions(configuration: SshConfiguration, hops: number): Promise<readonly string[]> {
  const proxy = hops < MAX_HOPS ? await protectProxy(configuration, hops) : null
  return proxy === null ? [] : toSshOptions([`ProxyCommand=${proxy}`])
}

/**
 * Returns the user's way to a host as a proxy command that outlives Ctrl+C and Ctrl+Z; null for a direct connection.
 * ssh starts its proxy before it moves to the background, so the proxy would stay in the terminal's process group.
 */
async function protectProxy(configuration: SshConfiguration, hops: number): Promise<string | null> {
  const { proxyjump: [jumps] = [], proxycommand: [configured = null] = [] } = configuration
  const command = jumps === undefined ? configured : await formatJumps(jumps.split(','), hops)
  if (command === null) return null
  const reportPid = `echo ${getProxyMark()} $$ >&2`
  const scripts = SSH_FORWARDING.test(command)
    ? [OUTLAST_LOGIN, `${reportPid}; ${formatJumpScript()}`]
    : [`${reportPid}; trap "" INT QUIT TSTP; exec "$@"`]
  // Each script runs the words after it.
  return `${escapeSshTokens(formatPortableCommand(scripts.flatMap(script => ['sh', '-c', script, 'sh'])))} ${command}`
}

const SSH_FORWARDING = /^(?:\S*\/)?ssh (?:.* )?-\w*W/

/** Before OpenSSH 8.4, a login fails with "Interrupted system call" if the process of its proxy exits meanwhile. */
const OUTLAST_LOGIN = foldScript(`
  "$@" || exit
  exec </dev/null >/dev/null 2>&1
  while kill -0 $PPID; do sleep 1; done
`)

/**
 * Starts the ssh for a jump host, which is in its arguments. `-f` closes the input of an ssh that uses a master or starts
 * one. So if the user's master is open, ssh is detached at once instead: it has nothing to ask.
 */
const formatJumpScript = (): string =>
  foldScript(`
    ssh=$1
    shift
    master=$("$ssh" -G "$@" 2>/dev/null | sed -n "s/^controlpath //p")
    "$ssh" -S "\${master:-none}" -O check jump 2>/dev/null && exec ${formatDetachCommand()} "$ssh" "$@"
    exec "$ssh" ${ASKING_OPTIONS.join(' ')} -o ControlMaster=no "$@"
  `)

/** Does the same as `setsid -f`, which macOS lacks, and reports the process ID. */
function formatDetachCommand(): string {
  const program = [
    'const [, file, ...words] = process.argv',
    'const child = child_process.spawn(file, words, { detached: true, stdio: "inherit" })',
    `fs.writeSync(2, "${getProxyMark()} " + child.pid + os.EOL)`,
    'child.unref()',
  ]
  return formatPortableCommand([process.execPath, '-e', program.join('; ')])
}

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
  const earlier = jumps.length > 1 ? [`ProxyJump=${jumps.slice(0, -1).join()}`] : []
  const configuration = await readSshConfiguration(withSshSettings(last, ...earlier))
  // `%C` in the path of a master depends on the `ProxyJump`, which the options replace.
  const jump = withSshSettings(last, ...(configuration.controlpath ?? []).map(formatControlPath))
  return formatProxyCommand(jump, { options: await listProxyOptions(configuration, hops + 1), words: [], mayAsk: true })
}
