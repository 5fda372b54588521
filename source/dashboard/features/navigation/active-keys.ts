import { memoize } from '../../../basics/memoize.ts'
import { findScreen, focusedPanel } from '../../screens/registry.ts'
import { findAdvisedNodeIds } from '../../screens/shown-service.ts'
import { findKeyBinding, type KeyBinding } from '../../state/key-bindings.ts'
import type { KeyGroup } from '../../state/key-groups.ts'
import { isUnderWay } from '../../state/maintenance.ts'
import { currentView } from '../../state/screen.ts'
import { isSimulated } from '../../state/simulation.ts'
import type { State } from '../../state/state.ts'

/** The key groups that work here. If two groups use the same key, the first one wins. */
export const activeKeyGroups = memoize((state: State): readonly KeyGroup[] => {
  const own = panelKeyGroups(state)
  const isOnNode = own.includes('node') || own.includes('maintenance')
  const machine = isOnNode && isSimulated(state) ? (['machine'] as const) : []
  const past = state.past === null ? [] : (['past'] as const)
  const hasServices = ['overview', 'services'].includes(currentView(state).screen.kind)
  const overview = hasServices && state.past === null ? (['overview'] as const) : []
  return [...own, ...machine, ...overview, ...past, 'time', 'everywhere']
})

/** The keys for the object of the screen come first, then those for the selected task. */
function panelKeyGroups(state: State): readonly KeyGroup[] {
  const { keys = [] } = focusedPanel(state)
  const ofPanel = typeof keys === 'function' ? keys(state) : keys
  const ofScreen = findScreen(currentView(state).screen).keys
  return ofScreen === undefined ? ofPanel : [...ofScreen, ...ofPanel.filter(group => group === 'task')]
}

/** The binding that a key has here. The key of a maintenance returns to it from every other screen. */
export function findActiveBinding(state: State, key: string): KeyBinding | null {
  const { kind } = currentView(state).screen
  const canReturn = kind !== 'maintenance' && isUnderWay(state.swarm.maintenance.run)
  const hasOverviewKeysHere = ({ name }: KeyBinding) =>
    kind === 'overview' || (canReturn && name === 'maintenance') || findAdvisedNodeIds(state, name) !== null
  return findKeyBinding(state.settings.bindings, key, activeKeyGroups(state), hasOverviewKeysHere)
}

/** The first key of an action to which this screen gives no other meaning. */
export function findActiveKey(state: State, name: string): string | undefined {
  const binding = state.settings.bindings.find(other => other.name === name)
  return binding?.keys.find(key => findActiveBinding(state, key) === binding)
}
