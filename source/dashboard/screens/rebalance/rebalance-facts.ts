import { memoizePair } from '../../../basics/memoize.ts'
import { explainForceUpdate } from '../../../operations/force-update.ts'
import { formatDockerCommand } from '../../../operations/operation.ts'
import { explainRebalanceRow } from '../../../operations/rebalance/explain-rebalance.ts'
import {
  listNodeTaskCounts,
  type NodeTaskCount,
  type RebalanceRow,
} from '../../../operations/rebalance/suggest-rebalance.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { span } from '../../../text/row.ts'
import { GOOD, PLAIN, STRONG } from '../../../text/theme/theme.ts'
import { commandLine, type Fact, fact, factList, heading, meter } from '../../components/facts/fact.ts'
import { drawRiskRow } from '../../components/level.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { factsPanel } from '../panels/facts-panel.tsx'
import type { PanelDefinition } from '../panels/panel.ts'
import { findSelectedId, findSelectedRow } from '../panels/rows.ts'
import { REBALANCE } from './rebalance.tsx'

/** The selected service: why it is chosen or not, where its tasks go, and what an update of it does. */
export const PLACEMENT_FACTS: PanelDefinition<Fact, 'rebalance-facts'> = factsPanel({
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
    fact(row.isChosen ? 'chosen' : 'not chosen', span(explainRebalanceRow(row))),
    ...taskCounts.map(taskCount => taskCountFact(taskCount, maxTasks)),
    ...(row.eligibility.kind === 'never' ? [] : updateFacts(row, cluster)),
  ]
})

function taskCountFact({ node, now, after }: NodeTaskCount, maxTasks: number): Fact {
  return {
    id: `node ${node.node.id}`,
    label: node.name,
    parts: [
      meter(after / maxTasks, GOOD),
      span(now === after ? String(now) : `${now} → ${after}`, now === after ? PLAIN : STRONG),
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
      explainForceUpdate(entry, cluster).map(line => ({
        name: line.text,
        parts: line.weight === 'info' ? [span(line.text)] : drawRiskRow(line),
      })),
    ),
    { id: 'command', label: 'command', ...commandLine('', command) },
  ]
}
