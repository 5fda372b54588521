import { TITLE_COLUMN, titleWidth } from '../components/area.ts'
import type { Band, PlacedDetail, PlacedPanel } from '../screens/panels/panel.ts'
import { tabAt } from '../screens/panels/panel-title.ts'
import type { ClickableRows } from '../screens/panels/use-list.ts'
import { placePanels } from '../screens/place-panels.ts'
import { panelNames } from '../screens/registry.ts'
import type { MouseTarget } from '../state/event.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { isTerminalTooSmall } from '../state/terminal-size.ts'
import { typesetterOf } from '../state/typesetting.ts'
import { layoutHeader } from './header.tsx'
import { layoutDashboard } from './layout-dashboard.ts'

/** The object of a click on this cell of the frame. Columns and rows start at 0. */
export function targetAt(state: State, rows: ClickableRows, column: number, row: number): MouseTarget | null {
  if (isTerminalTooSmall(state.ui.size)) return null
  const { body, bodyTop, isFullScreen } = layoutDashboard(state)
  if (!isFullScreen && row === 0) return findTabAt(state, column)
  if (state.swarm.reading === null && currentView(state).screen.kind !== 'contexts') return null
  const { top, bands } = placePanels(state, body)
  return targetInBands(state, rows, bands, column, row - bodyTop - top)
}

function targetInBands(
  state: State,
  rows: ClickableRows,
  bands: readonly Band[],
  column: number,
  y: number,
): MouseTarget | null {
  const [band, ...lower] = bands
  if (band === undefined || y < 0) return null
  const bandHeight = Math.max(...band.map(({ area }) => area.height))
  if (y >= bandHeight && lower.length > 0) return targetInBands(state, rows, lower, column, y - bandHeight)
  let x = column
  for (const placed of band) {
    const { area, details = [], below = [] } = placed
    if (x < area.width && y < area.height) return targetInPanel(state, rows, placed, x, y)
    if (x < area.width)
      return findDetailAt(details, y - area.height) ?? targetInBands(state, rows, below, x, y - area.height)
    x -= area.width
  }
  return null
}

function targetInPanel(
  state: State,
  rows: ClickableRows,
  placed: PlacedPanel,
  x: number,
  y: number,
): MouseTarget | null {
  const { panel, area } = placed
  // The quorum and the charts cannot have the focus.
  if (!panelNames(currentView(state).screen).includes(panel.name)) return null
  if (y === 0) {
    const tab = tabAt(state, placed, titleWidth(area), x - TITLE_COLUMN)
    return tab === null ? { kind: 'panel', panel: panel.name } : { kind: 'tab', panel: tab.name }
  }
  const { ids = [], top = 0 } = rows.get(panel.name) ?? {}
  const id = ids[y - top]
  return id === undefined ? { kind: 'panel', panel: panel.name } : { kind: 'row', panel: panel.name, id }
}

function findDetailAt([first, ...below]: readonly PlacedDetail[], y: number): MouseTarget | null {
  if (first === undefined) return null
  return y < first.height ? { kind: 'detail', name: first.detail.name } : findDetailAt(below, y - first.height)
}

function findTabAt(state: State, column: number): MouseTarget | null {
  let left = column
  for (const { row, target } of layoutHeader(state).tabs) {
    left -= typesetterOf(state).measure(row)
    if (left < 0) return target
  }
  return null
}
