import { assertNever } from '../../../basics/assert-never.ts'
import { READ_ONLY } from '../../../operations/guard-operation.ts'
import {
  applyMaintenanceCommand,
  type MaintenanceCommand,
  needsTypedName,
} from '../../../operations/maintenance/apply-command.ts'
import { checkAccess } from '../../../operations/maintenance/check-access.ts'
import {
  findCurrentNode,
  isLocalNode,
  type Maintenance,
  workProgressOf,
} from '../../../operations/maintenance/maintenance.ts'
import { listPortServiceIds } from '../../../operations/progress/port-places.ts'
import { canSkipCheck, describeWait, isOperationWatched } from '../../screens/maintenance/maintenance-wait.ts'
import { selectedId } from '../../screens/registry.ts'
import type { Action } from '../../state/action.ts'
import { notify, notifyNoEffect, warn, withNavigation } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import { findMachineStatus, isCommandRunning, type MaintenanceRun } from '../../state/maintenance.ts'
import { explainNoChangeNow } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { goBack } from '../navigation/views.ts'
import { requestChange } from '../operations/ask-question.ts'
import { addMaintenanceEvents, addMaintenanceToJournal, maintainedNodeNames } from './maintenance-journal.ts'
import { createMaintenanceRun, dropMachineStatus, setMaintenanceRun } from './maintenance-run.ts'
import { openUnlockForm } from './unlock-manager.ts'

/** An action on the maintenance screen. Its effect depends on the phase of the maintenance. */
type MaintenanceAction = 'go-on' | 'skip-check' | 'change-manner' | 'hold' | 'skip' | 'take-over' | 'give-up' | 'leave'

const isProposed = ({ swarm }: State): boolean => swarm.maintenance.run?.phase === 'proposed'

/** The panel "Now" shows the keys of each step in its own words, so the key bar leaves them out. */
export const MAINTENANCE_KEYS: readonly Action[] = [
  {
    name: 'start-maintenance',
    keys: ['y'],
    group: 'maintenance',
    yieldsKeys: true,
    description: 'start',
    // A repeated yes must not end the user's turn on a node.
    run: state => (isProposed(state) ? pressMaintenanceKey(state, 'go-on') : stay(withdrawAbort(state))),
    whyNot: explainNoChangeNow,
    isUseful: isProposed,
  },
  maintenanceKey('go-on', {
    name: 'go-on',
    keys: ['enter'],
    description: 'start, or continue',
    menuLabel: 'start, continue',
    isUseful: ({ phase }) => phase !== 'elsewhere',
  }),
  maintenanceKey('skip-check', {
    name: 'skip-check',
    keys: ['W'],
    description: 'skip a wait or a failed check',
    menuLabel: 'skip check',
    isUseful: (run, state) => canSkipCheck(state, run),
  }),
  maintenanceKey('change-manner', {
    name: 'change-manner',
    keys: ['g'],
    description: 'graceful drain on/off',
    menuLabel: 'graceful',
    isUseful: ({ phase }) => phase === 'going' || phase === 'proposed',
  }),
  maintenanceKey('hold', {
    name: 'hold',
    keys: ['s'],
    description: 'hold or continue',
    menuLabel: 'hold',
    isUseful: ({ phase }) => phase === 'going',
  }),
  maintenanceKey('skip', {
    name: 'skip',
    keys: ['x'],
    description: 'skip the selected node and restore its settings',
    menuLabel: 'skip',
    isUseful: ({ phase }) => phase === 'going' || phase === 'proposed',
  }),
  maintenanceKey('take-over', {
    name: 'take-over',
    menuLabel: 'take over',
    keys: ['T'],
    description: "take over someone else's maintenance",
  }),
  maintenanceKey('give-up', {
    name: 'give-up',
    keys: ['A'],
    description: 'abort; press again to restore the node',
    menuLabel: 'abort',
    isUseful: ({ phase }) => phase === 'going' || phase === 'found',
  }),
  maintenanceKey('leave', {
    name: 'leave-as-is',
    menuLabel: 'leave as it is',
    keys: ['L'],
    description: 'when asked: leave the node as it is',
  }),
]

function maintenanceKey(
  action: MaintenanceAction,
  {
    isUseful = () => true,
    ...key
  }: Pick<Action, 'name' | 'keys' | 'description' | 'menuLabel'> & {
    readonly isUseful?: (run: MaintenanceRun, state: State) => boolean
  },
): Action {
  return {
    ...key,
    group: 'maintenance',
    run: state => pressMaintenanceKey(state, action),
    whyNot: explainNoChangeNow,
    isUseful: state => {
      const { run } = state.swarm.maintenance
      if (run === null || state.settings.isReadOnly || !isUseful(run, state)) return false
      return press(state, run, action).state.swarm !== state.swarm
    },
  }
}

/** A key this soon after a change was meant for the previous step. */
const KEYS_IGNORED_MS = 300

function pressMaintenanceKey(state: State, action: MaintenanceAction): Step {
  const { run } = state.swarm.maintenance
  if (run === null) return stay(notifyNoEffect(state, 'No maintenance is running here'))
  if (state.settings.isReadOnly) return warn(state, READ_ONLY)
  if (state.now < run.changedAt + KEYS_IGNORED_MS) {
    return warn(state, 'The maintenance just changed. Check it, then press the key again.')
  }
  if (run.isConfirmingAbort && action !== 'give-up' && action !== 'leave') return stay(withdrawAbort(state))
  return press(state, run, action)
}

/** Aborting needs a second press. Any other key cancels it, and does nothing else. */
export function withdrawAbort(state: State): State {
  const { run } = state.swarm.maintenance
  return run?.isConfirmingAbort
    ? setMaintenanceRun(state, { ...run, isConfirmingAbort: false, changedAt: state.now })
    : state
}

function press(state: State, run: MaintenanceRun, action: MaintenanceAction): Step {
  switch (run.phase) {
    case 'proposed':
      return pressProposed(state, run, action)
    case 'found':
      return pressFound(state, run, action)
    case 'elsewhere':
      return pressElsewhere(state, run, action)
    case 'going':
      return pressGoing(state, run, action)
    case 'over':
      return stay(action === 'go-on' || action === 'give-up' ? goBack(setMaintenanceRun(state, null)) : state)
    default:
      return assertNever(run.phase)
  }
}

function pressProposed(state: State, run: MaintenanceRun, action: MaintenanceAction): Step {
  const { maintenance } = run
  switch (action) {
    case 'go-on':
      return maintenance.work !== undefined && run.session.plan?.result === null
        ? stay(notifyNoEffect(state, 'The plan is not ready yet: read it, then press the key again'))
        : requestChange(state, { kind: 'maintenance' })
    case 'skip': {
      const id = selectedId(state, 'maintenance')
      const nodes = maintenance.nodes.filter(({ nodeId }) => nodeId !== id)
      return stay(
        nodes.length === 0
          ? goBack(setMaintenanceRun(state, null))
          : setMaintenanceRun(state, { ...run, maintenance: { ...maintenance, nodes } }),
      )
    }
    case 'change-manner':
      return sendCommand(state, run, { kind: 'change-manner' })
    case 'give-up':
    case 'leave':
      return stay(goBack(setMaintenanceRun(state, null)))
    case 'skip-check':
    case 'hold':
    case 'take-over':
      return stay(notifyNoEffect(state, 'The maintenance has not started yet'))
    default:
      return assertNever(action)
  }
}

export function startIfAccepted(state: State): Step {
  const { run } = state.swarm.maintenance
  if (run?.phase !== 'proposed' || !run.isAccepted) return stay(state)
  const cluster = state.swarm.reading?.cluster
  const swarmStartedAt = cluster?.snapshot.takenAt ?? state.now
  const nodes = run.maintenance.nodes.map(node => ({
    ...node,
    portServiceIds: cluster === undefined ? [] : listPortServiceIds(node.nodeId, cluster),
  }))
  const started = start(clearNodeMarks(state), run, { ...run.maintenance, nodes, startedAt: state.now, swarmStartedAt })
  return retryMachines(addMaintenanceEvents(started, [{ what: 'begun', nodes: maintainedNodeNames(run.maintenance) }]))
}

/** The marked nodes are now part of the maintenance. */
function clearNodeMarks(state: State): State {
  const stack = state.ui.navigation.stack.map(view => ({ ...view, marks: { ...view.marks, nodes: [] } }))
  return withNavigation(state, { stack })
}

function pressFound(state: State, run: MaintenanceRun, action: MaintenanceAction): Step {
  if (action === 'go-on') {
    const logged = addMaintenanceEvents(state, [{ what: 'gone-on', nodes: maintainedNodeNames(run.maintenance) }])
    return stay(start(logged, run, { ...run.maintenance, held: null }))
  }
  if (action === 'give-up' || action === 'leave') return abort(state, run, action)
  return stay(notifyNoEffect(state, 'Continue or abort this maintenance first'))
}

function pressElsewhere(state: State, run: MaintenanceRun, action: MaintenanceAction): Step {
  if (action === 'take-over') return stay(start(state, run, { ...run.maintenance, held: null }))
  return stay(
    notify(
      state,
      'warning',
      `${run.otherSession} is running this maintenance${keyHint(state, 'take-over', key => `; ${key} takes it over`)}`,
    ),
  )
}

const start = (state: State, run: MaintenanceRun, maintenance: Maintenance): State =>
  setMaintenanceRun(state, {
    ...createMaintenanceRun(maintenance, 'going', state.now),
    otherSession: run.otherSession,
    session: { ...run.session, scrolledRows: 0 },
  })

/** Reads the current machine again, and those that have failed the access check. Only the user repeats a login. */
function retryMachines(state: State): Step {
  const { run } = state.swarm.maintenance
  if (run?.maintenance.work === undefined) return stay(state)
  const nodeIds = run.maintenance.nodes
    .filter(node => !isLocalNode(node))
    .flatMap(({ nodeId, name, step }) => {
      const { verdict } = checkAccess(name, findMachineStatus(run, nodeId))
      return step === 'working' || verdict === 'bad' || verdict === 'refused' ? nodeId : []
    })
  return { state: dropMachineStatus(state, nodeIds), effects: [{ kind: 'allow-logins' }] }
}

function pressGoing(state: State, run: MaintenanceRun, action: MaintenanceAction): Step {
  switch (action) {
    case 'go-on':
      return continueMaintenance(state, run)
    case 'skip-check':
      return skipCheck(state, run)
    case 'hold':
      return sendCommand(state, run, { kind: run.maintenance.held?.by === 'person' ? 'go-on' : 'hold' })
    case 'skip':
      return skipSelectedNode(state, run)
    case 'change-manner':
      return sendCommand(state, run, { kind: 'change-manner' })
    case 'take-over':
      return run.failedSave === null
        ? sendCommand(state, run, { kind: 'take-over' })
        : stay(setMaintenanceRun(state, { ...run, failedSave: null, saved: null }))
    case 'give-up':
      return abort(state, run, action)
    case 'leave':
      return run.maintenance.held?.by === 'availability' && !run.isConfirmingAbort
        ? sendCommand(state, run, { kind: 'keep-availability' })
        : abort(state, run, action)
    default:
      return assertNever(action)
  }
}

/** Enter ends a hold, but never skips a wait: the notice names the condition and the key that skips it. */
function continueMaintenance(state: State, run: MaintenanceRun): Step {
  if (run.failedSave !== null) return stay(setMaintenanceRun(state, { ...run, failedSave: null }))
  const { held, nodes } = run.maintenance
  if (held !== null) return andThen(sendCommand(state, run, { kind: 'go-on' }), retryMachines)
  if (run.session.unlock?.requestId === null) return stay(openUnlockForm(state))
  const isForPerson = nodes.some(({ step }) => step === 'in-hand' || step === 'spreading')
  const waitsFor = describeWait(state, run)
  if (isOperationWatched(state, run) || (!isForPerson && waitsFor !== '')) {
    const skip = canSkipCheck(state, run) ? keyHint(state, 'skip-check', key => `; ${key} skips the wait`) : ''
    return warn(state, `Still waiting: ${waitsFor}${skip}`)
  }
  return sendCommand(state, run, { kind: 'go-on' })
}

/** A node that is about to restart must not get tasks, and no other manager may go down with it. */
function skipSelectedNode(state: State, run: MaintenanceRun): Step {
  const { nodes, held } = run.maintenance
  const nodeId = selectedId(state, 'maintenance') ?? ''
  const node = nodes.find(other => other.nodeId === nodeId && other.step !== 'waiting' && other.step !== 'over')
  const isAwaited =
    node?.step === 'working' && workProgressOf(node).attempt !== null && (held?.by ?? 'person') === 'person'
  return node !== undefined && (isAwaited || isCommandRunning(run, nodeId))
    ? warn(state, `${node.name} is still at work: wait for it, or abort`)
    : sendCommand(state, run, { kind: 'skip', nodeId })
}

function skipCheck(state: State, run: MaintenanceRun): Step {
  if (needsTypedName(run.maintenance)) return requestChange(state, { kind: 'maintenance' })
  return run.maintenance.held === null && isOperationWatched(state, run)
    ? stay(setMaintenanceRun(state, { ...run, operation: null }))
    : sendCommand(state, run, { kind: 'skip-check' })
}

/** Aborts after a second press. The same key restores the node; the other key leaves it as it is. */
function abort(state: State, run: MaintenanceRun, action: 'give-up' | 'leave'): Step {
  if (!run.isConfirmingAbort) {
    return action === 'leave'
      ? stay(state)
      : stay(setMaintenanceRun(state, { ...run, isConfirmingAbort: true, changedAt: state.now }))
  }
  const going =
    run.phase === 'going'
      ? run
      : { ...createMaintenanceRun(run.maintenance, 'going', state.now), otherSession: run.otherSession }
  const free = { ...going, isConfirmingAbort: false, operation: null }
  return sendCommand(setMaintenanceRun(state, free), free, {
    kind: 'give-up',
    isAvailabilityRestored: action === 'give-up',
  })
}

function sendCommand(state: State, run: MaintenanceRun, command: MaintenanceCommand): Step {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return stay(state)
  const result = applyMaintenanceCommand(run.maintenance, command, cluster)
  if (typeof result === 'string') return stay(notifyNoEffect(state, result))
  const isCurrentSkipped =
    command.kind === 'skip' && command.nodeId === findCurrentNode(run.maintenance, cluster)?.nodeId
  const isUndone = isCurrentSkipped || command.kind === 'take-over'
  const next = { ...run, maintenance: result, changedAt: state.now, ...(isUndone ? { operation: null } : {}) }
  return stay(addMaintenanceToJournal(setMaintenanceRun(state, next), run.maintenance, result))
}
