import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import { compareServices } from '../../../swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { formatShortImage } from '../../../swarm/cluster/docker-format.ts'
import { groupByCause, toFailureFacts } from '../../../swarm/cluster/slots/failure-series.ts'
import { formatLoss } from '../../../swarm/cluster/slots/task-end.ts'
import { readPreviousVersion } from '../../../swarm/cluster/updates/task-version.ts'
import { hasFailed, hasFailedOrWasLost } from '../../../swarm/life/outcome.ts'
import { findLossTime, type ObservedTask } from '../../../swarm/life/task-life.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { wasRolledBack } from '../../../swarm/snapshot/service.ts'
import { formatNodeName, formatTaskName, type NameLookup, type Task } from '../../../swarm/snapshot/task.ts'
import { knownNetworksOf } from '../../state/address-use.ts'
import type { TaskEndEvent } from '../../state/journal.ts'
import { describeEntry } from '../../state/journal-text.ts'
import type { JournalEntry, RepeatedFailure } from '../../state/observations.ts'
import { observedTasksBySlot, type SlotList } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { slotKeyOf, type TaskHistory } from '../../state/task-history.ts'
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

/** The last change of a service before the first reading. Swarm keeps no older one. */
type EarlierChange = { readonly kind: 'earlier'; readonly at: number; readonly service: Service }

/** A node that was down in the first reading. */
type EarlierDeath = {
  readonly kind: 'earlier'
  readonly at: number
  readonly node: { readonly id: string; readonly name: string }
  /** Swarm's reason. */
  readonly message: string
  /** No lost task shows the time, so it is that of the node's last change. */
  readonly mayBeEarlier: boolean
}

/** `at`: by the swarm's clock. `hasTasks`: whether the events of single tasks are included. */
export const listEarlierEvents = memoizeLast(
  (
    serviceById: Cluster['serviceById'],
    tasksByService: Cluster['tasksByService'],
    history: TaskHistory,
    hasTasks: boolean,
  ): readonly EarlierEvent[] => {
    const first = sortServices(history.firstServices ?? NO_SERVICES)
    const present = first.map(
      ({ service }) => serviceById.get(service.id) ?? listRemainingSlots(service, tasksByService.get(service.id)),
    )
    return [
      ...(hasTasks ? listAllTaskEvents(present, history) : []),
      ...first.flatMap(({ service }): readonly EarlierChange[] => {
        const at = findChangeTime(service)
        return service.hasPreviousSpec && at < history.firstReadAt ? [{ kind: 'earlier', at, service }] : []
      }),
      ...listDeaths(present, history),
    ]
  },
)

const sortServices = memoize((services: ReadonlyMap<string, Service>) =>
  Array.from(services.values(), service => ({ service })).sort(compareServices),
)

/** Swarm lists the tasks of a removed service until their nodes have stopped them. */
const listRemainingSlots = memoizeLast((service: Service, tasks: readonly Task[] = []): SlotList => {
  const newestFirst = tasks.toSorted((one, other) => other.createdAt - one.createdAt)
  const byKey = Map.groupBy(newestFirst, task => slotKeyOf(task, null))
  return { service, slots: Array.from(byKey, ([key, inSlot]) => ({ key, tasks: inSlot })) }
})

/** The names for the events of tasks, whose service may have been removed. */
export const findEventNames = memoizeLast(
  (cluster: Cluster, firstServices: TaskHistory['firstServices']): NameLookup => {
    const removed = sortServices(firstServices ?? NO_SERVICES).filter(
      ({ service }) => !cluster.serviceById.has(service.id),
    )
    if (removed.length === 0) return cluster
    const named = removed.map(entry => [entry.service.id, entry] as const)
    return { ...cluster, serviceById: new Map([...named, ...cluster.serviceById]) }
  },
)

const NO_SERVICES: ReadonlyMap<string, Service> = new Map()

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
  { swarm: { reading, taskHistory } }: State,
): string {
  if (reading === null) return ''
  const lookup = findEventNames(reading.cluster, taskHistory.firstServices)
  if (lostTasks !== undefined && task.lostWith !== null) {
    const names = lostTasks.map(lost => formatTaskName(lost, lookup))
    return formatLoss(task, formatNodeName(task.nodeId, lookup), names)
  }
  if (isFailure) {
    const happening = toTaskEnd(task, lookup)
    return describeEntry({ kind: 'happening', at, happening, ...(repeated && { repeated }) }).text
  }
  const node = task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, lookup)}`
  return `${formatTaskName(task, lookup)} created${node} with ${formatShortImage(task.image)}`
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
function listDeaths(services: readonly SlotList[], history: TaskHistory): readonly EarlierDeath[] {
  const dead = [...history.nodeAbsences].flatMap(([id, [first]]) => {
    if (first?.firstMessage === undefined || first.since === 0) return []
    const node = { id, name: history.nodeNames.get(id) ?? id }
    return { node, since: first.since, noticeMs: first.noticeMs, message: first.firstMessage }
  })
  if (dead.length === 0) return []
  const lost = services.flatMap(entry =>
    [...observedTasksBySlot(history, entry).values()]
      .flat()
      .flatMap(observed => (observed.nodeLostAt === null ? [] : { observed, service: entry.service })),
  )
  const lostByNode = Map.groupBy(lost, ({ observed }) => observed.task.nodeId)
  return dead.map(({ node, since, noticeMs, message }) => {
    const lossTimes = (lostByNode.get(node.id) ?? [])
      .filter(({ observed }) => observed.nodeLostAt === since)
      .flatMap(({ observed, service }) => findLossTime(observed, service) ?? [])
    const mayBeEarlier = lossTimes.length === 0
    const at = mayBeEarlier ? since - noticeMs : Math.min(...lossTimes)
    return { kind: 'earlier', at, node, message, mayBeEarlier }
  })
}

function listAllTaskEvents(services: readonly SlotList[], history: TaskHistory): readonly EarlierTaskEvent[] {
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

/** The journal has the failure of each task that was seen alive since the first reading, however old the failure is. */
const listTaskEvents = memoizeLast((tasks: readonly ObservedTask[], before: number): readonly EarlierTaskEvent[] =>
  tasks
    .filter(({ task }) => task.createdAt < before)
    .flatMap(({ task }, index, all) => {
      const replacedId = all[index + 1]?.task.id
      const created: EarlierTaskEvent = { kind: 'earlier', at: task.createdAt, task, isFailure: false, replacedId }
      const isFailure = hasFailed(task) || task.lostWith === 'engine'
      const isUnseenFailure = isFailure && task.seen.unseenSince < before && task.stateAt < before
      return isUnseenFailure ? [{ ...created, at: task.stateAt, isFailure: true }, created] : [created]
    }),
)
