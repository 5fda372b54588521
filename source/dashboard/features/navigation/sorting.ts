import { isTable } from '../../screens/panels/panel.ts'
import { measureList } from '../../screens/panels/rows.ts'
import { placePanels } from '../../screens/place-panels.ts'
import { focusedPanel, rowIds, selectedId, sortableColumns } from '../../screens/registry.ts'
import { isTopByMemory } from '../../screens/top/top.tsx'
import { isSortedByUsage } from '../../screens/usage/usage-table.ts'
import type { Action, PromptCommand } from '../../state/action.ts'
import { notify, notifyNoEffect, warn, withView } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { bodySize } from '../../state/terminal-size.ts'
import { moveSelection } from './views.ts'

/**
 * Sorts the panel in focus by its next column. After the last column comes the default order. The first column
 * is reversed if the rows are in its order already, so that the key has a visible effect.
 */
export function sortByNext(state: State): State {
  const { focus, sorts } = currentView(state)
  const names = sortableColumns(focusedPanel(state))
  if (names.length === 0) return notifyNoEffect(state, 'Nothing to sort here')
  const column = names[names.indexOf(sorts[focus]?.column ?? '') + 1]
  const isDescending = isUsageColumn(state, column)
  const sorted = sortBy(state, column ?? null, isDescending)
  const isUnchanged = sorts[focus] === undefined && rowIds(sorted, focus).join() === rowIds(state, focus).join()
  return isUnchanged ? sortBy(state, column ?? null, !isDescending) : sorted
}

const isUsageColumn = (state: State, column: string | undefined): boolean =>
  focusedPanel(state).columns?.some(({ name, isUsage }) => name === column && isUsage) ?? false

/** Sorts the panel in focus by a column. `null`: restores the default order. */
function sortBy(state: State, column: string | null, isDescending: boolean): State {
  const { focus, sorts } = currentView(state)
  const sort = column === null ? undefined : { column, isDescending }
  return notifySort(showTop(withView(state, { sorts: { ...sorts, [focus]: sort } })))
}

/**
 * The list scrolls to its selection, so the selection moves to the first row unless all rows are visible. An order by
 * CPU or memory changes when the nodes answer: the first row then stays selected until the next key.
 */
function showTop(state: State): State {
  const { focus, selection } = currentView(state)
  const { columns, rows } = bodySize(state.ui.size)
  const placed = placePanels(state, { width: columns, height: rows }).bands.flat()
  const height = placed.find(({ panel }) => panel.name === focus)?.area.height ?? 0
  const panel = focusedPanel(state)
  if (measureList(state, panel) <= height) return state
  const first =
    isSortedByUsage(state, panel) && panel.preselected?.(state) == null ? undefined : rowIds(state, focus)[0]
  return withView(state, { selection: { ...selection, [focus]: first } })
}

export const SWITCH_TOP: Action = {
  name: 'switch-top',
  keys: ['m'],
  yieldsKeys: true,
  group: 'top',
  description: 'sort by memory, or by CPU again',
  barLabel: 'by memory',
  formatBarLabel: state => (isTopByMemory(state) ? 'by CPU' : 'by memory'),
  isUrgent: () => true,
  run: state => stay(sortBy(state, isTopByMemory(state) ? 'cpu' : 'mem', true)),
}

/** Tables mark their sort column. For other panels, a notice names it. */
function notifySort(state: State): State {
  const { focus, sorts } = currentView(state)
  if (isTable(focusedPanel(state))) return state
  const sort = sorts[focus]
  if (sort === undefined) return notify(state, 'info', 'Back to the default sort')
  return notify(state, 'info', `Sorted by ${sort.column}${sort.isDescending ? ', reversed' : ''}`)
}

export function flipSort(state: State): State {
  const { focus, sorts } = currentView(state)
  const sort = sorts[focus]
  if (sortableColumns(focusedPanel(state)).length === 0) return notifyNoEffect(state, 'Nothing to sort here')
  if (sort === undefined)
    return notifyNoEffect(state, `Sort by a column first${keyHint(state, 'sort', key => ` (${key})`)}`)
  return sortBy(state, sort.column, !sort.isDescending)
}

/** Marks the selected row, or takes its mark away, and goes to the next one. */
export function markSelected(state: State): State {
  const { focus, marks } = currentView(state)
  const id = selectedId(state, focus)
  if (id === null) return state
  const marked = marks[focus] ?? []
  const changed = marked.includes(id) ? marked.filter(other => other !== id) : [...marked, id]
  return moveSelection(withView(state, { marks: { ...marks, [focus]: changed } }), 'row', 1)
}

export const SORT_COMMAND: PromptCommand = {
  name: 'sort',
  aliases: ['order'],
  argument: 'column',
  description: 'sort by a column; add desc to reverse',
  run: state => stay(sortBy(state, null, false)),
  runWith: sortByArgument,
}

/** `argument`: `name` or `name desc`. The name may be shortened. */
function sortByArgument(state: State, argument: string): Step {
  const [prefix = '', direction = '', ...rest] = argument.trim().toLowerCase().split(/\s+/)
  const columns = sortableColumns(focusedPanel(state))
  const matching = columns.includes(prefix) ? [prefix] : columns.filter(name => name.startsWith(prefix))
  const [column] = matching
  if (columns.length === 0) return warn(state, 'Nothing to sort here')
  if (column === undefined) return warn(state, `There is no column "${prefix}" here: use ${columns.join(', ')}`)
  if (matching.length > 1) return warn(state, `"${prefix}" matches ${matching.join(', ')}: type more`)
  if (rest.length > 0 || !['', 'asc', 'desc'].includes(direction)) {
    return warn(state, `Only asc or desc can follow the column: :sort ${column} desc`)
  }
  return stay(sortBy(state, column, direction === '' ? isUsageColumn(state, column) : direction === 'desc'))
}
