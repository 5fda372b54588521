import { formatNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import { type Consequence, info } from '../consequences/consequence.ts'
import type { Operation } from '../operation.ts'
import { warning } from '../risks/risk.ts'
import type { Sequence } from '../sequence.ts'
import type { Rebalance, RebalanceRow } from './suggest-rebalance.ts'

/** Force updates the chosen services one after another. `null` if none is chosen. */
export function createRebalanceSequence(rebalance: Rebalance): Sequence | null {
  const operations = findChosenServices(rebalance).map(
    ({ id, name }): Operation => ({ kind: 'force-update', serviceId: id, name }),
  )
  const [first, ...others] = operations
  if (first === undefined) return null
  const title = { action: 'rebalance', names: operations.map(({ name }) => name), isUndo: false } as const
  return { kind: 'sequence', title, operations: [first, ...others], undo: [] }
}

/** `Force update api (10 tasks): w1 has 6 tasks, w3 has 0`. Contains names from the cluster: untrusted. */
export function formatRebalance(rebalance: Rebalance): string {
  const { rows, nodes, restartCount } = rebalance
  const chosen = findChosenServices(rebalance)
  if (chosen.length > 0) {
    return `Force update ${formatNames(chosen.map(({ name }) => name))} (${formatCount(restartCount, 'task')}): ${formatLoad(nodes)}`
  }
  const hasChoice = rows.some(row => row.suggestedFor !== null || isLeftToChance(row))
  if (hasChoice) return `Nothing chosen: ${formatLoad(nodes)}`
  return `${isEven(nodes) ? 'Already balanced' : 'No service to rebalance now'}: ${formatLoad(nodes)}`
}

/** Names the uneven services that are not chosen because their update may not help; `''` if there are none. Untrusted. */
export function formatDoubtfulServices({ rows }: Rebalance): string {
  const names = rows.flatMap(row => (isLeftToChance(row) && !row.isChosen ? row.entry.service.name : []))
  return names.length === 0 ? '' : `Unbalanced, but a force update may not help: ${formatNames(names)}`
}

/** An uneven service is not suggested if its start-first update spreads it better only by chance. */
function isLeftToChance({ eligibility, suggestedFor, isUneven, hasPrediction, entry }: RebalanceRow): boolean {
  const isStartFirst = entry.service.settings.updateConfig.order === 'start-first'
  return isStartFirst && eligibility.kind === 'open' && suggestedFor === null && isUneven && hasPrediction
}

const findChosenServices = ({ rows }: Rebalance) =>
  rows.filter(({ isChosen }) => isChosen).map(({ entry }) => entry.service)

const isEven = (nodes: Rebalance['nodes']): boolean => new Set(nodes.map(({ now }) => now)).size === 1

function formatLoad(nodes: Rebalance['nodes']): string {
  const byTasks = nodes.toSorted((one, other) => other.now - one.now)
  const [most, least] = [byTasks[0], byTasks.at(-1)]
  if (most === undefined || least === undefined) return 'no node takes tasks'
  if (most.now === least.now) return `${formatCount(most.now, 'task')} on each node`
  return `${most.node.name} has ${formatCount(most.now, 'task')}, ${least.node.name} has ${least.now}`
}

/** Explains the rebalance as a whole, without the consequences of each single force update. */
export function explainRebalance({ rows, nodes, restartCount }: Rebalance): readonly Consequence[] {
  const doubtful = rows.filter(({ isChosen, suggestedFor }) => isChosen && suggestedFor === null)
  const changed = nodes.filter(({ now, after }) => now !== after)
  const counts = changed.map(({ node, now, after }) => `${node.name} ${now} → ${after}`)
  return [
    ...doubtful.map(row => warning('needless', row.entry, `${row.entry.service.name}: ${formatDoubt(row)}`)),
    info(`Replaces ${formatCount(restartCount, 'task')}: a force update replaces every task of a service`),
    ...(counts.length === 0 ? [] : [info(max => `Tasks per node, probably: ${formatNames(counts, max)}`)]),
  ]
}

const formatDoubt = (row: RebalanceRow): string =>
  row.eligibility.kind === 'open' ? `${explainRebalanceRow(row)}; chosen anyway` : explainRebalanceRow(row)

/** Says in a few words why a service is suggested or not. Contains names from the cluster: untrusted. */
export function explainRebalanceRow(row: RebalanceRow): string {
  const { eligibility, suggestedFor, isUneven, hasPrediction } = row
  if (eligibility.kind !== 'open') return eligibility.reason
  if (suggestedFor === 'service') return 'spread unevenly'
  if (suggestedFor === 'nodes') return 'fills an emptier node'
  if (!isUneven) return 'spread evenly'
  if (!hasPrediction) return 'no room for new tasks next to the old ones'
  return isLeftToChance(row)
    ? 'start-first: may not help, since old tasks still count'
    : 'a force update would not spread it better'
}
