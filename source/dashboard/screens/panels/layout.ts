import type { Area } from '../../components/area.ts'
import type { Band, PanelDefinition, PlacedPanel, ScreenLayout } from './panel.ts'

/** Places a panel that does not take turns with others. */
export const placeAlone = (panel: PanelDefinition, area: Area): PlacedPanel => ({ panel, area, tabs: [] })

export const listPlacedPanels = ({ bands }: ScreenLayout): readonly PlacedPanel[] =>
  bands.flat().flatMap(placed => [placed, ...(placed.below?.flat() ?? [])])

/** From this width on, the facts about an object are beside its tasks. */
export const WIDE_COLUMNS = 150

/** With fewer rows, only one panel is visible at a time. */
export const MIN_ROWS_FOR_TWO = 14

export const summaryHeight = ({ height }: Area, extraRows = 0): number => (height >= 16 ? 5 + extraRows : 3)

type Share = Omit<PlacedPanel, 'area'>

export function placeSideBySide({ width, height }: Area, left: Share, right: Share): Band {
  const leftWidth = Math.ceil(width * (width < 200 ? 0.58 : 0.52))
  return [
    { ...left, area: { width: leftWidth, height } },
    { ...right, area: { width: width - leftWidth, height } },
  ]
}

export type Parts = {
  /** Stays above. `rows`: how many it has. */
  readonly upper: PanelDefinition
  readonly rows: number
  /** Take turns below it. The first is shown while the focus is elsewhere. */
  readonly lower: readonly [PanelDefinition, ...PanelDefinition[]]
  /** Take turns beside the lower panels, or with them if the terminal is not wide enough. */
  readonly beside: readonly PanelDefinition[]
  readonly shownBeside: PanelDefinition | null
  /** In addition to the usual three. */
  readonly extraSummaryRows?: number
}

/** Below a summary: one panel that stays, and others that take turns below it. */
export function layoutTwo(body: Area, focus: string, parts: Parts): ScreenLayout {
  const { upper, rows, lower, beside } = parts
  const { width } = body
  const top = summaryHeight(body, parts.extraSummaryRows)
  const height = body.height - top
  const panels = [upper, ...lower, ...beside]
  if (height < MIN_ROWS_FOR_TWO) {
    return { top, bands: [[{ panel: findPanelNamed(focus, panels) ?? upper, area: { width, height }, tabs: panels }]] }
  }
  const share = focus === upper.name ? 0.6 : findPanelNamed(focus, beside) !== undefined ? SHARE_ABOVE_PAGE : 0.4
  const upperHeight = Math.min(Math.max(3, rows + 2), Math.floor(height * share))
  const area = { width, height: height - upperHeight }
  return { top, bands: [[placeAlone(upper, { width, height: upperHeight })], lowerBand(area, focus, parts)] }
}

function lowerBand(area: Area, focus: string, { lower, beside, shownBeside }: Parts): Band {
  const all = [...lower, ...beside]
  if (shownBeside === null || area.width < WIDE_COLUMNS) {
    return [{ panel: findPanelNamed(focus, all) ?? lower[0], area, tabs: all }]
  }
  return placeSideBySide(
    area,
    { panel: findPanelNamed(focus, lower) ?? lower[0], tabs: lower },
    { panel: findPanelNamed(focus, beside) ?? shownBeside, tabs: beside },
  )
}

export const findPanelNamed = (name: string, panels: readonly PanelDefinition[]): PanelDefinition | undefined =>
  panels.find(panel => panel.name === name)

/** The share of the upper panel while a page of facts below it has the focus. */
const SHARE_ABOVE_PAGE = 0.3

/** Panels of equal width, side by side. */
export function shareWidth(panels: readonly PanelDefinition[], { width, height }: Area): Band {
  const edgeOf = (index: number) => Math.round((width * index) / panels.length)
  return panels.map((panel, index) => placeAlone(panel, { width: edgeOf(index + 1) - edgeOf(index), height }))
}

/** Shares `total` rows: small wishes are met, and the others get equal parts of the rest. */
export function shareFairly(wishes: readonly number[], total: number): readonly number[] {
  const shares = wishes.map(() => 0)
  let left = total
  for (const [served, [index, wish]] of [...wishes.entries()].toSorted(([, one], [, other]) => one - other).entries()) {
    const share = Math.min(wish, Math.floor(left / (wishes.length - served)))
    shares[index] = share
    left -= share
  }
  return shares
}
