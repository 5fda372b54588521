import type { ReactNode } from 'react'
import { formatCheckScope, type NetworkReport, type PairRow } from '../../../swarm/network/network-report.ts'
import { layOutPairs, SHORTEST_NAME_COLUMN } from '../../../text/pair-picture.ts'
import { addMargins, span, textOfRow } from '../../../text/row.ts'
import { dropDomain } from '../../../text/short-names.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow } from '../../components/table/list.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import { screenOf } from '../../state/screen.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { measureList } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'
import { findShownCheck, reportOfCheck } from './check-results.ts'

/** Each node against the others. */
export const PAIRS: PanelDefinition<PairRow, 'network-pairs'> = {
  name: 'network-pairs',
  title: 'Network',
  rows: state => {
    const check = findShownCheck(state)
    return check === null ? NO_ROWS : reportOfCheck(check).rows
  },
  measure: ({ state }) => measureList(state, PAIRS) + 1,
  idOf: ({ node }) => node.id,
  fieldsOf: ({ node }) => ({ name: node.name }),
  opens: ({ node }) => screenOf({ kind: 'node', id: node.id }),
  inspects: ({ node }) => ({ kind: 'node', id: node.id }),
  empty: 'No nodes',
  Component: Pairs,
}

const NO_ROWS: readonly PairRow[] = []

function Pairs(pane: PaneProps): ReactNode {
  const networkCheck = findShownCheck(useDashboardState())
  return networkCheck === null ? <Panel {...pane} /> : <Picture pane={pane} report={reportOfCheck(networkCheck)} />
}

function Picture({ pane, report }: { readonly pane: PaneProps; readonly report: NetworkReport }): ReactNode {
  const { glyphs, measure, shorten, fit, domain } = useTypesetter()
  const firstSuspect = report.rows.find(({ isSuspect }) => isSuspect)
  const list = useList(PAIRS, pane, { above: 1, ...(!pane.isFocused && { selectedId: firstSuspect?.node.id ?? null }) })
  const { fixedWidth, drawHeading, drawRow, legend } = layOutPairs(report, glyphs, listWidth(pane))
  const names = report.rows.map(({ node }) => node.name)
  const longest = Math.max(...names.map(name => measure(dropDomain(name, domain))))
  const nameWidth = Math.max(SHORTEST_NAME_COLUMN, Math.min(longest, listWidth(pane) - fixedWidth))
  const shortName = shorten(names, nameWidth)
  return (
    <Panel
      {...pane}
      note={[report.scope.network, formatCheckScope(report.scope)].filter(Boolean).join(', ')}
      position={list.position}
      caption={legend.length === 0 ? [] : addMargins(legend)}
    >
      <ListRow>{drawHeading(nameWidth)}</ListRow>
      <List {...list} selectedId={pane.isFocused ? list.selectedId : null}>
        {row => <ListRow>{drawRow(row, textOfRow(fit([span(shortName(row.node.name))], nameWidth)))}</ListRow>}
      </List>
    </Panel>
  )
}
