import { formatRoughDuration } from '../../basics/durations.ts'
import { formatNames } from '../../basics/name-lists.ts'
import type { RiskKind } from '../risks/risk-kinds.ts'
import { rateOutage } from '../risks/service-risks.ts'
import type { Maintenance } from './maintenance.ts'

/** `nodes`: in their order. */
export type MaintenancePlanRequest = Pick<Maintenance, 'manner'> & {
  readonly nodes: readonly { readonly nodeId: string; readonly name: string }[]
}

/** The effects of a whole maintenance, found in a simulated copy of the swarm. */
export type MaintenancePlan = {
  /** The worst come first. */
  readonly shortages: readonly MaintenanceShortage[]
  /** Names of the moved services whose tasks keep failing, so that the copy can't predict their numbers. */
  readonly failing: readonly string[]
  /** The number of nodes at the end of the sequence that the simulation did not reach. */
  readonly untriedCount: number
}

/** The times leave out the commands and reboots, whose duration is unknown. */
export type MaintenanceShortage = {
  readonly service: string
  readonly desired: number
  readonly lowestRunning: number
  /** Includes `downMs`. */
  readonly shortMs: number
  readonly downMs: number
  /** Names of the nodes that have to return before the service recovers. */
  readonly awaitedNodes: readonly string[]
  /** The service does not recover when they return. */
  readonly isPermanent: boolean
}

export function formatMaintenanceShortage(shortage: MaintenanceShortage): string {
  const { service, desired, lowestRunning, shortMs, downMs, awaitedNodes, isPermanent } = shortage
  const isDown = lowestRunning === 0
  const state = isDown ? 'down' : `short (${lowestRunning}/${desired})`
  if (isPermanent) return `${service} will be ${state}, and will not recover`
  const [shortTime, downTime] = [shortMs, downMs].map(formatRoughDuration)
  const times = isDown && shortTime !== downTime ? `${downTime} and short for ${shortTime}` : shortTime
  const work = awaitedNodes.length === 0 ? '' : `, plus the work on ${formatNames(awaitedNodes)}`
  return `${service} will be ${state} for ${times}${work}`
}

export function rateMaintenanceShortage({
  lowestRunning,
  downMs,
  awaitedNodes,
  isPermanent,
}: MaintenanceShortage): RiskKind {
  const isLasting = isPermanent || awaitedNodes.length > 0
  if (lowestRunning > 0) return isLasting ? 'stays-short' : 'shortage'
  return isLasting ? 'stays-down' : rateOutage(downMs)
}
