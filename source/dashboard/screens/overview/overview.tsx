import type { ReactNode } from 'react'
import type { Area } from '../../components/area.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { EVENTS } from '../events/events.tsx'
import { NODES } from '../nodes/nodes.tsx'
import { placeAlone } from '../panels/layout.ts'
import type { Band, PanelDefinition, ScreenDefinition, ScreenLayout, ScreenProps } from '../panels/panel.ts'
import { Panes } from '../panels/panes.tsx'
import { measurePanelWidth } from '../panels/table-columns.ts'
import { SLOTS } from '../service/slots-panel.tsx'
import { SERVICES } from '../services/services.tsx'
import { COMPACT_NODES, measureCompactNodes } from './compact-nodes.tsx'
import { measureProblemsHeight, ProblemsPanel } from './problems-panel.tsx'
import { measureQuorumHeight, QuorumPanel } from './quorum.tsx'

/** The first screen: problems, managers, nodes, services, and the slots of the selected service. */
export const OVERVIEW_SCREEN = {
  name: 'overview',
  command: { aliases: ['home', 'pulse'], argument: null, description: 'overview' },
  panels: [NODES, SERVICES, SLOTS, EVENTS],
  firstFocus: 'services',
  layout: layoutOverview,
  Component: Overview,
} as const satisfies ScreenDefinition

function Overview({ body }: ScreenProps): ReactNode {
  const { problemsHeight, quorumHeight, bands } = layoutOverview(useDashboardState(), body)
  return (
    <>
      {problemsHeight > 0 && <ProblemsPanel width={body.width} height={problemsHeight} />}
      {quorumHeight > 0 && <QuorumPanel width={body.width} height={quorumHeight} />}
      <Panes bands={bands} />
    </>
  )
}

type OverviewLayout = ScreenLayout & { readonly problemsHeight: number; readonly quorumHeight: number }

/**
 * The arrangement depends on the size of the terminal and of the swarm. Problems and the selection only change the
 * heights.
 */
function layoutOverview(state: State, body: Area): OverviewLayout {
  const { width } = body
  const problemsHeight = measureProblemsHeight(state, { width, height: Math.floor(body.height * PROBLEMS_SHARE) })
  const canStack =
    width >= STACKED_COLUMNS &&
    measureTable(state, NODES) + measureTable(state, SERVICES) + ROWS_BESIDE_TABLES <= body.height
  const prefersStack = canStack && width < VERY_WIDE_COLUMNS
  const nodesWidth = prefersStack || body.height < MIN_ROWS_FOR_QUORUM ? null : measureNodesWidth(state, body)
  const hasQuorum = canStack || nodesWidth !== null
  const quorumHeight = hasQuorum ? measureQuorumHeight(state, width) : 0
  const top = problemsHeight + quorumHeight
  const rest = { width, height: body.height - top }
  const bands = hasQuorum ? layoutTables(state, rest, nodesWidth) : layoutCompact(state, rest)
  return { top, bands, problemsHeight, quorumHeight }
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
function measureNodesWidth(state: State, { width }: Area): number | null {
  if (width < WIDE_COLUMNS) return null
  const half = Math.floor(width / 2)
  const room = width - measurePanelWidth(state, SERVICES, half) - UPDATE_COLUMNS
  const needed = measurePanelWidth(state, NODES, half)
  return needed > room ? null : Math.min(room, Math.max(needed, MIN_NODES_WIDTH, Math.floor(width * 0.4)))
}

/** Kept free for `updating 1/4`, so that an update does not change the arrangement. */
const UPDATE_COLUMNS = 14

/** `nodesWidth`: `null` puts the nodes above the services. */
function layoutTables(state: State, { width, height }: Area, nodesWidth: number | null): readonly Band[] {
  const nodesHeight = measureTable(state, NODES)
  if (nodesWidth === null) {
    const shared = Math.min(
      nodesHeight,
      Math.max(MIN_TABLE_ROWS, height - Math.min(measureTable(state, SERVICES), Math.floor(height / 2))),
    )
    return [...stack(width, [NODES, shared]), ...layoutServices(state, { width, height: height - shared })]
  }
  const upperHeight = shareWithSlots(state, Math.max(nodesHeight, measureTable(state, SERVICES)), height)
  return [
    [
      placeAlone(NODES, { width: nodesWidth, height: upperHeight }),
      placeAlone(SERVICES, { width: width - nodesWidth, height: upperHeight }),
    ],
    ...stack(width, [lowerPanel(state), height - upperHeight]),
  ]
}

/** Fits the columns up to RSVD, with hostnames of eight letters. */
const MIN_NODES_WIDTH = 56

/** The nodes have the quorum in their border. They become a table when they get the focus. */
function layoutCompact(state: State, { width, height }: Area): readonly Band[] {
  const share = height * (currentView(state).focus === 'nodes' ? 0.6 : 0.4)
  const room = hasLowerFocus(state)
    ? Math.min(share, height - 2 * MIN_TABLE_ROWS)
    : Math.min(Math.max(share, height - measureTable(state, SERVICES)), height - MIN_TABLE_ROWS)
  const area = { width, height: Math.max(BORDER_ROWS + 1, Math.floor(room)) }
  const nodesHeight = measureCompactNodes(state, area)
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
