import { formatRoughDuration } from '../../basics/durations.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { listMissingManagers } from '../../swarm/cluster/managers/quorum.ts'
import { readPreviousVersion } from '../../swarm/cluster/updates/task-version.ts'
import { checkOtherNodes } from '../consequences/open-nodes.ts'
import { explainPlannedData } from '../data/explain-planned-data.ts'
import { explainLimits, explainObstacles } from '../plan/explain-obstacles.ts'
import { listHarms } from '../plan/explain-planned-services.ts'
import type { Plan, PlannedMove } from '../plan/plan.ts'
import { findShortageRisk, groupByService, type PlannedService } from '../plan/planned-service.ts'
import { createClauseRisk, isRisk, type Risk, type RiskCause, warning } from './risk.ts'
import {
  describeLastingShortage,
  describeOutage,
  explainRestartPolicy,
  explainTie,
  FAILING_TASKS,
  findAddressRace,
  findOtherSystem,
  findRejection,
  formatDoubt,
  formatLastingHarm,
} from './service-risks.ts'

/** The risks that a plan shows. `cluster`: the swarm before the change. */
export function findPlannedRisks(plan: Plan, cluster: Cluster): readonly Risk[] {
  const drained = new Set(plan.operations.flatMap(operation => (operation.kind === 'drain' ? operation.nodeId : [])))
  return [
    ...explainPlannedData(plan, cluster),
    ...explainObstacles(plan).filter(isRisk),
    ...groupByService(plan).flatMap(service => [
      ...findShortage(service, drained, cluster),
      ...listHarms(service).map(({ weight, kind, clause }) => createClauseRisk(weight, kind, service, clause)),
    ]),
    ...findPlannedRejections(plan, cluster),
    ...findPlannedSystemChanges(plan, cluster),
    ...findDoubtfulManagers(plan, cluster),
    ...explainLimits(plan).filter(isRisk),
  ]
}

/**
 * Warns if a plan relies on a manager that is Ready but unreachable, as a dead one is for some seconds. It relies on the
 * manager if it starts a task there, or if a service that loses tasks has others there.
 */
export function findDoubtfulManagers({ moves, shortages }: Plan, { quorum, nodeById }: Cluster): readonly Risk[] {
  return listMissingManagers(quorum).flatMap(({ nodeId }) => {
    const entry = nodeById.get(nodeId)
    if (entry?.node.state !== 'ready') return []
    const isTarget = moves.some(({ to }) => to?.some(node => node.nodeId === nodeId))
    const isReserve = shortages.some(({ serviceId, lowestRunning }) =>
      entry.tasks.some(task => lowestRunning > 0 && task.serviceId === serviceId && task.state === 'running'),
    )
    const text = `${entry.name} may be down: the other managers can't reach it. This plan assumes that it runs tasks.`
    return isTarget || isReserve ? [warning('node-down', entry, text)] : []
  })
}

function findShortage(service: PlannedService, drained: ReadonlySet<string>, cluster: Cluster): readonly Risk[] {
  const { shortage, moves } = service
  const kind = shortage && findShortageRisk(shortage)
  if (shortage === undefined || !kind) return []
  const { leastRunningAfter: running, mostRunningAfter: mostRunning, desired, lowestRunning, durationMs } = shortage
  // If all its tasks keep failing, a service is down again and again even without the change.
  const isOngoing = moves.length > 0 && moves.every(({ fails }) => fails === 'before' || fails === 'always')
  const stopGraceMs = cluster.serviceById.get(service.id)?.service.settings.stopGraceMs ?? null
  const { text, ...gap } = describeOutage(service, durationMs, stopGraceMs)
  const { mayTakeLonger } = shortage
  const outage = { ...gap, text: text + formatDoubt(shortage), isOngoing, ...(mayTakeLonger && { mayTakeLonger }) }
  switch (kind) {
    case 'stays-down':
    case 'stays-short':
      return [
        describeLastingShortage(service, { running, mostRunning, desired }, findCause(service, drained, cluster)),
        ...(running > 0 && lowestRunning === 0 ? [outage] : []),
      ]
    case 'shortage': {
      const clause = `${lowestRunning} of ${desired} running for ${formatRoughDuration(durationMs)}${formatDoubt(shortage)}`
      return [{ ...createClauseRisk('warning', kind, service, clause), size: desired - lowestRunning, isOngoing }]
    }
    default:
      return [outage]
  }
}

/** Why tasks are missing at the end. `null` if another risk says so. */
function findCause(
  { id, pending: [pending], moves }: PlannedService,
  drained: ReadonlySet<string>,
  cluster: Cluster,
): RiskCause | null {
  const service = cluster.serviceById.get(id)?.service
  if (pending === undefined) {
    if (service !== undefined && moves.some(({ change }) => change === 'lost')) return explainRestartPolicy(service)
    return moves.some(({ fails }) => fails !== 'never') ? FAILING_TASKS : null
  }
  const isTied = service !== undefined && drained.size > 0 && checkOtherNodes(service, drained, cluster) === 'none'
  const reason = pending.cause ?? pending.reason
  return isTied ? explainTie(drained.size) : { one: reason, many: reason }
}

/**
 * The risks that moved tasks are rejected, or get no address. Updates are left out, because the reading shows their
 * risks.
 */
export function findPlannedRejections(plan: Plan, cluster: Cluster): readonly Risk[] {
  return groupByService(plan).flatMap(({ id, moves, update, shortage, isRollback }) => {
    const entry = cluster.serviceById.get(id)
    if (entry === undefined || update !== undefined) return []
    const working = moves.filter(({ change, fails }) => change === 'moves' && fails === 'never')
    const next = isRollback ? readPreviousVersion(entry.service) : entry.service
    const keepsTask = shortage?.lowestRunning !== 0
    return [
      ...findRejection(entry, next, () => listTargetIds(working), keepsTask, cluster),
      ...(working.length === 0 ? [] : findAddressRace(entry, formatLastingHarm(keepsTask), cluster)),
    ]
  })
}

export function findPlannedSystemChanges(plan: Plan, cluster: Cluster): readonly Risk[] {
  return groupByService(plan).flatMap(({ id, moves }) => {
    const entry = cluster.serviceById.get(id)
    return entry === undefined ? [] : findOtherSystem(entry, () => listTargetIds(moves), cluster)
  })
}

const listTargetIds = (moves: readonly PlannedMove[]): readonly string[] => [
  ...new Set(moves.flatMap(({ to }) => to?.map(({ nodeId }) => nodeId) ?? [])),
]
