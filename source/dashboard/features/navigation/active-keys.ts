import { findScreen, focusedPanel } from '../../screens/registry.ts'
import type { KeyGroup } from '../../state/key-groups.ts'
import { currentView } from '../../state/screen.ts'
import { isSimulated } from '../../state/simulation.ts'
import type { State } from '../../state/state.ts'

/** The key groups that work here. If two groups use the same key, the first one wins. */
export function activeKeyGroups(state: State): readonly KeyGroup[] {
  const own = panelKeyGroups(state)
  const machine = own.includes('node') && isSimulated(state) ? (['machine'] as const) : []
  const past = state.past === null ? [] : (['past'] as const)
  const hasServices = ['overview', 'services'].includes(currentView(state).screen.kind)
  const overview = hasServices && state.past === null ? (['overview'] as const) : []
  return [...own, ...machine, ...overview, ...past, 'time', 'everywhere']
}

/** The keys for the object of the screen come first, then those for the selected task. */
function panelKeyGroups(state: State): readonly KeyGroup[] {
  const { keys = [] } = focusedPanel(state)
  const ofPanel = typeof keys === 'function' ? keys(state) : keys
  const ofScreen = findScreen(currentView(state).screen).keys
  return ofScreen === undefined ? ofPanel : [...ofScreen, ...ofPanel.filter(group => group === 'task')]
}
