import type { Area } from '../../components/area.ts'

/** The sizes of the charts, each without its title. */
export type TrendsLayout = {
  readonly running: Area
  /** Beside the first chart. `null` on narrow screens, which have rows of bars instead. */
  readonly second: { readonly name: 'requests' | 'round-trip'; readonly area: Area } | null
  readonly hasRequestBars: boolean
  /** For each row of bars. */
  readonly barsWidth: number
  readonly hasBarsSideBySide: boolean
  /** The rows of all charts and bars over time, with their titles. */
  readonly overTimeRows: number
  /** The gauges of the nodes. `null` without room for their title. */
  readonly reserved: Area | null
  /** The height of the two rings beside the gauges. 0 without room for them. */
  readonly ringRows: number
}

/** `gauges`: the number of nodes to show. `usageRows`: the rows for CPU and memory in use. */
type TrendsContent = {
  readonly gauges: number
  readonly hasRings: boolean
  readonly usageRows: number
  readonly hasRequests: boolean
}

/** From the first width on, there are two columns. From the second on, response times get a chart. */
const SIDE_BY_SIDE_COLUMNS = 100
const WIDE_COLUMNS = 150

export const CHART_GAP = 3

export function layoutTrends({ width, height }: Area, content: TrendsContent): TrendsLayout {
  const { gauges, usageRows, hasRequests } = content
  const hasTwoColumns = width >= SIDE_BY_SIDE_COLUMNS
  const hasRings = content.hasRings && hasTwoColumns
  const second = hasRequests && hasTwoColumns ? 'requests' : width >= WIDE_COLUMNS ? 'round-trip' : null
  const hasRequestBars = hasRequests && !hasTwoColumns && height >= MIN_ROWS_WITH_REQUESTS
  const hasBarsSideBySide = hasTwoColumns && second !== 'round-trip'
  const barsRows = hasTwoColumns ? BARS_ROWS + 1 : (hasRequestBars ? 3 : 2) * BARS_ROWS
  const sharedRows = height - barsRows - usageRows - 1
  const maxReservedRows = height < MIN_ROWS_WITH_RESERVED ? 0 : Math.floor(height * (hasTwoColumns ? 0.4 : 0.35))
  const wantedRows = Math.max(gauges, hasRings ? MAX_RING_ROWS : 0) + 1
  const reservedRows = Math.min(wantedRows, maxReservedRows, Math.max(0, sharedRows - MIN_CHART_ROWS))
  const chartHeight = sharedRows - reservedRows
  const halfWidth = halveWidth(width)
  return {
    running: { width: second === null ? width : halfWidth, height: chartHeight },
    second: second && { name: second, area: { width: width - halfWidth - CHART_GAP, height: chartHeight } },
    hasRequestBars,
    barsWidth: hasBarsSideBySide ? halfWidth : width,
    hasBarsSideBySide,
    overTimeRows: 1 + chartHeight + barsRows,
    reserved: reservedRows === 0 ? null : { width, height: reservedRows - 1 },
    ringRows: hasRings && reservedRows > MIN_RING_ROWS ? Math.min(MAX_RING_ROWS, reservedRows - 1) : 0,
  }
}

/** A title and the bars. */
const BARS_ROWS = 2
const MIN_ROWS_WITH_RESERVED = 15
const MIN_ROWS_WITH_REQUESTS = 14
const MIN_CHART_ROWS = 6
const MIN_RING_ROWS = 7
const MAX_RING_ROWS = 12

/** The width of each of two parts side by side. */
export const halveWidth = (width: number): number => Math.floor((width - CHART_GAP) / 2)
