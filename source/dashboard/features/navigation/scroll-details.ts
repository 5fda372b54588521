import type { PlacedDetail } from '../../screens/panels/panel.ts'
import { measureBody, placePanels } from '../../screens/place-panels.ts'
import { panelNames } from '../../screens/registry.ts'
import { withView } from '../../state/change-state.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'

/** The details below a list that do not show all their rows. A page has none: Tab goes through its own panels. */
export function listScrollableDetails(state: State): readonly PlacedDetail[] {
  if (panelNames(currentView(state).screen).length > 1) return []
  return placePanels(state, measureBody(state))
    .bands.flat()
    .flatMap(({ details = [] }) => details.filter(({ hiddenRows }) => hiddenRows > 0))
}

/** Moves the focus through the list and its scrollable details. `null` if there are none. */
export function moveDetailFocus(state: State, direction: 1 | -1): State | null {
  const details = listScrollableDetails(state)
  if (details.length === 0) return null
  const index = details.findIndex(({ isFocused }) => isFocused)
  const next = index < 0 && direction < 0 ? details.at(-1) : details[index + direction]
  return withView(state, { detailFocus: next && { name: next.detail.name, offset: 0 } })
}

/** Scrolls the detail in focus. `null` if the list has the focus. */
export function scrollFocusedDetail(state: State, by: 'row' | 'page' | 'end', direction: 1 | -1): State | null {
  if (currentView(state).detailFocus === undefined) return null
  const focused = listScrollableDetails(state).find(({ isFocused }) => isFocused)
  if (focused === undefined) return null
  const distance = { row: 1, page: Math.floor(focused.height / 2), end: focused.hiddenRows }[by]
  return scrollDetail(state, focused.detail.name, direction * distance)
}

/** Gives a detail the focus and scrolls it, if it can scroll. */
export function scrollDetail(state: State, name: string, rows: number): State {
  const placed = listScrollableDetails(state).find(({ detail }) => detail.name === name)
  if (placed === undefined) return state
  const wanted = Math.max(0, placed.offset + rows)
  // The end stays in sight if the detail grows, or if a banner takes one of its rows.
  const offset = wanted < placed.hiddenRows ? wanted : Number.POSITIVE_INFINITY
  return withView(state, { detailFocus: { name, offset } })
}

export const leaveDetail = (state: State): State =>
  currentView(state).detailFocus === undefined ? state : withView(state, { detailFocus: undefined })
