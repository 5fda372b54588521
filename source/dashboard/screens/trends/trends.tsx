import { Box } from 'ink'
import type { ReactNode } from 'react'
import { memo, useMemo } from 'react'
import { formatShortDuration } from '../../../basics/durations.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { WithCharts } from '../../components/chart/with-charts.tsx'
import { Columns } from '../../components/columns.tsx'
import { useDashboardState, useWidth } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { QUIET } from '../../components/theme/theme.ts'
import { fixedWindowMs } from '../../state/time-window.ts'
import type { PaneProps } from '../panels/panel.ts'
import { type PanelDefinition, WITHOUT_ROWS } from '../panels/panel.ts'
import { listAllNodes } from '../usage/usage-table.ts'
import { RequestBars, RequestChart } from './request-charts.tsx'
import { hasReservations, Reserved, sharePercents } from './reserved.tsx'
import type { TrendData } from './task-charts.tsx'
import { FailureBars, RoundTripBars, RoundTripChart, RunningChart } from './task-charts.tsx'
import { type TimeRange, trendRange } from './trend-points.ts'
import { CHART_GAP, layoutTrends, type TrendsLayout } from './trends-layout.ts'
import { UsageBars } from './usage-bars.tsx'

/** Charts of running tasks, simulated requests, failures, response times, and used and reserved resources. */
export const TRENDS: PanelDefinition<never, 'trends'> = {
  name: 'trends',
  title: 'Trends',
  hasCharts: true,
  command: { aliases: ['trend', 'charts'], argument: null, description: 'trends' },
  ...WITHOUT_ROWS,
  nodeNeeds: ({ state }) => ({ usage: listAllNodes(state) }),
  Component: Trends,
}

function Trends(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const { swarm } = state
  const windowMs = fixedWindowMs(state)
  const range = useMemo(() => trendRange(swarm.trends, windowMs), [swarm.trends, windowMs])
  return (
    <Panel {...pane} note={formatWindow(windowMs, range)}>
      <WithCharts>
        <AllCharts range={range} height={pane.height - BORDER_ROWS} />
      </WithCharts>
    </Panel>
  )
}

function AllCharts({ range, height }: { readonly range: TimeRange | null; readonly height: number }): ReactNode {
  const { trends, reading } = useDashboardState().swarm
  const width = useWidth()
  const cluster = reading?.cluster ?? null
  const usageRows = height >= MIN_HEIGHT_WITH_USAGE ? USAGE_ROWS : 0
  const gauges = cluster !== null && hasReservations(cluster) ? cluster.nodes.length : 0
  const hasRings = cluster !== null && sharePercents(cluster).some(percent => percent >= MIN_RING_PERCENT)
  const hasRequests = trends.some(({ at, requests }) => requests !== undefined && at > (range?.from ?? 0))
  const layout = useMemo(
    () => layoutTrends({ width, height }, { gauges, hasRings, usageRows, hasRequests }),
    [width, height, gauges, hasRings, usageRows, hasRequests],
  )
  return (
    <>
      {/* The rows below do not move when the first data arrives. */}
      <Box flexDirection="column" minHeight={layout.overTimeRows}>
        {range === null || range.to === range.from ? (
          <Line look={QUIET}>Not enough data yet</Line>
        ) : (
          <OverTime samples={trends} range={range} layout={layout} />
        )}
      </Box>
      {cluster !== null && usageRows > 0 && <UsageBars range={range} />}
      {cluster !== null && layout.reserved !== null && (
        <Reserved cluster={cluster} height={layout.reserved.height} ringRows={layout.ringRows} />
      )}
    </>
  )
}

const USAGE_ROWS = 2

const MIN_HEIGHT_WITH_USAGE = 12
/** A smaller share looks like an empty ring. */
const MIN_RING_PERCENT = 5

/** Charts are drawn again only if their data or their size changes. */
const OverTime = memo(function OverTime({ layout, ...data }: TrendData & { readonly layout: TrendsLayout }): ReactNode {
  const { running, second, hasRequestBars, barsWidth, hasBarsSideBySide } = layout
  const SecondChart = second?.name === 'requests' ? RequestChart : RoundTripChart
  return (
    <>
      <Columns widths={[running.width, second?.area.width ?? 0]} gap={CHART_GAP}>
        <RunningChart {...data} height={running.height} />
        <SecondChart {...data} height={running.height} />
      </Columns>
      {hasRequestBars && <RequestBars {...data} />}
      <Columns widths={[barsWidth, hasBarsSideBySide ? barsWidth : 0]} gap={CHART_GAP}>
        <FailureBars {...data} />
        <RoundTripBars {...data} />
      </Columns>
      {second === null && !hasBarsSideBySide && <RoundTripBars {...data} />}
    </>
  )
})

/** The time span of the charts, and how much of it has data. */
function formatWindow(windowMs: number | null, range: TimeRange | null): string {
  const seenMs = range === null ? 0 : range.to - range.from
  if (windowMs === null) return `all data: ${formatShortDuration(seenMs)} so far`
  const minutes = windowMs / 60_000
  const wanted = minutes < 60 ? `last ${minutes} min` : `last ${minutes / 60} h`
  return seenMs < windowMs - 1000 ? `${wanted}: ${formatShortDuration(seenMs)} so far` : wanted
}
