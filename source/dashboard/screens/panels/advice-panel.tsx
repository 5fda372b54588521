import type { ReactNode } from 'react'
import { cutRows } from '../../../text/command.ts'
import { addMargins, type Row, span } from '../../../text/row.ts'
import { KEY, QUIET } from '../../../text/theme/theme.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { wrapFacts } from '../../components/facts/wrap-facts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow } from '../../components/table/list.tsx'
import { formatPosition, visibleWindow } from '../../components/table/list-size.ts'
import { findKeyName, listChangeBindings } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { factsPanel, type PageOptions } from './facts-panel.tsx'
import type { PanelDefinition, PaneProps } from './panel.ts'
import { emptyText, findSelectedId, listRows } from './rows.ts'
import { useClickableRows } from './use-list.ts'

/** Defines a page of causes and fixes, whose facts are wrapped. */
export function advicePanel<Name extends string>(options: PageOptions<Name>): PanelDefinition<Fact, Name> {
  const panel: PanelDefinition<Fact, Name> = factsPanel({
    ...options,
    measure: ({ state, area }) => BORDER_ROWS + countAdviceRows(state, panel, area.width),
    Component: pane => <AdvicePage panel={panel} pane={pane} />,
  })
  return panel
}

export const countAdviceRows = (state: State, panel: PanelDefinition<Fact>, width: number): number =>
  wrapFacts(listRows(state, panel), width, typesetterOf(state)).flat().length

/** Scrolls by rows, because one fact can be higher than the panel. */
function AdvicePage({ panel, pane }: { readonly panel: PanelDefinition<Fact>; readonly pane: PaneProps }): ReactNode {
  const state = useDashboardState()
  const facts = listRows(state, panel)
  const hint = facts.some(({ action }) => action !== undefined) ? drawChoiceHint(state, pane) : []
  const wrapped = wrapFacts(facts, pane.width, useTypesetter(), hint.length > 0)
  const ids = facts.flatMap(({ id }, index) => wrapped[index]?.map(() => id) ?? [])
  const selected = pane.isFocused ? ids.indexOf(findSelectedId(state, panel) ?? '') : -1
  const height = pane.height - BORDER_ROWS
  const window = visibleWindow(ids.length, height, Math.max(0, selected))
  const rows = cutRows(wrapped.flat().slice(window.first), height)
  useClickableRows(panel.name, { top: BORDER_ROWS / 2, ids: ids.slice(window.first, window.end) })
  return (
    <Panel {...pane} position={formatPosition(window, ids.length)} caption={hint}>
      <List
        rows={[...rows.entries()]}
        idOf={([index]) => String(window.first + index)}
        selectedId={String(selected)}
        isFocused={pane.isFocused}
        emptyText={emptyText(state, panel)}
      >
        {([, row]) => <ListRow>{row}</ListRow>}
      </List>
    </Panel>
  )
}

/** Empty if the swarm can't be changed. */
function drawChoiceHint(state: State, { isFocused }: PaneProps): Row {
  const key = findKeyName(listChangeBindings(state), isFocused ? 'open' : 'next-panel')
  if (key === '') return []
  const bullet = span(typesetterOf(state).glyphs.folded, KEY)
  return addMargins(
    isFocused
      ? [span('select a fix marked ', QUIET), bullet, span(' and press ', QUIET), span(key, KEY)]
      : [span(key, KEY), span(' to choose a fix marked ', QUIET), bullet],
  )
}
