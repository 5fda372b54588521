import { once } from 'node:events'
import { type Clock, elapsedNow, withTimeout } from '../basics/clock.ts'
import { LIMITS } from '../basics/limits.ts'
import { memoize } from '../basics/memoize.ts'
import type { ApiService } from '../swarm/api/service.ts'
import type { ApiVolume, ApiVolumes } from '../swarm/api/volume.ts'
import { asList, asObject } from '../swarm/snapshot/read-field.ts'
import { isClusterVolume } from '../swarm/snapshot/volume.ts'
import type { EngineClient } from './http/client.ts'
import { requestObject } from './http/request.ts'

/**
 * Reads the cluster volumes while a service mounts one. The engine asks all its volume drivers for the list, so the
 * call is rare and has a short time limit, and its failure does not fail the reading.
 */
export class ClusterVolumeReader {
  readonly #client: EngineClient
  readonly #clock: Clock
  #last: { readonly volumes: readonly ApiVolume[] | null; readonly validUntil: number } | null = null

  constructor(client: EngineClient, clock: Clock) {
    this.#client = client
    this.#clock = clock
  }

  /** Returns `null` if the volumes are not needed or not known. */
  async read(services: readonly ApiService[], signal: AbortSignal): Promise<readonly ApiVolume[] | null> {
    if (!needsVolumes(services)) return null
    if (this.#last === null || elapsedNow(this.#clock) >= this.#last.validUntil) {
      const volumes = await this.#request(signal)
      this.#last = { volumes, validUntil: elapsedNow(this.#clock) + (volumes === null ? RETRY_MS : MAX_AGE_MS) }
    }
    return this.#last.volumes
  }

  async #request(signal: AbortSignal): Promise<readonly ApiVolume[] | null> {
    const answer = await withTimeout(this.#clock, LIMITS.callsMs.volumes, limit => {
      const call = { method: 'GET', path: '/volumes', signal: AbortSignal.any([signal, limit]) } as const
      // An aborted call that still waits for a connection ends only when it gets one.
      return Promise.race([requestObject<ApiVolumes>(this.#client, call), once(limit, 'abort').then(() => null)])
    })
    if (answer === null || !answer.ok) return null
    const volumes = asList(answer.value.Volumes).filter(isClusterVolume)
    // The leader sends all cluster volumes or none, and the warning may be about that.
    return volumes.length === 0 && asList(answer.value.Warnings).length > 0 ? null : volumes
  }
}

const MAX_AGE_MS = 5_000
const RETRY_MS = 30_000

const needsVolumes = memoize((services: readonly ApiService[]): boolean =>
  services.some(service => {
    const { ContainerSpec } = asObject(asObject(asObject(service).Spec).TaskTemplate)
    return asList(asObject(ContainerSpec).Mounts).some(mount => asObject(mount).Type === 'cluster')
  }),
)
