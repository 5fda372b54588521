import type { Plan } from '../operations/plan/plan.ts'
import { onConnectionEvent } from './features/connection/connection-events.ts'
import { onContextChanged, onContextRefused, onContextsListed } from './features/connection/contexts.ts'
import { onEarlyReadingReceived } from './features/connection/early-reading.ts'
import { readNow } from './features/connection/polling.ts'
import {
  onClockRefused,
  onFaultInjected,
  onFaultRefused,
  onSimulationReported,
} from './features/connection/simulation.ts'
import { onLoginEnded } from './features/connection/ssh-login.ts'
import { cancelUnwantedPlan, onCommandPlanned } from './features/deploy/plan-command.ts'
import { onSpecEdited } from './features/edit/edit-commands.ts'
import { onEditAnswered, onReferencesLookedUp } from './features/edit/propose-edit.ts'
import { isPastEvent, onPastTicked, setPastClock, updateLiveState } from './features/history/live-events.ts'
import { returnToNow } from './features/history/present.ts'
import { onRecordingStarted, onRecordingStopped } from './features/history/recording-status.ts'
import { onMomentFound, onMomentNotFound } from './features/history/seek.ts'
import { dropRevealedValues } from './features/inspect/drop-revealed-values.ts'
import { onProgramClosed } from './features/inspect/inspect-keys.ts'
import { closeUnwantedLog, onLogReceived, onLogStreamsChanged } from './features/logs/follow-log.ts'
import { onFileSaved } from './features/logs/log-keys.ts'
import { advanceMaintenance, onMaintenanceSaved, selectNodeInTurn } from './features/maintenance/advance-maintenance.ts'
import { onMaintenanceLoaded, setAwaitedManager } from './features/maintenance/maintenance-file.ts'
import { onNodePlanned } from './features/maintenance/plan-maintenance.ts'
import { onWorkEvent } from './features/maintenance/work-on-nodes.ts'
import { askForAddressAgain } from './features/membership/init-form.ts'
import { onLeaveRouteFound } from './features/membership/leave-swarm.ts'
import { onCopied } from './features/navigation/copy.ts'
import { onNetworkCheckEvent } from './features/network/run-network-check.ts'
import { onImagesListed } from './features/nodes/prune-command.ts'
import { onNodeAnswered, readAfterPrune } from './features/nodes/read-nodes.ts'
import { onTaskReached } from './features/nodes/restart-command.ts'
import { onShellEnded } from './features/nodes/shell.ts'
import { onImageChecked } from './features/nodes/update-inventory.ts'
import { onDrainPlanned } from './features/operations/plan-next-drain.ts'
import { cancelQuestionPlan } from './features/operations/plan-question.ts'
import { cancelUnwantedLookup, onImageLookedUp } from './features/operations/resolve-image.ts'
import { onMembershipAnswered } from './features/operations/send-membership.ts'
import { onOperationAnswered, onOperationFailed } from './features/operations/send-operation.ts'
import { advanceSequences } from './features/operations/sequences.ts'
import { addInventoryToQuestion, onPlanFailed, onPlanReceived } from './features/operations/update-question.ts'
import { ringIfWorse } from './features/readings/bell.ts'
import { followReading } from './features/readings/follow-reading.ts'
import { freeMemory } from './features/readings/free-memory.ts'
import { onReadingReceived } from './features/readings/receive-reading.ts'
import { onNewClusterAnswered } from './features/recovery/recovery.ts'
import { onSecretAnswered, onSecretEvent, selectCreatedSecret } from './features/secrets/ask-about-secrets.ts'
import { onResumed } from './features/time/resume.ts'
import { setClock } from './features/time/set-clock.ts'
import { nextDueAt, runDueTimers } from './features/time/timers.ts'
import { onWhatIfEvent, shareInventoryWithWhatIf } from './features/what-if/what-if-command.ts'
import { readNeededNodes } from './frame/find-node-needs.ts'
import { onPasted, pressKey, resolveAltKey } from './input/key-press.ts'
import { onClicked, onWheeled } from './input/mouse.ts'
import { onBackgroundReported, onCharsetReported } from './input/preferences.ts'
import { onFolderListed } from './input/prompt.ts'
import { addToJournal } from './state/add-to-journal.ts'
import { withUi } from './state/change-state.ts'
import { andThen, applyInOrder, type Logic, type Step, stay, type Transition } from './state/effect.ts'
import type { AppEvent } from './state/event.ts'
import type { State } from './state/state.ts'

export const DASHBOARD_LOGIC: Logic = { update, nextDueAt }

/**
 * The whole program as a function: takes a state and an event, and returns the next state and the effects to carry out.
 * It has no clock and no connections.
 */
export function update(state: State, event: AppEvent): Step {
  const before = state.newJournalEntries.length === 0 ? state : { ...state, newJournalEntries: [] }
  if (event.kind !== 'key-pressed') return routeEvent(before, event)
  const keys = resolveAltKey(before, event.key)
  const pressed = keys.length > 1 ? { ...event, isBatched: true } : event
  return keys.reduce((step, key) => andThen(step, next => routeEvent(next, { ...pressed, key })), stay(before))
}

const routeEvent = (state: State, event: AppEvent): Step =>
  state.past === null ? updateNow(state, event) : updateInPast(state, event)

function updateNow(before: State, event: AppEvent): Step {
  const { state, effects } = handleLive(before, event)
  return { state: dropRevealedValues(state), effects }
}

/** Keys and the mouse act on the moment that the user views. Other events update the live state. */
function updateInPast(before: State, event: AppEvent): Step {
  if (before.ui.isQuitting) return stay(before)
  if (event.kind === 'context-changed') return updateNow(returnToNow(before), event)
  const isForLiveState = before.past?.live != null && !isPastEvent(event)
  const live = isForLiveState ? updateLiveState(before, present => updateNow(present, event)) : stay(before)
  const { state, effects } = andThen(live, next => handleInPast(setPastClock(next, event.now), event, isForLiveState))
  return { state: dropRevealedValues(state), effects }
}

function handleInPast(state: State, event: AppEvent, isForLiveState: boolean): Step {
  if (event.kind === 'ticked') return onPastTicked(state)
  return isForLiveState || event.kind === 'resumed' ? stay(state) : handleEvent(state, event)
}

function handleLive(before: State, event: AppEvent): Step {
  const state = setClock(before, event.now)
  if (state.ui.isQuitting) return stay(state)
  const handled = handleEvent(state, event)
  if (handled.state.past !== null) return handled
  return andThen(handled, next => applyInOrder(AFTER_EACH_EVENT, next, state, event))
}

/** The features that react to any change of the state. The order matters only where a comment says so. */
const AFTER_EACH_EVENT: readonly Transition<[before: State, event: AppEvent]>[] = [
  // Before the next two, which may request plans of their own.
  cancelQuestionPlan,
  advanceSequences,
  advanceMaintenance,
  cancelUnwantedPlan,
  cancelUnwantedLookup,
  closeUnwantedLog,
  selectCreatedSecret,
  // After `advanceMaintenance`, which may go on to the next node.
  selectNodeInTurn,
  // After the maintenance and the selection, which decide which nodes are needed.
  readNeededNodes,
  // After `advanceMaintenance`, because the bell rings when a maintenance needs the user.
  ringIfWorse,
]

/** A maintenance or a sequence may have requested it. */
const storeDrainPlan = (state: State, requestId: number, plan: Plan | null): State =>
  onDrainPlanned(onNodePlanned(state, requestId, plan), requestId, plan)

function handleEvent(state: State, event: AppEvent): Step {
  switch (event.kind) {
    case 'ticked':
      return runDueTimers(state)
    case 'resumed':
      return onResumed(state, event.pausedMs)
    case 'resized':
      return stay(withUi(state, { size: { columns: event.columns, rows: event.rows } }))
    case 'terminal-detected':
      return stay(withUi(state, { terminal: event.terminal }))
    case 'background-reported':
      return stay(onBackgroundReported(state, event.isLight))
    case 'charset-reported':
      return stay(onCharsetReported(state, event.charset))
    case 'installation-changed':
      return stay(withUi(state, { isProgramReplaced: event.isReplaced }))
    case 'key-pressed':
      return pressKey(state, event.key, event.isBatched)
    case 'clicked':
      return onClicked(state, event.target, event.button)
    case 'wheeled':
      return stay(onWheeled(state, event.target, event.steps))
    case 'pasted':
      return onPasted(state, event.text)
    case 'early-reading-received':
      return stay(onEarlyReadingReceived(state, event.requestId, event.cluster))
    case 'reading-received':
      return onReadingReceived(state, event, followReading)
    case 'operation-answered':
      return andThen(onOperationAnswered(state, event.requestId, event.outcome), next =>
        applyInOrder([readAfterPrune, onEditAnswered, onSecretAnswered], next, event.operation, event.outcome),
      )
    case 'operation-failed':
      return onOperationFailed(state, event.requestId, event.problem)
    case 'plan-received':
      return onPlanReceived(storeDrainPlan(state, event.requestId, event.plan), event.requestId, event.plan)
    case 'plan-failed':
      return onPlanFailed(storeDrainPlan(state, event.requestId, null), event.requestId, event.text)
    case 'image-looked-up':
      return onImageLookedUp(state, event.requestId, event.lookup)
    case 'command-planned':
      return onCommandPlanned(state, event.requestId, event.result)
    case 'clock-changed':
      return readNow(onSimulationReported(state, event.requestId, event.simulation))
    case 'clock-refused':
      return stay(onClockRefused(state, event.requestId, event.text))
    case 'fault-injected':
      return onFaultInjected(state, event.fault)
    case 'fault-refused':
      return stay(onFaultRefused(state, event.text))
    case 'new-cluster-answered':
      return onNewClusterAnswered(state, event.newCluster, event.error)
    case 'membership-answered':
      return andThen(onMembershipAnswered(state, event.change, event.error), next =>
        askForAddressAgain(next, event.change, event.error),
      )
    case 'node-answered':
      return andThen(onNodeAnswered(state, event.requestId, event.nodeId, event.result), next =>
        addInventoryToQuestion(shareInventoryWithWhatIf(next), state),
      )
    case 'image-checked':
      return addInventoryToQuestion(shareInventoryWithWhatIf(onImageChecked(state, event)), state)
    case 'task-reached':
      return onTaskReached(state, event.requestId, event.result)
    case 'images-listed':
      return onImagesListed(state, event.requestId, event.result)
    case 'leave-route-found':
      return onLeaveRouteFound(state, event.requestId, event.change)
    case 'login-ended':
      return onLoginEnded(state)
    case 'shell-opened':
      return stay(
        addToJournal(state, [{ kind: 'shell', task: event.task, node: event.node, isCommand: event.isCommand }]),
      )
    case 'shell-ended':
      return stay(onShellEnded(state, event.requestId, event.end))
    case 'copied':
      return stay(onCopied(state, event.isConfirmed, event.notice))
    case 'log-received':
      return onLogReceived(state, event)
    case 'log-streams-changed':
      return stay(onLogStreamsChanged(state, event.requestId, event.streams))
    case 'file-saved':
      return stay(onFileSaved(state, event.file, event.error))
    case 'maintenance-loaded':
      return stay(onMaintenanceLoaded(state, event.clusterId, event.found, event.error))
    case 'awaited-manager-found':
      return stay(setAwaitedManager(state, event.name))
    case 'maintenance-saved':
      return stay(onMaintenanceSaved(state, event.requestId, event.error))
    case 'machine-read':
    case 'machine-output':
    case 'unlock-answered':
    case 'maintenance-planned':
      return stay(onWorkEvent(state, event))
    case 'network-check-progressed':
    case 'network-checked':
    case 'probes-left':
      return stay(onNetworkCheckEvent(state, event))
    case 'cases-found':
    case 'what-if-failed':
    case 'copy-ended':
      return stay(onWhatIfEvent(state, event))
    case 'program-closed':
      return stay(onProgramClosed(state, event.program, event.problem))
    case 'spec-edited':
      return onSpecEdited(state, event.draft, event.result)
    case 'references-looked-up':
      return onReferencesLookedUp(state, event.requestId, event.result)
    case 'content-read':
    case 'secrets-looked-up':
    case 'config-edited':
      return onSecretEvent(state, event)
    case 'folder-listed':
      return stay(onFolderListed(state, event))
    case 'moment-found':
      return onMomentFound(state, event.requestId, event.moment, event.outline)
    case 'moment-not-found':
      return onMomentNotFound(state, event.requestId, event.text)
    case 'recording-started':
      return stay(onRecordingStarted(state))
    case 'recording-stopped':
      return stay(onRecordingStopped(state, event.recorder, event.text))
    case 'memory-short':
      return freeMemory(state, event.outline)
    case 'contexts-listed':
      return stay(onContextsListed(state, event.list))
    case 'context-changed':
      return onContextChanged(state, event.requestId, event.connection)
    case 'context-refused':
      return stay(onContextRefused(state, event.requestId, event.text))
    case 'quit-requested':
      return { state: withUi(state, { isQuitting: true }), effects: [{ kind: 'quit' }] }
    default:
      return onConnectionEvent(state, event)
  }
}
