import type { Clock } from '../basics/clock.ts'
import type { ResourceRef } from '../swarm/api/references.ts'
import { readIds } from '../swarm/snapshot/read-field.ts'
import { type Engine, type EngineResult, failedResult, type ListedKind, okResult } from './engine.ts'
import { readLogTail } from './follow-logs.ts'
import type { EngineClient } from './http/client.ts'
import { requestJson } from './http/request.ts'
import { NetworkReader } from './read-networks.ts'

/**
 * Creates the function that reads a list or an object as the engine sends it. Like `docker service inspect`, a service
 * includes default values that are missing in its spec. `tailClient` reads the ends of logs, and `volumeClient`
 * the list of volumes.
 */
export function createResourceFetcher(
  client: EngineClient,
  { tailClient, volumeClient }: Readonly<Record<'tailClient' | 'volumeClient', EngineClient>>,
  clock: Clock,
): Engine['fetchResource'] {
  const networks = new NetworkReader(client, clock)
  return (ref, signal, known) => {
    if (ref.kind === 'log-tail') return readLogTail(tailClient, ref, signal, clock, known)
    if (ref.kind === 'volumes') return fetchResource(volumeClient, ref, signal)
    return ref.kind === 'networks' ? networks.read(signal) : fetchResource(client, ref, signal)
  }
}

export async function listIds(
  client: EngineClient,
  kind: ListedKind,
  signal: AbortSignal,
): Promise<EngineResult<readonly string[]>> {
  const path = `/${kind}`
  const answer = await requestJson(client, { method: 'GET', path, query: {}, signal })
  if (!answer.ok) return answer
  return Array.isArray(answer.value)
    ? okResult(readIds(answer.value))
    : failedResult({ kind: 'bad-answer', path, detail: 'not a list' })
}

function fetchResource(client: EngineClient, ref: ResourceRef, signal: AbortSignal): Promise<EngineResult<unknown>> {
  return requestJson(client, {
    method: 'GET',
    path: pathOf(ref),
    query: ref.kind === 'service' ? WITH_DEFAULTS : {},
    signal,
  })
}

const WITH_DEFAULTS = { insertDefaults: true }

const pathOf = (ref: ResourceRef): string =>
  ref.kind === 'swarm' || !('id' in ref) ? `/${ref.kind}` : `/${ref.kind}s/${encodeURIComponent(ref.id)}`
