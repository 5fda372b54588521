import type { ReactNode } from 'react'
import { memoizeLast } from '../../../basics/memoize.ts'
import { addMargins, span } from '../../../text/row.ts'
import { borderLook, QUIET } from '../../../text/theme/theme.ts'
import { type Area, BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { Chart } from '../../components/chart/chart.tsx'
import { DOTS_PER_ROW, SHARE } from '../../components/chart/value-axis.ts'
import { WithCharts } from '../../components/chart/with-charts.tsx'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { isStale } from '../../state/last-known.ts'
import { isMeasuring } from '../../state/node-reports.ts'
import type { State } from '../../state/state.ts'
import { type PanelDefinition, type PaneProps, WITHOUT_ROWS } from '../panels/panel.ts'
import { findUsageRange, USED_RESOURCES } from '../trends/measured-usage.ts'
import { createTotalSeries } from '../trends/node-trends.ts'
import { formatSpan, measureExtent, type Series } from '../trends/series.ts'
import { createRunningSeries, SWARM_TRENDS } from '../trends/swarm-trends.ts'
import { fitCharts } from '../trends/trend-chart.tsx'
import type { TimeRange } from '../trends/trend-points.ts'

/** The charts that fit side by side into this area. A value gets one only if it has visibly changed. */
export function listCharts(state: State, { width, height }: Area): readonly PanelDefinition[] {
  if (height < MIN_CHART_HEIGHT || width < MIN_CHART_WIDTH) return []
  return listChangedCharts(state, height).slice(0, Math.floor(width / MIN_CHART_WIDTH))
}

/** A frame asks several times. */
const listChangedCharts = memoizeLast((state: State, height: number) =>
  CHARTS.filter(({ find }) => hasChanged(find(state)?.series, height)),
)

export const isOverviewChart = (panel: PanelDefinition): boolean => CHARTS.some(chart => chart === panel)

export const MIN_CHART_WIDTH = 36
const MIN_CHART_HEIGHT = BORDER_ROWS + 2

/** Any change of a count is worth a chart. A percentage must move by more than its noise, and by at least one dot. */
function hasChanged(series: Series | undefined, height: number): boolean {
  if (series === undefined) return false
  const { base, top } = measureExtent({ ...series.createCurve(MIN_CHART_WIDTH), targets: [] })
  if (series.quantity !== SHARE) return top > base
  const dotSteps = (height - BORDER_ROWS) * DOTS_PER_ROW - 1
  return top - base >= Math.max(NOISE_SHARE, 1 / dotSteps)
}

/** CPU and memory never stand still. Without this margin, a quiet swarm would always show two flat charts. */
const NOISE_SHARE = 0.05

type ShownSeries = { readonly series: Series; readonly range: TimeRange }
type ChartDefinition = PanelDefinition<never> & { readonly find: (state: State) => ShownSeries | null }

const CHARTS: readonly ChartDefinition[] = [
  ...USED_RESOURCES.map(used =>
    defineChart(`${used.name}-chart`, used.title, state => {
      // In the past, the overview shows what was recorded.
      const range = isMeasuring(state) || state.past !== null ? findUsageRange(state) : null
      return range && { range, series: createTotalSeries(state, range, used) }
    }),
  ),
  defineChart('tasks-chart', 'Running tasks', state => {
    const range = SWARM_TRENDS.findRange(state)
    return range && { range, series: createRunningSeries(state.swarm.trends, range) }
  }),
]

function defineChart(name: string, title: string, find: ChartDefinition['find']): ChartDefinition {
  return { name, title, find, ...WITHOUT_ROWS, Component: pane => <ChartPanel pane={pane} find={find} /> }
}

function ChartPanel({ pane, find }: { readonly pane: PaneProps; readonly find: ChartDefinition['find'] }): ReactNode {
  const state = useDashboardState()
  const { glyphs, measure } = useTypesetter()
  const shown = find(state)
  if (shown === null) return null
  const { series, range } = shown
  const { charts, axisWidth } = fitCharts([series], {
    width: pane.width - BORDER_COLUMNS,
    height: pane.height - BORDER_ROWS,
  })
  const detail = span(series.detail ? ` ${series.detail}` : '', QUIET)
  const present = addMargins([span(isStale(state) ? 'was ' : 'now ', QUIET), series.present, detail])
  const border = glyphs.border.bottom.repeat(Math.max(0, pane.width - BORDER_COLUMNS - measure(present)))
  return (
    <Panel
      {...pane}
      title={[...pane.title, span(` ${formatSpan(state, range)}`, QUIET)]}
      caption={[span(border, borderLook(false)), ...present]}
    >
      <WithCharts>
        {charts.map(({ curve, axis }) => (
          <Chart key={series.title} {...{ curve, axis, axisWidth }} shape={series.shape} />
        ))}
      </WithCharts>
    </Panel>
  )
}
