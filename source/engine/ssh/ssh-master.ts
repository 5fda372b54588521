import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { type Clock, elapsedNow } from '../../basics/clock.ts'
import { EXIT_SSH_FAILED } from '../../basics/exit-codes.ts'
import { LIMITS } from '../../basics/limits.ts'
import { chooseSocketFolderPrefix, isSocketInUse } from '../../basics/socket-paths.ts'
import type { SshEndpoint } from '../endpoints/endpoint.ts'
import { killPidOnExit, removeSocketOnExit } from '../watchdog.ts'
import {
  createSshArguments,
  formatControlPath,
  NO_OWN_LOGIN,
  type SshCommand,
  withSshSettings,
} from './ssh-arguments.ts'
import { runSshTool, type SshConnection, SshError, startSsh } from './ssh-connection.ts'
import { startTerminalLogin, type TerminalLoginOptions } from './terminal-login.ts'

/** An ssh process that is logged in, and runs the sessions of other ssh processes: see `ControlMaster` in ssh_config. */
export class SshMaster {
  /** Leads through this master. If the server refuses a session (`MaxSessions`), ssh logs in again by itself. */
  readonly endpoint: SshEndpoint
  readonly #path: string
  readonly #clock: Clock
  /** `null` for the user's master, which is never ended. */
  readonly #removeSocket: (() => void) | null
  readonly #sessions = new Set<SshConnection>()
  /** Ends the process that has logged in. `null` while there is none. */
  #stop: (() => void) | null = null
  #probe: SshConnection | null = null
  #answeredAt = Number.NEGATIVE_INFINITY

  constructor(host: SshEndpoint, path: string, owner: 'swarmtop' | 'user', clock: Clock) {
    this.endpoint = withSshSettings(host, formatControlPath(path))
    this.#path = path
    this.#clock = clock
    this.#removeSocket = owner === 'user' ? null : removeSocketOnExit(path)
  }

  get isUsers(): boolean {
    return this.#removeSocket === null
  }

  /** Starts the master. Rejects with an `SshError` if the login fails, or if `signal` aborts first. */
  async logIn(signal: AbortSignal): Promise<void> {
    const command = this.isUsers ? { options: ['-T'], words: ['true'] } : { options: ['-N'], words: [] }
    const login = run(this.#loginEndpoint, command)
    this.#stop = () => login.destroy()
    login.once('close', () => this.#onEnd())
    login.on('log', (text: string) => this.#onLog(text))
    // ssh reports a successful login only by creating the socket.
    while (!login.destroyed && !(await this.isListening()))
      await delay(LOGIN_POLL_MS, null, { signal }).catch(() => login.destroy(CLOSED))
    if (login.errored !== null) throw login.errored
    this.#answeredAt = elapsedNow(this.#clock)
  }

  /** Like `logIn`, but ssh may ask the user. Resolves with whether the next login needs an answer too. */
  async logInOnTerminal(options: TerminalLoginOptions): Promise<boolean> {
    const { needsAnswer, whenEnded } = await startTerminalLogin(this.#loginEndpoint, options, text => this.#onLog(text))
    if (!this.isUsers) {
      const { stderr } = await runSshTool(
        'ssh',
        createSshArguments(this.endpoint, { options: ['-O', 'check'], words: [] }),
      )
      const [, pid] = /\(pid=(\d+)\)/.exec(stderr) ?? []
      if (pid === undefined) throw new SshError(stderr, EXIT_SSH_FAILED, { isLost: true })
      this.#stop = killPidOnExit(Number(pid), whenEnded)
      void whenEnded.then(() => this.#onEnd())
    }
    this.#answeredAt = elapsedNow(this.#clock)
    return needsAnswer
  }

  /** With the user's `ControlPersist`, the master moves to the background and outlives swarmtop. */
  get #loginEndpoint(): SshEndpoint {
    const settings = this.isUsers ? ['ControlMaster=auto'] : ['ControlMaster=yes', 'ControlPersist=no']
    return withSshSettings(this.endpoint, ...settings)
  }

  isListening(): Promise<boolean> {
    return isSocketInUse(this.#path)
  }

  /** Registers a connection that uses `endpoint`. */
  addSession(session: SshConnection): void {
    this.#sessions.add(session)
    session.once('close', () => this.#sessions.delete(session))
    session.on('output', () => session.hasOwnLogin || this.#onAnswer())
  }

  /** Whether the server answers through this master. Without recent output, an empty command tests that. */
  async isAnswering(): Promise<boolean> {
    if (elapsedNow(this.#clock) - this.#answeredAt < RECENT_ANSWER_MS) return true
    // A refused session is an answer too.
    this.#probe ??= run(this.endpoint, { options: ['-T', '-o', NO_OWN_LOGIN], words: ['true'] }).once('close', () =>
      this.#onAnswer(),
    )
    return (await this.#waitForProbe(LIMITS.sharedLoginMs.replace)) && this.isListening()
  }

  /** Ends a replaced master. If it was only slow, its sessions may finish: one of them could be the user's shell. */
  async retire(): Promise<void> {
    if (!(await this.#waitForProbe(LIMITS.sharedLoginMs.close))) this.close(TIMED_OUT)
    else if (!this.isUsers && !this.hasEnded) run(this.endpoint, { options: ['-O', 'stop'], words: [] })
  }

  /** True if `close` has nothing left to end. */
  get hasEnded(): boolean {
    return this.#stop === null && this.#probe === null && this.#sessions.size === 0
  }

  close(reason: SshError = CLOSED): void {
    for (const session of this.#sessions) if (!session.hasOwnLogin) session.destroy(reason)
    this.#probe?.destroy()
    this.#stop?.()
    this.#removeSocket?.()
  }

  #onLog(text: string): void {
    for (const session of this.#sessions) session.addMasterLog(text)
  }

  #onEnd(): void {
    this.#stop = null
    this.#removeSocket?.()
  }

  #onAnswer(): void {
    this.#answeredAt = elapsedNow(this.#clock)
    this.#probe?.destroy()
    this.#probe = null
  }

  #waitForProbe(limitMs: number): Promise<boolean> {
    return new Promise(resolve => {
      if (this.#probe === null) return resolve(true)
      const timer = this.#clock.after(limitMs, () => resolve(false))
      this.#probe.once('close', () => {
        timer.cancel()
        resolve(true)
      })
    })
  }
}

/** Creates a folder with mode 0700, and returns the path for a socket in it; `null` if that fails. */
export function createControlPath(): string | null {
  const parent = /^\/[\w./+-]*$/.test(tmpdir()) ? tmpdir() : '/tmp'
  try {
    // ssh creates the socket with a random suffix, and then renames it.
    return join(mkdtempSync(chooseSocketFolderPrefix(parent, [`ssh.${'X'.repeat(16)}`])), 'ssh')
  } catch {
    return null
  }
}

const LOGIN_POLL_MS = 20
/** Shorter than the silence after which the dashboard sends a ping, so that a ping tests the master. */
const RECENT_ANSWER_MS = 1500

export const CLOSED = new SshError('the connection was closed', EXIT_SSH_FAILED)
const TIMED_OUT = new SshError('the shared connection timed out', EXIT_SSH_FAILED, { isLost: true })

/** Runs ssh without input, and drops its output. */
const run = (endpoint: SshEndpoint, command: SshCommand): SshConnection =>
  startSsh(createSshArguments(endpoint, command))
    .on('error', () => {})
    .resume()
    .end()
