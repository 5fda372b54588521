import type { IncomingHttpHeaders } from 'node:http'
import { SYSTEM_CLOCK } from '../basics/clock.ts'
import { EventInbox } from './changes/event-inbox.ts'
import { hasContent } from './compare-content.ts'
import type { Endpoint } from './endpoints/endpoint.ts'
import { type Engine, type EngineResult, failedResult, okResult, type RawAnswer } from './engine.ts'
import { createResourceFetcher, listIds } from './fetch-resource.ts'
import { followLogs } from './follow-logs.ts'
import { createEngineClient, type EngineClient } from './http/client.ts'
import { EngineAgent } from './http/engine-agent.ts'
import type { ConnectUnixSocket } from './http/open-socket.ts'
import { readAnswerBody, requestTyped } from './http/request.ts'
import { VersionNegotiation } from './http/version-negotiation.ts'
import { performOperation } from './perform-operation.ts'
import { createSwarmReader } from './read-swarm.ts'
import { type LoginOptions, SharedLogin } from './ssh/shared-login.ts'
import { watchEvents } from './watch-events.ts'

/**
 * `clock` and `connect` belong to an engine that is simulated in this process. `apiVersion`: the version in
 * `DOCKER_API_VERSION`, or `null` for the engine's version.
 */
export type EngineOptions = LoginOptions & {
  readonly connect?: ConnectUnixSocket
  readonly apiVersion?: string | null
}

/** `client`: for the calls in `nodes/`, which share the connections of readings. */
export type OpenEngine = Engine & {
  readonly client: EngineClient
  readonly logins: SharedLogin
  /** Frees the memory of the last reading. The next one reads everything. */
  readonly dropReading: () => void
}

/**
 * Creates the client of an engine. The first call connects. Connections stay open between calls until `close`.
 * `borrowedLogin` is closed by its owner.
 */
export function openEngine(
  endpoint: Endpoint,
  { clock = SYSTEM_CLOCK, connect, apiVersion = null, ...loginOptions }: EngineOptions = {},
  borrowedLogin?: SharedLogin,
): OpenEngine {
  const logins = borrowedLogin ?? new SharedLogin({ ...loginOptions, clock })
  const isSsh = endpoint.kind === 'ssh'
  const maxSockets = isSsh ? SSH_CONNECTIONS : Number.POSITIVE_INFINITY
  const callAgent = new EngineAgent(endpoint, { keepAlive: true, maxSockets }, connect, logins)
  // Pings must not wait for calls that hang, and calls must not wait for endless streams.
  const pingAgent = new EngineAgent(endpoint, { keepAlive: false }, connect, logins)
  const eventAgent = new EngineAgent(endpoint, { keepAlive: false }, connect, logins)
  const logAgent = new EngineAgent(endpoint, { keepAlive: false }, connect, logins)
  // The end of a log can hang too. Its connection stays open: over ssh, a crash loop would start a process for each task.
  const tailAgent = new EngineAgent(endpoint, { keepAlive: true, maxSockets }, connect, logins)
  // A volume plugin can make the list of volumes hang. Over ssh, that must not delay readings.
  const volumeAgent = new EngineAgent(endpoint, { keepAlive: true, maxSockets }, connect, logins)
  const closed = new AbortController()
  const plainClient = createEngineClient(endpoint, callAgent)
  // Over ssh, the search for the API version has no time limit, because it includes the login.
  const negotiation = new VersionNegotiation(
    { client: plainClient, limit: isSsh ? null : { clock, ms: VERSION_CALL_LIMIT_MS } },
    apiVersion,
  )
  const callClient = negotiation.addVersionTo(plainClient)
  const pingClient = createEngineClient(endpoint, pingAgent)
  const eventClient = negotiation.addVersionTo(createEngineClient(endpoint, eventAgent))
  const logClient = negotiation.addVersionTo(createEngineClient(endpoint, logAgent))
  const tailClient = negotiation.addVersionTo(createEngineClient(endpoint, tailAgent))
  const volumeClient = isSsh ? negotiation.addVersionTo(createEngineClient(endpoint, volumeAgent)) : callClient
  // One agent for each of the few registry logins. It adds their header itself, so that docker-modem never prints it.
  const registryAgents = new Map<string, EngineAgent>()
  const openRegistryClient = (credentials: string): EngineClient => {
    const headers = { ...endpoint.headers, ...(credentials !== '' && { 'X-Registry-Auth': credentials }) }
    const agent = registryAgents.getOrInsertComputed(
      credentials,
      () => new EngineAgent({ ...endpoint, headers }, { keepAlive: true }, connect, logins),
    )
    return negotiation.addVersionTo(createEngineClient(endpoint, agent))
  }
  const events = new EventInbox()
  let readSwarm: Engine['readSwarm'] | null = null
  return {
    name: endpoint.name,
    timeouts: isSsh ? SSH_TIMEOUTS : TIMEOUTS,
    readSwarm: (...request) => {
      readSwarm ??= createSwarmReader(callClient, clock, {
        isOneByOne: maxSockets === 1,
        events,
        sideClient: eventClient,
      })
      return readSwarm(...request)
    },
    dropReading: () => {
      readSwarm = null
    },
    ping: signal => ping(pingClient, signal),
    watchEvents: (signal, onEvent, onEnd) => void watchEvents(eventClient, events, signal, onEvent, onEnd),
    performOperation: (operation, signal, credentials) => {
      const client = credentials === undefined ? callClient : openRegistryClient(credentials)
      return performOperation(client, operation, signal, clock)
    },
    fetchResource: createResourceFetcher(callClient, { tailClient, volumeClient }, clock),
    listIds: (kind, signal) => listIds(callClient, kind, signal),
    hasContent: (secret, signal) => hasContent(callClient, secret, signal),
    askRegistry: (image, credentials, signal) => askRegistry(openRegistryClient(credentials), image, signal),
    // After `close`, `onEnd` must not be called: the caller would open the log again.
    followLogs: (source, start, signal, listener) =>
      void followLogs(logClient, source, start, AbortSignal.any([signal, closed.signal]), listener),
    client: callClient,
    logins,
    close: () => {
      closed.abort()
      for (const agent of [
        callAgent,
        pingAgent,
        eventAgent,
        logAgent,
        tailAgent,
        volumeAgent,
        ...registryAgents.values(),
      ])
        agent.destroy()
      if (borrowedLogin === undefined) logins.close()
    },
  }
}

/**
 * An ssh connection costs one process here and two on the remote host, so calls share one connection and wait for each
 * other.
 */
const SSH_CONNECTIONS = 1
const TIMEOUTS = { pingAfterMs: 2_000, pingTimeoutMs: 2_000 }
const SSH_TIMEOUTS = { pingAfterMs: 75_000, pingTimeoutMs: 15_000 }
/** The time for each of the two calls that find the API version. Both end before a reading counts as late. */
const VERSION_CALL_LIMIT_MS = 900

async function ping(client: EngineClient, signal: AbortSignal): Promise<EngineResult<null>> {
  let isLocked = false
  const onHeaders = ({ swarm }: IncomingHttpHeaders): void => {
    isLocked = swarm === 'locked'
  }
  const answer = await requestTyped(client, { path: '/_ping', run: docker => docker.ping(), signal, onHeaders })
  // The ping of a locked engine must fail, because an answered ping would make it look like an endless election.
  if (isLocked) return failedResult({ kind: 'locked', node: '' })
  return answer.ok ? okResult(null) : answer
}

async function askRegistry(client: EngineClient, image: string, signal: AbortSignal): Promise<EngineResult<RawAnswer>> {
  const call = { method: 'GET', path: `/distribution/${image}/json`, signal } as const
  const answer = await client.send(call)
  if (!answer.ok) return answer
  const body = await readAnswerBody(answer.value, call)
  return body.ok ? okResult({ status: answer.value.statusCode ?? 0, body: body.value.toString() }) : body
}
