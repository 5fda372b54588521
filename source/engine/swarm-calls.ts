import type { Clock } from '../basics/clock.ts'
import type { ApiInfo, ApiVersion } from '../swarm/api/info.ts'
import { readScenarioLabel } from '../swarm/snapshot/snapshot.ts'
import type { ItemOf, ListName, QueryFilters } from './changes/queries.ts'
import { readTime } from './changes/swarm-tracker.ts'
import { type EngineResult, okResult } from './engine.ts'
import type { EngineClient } from './http/client.ts'
import { ListParser } from './http/list-parser.ts'
import { requestList, requestObject } from './http/request.ts'

export type CallOptions = { readonly signal: AbortSignal; readonly onProgress: () => void }

/** The calls of which readings consist. Objects that have not changed since an earlier answer are reused. */
export class SwarmCalls {
  readonly #client: EngineClient
  readonly #clock: Clock
  readonly #parsers: { readonly [Name in ListName]: ListParser<ItemOf<Name>> } = {
    nodes: new ListParser(),
    services: new ListParser(),
    tasks: new ListParser(),
  }
  #lastInfo: { readonly time: number; readonly receivedAt: number; readonly localTime: number } | null = null

  constructor(client: EngineClient, clock: Clock) {
    this.#client = client
    this.#clock = clock
  }

  readVersion(signal: AbortSignal): Promise<EngineResult<ApiVersion>> {
    return requestObject<ApiVersion>(this.#client, { method: 'GET', path: '/version', signal })
  }

  /** Adds the local time if a proxy has removed the engine's time, from which all ages are calculated. */
  async readInfo(signal: AbortSignal): Promise<EngineResult<ApiInfo>> {
    const sentAt = this.#clock.monotonicNow()
    const answer = await requestObject<ApiInfo>(this.#client, { method: 'GET', path: '/info', signal })
    if (!answer.ok) return answer
    const [receivedAt, localTime] = [this.#clock.monotonicNow(), this.#clock.now()]
    const info = { ...answer.value, SystemTime: answer.value.SystemTime || new Date(localTime).toISOString() }
    const isUsable = receivedAt - sentAt <= MAX_TIME_ERROR_MS && readScenarioLabel(info.Labels) === ''
    this.#lastInfo = isUsable ? { time: readTime(info), receivedAt, localTime } : null
    return okResult(info)
  }

  readList<Name extends ListName>(
    name: Name,
    options: CallOptions,
    filters?: QueryFilters,
  ): Promise<EngineResult<readonly ItemOf<Name>[]>> {
    const query = { ...(name === 'services' && { status: true }), ...(filters !== undefined && { filters }) }
    const call = { method: 'GET', path: `/${name}`, clock: this.#clock, ...options } as const
    const sent = Object.keys(query).length === 0 ? call : { ...call, query }
    return requestList(this.#client, sent, this.#parsers[name], filters !== undefined)
  }

  /**
   * The engine's time, counted from its last `/info`: each of these calls starts two processes there. `null` if that
   * answer was late, if the clock is simulated, or if this process was paused or its clock was set since.
   */
  estimateTime(): number | null {
    if (this.#lastInfo === null) return null
    const { time, receivedAt, localTime } = this.#lastInfo
    const elapsedMs = Math.round(this.#clock.monotonicNow() - receivedAt)
    return Math.abs(this.#clock.now() - localTime - elapsedMs) <= MAX_TIME_ERROR_MS ? time + elapsedMs : null
  }
}

const MAX_TIME_ERROR_MS = 1_000
