import { TITLE_COLUMN, titleWidth } from '../components/area.ts'
import type { PlacedPanel } from '../screens/panels/panel.ts'
import { tabAt } from '../screens/panels/panel-title.ts'
import type { ClickableRows } from '../screens/panels/use-list.ts'
import { placePanels } from '../screens/place-panels.ts'
import type { MouseTarget } from '../state/event.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { isTerminalTooSmall } from '../state/terminal-size.ts'
import { layoutCrumbs } from './crumbs-row.ts'
import { layoutDashboard } from './layout-dashboard.ts'

/** The object of a click on this cell of the frame. Columns and rows start at 0. */
export function targetAt(state: State, rows: ClickableRows, column: number, row: number): MouseTarget | null {
  if (isTerminalTooSmall(state.ui.size)) return null
  const { body, bodyTop, isFullScreen } = layoutDashboard(state)
  if (!isFullScreen && row === bodyTop + body.height) return crumbAt(state, column)
  if (state.swarm.reading === null && currentView(state).screen.kind !== 'contexts') return null
  const { top, bands } = placePanels(state, body)
  let y = row - bodyTop - top
  for (const band of bands) {
    let x = column
    for (const placed of band) {
      const { width, height } = placed.area
      if (x >= 0 && x < width && y >= 0 && y < height) return targetInPanel(state, rows, placed, x, y)
      x -= width
    }
    y -= band[0]?.area.height ?? 0
  }
  return null
}

function targetInPanel(state: State, rows: ClickableRows, placed: PlacedPanel, x: number, y: number): MouseTarget {
  const { panel, area } = placed
  if (y === 0) {
    const tab = tabAt(state, placed, titleWidth(area), x - TITLE_COLUMN)
    return tab === null ? { kind: 'panel', panel: panel.name } : { kind: 'tab', panel: tab.name }
  }
  const { ids = [], top = 0 } = rows.get(panel.name) ?? {}
  const id = ids[y - top]
  return id === undefined ? { kind: 'panel', panel: panel.name } : { kind: 'row', panel: panel.name, id }
}

function crumbAt(state: State, column: number): MouseTarget | null {
  const at = column - STRIP_MARGIN
  const crumbs = layoutCrumbs(state, state.ui.size.columns - 2 * STRIP_MARGIN)
  const found = crumbs.find(({ from, width }) => at >= from && at < from + width)
  return found?.depth == null ? null : { kind: 'crumb', depth: found.depth }
}

const STRIP_MARGIN = 1
