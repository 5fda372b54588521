import { formatList } from '../../basics/name-lists.ts'
import { findActiveKey } from '../features/navigation/active-keys.ts'
import { formatArrowsToPanel } from '../screens/panels/focus-order.ts'
import { findScreen, panelNames } from '../screens/registry.ts'
import type { Action } from '../state/action.ts'
import { notify } from '../state/change-state.ts'
import { formatKey, formatKeyGroup, type KeyGroup } from '../state/key-groups.ts'
import { keyHint } from '../state/key-hints.ts'
import { isNonLatinKey, LAYOUT_NOTICE } from '../state/keyboard-layout.ts'
import { currentView } from '../state/screen.ts'
import { isSimulated } from '../state/simulation.ts'
import type { State } from '../state/state.ts'
import { explainForeignKey, explainForeignRefusal, explainTakenKey } from './foreign-keys.ts'
import { actionOf, isUseful } from './key-actions.ts'

/** Adds the key for the meaning in other tools to the notice that a key has caused. */
export function addOtherMeaning(state: State, key: string, action: Action): State {
  const hint = explainTakenKey(state, key, action)
  const { notice } = state.ui.navigation
  if (hint === null || notice === null) return state
  return notify(state, notice.weight, `${notice.text.replace(/\.$/, '')}. ${hint}.`)
}

/**
 * The notice for a key without an effect. `advice`: a sentence about the keys that work. A non-Latin key gets the advice
 * to switch the layout instead, unless the user's configuration binds it.
 */
export function formatNoEffect(
  state: State,
  key: string,
  advice = keyHint(state, 'help', help => `${help} opens the menu.`),
): string {
  if (isNonLatinKey(key) && !state.settings.bindings.some(({ keys }) => keys.includes(key))) return LAYOUT_NOTICE
  return `${formatKey(key)} does nothing here${advice && `. ${advice}`}`
}

/** Names the right key for users of other tools, or else says where this key works. */
export function explainUnboundKey(state: State, key: string): string {
  const hint = explainForeignKey(state, key)
  // Confirmations take y without a binding, so a list of its places would be wrong.
  if (key === 'y') return formatNoEffect(state, key, hint === null ? undefined : `${hint}.`)
  if (hint === null)
    return explainMisplacedKey(state, key) ?? explainForeignRefusal(state, key) ?? formatNoEffect(state, key)
  const [place, other] = listPlaces(state, key)
  return place === undefined || other !== undefined
    ? formatNoEffect(state, key, `${hint}.`)
    : `${formatKey(key)} only works ${place}. Here, ${hint}.`
}

const listPlaces = ({ settings: { bindings } }: State, key: string): readonly string[] => [
  ...new Set(bindings.flatMap(({ keys, group }) => (keys.includes(key) ? formatKeyGroup(group) : []))),
]

/** Explains where a key works that does nothing here. `null` if it works nowhere. */
function explainMisplacedKey(state: State, key: string): string | null {
  const actions = state.settings.bindings.filter(({ keys }) => keys.includes(key)).map(actionOf)
  const [first] = actions
  if (first === undefined) return null
  const reason = actions.map(({ whyNot }) => whyNot?.(state) ?? null).find(text => text !== null)
  if (reason !== undefined) return reason
  if (first.group === 'machine' && !isSimulated(state)) {
    return `${formatKey(key)} only works in simulations. This is a real swarm.`
  }
  if (actions.every(({ name }) => name.startsWith('remove-'))) {
    return `${formatKey(key)} only removes ${formatList(actions.flatMap(({ group }) => (group === 'secret' ? ['secrets', 'configs'] : `${group}s`)))}`
  }
  const { effect } = first
  const kind = first.group === 'machine' ? 'node' : first.group
  if (effect !== undefined && (kind === 'node' || kind === 'service' || kind === 'task')) {
    return `${formatKey(key)} ${effect}.${formatWayToList(state, `${kind}s`)}`
  }
  const places = listPlaces(state, key)
  return `${formatKey(key)} only works ${places.join(' and ')}${places.length === 1 ? formatOpeningKey(state, first.group) : ''}`
}

/** Names a way to a list that works here: the panel of this screen, else the key or the command of the list's screen. */
function formatWayToList(state: State, list: 'nodes' | 'services' | 'tasks'): string {
  const { screen } = currentView(state)
  const isPanel = panelNames(screen).includes(list)
  const arrows = isPanel && screen.kind === 'overview' ? formatArrowsToPanel(state, findScreen(screen), list) : ''
  const way = arrows || (findWorkingKey(state, isPanel ? 'next-panel' : list) ?? `:${list}`)
  return ` Go to the ${list} with ${way} first.`
}

/** The key that opens the screens of this group, if it does so here. */
function formatOpeningKey(state: State, where: KeyGroup): string {
  const key = where === 'logs' || where === 'inspect' || where === 'swarm' ? findWorkingKey(state, where) : null
  return key === null ? '' : `; ${key} opens ${where === 'logs' ? 'them' : 'it'}`
}

/** The key of an action, unless the action has no effect here or this screen gives the key another meaning. */
function findWorkingKey(state: State, name: string): string | null {
  const key = findActiveKey(state, name)
  return key !== undefined && isUseful(state, { name }) ? formatKey(key) : null
}
