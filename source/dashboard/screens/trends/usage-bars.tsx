import type { ReactNode } from 'react'
import { formatPercent } from '../../../basics/amounts.ts'
import { formatBars } from '../../components/chart/bars.tsx'
import { Columns } from '../../components/columns.tsx'
import { useDashboardState, useTypesetter, useWidth } from '../../components/contexts.ts'
import { Lines } from '../../components/line.tsx'
import { type Row, span } from '../../components/text/row.ts'
import { CPU_LOOK, MEMORY_LOOK, PLAIN, QUIET, STRONG } from '../../components/theme/theme.ts'
import { findNodeUsage } from '../../state/node-reports.ts'
import { type TimeRange, trendPoints } from './trend-points.ts'
import { CHART_GAP, halveWidth } from './trends-layout.ts'

/** The CPU and the memory that tasks use, side by side: a title and a row of bars. */
export function UsageBars({ range }: { readonly range: TimeRange | null }): ReactNode {
  const state = useDashboardState()
  const { isCoarse } = useTypesetter()
  const available = useWidth()
  const width = halveWidth(available)
  const { trends, reading } = state.swarm
  const nodes = reading?.cluster.nodes.filter(({ node }) => node.state !== 'down') ?? []
  const measuredCount = nodes.filter(({ node }) => findNodeUsage(state, node.id) !== null).length
  const points = range === null ? [] : trendPoints(trends, range, width)
  const rowsOf = (title: string, name: 'usedCpu' | 'usedMemory', look = PLAIN): readonly Row[] => {
    const shares = points.map(point => point?.[name] ?? null)
    const peak = Math.max(0, ...shares.filter(share => share !== null))
    const present = trends.at(-1)?.[name]
    const detail =
      measuredCount < nodes.length ? `on ${measuredCount} of ${nodes.length} nodes` : `peak ${formatPercent(peak)}`
    const numbers =
      present === undefined ? [span('not reported', QUIET)] : [span(formatPercent(present)), span(`  ${detail}`, QUIET)]
    return [
      [span(`${title}  `, STRONG), ...numbers],
      [span(formatBars(shares, Math.max(peak, MIN_TOP), isCoarse), look)],
    ]
  }
  return (
    <Columns widths={[width, available - width - CHART_GAP]} gap={CHART_GAP}>
      <Lines rows={rowsOf('CPU used', 'usedCpu', CPU_LOOK)} />
      <Lines rows={rowsOf('Memory used', 'usedMemory', MEMORY_LOOK)} />
    </Columns>
  )
}

/** The noise of an idle swarm must not fill the bars. */
const MIN_TOP = 0.25
