import { homedir } from 'node:os'
import { withEndpoint } from '../engine/endpoints/docker-environment.ts'
import type { Endpoint } from '../engine/endpoints/endpoint.ts'
import { type EngineOptions, type OpenEngine, openEngine } from '../engine/open-engine.ts'
import { getControlSocketPath } from '../engine/simulation-control.ts'
import type { ConnectionSettings, ManagerAddress } from '../swarm/connection/connection-settings.ts'
import type { ListedContext } from '../swarm/connection/docker-context.ts'
import { findEngines, type Source } from './find-source.ts'
import type { HostLogin } from './log-in.ts'
import { deriveManagerEndpoint, isSameEndpoint } from './manager-endpoint.ts'

/** The engines of the current docker context. */
export type Engines = {
  /** By host, in the order of the settings. */
  readonly at: (host: number) => OpenEngine
  readonly endpointAt: (host: number) => Endpoint
  /** Opens the client of any engine. The caller closes it. */
  readonly open: (endpoint: Endpoint) => OpenEngine
  /** Calls `listener` once, before the engines of this context close. They wait for its promise. */
  readonly onClose: (listener: () => unknown) => void
  /** Opens another client of the same engine, with connections of its own. The caller closes it. */
  readonly openAgain: (host: number) => OpenEngine
  /** The environment in which a docker CLI uses this host. Null if it cannot. */
  readonly dockerEnvironment: (host: number, environment: NodeJS.ProcessEnv) => NodeJS.ProcessEnv | null
  /** Allows ssh logins again after a refusal, except for those that wait for the terminal. */
  readonly allowLogins: () => void
  /** The named hosts whose login waits for the terminal. If there are none, those whose login is down. */
  readonly listTerminalLogins: () => readonly HostLogin[]
  readonly connectionSettings: () => Required<ConnectionSettings>
  readonly listContexts: () => Promise<readonly ListedContext[]>
  /** Adds these managers as hosts if they can be reached in the same way as `host`. Does not connect to them. */
  readonly findHosts: (host: number, managers: readonly ManagerAddress[], isSimulated: boolean) => void
  /**
   * Closes the engines, and the simulation if there is one, and opens the engine of another context. `text`: says why
   * that is not possible. `onChange` is called as soon as `at` returns the new engines.
   */
  readonly changeContext: (
    context: string,
    onChange: () => void,
  ) => Promise<{ readonly ok: true } | { readonly ok: false; readonly text: string }>
  readonly close: () => Promise<void>
}

/** Opens the engines of a source. Each connects with its first request. */
export function openEngines(first: Source, engineOptions: EngineOptions = {}): Engines {
  let source = first
  const withVersion = (): EngineOptions => ({ ...engineOptions, apiVersion: source.apiVersion ?? null })
  const open = (endpoint: Endpoint) => openEngine(endpoint, withVersion())
  /** The hosts that the user named, followed by the managers that were found. */
  let endpoints = source.endpoints
  let engines = endpoints.map((endpoint, host) => openEngine(endpoint, withVersion(), source.logins?.[host]))
  let usableHosts = [...endpoints.keys()]
  const addEndpoint = (endpoint: Endpoint): number | [] => {
    const known = endpoints.findIndex(other => isSameEndpoint(other, endpoint))
    if (known >= 0) return known
    if (endpoints.length >= source.endpoints.length + MAX_FOUND_HOSTS) return []
    endpoints = [...endpoints, endpoint]
    engines = [...engines, open(endpoint)]
    return endpoints.length - 1
  }
  const closeListeners: (() => unknown)[] = []
  let whenListenersDone: Promise<unknown> = Promise.resolve()
  const close = async () => {
    whenListenersDone = Promise.all([whenListenersDone, ...closeListeners.splice(0).map(listener => listener())])
    await whenListenersDone
    for (const engine of engines) engine.close()
    await source.close()
  }
  const listNamedLogins = (): readonly HostLogin[] =>
    source.endpoints.flatMap((endpoint, host) =>
      endpoint.kind === 'ssh' ? { endpoint, login: pickHost(engines, host).logins } : [],
    )
  const listWaitingLogins = (): readonly HostLogin[] =>
    listNamedLogins().filter(({ login }) => login.isWaitingForTerminal)
  return {
    at: host => pickHost(engines, host),
    endpointAt: host => pickHost(endpoints, host),
    open,
    onClose: listener => void closeListeners.push(listener),
    openAgain: host => openEngine(pickHost(endpoints, host), withVersion(), pickHost(engines, host).logins),
    dockerEnvironment: (host, environment) =>
      withEndpoint(environment, pickHost(endpoints, host), host < source.endpoints.length),
    allowLogins: () => {
      const waiting = listWaitingLogins().map(({ login }) => login)
      for (const { logins } of engines) if (!waiting.includes(logins)) logins.guard.allow()
    },
    listTerminalLogins: () => {
      const waiting = listWaitingLogins()
      return waiting.length > 0 ? waiting : listNamedLogins().filter(({ login }) => login.isDown)
    },
    connectionSettings: () => ({
      source: { kind: source.kind, name: source.name, context: source.endpoints[0]?.context ?? '' },
      hosts: endpoints.map(endpoint => endpoint.name),
      namedHostCount: source.endpoints.length,
      usableHosts,
      controlSockets: endpoints.map(controlSocketOf),
      apiVersion: source.apiVersion ?? null,
      hostTimeouts: engines.map(engine => engine.timeouts),
    }),
    findHosts: (host, managers, isSimulated) => {
      const knownEndpoint = endpoints[host]
      if (knownEndpoint === undefined) return
      const found = managers
        .flatMap(manager => deriveManagerEndpoint(knownEndpoint, manager, isSimulated) ?? [])
        .flatMap(addEndpoint)
      const named = [...source.endpoints.keys()]
      // The named hosts of a simulation are all its machines, but only current managers are useful.
      const usable = isSimulated ? named.filter(number => found.includes(number)) : named
      if (usable.length + found.length > 0) usableHosts = [...new Set([...usable, ...found])]
      for (const [other, engine] of engines.entries())
        if (other !== host && !usableHosts.includes(other)) engine.dropReading()
    },
    listContexts: async () => {
      const { listContexts } = await import('../engine/endpoints/list-contexts.ts')
      return listContexts({ env: process.env, home: homedir() })
    },
    changeContext: async (context, onChange) => {
      const found = await findEngines({ kind: 'engine', hosts: [], context })
      if (!found.ok) return { ok: false, text: found.text }
      await close()
      source = found.source
      endpoints = source.endpoints
      engines = endpoints.map(open)
      usableHosts = [...endpoints.keys()]
      onChange()
      return { ok: true }
    },
    close,
  }
}

/** Hosts keep their numbers, so former managers count too. */
const MAX_FOUND_HOSTS = 1_000

function pickHost<T>(list: readonly T[], host: number): T {
  const item = list[host]
  if (item === undefined) throw new Error(`There is no host number ${host}`)
  return item
}

const controlSocketOf = (endpoint: Endpoint): string | null =>
  endpoint.kind === 'unix' ? getControlSocketPath(endpoint.path) : null
