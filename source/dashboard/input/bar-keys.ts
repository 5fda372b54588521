import type { KeyHint } from '../components/key-hints.tsx'
import { isClockPaused } from '../features/history/past-keys.ts'
import { activeKeyGroups, findActiveBinding } from '../features/navigation/active-keys.ts'
import type { KeyBinding } from '../state/key-bindings.ts'
import { formatKey, type KeyGroup } from '../state/key-groups.ts'
import { findKeyName, listChangeBindings } from '../state/key-hints.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { actionOf, isUseful } from './key-actions.ts'
import { isEventSearch, isSearchPanel } from './search.ts'

/** A key in the bar. `subject`: the kind of object that it acts on. `isPossible`: for the selection. */
export type BarKey = {
  readonly hint: KeyHint
  readonly subject: 'node' | 'service' | null
  readonly isPinned: boolean
  readonly isPossible: boolean
  readonly isUrgent?: boolean
  /** Long names are cut to make room for this key. */
  readonly cutsNames?: boolean
}

/**
 * The keys that have an effect at present, the most important first. A narrow bar drops them from the end. The overview
 * always has its pinned keys, unless nothing can be changed at all. The list ends with the first key beyond `maxWidth`.
 * While time runs, it has one key for time.
 */
export function listBarKeys(state: State, maxWidth = Number.POSITIVE_INFINITY): readonly BarKey[] {
  const keys = listPastKeys(state).map(toBarKey)
  let width = 0
  let hasTimeKey = false
  for (const { binding, key, isPinned, rank } of listCandidates(state)) {
    // Finding out whether a key is useful can take as long as running it.
    if (width > maxWidth) break
    if (binding.group === 'time' && hasTimeKey && !isClockPaused(state)) continue
    const isPossible = isUseful(state, binding)
    if ((!isPossible && !isPinned) || actionOf(binding).isMisleading?.(state)) continue
    const hint = toKeyHint(state, binding, key)
    keys.push({
      hint,
      subject: SUBJECTS[binding.group] ?? null,
      isPinned,
      isPossible: isPossible && actionOf(binding).isRefusedBySelection?.(state) !== true,
      isUrgent: rank === URGENT_RANK,
      cutsNames: binding.name === EDIT,
    })
    hasTimeKey ||= binding.group === 'time'
    width += `${hint[0]} ${hint[1]}  `.length
  }
  return keys
}

type Candidate = {
  readonly binding: KeyBinding
  readonly key: string
  readonly isPinned: boolean
  readonly rank: number
}

/** The bindings with a label whose keys work here, in the order of the bar. */
function listCandidates(state: State): readonly Candidate[] {
  const isOverview = currentView(state).screen.kind === 'overview'
  const canPin = isOverview && listChangeBindings(state).length > 0 && state.swarm.reading !== null
  return state.settings.bindings
    .filter(
      ({ barLabel, name, group }) =>
        barLabel !== undefined && name !== 'back' && !(state.past !== null && group === 'time'),
    )
    .flatMap(binding => {
      if (isOverview && !isInOverviewBar(state, binding)) return []
      const isPinned = canPin && actionOf(binding).isPinned !== undefined
      const key = binding.keys.slice(0, isPinned ? undefined : 1).find(own => findActiveBinding(state, own) === binding)
      return key === undefined
        ? []
        : { binding, key, isPinned, rank: isPinned ? PINNED_RANK : rankInBar(state, binding, isOverview) }
    })
    .toSorted((one, other) => one.rank - other.rank)
}

/** A key of another panel leaves the room to the panel in focus, unless it is pinned or urgent. */
function isInOverviewBar(state: State, binding: KeyBinding): boolean {
  const { isPinned, isUrgent, overviewKeys, group } = actionOf(binding)
  if (isPinned !== undefined) return isPinned(state)
  return overviewKeys === undefined || activeKeyGroups(state).includes(group) || isUrgent?.(state) === true
}

export const toBarKey = (hint: KeyHint): BarKey => ({ hint, subject: null, isPinned: false, isPossible: true })

const EDIT = 'change-image'
const PINNED_RANK = -3
const URGENT_RANK = -2
const SUBJECTS: Readonly<Partial<Record<KeyGroup, BarKey['subject']>>> = {
  node: 'node',
  machine: 'node',
  service: 'service',
}

/** Urgent keys come first, then those of the screen or the node, then the keys of `COMMON_ORDER`. */
function rankInBar(state: State, binding: KeyBinding, isOverview: boolean): number {
  if (actionOf(binding).isUrgent?.(state) === true) return URGENT_RANK
  // The names in the overview's bar leave less room, so the edit takes the rank of the force update, which is pinned there.
  return COMMON_ORDER.indexOf(isOverview && binding.name === EDIT ? 'force-update' : binding.name)
}

const COMMON_ORDER: readonly string[] = [
  ...['logs', 'scale', 'force-update', 'shell', 'change-image', 'roll-back', 'open', 'why', 'remove-stack'],
  ...['create-service', 'next-panel', 'join', 'lanes', 'inspect', 'to-service', 'to-node'],
  ...['pause', 'cut', 'shut-down', 'remove-node', 'sort', 'pause-time', 'step-back', 'slower', 'faster', 'step'],
]

const toKeyHint = (state: State, binding: KeyBinding, key = binding.keys[0] ?? ''): KeyHint => [
  formatKey(key),
  actionOf(binding).formatBarLabel?.(state) ?? binding.barLabel ?? '',
]

/** Esc, if it leads somewhere. A proposed maintenance has it among its own keys. */
export function listBackKey(state: State): readonly KeyHint[] {
  if (currentView(state).screen.kind === 'maintenance' && state.swarm.maintenance.run?.phase === 'proposed') return []
  return state.settings.bindings
    .filter(binding => binding.name === 'back' && binding.keys.length > 0 && isUseful(state, binding))
    .map(binding => toKeyHint(state, binding))
}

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
