import { assertNever } from '../../basics/assert-never.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { READ_ONLY } from '../../operations/guard-operation.ts'
import type { RemedyAction } from '../../operations/remedies/remedy.ts'
import { openSelectedContext } from '../features/connection/contexts.ts'
import { updateWithOptions } from '../features/edit/edit-commands.ts'
import { withEditedService } from '../features/edit/edit-form.ts'
import { openMaintenance } from '../features/maintenance/open-maintenance.ts'
import { findTarget } from '../features/navigation/open-item.ts'
import { toggleSelectedPart } from '../features/network/network-command.ts'
import { askToPrune } from '../features/nodes/prune-command.ts'
import { askForOperations } from '../features/operations/ask-question.ts'
import { openRebalance } from '../features/rebalance/rebalance-keys.ts'
import { explainNoCopy, playSelectedOutage, repeatShownWhatIf } from '../features/what-if/what-if-command.ts'
import { findChecksTab, WHAT_IF_TAB } from '../screens/checks/checks.ts'
import { findSelectedPart } from '../screens/network-check/check-results.ts'
import { findSelectedRow } from '../screens/panels/rows.ts'
import { focusedPanel } from '../screens/registry.ts'
import { warn } from '../state/change-state.ts'
import { type Step, stay } from '../state/effect.ts'
import { explainNoChangeNow } from '../state/read-only-reason.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { openOrFold } from './move-in-panel.ts'

/** `label`: for the key bar, which omits a key that is not useful, and shows an urgent one first. */
type EnterMeaning = {
  readonly label: string
  readonly run: (state: State) => Step
  readonly isUseful: boolean
  readonly isUrgent?: true
}

/** The meaning of Enter on the selected row. */
export function findEnterMeaning(state: State): EnterMeaning {
  const { focus, screen } = currentView(state)
  const panel = focusedPanel(state)
  const row = findSelectedRow(state, panel)
  const action = row === null ? undefined : panel.actionOf?.(row)
  if (action !== undefined)
    return {
      label: 'fix',
      run: next => startRemedy(next, action),
      isUseful: explainNoFix(state) === null,
      isUrgent: true,
    }
  const part = findSelectedPart(state)
  if (part !== null) {
    const label = state.swarm.networkCheck?.runs[part]?.phase === 'running' ? 'stop' : `check ${part}`
    return { label, run: toggleSelectedPart, isUseful: true }
  }
  if (findChecksTab(state) === WHAT_IF_TAB)
    return state.swarm.whatIf === null
      ? { label: 'simulate', run: repeatShownWhatIf, isUseful: explainNoCopy(state) === null }
      : { label: 'play on a copy', run: playSelectedOutage, isUseful: row !== null }
  if (focus === 'contexts') return { label: 'open', run: openSelectedContext, isUseful: row !== null }
  if (focus === 'problems') return { label: 'explain', run: openOrFold, isUseful: row !== null, isUrgent: true }
  // Enter on an event of the overview opens the events, which the key bar does not show.
  const hasTarget = (focus !== 'events' || screen.kind === 'events') && findTarget(state, focus) !== null
  return { label: 'open', run: openOrFold, isUseful: hasTarget || (focus === 'doctor' && row !== null) }
}

const explainNoFix = (state: State): string | null =>
  explainNoChangeNow(state) ?? (state.settings.isReadOnly ? READ_ONLY : null)

/** Opens the same question as the key or the command of the remedy. */
function startRemedy(state: State, action: RemedyAction): Step {
  const refusal = explainNoFix(state)
  if (refusal !== null) return warn(state, refusal)
  switch (action.kind) {
    case 'operations':
      return askForOperations(state, action.operations)
    case 'update':
      return withEditedService(state, [action.serviceId], service =>
        updateWithOptions(state, service, formatShellCommand(action.flags)),
      )
    case 'prune':
      return askToPrune(state, action.nodeId)
    case 'maintenance':
      return openMaintenance(state, [action.nodeId])
    case 'rebalance':
      return stay(openRebalance(state))
    default:
      return assertNever(action)
  }
}
