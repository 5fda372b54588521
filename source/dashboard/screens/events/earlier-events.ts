import { memoizeLast } from '../../../basics/memoize.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { formatShortImage } from '../../../swarm/cluster/docker-format.ts'
import { groupByCause, toFailureFacts } from '../../../swarm/cluster/slots/failure-series.ts'
import { formatLoss } from '../../../swarm/cluster/slots/task-end.ts'
import { readPreviousVersion } from '../../../swarm/cluster/updates/task-version.ts'
import { hasFailed, hasFailedOrWasLost } from '../../../swarm/life/outcome.ts'
import { findLossTime, type ObservedTask } from '../../../swarm/life/task-life.ts'
import { MISSED_HEARTBEATS_MS } from '../../../swarm/life/task-times.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { wasRolledBack } from '../../../swarm/snapshot/service.ts'
import { formatNodeName, formatTaskName, type NameLookup, type Task } from '../../../swarm/snapshot/task.ts'
import { knownNetworksOf } from '../../state/address-use.ts'
import type { TaskEndEvent } from '../../state/journal.ts'
import { describeEntry } from '../../state/journal-text.ts'
import type { JournalEntry, RepeatedFailure } from '../../state/observations.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import type { TaskHistory } from '../../state/task-history.ts'
import { findChangeTime, listLastChanges, summariseChanges } from '../service/change-summary.ts'

export type EventRow = JournalEntry | EarlierEvent

/** An event before the first reading. */
export type EarlierEvent = EarlierTaskEvent | EarlierChange | EarlierDeath

/** The creation or the failure of a task. */
type EarlierTaskEvent = {
  readonly kind: 'earlier'
  readonly at: number
  readonly task: Task
  readonly isFailure: boolean
  /** Of a creation: the ID of the task before this one in its slot. */
  readonly replacedId?: string | undefined
  /** The tasks that were lost together with this one, itself included. */
  readonly lostTasks?: readonly Task[]
  /** The row also stands for older failures. */
  readonly repeated?: RepeatedFailure
}

/** The last change of a service. Swarm keeps no older one. */
type EarlierChange = { readonly kind: 'earlier'; readonly at: number; readonly service: Service }

/** A node that was down in the first reading. */
type EarlierDeath = {
  readonly kind: 'earlier'
  readonly at: number
  readonly node: ClusterNode
  /** Swarm's reason. */
  readonly message: string
  /** No lost task shows the time, so it is that of the node's last change. */
  readonly mayBeEarlier: boolean
}

/** `at`: by the swarm's clock. `hasTasks`: whether the events of single tasks are included. */
export const listEarlierEvents = memoizeLast(
  (
    services: readonly ClusterService[],
    nodeById: Cluster['nodeById'],
    history: TaskHistory,
    hasTasks: boolean,
  ): readonly EarlierEvent[] => [
    ...(hasTasks ? listAllTaskEvents(services, history) : []),
    ...services.flatMap(({ service }): readonly EarlierChange[] => {
      const at = findChangeTime(service)
      return service.hasPreviousSpec && at < history.firstReadAt ? [{ kind: 'earlier', at, service }] : []
    }),
    ...listDeaths(services, nodeById, history),
  ],
)

/** A deploy sends an update of every service in its stack, also of those that it does not change. */
export const isEmptyChange = (row: EventRow): boolean =>
  row.kind === 'earlier' && 'service' in row && !wasRolledBack(row.service) && listLastChanges(row.service).length === 0

export function formatEarlierEvent(event: EarlierEvent, state: State): string {
  if ('service' in event) return formatChange(event.service, state)
  if ('task' in event) return formatTaskEvent(event, state)
  const { at, node, message, mayBeEarlier } = event
  const happening = { at, kind: 'node-state-changed', node: node.name, from: 'ready', to: 'down', message } as const
  return `${describeEntry({ kind: 'happening', at, happening }).text}${mayBeEarlier ? ' (or earlier)' : ''}`
}

/** A scale has the words of the journal. Events can be copied, so other changes leave out values that may be secrets. */
function formatChange(service: Service, state: State): string {
  const { name, mode } = service
  const old = readPreviousVersion(service).mode
  const isScaled = old.kind === 'replicated' && mode.kind === 'replicated' && old.replicas !== mode.replicas
  if (isScaled && listLastChanges(service).length === 1) return `${name} scaled ${old.replicas} → ${mode.replicas}`
  const changes = summariseChanges(listLastChanges(service), knownNetworksOf(state))?.recorded ?? 'no setting changed'
  return `${name} ${wasRolledBack(service) ? 'rolled back' : 'updated'}: ${changes}`
}

function formatTaskEvent(
  { at, task, isFailure, lostTasks, repeated }: EarlierTaskEvent,
  { swarm: { reading } }: State,
): string {
  if (reading === null) return ''
  if (lostTasks !== undefined && task.lostWith !== null) {
    const names = lostTasks.map(lost => formatTaskName(lost, reading.cluster))
    return formatLoss(task, formatNodeName(task.nodeId, reading.cluster), names)
  }
  if (isFailure) {
    const happening = toTaskEnd(task, reading.cluster)
    return describeEntry({ kind: 'happening', at, happening, ...(repeated && { repeated }) }).text
  }
  const node = task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, reading.cluster)}`
  return `${formatTaskName(task, reading.cluster)} created${node} with ${formatShortImage(task.image)}`
}

/** The failure of a task as the journal has it. */
export const toTaskEnd = (task: Task, names: NameLookup): TaskEndEvent => ({
  at: task.stateAt,
  kind: 'task-ended',
  task: formatTaskName(task, names),
  node: formatNodeName(task.nodeId, names),
  state: hasFailedOrWasLost(task) ? task.state : 'complete',
  error: task.error,
  exitCode: task.exitCode,
})

/** A death has the time that the slots show for the lost tasks. A later change of the node overwrites its own time. */
function listDeaths(
  services: readonly ClusterService[],
  nodeById: Cluster['nodeById'],
  history: TaskHistory,
): readonly EarlierDeath[] {
  const dead = [...history.nodeAbsences].flatMap(([nodeId, [first]]) => {
    const node = nodeById.get(nodeId)
    if (node === undefined || first?.firstMessage === undefined || first.since === 0) return []
    return { node, since: first.since, message: first.firstMessage }
  })
  if (dead.length === 0) return []
  const lost = services.flatMap(entry =>
    [...observedTasksBySlot(history, entry).values()]
      .flat()
      .flatMap(observed => (observed.nodeLostAt === null ? [] : { observed, service: entry.service })),
  )
  const lostByNode = Map.groupBy(lost, ({ observed }) => observed.task.nodeId)
  return dead.map(({ node, since, message }) => {
    const lossTimes = (lostByNode.get(node.node.id) ?? [])
      .filter(({ observed }) => observed.nodeLostAt === since)
      .flatMap(({ observed, service }) => findLossTime(observed, service) ?? [])
    const mayBeEarlier = lossTimes.length === 0
    const at = mayBeEarlier ? since - MISSED_HEARTBEATS_MS : Math.min(...lossTimes)
    return { kind: 'earlier', at, node, message, mayBeEarlier }
  })
}

function listAllTaskEvents(services: readonly ClusterService[], history: TaskHistory): readonly EarlierTaskEvent[] {
  const events = services
    .flatMap(entry => [...observedTasksBySlot(history, entry).values()])
    .flatMap(tasks => listTaskEvents(tasks, history.firstReadAt))
  const isLoss = ({ task, isFailure }: EarlierTaskEvent) => isFailure && toFailureFacts(task).lostWith !== null
  const losses = groupByCause(events.filter(isLoss), ({ task }) => toFailureFacts(task)).map(group => ({
    ...group[0],
    lostTasks: group.map(({ task }) => task),
  }))
  return [...events.filter(event => !isLoss(event)), ...losses]
}

/** The journal has the failure of each task that was seen before its end, however old the failure is. */
const listTaskEvents = memoizeLast((tasks: readonly ObservedTask[], before: number): readonly EarlierTaskEvent[] =>
  tasks
    .filter(({ task }) => task.createdAt < before)
    .flatMap(({ task }, index, all) => {
      const replacedId = all[index + 1]?.task.id
      const created: EarlierTaskEvent = { kind: 'earlier', at: task.createdAt, task, isFailure: false, replacedId }
      const isFailure = hasFailed(task) || task.lostWith === 'engine'
      const isUnseenFailure = isFailure && task.sighting.earlier === null && task.stateAt < before
      return isUnseenFailure ? [{ ...created, at: task.stateAt, isFailure: true }, created] : [created]
    }),
)
