import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { type Consequence, compareBySeverity } from '../consequences/consequence.ts'
import { type Change, explainChange } from '../consequences/explain-change.ts'
import type { Plan } from '../plan/plan.ts'
import { findPlannedRisks } from './planned-risks.ts'
import { isRisk, type Risk } from './risk.ts'

/**
 * Finds the risks of changes, the worst first. Questions, plans of commands, the checks of a maintenance and remedies all
 * take theirs from here. Without a plan, only the last reading is used, which is fast enough for drawing.
 */
export function findRisks(changes: readonly Change[], cluster: Cluster, plan: Plan | null = null): readonly Risk[] {
  const expected = changes.flatMap(change => explainChange(change, cluster).filter(isRisk))
  const risks =
    plan === null
      ? expected
      : [...findPlannedRisks(plan, cluster), ...expected.filter(risk => outlastsPlan(risk, plan))]
  return risks.toSorted(compareBySeverity)
}

/** A plan replaces the guesses, unless it is only an estimate itself. */
export const outlastsPlan = ({ isGuess, needsObjects }: Consequence, plan: Plan): boolean =>
  (isGuess !== true || plan.estimateReason !== null) && (needsObjects !== true || plan.missingObjects.length === 0)
