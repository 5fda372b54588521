import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { type EngineProblem, explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import { type CheckScope, notTested, type PartResult } from '../../swarm/network/network-check.ts'
import { buildTopology, type NetworkTopology } from '../../swarm/network/topology.ts'
import { type Network, readNetworkList } from '../../swarm/snapshot/network.ts'
import { type EngineResult, okResult } from '../engine.ts'
import { requestJson } from '../http/request.ts'
import type { OpenEngine } from '../open-engine.ts'

/** For one part of a network check. After `signal` has aborted, the result of the part has no meaning. */
export type PartContext = {
  readonly manager: OpenEngine
  readonly scope: CheckScope
  readonly clock: Clock
  readonly signal: AbortSignal
  /** The speed of a simulation; `null` for a real swarm. */
  readonly speed: number | null
  readonly onProgress: (text: string) => void
}

type CallContext = Pick<PartContext, 'clock' | 'signal'>

/** Makes a call that ends at its time limit, or with the check. */
export const callWithin = <T>(
  { clock, signal }: CallContext,
  ms: number,
  call: (signal: AbortSignal) => Promise<T>,
): Promise<T> => withTimeout(clock, ms, limit => call(AbortSignal.any([signal, limit])))

export async function readTopology(context: PartContext): Promise<EngineResult<NetworkTopology>> {
  const { manager, scope } = context
  const reading = await callWithin(context, LIMITS.callsMs.planReading, signal => manager.readSwarm(signal, () => {}))
  if (!reading.ok) return reading
  const networks = await readAllNetworks(manager, context)
  return networks.ok ? okResult(buildTopology(reading.value, networks.value, scope)) : networks
}

export async function readAllNetworks(
  { client }: OpenEngine,
  context: CallContext,
): Promise<EngineResult<readonly Network[]>> {
  const answer = await callWithin(context, LIMITS.callsMs.fetch, signal =>
    requestJson(client, { method: 'GET', path: '/networks', signal }),
  )
  return answer.ok ? okResult(readNetworkList(answer.value)) : answer
}

export const managerFailed = (problem: EngineProblem): PartResult => notTested(explainEngineProblem(problem))

export const hasHttpStatus = (problem: EngineProblem, status: number): boolean =>
  problem.kind === 'http' && problem.status === status
