import type { PlannedProblem } from '../../operations/commands/command-plan.ts'
import { explainOverbooking } from '../../operations/consequences/tasks-on-node.ts'
import { explainDrains } from '../../operations/drain.ts'
import { explainLock } from '../../operations/maintenance/lock.ts'
import type { Plan } from '../../operations/plan/plan.ts'
import { outlastsPlan } from '../../operations/risks/find-risks.ts'
import { findDoubtfulManagers } from '../../operations/risks/planned-risks.ts'
import { isRisk, type Risk } from '../../operations/risks/risk.ts'
import type { RiskKind } from '../../operations/risks/risk-kinds.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import type { CommandRun } from './command-trial.ts'
import type { Write } from './writes.ts'

/**
 * The warnings that a confirmation has for the changed nodes, and that the copy does not show, by node ID. A risk of
 * several drains stands at the first node that it names.
 */
export function findNodeProblems(
  writes: readonly Write[],
  { copy }: CommandRun,
  plan: Plan,
  cluster: Cluster,
): ReadonlyMap<string, readonly PlannedProblem[]> {
  const ids = new Set(writes.flatMap(({ kind, refusal, id }) => (kind === 'node' && refusal === null ? id : [])))
  const { active = [], drain = [] } = Object.groupBy(
    cluster.nodes.filter(({ node }) => ids.has(node.id)),
    ({ node }) => copy.swarm.nodes[node.id]?.spec.availability ?? 'removed',
  )
  const drained = drain.filter(({ node }) => node.availability !== 'drain')
  const ofDrains =
    drained.length === 0
      ? []
      : [...drained.flatMap(explainLock), ...explainDrains(drained, cluster), ...findDoubtfulManagers(plan, cluster)]
  const byOwner = Map.groupBy(
    ofDrains.filter(isRisk).filter(risk => risk.weight !== 'info' && outlastsPlan(risk, plan) && !isInAdvice(risk)),
    ({ subjects }) => drained.find(({ node }) => subjects.some(({ id }) => id === node.id)) ?? drained[0],
  )
  return new Map([
    ...drained.map(entry => [entry.node.id, byOwner.get(entry)?.map(toProblem) ?? []] as const),
    ...active.map(entry => [entry.node.id, explainOverbooking(entry, cluster).map(toProblem)] as const),
  ])
}

/** The advice of a plan names the global services that no other node can run. */
const isInAdvice = ({ kind, cause }: Risk): boolean => kind === 'stays-down' && cause !== undefined

/** Never an error, because only the effects on the copy decide the exit code. */
const toProblem = ({ kind, text, fullText = text }: Risk): PlannedProblem => ({
  severity: 'warning',
  kind: QUORUM_RISKS.includes(kind) ? 'quorum' : kind === 'slow-stop' ? 'data' : 'downtime',
  text: fullText,
  risk: { kind },
})

const QUORUM_RISKS: readonly RiskKind[] = ['quorum-if-off', 'missing-vote', 'old-entry', 'node-down']
