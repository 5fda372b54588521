import type { Area } from '../components/area.ts'
import { type DrawnPanel, drawPanel, titleWidth } from '../components/drawn-panel.ts'
import { span } from '../components/text/row.ts'
import { type Looks, QUIET } from '../components/theme/theme.ts'
import { lacksTasks } from '../state/live-state.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { drawTable } from './draw-table.ts'
import { findMissingObject, MISSING_OBJECT } from './missing-object.ts'
import type { Band, PlacedPanel } from './panel.ts'
import { panelTitle } from './panel-title.ts'
import { findScreen } from './registry.ts'

/** Divides the body of the screen between its panels. */
export function placePanels(state: State, body: Area, looks: Looks): readonly Band[] {
  if (findMissingObject(state) !== null) return [[{ panel: MISSING_OBJECT, area: body, tabs: [] }]]
  const { layout, panels } = findScreen(currentView(state).screen)
  return layout?.(state, body, looks) ?? [[{ panel: panels[0], area: body, tabs: [] }]]
}

export function drawPlaced(state: State, placed: PlacedPanel, looks: Looks): DrawnPanel {
  const { panel, area } = placed
  if (lacksTasks(state) && panel.worksWithoutTasks !== true) return drawWaitingPanel(state, placed, looks)
  const context = { state, area, title: panelTitle(state, placed, titleWidth(area), looks), looks }
  return panel.draw?.(context) ?? drawTable(panel, context)
}

/** The title has no count, which would be 0. */
function drawWaitingPanel(state: State, placed: PlacedPanel, looks: Looks): DrawnPanel {
  const { area } = placed
  const panel = { ...placed.panel, isCounted: false }
  const title = panelTitle(state, { panel, tabs: [] }, titleWidth(area), looks)
  const isFocused = currentView(state).focus === panel.name
  return drawPanel({ area, title, isFocused, rows: [[span('Tasks are still being read…', QUIET)]] })
}
