import { findActiveKey } from '../features/navigation/active-keys.ts'
import { selectedId } from '../screens/registry.ts'
import type { Action } from '../state/action.ts'
import { formatKey } from '../state/key-groups.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { actionOf, isUseful } from './key-actions.ts'

/** How a notice describes an action, after its key. */
const PHRASES = {
  activate: 'activates the node',
  back: 'goes back',
  'change-image': 'edits the service',
  copy: 'copies',
  drain: 'drains the node',
  editor: 'opens a copy in $EDITOR',
  filter: 'filters',
  first: 'goes to the top',
  'flip-sort': 'reverses the sort',
  fold: 'folds',
  'force-update': 'force-updates',
  full: 'fills the screen',
  inspect: 'shows the YAML',
  last: 'goes to the end',
  leave: 'quits from the first screen',
  logs: 'shows the logs',
  mark: 'marks a row',
  'page-up': 'scrolls up',
  promote: 'promotes',
  'remove-node': 'removes the node',
  'remove-secret': 'removes it',
  'remove-service': 'removes the service',
  'remove-stack': 'removes the stack',
  'roll-back': 'rolls back',
  scale: 'scales',
  services: 'lists all services',
  shell: 'opens a shell',
  sort: 'sorts',
} as const

/**
 * Keys of other tools. `runs`: a harmless action that the key runs where it is free. `names`: the actions that a notice
 * names instead. `isTaken`: the key has another meaning here, whose notice names them too.
 */
type ForeignKey = { readonly keys: readonly string[] } & (
  | { readonly runs: string }
  | { readonly names: readonly (keyof typeof PHRASES)[]; readonly isTaken?: true }
)

const REMOVE = ['remove-node', 'remove-service', 'remove-stack', 'remove-secret'] as const

/** The default keys of k9s, lazygit and htop that mean something else here, or nothing. */
const FOREIGN_KEYS: readonly ForeignKey[] = [
  { keys: ['f1'], runs: 'help' },
  { keys: ['f3', 'f4'], runs: 'filter' },
  { keys: ['f6'], runs: 'sort' },
  { keys: ['f10'], runs: 'quit' },
  { keys: ['ctrl+a'], runs: 'command' },
  { keys: ['ctrl+r', 'ctrl+l'], runs: 'read-now' },
  { keys: ['ctrl+o'], runs: 'copy' },
  { keys: ['delete', 'x'], names: REMOVE },
  { keys: ['d'], names: [...REMOVE, 'inspect'] },
  { keys: ['f9', 'ctrl+k'], names: ['force-update', 'drain', ...REMOVE] },
  // A repeated yes to a question must not open another screen.
  { keys: ['y'], names: ['inspect', 'copy'] },
  { keys: ['v'], names: ['inspect', 'mark'] },
  { keys: ['ctrl+space'], names: ['mark'] },
  { keys: ['e'], names: ['change-image', 'editor', 'inspect'] },
  { keys: ['s'], names: ['shell'], isTaken: true },
  { keys: ['a'], names: ['shell'] },
  { keys: ['p'], names: ['logs'] },
  { keys: ['z'], names: ['roll-back'] },
  { keys: ['C', 'M', 'S', 'T'], names: ['sort'] },
  { keys: ['I'], names: ['flip-sort'], isTaken: true },
  { keys: ['N'], names: ['sort'], isTaken: true },
  { keys: ['<'], names: ['sort', 'first'], isTaken: true },
  { keys: ['>'], names: ['sort', 'last'], isTaken: true },
  { keys: ['_', '=', 'f7', 'f8'], names: ['scale', 'fold', 'full'], isTaken: true },
  { keys: ['0'], names: ['services'] },
  { keys: ['ctrl+u'], names: ['page-up', 'filter'] },
  { keys: ['backspace'], names: ['back'] },
  // The main keys with Caps Lock.
  { keys: ['D'], names: ['drain'] },
  { keys: ['A'], names: ['activate', 'sort'] },
  { keys: ['P'], names: ['promote', 'sort'] },
  { keys: ['F'], names: ['force-update'] },
  { keys: ['Q'], names: ['leave'] },
]

const findForeignKey = (key: string): ForeignKey | undefined => FOREIGN_KEYS.find(({ keys }) => keys.includes(key))

/** The action that a key of another tool runs. Bound keys take precedence. */
export function findForeignAction(state: State, key: string): Action | null {
  const foreign = findForeignKey(key)
  const binding = state.settings.bindings.find(({ name }) => foreign && 'runs' in foreign && name === foreign.runs)
  return binding === undefined ? null : actionOf(binding)
}

/**
 * Names the keys for the meaning that a key has in other tools: `Ctrl+D removes the service, i shows the YAML`. If the
 * selected item allows none of them, its keys are named anyway: they explain why when they are pressed.
 */
export function explainForeignKey(state: State, key: string): string | null {
  const hints = listHints(state, key)
  const hasItem = selectedId(state, currentView(state).focus) !== null
  const isOfItem = ({ action }: Hint) => hasItem && action.group !== 'everywhere' && !action.whyNot?.(state)
  return formatHints(hints.filter(({ action }) => isUseful(state, action))) ?? formatHints(hints.filter(isOfItem))
}

/** Why the meaning that a key has in other tools is impossible here. */
export function explainForeignRefusal(state: State, key: string): string | null {
  const reasons = listHints(state, key).map(({ action }) => action.whyNot?.(state))
  return reasons.find(Boolean) ?? null
}

/** Names the possible keys for the other meaning of a key that has run its default action. */
export function explainTakenKey(state: State, key: string, action: Action): string | null {
  const foreign = findForeignKey(key)
  const isTaken = foreign !== undefined && 'isTaken' in foreign && action.keys.includes(key)
  return isTaken ? formatHints(listHints(state, key).filter(({ action }) => isUseful(state, action))) : null
}

type Hint = { readonly action: Action; readonly text: string }

/** Leaves out actions that have no key on this screen. */
function listHints(state: State, key: string): readonly Hint[] {
  const foreign = findForeignKey(key)
  return (foreign !== undefined && 'names' in foreign ? foreign.names : []).flatMap(name => {
    const own = findActiveKey(state, name)
    return own === undefined ? [] : { action: actionOf({ name }), text: `${formatKey(own)} ${PHRASES[name]}` }
  })
}

const formatHints = (hints: readonly Hint[]): string | null =>
  hints
    .slice(0, MAX_HINTS)
    .map(({ text }) => text)
    .join(', ') || null

/** More do not fit into 80 columns. */
const MAX_HINTS = 2
