import type { IncomingHttpHeaders } from 'node:http'
import pMap from 'p-map'
import { type Clock, sleep, withTimeout } from '../basics/clock.ts'
import { LIMITS } from '../basics/limits.ts'
import { isJsonObject } from '../basics/objects.ts'
import { compareNaturally } from '../basics/text.ts'
import type { ApiNetwork } from '../swarm/api/network.ts'
import { type EngineResult, okResult } from './engine.ts'
import type { EngineClient } from './http/client.ts'
import { requestJson, requestObject } from './http/request.ts'

type Status = NonNullable<ApiNetwork['Status']>
/** `askedAt`: the start of the last call for this network. */
type CachedStatus = { readonly status: Status | null; readonly askedAt: number }

/** Reads the list of networks, and adds the address use of the swarm's overlay networks if the engine reports it. */
export class NetworkReader {
  readonly #client: EngineClient
  readonly #clock: Clock
  #statuses = new Map<string, CachedStatus>()

  constructor(client: EngineClient, clock: Clock) {
    this.#client = client
    this.#clock = clock
  }

  async read(signal: AbortSignal): Promise<EngineResult<unknown>> {
    let version = ''
    const onHeaders = (headers: IncomingHttpHeaders) => {
      version = String(headers['api-version'] ?? '')
    }
    const answer = await requestJson(this.#client, { method: 'GET', path: '/networks', query: {}, signal, onHeaders })
    if (!answer.ok || !Array.isArray(answer.value) || compareNaturally(version, STATUS_API_VERSION) < 0) return answer
    const ids = answer.value.filter(isOverlay).map(({ Id }) => Id)
    this.#statuses = new Map([...this.#statuses].filter(([id]) => ids.includes(id)))
    const waiting = new AbortController()
    await Promise.race([this.#readStatuses(ids, signal), sleep(this.#clock, LIST_WAIT_MS, waiting.signal)])
    waiting.abort()
    return okResult(answer.value.map(network => this.#addStatus(network)))
  }

  async #readStatuses(ids: readonly string[], signal: AbortSignal): Promise<void> {
    const startedAt = this.#clock.monotonicNow()
    const outdated = ids.filter(
      id => startedAt - (this.#statuses.get(id)?.askedAt ?? Number.NEGATIVE_INFINITY) >= STATUS_MAX_AGE_MS,
    )
    const read = async (id: string): Promise<void> => {
      const askedAt = this.#clock.monotonicNow()
      if (signal.aborted || askedAt - startedAt >= LIST_WAIT_MS) return
      this.#statuses.set(id, { status: this.#statuses.get(id)?.status ?? null, askedAt })
      this.#statuses.set(id, { status: await this.#readStatus(id, signal), askedAt })
    }
    await pMap(outdated, read, { concurrency: MAX_PARALLEL_CALLS })
  }

  /**
   * Reads the leader's status of a network by a part of its ID. For the whole ID, an engine that runs tasks of the
   * network answers with its own view, which lacks the address use of the whole swarm.
   * Source: moby/moby daemon/server/router/network/network_routes.go (getNetwork)
   */
  async #readStatus(id: string, signal: AbortSignal): Promise<Status | null> {
    const path = `/networks/${encodeURIComponent(id.slice(0, -1))}`
    const answer = await withTimeout(this.#clock, LIMITS.callsMs.fetch, limit =>
      requestObject<ApiNetwork>(this.#client, { method: 'GET', path, signal: AbortSignal.any([signal, limit]) }),
    )
    return answer.ok && answer.value.Id === id ? (answer.value.Status ?? null) : null
  }

  #addStatus(network: unknown): unknown {
    const status = isOverlay(network) ? (this.#statuses.get(network.Id)?.status ?? null) : null
    return status === null ? network : { ...(network as object), Status: status }
  }
}

/** The first API version that returns the address use of an inspected network. */
const STATUS_API_VERSION = '1.52'
const STATUS_MAX_AGE_MS = 30_000
const MAX_PARALLEL_CALLS = 4
/** The time that the list waits for the inspections. Later answers appear in the next list. */
const LIST_WAIT_MS = 1000

const isOverlay = (network: unknown): network is { readonly Id: string } =>
  isJsonObject(network) &&
  network.Scope === 'swarm' &&
  network.Driver === 'overlay' &&
  typeof network.Id === 'string' &&
  network.Id.length > 1
