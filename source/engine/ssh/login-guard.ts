import { type Duplex, PassThrough } from 'node:stream'
import { type Clock, elapsedNow, SYSTEM_CLOCK } from '../../basics/clock.ts'
import { isCountedLogin } from '../../swarm/connection/ssh-refusal.ts'
import { SshError } from './ssh-connection.ts'

type GuardOptions = {
  /** The time after which logins are allowed again without `allow`. */
  readonly pauseMs?: number | undefined
  readonly clock?: Clock
  readonly isRefusal?: (error: SshError) => boolean
}

/**
 * Stops all its ssh logins after one was refused. SSHGuard blocks an address after three refusals, on all ports. Nodes
 * see the address of the manager that ssh jumps through, and would then drop its raft and overlay traffic.
 */
export class LoginGuard {
  readonly #pauseMs: number
  readonly #clock: Clock
  readonly #isRefusal: (error: SshError) => boolean
  #refusal: { readonly error: SshError; readonly at: number } | null = null

  constructor({
    pauseMs = Number.POSITIVE_INFINITY,
    clock = SYSTEM_CLOCK,
    isRefusal = isCountedLogin,
  }: GuardOptions = {}) {
    this.#isRefusal = isRefusal
    this.#pauseMs = pauseMs
    this.#clock = clock
  }

  /** Calls `logIn`. After a refusal, it returns a connection that fails with the same error instead. */
  connect(logIn: () => Duplex): Duplex {
    const refusal = this.findRefusal()
    return refusal === null ? logIn().on('error', error => this.report(error)) : failWith(refusal)
  }

  /** Like `connect`, for a login that resolves when it has succeeded. */
  async attempt<T>(logIn: () => Promise<T>): Promise<T> {
    const refusal = this.findRefusal()
    if (refusal !== null) throw refusal
    return logIn().catch(error => {
      this.report(error)
      throw error
    })
  }

  allow(): void {
    this.#refusal = null
  }

  findRefusal(): SshError | null {
    const refusal = this.#refusal
    return refusal !== null && elapsedNow(this.#clock) - refusal.at < this.#pauseMs ? refusal.error : null
  }

  report(error: unknown): void {
    if (error instanceof SshError && this.#isRefusal(error)) this.#refusal = { error, at: elapsedNow(this.#clock) }
  }
}

/** The error is delayed, because an HTTP request needs a moment to attach to the connection. */
function failWith(error: SshError): Duplex {
  const connection = new PassThrough({ transform: (_chunk, _encoding, done) => done() })
  setImmediate(() => connection.destroy(error))
  return connection
}
