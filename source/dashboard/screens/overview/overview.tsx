import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { lacksTasks } from '../../state/live-state.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { EVENTS, measureEventsWidth } from '../events/events.tsx'
import { NODES } from '../nodes/nodes.tsx'
import { placeAlone, shareWidth } from '../panels/layout.ts'
import type { Band, ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { SERVICES } from '../services/services.tsx'
import { measureOverviewBands, TABLE_ROWS } from '../services/stack-groups.ts'
import { countSlots } from '../slots/share-rows.ts'
import { countRemovedSlots } from '../slots/slot-order.ts'
import { SLOTS } from '../slots/slots-panel.tsx'
import { isOverviewChart, listCharts, MIN_CHART_WIDTH } from './overview-charts.tsx'
import { measureNarrowNodes, measureReservedRole, OVERVIEW_NODES, placeChartsBelowNodes } from './overview-nodes.tsx'
import { measureNarrowServices, OVERVIEW_SERVICES } from './overview-services.tsx'
import { measureProblems, PROBLEMS } from './problems-panel.tsx'
import { measureQuorumWidth, QUORUM } from './quorum.tsx'

/** The first screen: quorum and problems, nodes and services, slots, and events and charts if there is room. */
export const OVERVIEW_SCREEN = {
  name: 'overview',
  command: { aliases: ['home', 'pulse'], argument: null, description: 'overview' },
  panels: [NODES, SERVICES, SLOTS, EVENTS, PROBLEMS],
  firstFocus: 'services',
  layout: layoutOverview,
  hasCharts: (state, body) =>
    listCharts(state, body).length > 0 &&
    layoutOverview(state, body)
      .bands.flat()
      .some(({ panel, area }) =>
        panel === OVERVIEW_NODES ? placeChartsBelowNodes(state, area).length > 0 : isOverviewChart(panel),
      ),
} as const satisfies ScreenDefinition

/** The sizes depend on the terminal and on the size of the swarm. Only problems that do not fit take rows from the slots. */
function layoutOverview(state: State, { width, height }: Area): ScreenLayout {
  const { problems: minHealthHeight, lists: listsHeight } = measureOverviewBands(state, height)
  const hasQuorum = width >= MIN_COLUMNS_FOR_QUORUM && minHealthHeight >= MIN_QUORUM_HEIGHT
  const quorumWidth = hasQuorum ? measureQuorumWidth(state, Math.floor(width * 0.45)) : 0
  const maxHealthHeight = Math.min(Math.floor(height * 0.3), height - listsHeight - MIN_BAND_HEIGHT)
  const limit = { width: width - quorumWidth, height: Math.max(minHealthHeight, maxHealthHeight) }
  const healthHeight = Math.max(minHealthHeight, measureProblems(state, limit, listsHeight - TABLE_ROWS))
  const nodesWidth = measureNodesWidth(state, width)
  const lists = [
    placeAlone(OVERVIEW_NODES, { width: nodesWidth, height: listsHeight }),
    placeAlone(OVERVIEW_SERVICES, { width: width - nodesWidth, height: listsHeight }),
  ]
  const rest = { width, height: height - healthHeight - listsHeight }
  const takesCharts = placeChartsBelowNodes(state, { width: nodesWidth, height: listsHeight }).length === 0
  return {
    top: 0,
    bands: [placeHealth({ width, height: healthHeight }, quorumWidth), lists, ...placeRest(state, rest, takesCharts)],
  }
}

/** Without a panel of its own, the quorum is in the border of the problems. */
function placeHealth({ width, height }: Area, quorumWidth: number): Band {
  if (quorumWidth === 0) return [placeAlone(PROBLEMS, { width, height })]
  return [
    placeAlone(QUORUM, { width: quorumWidth, height }),
    placeAlone(PROBLEMS, { width: width - quorumWidth, height }),
  ]
}

const MIN_COLUMNS_FOR_QUORUM = 110
const MIN_QUORUM_HEIGHT = BORDER_ROWS + 2

/** Each list gets the width for its names and its main columns. If that is too much, long names are shortened. */
function measureNodesWidth(state: State, width: number): number {
  const nodes = measureNarrowNodes(state)
  const spare = width - nodes - measureNarrowServices(state)
  // The roles are a part of the nodes' share.
  const role = measureReservedRole(state)
  if (spare >= 0) return nodes + Math.max(0, Math.floor((spare + role) * NODES_SHARE) - role)
  return Math.min(nodes, Math.floor(width * MAX_NARROW_NODES_SHARE))
}

const NODES_SHARE = 0.58
const MAX_NARROW_NODES_SHARE = 0.62

/** Rows go to the slots of all services first, then to events, then to charts. Events with the focus are always shown. */
function placeRest(state: State, { width, height }: Area, takesCharts: boolean): readonly Band[] {
  const slotsHeight =
    BORDER_ROWS + Math.max(1, countSlots(state.swarm.reading?.cluster.services ?? []) + countRemovedSlots(state))
  const left = height - slotsHeight
  const wantsEvents = currentView(state).focus === EVENTS.name
  if (left < MIN_BAND_HEIGHT || lacksTasks(state))
    return [[placeAlone(wantsEvents ? EVENTS_BELOW : SLOTS, { width, height })]]
  const slots = [placeAlone(SLOTS, { width, height: slotsHeight })]
  const rest = { width, height: left }
  return [slots, ...((takesCharts && placeEventsAndCharts(state, rest)) || [[placeAlone(EVENTS_BELOW, rest)]])]
}

/** Charts stand below enough events, or beside events that are not cut. `null` if there is no chart or no room. */
function placeEventsAndCharts(state: State, { width, height }: Area): readonly Band[] | null {
  if (listCharts(state, { width, height }).length === 0) return null
  if (height >= MIN_EVENTS_HEIGHT + CHART_HEIGHT) {
    const area = { width, height: CHART_HEIGHT }
    const below = shareWidth(listCharts(state, area), area)
    return below.length === 0 ? null : [[placeAlone(EVENTS_BELOW, { width, height: height - CHART_HEIGHT })], below]
  }
  const spare = width - Math.max(MIN_EVENTS_WIDTH, measureEventsWidth(state, height))
  const charts = listCharts(state, { width: spare, height })
  const beside = charts.map(chart => placeAlone(chart, { width: MIN_CHART_WIDTH, height }))
  return [[placeAlone(EVENTS_BELOW, { width: width - charts.length * MIN_CHART_WIDTH, height }), ...beside]]
}

const EVENTS_BELOW: typeof EVENTS = { ...EVENTS, isCounted: false }
const MIN_BAND_HEIGHT = BORDER_ROWS + 2
const CHART_HEIGHT = BORDER_ROWS + 7
const MIN_EVENTS_HEIGHT = BORDER_ROWS + 8
/** Fits most events, so that charts seldom come and go. */
const MIN_EVENTS_WIDTH = 120
