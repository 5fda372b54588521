import type { Area } from '../components/area.ts'
import type { TimeScale } from '../components/slots/time-scale.ts'
import { lacksTasks } from '../state/live-state.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { bodySize } from '../state/terminal-size.ts'
import { addDetails } from './details/place-details.ts'
import { placeAlone } from './panels/layout.ts'
import type { ScreenLayout } from './panels/panel.ts'
import { findScreen } from './registry.ts'

/** Divides the body of the screen between its panels. A screen whose object is missing has none. */
export function placePanels(state: State, body: Area): ScreenLayout {
  if (isObjectMissing(state)) return { top: 0, bands: [] }
  const { layout, panels, details } = findScreen(currentView(state).screen)
  const placed = layout?.(state, body) ?? { top: 0, bands: [[placeAlone(panels[0], body)]] }
  return details === undefined || lacksTasks(state) ? placed : addDetails(state, placed, details)
}

/** The body of a list or of the help. A connection problem takes a line above it, and the past takes one below it. */
export function measureBody({ swarm, past, ui }: State): Area {
  const { columns, rows } = bodySize(ui.size, false, Number(swarm.polling.link.kind !== 'live') + Number(past !== null))
  return { width: columns, height: rows }
}

/** Whether the screen is about an object that the last reading does not contain. */
export function isObjectMissing(state: State): boolean {
  const { screen } = currentView(state)
  const cluster = state.swarm.reading?.cluster
  return cluster !== undefined && findScreen(screen).exists?.(screen, cluster) === false
}

/** The scale of the time lines on the screen. `null` if it has none. */
export function findShownScale(state: State): TimeScale | null {
  const { columns, rows } = bodySize(state.ui.size)
  const placed = placePanels(state, { width: columns, height: rows }).bands.flat()
  return placed.flatMap(({ panel, area }) => panel.timeScale?.({ state, area }) ?? [])[0] ?? null
}
