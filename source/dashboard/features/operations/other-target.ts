import { rowIds } from '../../screens/registry.ts'
import { notify } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { ChangeRequest } from '../../state/operations.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { moveSelection, selectRow } from '../navigation/views.ts'
import { hasStrayText, revealQuestion } from './answer-question.ts'
import { closeQuestion } from './ask-question.ts'
import { scrollQuestion } from './scroll-question.ts'

/** `action`: the name of the key binding that asks again. */
type Target = { readonly kind: 'node' | 'service'; readonly id: string; readonly action: string }

/**
 * ↑ and ↓ close a confirmation that is about the wrong node or service, and select its neighbour in the list. They never
 * open another confirmation, because the next key may be a yes. `null` for other keys and other confirmations.
 */
export function pressOtherTargetKey(state: State, key: string): Step | null {
  const target = key === 'up' || key === 'down' ? findUnfocusedTarget(state) : null
  if (target === null) return null
  const inList = selectRow(closeQuestion(state), `${target.kind}s`, target.id)
  const again = keyHint(state, target.action, name => `, then press ${name} again`)
  return stay(
    notify(moveSelection(inList, 'row', key === 'up' ? -1 : 1), 'info', `Cancelled. Choose a ${target.kind}${again}.`),
  )
}

/**
 * The object of a confirmation that a key has opened from another panel of the overview, which always preselects No.
 * `null` if the user has begun to answer, or if ↑ and ↓ scroll.
 */
export function findUnfocusedTarget(state: State): Target | null {
  const open = state.swarm.operations.question
  const { screen, focus } = currentView(state)
  if (open?.isNoPreselected !== true || screen.kind !== 'overview') return null
  if (open.isConfirmed || open.typedName !== '' || hasStrayText(open)) return null
  const target = findOnlyTarget(open.request)
  if (target === null || focus === `${target.kind}s` || rowIds(state, `${target.kind}s`).length < 2) return null
  return scrollQuestion(state, revealQuestion(open), 'down', false) === null ? target : null
}

function findOnlyTarget(request: ChangeRequest): Target | null {
  const [change, other] = request.kind === 'operations' ? request.operations : [request]
  if (change === undefined || other !== undefined) return null
  const action = change.kind === 'graceful-drain' ? 'drain' : change.kind
  if ('nodeId' in change) return { kind: 'node', id: change.nodeId, action }
  return 'serviceId' in change ? { kind: 'service', id: change.serviceId, action } : null
}
