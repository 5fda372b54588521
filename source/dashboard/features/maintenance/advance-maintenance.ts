import { assertNever } from '../../../basics/assert-never.ts'
import { keepWaiting, type NextAction } from '../../../operations/maintenance/action.ts'
import { limitWait } from '../../../operations/maintenance/await-recovery.ts'
import { createSwarmBaseline } from '../../../operations/maintenance/find-changes.ts'
import { watchFinishedNodes } from '../../../operations/maintenance/finished-nodes.ts'
import { findCurrentNode, isMaintenanceOver, type Maintenance } from '../../../operations/maintenance/maintenance.ts'
import { decideNextAction, holdAfterFailure } from '../../../operations/maintenance/next-action.ts'
import { AWAITED_READING } from '../../../operations/maintenance/work-steps.ts'
import { type Operation, targetKeyOf } from '../../../operations/operation.ts'
import { maintenanceInputOf } from '../../screens/maintenance/maintenance-inputs.ts'
import { findNodeInTurn } from '../../screens/maintenance/maintenance-rows.ts'
import { describeWait, isOperationWatched } from '../../screens/maintenance/maintenance-wait.ts'
import { withView } from '../../state/change-state.ts'
import { andThen, applyInOrder, type Step, stay } from '../../state/effect.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { Reading } from '../../state/observations.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { readForDecision } from '../connection/polling.ts'
import { isFullReadingAwaited } from '../connection/reading-scope.ts'
import { findObstacle, findReasonToWait, sendOperation } from '../operations/send-operation.ts'
import { loadMaintenanceIfDue, maintenanceFileOf } from './maintenance-file.ts'
import { addMaintenanceToJournal } from './maintenance-journal.ts'
import { startIfAccepted } from './maintenance-keys.ts'
import { setMaintenanceRun, takeRequestId } from './maintenance-run.ts'
import { planNodeIfDue, planWorkIfDue } from './plan-maintenance.ts'
import { expireEarlierHealth, readMachinesIfDue } from './read-machines.ts'
import { setUnlockNeed } from './unlock-manager.ts'
import { runOnMachine, trackWait } from './work-on-nodes.ts'

/** Continues a running maintenance as far as possible. Each change is saved before the next step starts. */
export function advanceMaintenance(state: State): Step {
  const steps = [
    loadMaintenanceIfDue,
    startIfAccepted,
    planNodeIfDue,
    planWorkIfDue,
    continueRun,
    readMachinesIfDue,
    expireEarlierHealth,
  ]
  return applyInOrder(steps, state)
}

/** The selection follows the maintenance, so that the checks and the key which skips a node are about the node in turn. */
export function selectNodeInTurn(state: State, before: State): State {
  const [run, earlier] = [state, before].map(({ swarm }) => swarm.maintenance.run)
  const { screen, selection } = currentView(state)
  if (screen.kind !== 'maintenance' || run == null) return state
  const nodeId = findNodeInTurn(state)
  const isSame = nodeId === findNodeInTurn(before) && run.maintenance.held === earlier?.maintenance.held
  if (nodeId === null || (isSame && screen === currentView(before).screen)) return state
  return withView(state, { selection: { ...selection, maintenance: nodeId } })
}

function continueRun(before: State): Step {
  const state = trackWait(before)
  const { run } = state.swarm.maintenance
  const { reading } = state.swarm
  if (run === null || reading === null || run.phase !== 'going' || run.saving !== null) return stay(state)
  if (run.maintenance.clusterId !== reading.cluster.snapshot.clusterId) return stay(state)
  const watched = watchDuringOperation(state, run, reading)
  if (watched !== null) return watched
  if (run.operation?.result != null) return onOperationDone(state, run, reading)
  if (run.maintenance !== run.saved) return saveMaintenance(state, run)
  if (isMaintenanceOver(run.maintenance)) return finishMaintenance(state, run)
  return run.operation === null ? takeNextAction(state, run, reading) : awaitOperation(state, run, reading)
}

/** Rejections appear while a drain moves tasks. Their hold ends the wait for it, and explains its failure. */
function watchDuringOperation(state: State, run: MaintenanceRun, reading: Reading): Step | null {
  if (run.operation?.result == null && !isOperationWatched(state, run)) return null
  const next = watchFinishedNodes(run.maintenance, maintenanceInputOf(state, reading))
  if (next?.kind !== 'changed') return null
  return changeMaintenance(state, next.maintenance.held === null ? run : { ...run, operation: null }, next.maintenance)
}

/** A drain never converges if a task has no room. After the user has accepted that, only the node counts. */
function awaitOperation(state: State, run: MaintenanceRun, reading: Reading): Step {
  const { maintenance } = run
  if (!isOperationWatched(state, run)) return stay(state)
  const node = findCurrentNode(maintenance, reading.cluster)
  const isDrained =
    node?.step === 'draining' && reading.cluster.nodeById.get(node.nodeId)?.node.availability === 'drain'
  if (isDrained && node.accepted.includes('room')) return stay(setMaintenanceRun(state, { ...run, operation: null }))
  const next = limitWait(maintenance, maintenanceInputOf(state, reading), keepWaiting(describeWait(state, run)))
  return next.kind === 'changed' ? changeMaintenance(state, run, next.maintenance) : stay(state)
}

/** An operation that is no longer tracked counts as done: the next reading shows its effect. */
function onOperationDone(state: State, run: MaintenanceRun, { cluster }: Reading): Step {
  const { operation } = run
  const next = { ...run, operation: null }
  if (operation?.result?.kind !== 'failed') return continueRun(setMaintenanceRun(state, next))
  return changeMaintenance(
    state,
    next,
    holdAfterFailure(run.maintenance, operation.operation, operation.result.detail, cluster),
  )
}

/** Readings of changes are enough to keep waiting. Every other action is decided again on a full reading. */
function takeNextAction(state: State, run: MaintenanceRun, reading: Reading): Step {
  if (state.swarm.polling.pause !== null) return stay(state)
  const next = decideNextAction(run.maintenance, maintenanceInputOf(state, reading))
  const waitReason = next.kind === 'do' ? findReasonToWait(state, next.operation) : null
  if (waitReason !== null) return stay(setWaitReason(state, run, waitReason))
  if (next.kind !== 'waits' && isFullReadingAwaited(state)) return readForDecision(state)
  if (next.kind !== 'waits' && mayLackOwnChange(state, run)) return stay(setWaitReason(state, run, AWAITED_READING))
  switch (next.kind) {
    case 'changed':
      return changeMaintenance(state, permitCommand(run, next.permittedNodeId), next.maintenance)
    case 'run':
      return andThen(runOnMachine(state, run, next), sent => stay(trackWait(sent)))
    case 'do':
      return startOperation(state, run, next)
    case 'waits':
      return stay(setUnlockNeed(setWaitReason(state, run, next.text), next.needsUnlockKey === true))
    default:
      return assertNever(next)
  }
}

/** Whether the last reading is older than a request. After an abort, the request for a node may still be under way. */
const mayLackOwnChange = ({ swarm: { polling, operations } }: State, { maintenance }: MaintenanceRun): boolean =>
  polling.outdatedRequestId !== null ||
  operations.running.some(
    ({ phase, operation }) =>
      phase === 'sent' && maintenance.nodes.some(({ nodeId }) => nodeId === targetKeyOf(operation)),
  )

const permitCommand = (run: MaintenanceRun, nodeId: string | undefined): MaintenanceRun =>
  nodeId === undefined ? run : { ...run, session: { ...run.session, command: { nodeId, requestId: null } } }

function startOperation(state: State, run: MaintenanceRun, { operation }: NextAction & { readonly kind: 'do' }): Step {
  const obstacle = findObstacle(state, operation)
  if (obstacle !== null)
    return changeMaintenance(state, run, holdAfterRefusal(run.maintenance, operation, obstacle, state))
  const id = state.swarm.operations.lastId + 1
  const sent = setMaintenanceRun(state, { ...run, operation: { id, operation, result: null }, waitReason: '' })
  return sendOperation(sent, operation)
}

function holdAfterRefusal(
  maintenance: Maintenance,
  operation: Operation,
  reason: string,
  { swarm: { reading } }: State,
): Maintenance {
  return reading === null
    ? maintenance
    : holdAfterFailure(maintenance, operation, { kind: 'text', text: reason }, reading.cluster)
}

function setWaitReason(state: State, run: MaintenanceRun, text: string): State {
  return run.waitReason === text ? state : setMaintenanceRun(state, { ...run, waitReason: text })
}

/** Applies a change. The next step starts after the change is saved. */
function changeMaintenance(state: State, run: MaintenanceRun, maintenance: Maintenance): Step {
  const changed = setMaintenanceRun(state, { ...run, maintenance, waitReason: '', changedAt: state.now })
  return continueRun(addMaintenanceToJournal(setUnlockNeed(changed, false), run.maintenance, maintenance))
}

function saveMaintenance(state: State, run: MaintenanceRun): Step {
  const { maintenance, failedSave } = run
  const file = maintenanceFileOf(state, maintenance.clusterId)
  if (file === null) return continueRun(setMaintenanceRun(state, { ...run, saved: maintenance }))
  if (failedSave?.maintenance === maintenance) return stay(state)
  const { state: numbered, requestId } = takeRequestId(state)
  return {
    state: setMaintenanceRun(numbered, { ...run, saving: { requestId, maintenance }, failedSave: null }),
    effects: [
      {
        kind: 'save-maintenance',
        requestId,
        file,
        maintenance:
          state.swarm.reading === null
            ? maintenance
            : {
                ...maintenance,
                standing: { ...createSwarmBaseline(state.swarm.reading.cluster), host: state.settings.hosts[0] ?? '' },
              },
        isTakeover: run.saved === null,
      },
    ],
  }
}

/** `error`: why the maintenance could not be saved. It then waits until the user tries again. */
export function onMaintenanceSaved(state: State, requestId: number, error: string | null): State {
  const { run } = state.swarm.maintenance
  if (run?.saving?.requestId !== requestId) return state
  const { maintenance } = run.saving
  return setMaintenanceRun(
    state,
    error === null
      ? { ...run, saving: null, saved: maintenance, failedSave: null }
      : { ...run, saving: null, failedSave: { maintenance, error }, changedAt: state.now },
  )
}

/** Nothing is left to continue, so the file is removed. */
function finishMaintenance(state: State, run: MaintenanceRun): Step {
  const finished = setMaintenanceRun(state, {
    ...run,
    phase: 'over',
    changedAt: state.now,
    session: { ...run.session, scrolledRows: 0 },
  })
  const file = maintenanceFileOf(state, run.maintenance.clusterId)
  return { state: finished, effects: file === null ? [] : [{ kind: 'remove-maintenance', file }] }
}
