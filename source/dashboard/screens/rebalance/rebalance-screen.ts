import type { Area } from '../../components/area.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { factsDetail, slotsDetail } from '../details/details.tsx'
import { findPanelNamed, MIN_ROWS_FOR_TWO, placeAlone } from '../panels/layout.ts'
import type { Band, Detail, ScreenDefinition } from '../panels/panel.ts'
import { findSelectedRow } from '../panels/rows.ts'
import { REBALANCE, summariseRebalance } from './rebalance.tsx'
import { PLACEMENT_FACTS } from './rebalance-facts.ts'

const PANELS = [REBALANCE, PLACEMENT_FACTS] as const

export const REBALANCE_SCREEN = {
  name: 'rebalance',
  command: { aliases: ['rb', 'spread'], argument: null, description: 'rebalance tasks across nodes' },
  panels: PANELS,
  layout: (state, body) => ({ top: 0, bands: layoutRebalance(state, body) }),
  details: (state, shown) => {
    const entry = findSelectedRow(state, REBALANCE)?.entry
    return entry === undefined
      ? []
      : [...placementDetails(state, shown), ...slotsDetail(`Slots of ${entry.service.name}`, [entry])]
  },
} as const satisfies ScreenDefinition

const placementDetails = (state: State, shown: readonly string[]): readonly Detail[] =>
  shown.includes(PLACEMENT_FACTS.name) ? [] : [factsDetail(state, 'Placement', PLACEMENT_FACTS.rows(state))]

/** The services, and below them the placement of the selected one. With few rows, they take turns. */
function layoutRebalance(state: State, { width, height }: Area): readonly Band[] {
  const { focus } = currentView(state)
  if (height < MIN_ROWS_FOR_TWO)
    return [[{ panel: findPanelNamed(focus, PANELS) ?? REBALANCE, area: { width, height }, tabs: PANELS }]]
  const share = focus === 'rebalance' ? 0.6 : 0.4
  const rows = summariseRebalance(state).length + REBALANCE.rows(state).length
  const upper = Math.min(rows + ROWS_AROUND_LIST, Math.floor(height * share))
  return [
    [placeAlone(REBALANCE, { width, height: upper })],
    [placeAlone(PLACEMENT_FACTS, { width, height: height - upper })],
  ]
}

/** The border and the headings. */
const ROWS_AROUND_LIST = 3
