import { capitaliseFirstLetter } from '../../basics/text.ts'
import { type Consequence, info } from '../consequences/consequence.ts'
import { formatTaskCount } from './explain-planned-services.ts'
import type { Plan, PlannedMove } from './plan.ts'

/** `Moves 3 tasks, stops 1 task`: the tasks of all services in one phrase. */
export function summarisePlannedMoves({ moves, operations }: Plan): readonly Consequence[] {
  const replaces = operations.every(operation => 'nodeId' in operation) ? 'moves' : 'replaces'
  const verbs = { moves: replaces, starts: 'starts', ends: 'stops', lost: 'stops' }
  const phrases = [...Map.groupBy(moves, ({ change }) => verbs[change])]
    .toSorted(([one], [other]) => one.localeCompare(other, 'en'))
    .map(([verb, alike]) => `${verb} ${countTasks(alike)}`)
  return phrases.length === 0 ? [] : [info(capitaliseFirstLetter(phrases.join(', ')))]
}

/** An uncertain count holds for all moves of a service that have the same change and failure. */
function countTasks(moves: readonly PlannedMove[]): string {
  const groups = [...Map.groupBy(moves, ({ serviceId, change, fails }) => `${serviceId} ${change} ${fails}`).values()]
  const sum = (end: 'least' | 'most') =>
    groups.reduce((all, group) => all + (group[0]?.count?.[end] ?? group.length), 0)
  return formatTaskCount(sum('least'), sum('most'))
}
