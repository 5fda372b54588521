import { capitaliseFirstLetter } from '../../basics/text.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { type Consequence, compareBySeverity, guess } from '../consequences/consequence.ts'
import { explainChange } from '../consequences/explain-change.ts'
import { definitionOf, listDockerCommands, type Operation } from '../operation.ts'
import { findRisks } from '../risks/find-risks.ts'
import { isRisk } from '../risks/risk.ts'
import { countWorstRisks } from '../risks/summarise-risks.ts'
import { formatSequence, type Sequence } from '../sequence.ts'
import { decideConfirmation } from './confirmation.ts'
import { offerDelay } from './offer-delay.ts'
import type { Question } from './question.ts'

/** Creates the question before an operation or a sequence. `givenConsequences`: those that the reading does not show. */
export function createQuestion(
  action: Operation | Sequence,
  cluster: Cluster,
  givenConsequences: readonly Consequence[] = [],
): Question {
  const operations = action.kind === 'sequence' ? action.operations : [action]
  // An undo returns to versions that have run before.
  const isUndo = action.kind === 'sequence' && action.title.isUndo
  const { risks: delayRisks, ...switches } = offerDelay(isUndo ? [] : operations, cluster)
  const extraConsequences = [...givenConsequences, ...delayRisks]
  const risks = [...findRisks([action], cluster), ...extraConsequences.filter(isRisk)]
  const consequences = [...countWorstRisks(risks).map(guess), ...extraConsequences, ...explainChange(action, cluster)]
  return {
    action,
    title:
      action.kind === 'sequence'
        ? `${capitaliseFirstLetter(formatSequence(action.title))}?`
        : definitionOf(action).title(action),
    risks,
    consequences: consequences.toSorted(compareBySeverity),
    extraConsequences,
    commands: operations.flatMap(operation => listDockerCommands(operation, cluster)),
    confirmation: decideConfirmation(operations, risks, cluster),
    ...switches,
  }
}

/** The parts of a question that has no plan, and no other risks than those among its consequences. */
export const listConsequences = (consequences: readonly Consequence[]): Pick<Question, 'risks' | 'consequences'> => ({
  risks: consequences.filter(isRisk),
  consequences: consequences.toSorted(compareBySeverity),
})
