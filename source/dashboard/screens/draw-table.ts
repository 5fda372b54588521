import type { DrawnPanel } from '../components/drawn-panel.ts'
import { drawList, type ListProps, listWidth } from '../components/table/list.ts'
import {
  type DrawnColumn,
  headerRow,
  itemRow,
  measureTable,
  type PlacedColumn,
  placeColumns,
} from '../components/table/table.ts'
import { glyphsOf, type Looks } from '../components/theme/theme.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { type Column, toDrawnColumns } from './column.ts'
import type { PanelContext, PanelDefinition, PanelPlace } from './panel.ts'
import { emptyText, findSelectedId, listRows } from './rows.ts'

/** `emptyText`: if it differs from the panel's. `marks`: if they are not those of the view. */
type Extras<T> = Partial<Pick<ListProps<T>, 'note' | 'showsPosition' | 'above' | 'below' | 'marks' | 'emptyText'>>

/** Draws the panel as a table, with the selection, marks, order and filter of the view. */
export function drawTable<T>(panel: PanelDefinition<T>, context: PanelContext, extras: Extras<T> = {}): DrawnPanel {
  const { looks } = context
  const placed = placeTableColumns(panel, context)
  return drawList({
    ...listProps(panel, context),
    header: headerRow(placed, looks),
    rowOf: item => itemRow(placed, item, looks),
    ...extras,
  })
}

/** The columns that have room, with their widths. */
export function placeTableColumns<T>(panel: PanelDefinition<T>, place: PanelPlace): readonly PlacedColumn<T>[] {
  const { state, area, looks } = place
  return placeColumns(listColumns(panel, place), listRows(state, panel), listWidth(area), looks, panel.rows(state))
}

/** The width of a panel that shows the main columns and cuts no name. It does not depend on the filter. */
export function measurePanelWidth<T>(panel: PanelDefinition<T>, place: PanelPlace): number {
  const { state, area, looks } = place
  return measureTable(listColumns(panel, place), panel.rows(state), looks) + area.width - listWidth(area)
}

function listColumns<T>(panel: PanelDefinition<T>, { state, area, looks }: PanelPlace): readonly DrawnColumn<T>[] {
  const isNarrow = area.width < MIN_WIDTH_FOR_DOCKER_TITLES
  return markSorted(toDrawnColumns(chooseColumns(panel, state), { state, looks, isNarrow }), state, panel, looks)
}

/** From this width on, headings and errors are those of the docker CLI. */
const MIN_WIDTH_FOR_DOCKER_TITLES = 100

/** The properties of a list that do not depend on the content of its rows. */
export function listProps<T>(panel: PanelDefinition<T>, { state, area, title, looks }: PanelContext) {
  const { focus, marks } = currentView(state)
  return {
    area,
    title,
    looks,
    items: listRows(state, panel),
    idOf: (row: T) => panel.idOf(row),
    selectedId: findSelectedId(state, panel),
    marks: marks[panel.name] ?? [],
    isFocused: focus === panel.name,
    emptyText: emptyText(state, panel),
  }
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
  columns: readonly DrawnColumn<T>[],
  state: State,
  panel: PanelDefinition<T>,
  looks: Looks,
): readonly DrawnColumn<T>[] {
  const sort = currentView(state).sorts[panel.name]
  if (sort === undefined) return columns
  const { ascending, descending } = glyphsOf(looks)
  return columns.map(column =>
    column.name === sort.column
      ? { ...column, isMinor: false, title: `${column.title}${sort.isDescending ? descending : ascending}` }
      : column,
  )
}
