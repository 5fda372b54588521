import { isDeepStrictEqual } from 'node:util'
import { pressKey } from '../../../source/dashboard/input/key-press.ts'
import { withNavigation } from '../../../source/dashboard/state/change-state.ts'
import type { State } from '../../../source/dashboard/state/state.ts'

/** Whether a key does more than show a notice. */
export function hasEffect(state: State, key: string): boolean {
  const { state: next, effects } = pressKey(state, key)
  const idle = pressKey(state, 'a key without a meaning').state
  return effects.length > 0 || !isDeepStrictEqual(withoutNotice(next), withoutNotice(idle))
}

const withoutNotice = (state: State): State => withNavigation(state, { notice: null, noticeShownAt: 0 })
