import type { ReactNode } from 'react'
import { sum } from '../../../basics/amounts.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import type { Area } from '../../components/area.ts'
import { useDashboardState, useWidth } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { Panel, useFooter } from '../../components/panel.tsx'
import { MAX_READ_NODES } from '../../state/node-requests.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { placeAlone, shareFairly } from '../panels/layout.ts'
import type { PanelDefinition, ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { findSelectedId, findSelectedRow, listRows } from '../panels/rows.ts'
import { explainMissingUsage, isSortedByUsage, listAllNodes } from '../usage/usage-table.ts'
import { GraphList, measureGraphList, type TrendPanel } from './graph-list.tsx'
import { NODE_TRENDS } from './node-trends.ts'
import type { TrendList, TrendRow } from './series.ts'
import { SERVICE_TRENDS } from './service-trends.ts'
import { SWARM_TRENDS } from './swarm-trends.ts'
import { LargeCharts } from './trend-chart.tsx'

const NODE_PANEL = createPanel('trends', NODE_TRENDS)
const SERVICE_PANEL = createPanel('service-trends', SERVICE_TRENDS)
const SWARM_PANEL = createPanel('task-trends', SWARM_TRENDS)
const PANELS = [NODE_PANEL, SERVICE_PANEL, SWARM_PANEL] as const

/** Small graphs of nodes, services and the whole swarm, below large charts of the selected one. */
export const TRENDS_SCREEN = {
  name: 'trends',
  command: { aliases: ['trend', 'charts'], argument: null, description: 'trends' },
  panels: PANELS,
  firstSorts: { 'service-trends': { column: 'cpu', isDescending: true } },
  layout: layoutTrends,
  hasCharts: () => true,
  Summary: SelectedTrend,
} as const satisfies ScreenDefinition

function createPanel<Name extends string>(name: Name, list: TrendList): TrendList & PanelDefinition<TrendRow, Name> {
  const panel: TrendList & PanelDefinition<TrendRow, Name> = {
    ...list,
    name,
    idOf: ({ id }) => id,
    fieldsOf: row => ({ name: row.name }),
    // Also for the swarm's list, because the hidden ones would get gaps.
    nodeNeeds: ({ state }) => ({ usage: listNodesToMeasure(state) }),
    Component: pane => <GraphList panel={panel} peers={PANELS} pane={pane} />,
  }
  return panel
}

/** The lists take turns in a low terminal. The large charts get the rows that the lists do not need. */
function layoutTrends(state: State, { width, height }: Area): ScreenLayout {
  const hasTabs = height < MIN_ROWS_FOR_ALL
  const room = height - Math.max(Math.min(USUAL_CHART_HEIGHT, Math.ceil(height / 2)), Math.floor(height * CHART_SHARE))
  const wishes = PANELS.map(panel => measureGraphList(state, panel, width))
  if (hasTabs) {
    const area = { width, height: Math.min(room, Math.max(...wishes)) }
    return { top: height - area.height, bands: [[{ panel: findFocused(state), area, tabs: PANELS }]] }
  }
  // A few nodes are all visible, however many services there are.
  const [nodes = 0, ...others] = wishes
  const heights = nodes <= room / 2 ? [nodes, ...shareFairly(others, room - nodes)] : shareFairly(wishes, room)
  return {
    top: height - sum(heights),
    bands: PANELS.map((panel, index) => [placeAlone(panel, { width, height: heights[index] ?? 0 })]),
  }
}

const MIN_ROWS_FOR_ALL = 30
const USUAL_CHART_HEIGHT = 11
const CHART_SHARE = 0.33

const findFocused = (state: State): TrendPanel =>
  PANELS.find(({ name }) => name === currentView(state).focus) ?? NODE_PANEL

/** Without a selected node or service, the tasks are large. Advice takes its rows from the charts, so the lists stay. */
function SelectedTrend({ height }: { readonly height: number }): ReactNode {
  const state = useDashboardState()
  const width = useWidth()
  const list = findSelectedRow(state, findFocused(state)) === null ? SWARM_PANEL : findFocused(state)
  const [row, range] = [findSelectedRow(state, list), list.findRange(state)]
  const advice = findFocused(state) === SWARM_PANEL ? [] : explainMissingUsage(state, row?.id ?? '')
  const footer = useFooter(advice, Math.min(MAX_ADVICE_ROWS, Math.max(1, height - LOWEST_CHART_HEIGHT)))
  if (row !== null && range !== null) return <LargeCharts {...{ list, row, range, footer, width, height }} />
  return (
    <Panel {...{ width, height, footer }} title={row?.name ?? 'Trends'}>
      {row !== null && (
        <Line look={QUIET}>{list === SWARM_PANEL ? 'No numbers yet' : 'Measuring used CPU and memory…'}</Line>
      )}
    </Panel>
  )
}

const MAX_ADVICE_ROWS = 4
const LOWEST_CHART_HEIGHT = 7

/**
 * The most important first, because only some nodes of a large swarm are read: those around the selection, then those
 * that have a graph. An order by use keeps its nodes, because each measurement would bring others into view.
 */
function listNodesToMeasure(state: State): readonly string[] {
  const up = new Set(listAllNodes(state))
  if (up.size <= MAX_READ_NODES) return [...up]
  const ids = listRows(state, NODE_PANEL).map(({ id }) => id)
  const selected = Math.max(0, ids.indexOf(findSelectedId(state, NODE_PANEL) ?? ''))
  const reach = MAX_READ_NODES / 2 - 1
  const near = ids.slice(Math.max(0, selected - reach), selected + reach + 1)
  const kept = state.swarm.nodeRequests.needs.usage
  return [...new Set([...(isSortedByUsage(state, NODE_PANEL) ? [] : near), ...kept, ...up])].filter(id => up.has(id))
}
