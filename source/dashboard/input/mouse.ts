import { assertNever } from '../../basics/assert-never.ts'
import { scrollLog } from '../features/logs/log-keys.ts'
import { scrollDetail } from '../features/navigation/scroll-details.ts'
import {
  goBack,
  goTo,
  goToDepth,
  moveSelectionByRows,
  selectRow,
  storeSelections,
} from '../features/navigation/views.ts'
import { visibleRecoveryCard } from '../features/recovery/recovery.ts'
import { selectedId } from '../screens/registry.ts'
import { notify, withNavigation } from '../state/change-state.ts'
import { type Step, stay } from '../state/effect.ts'
import type { MouseTarget } from '../state/event.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { isTerminalTooSmall } from '../state/terminal-size.ts'
import { moveInHelp } from './help-keys.ts'
import { pressKey } from './key-press.ts'
import { openOrFold } from './move-in-panel.ts'

/**
 * A click selects a row, and opens it if it is already selected. A click on a title, a tab or a step of the path goes there. The
 * right button goes back. Clicks never answer a question or change the swarm, because they are often accidental.
 */
export function onClicked(before: State, target: MouseTarget | null, button: 'left' | 'right'): Step {
  if (isTerminalTooSmall(before.ui.size) || before.ui.nodeCall !== null) return stay(before)
  if (before.swarm.operations.question !== null)
    return stay(notify(before, 'info', 'Use the keyboard to confirm. Esc cancels.'))
  const state = withNavigation(storeSelections(before), { notice: null })
  const isCovered = isScreenCovered(state)
  if (isCovered) return button === 'right' ? pressKey(state, 'esc') : stay(state)
  if (button === 'right') return stay(goBack(state))
  return stay(target === null ? state : openTarget(state, target))
}

function isScreenCovered(state: State): boolean {
  const { prompt, isHelpOpen } = state.ui.navigation
  return prompt !== null || isHelpOpen || visibleRecoveryCard(state) !== null
}

function openTarget(state: State, target: MouseTarget): State {
  switch (target.kind) {
    case 'row': {
      const { panel, id } = target
      const { focus, detailFocus } = currentView(state)
      const isSelected = focus === panel && detailFocus === undefined && selectedId(state, panel) === id
      return isSelected ? openOrFold(state).state : selectRow(state, panel, id)
    }
    case 'panel':
    case 'tab':
      return selectRow(state, target.panel, null)
    case 'detail':
      return scrollDetail(state, target.name, 0)
    case 'crumb':
      return goToDepth(state, target.depth)
    case 'screen':
      return goTo(state, { kind: target.name })
    default:
      return assertNever(target)
  }
}

const WHEEL_ROWS = 3

/**
 * Moves the selection of the panel under the pointer, even if another panel has the focus. Logs and details scroll instead.
 */
export function onWheeled(state: State, target: MouseTarget | null, steps: number): State {
  if (isTerminalTooSmall(state.ui.size) || state.swarm.operations.question !== null) return state
  const rows = steps * WHEEL_ROWS
  if (state.ui.navigation.isHelpOpen)
    return repeat(state, rows, current => moveInHelp(current, rows > 0 ? 'down' : 'up') ?? current)
  if (target === null || isScreenCovered(state)) return state
  if (target.kind === 'detail') return scrollDetail(state, target.name, rows)
  if (!('panel' in target)) return state
  if (target.panel === 'logs') return repeat(state, rows, current => scrollLog(current, 'row', rows > 0 ? 1 : -1))
  return moveSelectionByRows(storeSelections(state), target.panel, rows)
}

function repeat(state: State, times: number, next: (state: State) => State): State {
  let moved = state
  for (let count = 0; count < Math.min(MAX_ROWS_PER_EVENT, Math.abs(times)); count += 1) moved = next(moved)
  return moved
}

/** A free-spinning wheel can report hundreds of steps at once. */
const MAX_ROWS_PER_EVENT = 100
