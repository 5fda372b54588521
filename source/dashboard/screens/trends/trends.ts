import { formatShortDuration } from '../../../basics/durations.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import type { Area } from '../../components/area.ts'
import { type Charts, loadedCharts } from '../../components/chart/load-charts.ts'
import { BORDER_COLUMNS, BORDER_ROWS, type DrawnPanel, drawPanel } from '../../components/drawn-panel.ts'
import { fitRow, type Row, span } from '../../components/text/row.ts'
import { DANGER, type Looks, QUIET } from '../../components/theme/theme.ts'
import type { TrendSample } from '../../state/observations.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { type PanelContext, type PanelDefinition, WITHOUT_ROWS } from '../panel.ts'
import { listAllNodes } from '../usage/usage-table.ts'
import { requestBars, requestsBlock } from './request-blocks.ts'
import { hasReservations, nodeGauges, reservedTitle, ringRows, sharePercents } from './reserved-block.ts'
import { failureBars, roundTripBars, roundTripBlock, runningBlock, type TrendContext } from './trend-blocks.ts'
import { type TimeRange, trendRange } from './trend-points.ts'
import { CHART_GAP, layoutTrends, type TrendsLayout } from './trends-layout.ts'
import { usageBars } from './usage-bars.ts'

/** Charts of running tasks, simulated requests, failures and response times, and the used and the reserved resources. */
export const TRENDS: PanelDefinition<never, 'trends'> = {
  name: 'trends',
  title: 'Trends',
  hasCharts: true,
  command: { aliases: ['trend', 'charts'], argument: null, description: 'trends' },
  ...WITHOUT_ROWS,
  nodeNeeds: ({ state }) => ({ usage: listAllNodes(state) }),
  draw: drawTrends,
}

function drawTrends({ state, area, title, looks }: PanelContext): DrawnPanel {
  const { windowMs } = state.ui.preferences
  const range = trendRange(state.swarm.trends, windowMs)
  return drawPanel({
    area,
    title,
    note: [span(formatWindow(windowMs, range), QUIET)],
    isFocused: currentView(state).focus === 'trends',
    rows: chartRows(state, range, area, looks),
  })
}

function chartRows(state: State, range: TimeRange | null, area: Area, looks: Looks): readonly Row[] {
  const { swarm } = state
  const loaded = loadedCharts()
  if (loaded === null) return [[span('Loading charts…', QUIET)]]
  if ('problem' in loaded) return [[span(`Can't load the charts: ${loaded.problem}`, DANGER)]]
  const { charts } = loaded
  const cluster = swarm.reading?.cluster ?? null
  const { isAscii, hasConsoleFont = false } = looks
  const plain = plainLooks(isAscii, hasConsoleFont)
  const width = area.width - BORDER_COLUMNS
  const usage = area.height >= MIN_HEIGHT_WITH_USAGE ? usageBars(state, range, width, plain) : []
  const gauges = cluster !== null && hasReservations(cluster) ? cluster.nodes.length : 0
  const hasRings = cluster !== null && sharePercents(cluster).some(percent => percent >= MIN_RING_PERCENT)
  const hasRequests = swarm.trends.some(({ at, requests }) => requests !== undefined && at > (range?.from ?? 0))
  const layout = layoutOf(width, area.height - BORDER_ROWS, gauges, hasRings, usage.length, hasRequests)
  const { from, to } = range ?? { from: 0, to: 0 }
  const overTime = drawOverTime(swarm.trends, charts, from, to, layout, plain)
  return cluster === null ? overTime : [...overTime, ...usage, ...drawReserved(cluster, charts, layout, plain)]
}

const MIN_HEIGHT_WITH_USAGE = 14
/** A smaller share looks like an empty ring. */
const MIN_RING_PERCENT = 5

/** Charts are drawn again only if their data or their size changes. */
const drawOverTime = memoizeLast(
  (samples: readonly TrendSample[], charts: Charts, from: number, to: number, layout: TrendsLayout, looks: Looks) =>
    overTimeRows({ charts, samples, range: { from, to }, looks }, layout),
)

const drawReserved = memoizeLast((cluster: Cluster, charts: Charts, layout: TrendsLayout, looks: Looks) => {
  const [cpu, memory] = sharePercents(cluster)
  const rings = layout.ringRows === 0 ? [] : drawRings(charts, cpu, memory, layout.ringRows, looks)
  return reservedRows(charts, cluster, rings, layout, looks)
})

/** Most readings change the cluster, but not what is reserved. */
const drawRings = memoizeLast((charts: Charts, cpu: number, memory: number, height: number, looks: Looks) =>
  ringRows(charts, [cpu, memory], height, looks),
)

/** The same objects for the same values, because charts are cached by them. */
const layoutOf = memoizeArguments(
  (width: number, height: number, gauges: number, hasRings: boolean, usageRows: number, hasRequests: boolean) =>
    layoutTrends({ width, height }, { gauges, hasRings, usageRows, hasRequests }),
)
const plainLooks = memoizeArguments(
  (isAscii: boolean, hasConsoleFont: boolean): Looks => ({ isAscii, hasConsoleFont, theme: 'safe', depth: 1 }),
)

function memoizeArguments<R extends readonly unknown[], V>(compute: (...rest: R) => V): (...rest: R) => V {
  const cached = memoizeLast((_: object, ...rest: R) => compute(...rest))
  const key = {}
  return (...rest) => cached(key, ...rest)
}

function overTimeRows(context: TrendContext, layout: TrendsLayout): readonly Row[] {
  const { looks, range } = context
  const { running, second, hasRequestBars, barsWidth, hasBarsSideBySide } = layout
  if (range.to === range.from) return noDataRows(layout)
  const between = span(CHART_GAP)
  const beside = (left: readonly Row[], width: number, right: readonly Row[]): readonly Row[] =>
    left.map((row, index) => [...fitRow(row, width, looks), between, ...(right[index] ?? [])])
  const first = runningBlock(context, running)
  const failures = failureBars(context, barsWidth)
  if (second?.name === 'round-trip')
    return [...beside(first, running.width, roundTripBlock(context, second.area)), ...failures, []]
  const charts = second === null ? first : beside(first, running.width, requestsBlock(context, second.area))
  const trips = roundTripBars(context, barsWidth)
  if (hasBarsSideBySide) return [...charts, ...beside(failures, barsWidth, trips), []]
  return [...charts, ...(hasRequestBars ? requestBars(context, barsWidth) : []), ...failures, ...trips]
}

/** Has as many rows as the charts, so that the rows below do not move when the first data arrives. */
function noDataRows({ overTimeRows }: TrendsLayout): readonly Row[] {
  return Array.from({ length: overTimeRows }, (_, index) => (index === 0 ? [span('Not enough data yet', QUIET)] : []))
}

function reservedRows(
  charts: Charts,
  cluster: Cluster,
  rings: readonly Row[],
  { reserved, ringRows }: TrendsLayout,
  looks: Looks,
): readonly Row[] {
  if (reserved === null) return []
  const title = reservedTitle(cluster)
  if (reserved.height === 0) return [title]
  const ringsWidth = ringRows === 0 ? 0 : charts.donutsWidth(2, ringRows)
  const area = { width: reserved.width - ringsWidth, height: reserved.height }
  const gauges = nodeGauges(charts, cluster.nodes, area, looks)
  return [title, ...gauges.map((row, index) => [...fitRow(rings[index] ?? [], ringsWidth, looks), ...row])]
}

/** The time span of the charts, and how much of it has data. */
function formatWindow(windowMs: number | null, range: TimeRange | null): string {
  const seenMs = range === null ? 0 : range.to - range.from
  if (windowMs === null) return `all data: ${formatShortDuration(seenMs)} so far`
  const minutes = windowMs / 60_000
  const wanted = minutes < 60 ? `last ${minutes} min` : `last ${minutes / 60} h`
  return seenMs < windowMs - 1000 ? `${wanted}: ${formatShortDuration(seenMs)} so far` : wanted
}
