import { memoizePair } from '../../basics/memoize.ts'
import { compareNaturally } from '../../basics/text.ts'
import { type Filter, NO_FILTER, passesFilter } from '../state/filter.ts'
import { currentView, type Sort } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import type { Panel } from './panel.ts'

/** The rows as on the screen. The filter applies only to the panel that has the focus. */
export function listRows<T>(state: State, panel: Panel<T>): readonly T[] {
  const { focus, filter, sorts } = currentView(state)
  const sort = sorts[panel.name]
  return arrangeRows(panel, panel.rows(state), { filter: focus === panel.name ? filter : NO_FILTER, sort }, state)
}

/** The ID of the selected row: the user's selection if it is still there, otherwise usually the first. */
export function findSelectedId<T>(state: State, panel: Panel<T>): string | null {
  const rows = listRows(state, panel)
  const chosen = currentView(state).selection[panel.name] ?? panel.preselected?.(state) ?? null
  if (chosen !== null && rows.some(row => panel.idOf(row) === chosen)) return chosen
  const [first] = rows
  return first === undefined ? null : panel.idOf(first)
}

export function findSelectedRow<T>(state: State, panel: Panel<T>): T | null {
  const id = findSelectedId(state, panel)
  return listRows(state, panel).find(row => panel.idOf(row) === id) ?? null
}

/** An empty list says if that is because of the filter. */
export function emptyText<T>(state: State, { name, empty }: Panel<T>): string {
  const { focus, filter } = currentView(state)
  if (focus === name && filter.text !== '') return `Nothing matches </${filter.text}>: Esc clears the filter`
  return typeof empty === 'string' ? empty : empty(state)
}

function arrangeRows<T>(
  panel: Panel<T>,
  all: readonly T[],
  { filter, sort }: { readonly filter: Filter; readonly sort: Sort | undefined },
  state: State,
): readonly T[] {
  if (filter.terms.length === 0 && sort === undefined) return all
  const isByUsage = panel.columns?.some(({ name, isUsage }) => isUsage && name === sort?.column)
  const cached = arrangedRowsOf(all, isByUsage ? state.swarm.nodeReports : all)
  const key = JSON.stringify([filter.terms, sort])
  const known = cached.get(key) as readonly T[] | undefined
  if (known !== undefined) return known
  const passing = all.filter(row => passesFilter(filter, panel.fieldsOf(row, state)))
  const arranged = sort === undefined ? passing : sortRows(panel, passing, sort, state)
  if (cached.size >= MAX_CACHED) cached.clear()
  cached.set(key, arranged)
  return arranged
}

/** Keys are pressed more often than rows change. The second object has the other data that the order depends on. */
const arrangedRowsOf = memoizePair((_rows: readonly unknown[], _data: object) => new Map<string, readonly unknown[]>())
const MAX_CACHED = 8

function sortRows<T>({ columns = [] }: Panel<T>, rows: readonly T[], sort: Sort, state: State): readonly T[] {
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

/** Labels as a filter searches them: `zone=a rack=7`. */
export const labelField = (labels: Readonly<Record<string, string>>): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ')
