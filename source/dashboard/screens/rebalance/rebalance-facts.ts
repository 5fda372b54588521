import { memoizePair } from '../../../basics/memoize.ts'
import { explainForceUpdate } from '../../../operations/force-update.ts'
import { formatDockerCommand } from '../../../operations/operation.ts'
import { explainRebalanceRow } from '../../../operations/rebalance/explain-rebalance.ts'
import {
  listNodeTaskCounts,
  type NodeTaskCount,
  type RebalanceRow,
} from '../../../operations/rebalance/plan-rebalance.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { bar, commandLine, type Fact, fact, factList, heading, type PieceWeight, piece } from '../fact.ts'
import { factsPanel } from '../facts-panel.ts'
import type { PanelDefinition } from '../panel.ts'
import { findSelectedId, findSelectedRow } from '../rows.ts'
import { REBALANCE } from './rebalance.ts'

/** The selected service: why it is chosen or not, where its tasks go, and what an update of it does. */
export const PLACEMENT: PanelDefinition<Fact, 'rebalance-facts'> = factsPanel({
  name: 'rebalance-facts',
  title: 'Placement',
  hasNodeNames: true,
  facts: rebalanceFacts,
  inspects: (_, state) => {
    const id = findSelectedId(state, REBALANCE)
    return id === null ? null : { kind: 'service', id }
  },
  empty: 'No services',
})

function rebalanceFacts(state: State): readonly Fact[] {
  const row = findSelectedRow(state, REBALANCE)
  return row === null || state.swarm.reading === null ? NO_FACTS : factsOf(state.swarm.reading.cluster, row)
}

const NO_FACTS: readonly Fact[] = []

const factsOf = memoizePair((cluster: Cluster, row: RebalanceRow): readonly Fact[] => {
  const { service } = row.entry
  const taskCounts = listNodeTaskCounts(row)
  const maxTasks = Math.max(1, ...taskCounts.flatMap(({ now, after }) => [now, after]))
  return [
    heading(service.name),
    fact(row.isChosen ? 'chosen' : 'not chosen', piece(explainRebalanceRow(row))),
    ...taskCounts.map(taskCount => taskCountFact(taskCount, maxTasks)),
    ...(row.eligibility.kind === 'never' ? [] : updateFacts(row, cluster)),
  ]
})

function taskCountFact({ node, now, after }: NodeTaskCount, maxTasks: number): Fact {
  return {
    id: `node ${node.node.id}`,
    label: node.name,
    pieces: [
      bar(after / maxTasks),
      piece(now === after ? String(now) : `${now} → ${after}`, now === after ? 'plain' : 'strong'),
    ],
    opens: screenOf({ kind: 'node', id: node.node.id }),
  }
}

function updateFacts({ entry }: RebalanceRow, cluster: Cluster): readonly Fact[] {
  const { id, name } = entry.service
  const command = formatDockerCommand({ kind: 'force-update', serviceId: id, name }, cluster)
  return [
    ...factList(
      'update',
      explainForceUpdate(entry, cluster).map(({ weight, text }) => ({
        name: text,
        pieces: [piece(text, WEIGHTS[weight])],
      })),
    ),
    { id: 'command', label: 'command', ...commandLine('', command) },
  ]
}

const WEIGHTS = { info: 'plain', warning: 'warning', danger: 'danger' } as const satisfies Record<string, PieceWeight>
