import { type ChildProcessByStdio, execFile, spawn } from 'node:child_process'
import { Duplex, type Readable, type Writable } from 'node:stream'
import { convertProcessSignalToExitCode } from 'node:util'
import { EXIT_SSH_FAILED } from '../../basics/exit-codes.ts'
import { LIMITS } from '../../basics/limits.ts'
import { hasLostMaster, type SshFailure } from '../../swarm/connection/explain-ssh.ts'
import { releaseProcess, stopProcess, TOOL_OPTIONS } from '../stop-process.ts'
import { killOnExit } from '../watchdog.ts'
import { NO_OWN_LOGIN } from './ssh-arguments.ts'

type Ssh = ChildProcessByStdio<Writable, Readable, Readable>

/**
 * ssh has exited, or could not be started: then `exitCode` is `null`. After a signal, `exitCode` is 128 plus the
 * signal's number, as in a shell.
 */
export class SshError extends Error {
  readonly stderr: string
  readonly exitCode: number | null
  readonly details: SshDetails

  constructor(stderr: string, exitCode: number | null, details: SshDetails = {}) {
    super('ssh has ended')
    this.stderr = stderr
    this.exitCode = exitCode
    this.details = details
  }
}

/** `target`: the host whose shared login has failed, as in `ops@m1`. For a node, that is the jump host. */
type SshDetails = Partial<Pick<SshFailure, 'target' | 'isLost' | 'needs'>>

/** Runs a program of OpenSSH that connects to no server, and resolves with its output, also after a failure. */
export function runSshTool(program: string, words: readonly string[]): Promise<Record<'stdout' | 'stderr', string>> {
  return new Promise(resolve => {
    const tool = execFile(program, words, TOOL_OPTIONS, (_, stdout, stderr) => resolve({ stdout, stderr }))
    killOnExit(tool)
    tool.stdin?.end()
    tool.once('exit', () => setTimeout(releaseProcess, PIPE_GRACE_MS, tool).unref())
  })
}

export const startSsh = (words: readonly string[]): SshConnection => new SshConnection().start(words)

/**
 * The input and output of one process of the user's ssh, which ends with the connection. Input waits for `start`.
 * Emits `output` when data arrives, and `log` with the text of ssh's standard error.
 */
export class SshConnection extends Duplex {
  readonly #input = Promise.withResolvers<Writable>()
  #ssh: Ssh | null = null
  #stderr = ''
  #masterLog = ''
  #hasOutput = false
  #mayLogIn = true
  readonly #lost: SshDetails

  /** `needs`: what the next login needs if this connection is lost. */
  constructor(needs?: SshFailure['needs']) {
    super({ allowHalfOpen: false })
    this.#lost = { isLost: true, ...(needs && { needs }) }
  }

  start(words: readonly string[]): this {
    // A new session has no terminal, so ssh can't ask questions there, and Ctrl+C does not end it.
    const ssh = spawn('ssh', words, { stdio: ['pipe', 'pipe', 'pipe'], detached: true })
    killOnExit(ssh)
    this.#ssh = ssh
    this.#mayLogIn = !words.includes(NO_OWN_LOGIN)
    this.#input.resolve(ssh.stdin)
    ssh.stdout.on('data', chunk => {
      this.#hasOutput = true
      this.emit('output')
      if (!this.push(chunk)) ssh.stdout.pause()
    })
    ssh.stderr.setEncoding('utf8').on('data', text => {
      this.#stderr = (this.#stderr + text).slice(-LIMITS.streams.sshErrorLength)
      this.emit('log', text)
    })
    ssh.stdin.on('error', () => {}) // The exit of ssh reports the reason.
    ssh.on('error', error => this.destroy(new SshError(error.message, null)))
    ssh.on('exit', (code, signal) => setTimeout(() => this.#finish(ssh, code, signal), PIPE_GRACE_MS).unref())
    ssh.on('close', (code, signal) => this.#finish(ssh, code, signal))
    return this
  }

  /** Whether ssh has logged in by itself, because it got no session from its master. */
  get hasOwnLogin(): boolean {
    return this.#stderr.search(REFUSED_SESSION) >= 0
  }

  /** Only the master prints why the link has ended, or why the server has refused a jump. */
  addMasterLog(text: string): void {
    this.#masterLog = (this.#masterLog + text).slice(-REPORTED_LENGTH)
  }

  #createError(exitCode: number | null): SshError {
    const hasFailed = exitCode === EXIT_SSH_FAILED
    const isRefusalCause = hasFailed && !this.#hasOutput
    const own = removeDebug(isRefusalCause ? this.#stderr : this.#stderr.replaceAll(REFUSED_SESSION, ''))
    // A session prints no reason if its master ends.
    if (hasFailed && (own === '' || hasLostMaster(own, this.#mayLogIn)))
      return new SshError(removeDebug(this.#masterLog.replaceAll(REFUSED_CHANNEL, '')), exitCode, this.#lost)
    return new SshError(this.#addForwardingReason(own), exitCode, hasFailed && this.#hasOutput ? this.#lost : {})
  }

  /** The master's lines about refused channels may belong to other connections. */
  #addForwardingReason(own: string): string {
    if (!/stdio forwarding request failed/i.test(own)) return own
    const [reason, ...others] = new Set(Array.from(this.#masterLog.matchAll(REFUSED_CHANNEL), ([, text]) => text))
    return reason === undefined || others.length > 0 ? own : `${reason}\n${own}`
  }

  /** After ssh has exited, the pipe may still contain the end of an answer that the caller reads slowly. */
  #finish({ stdout }: Ssh, code: number | null, signal: NodeJS.Signals | null): void {
    const exitCode = signal === null ? code : convertProcessSignalToExitCode(signal)
    if (code !== 0) this.destroy(this.#createError(exitCode))
    else if (stdout.closed) this.push(null)
    else stdout.once('close', () => this.push(null))
  }

  override _read(): void {
    this.#ssh?.stdout.resume()
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    void this.#input.promise.then(input => input.write(chunk, () => done()))
  }

  /** The input of an ssh that has exited never finishes, so waiting for that would keep this connection open. */
  override _final(done: () => void): void {
    void this.#input.promise.then(input => {
      input.end()
      done()
    })
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    // The process group of ssh stays: a `ControlPersist` master may need a proxy command there for other sessions.
    if (this.#ssh !== null) {
      stopProcess(this.#ssh)
      releaseProcess(this.#ssh)
    }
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
export const PIPE_GRACE_MS = 250

const REFUSED_SESSION = /^mux_client_request_session: .*/gm
const REFUSED_CHANNEL = /^channel \d+: (open failed: .*)/gm

export function removeDebug(stderr: string): string {
  return stderr
    .replaceAll(/^debug\d: .*\r?\n?/gm, '')
    .trim()
    .slice(-REPORTED_LENGTH)
}
