import { Box } from 'ink'
import type { ComponentType, ReactNode } from 'react'
import { type Area, BORDER_COLUMNS, BORDER_ROWS, TITLE_COLUMN } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Line, Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import type { Passage } from '../../components/text/passage.ts'
import { addMargins, type Row, span } from '../../components/text/row.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { borderLook, QUIET } from '../../components/theme/theme.ts'
import { findNodeProblem } from '../../state/node-reports.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { fixedWindowMs, formatTimeWindow } from '../../state/time-window.ts'
import { findPanelNamed, placeAlone } from '../panels/layout.ts'
import type { PanelDefinition, PaneProps, ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { WITHOUT_ROWS } from '../panels/panel.ts'
import { explainMissingUsage, listAllNodes } from '../usage/usage-table.ts'
import {
  drawResponseTime,
  FailuresChart,
  listSamplesIn,
  RequestsChart,
  ResponseTimeChart,
  RunningChart,
} from './task-charts.tsx'
import type { ChartPlace } from './trend-chart.tsx'
import { type TimeRange, trendRange } from './trend-points.ts'
import { divide, hasRoomFor, placeCharts } from './trends-layout.ts'
import { NodesChart, ServicesChart } from './usage-charts.tsx'

const [NODE_TRENDS, SERVICE_TRENDS, TASK_TRENDS] = createSections(false)
const SECTIONS_WITH_TABS = createSections(true)

/** Charts of the CPU and memory in use by nodes and services, of running tasks, and of failures. */
export const TRENDS_SCREEN = {
  name: 'trends',
  command: { aliases: ['trend', 'charts'], argument: null, description: 'trends' },
  panels: [NODE_TRENDS, SERVICE_TRENDS, TASK_TRENDS],
  layout: layoutTrends,
} as const satisfies ScreenDefinition

/** `hasTabs`: the sections take turns. */
type SectionPane = PaneProps & { readonly hasTabs: boolean }

function createSections(hasTabs: boolean) {
  const create = <Name extends string>(
    name: Name,
    title: string,
    Component: ComponentType<SectionPane>,
  ): PanelDefinition<never, Name> => ({
    name,
    title,
    hasCharts: true,
    ...WITHOUT_ROWS,
    // The tasks need no measurements, but the hidden sections would get gaps.
    nodeNeeds: ({ state }) => ({ usage: listAllNodes(state) }),
    Component: pane => <Component {...pane} hasTabs={hasTabs} />,
  })
  return [
    create('trends', 'Nodes', pane => <UsageSection pane={pane} charts={NODE_CHARTS} />),
    create('service-trends', 'Services', pane => <UsageSection pane={pane} charts={SERVICE_CHARTS} />),
    create('task-trends', 'Tasks', TaskSection),
  ] as const
}

/** All sections, or one at a time. Without measurements, the tasks take the rows that the explanation leaves. */
function layoutTrends(state: State, { width, height }: Area): ScreenLayout {
  const { focus } = currentView(state)
  const sections: readonly PanelDefinition[] = TRENDS_SCREEN.panels
  if (isUnmeasured(state)) {
    const tabs = [NODE_TRENDS, SERVICE_TRENDS]
    const area = { width, height: BORDER_ROWS + explainNoCharts(state, width).length }
    const tasks = placeAlone(TASK_TRENDS, { width, height: height - area.height })
    return { top: 0, bands: [[{ panel: findPanelNamed(focus, tabs) ?? NODE_TRENDS, area, tabs }], [tasks]] }
  }
  if (width < MIN_COLUMNS_FOR_ALL || height < MIN_ROWS_FOR_ALL) {
    const panel = findPanelNamed(focus, SECTIONS_WITH_TABS) ?? SECTIONS_WITH_TABS[0]
    return { top: 0, bands: [[{ panel, area: { width, height }, tabs: SECTIONS_WITH_TABS }]] }
  }
  const heights = divide(height, sections.length)
  return { top: 0, bands: sections.map((panel, index) => [placeAlone(panel, { width, height: heights[index] ?? 0 })]) }
}

const MIN_COLUMNS_FOR_ALL = 110
const MIN_ROWS_FOR_ALL = 27

const findUsageRange = (state: State): TimeRange | null =>
  trendRange(state.swarm.trends, fixedWindowMs(state), ({ usage }) => usage !== undefined)

/** No measurement is there to show, and none is on its way. */
function isUnmeasured(state: State): boolean {
  const { nodeRequests, polling } = state.swarm
  if (findUsageRange(state) !== null) return false
  if (state.past !== null || polling.link.kind !== 'live') return true
  return nodeRequests.needs.usage.every(id => findNodeProblem(state, id, 'usage') !== null)
}

function explainNoCharts(state: State, width: number): readonly Row[] {
  const passages: readonly Passage[] = isUnmeasured(state)
    ? [{ text: 'Used CPU and memory were not measured', look: QUIET }, ...explainMissingUsage(state, '')]
    : [{ text: 'Measuring used CPU and memory…', look: QUIET }]
  return typesetterOf(state)
    .layOut(passages, width - BORDER_COLUMNS)
    .slice(0, MAX_EXPLANATION_ROWS)
}

const MAX_EXPLANATION_ROWS = 4

type ChartComponent = ComponentType<ChartPlace>

const NodesCpu: ChartComponent = place => <NodesChart {...place} resource="nanoCpus" />
const NodesMemory: ChartComponent = place => <NodesChart {...place} resource="memoryBytes" />
const ServicesCpu: ChartComponent = place => <ServicesChart {...place} resource="nanoCpus" />
const ServicesMemory: ChartComponent = place => <ServicesChart {...place} resource="memoryBytes" />
const NODE_CHARTS = [NodesCpu, NodesMemory]
const SERVICE_CHARTS = [ServicesCpu, ServicesMemory]

function UsageSection({
  pane,
  charts,
}: {
  readonly pane: SectionPane
  readonly charts: readonly ChartComponent[]
}): ReactNode {
  const state = useDashboardState()
  const { layOut } = useTypesetter()
  const range = findUsageRange(state)
  if (range === null) {
    return (
      <Panel {...pane}>
        <Lines rows={explainNoCharts(state, pane.width)} />
      </Panel>
    )
  }
  const isExplained = charts === NODE_CHARTS || pane.hasTabs
  const advice = isExplained ? layOut(explainMissingUsage(state, ''), pane.width - BORDER_COLUMNS) : []
  const footer = advice
    .slice(0, pane.height < MIN_ROWS_FOR_LONG_ADVICE ? 2 : MAX_EXPLANATION_ROWS)
    .map(row => [span('  '), ...row])
  return <Section {...{ pane, range, charts, footer }} />
}

const MIN_ROWS_FOR_LONG_ADVICE = 18

function TaskSection(pane: SectionPane): ReactNode {
  const state = useDashboardState()
  const { trends } = state.swarm
  const range = trendRange(trends, fixedWindowMs(state))
  if (range === null) {
    return (
      <Panel {...pane}>
        <Line look={QUIET}>No numbers yet</Line>
      </Panel>
    )
  }
  const hasRequests = listSamplesIn(trends, range).some(({ requests }) => requests !== undefined)
  const charts = [RunningChart, FailuresChart, ...(hasRequests ? [RequestsChart] : [])]
  return hasRoomFor(charts.length + 1, pane) ? (
    <Section {...{ pane, range }} charts={[...charts, ResponseTimeChart]} footer={[]} />
  ) : (
    <Section {...{ pane, range, charts }} footer={[drawResponseTime(trends, range)]} />
  )
}

type SectionProps = {
  readonly pane: SectionPane
  readonly range: TimeRange
  readonly charts: readonly ChartComponent[]
  readonly footer: readonly Row[]
}

/** Charts of one time span. Sections that take turns have their titles in a row above. */
function Section({ pane, range, charts, footer }: SectionProps): ReactNode {
  const { hasTabs } = pane
  const areas = placeCharts(charts.length, { width: pane.width, height: pane.height - footer.length - Number(hasTabs) })
  return (
    <Box flexDirection="column" flexShrink={0} width={pane.width}>
      {hasTabs && <SectionTabs {...pane} />}
      <Box flexWrap="wrap" flexShrink={0}>
        {areas.map(area => {
          const position = areas.indexOf(area)
          const Chart = charts[position]
          return Chart && <Chart key={position} {...area} range={range} isFocused={pane.isFocused && !hasTabs} />
        })}
      </Box>
      <Lines rows={footer} />
    </Box>
  )
}

/** The titles are in the columns of a panel's title, where clicks find them. */
function SectionTabs({ title, width }: PaneProps): ReactNode {
  const state = useDashboardState()
  const { glyphs, measure } = useTypesetter()
  const rule = (cells: number) => span(glyphs.focusedBorder.top.repeat(Math.max(0, cells)), borderLook(true))
  const left = [rule(TITLE_COLUMN - 1), ...addMargins(title)]
  const right = [...addMargins([span(formatTimeWindow(state), QUIET)]), rule(TITLE_COLUMN - 1)]
  return <Line>{[...left, rule(width - measure(left) - measure(right)), ...right]}</Line>
}
