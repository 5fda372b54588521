import { findKeyName } from '../../state/key-hints.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { ScreenDefinition } from './panel.ts'

/** The names of the panels through which Tab and the arrows move. After the last one comes the first. */
export function listFocusOrder(state: State, { panels }: ScreenDefinition): readonly string[] {
  const { focus } = currentView(state)
  return panels
    .filter(({ name, isSkippedIfEmpty, rows }) => name === focus || !isSkippedIfEmpty || rows(state).length > 0)
    .map(({ name }) => name)
}

/** The fewest arrow keys that give a panel the focus: `←`, `→→`. Empty if it has the focus, or the arrow is unbound. */
export function formatArrowsToPanel(state: State, screen: ScreenDefinition, panel: string): string {
  const order = listFocusOrder(state, screen)
  const stepsRight = (order.indexOf(panel) - order.indexOf(currentView(state).focus) + order.length) % order.length
  const stepsLeft = order.length - stepsRight
  const key = findKeyName(state.settings.bindings, stepsLeft <= stepsRight ? 'left' : 'right')
  return key.repeat(Math.min(stepsLeft, stepsRight))
}
