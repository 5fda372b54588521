import type { Area } from '../../components/area.ts'
import { listWidth } from '../../components/table/list-size.ts'
import { measureColumns, placeColumns, type TableColumn } from '../../components/table/place-columns.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { type Column, MIN_WIDTH_FOR_DOCKER_TITLES, toTableColumns } from './column.ts'
import type { PanelDefinition } from './panel.ts'
import { listRows } from './rows.ts'

/** The columns of a panel with this width: those that the user has configured, and a mark at the sorted one. */
export function listColumns<T>(state: State, panel: PanelDefinition<T>, width: number): readonly TableColumn<T>[] {
  const isNarrow = width < MIN_WIDTH_FOR_DOCKER_TITLES
  return markSorted(toTableColumns(chooseColumns(panel, state), { state, isNarrow }), state, panel)
}

/** The names of the columns that have room. `visible`: the rows on the screen. */
export function listVisibleColumns<T>(
  state: State,
  panel: PanelDefinition<T>,
  area: Pick<Area, 'width'>,
  visible?: readonly T[],
): readonly string[] {
  const measured = measureColumns(
    typesetterOf(state),
    listColumns(state, panel, area.width),
    listRows(state, panel),
    visible,
  )
  return placeColumns(measured, listWidth(area)).map(({ column }) => column.name)
}

/** The columns that the user has configured, in that order. By default all. */
function chooseColumns<T>(
  { name, columns = [], hasFixedColumns }: PanelDefinition<T>,
  state: State,
): readonly Column<T>[] {
  const wanted = state.ui.preferences.columns[name]
  if (wanted === undefined || hasFixedColumns) return columns
  const shown = columns.filter(({ isShown }) => isShown?.(state) !== false)
  const chosen = wanted.flatMap(columnName => shown.find(column => column.name === columnName) ?? [])
  return chosen.length === 0 ? columns : chosen.map(column => ({ ...column, ...REQUESTED }))
}

/** Names are cut to make room for a column that the user has configured or sorted by. */
const REQUESTED = { isMinor: false, yieldsToNames: false }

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
      ? { ...column, ...REQUESTED, title: `${column.title}${sort.isDescending ? descending : ascending}` }
      : column,
  )
}
