import { assertNever } from '../../../basics/assert-never.ts'
import { formatNames } from '../../../basics/name-lists.ts'
import { READ_ONLY } from '../../../operations/guard-operation.ts'
import { applyMaintenanceCommand, type MaintenanceCommand } from '../../../operations/maintenance/apply-command.ts'
import { type Maintenance, proposeMaintenance } from '../../../operations/maintenance/maintenance.ts'
import { canSkipCheck, describeWait, isOperationWatched } from '../../screens/maintenance/maintenance-wait.ts'
import { selectedId } from '../../screens/registry.ts'
import type { Action, PromptCommand } from '../../state/action.ts'
import { notify, withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import { isUnderWay, type MaintenanceRun } from '../../state/maintenance.ts'
import { canChangeSwarm, explainNoChangeNow } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { activeKeyGroups } from '../navigation/active-keys.ts'
import { goBack, goTo, push } from '../navigation/views.ts'
import { targetNodes } from '../operations/targets.ts'
import { addMaintenanceEvents, addMaintenanceToJournal, maintainedNodeNames } from './maintenance-journal.ts'
import { createMaintenanceRun, setMaintenanceRun } from './maintenance-run.ts'

/** An action on the maintenance screen. Its effect depends on the phase of the maintenance. */
type MaintenanceAction = 'go-on' | 'skip-check' | 'change-manner' | 'hold' | 'skip' | 'take-over' | 'give-up' | 'leave'

/** Proposes a maintenance of the selected node, or returns to the one that is under way. */
export const OPEN_MAINTENANCE: Action = {
  name: 'maintenance',
  menuLabel: 'maintenance',
  keys: ['M'],
  overviewKeys: ['M'],
  group: 'node',
  description: 'maintenance: one node at a time, with checks',
  barLabel: 'maintain',
  effect: 'starts the maintenance of a node',
  run: state => {
    const isReturn = hasMaintenance(state) && !activeKeyGroups(state).includes('node')
    return openMaintenance(state, isReturn ? [] : targetNodes(state))
  },
  isUseful: state =>
    hasMaintenance(state) ||
    (canChangeSwarm(state) && targetNodes(state).some(id => state.swarm.reading?.cluster.nodeById.has(id))),
  isUrgent: hasMaintenance,
  whyNot: explainNoChangeNow,
}

function hasMaintenance(state: State): boolean {
  return isUnderWay(state.swarm.maintenance.run)
}

/** For the command that opens the screen. */
export const MAINTENANCE_COMMAND: Pick<PromptCommand, 'run' | 'runOn' | 'whyNot'> = {
  run: state => openMaintenance(state, activeKeyGroups(state).includes('node') ? targetNodes(state) : []),
  runOn: (state, { id }) => openMaintenance(state, [id]),
  whyNot: explainNoChangeNow,
}

export const MAINTENANCE_KEYS: readonly Action[] = [
  maintenanceKey('go-on', {
    name: 'go-on',
    keys: ['enter'],
    description: 'start, or continue',
    barLabel: 'next',
    isUseful: ({ phase }) => phase !== 'elsewhere',
  }),
  maintenanceKey('skip-check', {
    name: 'skip-check',
    keys: ['W'],
    description: 'skip a wait or a failed check',
    barLabel: 'skip check',
    isUseful: (run, state) => canSkipCheck(state, run),
  }),
  maintenanceKey('change-manner', {
    name: 'change-manner',
    keys: ['g'],
    description: 'graceful drain on/off',
    barLabel: 'graceful',
    isUseful: ({ phase }) => phase === 'going' || phase === 'proposed',
  }),
  maintenanceKey('hold', {
    name: 'hold',
    keys: ['s'],
    description: 'hold or continue',
    barLabel: 'hold',
    isUseful: ({ phase }) => phase === 'going',
  }),
  maintenanceKey('skip', {
    name: 'skip',
    keys: ['x'],
    description: 'skip the selected node and restore its settings',
    barLabel: 'skip',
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
    barLabel: 'abort',
    isUseful: ({ phase }) => phase === 'going' || phase === 'found',
  }),
  maintenanceKey('leave', {
    name: 'leave-as-is',
    menuLabel: 'leave as it is',
    keys: ['L'],
    description: 'while aborting: leave the node as it is',
  }),
]

function maintenanceKey(
  action: MaintenanceAction,
  {
    isUseful = () => true,
    ...key
  }: Pick<Action, 'name' | 'keys' | 'description' | 'barLabel' | 'menuLabel'> & {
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

/**
 * Proposes a maintenance of these nodes and shows it. It starts only when the user says so. If another one is running,
 * shows that one.
 */
function openMaintenance(state: State, nodeIds: readonly string[]): Step {
  const { run } = state.swarm.maintenance
  if (run !== null && isUnderWay(run)) return stay(showOther(state, run, nodeIds))
  const cluster = state.swarm.reading?.cluster
  const nodes = nodeIds.flatMap(id => cluster?.nodeById.get(id) ?? [])
  if (state.settings.isReadOnly || cluster === undefined || nodes.length === 0) {
    return stay(goTo(state, { kind: 'maintenance' }))
  }
  const proposed = proposeMaintenance(nodes, {
    clusterId: cluster.snapshot.clusterId,
    by: state.settings.operator ?? 'someone',
    startedAt: state.now,
    manner: run?.maintenance.manner ?? 'plain',
  })
  return stay(
    push(setMaintenanceRun(state, createMaintenanceRun(proposed, 'proposed', state.now)), { kind: 'maintenance' }),
  )
}

function showOther(state: State, { maintenance }: MaintenanceRun, nodeIds: readonly string[]): State {
  const shown = goTo(state, { kind: 'maintenance' })
  const isOfThese = nodeIds.every(id => maintenance.nodes.some(({ nodeId }) => nodeId === id))
  return isOfThese
    ? shown
    : notify(
        shown,
        'warning',
        `Finish or abort the maintenance of ${formatNames(maintainedNodeNames(maintenance))} first`,
      )
}

/** A key this soon after a change was meant for the previous step. */
const KEYS_IGNORED_MS = 300

function pressMaintenanceKey(state: State, action: MaintenanceAction): Step {
  const { run } = state.swarm.maintenance
  if (run === null) return stay(notify(state, 'info', 'No maintenance is running here'))
  if (state.settings.isReadOnly) return stay(notify(state, 'warning', READ_ONLY))
  if (state.now < run.changedAt + KEYS_IGNORED_MS) {
    return stay(notify(state, 'warning', 'The maintenance just changed. Check it, then press the key again.'))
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
    case 'go-on': {
      const begun = { ...maintenance, startedAt: state.now }
      return stay(
        addMaintenanceEvents(start(clearNodeMarks(state), run, begun), [
          { what: 'begun', nodes: maintainedNodeNames(maintenance) },
        ]),
      )
    }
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
      return stay(notify(state, 'info', 'The maintenance has not started yet'))
    default:
      return assertNever(action)
  }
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
  return stay(notify(state, 'info', 'Continue or abort this maintenance first'))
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
  })

function pressGoing(state: State, run: MaintenanceRun, action: MaintenanceAction): Step {
  switch (action) {
    case 'go-on':
      return continueMaintenance(state, run)
    case 'skip-check':
      return skipCheck(state, run)
    case 'hold':
      return sendCommand(state, run, { kind: run.maintenance.held?.by === 'person' ? 'go-on' : 'hold' })
    case 'skip':
      return sendCommand(state, run, { kind: 'skip', nodeId: selectedId(state, 'maintenance') ?? '' })
    case 'change-manner':
      return sendCommand(state, run, { kind: 'change-manner' })
    case 'take-over':
      return run.failedSave === null
        ? sendCommand(state, run, { kind: 'take-over' })
        : stay(setMaintenanceRun(state, { ...run, failedSave: null, saved: null }))
    case 'give-up':
    case 'leave':
      return abort(state, run, action)
    default:
      return assertNever(action)
  }
}

/** Enter ends a hold, but never skips a wait: the notice names the condition and the key that skips it. */
function continueMaintenance(state: State, run: MaintenanceRun): Step {
  if (run.failedSave !== null) return stay(setMaintenanceRun(state, { ...run, failedSave: null }))
  const { held, nodes } = run.maintenance
  const isForPerson = nodes.some(({ step }) => step === 'in-hand' || step === 'spreading')
  const waitsFor = describeWait(state, run)
  if (held === null && (isOperationWatched(state, run) || (!isForPerson && waitsFor !== ''))) {
    const skip = canSkipCheck(state, run) ? keyHint(state, 'skip-check', key => `; ${key} skips the wait`) : ''
    return stay(notify(state, 'warning', `Still waiting: ${waitsFor}${skip}`))
  }
  return sendCommand(state, run, { kind: 'go-on' })
}

function skipCheck(state: State, run: MaintenanceRun): Step {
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
  if (typeof result === 'string') return stay(notify(state, 'info', result))
  const isUndone = command.kind === 'skip' || command.kind === 'take-over'
  const next = { ...run, maintenance: result, changedAt: state.now, ...(isUndone ? { operation: null } : {}) }
  return stay(addMaintenanceToJournal(setMaintenanceRun(state, next), run.maintenance, result))
}
