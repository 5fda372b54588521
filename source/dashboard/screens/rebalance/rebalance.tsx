import type { ReactNode } from 'react'
import { memoizeLast } from '../../../basics/memoize.ts'
import {
  explainRebalanceRow,
  formatDoubtfulServices,
  formatRebalance,
} from '../../../operations/rebalance/explain-rebalance.ts'
import {
  listNodeTaskCounts,
  type Rebalance,
  type RebalanceRow,
  suggestRebalance,
  UNCHANGED_SUGGESTIONS,
} from '../../../operations/rebalance/suggest-rebalance.ts'
import { span } from '../../../text/row.ts'
import { GOOD, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { ListRow } from '../../components/table/list.tsx'
import { Table } from '../../components/table/table.tsx'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { nameColumn } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { measureList } from '../panels/rows.ts'
import { useTable } from '../panels/use-list.ts'

/** The services that a rebalance updates, in this order, then those that can be chosen, then all others. */
export const REBALANCE: PanelDefinition<RebalanceRow, 'rebalance'> = {
  name: 'rebalance',
  title: 'Rebalance',
  isCounted: true,
  hasFixedColumns: true,
  keys: ['rebalance'],
  rows: state => findRebalance(state)?.rows ?? NONE,
  idOf: ({ entry }) => entry.service.id,
  fieldsOf: row => ({
    name: row.entry.service.name,
    service: row.entry.service.name,
    state: explainRebalanceRow(row),
    node: row.nodes.map(({ name }) => name).join(' '),
  }),
  columns: [
    nameColumn('service', 12, ({ entry }) => entry.service.name),
    {
      name: 'apart',
      title: 'IMBALANCE',
      rank: 2,
      isRight: true,
      sortBy: ({ difference }) => difference.now,
      cell: ({ difference, isUneven }) =>
        span(formatChange(difference.now, difference.after), isUneven ? WARNING : PLAIN),
    },
    {
      name: 'restarts',
      title: 'REPLACES',
      rank: 3,
      isRight: true,
      sortBy: ({ restartCount }) => restartCount,
      cell: ({ restartCount, isChosen }) =>
        span(isChosen ? String(restartCount) : `(${restartCount})`, isChosen ? PLAIN : QUIET),
    },
    {
      name: 'nodes',
      title: 'TASKS ON NODES',
      rank: 4,
      minWidth: 22,
      hasNodeNames: true,
      separator: ', ',
      sortBy: ({ nodes }) => nodes.length,
      cell: row => span(formatNodes(row)),
    },
    {
      name: 'why',
      title: 'WHY',
      rank: 1,
      minWidth: 20,
      sortBy: row => explainRebalanceRow(row),
      cell: row => span(explainRebalanceRow(row), QUIET),
    },
  ],
  inspects: ({ entry }) => ({ kind: 'service', id: entry.service.id }),
  measure: ({ state }) => measureList(state, REBALANCE) + summariseRebalance(state).length,
  empty: 'No services',
  Component: RebalancePanel,
}

const NONE: readonly RebalanceRow[] = []

/** The rebalance with the user's choices on this screen. `null` before the first reading. */
export function findRebalance(state: State): Rebalance | null {
  const cluster = state.swarm.reading?.cluster
  return cluster === undefined
    ? null
    : suggestCached(cluster, currentView(state).rebalanceChoice ?? UNCHANGED_SUGGESTIONS)
}

const suggestCached = memoizeLast(suggestRebalance)

/** The lines above the table. */
export function summariseRebalance(state: State): readonly string[] {
  const rebalance = findRebalance(state)
  return rebalance === null ? [] : [formatRebalance(rebalance), formatDoubtfulServices(rebalance)].filter(Boolean)
}

/** The marks show the chosen services. */
function RebalancePanel(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const summary = summariseRebalance(state)
  const table = useTable(REBALANCE, pane, { above: summary.length })
  const chosen = findRebalance(state)?.rows.filter(({ isChosen }) => isChosen) ?? []
  const look = chosen.length === 0 && summary.length === 1 ? GOOD : PLAIN
  return (
    <Panel {...pane} position={table.position}>
      {summary.map(text => (
        <ListRow key={text}>{[span(text, look)]}</ListRow>
      ))}
      <Table {...table} marks={chosen.map(table.idOf)} />
    </Panel>
  )
}

/** Nodes that gain tasks come first. Of many nodes, only those that change are listed. */
function formatNodes(row: RebalanceRow): string {
  const nodes = listNodeTaskCounts(row)
  const listed = nodes.length > MAX_NODES ? nodes.filter(({ now, after }) => now !== after) : nodes
  const byGain = listed.toSorted((one, other) => other.after - other.now - one.after + one.now)
  const shown = byGain.slice(0, MAX_NODES).map(({ node, now, after }) => `${node.name} ${formatChange(now, after)}`)
  const more = nodes.length - shown.length
  return shown.length === 0 && more > 0
    ? `${more} nodes`
    : `${shown.join(', ')}${more === 0 ? '' : `, and ${more} more`}`
}

const MAX_NODES = 8

const formatChange = (now: number, after: number): string => (now === after ? String(now) : `${now}→${after}`)
