import type { ReactNode } from 'react'
import { formatCheckScope, type NetworkReport, type PairRow } from '../../../swarm/network/network-report.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { layOutPairs, SHORTEST_NAME_COLUMN } from '../../components/pair-picture.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow } from '../../components/table/list.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import { addMargins, span, textOfRow } from '../../components/text/row.ts'
import { dropDomain } from '../../components/text/short-names.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { findPanelNamed, MIN_ROWS_FOR_TWO, placeAlone, shareFairly } from '../panels/layout.ts'
import type { Band, PanelDefinition, PaneProps, ScreenDefinition } from '../panels/panel.ts'
import { useList } from '../panels/use-list.ts'
import { CHECK_RESULTS, reportOfCheck } from './check-results.ts'

const PAIRS: PanelDefinition<PairRow, 'network-pairs'> = {
  name: 'network-pairs',
  title: 'Nodes',
  longTitle: ({ swarm: { networkCheck: check } }) => check?.scope.network ?? 'Overlay networks',
  rows: ({ swarm: { networkCheck: check } }) => (check === null ? NO_ROWS : reportOfCheck(check).rows),
  idOf: ({ node }) => node.id,
  fieldsOf: ({ node }) => ({ name: node.name }),
  opens: ({ node }) => screenOf({ kind: 'node', id: node.id }),
  inspects: ({ node }) => ({ kind: 'node', id: node.id }),
  empty: 'No nodes',
  Component: Pairs,
}

const NO_ROWS: readonly PairRow[] = []
const PANELS = [PAIRS, CHECK_RESULTS] as const

export const NETWORK_CHECK_SCREEN = {
  name: 'check-network',
  panels: PANELS,
  firstFocus: CHECK_RESULTS.name,
  // For the probes of earlier checks.
  needs: () => [{ kind: 'networks' }],
  layout: (state, body) => ({ top: 0, bands: layoutCheck(state, body) }),
} as const satisfies ScreenDefinition

/** The picture, and below it the results. If both do not fit, the panel with the focus gets more rows. */
function layoutCheck(state: State, { width, height }: Area): readonly Band[] {
  const { focus } = currentView(state)
  if (height < MIN_ROWS_FOR_TWO)
    return [[{ panel: findPanelNamed(focus, PANELS) ?? PAIRS, area: { width, height }, tabs: PANELS }]]
  const resultRows = focus === PAIRS.name ? MIN_RESULT_ROWS : CHECK_RESULTS.rows(state).length
  const [upper = 0] = shareFairly(
    [PAIRS.rows(state).length + 1 + BORDER_ROWS, Math.max(MIN_RESULT_ROWS, resultRows) + BORDER_ROWS],
    height,
  )
  return [[placeAlone(PAIRS, { width, height: upper })], [placeAlone(CHECK_RESULTS, { width, height: height - upper })]]
}

const MIN_RESULT_ROWS = 3

function Pairs(pane: PaneProps): ReactNode {
  const { networkCheck } = useDashboardState().swarm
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
      note={formatCheckScope(report.scope)}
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
