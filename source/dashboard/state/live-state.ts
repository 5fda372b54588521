import { currentView, isSameScreen, OVERVIEW, type View } from './screen.ts'
import type { State } from './state.ts'

/** This machine's clock, also while the user looks at the past. */
export const realNow = ({ past, now }: State): number => past?.realNow ?? now

/** Whether the screen shows only the nodes and services of a large swarm, whose tasks are still being read. */
export const lacksTasks = ({ swarm: { reading } }: State): boolean => reading?.isEarly === true

/**
 * The state as if the user were not looking at the past. Data from the swarm updates this state, and observers such as
 * the recorder receive it.
 */
export function liveStateOf(state: State): State {
  const { past, ui } = state
  if (past === null || past.live === null) return state
  const navigation = { ...ui.navigation, stack: [liveView(state)], notice: null, isHelpOpen: false }
  return { ...state, now: past.realNow, past: null, swarm: past.live, ui: { ...ui, navigation } }
}

/**
 * The view that the live state has while the user looks at the past.
 * It is the overview, so that nothing is fetched for the screen in front. Two screens stay: an open log, which
 * continues to be read, and the list of contexts, which is the same at all times. Nothing is selected, so that no
 * message says that the selected item is gone.
 */
function liveView(state: State): View {
  const view = currentView(state)
  const { screen } = view
  const subject = state.past?.live?.log?.subject
  const isOpenLog =
    screen.kind === 'logs' && subject !== undefined && isSameScreen(screen, { kind: 'logs', ref: subject })
  return isOpenLog || screen.kind === 'contexts' ? { ...view, selection: {}, marks: {} } : HIDDEN_OVERVIEW
}

const HIDDEN_OVERVIEW: View = { ...OVERVIEW, isHidden: true }
