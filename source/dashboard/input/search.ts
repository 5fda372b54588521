import { inspectSearch, searchInspect } from '../features/inspect/inspect-keys.ts'
import { logSearch, searchLog } from '../features/logs/log-keys.ts'
import type { PromptCommand } from '../state/action.ts'
import { withNavigation, withView } from '../state/change-state.ts'
import { stay } from '../state/effect.ts'
import { parseFilter } from '../state/filter.ts'
import { currentView } from '../state/screen.ts'
import type { Prompt, State } from '../state/state.ts'

/** Whether `/` searches in the focused panel. In other panels it filters a list. */
export function isSearchPanel(state: State): boolean {
  const { focus } = currentView(state)
  return focus === 'logs' || focus === 'inspect'
}

/** Whether `/` searches for an event. It does in history, except in inspect. */
export function isEventSearch(state: State): boolean {
  return state.past !== null && currentView(state).focus !== 'inspect'
}

/** Applies a filter or a search while the user types. Commands wait for Enter. */
export function applyTyped(state: State, kind: Prompt['kind'], text: string): State {
  if (kind === 'filter') return withView(state, { filter: parseFilter(text) })
  if (kind !== 'search') return state
  if (state.ui.navigation.isHelpOpen) return searchHelp(state, text)
  return currentView(state).focus === 'logs' ? searchLog(state, text) : searchInspect(state, text)
}

/** Shows only the lines of the help that match, from the top. */
export const searchHelp = (state: State, text: string): State =>
  withNavigation(state, { helpSearch: text, helpSelection: null })

/** Opens a filter for lists, a search for logs and inspect, and an event search for history. */
export function openSearchOrFilter(state: State): State {
  const { focus, filter } = currentView(state)
  if (isEventSearch(state)) return withNavigation(state, { prompt: { kind: 'find', text: '' } })
  if (!isSearchPanel(state)) return reopenPrompt(state, 'filter', filter.text)
  return reopenPrompt(state, 'search', focus === 'logs' ? logSearch(state) : inspectSearch(state))
}

/** Selects the old text, so that typing replaces it. */
export const reopenPrompt = (state: State, kind: 'filter' | 'search', text: string): State =>
  withNavigation(state, { prompt: { kind, text, ...(text !== '' && { selectionStart: 0 }) } })

/** Does what `/` does. */
export const FILTER_COMMAND: PromptCommand = {
  name: 'filter',
  argument: 'text',
  description: 'filter the list, or search in logs and YAML',
  run: state => stay(applyTyped(state, isSearchPanel(state) ? 'search' : 'filter', '')),
  runWith: (state, argument) => stay(applyTyped(state, isSearchPanel(state) ? 'search' : 'filter', argument)),
}
