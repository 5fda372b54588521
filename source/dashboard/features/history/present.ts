import { withNavigation } from '../../state/change-state.ts'
import type { Step } from '../../state/effect.ts'
import { liveStateOf } from '../../state/live-state.ts'
import type { State } from '../../state/state.ts'

/** Changes the present, also while the user looks at the past. A new notice is shown there too. */
export function changePresent(state: State, change: (present: State) => Step): Step {
  const { past, now, swarm, ui } = state
  if (past === null || past.live === null) return change(state)
  const { state: after, effects } = change(liveStateOf(state))
  const { notice, noticeShownAt } = after.ui.navigation
  const isKept = notice === null || (ui.navigation.notice?.isPinned === true && notice.isPinned !== true)
  const navigation = isKept ? ui.navigation : { ...ui.navigation, notice, noticeShownAt }
  return {
    state: {
      ...after,
      now,
      swarm,
      ui: { ...after.ui, navigation },
      past: { ...past, realNow: after.now, live: after.swarm },
    },
    effects,
  }
}

/** Returns to the present. The screen stays the same. */
export function returnToNow(state: State): State {
  const { past } = state
  if (past === null || past.live === null) return state
  return withNavigation({ ...state, now: past.realNow, past: null, swarm: past.live }, { revealedScreen: null })
}
