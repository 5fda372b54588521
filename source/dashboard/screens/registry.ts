import { memoize } from '../../basics/memoize.ts'
import { createView, currentView, type ScreenRef, type View } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { CHECKS_SCREEN } from './checks/checks.ts'
import {
  CONFIGS_SCREEN,
  CONTEXTS_SCREEN,
  MAINTENANCE_SCREEN,
  MATRIX_SCREEN,
  NETWORKS_SCREEN,
  NODES_SCREEN,
  OPERATIONS_SCREEN,
  SECRETS_SCREEN,
  SERVICES_SCREEN,
  STACKS_SCREEN,
  TASKS_SCREEN,
  VOLUMES_SCREEN,
} from './details/list-screens.ts'
import { EVENTS } from './events/events.tsx'
import { INSPECT_SCREEN } from './inspect/inspect.tsx'
import { LANES_SCREEN } from './lanes/lanes.tsx'
import { LOGS } from './logs/logs.tsx'
import { NODE_SCREEN } from './node/node.tsx'
import { OVERVIEW_SCREEN } from './overview/overview.tsx'
import { type PanelDefinition, type ScreenDefinition, screenWith } from './panels/panel.ts'
import { findSelectedId, findSelectedRow, listRows } from './panels/rows.ts'
import { REBALANCE_SCREEN } from './rebalance/rebalance-screen.ts'
import { SERVICE_SCREEN } from './service/service.tsx'
import { SLOT_SCREEN } from './slot/slot.ts'
import { STACK_SCREEN } from './stack/stack.tsx'
import { SWARM_FACTS } from './swarm/swarm.tsx'
import { TOP_SCREEN } from './top/top.tsx'
import { TRENDS_SCREEN } from './trends/trends.tsx'

/** All screens. The commands to open them are offered in this order. */
const REGISTERED = [
  OVERVIEW_SCREEN,
  NODES_SCREEN,
  SERVICES_SCREEN,
  TASKS_SCREEN,
  STACKS_SCREEN,
  { ...screenWith(SWARM_FACTS), name: 'swarm' },
  NETWORKS_SCREEN,
  VOLUMES_SCREEN,
  SECRETS_SCREEN,
  CONFIGS_SCREEN,
  CONTEXTS_SCREEN,
  screenWith(EVENTS),
  MATRIX_SCREEN,
  TRENDS_SCREEN,
  TOP_SCREEN,
  CHECKS_SCREEN,
  REBALANCE_SCREEN,
  MAINTENANCE_SCREEN,
  OPERATIONS_SCREEN,
  NODE_SCREEN,
  SERVICE_SCREEN,
  STACK_SCREEN,
  SLOT_SCREEN,
  LANES_SCREEN,
  screenWith(LOGS),
  INSPECT_SCREEN,
] as const

export const SCREENS: readonly ScreenDefinition[] = REGISTERED

/** The screens that a command opens. The dashboard can start with any of them. */
export const FIRST_SCREENS: readonly string[] = [
  ...SCREENS.flatMap(({ name, command }) => (command === undefined ? [] : name)),
  'doctor',
]

type AnyPanel = (typeof REGISTERED)[number]['panels'][number]
export type PanelName = AnyPanel['name']
export type RowOf<Name extends PanelName> =
  Extract<AnyPanel, { name: Name }> extends PanelDefinition<infer T> ? T : never

const SCREEN_BY_NAME: ReadonlyMap<string, ScreenDefinition> = new Map(SCREENS.map(screen => [screen.name, screen]))
const PANEL_BY_NAME: ReadonlyMap<string, PanelDefinition> = new Map(
  SCREENS.flatMap(({ panels }) => panels.map(panel => [panel.name, panel])),
)

export function findScreen({ kind }: Pick<ScreenRef, 'kind'>): ScreenDefinition {
  const screen = SCREEN_BY_NAME.get(kind)
  if (screen === undefined) throw new Error(`There is no screen ${kind}`)
  return screen
}

export function findPanel(name: string): PanelDefinition {
  const panel = PANEL_BY_NAME.get(name)
  if (panel === undefined) throw new Error(`There is no panel ${name}`)
  return panel
}

/** The panels that can have the focus, in the order of Tab. */
export const panelNames = (screen: Pick<ScreenRef, 'kind'>): readonly string[] =>
  findScreen(screen).panels.map(({ name }) => name)

/** The screen as on its first visit. */
export function openView(screen: ScreenRef): View {
  const { panels, firstFocus = panels[0].name, firstSorts = {} } = findScreen(screen)
  return { ...createView(screen, firstFocus), sorts: firstSorts }
}

/** The view that the dashboard starts with. `null` for the overview, which is always there. */
export function firstView(screen: string): View | null {
  if (screen === 'doctor') return { ...openView({ kind: 'checks' }), mayLogIn: true }
  return screen === 'overview' ? null : openView({ kind: screen })
}

/** The panel that has the focus. */
export const focusedPanel = (state: State): PanelDefinition => findPanel(currentView(state).focus)

export function selectedRow<Name extends PanelName>(state: State, name: Name): RowOf<Name> | null {
  return findSelectedRow(state, findPanel(name)) as RowOf<Name> | null
}

export const selectedId = (state: State, name: string): string | null => findSelectedId(state, findPanel(name))

/** The IDs of the rows as on the screen. */
export const rowIds = (state: State, name: string): readonly string[] =>
  idsOf(findPanel(name))(listRows(state, findPanel(name)))

/** Also the rows that a filter hides. */
export const allIds = (state: State, name: string): ReadonlySet<string> =>
  new Set(idsOf(findPanel(name))(findPanel(name).rows(state)))

const idsOf = memoize((panel: PanelDefinition) =>
  memoize((rows: readonly unknown[]): readonly string[] => rows.map(row => panel.idOf(row))),
)

/** The fields that a filter of the focused panel can name. None if it has no rows. */
export function fieldNames(state: State): readonly string[] {
  const panel = focusedPanel(state)
  const [first] = panel.rows(state)
  return first === undefined ? [] : Object.keys(panel.fieldsOf(first, state))
}

/** The columns that the panel can be sorted by. */
export const sortableColumns = ({ columns = [] }: PanelDefinition): readonly string[] =>
  columns.flatMap(({ name, sortBy }) => (sortBy === undefined ? [] : [name]))

/** The panels whose columns the user can choose, with the names of these columns. */
export const CONFIGURABLE_TABLES: ReadonlyMap<string, readonly string[]> = new Map(
  [...PANEL_BY_NAME.values()].flatMap(({ name, columns = [], hasFixedColumns = false }) => {
    const names = columns.flatMap(({ name, cell, sortBy }) =>
      cell === undefined || sortBy === undefined ? [] : [name],
    )
    return hasFixedColumns || names.length === 0 ? [] : [[name, names]]
  }),
)
