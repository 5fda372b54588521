import type { Duplex } from 'node:stream'
import { type Clock, SYSTEM_CLOCK } from '../../basics/clock.ts'
import { EXIT_SSH_FAILED } from '../../basics/exit-codes.ts'
import type { SshFailure } from '../../swarm/connection/explain-ssh.ts'
import { formatEndpointAddress, type SshEndpoint } from '../endpoints/endpoint.ts'
import { completeFoundHost } from './found-host.ts'
import { LoginGuard } from './login-guard.ts'
import { createSshArguments, NO_OWN_LOGIN, type SshCommand, withSshSettings } from './ssh-arguments.ts'
import { readSshConfiguration } from './ssh-configuration.ts'
import { SshConnection, SshError } from './ssh-connection.ts'
import { CLOSED, createControlPath, SshMaster } from './ssh-master.ts'
import type { LoginTerminal } from './terminal-login.ts'

/** The way to the manager. `master`: `null` if each connection has to log in. */
type Route = { readonly endpoint: SshEndpoint; readonly master: SshMaster | null }

/** Connections that start at the same time wait for one search. It is aborted when all of them have given up. */
type Search = { readonly route: Promise<Route>; readonly abandoned: AbortController; waitingCount: number }

export type LoginOptions = {
  readonly clock?: Clock
  /** As in `LoginGuard`. */
  readonly loginPauseMs?: number
  /** The user can log in with `logInOnTerminal`. */
  readonly hasTerminal?: boolean
  /** The user can answer only at the start. So later logins are tried without an answer: the agent may have the key. */
  readonly isUnattended?: boolean
}

/**
 * One ssh login for all connections to a manager, and through it to nodes. The login is checked before a connection
 * starts, and replaced if it has ended or hangs. So no request has to be sent twice. A login that needs an answer
 * of the user stays for as long as ssh keeps it. Only `logInOnTerminal` replaces it, unless the command is unattended.
 */
export class SharedLogin {
  readonly guard: LoginGuard
  readonly #clock: Clock
  readonly #hasTerminal: boolean
  readonly #isUnattended: boolean
  readonly #closed = new AbortController()
  #current: SshMaster | null = null
  /** Includes replaced masters that still have sessions. */
  #masters: readonly SshMaster[] = []
  #search: Search | null = null
  #canCreateSocket = true
  #wasNeeded = false
  #needsAnswer = false
  /** Why the last login on the terminal has failed. The next connection reports that instead of trying again. */
  #terminalFailure: SshError | null = null

  constructor({ clock = SYSTEM_CLOCK, loginPauseMs, hasTerminal = false, isUnattended = false }: LoginOptions) {
    this.guard = new LoginGuard({ pauseMs: loginPauseMs, clock })
    this.#clock = clock
    this.#hasTerminal = hasTerminal
    this.#isUnattended = isUnattended
  }

  /** Whether a login without a terminal is known to fail. */
  get needsUser(): boolean {
    return this.#needsAnswer || this.guard.findRefusal() !== null
  }

  get isWaitingForTerminal(): boolean {
    return this.#hasTerminal && this.needsUser && this.#current === null
  }

  /** Whether this login can't be replaced unless the user loads a key into the agent. */
  get #needsRestart(): boolean {
    return this.#isUnattended && this.#needsAnswer
  }

  /** Whether the login was needed, and has failed, ended or not finished yet. */
  get isDown(): boolean {
    return this.#wasNeeded && (this.#current?.hasEnded ?? true)
  }

  /** Logs in unless a master runs, and lets ssh ask the user. Resolves with the failure, or with null. */
  async logInOnTerminal(manager: SshEndpoint, terminal: LoginTerminal): Promise<SshError | null> {
    // The server may hold the running login until the user opens a link that only the terminal shows.
    this.#search?.abandoned.abort(CLOSED)
    const route = this.#findRoute(manager, this.#closed.signal, terminal)
    this.#search = { route, abandoned: new AbortController(), waitingCount: 1 }
    try {
      await route
      this.#terminalFailure = null
      this.guard.allow()
    } catch (error) {
      if (!(error instanceof SshError)) throw error
      this.#terminalFailure = error
      this.guard.report(error)
    } finally {
      this.#search = null
    }
    return this.#terminalFailure
  }

  /** Returns the input and output of the command. `target`: the manager, or a node whose `jump` is the manager. */
  connect(target: SshEndpoint, command: SshCommand): Duplex {
    const connection = new SshConnection(target.jump === undefined && this.#needsRestart ? 'restart' : undefined)
    const closed = new AbortController()
    connection.once('close', () => closed.abort())
    this.#awaitRoute(target.jump ?? target, closed.signal)
      .then(route => {
        if (connection.destroyed) return
        route.master?.addSession(connection)
        if (target.jump === undefined) connection.on('error', error => this.guard.report(error))
        connection.start(createSshArguments(applyRoute(target, route), command))
      })
      .catch(error => connection.destroy(error))
    return connection
  }

  /** The endpoint for an ssh that the caller starts. If the shared login fails, this rejects with an `SshError`. */
  async prepare(target: SshEndpoint, signal: AbortSignal): Promise<SshEndpoint> {
    return applyRoute(target, await this.#awaitRoute(target.jump ?? target, signal))
  }

  close(): void {
    this.#closed.abort(CLOSED)
    for (const master of this.#masters) master.close()
  }

  async #awaitRoute(manager: SshEndpoint, signal: AbortSignal): Promise<Route> {
    if (this.#search === null || this.#search.abandoned.signal.aborted) this.#search = this.#startSearch(manager)
    const search = this.#search
    const giveUp = (): void => {
      search.waitingCount -= 1
      if (search.waitingCount === 0) search.abandoned.abort(CLOSED)
    }
    search.waitingCount += 1
    signal.addEventListener('abort', giveUp)
    try {
      return await search.route
    } catch (error) {
      const isReplacedByTerminal = search.abandoned.signal.aborted && !signal.aborted
      if (isReplacedByTerminal) return this.#awaitRoute(manager, signal)
      throw error instanceof SshError ? this.#addDetails(error, manager) : error
    } finally {
      signal.removeEventListener('abort', giveUp)
      if (this.#search === search) this.#search = null
    }
  }

  #addDetails({ stderr, exitCode, details }: SshError, manager: SshEndpoint): SshError {
    const target = formatEndpointAddress(manager)
    const needs = this.#findNeed(manager)
    return new SshError(stderr, exitCode, { ...details, target, ...(needs && { needs }) })
  }

  /** Returns what the user must provide before the next login can succeed. */
  #findNeed({ foundThrough }: SshEndpoint): SshFailure['needs'] {
    if (foundThrough !== undefined) return this.needsUser ? 'key' : undefined
    if (this.#needsRestart) return 'restart'
    const isTerminalGone = this.#isUnattended && this.#terminalFailure === null
    return this.isWaitingForTerminal && !isTerminalGone ? 'terminal' : undefined
  }

  #startSearch(manager: SshEndpoint): Search {
    const abandoned = new AbortController()
    const route = this.#findRoute(manager, AbortSignal.any([abandoned.signal, this.#closed.signal]))
    return { route, abandoned, waitingCount: 0 }
  }

  async #findRoute(manager: SshEndpoint, signal: AbortSignal, terminal?: LoginTerminal): Promise<Route> {
    signal.throwIfAborted()
    this.#wasNeeded = true
    const previous = this.#current
    const wasListening = previous !== null && (await previous.isListening())
    const shouldKeepPrevious = wasListening && (this.needsUser || (await previous.isAnswering()))
    if (shouldKeepPrevious) return this.#use(previous, signal)
    if (this.#current === previous) this.#current = null
    void previous?.retire()
    // For a host that the user has named, a master of the user may have started since the failure.
    if (manager.foundThrough !== undefined) this.#throwKnownFailure()

    const endpoint = await completeFoundHost(manager)
    const configuration = await readSshConfiguration(endpoint)
    const { controlpath: [path] = [], controlmaster, controlpersist } = configuration
    signal.throwIfAborted()
    const hasUsersMasterHung = wasListening && previous.isUsers
    const usersMaster =
      path === undefined || hasUsersMasterHung ? null : this.#add(new SshMaster(endpoint, path, 'user', this.#clock))
    const isUsersMasterListening = usersMaster !== null && (await usersMaster.isListening())
    if (isUsersMasterListening) {
      if (await usersMaster.isAnswering()) return this.#use(usersMaster, signal)
      usersMaster.close()
    }

    // The loss is reported before the next login, which may hang for as long as the link is down.
    if (terminal === undefined && previous !== null && this.#needsAnswer) throw LOST
    if (terminal === undefined) this.#throwKnownFailure()
    const logIn = async (master: SshMaster): Promise<Route> => {
      signal.throwIfAborted()
      if (terminal === undefined) await this.guard.attempt(() => master.logIn(signal))
      this.#needsAnswer = terminal !== undefined && (await master.logInOnTerminal({ terminal, configuration, signal }))
      return this.#use(master, signal)
    }
    // This ssh is not OpenSSH, or its configuration has an error, which the connection then reports.
    if (controlmaster === undefined) return { endpoint, master: null }
    // Without `ControlPersist`, the user's other sessions would join this master and end with swarmtop.
    const isPersistent = controlmaster[0] === 'auto' && controlpersist?.[0] !== 'no'
    const canStartUsersMaster = usersMaster !== null && !isUsersMasterListening && isPersistent
    return canStartUsersMaster ? logIn(usersMaster) : this.#openOwnMaster(endpoint, logIn)
  }

  /** Prevents a login that would only count as another refusal. */
  #throwKnownFailure(): void {
    const waitsForAnswer = this.#needsAnswer && !this.#isUnattended
    const failure = this.#terminalFailure ?? (waitsForAnswer ? LOST : this.guard.findRefusal())
    if (!this.needsUser) this.#terminalFailure = null
    if (failure !== null) throw failure
  }

  async #openOwnMaster(endpoint: SshEndpoint, logIn: (master: SshMaster) => Promise<Route>): Promise<Route> {
    const unshared = { endpoint: withSshSettings(endpoint, 'ControlPath=none'), master: null }
    const path = this.#canCreateSocket ? createControlPath() : null
    if (path === null) return unshared
    const master = this.#add(new SshMaster(endpoint, path, 'swarmtop', this.#clock))
    try {
      return await logIn(master)
    } catch (error) {
      master.close()
      // Some file systems have no sockets or no hard links.
      const hasSocketFailed = error instanceof SshError && /unix_listener|muxserver_listen/.test(error.stderr)
      if (!hasSocketFailed) throw error
      this.#canCreateSocket = false
      return unshared
    }
  }

  #add(master: SshMaster): SshMaster {
    this.#masters = [...this.#masters.filter(other => other !== master && !other.hasEnded), master]
    return master
  }

  #use(master: SshMaster, signal: AbortSignal): Route {
    signal.throwIfAborted()
    this.#current = this.#add(master)
    return { endpoint: this.needsUser ? withSshSettings(master.endpoint, NO_OWN_LOGIN) : master.endpoint, master }
  }
}

const LOST = new SshError('', EXIT_SSH_FAILED, { isLost: true })

const applyRoute = (target: SshEndpoint, { endpoint }: Route): SshEndpoint =>
  target.jump === undefined ? endpoint : { ...target, jump: endpoint }
