import type { Action } from '../state/action.ts'
import { notify } from '../state/change-state.ts'
import { formatKey, formatKeyGroup, type KeyGroup } from '../state/key-groups.ts'
import { keyHint } from '../state/key-hints.ts'
import { currentView } from '../state/screen.ts'
import { isSimulated } from '../state/simulation.ts'
import type { State } from '../state/state.ts'
import { explainForeignKey, explainForeignRefusal, explainTakenKey } from './foreign-keys.ts'
import { actionOf } from './key-actions.ts'

/** Adds the key for the meaning in other tools to the prompt or the notice that a key has caused. */
export function addOtherMeaning(state: State, key: string, action: Action): State {
  const hint = explainTakenKey(state, key, action)
  const { prompt, notice } = state.ui.navigation
  if (hint === null) return state
  if (prompt !== null) return notify(state, 'info', `Wrong key? Esc cancels, ${hint}.`)
  return notice === null ? state : notify(state, notice.weight, `${notice.text.replace(/\.$/, '')}. ${hint}.`)
}

export const formatNoEffect = (state: State, key: string): string =>
  `${formatKey(key)} does nothing here${keyHint(state, 'help', help => `. ${help} lists the keys.`)}`

/** Names the right key for users of other tools, or else says where this key works. */
export function explainUnboundKey(state: State, key: string): string {
  const hint = explainForeignKey(state, key)
  if (hint === null)
    return explainMisplacedKey(state, key) ?? explainForeignRefusal(state, key) ?? formatNoEffect(state, key)
  const [place, other] = listPlaces(state, key)
  return place === undefined || other !== undefined
    ? `${formatKey(key)} does nothing here. ${hint}.`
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
  if (first.effect !== undefined) {
    const kind = first.group === 'machine' ? 'node' : first.group
    // The overview has a selection in both of its lists.
    const isListed = currentView(state).screen.kind === 'overview' && (kind === 'node' || kind === 'service')
    const tab = isListed ? keyHint(state, 'next-panel', own => `Go to the ${kind}s with ${own}`) : ''
    return `${formatKey(key)} ${first.effect}. ${tab || `Select a ${kind}`} first.`
  }
  const places = listPlaces(state, key)
  return `${formatKey(key)} only works ${places.join(' and ')}${places.length === 1 ? formatOpeningKey(state, first.group) : ''}`
}

/** The key that opens the screens of this group. */
function formatOpeningKey(state: State, where: KeyGroup): string {
  switch (where) {
    case 'logs':
      return keyHint(state, 'logs', key => `; ${key} opens them`)
    case 'inspect':
      return keyHint(state, 'inspect', key => `; ${key} opens it`)
    case 'swarm':
      return keyHint(state, 'swarm', key => `; ${key} opens it`)
    default:
      return ''
  }
}
