import { findCurrentNode, type MaintainedNode } from '../../../operations/maintenance/maintenance.ts'
import { notify, withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { changeWorkSession, createMachineTarget, dropMachineStatus, takeRequestId } from './maintenance-run.ts'

/**
 * Opens the form when the maintenance begins to wait for the key. If the manager is unlocked in another way, a form
 * with text stays open: the rest of the key would run as keys of the dashboard.
 */
export function setUnlockNeed(state: State, isNeeded: boolean): State {
  if (isNeeded === (state.swarm.maintenance.run?.session.unlock != null)) return state
  const changed = changeWorkSession(state, { unlock: isNeeded ? { requestId: null } : null })
  if (isNeeded) return canInterrupt(state) ? openUnlockForm(changed) : changed
  const form = state.ui.navigation.prompt?.form
  return form?.kind === 'unlock' && form.hiddenText === '' ? withNavigation(changed, { prompt: null }) : changed
}

function canInterrupt(state: State): boolean {
  const { prompt, isHelpOpen } = state.ui.navigation
  const { operations, maintenance } = state.swarm
  const isAsking = operations.question !== null || maintenance.run?.isConfirmingAbort
  return currentView(state).screen.kind === 'maintenance' && prompt === null && !isHelpOpen && !isAsking
}

export function openUnlockForm(state: State, error?: string): State {
  const form = { kind: 'unlock', name: findNode(state)?.name ?? '', hiddenText: '', focus: 'key', values: {} } as const
  return withNavigation(state, { prompt: { kind: 'form', text: '', form, ...(error !== undefined && { error }) } })
}

/** Only the effect has the key, so each manager asks for it again. */
export function sendUnlockKey(before: State, key: string): Step {
  const { state, requestId } = takeRequestId(before)
  const target = createMachineTarget(state, findNode(state)?.nodeId ?? '')
  if (target === null || state.swarm.maintenance.run?.session.unlock == null)
    return stay(notify(before, 'info', 'The key was not sent: the maintenance does not wait for it any more'))
  return {
    state: changeWorkSession(state, { unlock: { requestId } }),
    effects: [{ kind: 'unlock-machine', requestId, target, key }],
  }
}

export function onUnlockAnswered(state: State, error: string | null): State {
  const { nodeId = '', name = '' } = findNode(state) ?? {}
  if (error === null) return dropMachineStatus(changeWorkSession(state, { unlock: null }), [nodeId])
  const waiting = changeWorkSession(state, { unlock: { requestId: null } })
  const text = `Can't unlock ${name}: ${error}`
  return canInterrupt(state) ? openUnlockForm(waiting, text) : notify(waiting, 'warning', text)
}

const findNode = ({ swarm: { maintenance, reading } }: State): MaintainedNode | null =>
  maintenance.run && reading && findCurrentNode(maintenance.run.maintenance, reading.cluster)
