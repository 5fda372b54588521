import type { Duplex } from 'node:stream'
import type { Clock } from '../basics/clock.ts'
import { formatEndpointAddress, type SshEndpoint } from './endpoint.ts'
import type { LoginGuard } from './login-guard.ts'
import { createSshArguments, type SshCommand } from './ssh-arguments.ts'
import { inheritIdentity, readSshConfiguration } from './ssh-configuration.ts'
import { SshConnection, SshError } from './ssh-connection.ts'
import { CLOSED, createControlPath, SshMaster } from './ssh-master.ts'

/** The way to the manager. `master`: `null` if each connection has to log in. */
type Route = { readonly endpoint: SshEndpoint; readonly master: SshMaster | null }

/** Connections that start at the same time wait for one search. It is aborted when all of them have given up. */
type Search = { readonly route: Promise<Route>; readonly abandoned: AbortController; waitingCount: number }

/**
 * One ssh login for all connections to a manager, and through it to nodes. The login is checked before a connection
 * starts, and replaced if it has ended or hangs. So no request has to be sent twice.
 */
export class SharedLogin {
  readonly guard: LoginGuard
  readonly #clock: Clock
  readonly #closed = new AbortController()
  #current: SshMaster | null = null
  /** Includes replaced masters that still have sessions. */
  #masters: readonly SshMaster[] = []
  #search: Search | null = null
  #canCreateSocket = true

  constructor(guard: LoginGuard, clock: Clock) {
    this.guard = guard
    this.#clock = clock
  }

  /** Returns the input and output of the command. `target`: the manager, or a node whose `jump` is the manager. */
  connect(target: SshEndpoint, command: SshCommand): Duplex {
    const connection = new SshConnection()
    const closed = new AbortController()
    connection.once('close', () => closed.abort())
    this.#awaitRoute(target.jump ?? target, closed.signal)
      .then(route => {
        if (connection.destroyed) return
        route.master?.addSession(connection)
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
      throw error instanceof SshError
        ? new SshError(error.stderr, error.exitCode, formatEndpointAddress(manager))
        : error
    } finally {
      signal.removeEventListener('abort', giveUp)
      if (this.#search === search) this.#search = null
    }
  }

  #startSearch(manager: SshEndpoint): Search {
    const abandoned = new AbortController()
    const route = this.#findRoute(manager, AbortSignal.any([abandoned.signal, this.#closed.signal]))
    return { route, abandoned, waitingCount: 0 }
  }

  async #findRoute(manager: SshEndpoint, signal: AbortSignal): Promise<Route> {
    signal.throwIfAborted()
    const previous = this.#current
    const wasListening = previous !== null && (await previous.isListening())
    if (wasListening && (await previous.isAnswering())) return this.#use(previous, signal)
    if (this.#current === previous) this.#current = null
    void previous?.retire()

    const endpoint = await inheritIdentity(manager)
    const { controlpath: [path] = [], controlmaster, controlpersist } = await readSshConfiguration(endpoint)
    signal.throwIfAborted()
    // This ssh is not OpenSSH, or its configuration has an error, which the connection then reports.
    if (controlmaster === undefined) return { endpoint, master: null }
    if (path !== undefined && !(wasListening && previous.isUsers)) {
      const master = this.#add(new SshMaster(endpoint, path, 'user', this.#clock))
      if (await master.isListening()) {
        if (await master.isAnswering()) return this.#use(master, signal)
        master.close()
      } else if (controlmaster[0] === 'auto' && controlpersist?.[0] !== 'no') {
        // Without `ControlPersist`, the user's other sessions would join this master and end with swarmtop.
        await this.guard.attempt(() => master.logIn(signal))
        return this.#use(master, signal)
      }
    }
    return this.guard.attempt(() => this.#openOwnMaster(endpoint, signal))
  }

  async #openOwnMaster(endpoint: SshEndpoint, signal: AbortSignal): Promise<Route> {
    signal.throwIfAborted()
    const unshared = {
      endpoint: { ...endpoint, settings: ['ControlPath=none', ...(endpoint.settings ?? [])] },
      master: null,
    }
    const path = this.#canCreateSocket ? createControlPath() : null
    if (path === null) return unshared
    const master = this.#add(new SshMaster(endpoint, path, 'swarmtop', this.#clock))
    try {
      await master.logIn(signal)
      return this.#use(master, signal)
    } catch (error) {
      master.close()
      // Some file systems have no sockets or no hard links.
      if (!(error instanceof SshError && /unix_listener|muxserver_listen/.test(error.stderr))) throw error
      this.#canCreateSocket = false
      return unshared
    }
  }

  #add(master: SshMaster): SshMaster {
    this.#masters = [...this.#masters.filter(({ hasEnded }) => !hasEnded), master]
    return master
  }

  #use(master: SshMaster, signal: AbortSignal): Route {
    signal.throwIfAborted()
    this.#current = master
    return { endpoint: master.endpoint, master }
  }
}

const applyRoute = (target: SshEndpoint, { endpoint }: Route): SshEndpoint =>
  target.jump === undefined ? endpoint : { ...target, jump: endpoint }
