import QuickLRU from 'quick-lru'
import { memoizeLast } from '../../../basics/memoize.ts'
import { compareNaturally } from '../../../basics/text.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { textOfCell } from '../../components/table/place-columns.ts'
import { type Filter, NO_FILTER, passesFilter, searchesProblems } from '../../state/filter.ts'
import { currentView, type Sort } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { problemsOf } from '../problems/problems.ts'
import { MIN_WIDTH_FOR_DOCKER_TITLES } from './column.ts'
import { isTable, type PanelDefinition } from './panel.ts'

/** The rows as on the screen. */
export function listRows<T>(state: State, panel: PanelDefinition<T>): readonly T[] {
  const sort = currentView(state).sorts[panel.name]
  return arrangeRows(panel, panel.rows(state), { filter: findFilter(state, panel.name), sort }, state)
}

/** The filter applies to the panel that has the focus. On the overview, problems are searched in both lists. */
export function findFilter(state: State, panel: string): Filter {
  const { screen, focus, filter } = currentView(state)
  const isShared =
    screen.kind === 'overview' && LISTS.includes(focus) && LISTS.includes(panel) && searchesProblems(filter)
  return focus === panel || isShared ? filter : NO_FILTER
}

const LISTS: readonly string[] = ['nodes', 'services']

/** The ID of the selected row: the user's selection if it is still there, otherwise usually the first. */
export function findSelectedId<T>(state: State, panel: PanelDefinition<T>): string | null {
  const rows = listRows(state, panel)
  const chosen = currentView(state).selection[panel.name] ?? panel.preselected?.(state) ?? null
  if (chosen !== null && findRow(rows, panel, chosen) !== undefined) return chosen
  const [first] = rows
  return first === undefined ? null : panel.idOf(first)
}

export function findSelectedRow<T>(state: State, panel: PanelDefinition<T>): T | null {
  const id = findSelectedId(state, panel)
  return id === null ? null : ((findRow(listRows(state, panel), panel, id) as T | undefined) ?? null)
}

/** One frame asks for the selected row many times, and a list can have 100,000 rows. */
const findRow = memoizeLast((rows: readonly unknown[], panel: PanelDefinition, id: string) =>
  rows.find(row => panel.idOf(row) === id),
)

/** An empty list says if that is because of the filter. */
export function emptyText<T>(state: State, { name, empty }: PanelDefinition<T>): string {
  const filter = findFilter(state, name)
  if (filter.text === '') return typeof empty === 'string' ? empty : empty(state)
  return formatOtherMatches(state, name, filter) ?? `Nothing matches </${filter.text}>: Esc clears the filter`
}

/** `Only the node w1 matches`. Searches the names of the nodes and services, unless the list has those. */
function formatOtherMatches({ swarm: { reading } }: State, panel: string, filter: Filter): string | null {
  const isText = filter.terms.length > 0 && filter.terms.every(({ key, isNegated }) => key === '' && !isNegated)
  if (reading === null || !isText) return null
  const { nodes, services } = reading.cluster
  const search = (noun: string, names: readonly string[]) => ({
    noun,
    found: panel === `${noun}s` ? [] : names.filter(name => passesFilter(filter, { name })),
  })
  const { noun, found = [] } =
    [
      search(
        'node',
        nodes.map(({ name }) => name),
      ),
      search(
        'service',
        services.map(({ service }) => service.name),
      ),
    ].find(({ found }) => found.length > 0) ?? {}
  if (noun === undefined) return null
  return found.length === 1 ? `Only the ${noun} ${found[0]} matches` : `Only ${found.length} ${noun}s match`
}

function arrangeRows<T>(
  panel: PanelDefinition<T>,
  all: readonly T[],
  { filter, sort }: { readonly filter: Filter; readonly sort: Sort | undefined },
  state: State,
): readonly T[] {
  if (filter.terms.length === 0 && sort === undefined) return all
  const isByUsage = panel.columns?.some(({ name, isUsage }) => isUsage && name === sort?.column)
  const { reading, nodeReports } = state.swarm
  // Cells, problems and the validity of usage depend on time. Other fields can contain the names of nodes.
  const searchesCells = filter.terms.length > 0 && all.length <= MAX_SEARCHED_BY_CELLS
  const source = isByUsage || searchesCells || searchesProblems(filter) ? reading : reading?.cluster.snapshot.nodes
  const cached = arrangedRowsOf(all, problemsOf(state), source, isByUsage ? nodeReports : null)
  const key = JSON.stringify([filter.terms, sort])
  return cached.getOrInsertComputed(key, () => {
    const passing = all.filter(row =>
      passesFilter(filter, panel.fieldsOf(row, state), () => (searchesCells ? readCells(state, panel, row) : [])),
    )
    return sort === undefined ? passing : sortRows(panel, passing, sort, state)
  }) as readonly T[]
}

/** Drawing more rows would delay each typed character. Only the fields of longer lists are searched. */
const MAX_SEARCHED_BY_CELLS = 2_000

function readCells<T>(state: State, panel: PanelDefinition<T>, row: T): readonly string[] {
  const context = { state, isNarrow: state.ui.size.columns < MIN_WIDTH_FOR_DOCKER_TITLES }
  return (panel.columns ?? []).flatMap(column =>
    column.cell === undefined || column.isShown?.(state) === false ? [] : textOfCell(column.cell(row, context)),
  )
}

/** Keys are pressed more often than rows change. Filter and order can also depend on the other arguments. */
const arrangedRowsOf = memoizeLast(
  (_rows: readonly unknown[], _problems: object, _source: unknown, _usage: unknown) =>
    new QuickLRU<string, readonly unknown[]>({ maxSize: MAX_CACHED }),
)
const MAX_CACHED = 4

function sortRows<T>({ columns = [] }: PanelDefinition<T>, rows: readonly T[], sort: Sort, state: State): readonly T[] {
  const column = columns.find(({ name }) => name === sort.column)
  if (column?.sortBy === undefined) return rows
  const direction = sort.isDescending ? -1 : 1
  return rows
    .map(row => ({ row, value: column.sortBy?.(row, state) ?? '' }))
    .toSorted((one, other) => direction * compareValues(one.value, other.value))
    .map(({ row }) => row)
}

function compareValues(one: string | number, other: string | number): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other
  return compareNaturally(String(one).toLowerCase(), String(other).toLowerCase())
}

/** The height of a panel with a line for each row. `step`: a list that grows by itself gets several lines at once. */
export function measureList<T>(state: State, panel: PanelDefinition<T>, step = 1): number {
  const lines = Math.max(1, Math.ceil(listRows(state, panel).length / step) * step)
  return BORDER_ROWS + Number(isTable(panel)) + lines
}
