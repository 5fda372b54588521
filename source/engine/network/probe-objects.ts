import { sleep, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import type { ProbeObject } from '../../swarm/network/probes.ts'
import { asText } from '../../swarm/snapshot/read-field.ts'
import { type EngineResult, okResult } from '../engine.ts'
import { requestObject, requestText } from '../http/request.ts'
import { hasHttpStatus, type PartContext } from './part-context.ts'

type ManagerContext = Pick<PartContext, 'manager' | 'clock'>

/**
 * The temporary services and the network of a test. Their calls ignore the signal of the check: an aborted call could
 * still create its object after the removal.
 */
export class ProbeObjects {
  readonly #context: ManagerContext
  /** The newest first. */
  readonly #created: ProbeObject[] = []

  constructor(context: ManagerContext) {
    this.#context = context
  }

  /** Resolves with the ID. Without an answer the object may exist, and is removed by its name. */
  async create(kind: ProbeObject['kind'], name: string, body: object): Promise<EngineResult<string>> {
    const { manager, clock } = this.#context
    const answer = await withTimeout(clock, LIMITS.callsMs.fetch, signal =>
      requestObject<{ ID?: string; Id?: string }>(manager.client, {
        method: 'POST',
        path: `/${kind}s/create`,
        body,
        signal,
      }),
    )
    const id = (answer.ok && asText(answer.value.ID ?? answer.value.Id)) || name
    const isRefused =
      !answer.ok &&
      (answer.problem.kind === 'forbidden' || (answer.problem.kind === 'http' && answer.problem.status < 500))
    if (!isRefused) this.#created.unshift({ kind, id, name })
    return answer.ok ? okResult(id) : answer
  }

  /** Resolves with the objects that are left. */
  async remove(): Promise<readonly ProbeObject[]> {
    const left = await removeProbes(this.#created, this.#context)
    const network = this.#created.find(({ kind }) => kind === 'network')
    if (left.length === 0 && network !== undefined) await this.#waitUntilGone(network)
    return left
  }

  /** An engine lists a removed network until its own probes have stopped. */
  #waitUntilGone(network: ProbeObject): Promise<void> {
    const { manager, clock } = this.#context
    return withTimeout(clock, LIMITS.probesMs.stop, async signal => {
      const call = { method: 'GET', path: pathOf(network), signal } as const
      while (!signal.aborted && (await requestText(manager.client, call)).ok) await sleep(clock, RETRY_MS, signal)
    })
  }
}

const pathOf = ({ kind, id }: ProbeObject): string => `/${kind}s/${encodeURIComponent(id)}`

const RETRY_MS = 250

/** Resolves with the objects that are left. Swarm refuses to remove a network until it has stopped its tasks. */
export function removeProbes(
  objects: readonly ProbeObject[],
  { manager, clock }: ManagerContext,
): Promise<readonly ProbeObject[]> {
  return withTimeout(clock, LIMITS.probesMs.removal, async signal => {
    const left = new Set(objects)
    while (left.size > 0 && !signal.aborted) {
      for (const object of left) {
        const answer = await requestText(manager.client, { method: 'DELETE', path: pathOf(object), signal })
        if (answer.ok || hasHttpStatus(answer.problem, 404)) left.delete(object)
      }
      if (left.size > 0) await sleep(clock, RETRY_MS, signal)
    }
    return [...left]
  })
}
