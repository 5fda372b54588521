import { createContext, use, useLayoutEffect } from 'react'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import type { ListProps } from '../../components/table/list.tsx'
import { formatPosition, visibleWindow } from '../../components/table/list-size.ts'
import type { TableProps } from '../../components/table/table.tsx'
import { currentView } from '../../state/screen.ts'
import type { PanelDefinition, PaneProps } from './panel.ts'
import { emptyText, findSelectedId, listRows } from './rows.ts'
import { listColumns } from './table-columns.ts'

/** `position`: for the border of the panel. */
export type ConnectedList<T> = Required<ListProps<T>> & { readonly position: string }

type ListOptions = {
  /** The rows of the panel before and after the list. A footer counts as after it. */
  readonly above?: number
  readonly below?: number
  /** The lines that each row takes. Omitted: 1. */
  readonly rowHeight?: number
  /** The rows that have a blank line above them. Only for a list that fits into its panel with them. */
  readonly gaps?: readonly string[]
  /** Replaces the user's selection. */
  readonly selectedId?: string | null
}

/** The props of a `<List>` with the rows of a panel, and the selection, marks, order and filter of the view. */
export function useList<T>(panel: PanelDefinition<T>, pane: PaneProps, options: ListOptions = {}): ConnectedList<T> {
  const state = useDashboardState()
  const { above = 0, below = 0, rowHeight = 1, gaps = [], selectedId = findSelectedId(state, panel) } = options
  const rows = listRows(state, panel)
  const idOf = (row: T) => panel.idOf(row)
  const height = Math.max(0, pane.height - BORDER_ROWS - above - below)
  const selected = selectedId === null ? 0 : rows.findIndex(row => idOf(row) === selectedId)
  const window = visibleWindow(rows.length, Math.floor(height / rowHeight), Math.max(0, selected))
  const visibleIds = rows.slice(window.first, window.end).map(idOf)
  const ids = visibleIds.flatMap(id => Array<string>(rowHeight + Number(gaps.includes(id))).fill(id))
  useClickableRows(panel.name, { top: BORDER_ROWS / 2 + above, ids })
  return {
    rows,
    idOf,
    window,
    height,
    gaps,
    selectedId,
    marks: currentView(state).marks[panel.name] ?? [],
    isFocused: pane.isFocused,
    emptyText: emptyText(state, panel),
    position: formatPosition(window, rows.length),
  }
}

/** The same for a `<Table>`, with the columns of the panel. */
export function useTable<T>(
  panel: PanelDefinition<T>,
  pane: PaneProps,
  options: ListOptions = {},
): ConnectedList<T> & TableProps<T> {
  const state = useDashboardState()
  const list = useList(panel, pane, { ...options, above: (options.above ?? 0) + HEADING_ROWS })
  return { ...list, columns: listColumns(state, panel, pane.width), allRows: panel.rows(state) }
}

const HEADING_ROWS = 1

/** The identities of the visible rows of a list. The first is in row `top` of its panel. */
type VisibleRows = { readonly top: number; readonly ids: readonly string[] }

/** By the name of the panel. Each list reports its rows, because they depend on the height of its footer. */
export type ClickableRows = Map<string, VisibleRows>

/** Null in frames without a mouse. */
export const ClickableRowsContext = createContext<ClickableRows | null>(null)

export function useClickableRows(panel: string, rows: VisibleRows): void {
  const clickable = use(ClickableRowsContext)
  useLayoutEffect(() => {
    clickable?.set(panel, rows)
    return () => void clickable?.delete(panel)
  })
}
