import { listFocusOrder } from '../../screens/panels/focus-order.ts'
import {
  findPanel,
  findScreen,
  focusedPanel,
  openView,
  panelNames,
  rowIds,
  selectedId,
  selectedRow,
} from '../../screens/registry.ts'
import { isSortedByUsage } from '../../screens/usage/usage-table.ts'
import { withNavigation, withView } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { NO_FILTER } from '../../state/filter.ts'
import {
  currentView,
  isSameScreen,
  OVERVIEW,
  type ScreenRef,
  screenKey,
  TAB_SCREENS,
  type View,
} from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { leaveDetail, moveDetailFocus } from './scroll-details.ts'

/** Moves the selection of the panel in focus, and stops at either end. */
export function moveSelection(state: State, by: 'row' | 'page' | 'end', direction: 1 | -1): State {
  const { focus, selection } = currentView(state)
  const ids = rowIds(state, focus)
  if (ids.length === 0) return state
  const index = ids.indexOf(selectedId(state, focus) ?? '')
  const distance = { row: 1, page: pageRows(state), end: ids.length }[by]
  const nextIndex = Math.min(ids.length - 1, Math.max(0, index + direction * distance))
  const id = ids[nextIndex]
  return id === undefined
    ? state
    : selectProblemObject(withView(leaveDetail(state), { selection: { ...selection, [focus]: id } }))
}

/** Moves the selection of any panel by a number of rows, and stops at either end. */
export function moveSelectionByRows(state: State, panel: string, by: number): State {
  const ids = rowIds(state, panel)
  const index = ids.indexOf(selectedId(state, panel) ?? '')
  const id = ids[Math.min(ids.length - 1, Math.max(0, index + by))]
  const { selection } = currentView(state)
  const moved = id === undefined ? state : withView(leaveDetail(state), { selection: { ...selection, [panel]: id } })
  return panel === 'problems' ? selectProblemObject(moved) : moved
}

/** Gives a panel the focus and selects a row. `id`: null keeps the selected row. */
export function selectRow(state: State, panel: View['focus'], id: string | null): State {
  const view = currentView(state)
  if (!panelNames(view.screen).includes(panel)) return state
  const focused = panel === view.focus ? leaveDetail(state) : changeFocus(state, panel)
  const { selection } = currentView(focused)
  return selectProblemObject(id === null ? focused : withView(focused, { selection: { ...selection, [panel]: id } }))
}

/**
 * Gives the focus to the next panel of the screen. After the last one comes the first. Clears the filter, which belongs
 * to the panel that loses the focus.
 */
export function moveFocus(state: State, direction: 1 | -1): State {
  const view = currentView(state)
  const panels = listFocusOrder(state, findScreen(view.screen))
  if (panels.length < 2) return moveDetailFocus(state, direction) ?? state
  const index = panels.indexOf(view.focus)
  const focus = panels[(index + direction + panels.length) % panels.length] ?? view.focus
  return selectProblemObject(changeFocus(state, focus))
}

/** A row that was found with the filter stays selected. */
function changeFocus(state: State, focus: string): State {
  const kept = storeSelections(currentView(state).filter.text === '' ? state : storeFocusedSelection(state))
  const { screen, selection } = currentView(kept)
  const details = findScreen(screen).panels.find(({ detailsOf }) => detailsOf === focus)
  return withView(kept, {
    focus,
    filter: NO_FILTER,
    selection: { ...selection, ...(details && { [details.name]: undefined }) },
  })
}

/**
 * Selects the node or service of the selected problem in its own list. Only the user's keys do this: the targets of
 * keys must not change when a problem begins or ends.
 */
export function selectProblemObject(state: State): State {
  const { focus, selection } = currentView(state)
  const problem = focus === 'problems' ? selectedRow(state, 'problems') : null
  if (problem?.kind !== 'node' && problem?.kind !== 'service') return state
  const list = `${problem.kind}s`
  return selection[list] === problem.id ? state : withView(state, { selection: { ...selection, [list]: problem.id } })
}

/** Clears the search, the marks or the filter. If there are none, returns to the previous screen, if there is one. */
export const goBack = (state: State): State => clearView(state) ?? leaveScreen(state)?.state ?? state

/** Clears the search, or else the marks, or else the filter. `null` if there are none. */
export function clearView(state: State): State | null {
  const { focus, marks, filter, logOptions, documentOptions } = currentView(state)
  if (logOptions?.search) return withView(state, { logOptions: { ...logOptions, search: '', showsOnlyHits: false } })
  if (documentOptions?.search) return withView(state, { documentOptions: { ...documentOptions, search: '' } })
  if ((marks[focus] ?? []).length > 0) return withView(state, { marks: { ...marks, [focus]: [] } })
  return filter.text === '' ? null : withView(storeFocusedSelection(state), { filter: NO_FILTER })
}

/** Stores the selected row of the panel in focus, so that it stays selected when the filter is cleared. */
function storeFocusedSelection(state: State): State {
  const { focus, selection } = currentView(state)
  const id = selectedId(state, focus)
  return id === null ? state : withView(state, { selection: { ...selection, [focus]: id } })
}

/** Whether there is nothing to clear and no previous screen. */
export const isHome = (state: State): boolean => state.ui.navigation.stack.length < 2 && clearView(state) === null

/** Returns to an earlier screen. `depth`: its index in the stack. */
export function goToDepth(state: State, depth: number): State {
  const { stack } = state.ui.navigation
  return depth < stack.length - 1 ? withStack(state, stack.slice(0, depth + 1)) : state
}

/** Returns to the previous screen. `null` on the first one. */
export function leaveScreen(state: State): Step | null {
  const { stack } = state.ui.navigation
  return stack.length < 2 ? null : stay(withStack(state, stack.slice(0, -1)))
}

/** Goes to a screen by name. Esc leads from a tab to the overview, and from any other screen to the current one. */
export function goTo(state: State, screen: ScreenRef): State {
  if (isSameScreen(currentView(state).screen, screen)) return state
  const [overview = OVERVIEW, ...opened] = state.ui.navigation.stack
  const kept = TAB_SCREENS.includes(screen.kind) ? [] : opened.filter(view => !isSameScreen(view.screen, screen))
  return withStack(state, screen.kind === 'overview' ? [overview] : [overview, ...kept, restoreView(state, screen)])
}

/** Goes to the screen of an object. Esc then leads to the list that contains the object, where it is selected. */
export function goToListedObject(
  state: State,
  list: { readonly screen: ScreenRef; readonly panel: string; readonly id: string },
  screen: ScreenRef,
  select: Partial<View>,
): State {
  if (isSameScreen(currentView(state).screen, screen)) return withView(state, select)
  const overview = state.ui.navigation.stack[0] ?? OVERVIEW
  const below = restoreView(state, list.screen)
  const selected = { ...below, selection: { ...below.selection, [list.panel]: list.id } }
  return withStack(state, [overview, selected, { ...restoreView(state, screen), ...select }])
}

/** Opens a screen above the current one. Esc returns. */
export function push(state: State, screen: ScreenRef, select: Partial<View> = {}): State {
  if (isSameScreen(currentView(state).screen, screen)) return withView(state, select)
  const kept = storeFocusedSelection(storeSelections(state))
  const view = { ...restoreView(kept, screen), ...select }
  return withStack(kept, [...kept.ui.navigation.stack, view])
}

/** Undoes the last change of the screen. A second call undoes the first. */
export function goToPreviousScreen(state: State): State {
  const { previousStack } = state.ui.navigation
  return previousStack === null ? state : withStack(state, previousStack)
}

/** Changes the stack of views. Saves the current view for when its screen is opened again. */
function withStack(state: State, stack: readonly View[]): State {
  const left = currentView(state)
  const key = screenKey(left.screen)
  const others = Object.entries(state.ui.navigation.savedViews).filter(([other]) => other !== key)
  const savedViews = Object.fromEntries([...others.slice(1 - MAX_SAVED_VIEWS), [key, left]])
  return withNavigation(state, { stack, previousStack: state.ui.navigation.stack, savedViews })
}

const MAX_SAVED_VIEWS = 100

/**
 * Stores the selected row of every panel, so that the selection does not move when rows are inserted before it. If a
 * row of `before` is gone, selects its neighbour. The newest event stays selected until the user selects another one,
 * and readings leave the first row of an order by CPU or memory selected.
 */
export function storeSelections(state: State, before: State = state): State {
  const { screen, selection, focus } = currentView(state)
  const moved = panelNames(screen).flatMap(panel => {
    const chosen = selection[panel]
    const isUnsettled =
      findPanel(panel).isUnsettled?.(state) ?? (findPanel(panel).detailsOf !== undefined && panel !== focus)
    const followsTop = before !== state && isSortedByUsage(state, findPanel(panel))
    if (chosen === undefined && (isUnsettled || followsTop)) return []
    const id =
      chosen === undefined
        ? (selectedId(state, panel) ?? undefined)
        : findSelectionToStore(rowIds(state, panel), rowIds(before, panel), chosen)
    return id === selection[panel] ? [] : [[panel, id]]
  })
  return moved.length === 0 ? state : withView(state, { selection: { ...selection, ...Object.fromEntries(moved) } })
}

function findSelectionToStore(
  ids: readonly string[],
  idsBefore: readonly string[],
  chosen: string,
): string | undefined {
  if (ids.includes(chosen)) return chosen
  const indexBefore = idsBefore.indexOf(chosen)
  return ids.length === 0 || indexBefore < 0 ? chosen : ids[Math.min(indexBefore, ids.length - 1)]
}

/**
 * The ID of the selected row of the panel in focus if that row is gone, so that keys apply to another one; otherwise
 * `null`. Rows that a filter already hid do not count.
 */
export function findLostSelection(state: State, before: State): string | null {
  const { name, detailsOf: focus = name } = focusedPanel(before)
  const chosen = currentView(before).selection[focus]
  const isActedOn = focus === 'nodes' || focus === 'services' || focus === 'matrix' || focus === 'doctor'
  if (!isActedOn || chosen === undefined || !rowIds(before, focus).includes(chosen)) return null
  return rowIds(state, focus).includes(chosen) ? null : chosen
}

/** Whether a step has led to another screen. */
export const hasOtherScreen = (before: State, after: State): boolean =>
  !isSameScreen(currentView(before).screen, currentView(after).screen)

/** The saved view of the screen, or a new one. */
function restoreView(state: State, screen: ScreenRef): View {
  const view = state.ui.navigation.savedViews[screenKey(screen)] ?? openView(screen)
  return findScreen(screen).adjustView?.(view, state) ?? view
}

/** Half of the screen, so that the last rows of a page stay visible in a panel of any height. */
function pageRows(state: State): number {
  return Math.max(1, Math.floor(state.ui.size.rows / 2))
}
