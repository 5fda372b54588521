import { memoize } from '../../../basics/memoize.ts'
import { formatNames } from '../../../basics/name-lists.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { findMissingData, findUncheckedVolumes } from '../../../swarm/cluster/data/local-data.ts'
import { findAbsentNodeState } from '../../../swarm/cluster/engines/absent-node.ts'
import {
  canTakeTasks,
  findAllowedNodes,
  formatUnavailability,
  hasNoNode,
} from '../../../swarm/cluster/placement/placement.ts'
import { countsAsFailure } from '../../../swarm/cluster/service-kind.ts'
import { isInCrashLoop } from '../../../swarm/cluster/slots/crash-loops.ts'
import { findReplacementBlocker } from '../../../swarm/cluster/slots/down-reason.ts'
import { findBlockedSlots } from '../../../swarm/cluster/slots/shortage.ts'
import { findWorstSlot, rateSlotUrgency } from '../../../swarm/cluster/slots/slot-task.ts'
import { servicesByStack } from '../../../swarm/cluster/stacks.ts'
import { findTaskThatStoppedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { type Finding, isLastingProblem } from '../../../swarm/doctor/finding.ts'
import { hasFailed, hasFailedOrWasLost } from '../../../swarm/life/outcome.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { diagnosisOf } from '../../screens/doctor/diagnosis.ts'
import { selectFindingOf } from '../../screens/doctor/doctor-rows.ts'
import { formatDownServices } from '../../screens/problems/down-services.ts'
import { formatProblem } from '../../screens/problems/explain-problem.ts'
import { problemsOf } from '../../screens/problems/problems.ts'
import { selectedId, selectedRow } from '../../screens/registry.ts'
import { findSelectedTask } from '../../screens/selection.ts'
import { findWaysToFinish } from '../../screens/service/finish-update.ts'
import { findShownNodeId, findShownService, findShownSubject } from '../../screens/shown-service.ts'
import { MAX_FAILURE_AGE_MS } from '../../screens/slot/troubled-task.ts'
import { findExplainedTask } from '../../screens/tasks/task-rows.ts'
import { explainNoService } from '../../screens/tasks/tasks.tsx'
import type { NamedRef } from '../../state/action.ts'
import { notify, withView } from '../../state/change-state.ts'
import { swarmNow } from '../../state/clock.ts'
import { NO_FILTER } from '../../state/filter.ts'
import { currentView, screenOf, serviceIdOfScreen } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { slotKeyOf } from '../../state/task-history.ts'
import { hasOtherScreen, push, selectProblemObject } from './views.ts'

/**
 * Like `openWhy`. If that finds nothing, explains an old failure of the selected service. The overview and the list of
 * services also go on to the worst problem, or to a service that has recovered. Otherwise the page shows the
 * selected service as it runs, because its tasks may answer with errors.
 */
export function openWhyOrWorst(state: State): State {
  const { screen, focus } = currentView(state)
  const own = openWhy(state)
  if (hasOtherScreen(state, own) || screen.kind === 'slot') return own
  const problems = problemsOf(state)
  const isList = screen.kind === 'overview' || screen.kind === 'services'
  const selected = isList ? problems.get(selectedId(state, focus) ?? '') : undefined
  if (selected !== undefined) return openProblem(state, selected)
  const showInstead = (opened: State, name: string): State =>
    notify(opened, 'info', `${own.ui.navigation.notice?.text}. Showing ${name}`)
  const [worst] = isList ? problems.values() : []
  const [recovered] = isList ? (diagnosisOf(state).find(({ kind }) => kind === 'recovered')?.subjects ?? []) : []
  const shown = findSelectedNodeId(state) === null ? findShownService(state) : null
  // The user has not always chosen the selection of the overview, so the present comes first there.
  const isPresentFirst = screen.kind === 'overview' && (worst ?? recovered) !== undefined
  const failed = shown === null || isPresentFirst ? undefined : findLastFailedSlot(shown)
  if (failed !== undefined) return openSlot(state, failed.serviceId, failed.key)
  if (worst !== undefined) return showInstead(openProblem(state, worst), worst.name)
  if (recovered?.kind === 'slot')
    return showInstead(openSlot(state, recovered.serviceId, recovered.slot), recovered.name)
  return shown !== null && isServiceSelected(state) ? openWhyOfService(state, shown) : own
}

/** A service is explained by its slot, and all other problems in the doctor. */
function openProblem(state: State, problem: BrokenObject): State {
  const service = state.swarm.reading?.cluster.serviceById.get(problem.id)
  const ofSlot = service === undefined ? state : openWorstSlot(state, [service], '')
  return hasOtherScreen(state, ofSlot) ? ofSlot : openInDoctor(state, problem)
}

export const openInDoctor = (state: State, problem: BrokenObject): State =>
  push(state, { kind: 'checks' }, { focus: 'doctor', filter: NO_FILTER, ...selectFindingOf(state, problem) })

/**
 * Explains the problem of the selected node, why the selected slot is not running, or the worst slot of the selected
 * object. Shows a notice if there is no problem.
 */
export function openWhy(before: State): State {
  const state = selectProblemObject(before)
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return notify(state, 'info', 'No data yet')
  const nodeProblem = findNodeProblemToExplain(state)
  if (nodeProblem !== null) return openInDoctor(state, nodeProblem)
  const { focus, screen } = currentView(state)
  const task = findSelectedTask(state)
  if (task !== null) {
    const missing = explainNoService(state, task)
    return missing === null ? explainTask(state, task, cluster) : notify(state, 'info', missing)
  }
  const slotRow =
    focus === 'slots' ? selectedRow(state, 'slots') : focus === 'lanes' ? selectedRow(state, 'lanes') : null
  const service = findShownService(state)
  if (slotRow !== null && service !== null) return openSlot(state, service.service.id, slotRow.key)

  const nodeId = findSelectedNodeId(state)
  if (nodeId !== null) return explainNode(state, nodeId, cluster)
  const stack =
    focus === 'stacks'
      ? selectedId(state, 'stacks')
      : screen.ref?.kind === 'stack' && focus !== 'services'
        ? screen.ref.id
        : null
  if (stack !== null) {
    return openWorstSlot(state, servicesByStack(cluster).get(stack) ?? [], `No problems in the services of ${stack}`)
  }
  return service !== null && isServiceSelected(state)
    ? openWorstSlot(state, [service], `No problems in ${service.service.name}`)
    : openWorstSlot(state, cluster.services, 'No problems in any service')
}

function explainNode(state: State, nodeId: string, cluster: Cluster): State {
  const entry = cluster.nodeById.get(nodeId)
  const healthyText = entry === undefined ? `Everything on ${nodeId} is running` : formatHealthyNode(entry, cluster)
  return openWorstSlot(state, cluster.services, healthyText, slot => isSlotOfNode(slot, nodeId))
}

/** Docker counts a global service as complete without the nodes that take no tasks. */
function formatHealthyNode(entry: ClusterNode, { services }: Cluster): string {
  const { node, name } = entry
  if (node.state === 'down') return `${name} is down, and its services have enough tasks elsewhere`
  const isMissing = ({ service, kind, slots }: ClusterService): boolean =>
    service.mode.kind === 'global' &&
    kind === 'server' &&
    findAllowedNodes(service, [entry]).length > 0 &&
    !slots.some(({ key, isRunning }) => key === node.id && isRunning)
  const missing = canTakeTasks(node) ? [] : services.filter(isMissing).map(({ service }) => service.name)
  if (missing.length === 0) return `Everything on ${name} is running`
  const subject = missing.length === 1 ? 'service has' : 'services have'
  return `${name} is ${formatUnavailability(node)}. ${missing.length} global ${subject} no task there: ${formatNames(missing)}`
}

function isServiceSelected(state: State): boolean {
  const { focus, screen } = currentView(state)
  const isServiceList = focus === 'services' || focus === 'matrix' || findProblemKind(state) === 'service'
  return isServiceList || screen.kind === 'checks' || serviceIdOfScreen(screen) !== null
}

const findProblemKind = (state: State): string | undefined =>
  currentView(state).focus === 'problems' ? selectedRow(state, 'problems')?.kind : undefined

function findSelectedNodeId(state: State): string | null {
  const { focus, screen } = currentView(state)
  const isOfNode =
    focus === 'nodes' ||
    focus === 'maintenance' ||
    findProblemKind(state) === 'node' ||
    screen.kind === 'node' ||
    findShownSubject(state)?.kind === 'node'
  return isOfNode ? findShownNodeId(state) : null
}

/** The problem of a node comes before its tasks, unless the doctor already shows it or a failed task is selected. */
export function findNodeProblemToExplain(state: State): BrokenObject | null {
  const [nodeId, task] = [findSelectedNodeId(state), findSelectedTask(state)]
  if (nodeId === null || currentView(state).screen.kind === 'checks' || (task !== null && hasFailed(task))) return null
  return problemsOf(state).get(nodeId) ?? null
}

/**
 * Whether the selected task has no problem, and neither has its service. `w` shows its story all the same. The page of
 * a node is about the problems of the node, and not about the other slots of the service.
 */
export function isHealthyTaskSelected(state: State): boolean {
  const task = findSelectedTask(state)
  const cluster = state.swarm.reading?.cluster
  const service = cluster?.serviceById.get(task?.serviceId ?? '')
  if (task === null || cluster === undefined || service === undefined || hasFailedOrWasLost(task)) return false
  if (findNodeProblemToExplain(state) !== null) return false
  const isNodePage = currentView(state).screen.kind === 'node'
  const key = slotKeyOf(task, cluster)
  const slots = isNodePage ? service.slots.filter(slot => slot.key === key) : service.slots
  return findSlotToExplain({ ...service, slots }, state) === null
}

/** If the task is running and another slot of its service is not, explains the other slot. */
function explainTask(state: State, task: Task, cluster: Cluster): State {
  const service = cluster.serviceById.get(task.serviceId)
  const key = slotKeyOf(task, cluster)
  const slot = service?.slots.find(other => other.key === key)
  const worst = service === undefined || service.slots.length === 1 ? null : findWorstSlot(service)
  if (slot?.downReason === null && slot.liveTask?.id === task.id && worst !== null) {
    const status = slot.isRunning ? 'is running' : 'has finished'
    return notify(openSlot(state, task.serviceId, worst.key), 'info', `${slot.name} ${status}, ${worst.name} is not`)
  }
  return openSlot(state, task.serviceId, key, task)
}

function isSlotOfNode({ downReason, liveTask, tasks }: Slot, nodeId: string): boolean {
  if (liveTask?.nodeId === nodeId || (downReason !== null && 'nodeId' in downReason && downReason.nodeId === nodeId))
    return true
  if (downReason !== null && tasks[1]?.nodeId === nodeId) return true
  return tasks.some(task => task.nodeId === nodeId && !isTerminal(task.state))
}

function openWorstSlot(
  state: State,
  services: readonly ClusterService[],
  healthyText: string,
  isIncluded: (slot: Slot) => boolean = ANY_SLOT,
): State {
  const candidates = services.flatMap(service => {
    const slot = findWorstSlot({ ...service, slots: service.slots.filter(isIncluded) })
    return slot === null ? [] : [{ serviceId: service.service.id, slot }]
  })
  const [worst] = candidates.toSorted((a, b) => rateSlotUrgency(b.slot) - rateSlotUrgency(a.slot))
  if (worst !== undefined) return openSlot(state, worst.serviceId, worst.slot.key)
  const stopped = isIncluded === ANY_SLOT ? openStoppedUpdate(state, services) : null
  if (stopped !== null) return stopped
  for (const { service, slots } of services) {
    const slot = findHiddenProblem(service.id, slots.filter(isIncluded), state)
    if (slot !== null) return openSlot(state, service.id, slot.key)
  }
  if (isIncluded !== ANY_SLOT) return notify(state, 'info', healthyText)
  const unplaced = services.find(entry => hasNoNode(entry) && problemsOf(state).has(entry.service.id))
  if (unplaced !== undefined) return openPlacement(state, unplaced)
  // An old rollback is explained only for its own service.
  for (const entry of services.filter(({ service }) => services.length === 1 || problemsOf(state).has(service.id))) {
    const failed = findSlotThatStoppedUpdate(entry)
    if (failed !== undefined) return openSlot(state, entry.service.id, failed.key)
  }
  const [only, ...others] = services
  const failed = only !== undefined && others.length === 0 ? findLastFailedSlot(only) : undefined
  if (failed !== undefined && swarmNow(state) - failed.at < MAX_FAILURE_AGE_MS)
    return openSlot(state, failed.serviceId, failed.key)
  const down = formatDownServices(state, services)
  if (down !== null) return notify(state, 'info', down)
  if (only === undefined || others.length > 0) return notify(state, 'info', healthyText)
  const idle = only.kind === 'job' ? undefined : only.slots.find(({ idleReason }) => idleReason !== null)
  return idle === undefined ? notify(state, 'info', healthyText) : openSlot(state, only.service.id, idle.key)
}

type FailedSlot = { readonly serviceId: string; readonly key: string; readonly at: number }

/** Cached, because the key bar asks in each frame. */
const findLastFailedSlot = memoize(({ service, kind, slots }: ClusterService): FailedSlot | undefined =>
  slots
    .flatMap(({ key, tasks }) =>
      tasks.flatMap(task => (countsAsFailure(task, kind) ? { serviceId: service.id, key, at: task.stateAt } : [])),
    )
    .toSorted((one, other) => other.at - one.at)
    .at(0),
)

const ANY_SLOT = (): boolean => true

/** The slot of a service that `w` explains; null if none needs an explanation. */
const findSlotToExplain = (service: ClusterService, state: State): Slot | null =>
  findWorstSlot(service) ?? findHiddenProblem(service.service.id, service.slots, state)

/** A problem in a slot that counts as running or does not have to run. */
const findHiddenProblem = (serviceId: string, slots: readonly Slot[], state: State): Slot | null =>
  slots.find(slot => findReplacementBlocker(slot) !== null) ??
  slots.find(slot => isAbsent(slot, state) || mayLackData(slot, state)) ??
  slots.find(({ key }) => listReportedSlots(diagnosisOf(state)).has(`${serviceId} ${key}`)) ??
  null

/** A slot in a crash loop runs between its failures. */
const listReportedSlots = memoize(
  (findings: readonly Finding[]): ReadonlySet<string> =>
    new Set(
      findings
        .filter(finding => isLastingProblem(finding) || finding.kind === 'recovered')
        .flatMap(({ subjects }) =>
          subjects.flatMap(one => (one.kind === 'slot' ? `${one.serviceId} ${one.slot}` : [])),
        ),
    ),
)

const mayLackData = (slot: Slot, { swarm: { reading } }: State): boolean =>
  reading !== null && (findMissingData(slot, reading.cluster) ?? findUncheckedVolumes(slot, reading.cluster)) !== null

/** Whether the only task is on a node that does not report. This happens in global services. */
function isAbsent({ liveTask, tasks }: Slot, { swarm: { reading } }: State): boolean {
  return (
    liveTask === null && reading !== null && tasks.some(task => findAbsentNodeState(task, reading.cluster) !== null)
  )
}

/** All tasks of a service can be running although its update is paused or has stalled. */
function openStoppedUpdate(state: State, services: readonly ClusterService[]): State | null {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return null
  // The page of a blocked slot says what each node lacks.
  const stopped = services.find(
    entry => findWaysToFinish(entry, cluster).length > 0 && findBlockedSlots(entry).length === 0,
  )
  if (stopped === undefined) return null
  // Otherwise the page would depend on whether `w` is pressed between two failures.
  const crashing = stopped.slots.find(slot => isInCrashLoop(stopped, slot, cluster))
  const failed = crashing ?? findSlotThatStoppedUpdate(stopped)
  return failed === undefined ? openProgress(state, stopped) : openSlot(state, stopped.service.id, failed.key)
}

const openProgress = (state: State, { service }: ClusterService): State =>
  push(state, screenOf({ kind: 'service', id: service.id }), { focus: 'progress' })

/** The details of a service list the nodes that meet each constraint. */
const openPlacement = (state: State, { service }: ClusterService): State =>
  notify(
    push(state, screenOf({ kind: 'service', id: service.id }), { focus: 'service-facts' }),
    'warning',
    `${service.name} has no task: ${formatProblem(state, service.id)}`,
  )

/** Its page has the log of the failed task. */
function findSlotThatStoppedUpdate(entry: ClusterService): Slot | undefined {
  const task = findTaskThatStoppedUpdate(entry)?.task
  return task && entry.slots.find(({ tasks }) => tasks.includes(task))
}

/** `task`: is selected on the new screen if it has ended in another way than the task that the page explains. */
function openSlot(state: State, serviceId: string, slot: string, task?: Task): State {
  const opened = push(state, screenOf({ kind: 'slot', serviceId, slot }), { focus: 'story', selection: {} })
  if (task === undefined || !isTerminal(task.state)) return opened
  const explained = findExplainedTask(opened)
  const isExplained = task.state === explained?.state && task.error === explained.error
  return isExplained ? opened : withView(opened, { selection: { tasks: task.id } })
}

/** Explains a task, a node, or the slot of a service that needs an explanation most. */
export function openWhyOf(state: State, { kind, id, slot }: NamedRef): State {
  const cluster = state.swarm.reading?.cluster
  if (slot !== undefined || cluster === undefined) return slot ? openSlot(state, slot.serviceId, slot.slot) : state
  const [problem, service] = [problemsOf(state).get(id), cluster.serviceById.get(id)]
  if (kind === 'node') return problem === undefined ? explainNode(state, id, cluster) : openInDoctor(state, problem)
  return service === undefined ? state : openWhyOfService(state, service)
}

/** A service without slots has only its own page. */
function openWhyOfService(state: State, entry: ClusterService): State {
  const { id } = entry.service
  const slot =
    findSlotToExplain(entry, state) ??
    findSlotThatStoppedUpdate(entry) ??
    findLastFailedSlot(entry) ??
    entry.slots.find(({ isRunning }) => isRunning) ??
    entry.slots[0]
  return slot === undefined ? push(state, screenOf({ kind: 'service', id })) : openSlot(state, id, slot.key)
}
