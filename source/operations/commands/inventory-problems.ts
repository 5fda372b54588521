import type { Cluster } from '../../swarm/cluster/cluster.ts'
import type { Inventory } from '../../swarm/cluster/data/inventory.ts'
import { findInventoryRisks, isAboutData } from '../risks/inventory-risks.ts'
import type { Risk } from '../risks/risk.ts'
import { impliesKind } from '../risks/risk-kinds.ts'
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

const replaces = ({ kind }: Risk, { risk }: PlannedProblem): boolean =>
  risk !== undefined && (impliesKind(kind, risk.kind) || (kind === risk.kind && !isAboutData(risk)))

const toProblem = ({ kind, weight, text, clause = text, harmsStore }: Risk): PlannedProblem => {
  const isData = isAboutData({ kind })
  const severity = (isData ? harmsStore : weight === 'danger') ? 'error' : 'warning'
  return { severity, kind: isData ? 'data' : 'image', text: clause, risk: { kind, ...(harmsStore && { harmsStore }) } }
}
