import type { ReactNode } from 'react'
import { formatPercent } from '../../../basics/amounts.ts'
import { BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { AreaChart, countAreaPoints } from '../../components/chart/area-chart.tsx'
import { COUNT, roundUp } from '../../components/chart/value-axis.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { addMargins, span } from '../../components/text/row.ts'
import type { Look } from '../../components/theme/theme.ts'
import { CPU_LOOK, GOOD, MEMORY_LOOK, QUIET } from '../../components/theme/theme.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { isStale } from '../../state/last-known.ts'
import { findNodeUsage, isMeasuring } from '../../state/node-reports.ts'
import type { TrendSample } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'
import { fixedWindowMs } from '../../state/time-window.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { WITHOUT_ROWS } from '../panels/panel.ts'
import type { TimeRange, TrendPoint } from '../trends/trend-points.ts'
import { trendPoints } from '../trends/trend-points.ts'
import { listAllNodes } from '../usage/usage-table.ts'

/** CPU and memory while the nodes are measured, or were at that time. Otherwise the running tasks, which the managers report. */
export function listCharts(state: State): readonly PanelDefinition[] {
  const wasMeasured = state.past !== null && state.swarm.trends.at(-1)?.usedMemory !== undefined
  return isMeasuring(state) || wasMeasured ? [CPU_CHART, MEMORY_CHART] : [TASKS_CHART]
}

/** `numberOf`: `null` if it is not known. `topOf`: the end of the axis. */
type Curve = {
  readonly numberOf: (point: NonNullable<TrendPoint>) => number | null
  readonly topOf: (highest: number) => number
  readonly unit: string
  readonly look: Look
  readonly note: (state: State) => string
}

const CPU_CHART = chartPanel('cpu-chart', 'CPU used', usageCurve('usedCpu', CPU_LOOK))
const MEMORY_CHART = chartPanel('memory-chart', 'Memory used', usageCurve('usedMemory', MEMORY_LOOK))
const TASKS_CHART = chartPanel('tasks-chart', 'Running tasks', {
  numberOf: ({ running }) => running,
  topOf: highest => roundUp(COUNT, highest),
  unit: '',
  look: GOOD,
  note: state => {
    const cluster = state.swarm.reading?.cluster
    return cluster === undefined ? '' : `${isStale(state) ? 'was ' : ''}${cluster.running} of ${cluster.desired}`
  },
})

function usageCurve(name: 'usedCpu' | 'usedMemory', look: Look): Curve {
  return {
    numberOf: point => (point[name] === undefined ? null : point[name] * 100),
    topOf: highest => [10, 25, 50, 75].find(top => top >= highest) ?? 100,
    unit: '%',
    look,
    note: state => {
      const share = state.swarm.trends.at(-1)?.[name]
      const nodeIds = listAllNodes(state)
      const count = nodeIds.filter(id => findNodeUsage(state, id) !== null).length
      const part = count < nodeIds.length ? ` on ${count} of ${nodeIds.length} nodes` : ''
      return share === undefined ? '' : formatPercent(share) + part
    },
  }
}

function chartPanel(name: string, title: string, curve: Curve): PanelDefinition<never> {
  return { name, title, ...WITHOUT_ROWS, Component: pane => <ChartPanel pane={pane} curve={curve} /> }
}

function ChartPanel({ pane, curve }: { readonly pane: PaneProps; readonly curve: Curve }): ReactNode {
  const state = useDashboardState()
  const { trends } = state.swarm
  const range = findRange(trends, curve, fixedWindowMs(state))
  if (range === null) {
    return (
      <Panel {...pane}>
        <Line look={QUIET}>No numbers yet</Line>
      </Panel>
    )
  }
  const count = countAreaPoints(pane.width - BORDER_COLUMNS)
  // The first sample has no length, so it fills the chart until the first step.
  const points =
    range.to - range.from < STEP_MS
      ? Array<TrendPoint>(count).fill(trendPoints(trends, range, 1)[0] ?? null)
      : trendPoints(trends, range, count)
  const values = points.map(point => (point === null ? null : curve.numberOf(point)))
  const since = formatClockTime(range.from, state.ui.preferences.timeZone).slice(0, -':00'.length)
  return (
    <Panel {...pane} note={curve.note(state)} caption={addMargins([span(`since ${since}`, QUIET)])}>
      <AreaChart
        height={pane.height - BORDER_ROWS}
        values={values}
        max={curve.topOf(Math.max(0, ...values.map(value => value ?? 0)))}
        unit={curve.unit}
        look={curve.look}
      />
    </Panel>
  )
}

/** The time that has numbers. It moves in steps, because each move costs a frame. */
function findRange(samples: readonly TrendSample[], { numberOf }: Curve, windowMs: number | null): TimeRange | null {
  const [first, last] = [samples.find(sample => numberOf(sample) !== null), samples.at(-1)]
  if (first === undefined || last === undefined) return null
  const to = first.at + Math.floor((last.at - first.at) / STEP_MS) * STEP_MS
  return { from: Math.max(first.at - 1, windowMs === null ? 0 : to - windowMs), to }
}

/** The nodes are measured this often. */
const STEP_MS = 10_000
