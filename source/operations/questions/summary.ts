import { type Consequence, isNote } from '../consequences/consequence.ts'
import { formatOperationKind } from '../operation.ts'
import { summariseRisks } from '../risks/summarise-risks.ts'
import type { Question, QuestionSummary, RequestedAction } from './question.ts'

/** The short form of a question. Without a plan, it is taken from the consequences. */
export const summariseQuestion = ({ summary, consequences, risks }: Question): QuestionSummary =>
  summary ?? { effects: findEffects(consequences), risks: summariseRisks(risks) }

/** Replaces the texts of the consequences for which `reword` has another one, also in the short form. */
export function rewordQuestion(question: Question, reword: (consequence: Consequence) => string | undefined): Question {
  const change = (consequence: Consequence): Consequence => {
    const text = reword(consequence)
    return text === undefined ? consequence : { ...consequence, text, fullText: text }
  }
  const { effects, risks } = summariseQuestion(question)
  const summary = { effects: effects.map(change), risks: risks.map(change) }
  return { ...question, consequences: question.consequences.map(change), summary }
}

/** The consequences that are marked as the effect, or else the first harmless one. */
export function findEffects(consequences: readonly Consequence[]): readonly Consequence[] {
  const marked = consequences.filter(({ isEffect }) => isEffect)
  return marked.length > 0
    ? marked
    : consequences
        .filter(one => one.weight === 'info' && !isNote(one) && !one.isDetailLine && !one.isSummaryLine)
        .slice(0, 1)
}

/** The word for the answer yes: `drain`, `roll back`, `kill`. */
export function formatVerb(action: RequestedAction): string {
  if ('action' in action) return action.action
  if (action.kind === 'new-cluster') return 'force new cluster'
  if (action.kind !== 'sequence') return formatOperationKind(action.kind)
  const { title, operations } = action
  if (title.action === 'drain-gracefully') return 'drain'
  if (title.action === 'rotate-secret' || title.action === 'rotate-config') return title.isUndo ? 'undo' : 'rotate'
  return title.action === 'rebalance' ? title.action : formatOperationKind(operations[0].kind)
}
