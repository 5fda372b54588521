import { formatNames, formatRepeatedNames, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import { capitaliseFirstLetter, formatCount } from '../../basics/text.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { type Consequence, info } from '../consequences/consequence.ts'
import type { Operation } from '../operation.ts'
import { formatTaskCount } from './explain-planned-services.ts'
import type { Plan, PlannedMove } from './plan.ts'

/** The tasks that a plan changes. A change of nodes names their services, because its title does not. */
export function summarisePlannedMoves({ moves, operations }: Plan, cluster: Cluster): readonly Consequence[] {
  const isOnNode = (operation: Operation): boolean => 'nodeId' in operation
  const replaces = operations.every(isOnNode) ? 'moves' : 'replaces'
  const verbs = { moves: replaces, starts: 'starts', ends: 'stops', lost: 'stops' }
  const isDrain = operations.some(({ kind }) => kind === 'drain')
  const isUsual = ({ change, serviceId }: PlannedMove): boolean =>
    isDrain && change === 'ends' && cluster.serviceById.get(serviceId)?.service.mode.kind === 'global'
  const { usual, others = [] } = Object.groupBy(moves, move => (isUsual(move) ? 'usual' : 'others'))
  const phrases = [...Map.groupBy(others, ({ change }) => verbs[change])]
    .toSorted(([one], [other]) => one.localeCompare(other, 'en'))
    .map(([verb, alike]): Phrase => ({ text: `${verb} ${countTasks(alike)}`, moves: alike }))
  const globals = usual === undefined ? [] : [info(`Stops ${formatCount(usual.length, 'global task')}, as usual`)]
  if (operations.some(isOnNode)) return [...phrases.map(nameServices), ...globals]
  return phrases.length === 0 ? [] : [info(capitaliseFirstLetter(phrases.map(({ text }) => text).join(', ')))]
}

type Phrase = { readonly text: string; readonly moves: readonly PlannedMove[] }

/** `Moves 3 tasks: api, web (2)`. The services get no numbers if one of these is uncertain. */
function nameServices({ text, moves }: Phrase): Consequence {
  const names = moves.map(({ service }) => service)
  const listServices = moves.some(({ count }) => count !== null) ? formatNames : formatRepeatedNames
  const format = (max: number): string =>
    capitaliseFirstLetter(max === 0 ? text : `${text}: ${listServices(names, max)}`)
  return { ...info(format), textsByNameCount: Array.from({ length: MAX_SHOWN_NAMES + 1 }, (_, max) => format(max)) }
}

/** An uncertain count holds for all moves of a service that have the same change and failure. */
function countTasks(moves: readonly PlannedMove[]): string {
  const groups = [...Map.groupBy(moves, ({ serviceId, change, fails }) => `${serviceId} ${change} ${fails}`).values()]
  const sum = (end: 'least' | 'most') =>
    groups.reduce((all, group) => all + (group[0]?.count?.[end] ?? group.length), 0)
  return formatTaskCount(sum('least'), sum('most'))
}
