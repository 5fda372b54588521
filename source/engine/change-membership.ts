import { type EngineProblem, explainEngineProblem } from '../swarm/connection/engine-problem.ts'
import type { NodeRole } from '../swarm/rules/node-spec.ts'
import { readSwarmSettings } from '../swarm/snapshot/swarm-settings.ts'
import type { EngineResult } from './engine.ts'
import type { EngineClient } from './http/client.ts'
import { requestObject, requestText } from './http/request.ts'

/* Source: docker/cli cli/command/swarm/{init,join,leave,unlock}.go */

const LISTEN_ADDRESS = '0.0.0.0:2377'

/** `address`: `''` lets the engine choose, which it refuses if it has several addresses. */
export function requestInit(client: EngineClient, address: string, signal: AbortSignal): Promise<EngineResult<string>> {
  const body = { ListenAddr: LISTEN_ADDRESS, AdvertiseAddr: address }
  return requestText(client, { method: 'POST', path: '/swarm/init', body, signal })
}

/** Passes the token from the manager to the engine, so that it is stored nowhere. */
export async function requestJoin(
  client: EngineClient,
  manager: { readonly client: EngineClient; readonly address: string },
  role: NodeRole,
  signal: AbortSignal,
): Promise<EngineResult<string>> {
  const swarm = await requestObject(manager.client, { method: 'GET', path: '/swarm', signal })
  if (!swarm.ok) return swarm
  const JoinToken = readSwarmSettings(swarm.value)?.tokens[role] ?? ''
  const body = { ListenAddr: LISTEN_ADDRESS, RemoteAddrs: [manager.address], JoinToken }
  return requestText(client, { method: 'POST', path: '/swarm/join', body, signal })
}

export function requestLeave(
  client: EngineClient,
  isForced: boolean,
  signal: AbortSignal,
): Promise<EngineResult<string>> {
  return requestText(client, { method: 'POST', path: '/swarm/leave', query: { force: isForced }, signal })
}

export function requestUnlock(client: EngineClient, key: string, signal: AbortSignal): Promise<EngineResult<string>> {
  return requestText(client, { method: 'POST', path: '/swarm/unlock', body: { UnlockKey: key }, signal })
}

/** The engine's own messages say what to do. */
export const explainMembershipProblem = (problem: EngineProblem): string =>
  problem.kind === 'http' ? problem.message : explainEngineProblem(problem)
