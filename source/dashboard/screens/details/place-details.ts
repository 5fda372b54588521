import { sum } from '../../../basics/amounts.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { shareFairly } from '../panels/layout.ts'
import type { Detail, PlacedDetail, ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { measureList } from '../panels/rows.ts'

/** Shrinks the first panel of the last band to its rows, and puts details into the room. */
export function addDetails(
  state: State,
  layout: ScreenLayout,
  listDetails: NonNullable<ScreenDefinition['details']>,
): ScreenLayout {
  const [last, ...beside] = layout.bands.at(-1) ?? []
  if (last === undefined || state.swarm.reading === null) return layout
  const { panel, area } = last
  const height = panel.measure?.({ state, area }) ?? measureList(state, panel)
  const room = { width: area.width, height: area.height - height }
  if (room.height < MIN_DETAIL_HEIGHT) return layout
  const shown = layout.bands.flat().map(({ panel }) => panel.name)
  const details = shareRows(listDetails(state, shown), room).map(share => addScrolling(state, share))
  if (details.length === 0) return layout
  return { ...layout, bands: layout.bands.with(-1, [{ ...last, area: { ...area, height }, details }, ...beside]) }
}

/** A detail is left out rather than cut to less. */
const MIN_DETAIL_HEIGHT = BORDER_ROWS + 5

type Share = Omit<PlacedDetail, 'isFocused' | 'offset'>

/** The last detail has the rows that none needs. */
function shareRows(details: readonly Detail[], room: Area): readonly Share[] {
  const wishes = details.map(detail => detail.measure(room.width))
  const heights = shareFairly(wishes, room.height)
  const isCrowded = heights.some((given, index) => given < Math.min(wishes[index] ?? 0, MIN_DETAIL_HEIGHT))
  if (isCrowded || (details.at(-1)?.isChart && sum(wishes) > room.height)) return shareRows(details.slice(0, -1), room)
  return details.map((detail, index) => {
    const height = (heights[index] ?? 0) + (index === details.length - 1 ? room.height - sum(heights) : 0)
    return { detail, height, hiddenRows: Math.max(0, (wishes[index] ?? 0) - height) }
  })
}

/** The list has the focus again when its detail no longer needs scrolling. */
function addScrolling(state: State, share: Share): PlacedDetail {
  const { detailFocus } = currentView(state)
  const isFocused = detailFocus?.name === share.detail.name && share.hiddenRows > 0
  return { ...share, isFocused, offset: isFocused ? Math.min(detailFocus.offset, share.hiddenRows) : 0 }
}
