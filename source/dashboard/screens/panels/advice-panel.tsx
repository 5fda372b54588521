import type { ReactNode } from 'react'
import { sum } from '../../../basics/amounts.ts'
import { cutRows } from '../../../text/command.ts'
import { addMargins, type Row, span } from '../../../text/row.ts'
import { KEY, QUIET } from '../../../text/theme/theme.ts'
import { BORDER_ROWS, NOTE_MARGIN, titleWidth } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { wrapFacts } from '../../components/facts/wrap-facts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow } from '../../components/table/list.tsx'
import { formatPosition, type Window } from '../../components/table/list-size.ts'
import { findKeyName, listChangeBindings } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { factsPanel, type PageOptions } from './facts-panel.tsx'
import type { PanelDefinition, PaneProps } from './panel.ts'
import { emptyText, findSelectedId, listRows } from './rows.ts'
import { useClickableRows } from './use-list.ts'

/** Draws the right end of the upper border in `width` cells. */
type DrawNote = (state: State, width: number) => Row

type AdvicePageProps = {
  readonly panel: PanelDefinition<Fact>
  readonly pane: PaneProps
  readonly note: DrawNote | undefined
}

/** Defines a page of causes and fixes, whose facts are wrapped. */
export function advicePanel<Name extends string>({
  note,
  ...options
}: PageOptions<Name> & { readonly note?: DrawNote }): PanelDefinition<Fact, Name> {
  const panel: PanelDefinition<Fact, Name> = factsPanel({
    ...options,
    measure: ({ state, area }) => BORDER_ROWS + countAdviceRows(state, panel, area.width),
    Component: pane => <AdvicePage panel={panel} pane={pane} note={note} />,
  })
  return panel
}

/** Has room for the highest fact that can be unfolded, so that the panel keeps its height while the selection moves. */
export function countAdviceRows(state: State, panel: PanelDefinition<Fact>, width: number): number {
  const facts = listRows(state, panel)
  const measure = (all: readonly Fact[]) => wrapFacts(all, width, typesetterOf(state)).map(rows => rows.length)
  const [folded, unfolded] = [measure(facts), measure(facts.map(({ isFolded: _, ...fact }) => fact))]
  return sum(folded) + Math.max(0, ...unfolded.map((height, index) => height - (folded[index] ?? 0)))
}

/** Scrolls by whole facts, so that no command is shown without the warnings above it. */
function AdvicePage({ panel, pane, note }: AdvicePageProps): ReactNode {
  const state = useDashboardState()
  const facts = listRows(state, panel)
  const hint = facts.some(({ action }) => action !== undefined) ? drawChoiceHint(state, pane) : []
  const selectedId = findSelectedId(state, panel)
  const wrapped = wrapFacts(facts, pane.width, useTypesetter(), { selectedId, canAct: hint.length > 0 })
  const ids = facts.flatMap(({ id }, index) => wrapped[index]?.map(() => id) ?? [])
  const selected = pane.isFocused ? ids.indexOf(selectedId ?? '') : -1
  const height = pane.height - BORDER_ROWS
  const window = findWindow(ids, height, selected)
  const rows = cutRows(wrapped.flat().slice(window.first), height)
  useClickableRows(panel.name, { top: BORDER_ROWS / 2, ids: ids.slice(window.first, window.end) })
  const position = formatPosition(window, ids.length)
  const noteWidth = titleWidth(pane) - typesetterOf(state).measure([...pane.title, span(`${position}  `)]) - NOTE_MARGIN
  return (
    <Panel {...pane} note={note?.(state, noteWidth)} position={position} caption={hint}>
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

/**
 * The rows that show the selected fact in full, and as many facts above it as fit. `ids`: the fact of each row.
 * `selected`: the first row of that fact, or -1.
 */
function findWindow(ids: readonly string[], height: number, selected: number): Window {
  const selectedEnd = selected < 0 ? 0 : ids.lastIndexOf(ids[selected] ?? '') + 1
  const beginsFact = (row: number): boolean => ids[row] !== ids[row - 1]
  const fitsWithSelected = (row: number): boolean => row === selected || selectedEnd - row <= height
  const first = [...ids.keys()].find(row => beginsFact(row) && fitsWithSelected(row)) ?? 0
  return { first, end: Math.min(ids.length, first + height) }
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
