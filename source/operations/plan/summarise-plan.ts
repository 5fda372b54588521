import { formatRoughDuration } from '../../basics/durations.ts'
import { formatList } from '../../basics/name-lists.ts'
import { capitaliseFirstLetter } from '../../basics/text.ts'
import { type Consequence, danger, info } from '../consequences/consequence.ts'
import { mergeByText } from '../questions/summary.ts'
import { formatTaskCount, listServiceRisks } from './explain-planned-services.ts'
import type { Plan, PlannedMove, PlannedShortage } from './plan.ts'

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

/**
 * The risks for services, as three topics: services that stay down, one line for all that are down for a while, and the
 * others.
 */
export function summarisePlannedRisks(plan: Plan): readonly (readonly Consequence[])[] {
  const outages = plan.shortages.filter(isOutage)
  const risks = listServiceRisks({ ...plan, shortages: plan.shortages.filter(shortage => !isOutage(shortage)) })
  const lost = new Set(
    plan.shortages.flatMap(({ service, isPermanent, leastRunningAfter }) =>
      isPermanent && leastRunningAfter === 0 ? [service] : [],
    ),
  )
  return [
    mergeByText(risks.filter(({ name }) => lost.has(name))),
    outages.length === 0 ? [] : [explainOutages(outages)],
    mergeByText(risks.filter(({ name }) => !lost.has(name))),
  ]
}

const isOutage = ({ isPermanent, lowestRunning, desired }: PlannedShortage): boolean =>
  !isPermanent && lowestRunning === 0 && desired > 0

function explainOutages(outages: readonly PlannedShortage[]): Consequence {
  const longest = formatRoughDuration(Math.max(...outages.map(({ durationMs }) => durationMs)))
  const names = formatList(outages.map(({ service }) => service))
  return danger(outages.length === 1 ? `${names} is down for ${longest}` : `Down for up to ${longest}: ${names}`)
}
