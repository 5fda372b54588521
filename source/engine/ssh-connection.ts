import { type ChildProcessByStdio, execFile, spawn } from 'node:child_process'
import { constants } from 'node:os'
import { Duplex, type Readable, type Writable } from 'node:stream'
import { LIMITS } from '../basics/limits.ts'
import { formatShellCommand } from '../basics/shell-command.ts'
import type { SshEndpoint } from './endpoint.ts'
import { releaseProcess, stopProcess, TOOL_OPTIONS } from './stop-process.ts'

type Ssh = ChildProcessByStdio<Writable, Readable, Readable>

/**
 * ssh has exited, or could not be started: then `exitCode` is `null`. After a signal, `exitCode` is 128 plus the
 * signal's number, as in a shell.
 */
export class SshError extends Error {
  readonly stderr: string
  readonly exitCode: number | null

  constructor(stderr: string, exitCode: number | null) {
    super('ssh has ended')
    this.stderr = stderr
    this.exitCode = exitCode
  }
}

/**
 * Connects to an engine through `ssh … docker system dial-stdio`, using the user's ssh and its configuration. Each
 * connection has its own ssh process, which ends with it.
 */
export const connectOverSsh = (endpoint: SshEndpoint): Duplex => startSsh(createSshArguments(endpoint))

/** Returns the input and output of the remote command. */
export function startSsh(words: readonly string[]): Duplex {
  // A new session has no terminal, so ssh can't ask questions there, and Ctrl+C does not end it.
  const ssh = spawn('ssh', words, { stdio: ['pipe', 'pipe', 'pipe'], detached: true })
  killOnExit(ssh)
  return new SshConnection(ssh)
}

/**
 * Ends ssh when this process exits. Otherwise an ssh process with a dead connection could outlive a program that a
 * signal ended.
 */
function killOnExit(ssh: Ssh): void {
  if (runningProcesses.size === 0) process.on('exit', killRunningProcesses)
  runningProcesses.add(ssh)
  const onEnd = () => {
    runningProcesses.delete(ssh)
    if (runningProcesses.size === 0) process.off('exit', killRunningProcesses)
  }
  ssh.once('exit', onEnd).once('error', onEnd)
}

const runningProcesses = new Set<Ssh>()

function killRunningProcesses(): void {
  for (const ssh of runningProcesses) ssh.kill()
}

/** The remote user's shell runs the last argument. Source: docker/cli cli/connhelper/connhelper.go */
export const createSshArguments = (endpoint: SshEndpoint): readonly string[] => [
  ...createLoginArguments(endpoint, '-T'),
  formatShellCommand(['docker', ...listDockerOptions(endpoint), 'system', 'dial-stdio']),
]

/**
 * The arguments before the remote command. Without BatchMode, a question of ssh would appear on the dashboard. With
 * `LogLevel QUIET` in the user's configuration, a refused login would look like any other failure.
 */
export function createLoginArguments(
  { user, host, port, jump, requiresKnownHostKey }: SshEndpoint,
  terminal: '-T' | '-t',
): readonly string[] {
  const hostKey = requiresKnownHostKey ? ['-o', 'StrictHostKeyChecking=yes'] : []
  const route = [
    ...(jump === undefined ? [] : ['-J', jump]),
    ...(user === '' ? [] : ['-l', user]),
    ...(port === null ? [] : ['-p', String(port)]),
  ]
  return [
    '-o',
    'BatchMode=yes',
    '-o',
    'ConnectTimeout=30',
    '-o',
    'LogLevel=INFO',
    ...hostKey,
    terminal,
    ...route,
    '--',
    host,
  ]
}

/** The options of the docker CLI on the remote host. */
export const listDockerOptions = ({ socketPath }: SshEndpoint): readonly string[] =>
  socketPath === '' ? [] : ['--host', `unix://${socketPath}`]

/** The user that the ssh configuration sets for this host; `''` if ssh does not say. `-G` does not connect. */
export function findSshUser(host: string): Promise<string> {
  return new Promise(resolve => {
    const ssh = execFile('ssh', ['-G', '--', host], TOOL_OPTIONS, (_, output) =>
      resolve(/^user (\w[\w.@-]*)$/m.exec(output)?.[1] ?? ''),
    )
    ssh.once('exit', () => setTimeout(releaseProcess, PIPE_GRACE_MS, ssh).unref())
  })
}

class SshConnection extends Duplex {
  readonly #ssh: Ssh
  #stderr = ''

  constructor(ssh: Ssh) {
    super({ allowHalfOpen: false })
    this.#ssh = ssh
    ssh.stdout.on('data', chunk => {
      if (!this.push(chunk)) ssh.stdout.pause()
    })
    ssh.stderr.setEncoding('utf8').on('data', text => {
      this.#stderr = (this.#stderr + text).slice(-LIMITS.streams.sshErrorLength)
    })
    ssh.stdin.on('error', () => {}) // The exit of ssh reports the reason.
    ssh.on('error', error => this.destroy(new SshError(error.message, null)))
    ssh.on('exit', (code, signal) => setTimeout(() => this.#finish(code, signal), PIPE_GRACE_MS).unref())
    ssh.on('close', (code, signal) => this.#finish(code, signal))
  }

  /** After ssh has exited, the pipe may still contain the end of an answer that the caller reads slowly. */
  #finish(code: number | null, signal: NodeJS.Signals | null): void {
    const { stdout } = this.#ssh
    if (code !== 0)
      this.destroy(new SshError(removeDebug(this.#stderr), signal === null ? code : 128 + constants.signals[signal]))
    else if (stdout.closed) this.push(null)
    else stdout.once('close', () => this.push(null))
  }

  override _read(): void {
    this.#ssh.stdout.resume()
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.#ssh.stdin.write(chunk, () => done())
  }

  override _final(done: () => void): void {
    this.#ssh.stdin.end(() => done())
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    // The process group of ssh stays: a `ControlPersist` master may need a proxy command there for other sessions.
    stopProcess(this.#ssh)
    releaseProcess(this.#ssh)
    done(error)
  }

  // `http.Agent` calls these methods on the sockets that it keeps open.
  setKeepAlive = () => this
  setNoDelay = () => this
  setTimeout = () => this
  ref = () => this
  unref = () => this
}

/** The reported end of ssh's standard error, without its debug lines. */
const REPORTED_LENGTH = 4096
/** The time to wait for the end of the output after ssh has exited. A `ControlPersist` master may keep it open. */
const PIPE_GRACE_MS = 250

function removeDebug(stderr: string): string {
  return stderr
    .replaceAll(/^debug\d: .*\r?\n?/gm, '')
    .trim()
    .slice(-REPORTED_LENGTH)
}
