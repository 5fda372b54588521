import type { Area } from '../../drawing/area.ts'

/** The sizes of the charts, each without its title. */
export type TrendsLayout = {
  readonly running: Area
  /** Beside the first chart on wide screens. `null` on others, which have a row of bars instead. */
  readonly roundTrip: Area | null
  /** For each row of bars. */
  readonly barsWidth: number
  readonly hasBarsSideBySide: boolean
  /** The gauges of the nodes. `null` without room for them. */
  readonly reserved: Area | null
  /** The height of the two rings beside the gauges. 0 without room for them. */
  readonly ringRows: number
}

/** From the first width on, the rows of bars are side by side. From the second on, there is a second chart. */
const SIDE_BY_SIDE_COLUMNS = 100
const WIDE_COLUMNS = 150

const GAP = 3

/** `nodes`: the number of nodes in the swarm. `usageRows`: the rows for CPU and memory in use. */
export function layoutTrends({ width, height }: Area, nodes: number, usageRows: number): TrendsLayout {
  const hasTwoColumns = width >= SIDE_BY_SIDE_COLUMNS
  const isWide = width >= WIDE_COLUMNS
  const barsRows = hasTwoColumns ? BARS_ROWS + 1 : 2 * BARS_ROWS
  const sharedRows = height - barsRows - usageRows - 1
  const wantedRows = height < MIN_ROWS_WITH_RESERVED ? 0 : measureReservedRows(height, nodes, hasTwoColumns)
  const reservedRows = Math.min(wantedRows, Math.max(0, sharedRows - MIN_CHART_ROWS))
  const chartHeight = sharedRows - reservedRows
  const halfWidth = Math.floor((width - GAP) / 2)
  return {
    running: { width: isWide ? halfWidth : width, height: chartHeight },
    roundTrip: isWide ? { width: width - halfWidth - GAP, height: chartHeight } : null,
    barsWidth: isWide || !hasTwoColumns ? width : halfWidth,
    hasBarsSideBySide: hasTwoColumns && !isWide,
    reserved: reservedRows < 3 ? null : { width, height: reservedRows - 1 },
    ringRows: hasTwoColumns && reservedRows > MIN_RING_ROWS ? Math.min(MAX_RING_ROWS, reservedRows - 1) : 0,
  }
}

/** A title and the bars. */
const BARS_ROWS = 2
const MIN_ROWS_WITH_RESERVED = 15
const MIN_CHART_ROWS = 6
const MIN_RING_ROWS = 7
const MAX_RING_ROWS = 12

function measureReservedRows(height: number, nodes: number, hasTwoColumns: boolean): number {
  const maxRows = Math.floor(height * (hasTwoColumns ? 0.4 : 0.35))
  return Math.min(maxRows, Math.max(nodes, hasTwoColumns ? MAX_RING_ROWS : 0) + 1)
}

export const CHART_GAP = ' '.repeat(GAP)
