import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Terminal } from '../../text/theme/terminal.ts'
import { THEME_NAMES } from '../../text/theme/themes.ts'
import { scaleStart } from '../components/slots/time-scale.ts'
import { setKeepsTrends } from '../features/nodes/read-nodes.ts'
import { findShownScale } from '../screens/place-panels.ts'
import type { PromptCommand } from '../state/action.ts'
import { notify, withUi } from '../state/change-state.ts'
import { swarmNow } from '../state/clock.ts'
import { stay } from '../state/effect.ts'
import { DEFAULT_PREFERENCES } from '../state/initial-state.ts'
import { isMeasuring } from '../state/node-reports.ts'
import type { Preferences, State } from '../state/state.ts'
import { fixedWindowMs, formatTimeWindow } from '../state/time-window.ts'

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
    : withPreferences(state, { theme, isThemeChosen: true })
}

export function onBackgroundReported(state: State, isLight: boolean | null): State {
  const { preferences, terminal } = state.ui
  if (preferences.isThemeChosen) return state
  if (isLight === null)
    return preferences.isBackgroundInEnvironment ? state : withTerminal(state, { isBackgroundUnknown: true })
  const theme = isLight ? 'light' : DEFAULT_PREFERENCES.theme
  if (preferences.theme === theme && !terminal.isBackgroundUnknown) return state
  return withPreferences(withTerminal(state, { isBackgroundUnknown: false }), { theme })
}

/** Changes the characters, and says why. A warning of the start stays in front of that. */
export function onCharsetReported(state: State, charset: keyof typeof CHARSET_NOTICES): State {
  const { notice } = state.ui.navigation
  const text = notice === null ? CHARSET_NOTICES[charset] : `${notice.text}. ${CHARSET_NOTICES[charset]}`
  return notify(withTerminal(state, { charset }), notice?.weight ?? 'info', text)
}

const CHARSET_NOTICES = {
  wide: 'This terminal draws symbols two cells wide, so swarmtop uses ASCII symbols',
  ascii: 'This terminal is not set to UTF-8, so swarmtop uses only ASCII',
} as const

const withTerminal = (state: State, change: Partial<Terminal>): State =>
  withUi(state, { terminal: { ...state.ui.terminal, ...change } })

/** Turns mouse support on, or leaves the mouse to the terminal. */
function switchMouse(state: State, word: string): State {
  if (word !== 'on' && word !== 'off') return notify(state, 'warning', 'Use :mouse on or :mouse off')
  const hasMouse = word === 'on'
  const text = hasMouse ? 'Mouse on. In most terminals, hold Shift to select text.' : 'Mouse off'
  return notify(withPreferences(state, { hasMouse }), 'info', text)
}

const withPreferences = (state: State, change: Partial<Preferences>): State =>
  withUi(state, { preferences: { ...state.ui.preferences, ...change } })

/** Switching off also ends the measurements that the trends have started. */
export function switchMeasuring(state: State): State {
  const isOn = !isMeasuring(state)
  const text = isOn ? 'The overview reads CPU and memory from the nodes' : 'The overview has stopped measuring'
  return notify(withPreferences(setKeepsTrends(state, false), { isMeasuring: isOn }), 'info', text)
}

/**
 * Makes all time lines longer or shorter than they are on the screen. Before the shortest span comes the one that
 * follows the latest events.
 */
export function changeWindow(state: State, direction: 1 | -1): State {
  const { windowMs } = state.ui.preferences
  const shown = windowMs === 'latest' ? findShownScale(state) : null
  const spanMs = shown === null ? (fixedWindowMs(state) ?? Number.POSITIVE_INFINITY) : shown.cells * shown.cellMs
  const reachMs = shown === null ? spanMs : Math.max(spanMs, swarmNow(state) - scaleStart(shown))
  const longer = WINDOWS_MS.find(ms => ms > reachMs * ROUNDING) ?? null
  const shorter = WINDOWS_MS.findLast(ms => ms * ROUNDING < spanMs) ?? (windowMs === 'latest' ? MINUTE_MS : 'latest')
  const next = direction === 1 ? longer : shorter
  const changed = withPreferences(state, { windowMs: next })
  return notify(
    changed,
    'info',
    `Time span: ${next === 'latest' ? 'follows the latest events' : formatTimeWindow(changed)}`,
  )
}

const WINDOWS_MS = [1, 5, 15, 30, 60, 180, 360, 720, 1440].map(minutes => minutes * MINUTE_MS)
/** The span of a scale is a whole number of cells. */
const ROUNDING = 1.02
