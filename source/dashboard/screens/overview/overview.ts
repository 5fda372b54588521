import type { Area } from '../../components/area.ts'
import { BORDER_ROWS } from '../../components/drawn-panel.ts'
import type { Looks } from '../../components/theme/theme.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { measurePanelWidth } from '../draw-table.ts'
import { EVENTS } from '../events/events.ts'
import { placeAlone } from '../layout.ts'
import { NODES } from '../nodes/nodes.ts'
import type { Band, PanelDefinition, ScreenDefinition } from '../panel.ts'
import { measureProblemsHeight, PROBLEMS } from '../problems/problems-panel.ts'
import { SLOTS } from '../service/slots.ts'
import { SERVICES } from '../services/services.ts'
import { COMPACT_NODES, measureCompactNodes } from './compact-nodes.ts'
import { QUORUM, quorumRows } from './quorum.ts'

/** The first screen: problems, managers, nodes, services, and the slots of the selected service. */
export const OVERVIEW_SCREEN = {
  name: 'overview',
  command: { aliases: ['home', 'pulse'], argument: null, description: 'overview' },
  panels: [NODES, SERVICES, SLOTS, EVENTS],
  firstFocus: 'services',
  layout: layoutOverview,
} as const satisfies ScreenDefinition

/**
 * The arrangement depends on the size of the terminal and of the swarm. Problems and the selection only change the
 * heights.
 */
function layoutOverview(state: State, body: Area, looks: Looks): readonly Band[] {
  const { width } = body
  const problemsHeight = measureProblemsHeight({
    state,
    looks,
    area: { width, height: Math.floor(body.height * PROBLEMS_SHARE) },
  })
  const rest = { width, height: body.height - problemsHeight }
  const canStack =
    width >= STACKED_COLUMNS &&
    measureTable(state, NODES) + measureTable(state, SERVICES) + ROWS_BESIDE_TABLES <= body.height
  const prefersStack = canStack && width < VERY_WIDE_COLUMNS
  const nodesWidth = prefersStack || body.height < MIN_ROWS_FOR_QUORUM ? null : measureNodesWidth(state, body, looks)
  const bands =
    canStack || nodesWidth !== null
      ? layoutWithQuorum(state, rest, nodesWidth, looks)
      : layoutCompact(state, rest, looks)
  return [...stack(width, [PROBLEMS, problemsHeight]), ...bands]
}

const PROBLEMS_SHARE = 0.39
/** From these widths on, the tables of nodes and services can be stacked, can be side by side, and are so if they fit. */
const STACKED_COLUMNS = 100
const WIDE_COLUMNS = 110
const VERY_WIDE_COLUMNS = 150
/** The quorum and some slots. */
const ROWS_BESIDE_TABLES = 13
const MIN_ROWS_FOR_QUORUM = 19

/** The width of the nodes beside the services; `null` if a name or an image would be cut there. */
function measureNodesWidth(state: State, { width, height }: Area, looks: Looks): number | null {
  if (width < WIDE_COLUMNS) return null
  const place = { state, looks, area: { width: Math.floor(width / 2), height } }
  const room = width - measurePanelWidth(SERVICES, place) - UPDATE_COLUMNS
  const needed = measurePanelWidth(NODES, place)
  return needed > room ? null : Math.min(room, Math.max(needed, MIN_NODES_WIDTH, Math.floor(width * 0.4)))
}

/** Kept free for `updating 1/4`, so that an update does not change the arrangement. */
const UPDATE_COLUMNS = 14

/** `nodesWidth`: `null` puts the nodes above the services. */
function layoutWithQuorum(
  state: State,
  { width, height }: Area,
  nodesWidth: number | null,
  looks: Looks,
): readonly Band[] {
  const quorumHeight = Math.min(quorumRows(state, width, looks).length, 4) + BORDER_ROWS
  const top = stack(width, [QUORUM, quorumHeight])
  const left = height - quorumHeight
  const nodesHeight = measureTable(state, NODES)
  if (nodesWidth === null) {
    const shared = Math.min(
      nodesHeight,
      Math.max(MIN_TABLE_ROWS, left - Math.min(measureTable(state, SERVICES), Math.floor(left / 2))),
    )
    return [...top, ...stack(width, [NODES, shared]), ...layoutServices(state, { width, height: left - shared })]
  }
  const upperHeight = shareWithSlots(state, Math.max(nodesHeight, measureTable(state, SERVICES)), left)
  return [
    ...top,
    [
      placeAlone(NODES, { width: nodesWidth, height: upperHeight }),
      placeAlone(SERVICES, { width: width - nodesWidth, height: upperHeight }),
    ],
    ...stack(width, [lowerPanel(state), left - upperHeight]),
  ]
}

/** Fits the columns up to RSVD, with hostnames of eight letters. */
const MIN_NODES_WIDTH = 56

/** The nodes have the quorum in their border. They become a table when they get the focus. */
function layoutCompact(state: State, { width, height }: Area, looks: Looks): readonly Band[] {
  const share = height * (currentView(state).focus === 'nodes' ? 0.6 : 0.4)
  const room = hasLowerFocus(state)
    ? Math.min(share, height - 2 * MIN_TABLE_ROWS)
    : Math.min(Math.max(share, height - measureTable(state, SERVICES)), height - MIN_TABLE_ROWS)
  const area = { width, height: Math.max(BORDER_ROWS + 1, Math.floor(room)) }
  const nodesHeight = measureCompactNodes({ state, looks, area })
  return [
    ...stack(width, [COMPACT_NODES, nodesHeight]),
    ...layoutServices(state, { width, height: height - nodesHeight }),
  ]
}

function layoutServices(state: State, { width, height }: Area): readonly Band[] {
  const servicesHeight = shareWithSlots(state, measureTable(state, SERVICES), height)
  return stack(width, [SERVICES, servicesHeight], [lowerPanel(state), height - servicesHeight])
}

/** The height of the lists above the slots. If there is little room, the slots are shown only with the focus. */
function shareWithSlots(state: State, wanted: number, height: number): number {
  if (hasLowerFocus(state))
    return height < 2 * MIN_TABLE_ROWS ? 0 : Math.min(wanted, Math.max(MIN_TABLE_ROWS, Math.floor(height * 0.4)))
  const upper = Math.min(wanted, Math.max(ROWS_BEFORE_SLOTS, Math.floor(height * 0.6)))
  return height - upper < MIN_TABLE_ROWS ? height : upper
}

/** A border, a heading and one row. */
const MIN_TABLE_ROWS = BORDER_ROWS + 2
/** Six services are more important than the slots of one. */
const ROWS_BEFORE_SLOTS = BORDER_ROWS + 7

const measureTable = (state: State, panel: PanelDefinition): number =>
  MIN_TABLE_ROWS - 1 + Math.max(1, panel.rows(state).length)
const lowerPanel = (state: State): PanelDefinition => (currentView(state).focus === 'events' ? EVENTS : SLOTS)
const hasLowerFocus = (state: State): boolean => currentView(state).focus === lowerPanel(state).name

const stack = (width: number, ...panels: readonly (readonly [PanelDefinition, number])[]): readonly Band[] =>
  panels.flatMap(([panel, height]) => (height > 0 ? [[placeAlone(panel, { width, height })]] : []))
