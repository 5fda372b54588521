import type { Area } from '../../components/area.ts'
import { BORDER_COLUMNS } from '../../components/area.ts'
import { listWidth, MARKER_COLUMNS } from '../../components/table/list-size.ts'
import type { TableColumn } from '../../components/table/place-columns.ts'
import { measureColumns, placeColumns, sumWidths } from '../../components/table/place-columns.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { Column } from './column.ts'
import { toTableColumns } from './column.ts'
import type { PanelDefinition } from './panel.ts'
import { listRows } from './rows.ts'

/** The columns of a panel with this width: those that the user has configured, and a mark at the sorted one. */
export function listColumns<T>(state: State, panel: PanelDefinition<T>, width: number): readonly TableColumn<T>[] {
  const isNarrow = width < MIN_WIDTH_FOR_DOCKER_TITLES
  return markSorted(toTableColumns(chooseColumns(panel, state), { state, isNarrow }), state, panel)
}

/** From this width on, headings and errors are those of the docker CLI. */
const MIN_WIDTH_FOR_DOCKER_TITLES = 100

/** The names of the columns that have room. */
export function listVisibleColumns<T>(state: State, panel: PanelDefinition<T>, area: Area): readonly string[] {
  const measured = measureColumns(typesetterOf(state), listColumns(state, panel, area.width), listRows(state, panel))
  return placeColumns(measured, listWidth(area)).map(({ column }) => column.name)
}

/** The width of a panel that shows the main columns and cuts no name. It does not depend on the filter. */
export function measurePanelWidth<T>(state: State, panel: PanelDefinition<T>, width: number): number {
  const columns = listColumns(state, panel, width).filter(({ isMinor, isOptional }) => !isMinor && !isOptional)
  const measured = measureColumns(typesetterOf(state), columns, panel.rows(state))
  return sumWidths(measured, 'wholeWidth') + BORDER_COLUMNS + MARKER_COLUMNS
}

/** The columns that the user has configured, in that order. By default all. */
function chooseColumns<T>({ name, columns = [] }: PanelDefinition<T>, state: State): readonly Column<T>[] {
  const wanted = state.ui.preferences.columns[name]
  if (wanted === undefined) return columns
  const shown = columns.filter(({ isShown }) => isShown?.(state) !== false)
  const chosen = wanted.flatMap(columnName => shown.find(column => column.name === columnName) ?? [])
  return chosen.length === 0 ? columns : chosen.map(column => ({ ...column, isMinor: false }))
}

function markSorted<T>(
  columns: readonly TableColumn<T>[],
  state: State,
  panel: PanelDefinition<T>,
): readonly TableColumn<T>[] {
  const sort = currentView(state).sorts[panel.name]
  if (sort === undefined) return columns
  const { ascending, descending } = typesetterOf(state).glyphs
  return columns.map(column =>
    column.name === sort.column
      ? { ...column, isMinor: false, title: `${column.title}${sort.isDescending ? descending : ascending}` }
      : column,
  )
}
