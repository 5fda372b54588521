import { TITLE_COLUMN, titleWidth } from '../components/drawn-panel.ts'
import type { Looks, TerminalLooks } from '../components/theme/theme.ts'
import type { PlacedPanel } from '../screens/panel.ts'
import { tabAt } from '../screens/panel-title.ts'
import { drawPlaced, placePanels } from '../screens/place-panels.ts'
import { panelNames } from '../screens/registry.ts'
import type { MouseTarget } from '../state/event.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { isTerminalTooSmall } from '../state/terminal-size.ts'
import { layoutCrumbs } from './crumbs-row.ts'
import { layoutDashboard } from './layout-dashboard.ts'

/** The object of a click on this cell of the frame. Columns and rows start at 0. */
export function targetAt(state: State, terminal: TerminalLooks, column: number, row: number): MouseTarget | null {
  if (isTerminalTooSmall(state.ui.size)) return null
  const looks: Looks = { ...terminal, theme: state.ui.preferences.theme }
  const { body, bodyTop, isFullScreen } = layoutDashboard(state, looks)
  if (!isFullScreen && row === bodyTop + body.height) return crumbAt(state, column, looks)
  if (state.swarm.reading === null && currentView(state).screen.kind !== 'contexts') return null
  let top = bodyTop
  for (const band of placePanels(state, body, looks)) {
    const height = band[0]?.area.height ?? 0
    if (row >= top && row < top + height) return targetInBand(state, band, column, row - top, looks)
    top += height
  }
  return null
}

function targetInBand(
  state: State,
  band: readonly PlacedPanel[],
  column: number,
  row: number,
  looks: Looks,
): MouseTarget | null {
  let left = 0
  for (const placed of band) {
    const { width } = placed.area
    if (column >= left && column < left + width) return targetInPanel(state, placed, column - left, row, looks)
    left += width
  }
  return null
}

function targetInPanel(
  state: State,
  placed: PlacedPanel,
  column: number,
  row: number,
  looks: Looks,
): MouseTarget | null {
  const { panel, area } = placed
  if (!panelNames(currentView(state).screen).includes(panel.name)) return null
  if (row === 0) {
    const tab = tabAt(state, placed, titleWidth(area), column - TITLE_COLUMN, looks)
    return tab === null ? { kind: 'panel', panel: panel.name } : { kind: 'tab', panel: tab.name }
  }
  const { ids = [], top = 0 } = drawPlaced(state, placed, looks)
  const id = ids[row - top]
  return id === undefined ? { kind: 'panel', panel: panel.name } : { kind: 'row', panel: panel.name, id }
}

function crumbAt(state: State, column: number, looks: Looks): MouseTarget | null {
  const at = column - STRIP_MARGIN
  const crumbs = layoutCrumbs(state, state.ui.size.columns - 2 * STRIP_MARGIN, looks)
  const found = crumbs.find(({ from, width }) => at >= from && at < from + width)
  return found?.depth == null ? null : { kind: 'crumb', depth: found.depth }
}

const STRIP_MARGIN = 1
