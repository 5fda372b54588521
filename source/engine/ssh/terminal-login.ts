import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { setTimeout as delay } from 'node:timers/promises'
import { EXIT_SIGINT, EXIT_SSH_FAILED } from '../../basics/exit-codes.ts'
import { LIMITS } from '../../basics/limits.ts'
import { isMultiplexingLine } from '../../swarm/connection/explain-ssh.ts'
import type { SshEndpoint } from '../endpoints/endpoint.ts'
import { releaseProcess } from '../stop-process.ts'
import { killOnExit, killPidOnExit } from '../watchdog.ts'
import { createAskingCommand, parseProxyPid } from './asking-command.ts'
import { createSshArguments } from './ssh-arguments.ts'
import type { SshConfiguration } from './ssh-configuration.ts'
import { PIPE_GRACE_MS, removeDebug, runSshTool, SshError } from './ssh-connection.ts'

/** The terminal while ssh may ask on it. */
export type LoginTerminal = {
  /** Shows a message of ssh or its server, such as a banner. The text is untrusted. */
  readonly showLine: (line: string) => void
  /** Called when a server has answered. A question may follow. */
  readonly onConnected: () => void
}

export type TerminalLoginOptions = {
  readonly terminal: LoginTerminal
  readonly configuration: SshConfiguration
  readonly signal: AbortSignal
}

/** `needsAnswer`: the same login would fail without a terminal. */
export type TerminalLogin = { readonly needsAnswer: Promise<boolean>; readonly whenEnded: Promise<unknown> }

/**
 * Starts a master that may ask the user. ssh reads the answers from `/dev/tty`, so they never pass this process.
 * Resolves when the master has moved to the background, and rejects with an `SshError` if the login fails.
 * `onLog` receives the master's later messages.
 */
export async function startTerminalLogin(
  endpoint: SshEndpoint,
  { terminal, configuration, signal }: TerminalLoginOptions,
  onLog: (text: string) => void,
): Promise<TerminalLogin> {
  const words = createSshArguments(endpoint, await createAskingCommand(configuration))
  const ssh = spawn('ssh', ['-N', ...words], { stdio: ['ignore', 'ignore', 'pipe'], signal })
  killOnExit(ssh)
  // If ssh is killed, the ssh for its jump host would keep asking.
  const proxyStops: (() => void)[] = []
  const loginEnded = Promise.withResolvers<void>()
  let log = ''
  let isLoggedIn = false
  const lines = createInterface({ input: ssh.stderr }).on('line', line => {
    if (!isLoggedIn) log = `${log}${line}\n`.slice(-LIMITS.streams.sshErrorLength)
    const pid = parseProxyPid(line)
    if (pid) proxyStops.push(killPidOnExit(pid, loginEnded.promise))
    if (line.startsWith('debug1: Server host ')) terminal.onConnected()
    if (VERBOSE_LINE.test(line)) return
    if (isLoggedIn) onLog(`${line}\n`)
    else if (!isMultiplexingLine(line) && !OLD_SERVER_WARNING.test(line)) showWhileRunning(ssh, terminal, line)
  })
  const whenEnded = once(lines, 'close')
  const [code, signalName] = await once(ssh, 'exit').catch(() => [])
  if (code !== 0) for (const stop of proxyStops) stop()
  loginEnded.resolve()
  if (code !== 0) {
    await Promise.race([whenEnded, delay(PIPE_GRACE_MS, null, { ref: false })])
    releaseProcess(ssh)
    const messages = log.split('\n').filter(line => !VERBOSE_LINE.test(line))
    throw new SshError(removeDebug(messages.join('\n')), signalName === 'SIGINT' ? EXIT_SIGINT : EXIT_SSH_FAILED)
  }
  // The end of the log may still be in the pipe.
  await delay(0)
  isLoggedIn = true
  const pipe = ssh.stderr as Socket
  pipe.unref()
  return { needsAnswer: hasNeededAnswer(log), whenEnded }
}

/** The lines that `-v` adds. */
const VERBOSE_LINE = /^(?:debug\d: |OpenSSH_|Authenticated (?:to|using|with) |Transferred: |Bytes per second: )/

/** OpenSSH 10.1 prints these lines at each login. A server's banner may begin with `** ` too. */
const OLD_SERVER_WARNING = /^\*\* .*(?:post-quantum|store now, decrypt later|pq\.html)/

/** The delay keeps a quick login silent, and leaves the last error to the caller's own message. */
function showWhileRunning(ssh: ChildProcess, terminal: LoginTerminal, line: string): void {
  setTimeout(() => ssh.exitCode === null && ssh.signalCode === null && terminal.showLine(line), MESSAGE_DELAY_MS)
}

const MESSAGE_DELAY_MS = 100

/** ssh does not log its questions, but its methods and keys show them. A new host key is asked for only once. */
export async function hasNeededAnswer(log: string): Promise<boolean> {
  if (ASKING_METHOD.test(log)) return true
  const listFiles = (line: RegExp): readonly string[] => Array.from(log.matchAll(line), ([, file = '']) => file)
  const inAgent = listFiles(KEY_ADDED_TO_AGENT)
  const files = [...listFiles(ACCEPTED_KEY_FILE), ...listFiles(ACCEPTED_PRIVATE_KEY)]
  for (const file of new Set(files)) if (!inAgent.includes(file) && !(await isUsableAlone(file))) return true
  return false
}

const ASKING_METHOD = /^debug1: Next authentication method: (?:password|keyboard-interactive)$/m
const ACCEPTED_KEY_FILE = /^debug1: Server accepts key: (.+?)(?:-cert\.pub)? \S+ (?:SHA256|MD5):(?!.* agent$)/gm
/** A key without a readable public part is sent without an offer. */
const ACCEPTED_PRIVATE_KEY =
  /^debug1: Trying private key: (.+)\n(?:.*read_passphrase.*\n)*(?:Authenticated|debug1: Authentication succeeded)/gm
const KEY_ADDED_TO_AGENT = /^debug1: identity added to agent: (.+)$/gm

/** False for a key with a passphrase, and for one on a smartcard, which has no file. */
const isUsableAlone = async (file: string): Promise<boolean> =>
  (await runSshTool('ssh-keygen', ['-y', '-P', '', '-f', file])).stdout !== ''
