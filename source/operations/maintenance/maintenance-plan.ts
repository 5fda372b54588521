import { formatRoughDuration } from '../../basics/durations.ts'
import { formatList, formatNames } from '../../basics/name-lists.ts'
import { type Consequence, describe } from '../consequences/consequence.ts'
import type { Risk } from '../risks/risk.ts'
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
  /** A graceful drain keeps a task running. Tried only if `stopsAllReplicas`. */
  readonly isAvoidable?: true
}

/** Whether a service with several replicas is down for a while. Its operator expects that one of them keeps running. */
export const stopsAllReplicas = ({ desired, lowestRunning, awaitedNodes, isPermanent }: MaintenanceShortage): boolean =>
  desired > 1 && lowestRunning === 0 && awaitedNodes.length === 0 && !isPermanent

/** One line for all such services. `keys`: those that turn on the graceful drain. */
export function explainStoppedReplicas(
  shortages: readonly MaintenanceShortage[],
  keys: string,
): readonly Consequence[] {
  const stopped = shortages.filter(stopsAllReplicas)
  if (stopped.length === 0) return []
  const avoidable = stopped.filter(({ isAvoidable }) => isAvoidable)
  const downMs = Math.max(...stopped.map(one => one.downMs))
  const explain = (max: number): string => {
    const list = (some: typeof stopped): string =>
      formatList(
        some.map(({ service }) => service),
        max,
      )
    const effect = `All replicas of ${list(stopped)} may be down for ${formatRoughDuration(downMs)}`
    const only = avoidable.length < stopped.length ? ` for ${list(avoidable)}` : ''
    return avoidable.length === 0 ? effect : `${effect}: a graceful drain${keys && ` (${keys})`} avoids that${only}`
  }
  return [{ weight: 'danger', kind: rateOutage(downMs), ...describe(explain) }]
}

/** A line for each service. Many services with the same harm share one. */
export function explainShortages(shortages: readonly MaintenanceShortage[]): readonly Pick<Risk, 'kind' | 'text'>[] {
  const groups = Map.groupBy(shortages, one => [rateMaintenanceShortage(one), one.isPermanent, one.awaitedNodes].join())
  return [...groups.values()].flatMap(group => {
    const [first] = group
    if (first === undefined || first.isPermanent || group.length <= MAX_LINES_OF_ONE_HARM)
      return group.map(one => ({ kind: rateMaintenanceShortage(one), text: formatMaintenanceShortage(one) }))
    const state = first.lowestRunning === 0 ? 'be down' : 'have too few tasks'
    const longest = (time: 'downMs' | 'shortMs'): number => Math.max(...group.map(one => one[time]))
    const times = formatTimes({ ...first, downMs: longest('downMs'), shortMs: longest('shortMs') }, 'up to ')
    const effect = `${group.length} services will ${state} for ${times}`
    return { kind: rateMaintenanceShortage(first), text: `${effect}: ${group.map(one => one.service).join(', ')}` }
  })
}

const MAX_LINES_OF_ONE_HARM = 3

export function formatMaintenanceShortage(shortage: MaintenanceShortage): string {
  const { service, desired, lowestRunning, isPermanent } = shortage
  const state = lowestRunning === 0 ? 'be down' : `have too few tasks (${lowestRunning}/${desired})`
  return `${service} will ${state}${isPermanent ? ', and will not recover' : ` for ${formatTimes(shortage)}`}`
}

function formatTimes({ lowestRunning, shortMs, downMs, awaitedNodes }: MaintenanceShortage, prefix = ''): string {
  const [shortTime, downTime] = [shortMs, downMs].map(ms => prefix + formatRoughDuration(ms))
  const times =
    lowestRunning === 0 && shortTime !== downTime ? `${downTime}, and have too few tasks for ${shortTime}` : shortTime
  return `${times}${awaitedNodes.length === 0 ? '' : `, plus the work on ${formatNames(awaitedNodes)}`}`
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
