import type { RiskKind } from '../risks/risk-kinds.ts'
import { LONG_SHORTAGE_MS, rateOutage } from '../risks/service-risks.ts'
import type { Plan, PlannedMove, PlannedPendingTask, PlannedShortage, PlannedUpdate } from './plan.ts'

/** The part of a plan that concerns one service. */
export type PlannedService = {
  readonly id: string
  readonly name: string
  readonly moves: readonly PlannedMove[]
  readonly pending: readonly PlannedPendingTask[]
  readonly shortage: PlannedShortage | undefined
  readonly update: PlannedUpdate | undefined
  /** Whether `update` is a rollback that the user has requested. */
  readonly isRollback: boolean
  /** Whether the plan ends before the swarm has settled. */
  readonly isCut: boolean
}

export function groupByService({
  operations,
  moves,
  pendingTasks,
  shortages,
  updates: planned,
  end,
}: Plan): readonly PlannedService[] {
  const rolledBack = new Set(operations.flatMap(one => (one.kind === 'roll-back' ? one.serviceId : [])))
  const updates = planned.filter(({ serviceId, state }) => state !== 'rollback_completed' || !rolledBack.has(serviceId))
  const movesOf = Map.groupBy(moves, ({ serviceId }) => serviceId)
  const pendingOf = Map.groupBy(pendingTasks, ({ serviceId }) => serviceId)
  const shortageOf = new Map(shortages.map(shortage => [shortage.serviceId, shortage]))
  const updateOf = new Map(updates.map(update => [update.serviceId, update]))
  const names = new Map(
    [...moves, ...pendingTasks, ...shortages, ...updates].map(({ serviceId, service }) => [serviceId, service]),
  )
  return [...names].map(([id, name]) => ({
    id,
    name,
    moves: movesOf.get(id) ?? [],
    pending: pendingOf.get(id) ?? [],
    shortage: shortageOf.get(id),
    update: updateOf.get(id),
    isRollback: rolledBack.has(id),
    isCut: end.kind === 'limit',
  }))
}

/** `null` for a brief shortage, which is normal during an update. */
export function findShortageRisk(shortage: PlannedShortage): RiskKind | null {
  const { isPermanent, leastRunningAfter, lowestRunning, desired, durationMs } = shortage
  if (lowestRunning >= desired) return null
  if (isPermanent) return leastRunningAfter === 0 ? 'stays-down' : 'stays-short'
  if (lowestRunning === 0) return rateOutage(durationMs)
  return durationMs > LONG_SHORTAGE_MS || lowestRunning * 2 < desired ? 'shortage' : null
}
