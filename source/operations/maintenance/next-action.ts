import { assertNever } from '../../basics/assert-never.ts'
import { formatNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterNode, Slot } from '../../swarm/cluster/cluster.ts'
import { isTaskOver } from '../../swarm/cluster/slots/find-activity.ts'
import { judgeSlot } from '../../swarm/cluster/slots/slot-condition.ts'
import { countDownSteady, STEADY_MS } from '../../swarm/cluster/slots/stability.ts'
import { isUpdateRunning } from '../../swarm/cluster/updates/update-progress.ts'
import { formatTaskName, type Task } from '../../swarm/snapshot/task.ts'
import { findNextRuns, tasksOnNode } from '../consequences/tasks-on-node.ts'
import type { Operation } from '../operation.ts'
import { followUpdate, mayUpdateBegin } from '../progress/follow-update.ts'
import type { ResultDetail } from '../progress/result-detail.ts'
import { explainNewerManager } from '../questions/api-version-consequences.ts'
import { gracefulDrain, type LeftToDrain } from '../questions/graceful-drain.ts'
import { findUnevenServices } from '../rebalance/suggest-rebalance.ts'
import { listOpenChecks } from './accepted-risks.ts'
import { changeStep, holdForChecks, keepWaiting, type MaintenanceInput, type NextAction, putOnHold } from './action.ts'
import { awaitRecovery, limitWait, listMissingTasks } from './await-recovery.ts'
import { checkBusyManagers } from './check-access.ts'
import { checkNode, findQuorumObstacle, isNeededForQuorum, isOnlyNode } from './check-node.ts'
import { findEarlierAvailability } from './earlier-availability.ts'
import { findEarlierRejections, watchFinishedNodes } from './finished-nodes.ts'
import { addLockLabels, findForeignLock, hasOwnLock, readAvailabilityLabel, removeLockLabels } from './lock.ts'
import {
  changeMaintainedNode,
  findCurrentNode,
  findNodeWork,
  formatHoldCause,
  type Handover,
  type Hold,
  type HoldCause,
  isLocalNode,
  isNodeUp,
  type MaintainedNode,
  type Maintenance,
  OPERATION_FOR_AVAILABILITY,
  workProgressOf,
} from './maintenance.ts'
import { MASKED_WORK } from './node-work.ts'
import {
  adoptAvailability,
  endTakeover,
  holdIfChangedByOthers,
  holdIfDeployed,
  isDeployedSinceStart,
} from './watch-other-users.ts'
import { AWAITED_READING, awaitAccess, awaitEngine, testCondition, type WorkTurn, workOnNode } from './work-steps.ts'

/** Depends only on its arguments, so a new session can continue a maintenance from its file. */
export function decideNextAction(maintenance: Maintenance, input: MaintenanceInput): NextAction {
  if (maintenance.held !== null) return keepWaiting('')
  const node = findCurrentNode(maintenance, input.cluster)
  if (node === null) return keepWaiting('')
  const entry = input.cluster.nodeById.get(node.nodeId)
  if (entry === undefined) {
    const cause = { name: null, detail: { kind: 'node-removed', node: node.name } } as const
    return putOnHold(maintenance, 'check', `${node.name} is no longer in the swarm: skip it`, [], cause)
  }
  const { work } = maintenance
  const next =
    adoptAvailability(maintenance, node, entry) ??
    endTakeover(maintenance, node, entry) ??
    watchFinishedNodes(maintenance, input) ??
    (work === undefined ? null : advanceWork({ maintenance, work, node, entry, input }))
  return limitWait(maintenance, input, next ?? advanceNode(maintenance, node, entry, input))
}

/** Puts the maintenance on hold because its operation is impossible, was refused or has failed. */
export function holdAfterFailure(
  maintenance: Maintenance,
  operation: Operation,
  detail: ResultDetail,
  cluster: Cluster,
): Maintenance {
  const node = findCurrentNode(maintenance, cluster)
  if (node === null) return maintenance
  const isForceUpdate = operation.kind === 'force-update'
  const cause: HoldCause = { name: operation.name, detail }
  const held: Hold = {
    by: 'failure',
    reason: `${formatHoldCause(cause)}${isForceUpdate ? `; ${DRAIN_MOVES_IT}` : ''}`,
    accepts: isForceUpdate ? ['graceful'] : [],
    cause,
  }
  const isOverruled = detail.kind === 'availability-changed'
  return {
    ...changeMaintainedNode(maintenance, node.nodeId, { renewing: null, ...(isOverruled && { own: [] }) }),
    held,
  }
}

const DRAIN_MOVES_IT = 'if you continue, the drain moves it'

/** The steps that differ if swarmtop runs commands on the nodes. `null` for the others. */
function advanceWork(turn: WorkTurn): NextAction | null {
  const { maintenance, work, node, entry } = turn
  const isByHand = isLocalNode(node)
  // An abort needs no command.
  if (work.isMasked && !isByHand && node.step !== 'activating') return putOnHold(maintenance, 'check', MASKED_WORK)
  switch (node.step) {
    case 'waiting':
      return isByHand ? awaitUser(turn) : (awaitAccess(turn) ?? changeStep(maintenance, node, { step: 'testing' }))
    case 'testing':
      return testCondition(turn)
    case 'checks':
      return awaitAccess(turn)
    case 'working':
      return holdIfChangedByOthers(maintenance, node, entry) ?? workOnNode(turn)
    case 'returning':
      return isByHand ? null : (holdIfChangedByOthers(maintenance, node, entry) ?? awaitEngine(turn))
    case 'recovering':
      return awaitRecovery(turn)
    case 'confirming':
      return work.isConfirmed || node.outcome === 'skipped' || !hasWaitingNodes(maintenance)
        ? changeStep(maintenance, node, { step: 'over' })
        : keepWaiting('')
    default:
      return null
  }
}

/** Holds before the drain of swarmtop's own node, which would otherwise stay drained until the user returns. */
function awaitUser({ maintenance, node }: WorkTurn): NextAction | null {
  if (maintenance.nodes.length === 1) return null
  const next = changeMaintainedNode(maintenance, node.nodeId, { step: 'checks' })
  return putOnHold(next, 'turn', `${node.name} is next, and you work on it by hand`)
}

const hasWaitingNodes = ({ nodes }: Maintenance): boolean => nodes.some(({ step }) => step === 'waiting')

function advanceNode(
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
  input: MaintenanceInput,
): NextAction {
  switch (node.step) {
    case 'waiting':
      return changeStep(maintenance, node, { step: 'checks' })
    case 'checks':
      return runChecks(maintenance, node, entry, input)
    case 'moving':
      return holdIfUnsafe(maintenance, node, entry, input) ?? moveNextService(maintenance, node, entry, input)
    case 'draining':
      return holdIfUnsafe(maintenance, node, entry, input) ?? drainNode(maintenance, node, entry)
    case 'emptying':
      return holdIfChangedByOthers(maintenance, node, entry) ?? waitUntilEmpty(maintenance, node, entry, input)
    case 'in-hand':
      return holdIfChangedByOthers(maintenance, node, entry) ?? recordRestart(maintenance, node, entry, input)
    case 'returning':
      return holdIfChangedByOthers(maintenance, node, entry) ?? waitUntilSteady(maintenance, node, entry, input)
    case 'activating':
      return restoreNode(maintenance, node, entry, input)
    case 'spreading':
      return needsRebalance(input.cluster) ? keepWaiting('') : changeStep(maintenance, node, { step: 'over' })
    case 'testing':
    case 'working':
    case 'recovering':
    case 'confirming':
    case 'over':
      return keepWaiting('')
    default:
      return assertNever(node.step)
  }
}

function runChecks(
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
  input: MaintenanceInput,
): NextAction {
  const checks = checkNode(entry, maintenance, input.cluster, input)
  const open = listOpenChecks(checks, maintenance, node)
  const failed = open.filter(({ verdict }) => verdict !== 'waits')
  if (failed.length > 0) return holdForChecks(maintenance, failed)
  const [waiting] = open
  if (waiting !== undefined) return keepWaiting(waiting.text)
  const before = node.before ?? findEarlierAvailability(entry.node)
  if (before === null)
    return putOnHold(
      maintenance,
      'availability',
      `the availability of ${entry.name} before its first maintenance is unknown`,
    )
  const isUndrained = isOnlyNode(entry, input.cluster) && entry.node.availability === before
  const isGraceful = maintenance.manner === 'graceful' && entry.node.availability !== 'drain' && !isUndrained
  // The later steps don't ask about these again.
  const passed = checks.flatMap(({ kind, verdict }) => (verdict === 'bad' && kind !== 'quorum' ? kind : []))
  const rejections = findEarlierRejections(node, input.cluster)
  const containers = node.containers ?? input.health?.byNode.get(node.nodeId)?.otherContainers ?? []
  return changeStep(maintenance, node, {
    step: isGraceful ? 'moving' : 'draining',
    before,
    own: [],
    accepted: [...new Set([...node.accepted, ...passed])],
    ...(isUndrained && { isUndrained }),
    ...(rejections.length > 0 && { rejections }),
    ...(containers.length > 0 && { containers }),
    ...(maintenance.work && { work: { ...workProgressOf(node), missingBefore: listMissingTasks(input.cluster) } }),
  })
}

/** Repeats the most important checks, since a manager may have failed or another user may have locked the node. */
function holdIfUnsafe(
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
  { cluster }: MaintenanceInput,
): NextAction | null {
  const obstacle = findQuorumObstacle(maintenance, node, entry, cluster)
  if (obstacle !== null) return holdForChecks(maintenance, [obstacle])
  const lock = node.accepted.includes('lock') ? null : findForeignLock(entry.node, maintenance)
  return lock === null ? null : putOnHold(maintenance, 'check', `${entry.name} is in maintenance by ${lock.by}`)
}

/**
 * Force updates one service after another. The service and its `ForceUpdate` counter are stored before the update is
 * sent. By the counter, a later session can see whether it was sent.
 */
function moveNextService(
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
  input: MaintenanceInput,
): NextAction {
  const { cluster } = input
  const { renewing } = node
  if (maintenance.manner === 'plain' || entry.node.availability === 'drain') {
    return changeStep(maintenance, node, { step: 'draining', renewing: null })
  }
  if (renewing !== null) return forceUpdateService(maintenance, node, renewing, entry, cluster)
  const { moved, left } = gracefulDrain(entry, cluster)
  const next = moved.find(service => !isDeployedSinceStart(service, maintenance))
  if (next === undefined) return holdIfDeployed(maintenance, node, moved[0]) ?? startDrain(maintenance, node, left)
  if (entry.node.availability === 'active' || !hasLockLabels(maintenance, node, entry))
    return closeNode(maintenance, node, entry, 'pause')
  const { id: serviceId, name, forceUpdate } = next.service
  return changeStep(maintenance, node, { renewing: { serviceId, name, forceUpdate } })
}

/**
 * Asks the user first if the drain would stop a service that could not move gracefully, unless that check was skipped.
 */
function startDrain(maintenance: Maintenance, node: MaintainedNode, left: readonly LeftToDrain[]): NextAction {
  const obstacles = left.filter(({ isObstacle }) => isObstacle)
  const [first] = obstacles
  if (first === undefined || node.accepted.includes('graceful'))
    return changeStep(maintenance, node, { step: 'draining' })
  const updating = obstacles.find(({ service }) => isUpdateRunning(service.service))
  if (updating !== undefined) return keepWaiting(`${updating.service.service.name}: ${updating.reason}`)
  const text = `${first.service.service.name} can't move gracefully: ${first.reason}; ${DRAIN_MOVES_IT}`
  return putOnHold(maintenance, 'check', text, ['graceful'])
}

function forceUpdateService(
  maintenance: Maintenance,
  node: MaintainedNode,
  renewing: NonNullable<MaintainedNode['renewing']>,
  entry: ClusterNode,
  cluster: Cluster,
): NextAction {
  const service = cluster.serviceById.get(renewing.serviceId)
  if (service === undefined) return changeStep(maintenance, node, { renewing: null })
  const { forceUpdate } = service.service
  const operation = { kind: 'force-update', serviceId: renewing.serviceId, name: renewing.name } as const
  if (forceUpdate <= renewing.forceUpdate) {
    // Someone else may have deployed the service since it was stored.
    if (!gracefulDrain(entry, cluster).moved.includes(service) || isDeployedSinceStart(service, maintenance))
      return changeStep(maintenance, node, { renewing: null })
    if (mayUpdateBegin(service.service, cluster)) return keepWaiting(`${renewing.name} has just been changed`)
    // Since the checks, swarmtop may have changed to an older manager.
    const [risk] = node.accepted.includes('api-version') ? [] : explainNewerManager([operation], cluster)
    return risk?.weight === 'danger'
      ? putOnHold(maintenance, 'check', risk.text, ['api-version'])
      : startOperation(operation)
  }
  const progress = followUpdate(service, cluster, {
    isNew: task => task.forceUpdate >= forceUpdate,
    before: null,
    isRollback: false,
    hasBegun: true,
  })
  if (progress.kind === 'running') return keepWaiting(`${renewing.name}: ${progress.text}`)
  return progress.kind === 'converged'
    ? changeStep(maintenance, node, { renewing: null })
    : { kind: 'changed', maintenance: holdAfterFailure(maintenance, operation, progress.detail, cluster) }
}

/** A node that is not drained gets only the lock. */
function drainNode(maintenance: Maintenance, node: MaintainedNode, entry: ClusterNode): NextAction {
  if ((entry.node.availability === 'drain' || node.isUndrained) && hasLockLabels(maintenance, node, entry))
    return changeStep(maintenance, node, { step: 'emptying', own: node.isUndrained ? [] : ['drain'] })
  return node.isUndrained
    ? startOperation({ kind: 'label-node', nodeId: node.nodeId, name: entry.name, ...addLockLabels(maintenance, node) })
    : closeNode(maintenance, node, entry, 'drain')
}

/** Stores the availability as the maintenance's own, and then sets it together with the lock. */
function closeNode(
  maintenance: Maintenance,
  node: MaintainedNode,
  { name }: ClusterNode,
  kind: 'pause' | 'drain',
): NextAction {
  const { nodeId, own } = node
  if (own !== undefined && !own.includes(kind)) return changeStep(maintenance, node, { own: [...own, kind] })
  return startOperation({ kind, nodeId, name, labels: addLockLabels(maintenance, node) })
}

/** A drain does not stop tasks of jobs. They end when the machine is switched off. The next run of a timer starts elsewhere. */
function waitUntilEmpty(
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
  { cluster, readAt, session }: MaintenanceInput,
): NextAction {
  const jobs = tasksOnNode(entry, cluster).jobs.map(({ task }) => task)
  const nextRuns = findNextRuns(entry, cluster).map(({ task }) => task)
  const left = findUnfinishedTasks(entry, cluster).filter(task => !jobs.includes(task) && !nextRuns.includes(task))
  const formatTaskNames = (tasks: readonly Task[]) => formatNames(tasks.map(task => formatTaskName(task, cluster)))
  if (left.length > 0 && !node.isUndrained)
    return keepWaiting(`${formatCount(left.length, 'task')} still stopping: ${formatTaskNames(left)}`)
  if (jobs.length > 0 && !node.accepted.includes('jobs')) {
    const text = `${formatCount(jobs.length, 'task')} of jobs still running, which a drain does not stop: ${formatTaskNames(jobs)}`
    return putOnHold(maintenance, 'check', text, ['jobs'])
  }
  const obstacle = findQuorumObstacle(maintenance, node, entry, cluster)
  if (obstacle !== null) return holdForChecks(maintenance, [obstacle])
  const busy = checkBusyManagers(entry, cluster, session.findStatus)
  if (busy.length > 0) return holdForChecks(maintenance, busy)
  const awaitsStarts = isNeededForQuorum(entry, cluster) && !node.isUndrained && !node.accepted.includes('starts')
  const starting = awaitsStarts ? listStartingSlots(cluster) : []
  if (starting.length > 0) return keepWaiting(`Waiting until these tasks run: ${formatNames(starting)}`)
  if (findNodeWork(maintenance, node) !== null) return changeStep(maintenance, node, { step: 'working' })
  const handedOver = { at: readAt, version: entry.node.version, sawDownAt: null, sawBackAt: null }
  return changeStep(maintenance, node, { step: 'in-hand', handedOver, steadySince: null })
}

/** Without a quorum, a task that waits for its restart delay or for a node would not start. */
const listStartingSlots = ({ services }: Cluster): readonly string[] =>
  services
    .filter(({ kind, isBelowTarget }) => kind === 'server' && isBelowTarget)
    .flatMap(({ slots }) => slots.filter(isStarting).map(({ name }) => name))

const isStarting = (slot: Slot): boolean => judgeSlot(slot) === 'starting' || slot.downReason?.kind === 'unreported'

const findUnfinishedTasks = ({ tasks }: ClusterNode, cluster: Cluster): readonly Task[] =>
  tasks.filter(task => task.serviceId !== '' && !isTaskOver(task, cluster))

/**
 * Records when the node goes down and comes back. Its monitoring begins with the return, and again after a time without
 * readings or a change of the node, which may be a quick restart. If no outage was seen, it begins when the user continues.
 */
function recordRestart(
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
  input: MaintenanceInput,
): NextAction {
  const { readAt } = input
  const { version } = entry.node
  const handedOver = node.handedOver ?? { at: readAt, version, sawDownAt: null, sawBackAt: null }
  const { sawDownAt, sawBackAt } = handedOver
  const isDown = !isNodeUp(entry) || input.awaitedManagerId === node.nodeId
  if (isDown && (sawDownAt === null || sawBackAt !== null)) {
    const down = { ...handedOver, sawDownAt: findDownSince(entry, input, handedOver), sawBackAt: null }
    return changeStep(maintenance, node, { handedOver: down, steadySince: null })
  }
  if (input.isSwarmSilent)
    return node.steadySince === null ? keepWaiting('') : changeStep(maintenance, node, { steadySince: null })
  if (!isDown && sawDownAt !== null && (node.steadySince === null || version !== handedOver.version)) {
    const back = { ...handedOver, version, sawBackAt: sawBackAt ?? readAt }
    return changeStep(maintenance, node, { handedOver: back, steadySince: readAt })
  }
  return keepWaiting('')
}

/**
 * The node may have gone down before this session started. The time of its last change is then the best estimate: the
 * node went down at that time or earlier.
 */
function findDownSince({ node }: ClusterNode, { cluster, readAt }: MaintenanceInput, handedOver: Handover): number {
  const { takenAt } = cluster.snapshot
  if (node.state === 'ready' || takenAt === 0 || node.updatedAt === 0) return readAt
  const earliest = Math.max(handedOver.at, handedOver.sawBackAt ?? 0)
  return Math.min(readAt, Math.max(earliest, readAt - (takenAt - node.updatedAt)))
}

function waitUntilSteady(
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
  { readAt, isSwarmSilent }: MaintenanceInput,
): NextAction {
  // Time without readings does not count as monitoring.
  if (isSwarmSilent || !isNodeUp(entry)) {
    if (node.steadySince !== null) return changeStep(maintenance, node, { steadySince: null })
    if (isSwarmSilent) return keepWaiting(AWAITED_READING)
    return keepWaiting(
      entry.node.state === 'ready'
        ? `${entry.name} is Ready, but the other managers can't reach it`
        : `${entry.name} is not Ready${entry.node.stateMessage === '' ? '' : ` (${entry.node.stateMessage})`}`,
    )
  }
  const { steadySince, leftMs } = countDownSteady(node.steadySince, readAt, STEADY_MS.node)
  if (steadySince !== node.steadySince) return changeStep(maintenance, node, { steadySince })
  return leftMs <= 0
    ? changeStep(maintenance, node, { step: 'activating' })
    : keepWaiting(`${entry.name} is back, ${Math.ceil(leftMs / SECOND_MS)} s of monitoring left`)
}

/** Restores the previous availability and removes the lock in one update. A node that was taken over is left alone. */
function restoreNode(
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
  { cluster, readAt }: MaintenanceInput,
): NextAction {
  const hasForeignLock = findForeignLock(entry.node, maintenance) !== null
  const before = node.before ?? 'active'
  const target = { nodeId: node.nodeId, name: entry.name }
  const labels = removeLockLabels(entry.node)
  const hasLabels = labels.unset.length > 0
  if (!hasForeignLock && node.isUndrained && hasLabels)
    return startOperation({ kind: 'label-node', ...target, ...labels })
  if (!hasForeignLock && !node.isUndrained && (entry.node.availability !== before || hasLabels))
    return startOperation({ kind: OPERATION_FOR_AVAILABILITY[before], ...target, labels })
  const outcome = hasForeignLock ? 'skipped' : node.outcome
  const step = chooseLastStep(maintenance, { ...node, outcome }, cluster)
  return changeStep(maintenance, node, { step, outcome, steadySince: null, restoredAt: readAt })
}

/** The step after a node is restored. The drain of a skipped node has moved tasks too, so the next node waits for them. */
function chooseLastStep(
  maintenance: Maintenance,
  { outcome, before }: MaintainedNode,
  cluster: Cluster,
): MaintainedNode['step'] {
  if (maintenance.work !== undefined) return outcome === 'done' || hasWaitingNodes(maintenance) ? 'recovering' : 'over'
  return outcome === 'done' && (before ?? 'active') === 'active' && needsRebalance(cluster) ? 'spreading' : 'over'
}

const needsRebalance = (cluster: Cluster): boolean => findUnevenServices(cluster).length > 0

/** Whether the node has the own lock, and no outdated availability beside it. Older versions have set only the lock. */
const hasLockLabels = (maintenance: Maintenance, { before }: MaintainedNode, { node }: ClusterNode): boolean =>
  hasOwnLock(node, maintenance) && (readAvailabilityLabel(node) ?? before) === before

const startOperation = (operation: Operation): NextAction => ({ kind: 'do', operation })
