import { formatList } from '../../basics/name-lists.ts'
import type { Consequence } from '../consequences/consequence.ts'
import { formatOperationKind } from '../operation.ts'
import type { Question, QuestionSummary, RequestedAction } from './question.ts'

/** The short form of a question. Without a plan, it is taken from the consequences. */
export const summariseQuestion = ({ summary, consequences }: Question): QuestionSummary =>
  summary ?? { effects: findEffects(consequences), risks: consequences.filter(isRisk) }

/** The consequences that are marked as the effect, or else the first harmless one. */
export function findEffects(consequences: readonly Consequence[]): readonly Consequence[] {
  const marked = consequences.filter(({ isEffect }) => isEffect)
  return marked.length > 0 ? marked : consequences.filter(one => !isRisk(one) && !one.isRemark).slice(0, 1)
}

export const isRisk = ({ weight }: Consequence): boolean => weight !== 'info'

/** `name`: the node or service that the text is about. */
export type NamedConsequence = Consequence & { readonly name: string }

/** Equal consequences share a line: `api and db: down for 6 s`. */
export function mergeByText(consequences: readonly NamedConsequence[]): readonly Consequence[] {
  const alike = Map.groupBy(consequences, ({ weight, text }) => `${weight} ${text}`)
  return [...alike.values()].flatMap(group =>
    group.slice(0, 1).map(({ weight, text }) => ({
      weight,
      text: `${formatList(group.map(({ name }) => name))}: ${text}`,
    })),
  )
}

/**
 * Orders the risks of several topics: dangers first, and the first of each topic before the second of any. Many
 * services that lose their data then do not push a lost quorum off a short card.
 */
export const rankRisks = (topics: readonly (readonly Consequence[])[]): readonly Consequence[] =>
  (['danger', 'warning'] as const).flatMap(weight =>
    topics
      .flatMap(topic => topic.filter(risk => risk.weight === weight).map((risk, rank) => ({ risk, rank })))
      .toSorted((one, other) => one.rank - other.rank)
      .map(({ risk }) => risk),
  )

/** The word for the answer yes: `drain`, `roll back`, `kill`. */
export function formatVerb(action: RequestedAction): string {
  if ('action' in action) return action.action
  if (action.kind === 'new-cluster') return 'force new cluster'
  if (action.kind !== 'sequence') return formatOperationKind(action.kind)
  const { title, operations } = action
  if (title.action === 'drain-gracefully') return 'drain'
  return title.action === 'rebalance' ? title.action : formatOperationKind(operations[0].kind)
}
