import { joinRows, type Row, type Span, span } from '../../../text/row.ts'
import { QUIET, titleLook, WARNING } from '../../../text/theme/theme.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { PanelDefinition, PlacedPanel } from './panel.ts'
import { findFilter, listRows } from './rows.ts'

/**
 * The title of a panel: `Nodes 5`, or `Nodes 3/5 </w1>` with a filter. If several panels take turns in the same place, all
 * of their titles, with brackets around the visible one. If these do not fit, only its neighbours or only its own.
 */
export function panelTitle(state: State, { panel, tabs }: Omit<PlacedPanel, 'area'>, width: number): Row {
  if (tabs.length < 2) return ownTitle(state, panel, panel.longTitle)
  const titles = chooseTabs(state, panel, tabs, width)
  return joinRows(
    titles.map(({ row }) => row),
    TAB_GAP,
  )
}

/** The panel whose title is in this column. */
export function tabAt(
  state: State,
  { panel, tabs }: Omit<PlacedPanel, 'area'>,
  width: number,
  column: number,
): PanelDefinition | null {
  let left = 0
  for (const tab of tabs.length < 2 ? [] : chooseTabs(state, panel, tabs, width)) {
    const cells = typesetterOf(state).measure(tab.row)
    if (column >= left && column < left + cells) return tab.panel
    left += cells + TAB_GAP.text.length
  }
  return null
}

const TAB_GAP = span('  ')

/** `panel`: `null` for the sign that there are more. */
type Tab = { readonly panel: PanelDefinition | null; readonly row: Row }

function chooseTabs(
  state: State,
  panel: PanelDefinition,
  tabs: readonly PanelDefinition[],
  width: number,
): readonly Tab[] {
  const currentIndex = tabs.indexOf(panel)
  const choices = [tabs.length, 1, 0].map(reach => tabsWithin(state, tabs, currentIndex, reach))
  const widthOf = (named: readonly Tab[]) =>
    typesetterOf(state).measure(
      joinRows(
        named.map(({ row }) => row),
        TAB_GAP,
      ),
    )
  return choices.find(named => widthOf(named) <= width) ?? [{ panel, row: ownTitle(state, panel) }]
}

/** `reach`: the number of titles on each side. */
function tabsWithin(
  state: State,
  tabs: readonly PanelDefinition[],
  currentIndex: number,
  reach: number,
): readonly Tab[] {
  const first = Math.max(0, currentIndex - reach)
  const end = Math.min(tabs.length, currentIndex + reach + 1)
  const named = tabs.slice(first, end).map((panel, index): Tab => {
    const title = ownTitle(state, panel)
    const isOpen = first + index === currentIndex
    return { panel, row: isOpen ? [span('['), ...title, span(']')] : title.map(quieten) }
  })
  const more: Tab = { panel: null, row: [span('…', QUIET)] }
  return [...(first > 0 ? [more] : []), ...named, ...(end < tabs.length ? [more] : [])]
}

/** A closed tab is quiet. Its filter stays a warning. */
const quieten = ({ text, look }: Span): Span => span(text, look === WARNING ? look : QUIET)

/** `longTitle`: replaces the title and the count. */
function ownTitle(state: State, panel: PanelDefinition, longTitle?: (state: State) => string): Row {
  const filter = findFilter(state, panel.name)
  const isFocused = currentView(state).focus === panel.name
  const shortTitle = typeof panel.title === 'string' ? panel.title : panel.title(state)
  const title = longTitle?.(state) ?? shortTitle
  const isCounted = panel.isCounted === true && longTitle === undefined
  const count = isCounted ? panel.rows(state).length : 0
  if (filter.text !== '') {
    const counts = isCounted ? ` ${listRows(state, panel).length}/${count}` : ''
    return [span(`${title}${counts} `, titleLook(isFocused)), span(`</${filter.text}>`, WARNING)]
  }
  return [span(isCounted ? `${title} ${count}` : title, titleLook(isFocused))]
}
