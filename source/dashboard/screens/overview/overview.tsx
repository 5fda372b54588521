import type { LogTailRef } from '../../../swarm/api/references.ts'
import { type Area, BORDER_ROWS, TABLE_ROWS } from '../../components/area.ts'
import { lacksTasks } from '../../state/live-state.ts'
import { currentView, type View } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { bodySize, isTerminalTooSmall } from '../../state/terminal-size.ts'
import { EVENTS, measureEventsWidth } from '../events/events.tsx'
import { NODES } from '../nodes/nodes.tsx'
import { formatArrowsToPanel } from '../panels/focus-order.ts'
import { listPlacedPanels, placeAlone, shareWidth } from '../panels/layout.ts'
import type { Band, PlacedPanel, ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { problemsOf } from '../problems/problems.ts'
import { SERVICES } from '../services/services.tsx'
import { measureOverviewBands } from '../services/stack-groups.ts'
import { countSlots } from '../slots/share-rows.ts'
import { countRemovedSlots } from '../slots/slot-order.ts'
import { SLOTS } from '../slots/slots-panel.tsx'
import { isOverviewChart, listCharts, MIN_CHART_WIDTH } from './overview-charts.tsx'
import { measureNarrowNodes, measureReservedRole, OVERVIEW_NODES } from './overview-nodes.tsx'
import { measureNarrowServices, OVERVIEW_SERVICES } from './overview-services.tsx'
import { findProblemLog, measureProblems, PROBLEMS } from './problems-panel.tsx'
import { measureQuorumWidth, QUORUM } from './quorum.tsx'
import { listServiceLines } from './service-lines.ts'

/** The first screen: quorum and problems, nodes and services, slots, and events and charts if there is room. */
export const OVERVIEW_SCREEN = {
  name: 'overview',
  command: { aliases: ['home', 'pulse'], argument: null, description: 'overview' },
  panels: [NODES, SERVICES, SLOTS, EVENTS, PROBLEMS],
  firstFocus: 'services',
  needs: listNeededLogs,
  layout: layoutOverview,
  hasCharts: (state, body) =>
    listCharts(state, body).length > 0 &&
    listPlacedPanels(layoutOverview(state, body)).some(({ panel }) => isOverviewChart(panel)),
} as const satisfies ScreenDefinition

/** The logs of crashes, while the problems are in sight. */
function listNeededLogs(view: View, state: State): readonly LogTailRef[] {
  const { size, navigation } = state.ui
  if (problemsOf(state).size === 0 || view.isHidden || navigation.isHelpOpen || isTerminalTooSmall(size)) return []
  const { columns, rows } = bodySize(size)
  return findProblemLog(state, measureHealth(state, { width: columns, height: rows }).healthHeight)
}

/** The band with the quorum and the problems. Only problems that do not fit take rows from the slots. */
function measureHealth(state: State, { width, height }: Area): Record<'healthHeight' | 'quorumWidth', number> {
  const { problems: minHeight, lists: listsHeight } = measureOverviewBands(state, height)
  const hasQuorum = width >= MIN_COLUMNS_FOR_QUORUM && minHeight >= MIN_QUORUM_HEIGHT
  const quorumWidth = hasQuorum ? measureQuorumWidth(state, Math.floor(width * 0.45)) : 0
  const maxHeight = Math.min(Math.floor(height * 0.3), height - listsHeight - MIN_BAND_HEIGHT)
  const limit = { width: width - quorumWidth, height: Math.max(minHeight, maxHeight) }
  return { healthHeight: Math.max(minHeight, measureProblems(state, limit, listsHeight - TABLE_ROWS)), quorumWidth }
}

/** The sizes depend on the terminal and on the size of the swarm. */
function layoutOverview(state: State, { width, height }: Area): ScreenLayout {
  const { problems: minHealthHeight, lists: listsHeight } = measureOverviewBands(state, height)
  const { healthHeight, quorumWidth } = measureHealth(state, { width, height })
  const nodesWidth = measureNodesWidth(state, width)
  const takesEvents = height - minHealthHeight - listsHeight - measureSlots(state) < MIN_BAND_HEIGHT
  const nodes = placeNodes(state, { width: nodesWidth, height: listsHeight }, takesEvents)
  const services = placeServices(state, { width: width - nodesWidth, height: listsHeight })
  const rest = placeRest(state, { width, height: height - healthHeight - listsHeight }, nodes.below?.flat() ?? [])
  const lists = [nodes, services].map(placed => addFocusKeys(state, placed))
  return { top: 0, bands: [placeHealth({ width, height: healthHeight }, quorumWidth), lists, ...rest] }
}

/** Shows the arrows to a list, unless a card or a prompt gets them. In a confirmation, they would select Yes. */
function addFocusKeys(state: State, placed: PlacedPanel): PlacedPanel {
  const { prompt, isHelpOpen } = state.ui.navigation
  if (prompt !== null || isHelpOpen || state.swarm.operations.question !== null) return placed
  return { ...placed, focusKeys: formatArrowsToPanel(state, OVERVIEW_SCREEN, placed.panel.name) }
}

/** A narrow list that scrolls has its count only in its position, which leaves room for the arrows. */
function placeServices(state: State, area: Area): PlacedPanel {
  const rows = area.height - TABLE_ROWS
  const isCrowded = area.width < MIN_WIDTH_WITH_COUNT && listServiceLines(state, rows).length > rows
  return placeAlone(
    isCrowded && currentView(state).focus !== SERVICES.name ? UNCOUNTED_SERVICES : OVERVIEW_SERVICES,
    area,
  )
}

const UNCOUNTED_SERVICES: typeof OVERVIEW_SERVICES = { ...OVERVIEW_SERVICES, isCounted: false }
/** Fits `→→ Services 100` and `100-110 of 200`. */
const MIN_WIDTH_WITH_COUNT = 38

/** Events and charts fill the rows that a longer list of services leaves below the nodes. */
function placeNodes(state: State, { width, height }: Area, takesEvents: boolean): PlacedPanel {
  const spare = { width, height: height - TABLE_ROWS - Math.max(1, NODES.rows(state).length) }
  const hasEvents = takesEvents && spare.height >= MIN_BAND_HEIGHT && width >= MIN_NARROW_EVENTS_WIDTH
  const below = hasEvents ? placeEventsAndCharts(state, spare) : [shareWidth(listCharts(state, spare), spare)]
  if (below.flat().length === 0) return placeAlone(OVERVIEW_NODES, { width, height })
  return { ...placeAlone(OVERVIEW_NODES, { width, height: height - spare.height }), below }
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

const measureSlots = (state: State): number =>
  BORDER_ROWS + Math.max(1, countSlots(state.swarm.reading?.cluster.services ?? []) + countRemovedSlots(state))

/** Rows go to the slots of all services first, then to events, then to charts. Events with the focus are always shown. */
function placeRest(state: State, area: Area, belowNodes: readonly PlacedPanel[]): readonly Band[] {
  const rest = { ...area, height: area.height - measureSlots(state) }
  const wantsEvents = currentView(state).focus === EVENTS.name && belowNodes[0]?.panel !== EVENTS_BELOW
  if (rest.height < MIN_BAND_HEIGHT || lacksTasks(state))
    return [[placeAlone(wantsEvents ? EVENTS_BELOW : SLOTS, area)]]
  const slots = [placeAlone(SLOTS, { ...area, height: area.height - rest.height })]
  return [slots, ...(belowNodes.length > 0 ? [[placeAlone(EVENTS_BELOW, rest)]] : placeEventsAndCharts(state, rest))]
}

/** Charts stand below enough events, or beside events that are not cut. */
function placeEventsAndCharts(state: State, { width, height }: Area): readonly Band[] {
  const area = { width, height: Math.min(height, CHART_HEIGHT) }
  const below = shareWidth(listCharts(state, area), area)
  if (below.length === 0) return [[placeAlone(EVENTS_BELOW, { width, height })]]
  if (height >= MIN_EVENTS_HEIGHT + CHART_HEIGHT)
    return [[placeAlone(EVENTS_BELOW, { width, height: height - CHART_HEIGHT })], below]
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
/** Fits the time, and what happened to which object. */
const MIN_NARROW_EVENTS_WIDTH = 56
