import type { KeyHint } from '../components/key-hints.tsx'
import { activeKeyGroups } from '../features/navigation/active-keys.ts'
import { findKeyBinding, type KeyBinding } from '../state/key-bindings.ts'
import { formatKey } from '../state/key-groups.ts'
import { findKeyName } from '../state/key-hints.ts'
import type { State } from '../state/state.ts'
import { actionOf, isUseful } from './key-actions.ts'
import { isEventSearch, isSearchPanel } from './search.ts'

/** The keys that have an effect at present, the most important first. A narrow bar drops them from the end. */
export function listBarKeys(state: State): readonly KeyHint[] {
  const groups = activeKeyGroups(state)
  const { bindings } = state.settings
  const isShown = (binding: KeyBinding) =>
    binding.barLabel !== undefined &&
    binding.name !== 'back' &&
    !(state.past !== null && binding.group === 'time') &&
    findKeyBinding(bindings, binding.keys[0] ?? '', groups) === binding &&
    isUseful(state, binding)
  const entries = bindings
    .filter(isShown)
    .map(binding => ({ binding, rank: rankInBar(state, binding) }))
    .toSorted((one, other) => one.rank - other.rank)
    .map(({ binding }) => toKeyHint(state, binding))
  return [...listPastKeys(state), ...entries]
}

/** Urgent keys come first, then those of the screen or the node, then the keys of `COMMON_ORDER`. */
function rankInBar(state: State, binding: KeyBinding): number {
  return actionOf(binding).isUrgent?.(state) === true ? -2 : COMMON_ORDER.indexOf(binding.name)
}

const COMMON_ORDER: readonly string[] = [
  ...['skip', 'change-manner'],
  ...['logs', 'scale', 'force-update', 'shell', 'change-image', 'roll-back', 'open', 'why', 'remove-stack'],
  ...['create-service', 'next-panel', 'overview', 'join', 'lanes', 'inspect', 'to-service', 'to-node'],
  ...['pause', 'cut', 'shut-down', 'remove-node', 'sort', 'pause-time', 'step-back', 'slower', 'faster', 'step'],
]

function toKeyHint(state: State, binding: KeyBinding): KeyHint {
  const { barKeys, formatBarLabel } = actionOf(binding)
  return [barKeys?.(state) ?? formatKey(binding.keys[0] ?? ''), formatBarLabel?.(state) ?? binding.barLabel ?? '']
}

/** Esc, if it leads somewhere. */
export const listBackKey = (state: State): readonly KeyHint[] =>
  state.settings.bindings
    .filter(binding => binding.name === 'back' && binding.keys.length > 0 && isUseful(state, binding))
    .map(binding => toKeyHint(state, binding))

/** The right side of the bar. It has the same width on every screen, so that no key in it moves. */
export function listFixedKeys(state: State): readonly KeyHint[] {
  const keys: readonly (readonly [name: string, label: string])[] = [
    ['filter', formatFilterLabel(state)],
    ['command', 'command'],
    ['help', 'help'],
  ]
  return keys
    .map(([name, label]): KeyHint => [findKeyName(state.settings.bindings, name), label])
    .filter(([key]) => key !== '')
}

function formatFilterLabel(state: State): string {
  return state.ui.navigation.isHelpOpen || isEventSearch(state) || isSearchPanel(state) ? 'search' : 'filter'
}

/** The keys for the past, with related keys together. */
export function listPastKeys(state: State): readonly KeyHint[] {
  const { past } = state
  if (past === null) return []
  const parts: readonly (readonly [names: readonly string[], label: string])[] = [
    [['pause-time'], past.isPlaying ? 'pause' : 'play'],
    [isEventSearch(state) && past.searchText !== '' ? ['next-hit', 'previous-hit'] : [], 'hits'],
    [['now'], past.live === null ? 'last' : 'now'],
    [['step-back', 'step'], 'step'],
    [['last-event', 'next-event'], 'events'],
    [['slower', 'faster'], 'speed'],
  ]
  const formatKeys = (names: readonly string[]) =>
    names
      .map(name => findKeyName(state.settings.bindings, name))
      .filter(Boolean)
      .join(' ')
  return parts.map(([names, label]): KeyHint => [formatKeys(names), label]).filter(([keys]) => keys !== '')
}
