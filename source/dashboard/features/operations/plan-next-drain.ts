/* Plans a later drain of a sequence again, if the swarm may have lost room since the confirmation. */

import type { Drain } from '../../../operations/drain.ts'
import type { Plan } from '../../../operations/plan/plan.ts'
import { findUpdatedServiceId } from '../../../operations/sequence.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { withOperations, withSequence } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { MAX_DRAIN_PLAN_WAIT_MS, type RunningSequence } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { isPlanRunning } from './plan-question.ts'

/** Whether nodes or services have changed since the confirmation, apart from the changes of the sequence. */
export const isDisturbed = (running: RunningSequence, cluster: Cluster): boolean =>
  fingerprintRoom(running, cluster) !== fingerprintRoom(running, running.confirmed)

function fingerprintRoom({ sent }: RunningSequence, { nodes, services }: Cluster): string {
  const ownIds = new Set(
    sent.map(operation => ('nodeId' in operation ? operation.nodeId : findUpdatedServiceId(operation))),
  )
  return JSON.stringify([
    nodes.flatMap(({ node }) => (ownIds.has(node.id) ? [] : [node.id, node.state, node.availability, node.labels])),
    services.flatMap(({ service }) => (ownIds.has(service.id) ? [] : [service.id, service.version])),
  ])
}

/** The plan of this drain. `null` if there is none, or if the swarm has changed since its request. */
export function findDrainPlan(running: RunningSequence, { nodeId }: Drain, cluster: Cluster): Plan | null {
  const { drainPlan } = running
  return drainPlan?.nodeId === nodeId && drainPlan.room === fingerprintRoom(running, cluster) ? drainPlan.plan : null
}

/** Requests the plan of a drain, or waits for it. `null` if the sequence can decide. */
export function awaitDrainPlan(state: State, running: RunningSequence, drain: Drain): Step | null {
  const { nodeId, name } = drain
  const { reading, operations } = state.swarm
  const last = running.drainPlan?.nodeId === nodeId ? running.drainPlan : null
  const firstRequestedAt = last?.firstRequestedAt ?? state.now
  if (reading === null || state.now >= firstRequestedAt + MAX_DRAIN_PLAN_WAIT_MS) return null
  if (last !== null && last.requestId !== null) return stay(withSequence(state, running))
  const room = fingerprintRoom(running, reading.cluster)
  // A new request would drop that of an open question.
  if (last?.room === room || isPlanRunning(state)) return null
  const requestId = operations.lastId + 1
  const requested: RunningSequence = {
    ...running,
    waitReason: `checking the room for the tasks of ${name}`,
    drainPlan: { nodeId, room, requestId, firstRequestedAt, plan: null },
  }
  return {
    state: withSequence(withOperations(state, { lastId: requestId }), requested),
    effects: [{ kind: 'request-plan', requestId, host: reading.host, operations: [drain] }],
  }
}

/** `plan`: `null` if it could not be computed. Answers to other requests are ignored. */
export function onDrainPlanned(state: State, requestId: number, plan: Plan | null): State {
  const running = state.swarm.operations.sequences.find(({ drainPlan }) => drainPlan?.requestId === requestId)
  if (running?.drainPlan === undefined) return state
  return withSequence(state, { ...running, drainPlan: { ...running.drainPlan, requestId: null, plan } })
}
