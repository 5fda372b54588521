import type { Cluster } from '../../swarm/cluster/cluster.ts'
import type { Inventory } from '../../swarm/cluster/data/inventory.ts'
import { hasNamedVolume } from '../../swarm/cluster/data/node-volumes.ts'
import { findInventoryRisks, isAboutData } from '../risks/inventory-risks.ts'
import type { Risk } from '../risks/risk.ts'
import { impliesKind, type RiskKind } from '../risks/risk-kinds.ts'
import type { CommandPlan, PlannedObject, PlannedProblem } from './command-plan.ts'

/** Adds the problems that the copy of a swarm can't show, because it has neither images nor containers. */
export function addInventoryProblems(plan: CommandPlan, cluster: Cluster, inventory: Inventory): CommandPlan {
  const movesByName = Map.groupBy(plan.moves ?? [], ({ serviceId }) => cluster.serviceById.get(serviceId)?.service.name)
  const addProblems = (object: PlannedObject): PlannedObject => {
    const moves = object.kind === 'service' ? movesByName.get(object.name) : undefined
    const risks = findInventoryRisks(moves ?? [], cluster, inventory)
    const kept = object.problems.filter(problem => !risks.some(risk => replaces(risk, problem)))
    // Earlier rejections say more than a suspicion.
    const added = risks.filter(({ kind }) => !kept.some(({ risk }) => risk && impliesKind(risk.kind, kind)))
    return { ...object, problems: [...kept, ...added.map(toProblem)] }
  }
  return { ...plan, objects: plan.objects.map(addProblems) }
}

/** Whether the plan says that a task may leave a named volume, which the engines may show as shared. */
export function reportsNamedVolume({ objects, advice, whatIf }: CommandPlan, { services }: Cluster): boolean {
  const names = new Set(services.flatMap(({ service }) => (hasNamedVolume(service) ? service.name : [])))
  const isAboutMove = ({ risk }: PlannedProblem): boolean => risk !== undefined && MOVE_RISKS.includes(risk.kind)
  return (
    objects.some(({ name, problems }) => names.has(name) && problems.some(isAboutMove)) ||
    advice.some(({ kind }) => kind === 'unpinned-volume') ||
    (whatIf?.cases ?? []).some(found => found.services.some(({ effect }) => effect === 'without-data'))
  )
}

const MOVE_RISKS: readonly RiskKind[] = ['data-left', 'data-unused', 'untied']

const replaces = ({ kind }: Risk, { risk }: PlannedProblem): boolean =>
  risk !== undefined && (impliesKind(kind, risk.kind) || (kind === risk.kind && !isAboutData(risk)))

const toProblem = ({ kind, weight, text, clause = text, harmsStore }: Risk): PlannedProblem => {
  const isData = isAboutData({ kind })
  const severity = (isData ? harmsStore : weight === 'danger') ? 'error' : 'warning'
  return { severity, kind: isData ? 'data' : 'image', text: clause, risk: { kind, ...(harmsStore && { harmsStore }) } }
}
