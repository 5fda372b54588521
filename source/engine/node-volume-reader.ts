import { once } from 'node:events'
import { isDeepStrictEqual } from 'node:util'
import { type Clock, elapsedNow, withTimeout } from '../basics/clock.ts'
import { LIMITS } from '../basics/limits.ts'
import { MINUTE_MS } from '../basics/time-units.ts'
import type { ApiVolumes, NodeVolumes } from '../swarm/api/volume.ts'
import { readVolumeShares } from '../swarm/cluster/data/node-volumes.ts'
import { asList, asObject } from '../swarm/snapshot/read-field.ts'
import type { Engine, EngineResult } from './engine.ts'
import type { EngineClient } from './http/client.ts'
import { requestJson } from './http/request.ts'

/** Collects the volumes that the engines of nodes list. After a refusal or a slow answer, the earlier answer stays. */
export class NodeVolumeReader {
  readonly #clock: Clock
  /** By node ID. `whenReady`: the end of the request, if the next reading has to wait for it. */
  readonly #requests = new Map<string, { readonly at: number; readonly whenReady: Promise<void> | null }>()
  #known: NodeVolumes | undefined

  constructor(clock: Clock, known?: NodeVolumes) {
    this.#clock = clock
    this.#known = known
  }

  /** The same object until an answer differs. */
  get known(): NodeVolumes | undefined {
    return this.#known
  }

  /** Whether a connected engine was asked. */
  get isInUse(): boolean {
    return this.#requests.size > 0
  }

  /** Asks the connected engine once a minute. Waits only for the first answer, and for the first one after a pause. */
  async readConnected(nodeId: string, engine: Pick<Engine, 'fetchResource'>): Promise<void> {
    const now = elapsedNow(this.#clock)
    const ageMs = now - (this.#requests.get(nodeId)?.at ?? Number.NEGATIVE_INFINITY)
    if (ageMs >= INTERVAL_MS) {
      const whenRead = this.#read(nodeId, signal => engine.fetchResource({ kind: 'volumes' }, signal))
      this.#requests.set(nodeId, { at: now, whenReady: ageMs < 2 * INTERVAL_MS ? null : whenRead })
    }
    await this.#requests.get(nodeId)?.whenReady
  }

  readNode(nodeId: string, client: EngineClient): Promise<void> {
    return this.#read(nodeId, signal => requestJson(client, { method: 'GET', path: '/volumes', signal }))
  }

  async #read(nodeId: string, request: (signal: AbortSignal) => Promise<EngineResult<unknown>>): Promise<void> {
    // An aborted call that still waits for a connection ends only when it gets one.
    const answer = await withTimeout(this.#clock, LIMITS.callsMs.volumes, limit =>
      Promise.race([request(limit), once(limit, 'abort').then(() => null)]),
    )
    if (answer === null || !answer.ok) return
    const { Volumes, Warnings } = asObject(answer.value as ApiVolumes)
    if (Volumes === undefined) return
    const earlier = this.#known?.get(nodeId)
    // The volumes of a plugin that does not answer are missing, and the engine adds a warning.
    const kept = asList(Warnings).length > 0 ? (earlier ?? []) : []
    const shares = new Map([...kept, ...readVolumeShares(answer.value)])
    if (!isDeepStrictEqual(shares, earlier)) this.#known = new Map(this.#known).set(nodeId, shares)
  }
}

const INTERVAL_MS = MINUTE_MS
