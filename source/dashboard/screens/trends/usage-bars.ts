import { formatPercent } from '../../../basics/amounts.ts'
import { drawBars } from '../../components/chart/bars.ts'
import { fitRow, type Row, span } from '../../components/text/row.ts'
import { type Looks, PLAIN, QUIET, SERIES, STRONG } from '../../components/theme/theme.ts'
import { findNodeUsage } from '../../state/node-reports.ts'
import type { State } from '../../state/state.ts'
import { type TimeRange, trendPoints } from './trend-points.ts'
import { CHART_GAP } from './trends-layout.ts'

/** The CPU and the memory that tasks use, side by side: a title and a row of bars. */
export function usageBars(state: State, range: TimeRange | null, width: number, looks: Looks): readonly Row[] {
  const { trends, reading } = state.swarm
  const nodes = reading?.cluster.nodes.filter(({ node }) => node.state !== 'down') ?? []
  const measuredCount = nodes.filter(({ node }) => findNodeUsage(state, node.id) !== null).length
  const partWidth = Math.floor((width - CHART_GAP.length) / 2)
  const points = range === null ? [] : trendPoints(trends, range, partWidth)
  const drawPart = (title: string, name: 'usedCpu' | 'usedMemory', look = PLAIN): readonly Row[] => {
    const shares = points.map(point => point?.[name] ?? null)
    const peak = Math.max(0, ...shares.filter(share => share !== null))
    const present = trends.at(-1)?.[name]
    const detail =
      measuredCount < nodes.length ? `on ${measuredCount} of ${nodes.length} nodes` : `peak ${formatPercent(peak)}`
    const numbers =
      present === undefined ? [span('not reported', QUIET)] : [span(formatPercent(present)), span(`  ${detail}`, QUIET)]
    return [[span(`${title}  `, STRONG), ...numbers], [span(drawBars(shares, Math.max(peak, MIN_TOP), looks), look)]]
  }
  const memory = drawPart('Memory used', 'usedMemory', SERIES[1])
  return drawPart('CPU used', 'usedCpu', SERIES[0]).map((row, index) => [
    ...fitRow(row, partWidth, looks),
    span(CHART_GAP),
    ...(memory[index] ?? []),
  ])
}

/** The noise of an idle swarm must not fill the bars. */
const MIN_TOP = 0.25
