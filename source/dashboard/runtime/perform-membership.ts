import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import type { Engines } from '../../connections/engines.ts'
import { deriveManagerEndpoint } from '../../connections/manager-endpoint.ts'
import { explainMembershipProblem, requestInit, requestJoin, requestLeave } from '../../engine/change-membership.ts'
import type { EngineResult } from '../../engine/engine.ts'
import type { EngineClient } from '../../engine/http/client.ts'
import type { MembershipChange } from '../../operations/membership/membership-change.ts'

/**
 * Changes the membership of a host or of a simulated machine. Returns the error, or `null`. The call gets a connection
 * of its own: over ssh, it would block the readings.
 */
export async function changeMembership(
  change: MembershipChange,
  engines: Engines,
  clock: Clock,
): Promise<string | null> {
  const connected = engines.endpointAt(change.host)
  const endpoint =
    change.action === 'join'
      ? deriveManagerEndpoint(connected, { hostname: change.name, hasUniqueHostname: true, address: '' }, true)
      : connected
  if (endpoint === null) return `${change.name} is not a machine of this simulation`
  const engine = endpoint === connected ? engines.openAgain(change.host) : engines.open(endpoint)
  try {
    const answer = await withTimeout(clock, LIMITS.callsMs.membership, signal =>
      send(change, engine.client, engines, signal),
    )
    return answer.ok ? null : explainMembershipProblem(answer.problem)
  } finally {
    engine.close()
  }
}

function send(
  change: MembershipChange,
  client: EngineClient,
  engines: Engines,
  signal: AbortSignal,
): Promise<EngineResult<string>> {
  if (change.action === 'init') return requestInit(client, change.address, signal)
  if (change.action === 'leave') return requestLeave(client, change.isForced, signal)
  return requestJoin(client, { client: engines.at(change.host).client, address: change.address }, change.role, signal)
}
