import { assertNever } from '../../../basics/assert-never.ts'
import { formatShortDuration } from '../../../basics/durations.ts'
import { formatNames } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { colourOf } from '../../../operations/consequences/consequence.ts'
import { UPGRADE_ALL_NODES } from '../../../operations/maintenance/built-in-commands.ts'
import { checkBusyManagers } from '../../../operations/maintenance/check-access.ts'
import { findQuorumObstacle } from '../../../operations/maintenance/check-node.ts'
import { findAvailabilityOfOthers } from '../../../operations/maintenance/earlier-availability.ts'
import { findChangesMeanwhile } from '../../../operations/maintenance/find-changes.ts'
import { formatOpenRejections } from '../../../operations/maintenance/finished-nodes.ts'
import { findForeignLock } from '../../../operations/maintenance/lock.ts'
import {
  findCurrentNode,
  findNodeWork,
  type Hold,
  isLocalNode,
  type MaintainedNode,
  type Maintenance,
} from '../../../operations/maintenance/maintenance.ts'
import { explainStoppedReplicas } from '../../../operations/maintenance/maintenance-plan.ts'
import { decideNextAction } from '../../../operations/maintenance/next-action.ts'
import { formatDoubtfulServices } from '../../../operations/rebalance/explain-rebalance.ts'
import { findDefaultRebalance, findUnevenServices } from '../../../operations/rebalance/suggest-rebalance.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { locksOnRestart, UNLOCK_COMMAND, UNLOCK_KEY_COMMAND } from '../../../swarm/cluster/managers/autolock.ts'
import { formatTimeSince, measureDisplayMs } from '../../state/clock.ts'
import { findKeyName, keyHint } from '../../state/key-hints.ts'
import { findMachineStatus, listPlannedShortages, type MaintenanceRun } from '../../state/maintenance.ts'
import { findAwaitedManager } from '../../state/planned-outage.ts'
import { currentView } from '../../state/screen.ts'
import { isSimulated } from '../../state/simulation.ts'
import type { State } from '../../state/state.ts'
import { findOpenChecks } from './maintenance-checks.ts'
import { MAX_CHECKED_NODES, maintenanceInputOf } from './maintenance-inputs.ts'
import { keyLine, type MaintenanceLine, riskLine, weightedLine } from './maintenance-line.ts'
import { formatMaintenanceStep } from './maintenance-steps.ts'
import { canSkipCheck, describeWait, listOverdueLines } from './maintenance-wait.ts'
import { listRemainingTies, listUnrestoredNodes, summariseResult } from './result-text.ts'
import {
  formatCommandActivity,
  isAskingToContinue,
  listCommandLines,
  listWorkingLines,
  listWorkNotes,
} from './work-text.ts'

/** The progress of the maintenance, for other screens; `null` if there is nothing to report. */
export function maintenanceReminder(state: State): MaintenanceLine | null {
  const { reading, maintenance } = state.swarm
  const { run } = maintenance
  const node = run === null || reading === null ? null : findCurrentNode(run.maintenance, reading.cluster)
  if (run === null || node === null || currentView(state).screen.kind === 'maintenance') return null
  if (run.phase === 'found') return weightedLine('warning', `unfinished maintenance of ${node.name}`)
  if (run.phase !== 'going') return null
  if (run.failedSave !== null) return weightedLine('danger', "maintenance on hold: can't save its progress")
  if (run.maintenance.held !== null)
    return weightedLine('warning', `maintenance on hold: ${formatHoldReason(state, run.maintenance)}`)
  const row = { nodeId: node.nodeId, name: node.name, entry: null, node, lock: null }
  return weightedLine(
    needsUser(state) ? 'warning' : 'plain',
    `maintenance of ${node.name}: ${formatMaintenanceStep(state, row)}`,
  )
}

export function needsUser({ swarm: { maintenance } }: State): boolean {
  const { run } = maintenance
  if (run?.phase !== 'going') return false
  const { held, nodes } = run.maintenance
  if (held !== null) return held.by !== 'person'
  if (run.session.unlock !== null || isAskingToContinue(run)) return true
  return run.failedSave !== null || nodes.some(({ step }) => step === 'in-hand' || step === 'spreading')
}

/** The current situation and the possible actions. The first lines say what the user has to do. */
export function maintenanceLines(state: State): readonly MaintenanceLine[] {
  const { reading, maintenance } = state.swarm
  const { run, fileError } = maintenance
  const errors = fileError === null ? [] : [weightedLine('warning', fileError)]
  if (run === null || reading === null) return [...errors, ...noRunLines(state)]
  const node = findCurrentNode(run.maintenance, reading.cluster)
  return [...errors, ...runLines(state, run, node)]
}

function noRunLines(state: State): readonly MaintenanceLine[] {
  if (state.past !== null) {
    return [weightedLine('quiet', 'The progress of a maintenance is not recorded. Its steps are in Events.')]
  }
  if (state.settings.isReadOnly)
    return [weightedLine('quiet', "Read-only: you can see maintenance by others, but can't start one")]
  const key = keyHint(state, 'maintenance', name => `, then press ${name}`)
  return [
    weightedLine('quiet', `You have no maintenance running. Select or mark nodes${key}.`),
    weightedLine('quiet', UPGRADE_HINT),
  ]
}

const UPGRADE_HINT = `To run a command on one or all nodes: :${UPGRADE_ALL_NODES}`

function runLines(state: State, run: MaintenanceRun, node: MaintainedNode | null): readonly MaintenanceLine[] {
  const { maintenance } = run
  if (run.isConfirmingAbort) return abortLines(state, run, node)
  const start = findKeyName(state.settings.bindings, 'start-maintenance') === '' ? 'go-on' : 'start-maintenance'
  switch (run.phase) {
    case 'proposed':
      return [
        ...proposalLines(state, run),
        ...explainStoppedReplicas(
          listPlannedShortages(run),
          keyHint(state, 'change-manner', key => key),
        ).map(line => riskLine(colourOf(line), line.text)),
        ...listWorkNotes(state, run),
        ...unlockKeyLines(state, maintenance.nodes),
        keyLine(
          state,
          [start, 'start'],
          ['change-manner', maintenance.manner === 'plain' ? 'graceful' : 'plain'],
          ['skip', 'skip'],
          ['back', 'cancel'],
        ),
        weightedLine('quiet', maintenance.work === undefined ? UPGRADE_HINT : ''),
      ]
    case 'found':
      return [
        weightedLine(
          'warning',
          `Started by ${maintenance.by} ${formatTimeSince(state, maintenance.startedAt)} ago, stopped ${formatPosition(node)}`,
        ),
        ...changeLines(state, maintenance),
        ...listWorkNotes(state, run),
        ...unlockKeyLines(state, maintenance.nodes),
        keyLine(state, ['go-on', 'continue'], ['give-up', 'abort']),
      ]
    case 'elsewhere':
      return [
        weightedLine('warning', `${run.otherSession} is running this maintenance`),
        keyLine(state, ['take-over', 'take over']),
      ]
    case 'going':
      return goingLines(state, run, node)
    case 'over':
      return resultLines(state, run)
    default:
      return assertNever(run.phase)
  }
}

/** Says "Ready" only if the checks of all nodes pass. A refusal comes first, whichever node is selected. */
function proposalLines(state: State, run: MaintenanceRun): readonly MaintenanceLine[] {
  const { maintenance } = run
  const {
    refused = [],
    bad = [],
    waits = [],
  } = Object.groupBy(findOpenChecks(state, run), ({ check }) => check.verdict)
  const where = maintenance.nodes.length > MAX_CHECKED_NODES ? ` on the first ${MAX_CHECKED_NODES} nodes` : ''
  const [refusal, ...others] = refused
  if (refusal !== undefined) {
    const names = formatNames([...new Set(others.flatMap(({ node }) => (node === refusal.node ? [] : node.name)))])
    return [weightedLine('danger', `Refused: ${refusal.check.text}${names && `. Also refused: ${names}`}`)]
  }
  if (bad.length > 0) {
    const next = bad.some(({ check }) => check.risks)
      ? 'You confirm the risks once, before the start'
      : 'The maintenance will go on hold'
    return [weightedLine('warning', `${formatCount(bad.length, 'check')} failed${where}. ${next}.`)]
  }
  const isOpen = where !== '' || waits.length > 0
  return [weightedLine('plain', `${isOpen ? 'No check failed so far' : 'Ready'}. ${formatPlan(maintenance)}`)]
}

function goingLines(state: State, run: MaintenanceRun, node: MaintainedNode | null): readonly MaintenanceLine[] {
  const { maintenance, failedSave } = run
  if (failedSave !== null) {
    return [
      weightedLine('danger', `On hold, because its progress can't be saved: ${failedSave.error}`),
      keyLine(state, ['go-on', 'retry'], ['take-over', 'overwrite the file']),
    ]
  }
  if (node === null) return []
  if (maintenance.held !== null) return heldLines(state, run, node)
  const working = listWorkingLines(state, run, node)
  if (working !== null) return working
  const text = describeWait(state, run)
  switch (node.step) {
    case 'in-hand':
      return [
        ...turnLines(state, run, node),
        ...listOverdueLines(state, run, node),
        ...unlockLines(state, node),
        keyLine(state, ['go-on', 'continue'], ['skip', 'skip'], ['give-up', 'abort']),
      ]
    case 'spreading':
      return rebalanceLines(state, node)
    default:
      return [
        weightedLine('plain', text),
        ...listOverdueLines(state, run, node),
        ...(node.step === 'returning' && node.steadySince === null && findNodeWork(maintenance, node) === null
          ? unlockLines(state, node)
          : []),
        keyLine(
          state,
          ['hold', 'hold'],
          canSkipCheck(state, run) && ['skip-check', 'skip the wait'],
          node.step !== 'recovering' && ['skip', 'skip'],
          ['give-up', 'abort'],
        ),
      ]
  }
}

function unlockKeyLines(state: State, nodes: readonly MaintainedNode[]): readonly MaintenanceLine[] {
  const names = nodes.flatMap(node => (node.step !== 'over' && needsUnlock(state, node) ? node.name : []))
  const text = `Autolock is on: you need the unlock key to restart ${formatNames(names)}. Get it now: ${UNLOCK_KEY_COMMAND}`
  return names.length === 0 ? [] : [weightedLine('warning', text)]
}

const unlockLines = (state: State, node: MaintainedNode): readonly MaintenanceLine[] =>
  needsUnlock(state, node) ? [weightedLine('warning', `After a restart, run ${UNLOCK_COMMAND} on ${node.name}`)] : []

function needsUnlock({ swarm: { reading } }: State, { nodeId }: MaintainedNode): boolean {
  const entry = reading?.cluster.nodeById.get(nodeId)
  return reading !== null && entry !== undefined && locksOnRestart(entry, reading.cluster)
}

/** The user's turn. The node must stay on if another manager has failed since the drain. */
function turnLines(state: State, run: MaintenanceRun, node: MaintainedNode): readonly MaintenanceLine[] {
  const { name, isUndrained } = node
  const cluster = state.swarm.reading?.cluster
  const entry = cluster?.nodeById.get(node.nodeId)
  if (cluster === undefined || entry === undefined) return []
  if (findAwaitedManager(state) === entry)
    return [
      weightedLine('plain', `Waiting for ${name}. Continue when your work is done.`),
      ...handedOverLines(state, node),
    ]
  const isVoting = entry.node.state === 'ready' && cluster.quorum.members.some(({ nodeId }) => nodeId === node.nodeId)
  const obstacle = isVoting ? findQuorumObstacle(run.maintenance, node, entry, cluster) : null
  if (obstacle?.verdict === 'refused')
    return [weightedLine('danger', `${name} is empty, but keep it on: the quorum needs it`)]
  if (obstacle !== null) return [weightedLine('danger', `The swarm has changed: ${obstacle.text}`)]
  const [busy] = checkBusyManagers(entry, cluster, nodeId => findMachineStatus(run, nodeId))
  const danger = busy?.text ?? formatOpenRejections(run.maintenance)
  if (danger !== '') return [weightedLine('danger', `Keep ${name} on, if you can. ${danger}`)]
  const drained = isUndrained ? '' : ` ${name} stays drained until then.`
  const restart = `If the reboot ends swarmtop, start it again: it offers to continue.${drained}`
  const mayEnd = (entry.isSelf || isLocalNode(node)) && !isSimulated(state)
  return [
    weightedLine('good', `${name} ${isUndrained ? 'keeps its tasks' : 'is empty'}. Do your work, then continue.`),
    ...(isLocalNode(node) ? listCommandLines(run) : []),
    weightedLine('plain', mayEnd ? restart : ''),
    ...handedOverLines(state, node),
  ]
}

function rebalanceLines(state: State, { name }: MaintainedNode): readonly MaintenanceLine[] {
  const uneven = state.swarm.reading === null ? [] : findUnevenServices(state.swarm.reading.cluster)
  if (uneven.length === 0) return [weightedLine('good', `${name} is active again.`)]
  return [
    weightedLine('good', `${name} is active again. Its old tasks stay on the other nodes.`),
    weightedLine('plain', `Now unbalanced: ${formatNames(uneven)}`),
    weightedLine('plain', formatDoubt(state)),
    keyLine(state, ['rebalance', 'rebalance'], ['go-on', 'skip']),
  ]
}

const formatDoubt = ({ swarm: { reading } }: State): string =>
  reading === null ? '' : formatDoubtfulServices(findDefaultRebalance(reading.cluster))

/** A check that has put the maintenance on hold may pass later. The maintenance still waits for the user then. */
function formatHoldReason(state: State, maintenance: Maintenance): string {
  const { held } = maintenance
  const { reading } = state.swarm
  if (held?.by !== 'check' || reading === null) return held?.reason ?? ''
  const node = findCurrentNode(maintenance, reading.cluster)
  if (node === null || held.cause !== undefined || !isDrainAhead(node, reading.cluster)) return held.reason
  const next = decideNextAction({ ...maintenance, held: null }, maintenanceInputOf(state, reading))
  if (next.kind === 'changed') return next.maintenance.held?.reason ?? CHECKS_PASS
  return next.kind === 'waits' ? held.reason : CHECKS_PASS
}

const CHECKS_PASS = 'the checks pass now'

/** After the drain, a hold is about an event, such as a removed lock. That reason stays true. */
function isDrainAhead({ step, nodeId, isUndrained }: MaintainedNode, { nodeById }: Cluster): boolean {
  if (step !== 'moving' && step !== 'draining') return step === 'testing' || step === 'checks'
  return !isUndrained && nodeById.get(nodeId)?.node.availability !== 'drain'
}

function heldLines(state: State, run: MaintenanceRun, node: MaintainedNode): readonly MaintenanceLine[] {
  const { maintenance } = run
  const { held } = maintenance
  if (held === null) return []
  const entry = state.swarm.reading?.cluster.nodeById.get(node.nodeId)
  if (held.by === 'availability') return availabilityLines(state, node, held)
  // The lock of another user stays on the node until the drain replaces it.
  const isTakenOver = node.accepted.includes('lock')
  const isLocked = entry !== undefined && !isTakenOver && findForeignLock(entry.node, maintenance) !== null
  const isDrainedAgain = node.step === 'draining' && held.cause?.detail.kind === 'availability-changed'
  return [
    weightedLine(
      held.by === 'person' || held.by === 'turn' ? 'warning' : 'danger',
      `On hold: ${formatHoldReason(state, maintenance)}`,
    ),
    ...listOverdueLines(state, run, node),
    weightedLine('warning', formatCommandActivity(run, node)),
    weightedLine('quiet', held.by === 'rejection' ? 'A repair shows only after a task has started on that node' : ''),
    keyLine(
      state,
      ['go-on', isDrainedAgain ? 'drain again' : RETRY_LABELS[held.by]],
      held.accepts.length > 0 && ['skip-check', 'continue anyway'],
      isLocked && ['take-over', 'take over'],
      node.step !== 'recovering' && ['skip', 'skip'],
      ['give-up', 'abort'],
    ),
  ]
}

const availabilityLines = (state: State, { name }: MaintainedNode, { reason }: Hold): readonly MaintenanceLine[] => [
  weightedLine('warning', `On hold: ${reason}. Activate ${name} at the end?`),
  keyLine(state, ['go-on', 'activate it'], ['leave-as-is', 'leave it as it is'], ['give-up', 'abort']),
]

const RETRY_LABELS = {
  person: 'continue',
  command: 'run again',
  check: 'retry',
  failure: 'retry',
  access: 'retry',
  turn: 'drain it',
  rejection: 'check again',
}

/**
 * The observed state of the machine since it was handed to the user. Swarm marks a node as Down only after missing its
 * heartbeats for a while, so the machine was off for longer than we saw.
 */
function handedOverLines(state: State, { handedOver, nodeId }: MaintainedNode): readonly MaintenanceLine[] {
  if (handedOver === null) return []
  const { sawDownAt, sawBackAt, version } = handedOver
  if (sawDownAt !== null && sawBackAt !== null) {
    return [
      weightedLine(
        'plain',
        `Back online for ${formatTimeSince(state, sawBackAt)}, after at least ${formatShortDuration(Math.max(SECOND_MS, measureDisplayMs(state, sawDownAt, sawBackAt)))} offline`,
      ),
    ]
  }
  if (sawDownAt !== null) return [weightedLine('warning', `Offline for ${formatTimeSince(state, sawDownAt)}`)]
  const entry = state.swarm.reading?.cluster.nodeById.get(nodeId)
  return entry !== undefined && entry.node.version > version
    ? [weightedLine('plain', 'Online, maybe after a quick restart')]
    : [weightedLine('quiet', 'Still online. A reboot is optional.')]
}

function abortLines(state: State, run: MaintenanceRun, node: MaintainedNode | null): readonly MaintenanceLine[] {
  const present = state.swarm.reading?.cluster.nodeById.get(node?.nodeId ?? '')?.node
  const aborted = node && ({ ...node, outcome: 'skipped' } as const)
  const isLeftAlone =
    aborted &&
    present &&
    (findForeignLock(present, run.maintenance) ?? findAvailabilityOfOthers(run.maintenance, aborted, present))
  const hasStarted =
    node !== null &&
    node.before !== null &&
    !isLeftAlone &&
    !node.isUndrained &&
    node.step !== 'recovering' &&
    node.step !== 'confirming'
  return [
    weightedLine('danger', `Abort the maintenance of ${formatCount(run.maintenance.nodes.length, 'node')}?`),
    weightedLine('warning', node === null ? '' : formatCommandActivity(run, node)),
    ...listUnrestoredNodes(state, run.maintenance, isLeftAlone ? [{ ...aborted, before: present.availability }] : []),
    keyLine(
      state,
      ['give-up', hasStarted ? `abort and set ${node.name} to ${node.before}` : 'abort'],
      hasStarted && ['leave-as-is', `abort and leave ${node.name} as it is`],
    ),
    weightedLine('plain', 'Any other key: do not abort'),
  ]
}

function changeLines({ swarm: { reading } }: State, maintenance: Maintenance): readonly MaintenanceLine[] {
  const changes = reading === null ? [] : findChangesMeanwhile(maintenance, reading.cluster)
  return changes.length === 0
    ? [weightedLine('plain', 'Nothing has changed since then')]
    : [
        ...changes.slice(0, MAX_CHANGES).map(change => weightedLine('danger', `Since then: ${change}`)),
        ...(changes.length > MAX_CHANGES
          ? [weightedLine('danger', `and ${formatCount(changes.length - MAX_CHANGES, 'more change')}`)]
          : []),
      ]
}

const MAX_CHANGES = 6

function formatPlan({ nodes, manner, work }: Maintenance): string {
  if (work !== undefined) {
    const { length } = nodes.filter(({ step }) => step === 'waiting')
    return length > 1
      ? `${length} nodes, one at a time, with a confirmation after the first.`
      : `${formatCount(length, 'node')}.`
  }
  const how = `${manner === 'graceful' ? 'drained gracefully' : 'drained'}, handed to you, then activated.`
  const [first] = nodes
  return nodes.length === 1 ? `${first?.name} will be ${how}` : `${nodes.length} nodes, one at a time: each is ${how}`
}

function formatPosition(node: MaintainedNode | null): string {
  return node === null ? 'at the end' : `at ${node.name}`
}

/** A maintenance with commands offers the rebalance once, at its end. */
function resultLines(state: State, run: MaintenanceRun): readonly MaintenanceLine[] {
  const { maintenance } = run
  const { reading } = state.swarm
  const uneven = maintenance.work === undefined || reading === null ? [] : findUnevenServices(reading.cluster)
  const doubt = formatDoubt(state)
  return [
    ...summariseResult(state, run),
    ...listUnrestoredNodes(state, maintenance, maintenance.nodes),
    ...listRemainingTies(state, maintenance),
    weightedLine('plain', uneven.length === 0 ? '' : `Now unbalanced: ${formatNames(uneven)}`),
    weightedLine('plain', doubt),
    keyLine(state, ['go-on', 'close'], (uneven.length > 0 || doubt !== '') && ['rebalance', 'rebalance']),
  ]
}
