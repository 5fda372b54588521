import type { PromptCommand } from '../state/action.ts'
import { notify, withUi } from '../state/change-state.ts'
import { stay } from '../state/effect.ts'
import { type Preferences, type State, THEME_NAMES } from '../state/state.ts'

export const PREFERENCE_COMMANDS: readonly PromptCommand[] = [
  {
    name: 'theme',
    aliases: ['skin'],
    argument: 'theme',
    description: 'colour theme',
    runWith: (state, argument) => stay(changeTheme(state, argument.trim())),
  },
  {
    name: 'mouse',
    argument: 'switch',
    description: 'mouse on or off',
    runWith: (state, argument) => stay(switchMouse(state, argument.trim())),
  },
  { name: 'utc', description: 'show times in UTC', run: state => stay(withPreferences(state, { timeZone: 'utc' })) },
  {
    name: 'local',
    description: 'show local times',
    run: state => stay(withPreferences(state, { timeZone: 'local' })),
  },
]

/** The name may be shortened, as long as it matches only one theme. */
function changeTheme(state: State, name: string): State {
  const matching = THEME_NAMES.filter(known => known.startsWith(name))
  const theme = THEME_NAMES.find(known => known === name) ?? (matching.length === 1 ? matching[0] : undefined)
  return theme === undefined
    ? notify(state, 'warning', `There is no theme "${name}": use ${THEME_NAMES.join(', ')}`)
    : withPreferences(state, { theme })
}

/** Turns mouse support on, or leaves the mouse to the terminal. */
function switchMouse(state: State, word: string): State {
  if (word !== 'on' && word !== 'off') return notify(state, 'warning', 'Use :mouse on or :mouse off')
  const hasMouse = word === 'on'
  const text = hasMouse ? 'Mouse on. In most terminals, hold Shift to select text.' : 'Mouse off'
  return notify(withPreferences(state, { hasMouse }), 'info', text)
}

const withPreferences = (state: State, change: Partial<Preferences>): State =>
  withUi(state, { preferences: { ...state.ui.preferences, ...change } })
