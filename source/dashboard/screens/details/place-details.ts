import { sum } from '../../../basics/amounts.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import type { State } from '../../state/state.ts'
import { EVENTS } from '../events/events.tsx'
import { EARLIER_EVENTS, RECENT_EVENTS } from '../events/recent-events.tsx'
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
  const events = shown.includes(EVENTS.name) ? EARLIER_EVENTS : RECENT_EVENTS
  const details = shareRows(listDetails(state, shown), events, room)
  return { ...layout, bands: layout.bands.with(-1, [{ ...last, area: { ...area, height }, details }, ...beside]) }
}

/** A detail is left out rather than cut to less. */
const MIN_DETAIL_HEIGHT = BORDER_ROWS + 5

/** `filler` gets the rows that no detail needs. If they are too few for it, the last detail has them. */
function shareRows(details: readonly Detail[], filler: Detail, { width, height }: Area): readonly PlacedDetail[] {
  const place = (shown: readonly Detail[]): readonly PlacedDetail[] => {
    const wishes = shown.map(detail => detail.measure(width))
    const heights = shareFairly(wishes, height)
    const isCrowded = heights.some((given, index) => given < Math.min(wishes[index] ?? 0, MIN_DETAIL_HEIGHT))
    return isCrowded
      ? place(shown.slice(0, -1))
      : shown.map((detail, index) => ({ detail, height: heights[index] ?? 0 }))
  }
  const placed = place(details)
  const left = height - sum(placed.map(part => part.height))
  const last = placed.at(-1)
  return last === undefined || left >= filler.measure(width)
    ? [...placed, { detail: filler, height: left }]
    : placed.with(-1, { ...last, height: last.height + left })
}
