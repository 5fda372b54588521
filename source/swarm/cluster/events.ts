import { compareNaturally } from '../../basics/text.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import { hasFailedOrWasLost, mayHaveEndedWithEngine } from '../life/outcome.ts'
import { findLossTime, type ObservedTask } from '../life/task-life.ts'
import { isLive, isTerminal, isUnassigned } from '../rules/task-states.ts'
import type { Node } from '../snapshot/node.ts'
import type { Service, ServiceUpdateStatus } from '../snapshot/service.ts'
import { formatNodeName, formatTaskName, type Loss, type NameLookup, type Task } from '../snapshot/task.ts'
import { diffTasks } from './build-cluster.ts'
import type { ClusterNode, ClusterService, ComparableCluster, QuorumMember, SwarmEvent } from './cluster.ts'
import { findDataLeftEvents } from './data/data-events.ts'
import { findPendingCause } from './placement/pending-tasks.ts'
import { countsAsFailure, type ServiceKind } from './service-kind.ts'
import { hasNeverReported, waitsForNewNode } from './slots/down-reason.ts'
import { toFailureFacts } from './slots/failure-series.ts'
import { hasProbablyFailedHealthCheck } from './slots/task-end.ts'
import { findUpdateStop, readUpdateMessage } from './updates/update-progress.ts'
import { isShortAfterUpdate } from './updates/updates.ts'

/**
 * Finds the events between two readings, oldest first. Two readings of different swarms have none. The time of an event
 * is the one that the swarm recorded, or else that of the later reading. It is limited to the period between the
 * readings, because the clocks of nodes differ. Only the loss of a task with its node is older. `observe`: adds what
 * earlier readings have shown about a task.
 */
export function findSwarmEvents(
  before: ComparableCluster,
  after: ComparableCluster,
  observe: Observe = task => ({ task, removedAt: null, nodeLostAt: null }),
): readonly SwarmEvent[] {
  if (before.snapshot.clusterId !== after.snapshot.clusterId) return []
  const latest = after.snapshot.takenAt
  const earliest = Math.min(before.snapshot.takenAt, latest)
  return [
    ...findNodeEvents(before, after),
    ...findServiceEvents(before, after),
    ...findTaskEvents(before, after, observe),
  ]
    .map(event => ({ ...event, at: clampTime(event.at, isNodeLoss(event) ? 0 : earliest, latest) }))
    .toSorted((a, b) => a.at - b.at || ORDER[a.kind] - ORDER[b.kind])
}

type Observe = (task: Task) => ObservedTask

/** Whether the event is the late report of a task that was lost with its node. */
export const isNodeLoss = (event: SwarmEvent): boolean => event.kind === 'task-ended' && event.lostWith === 'node'

/** The time and the kind of a task's end, as its slot shows them. */
export function dateFailure(
  observed: ObservedTask,
  service: Service,
): { readonly at: number; readonly lostWith?: Loss } {
  const { at, lostWith } = toFailureFacts(observed.task)
  if (lostWith === null && !mayHaveEndedWithEngine(observed.task)) return { at }
  const lostAt = Math.min(at, findLossTime(observed, service) ?? at)
  if (lostWith === 'node' || at - lostAt > MAX_RESTART_MS) return { at: lostAt, lostWith: 'node' }
  return lostWith === null ? { at } : { at, lostWith }
}

/** A node that was silent for longer was lost, even if an election has kept Swarm from marking it as down. */
const MAX_RESTART_MS = MINUTE_MS

/**
 * The event after its node has reported its name. `names`: by node ID. `null` for a task that only waited for that report.
 */
export function nameJoinedNode(event: SwarmEvent, names: ReadonlyMap<string, string>): SwarmEvent | null {
  if (event.kind !== 'node-joined' && event.kind !== 'task-pending') return event
  const id = event.kind === 'node-joined' ? event.node : event.task.slice(event.task.indexOf('.') + 1)
  const name = names.get(id) ?? id
  if (name === id) return event
  return event.kind === 'node-joined' ? { ...event, node: name } : null
}

const clampTime = (at: number, earliest: number, latest: number) =>
  at === 0 ? latest : Math.min(Math.max(at, earliest), latest)

/** Sorts events with the same time, causes before effects. */
const ORDER = {
  'leader-changed': 0,
  'manager-reachability-changed': 1,
  'node-joined': 2,
  'node-removed': 3,
  'node-renamed': 4,
  'node-state-changed': 5,
  'node-availability-changed': 6,
  'node-role-changed': 7,
  'service-created': 8,
  'service-removed': 9,
  'service-scaled': 10,
  'service-image-changed': 11,
  'update-changed': 12,
  'task-ended': 13,
  'task-pending': 14,
  'tasks-stopped': 15,
  'tasks-finished': 16,
  'tasks-started': 17,
  'data-left': 18,
} as const satisfies Record<SwarmEvent['kind'], number>

function findNodeEvents(before: ComparableCluster, after: ComparableCluster): readonly SwarmEvent[] {
  return [
    ...findManagerEvents(before, after),
    ...dropUnchanged(after.nodes, before.nodes).flatMap(node =>
      compareNode(before.nodeById.get(node.node.id), node, after.snapshot.takenAt),
    ),
    ...findRemovedNodes(before, after).map(
      ({ name }) => ({ at: after.snapshot.takenAt, kind: 'node-removed', node: name }) as const,
    ),
  ]
}

const findRemovedNodes = (before: ComparableCluster, after: ComparableCluster): readonly ClusterNode[] =>
  dropUnchanged(before.nodes, after.nodes).filter(({ node }) => !after.nodeById.has(node.id))

/** Leaves out the entries that the other reading has at the same position. That is nearly all of them. */
const dropUnchanged = <Entry>(entries: readonly Entry[], others: readonly Entry[]): readonly Entry[] =>
  entries === others ? [] : entries.filter((entry, index) => entry !== others[index])

function findManagerEvents(before: ComparableCluster, after: ComparableCluster): readonly SwarmEvent[] {
  const at = after.snapshot.takenAt
  const from = before.quorum.leader
  const to = after.quorum.leader
  const reachableBefore = new Map(before.quorum.members.map(member => [member.nodeId, member.canVote]))
  const hasChanged = ({ nodeId, canVote }: QuorumMember) => reachableBefore.get(nodeId) === !canVote
  return [
    ...(from?.nodeId === to?.nodeId
      ? []
      : [{ at, kind: 'leader-changed', from: from?.name ?? null, to: to?.name ?? null } as const]),
    ...after.quorum.members
      .filter(hasChanged)
      .map(
        ({ name, canVote }) =>
          ({ at, kind: 'manager-reachability-changed', node: name, isReachable: canVote }) as const,
      ),
  ]
}

function compareNode(before: ClusterNode | undefined, after: ClusterNode, now: number): readonly SwarmEvent[] {
  const { node, name } = after
  if (before === undefined) return [{ at: node.createdAt, kind: 'node-joined', node: name }]

  const previous = before.node
  const at = node.updatedAt
  const events: SwarmEvent[] = []
  const isRenamed = previous.hostname !== node.hostname && previous.hostname !== '' && node.hostname !== ''
  if (isRenamed) events.push({ at, kind: 'node-renamed', node: name, from: before.name })
  const isFirstReport = hasNeverReported(previous) && node.state === 'ready'
  if (previous.state !== node.state && !isFirstReport && !isCausedByLeaderChange(previous, node)) {
    const change = { node: name, from: previous.state, to: node.state, message: node.stateMessage }
    events.push({ at, kind: 'node-state-changed', ...change })
  }
  if (previous.availability !== node.availability) {
    const change = { node: name, from: previous.availability, to: node.availability }
    events.push({ at, kind: 'node-availability-changed', ...change })
  }
  if (previous.role !== node.role) events.push({ at: now, kind: 'node-role-changed', node: name, to: node.role })
  return events
}

/**
 * A new leader marks every node as unknown until the node reports, usually for one or two seconds. The change of the
 * leader is an event already. If the node does not report, it goes down, which is an event of its own.
 * Source: moby/swarmkit manager/dispatcher/dispatcher.go (markNodesUnknown).
 */
function isCausedByLeaderChange(previous: Node, current: Node): boolean {
  const [absent, other] = previous.state === 'unknown' ? [previous, current] : [current, previous]
  return absent.state === 'unknown' && other.state === 'ready' && absent.stateMessage.includes('leadership change')
}

function findServiceEvents(before: ComparableCluster, after: ComparableCluster): readonly SwarmEvent[] {
  return [
    ...dropUnchanged(after.services, before.services).flatMap(entry =>
      compareService(before.serviceById.get(entry.service.id)?.service, entry, after),
    ),
    ...dropUnchanged(before.services, after.services)
      .filter(({ service }) => !after.serviceById.has(service.id))
      .map(({ service }) => ({ at: after.snapshot.takenAt, kind: 'service-removed', service: service.name }) as const),
  ]
}

function compareService(
  previous: Service | undefined,
  entry: ClusterService,
  after: ComparableCluster,
): readonly SwarmEvent[] {
  const current = entry.service
  if (previous === undefined) return [{ at: current.createdAt, kind: 'service-created', service: current.name }]

  const service = current.name
  const events: SwarmEvent[] = []
  if (
    previous.mode.kind === 'replicated' &&
    current.mode.kind === 'replicated' &&
    previous.mode.replicas !== current.mode.replicas
  ) {
    const change = { service, from: previous.mode.replicas, to: current.mode.replicas }
    events.push({ at: current.updatedAt, kind: 'service-scaled', ...change })
  }
  if (previous.image !== current.image) {
    events.push({
      at: current.updatedAt,
      kind: 'service-image-changed',
      service,
      from: previous.image,
      to: current.image,
    })
  }
  if (current.update !== null && hasUpdateChanged(previous.update, current.update)) {
    const stop = findUpdateStop(entry, after)
    events.push({
      at: findUpdateTime(current.update),
      kind: 'update-changed',
      service,
      from: previous.update?.state ?? null,
      to: current.update.state,
      message: readUpdateMessage(current),
      ...(stop.kind === 'task' && { stop }),
      ...(isShortAfterUpdate(entry) && { below: { running: entry.running, desired: entry.desired } }),
    })
  }
  return events
}

/** An update may begin and end between two readings. Then only its times differ. */
const hasUpdateChanged = (previous: ServiceUpdateStatus | null, current: ServiceUpdateStatus) =>
  previous === null ||
  previous.state !== current.state ||
  previous.startedAt !== current.startedAt ||
  previous.completedAt !== current.completedAt

/** Swarm records no time for a pause or for the start of an automatic rollback. */
function findUpdateTime(update: ServiceUpdateStatus): number {
  if (update.state === 'updating') return update.startedAt ?? 0
  return update.completedAt ?? 0
}

/**
 * Reports each failure once, also if the task has already failed when it first appears. Started, stopped and completed
 * tasks are grouped by service.
 */
function findTaskEvents(before: ComparableCluster, after: ComparableCluster, observe: Observe): readonly SwarmEvent[] {
  const names = withRemovedNodes(before, after)
  const taskEvents: SwarmEvent[] = []
  const started: Task[] = []
  const stopped: Task[] = []
  const finished: Task[] = []
  const removed: Task[] = []
  // Tasks of a removed service are listed until they have stopped. The removal itself is an event already.
  const isOfService = ({ serviceId }: Task) => after.serviceById.has(serviceId) || before.serviceById.has(serviceId)
  const addTask = (previous: Task | undefined, current: Task) => {
    if (!isOfService(current)) return
    // A completed task of a removed service is no failure.
    const kind = after.serviceById.get(current.serviceId)?.kind ?? 'job'
    taskEvents.push(...compareTask(previous, current, { kind, names, after, observe }))
    if (current.state === 'running' && previous?.state !== 'running') started.push(current)
    if (previous === undefined || isTerminal(previous.state)) return
    if (current.state === 'complete' && !countsAsFailure(current, kind)) finished.push(current)
    if (current.state === 'shutdown' || current.state === 'remove') stopped.push(current)
  }
  for (const { before: previous, after: current } of diffTasks(before.snapshot, after.snapshot)) {
    if (previous === null) addTask(undefined, current)
    else if (current === null) {
      if (previous.state === 'running' && isOfService(previous)) removed.push(previous)
    } else if (previous.state !== current.state || previous.error !== current.error) addTask(previous, current)
  }
  return [
    ...taskEvents,
    ...groupTaskEvents('tasks-started', started, names, before),
    ...groupTaskEvents('tasks-stopped', [...stopped, ...removed], names, before),
    ...groupTaskEvents('tasks-finished', finished, names, before),
    ...started.flatMap(task => findDataLeftEvents(task, before, after)),
  ]
}

/** The names for the tasks of removed nodes, which end with their node. */
function withRemovedNodes(before: ComparableCluster, after: ComparableCluster): NameLookup {
  const removed = findRemovedNodes(before, after)
  if (removed.length === 0) return after
  const removedById = removed.map(entry => [entry.node.id, entry] as const)
  return { ...after, nodeById: new Map([...after.nodeById, ...removedById]) }
}

type TaskContext = {
  readonly kind: ServiceKind
  readonly names: NameLookup
  readonly after: ComparableCluster
  readonly observe: Observe
}

function compareTask(
  previous: Task | undefined,
  current: Task,
  { kind, names, after, observe }: TaskContext,
): readonly SwarmEvent[] {
  const { stateAt: at, error, exitCode } = current
  if (countsAsFailure(current, kind) && (previous === undefined || !countsAsFailure(previous, kind))) {
    const state = hasFailedOrWasLost(current) ? current.state : 'complete'
    const node = formatNodeName(current.nodeId, names)
    const service = after.serviceById.get(current.serviceId)?.service
    const end = {
      error,
      exitCode,
      ...(hasProbablyFailedHealthCheck(current) && { isProbablyUnhealthy: true as const }),
      ...(service !== undefined && dateFailure(observe(current), service)),
    }
    return [{ at, kind: 'task-ended', task: formatTaskName(current, names), node, state, ...end }]
  }
  const isRejectedByScheduler = isUnassigned(current.state) && error !== '' && isLive(current.desired)
  const wasRejectedByScheduler = previous !== undefined && previous.error !== ''
  if (!isRejectedByScheduler || wasRejectedByScheduler || waitsForNewNode(current, after)) return []
  if (waitsForOldTask(current, after.serviceById.get(current.serviceId))) return []
  const cause = findPendingCause(current, after)
  return [{ at, kind: 'task-pending', task: formatTaskName(current, names), error, ...(cause !== null && { cause }) }]
}

const waitsForOldTask = ({ id }: Task, entry: ClusterService | undefined): boolean =>
  entry !== undefined &&
  entry.stopping > 0 &&
  entry.slots.some(({ liveTask, downReason }) => liveTask?.id === id && downReason?.kind === 'stopping')

/** Creates one event for all tasks of a service. A removed service is only in the earlier reading. */
function groupTaskEvents(
  kind: 'tasks-started' | 'tasks-stopped' | 'tasks-finished',
  tasks: readonly Task[],
  names: NameLookup,
  before: ComparableCluster,
): readonly SwarmEvent[] {
  return [...Map.groupBy(tasks, ({ serviceId }) => serviceId)].map(([serviceId, grouped]) => {
    const service = names.serviceById.get(serviceId) ?? before.serviceById.get(serviceId)
    const nodes = new Set(
      grouped.filter(({ nodeId }) => nodeId !== '').map(({ nodeId }) => formatNodeName(nodeId, names)),
    )
    return {
      at: grouped.reduce((latest, { stateAt }) => Math.max(latest, stateAt), 0),
      kind,
      service: service?.service.name || serviceId,
      count: grouped.length,
      nodes: [...nodes].toSorted(compareNaturally),
    }
  })
}
