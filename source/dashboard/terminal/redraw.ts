import { isTyping, REDRAW_KEY } from '../input/key-press.ts'
import { findKeyBinding } from '../state/key-bindings.ts'
import { currentView, isSameScreen } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import type { Frames } from './frames.ts'

/*
 * A frame is written as its difference from the last one. After a broadcast has scrolled the terminal, new values land
 * in wrong rows, and swarmtop can't detect that. These rules say when it writes the whole screen.
 */

/** Ctrl+L anywhere, and the keys that refresh. */
export const isRedrawKey = (state: State, key: string): boolean =>
  key === REDRAW_KEY ||
  (!isTyping(state) && findKeyBinding(state.settings.bindings, key, ['everywhere'])?.name === 'read-now')

/** Calls `invalidate` before the first frame with another screen, a confirmation, or other characters. */
export function invalidateOnNewContent(frames: Frames, invalidate: () => void): void {
  let drawn = frames.latest().state
  frames.subscribe(() => {
    const { state } = frames.latest()
    const isOtherScreen = !isSameScreen(currentView(drawn).screen, currentView(state).screen)
    const opensQuestion = drawn.swarm.operations.question === null && state.swarm.operations.question !== null
    if (isOtherScreen || opensQuestion || drawn.ui.terminal.charset !== state.ui.terminal.charset) invalidate()
    drawn = state
  })
}
