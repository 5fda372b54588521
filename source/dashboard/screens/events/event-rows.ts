import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import { formatShortImage } from '../../../swarm/cluster/docker-format.ts'
import { groupByCause, toFailureFacts } from '../../../swarm/cluster/failure-series.ts'
import { formatLoss, shortenPullError } from '../../../swarm/cluster/task-end.ts'
import { readPreviousVersion } from '../../../swarm/cluster/task-version.ts'
import { wasRolledBack } from '../../../swarm/cluster/versions.ts'
import { hasFailed } from '../../../swarm/life/outcome.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { formatNodeName, formatTaskName, type Task } from '../../../swarm/snapshot/task.ts'
import { knownNetworksOf } from '../../state/address-use.ts'
import { displayNow, swarmNow } from '../../state/clock.ts'
import { isRoutine } from '../../state/journal.ts'
import type { JournalEntry } from '../../state/observations.ts'
import { currentView } from '../../state/screen.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import type { TaskHistory } from '../../state/task-history.ts'
import { findChangeTime, listLastChanges, summariseChanges } from '../service/change-summary.ts'

export type EventRow = JournalEntry | EarlierEvent

/** An event before the first reading. */
export type EarlierEvent = EarlierTaskEvent | EarlierChange

/** The creation or the failure of a task. `lostTasks`: the tasks that were lost together with this one, itself included. */
type EarlierTaskEvent = {
  readonly kind: 'earlier'
  readonly at: number
  readonly task: Task
  readonly isFailure: boolean
  readonly lostTasks?: readonly Task[]
}

/** The last change of a service. Swarm keeps no older one. */
type EarlierChange = { readonly kind: 'earlier'; readonly at: number; readonly service: Service }

/** The journal and the earlier events by the journal's clock, the newest first. Only the events screen has routine events. */
export function listEventRows(state: State): readonly EventRow[] {
  const { journal, reading, taskHistory } = state.swarm
  const isComplete = currentView(state).screen.kind === 'events'
  const entries = (isComplete ? newestFirst : withoutRoutine)(journal)
  const hasEarlier = reading !== null && (isComplete || reading.cluster.snapshot.tasks.length <= MAX_TASKS_ON_OVERVIEW)
  const earlier = hasEarlier ? listEarlierEvents(reading.cluster.services, taskHistory) : NO_EVENTS
  const offsetSteps = Math.round((displayNow(state) - swarmNow(state)) / OFFSET_STEP_MS)
  return mergeEvents(entries, earlier, offsetSteps * OFFSET_STEP_MS)
}

/** Sorting the events of more tasks would delay each reading. */
const MAX_TASKS_ON_OVERVIEW = 2_000

const NO_EVENTS: readonly EarlierEvent[] = []
/** The measured offset between the two clocks varies with each reading. The times on the screen must not. */
const OFFSET_STEP_MS = 10_000

export const formatEarlierEvent = (event: EarlierEvent, state: State): string =>
  'service' in event ? formatChange(event.service, state) : formatTaskEvent(event, state)

/** A scale has the words of the journal. Events can be copied, so other changes leave out values that may be secrets. */
function formatChange(service: Service, state: State): string {
  const { name, mode } = service
  const old = readPreviousVersion(service).mode
  const isScaled = old.kind === 'replicated' && mode.kind === 'replicated' && old.replicas !== mode.replicas
  if (isScaled && listLastChanges(service).length === 1) return `${name} scaled ${old.replicas} → ${mode.replicas}`
  const changes = summariseChanges(listLastChanges(service), knownNetworksOf(state))?.recorded ?? 'no setting changed'
  return `${name} ${wasRolledBack(service) ? 'rolled back' : 'updated'}: ${changes}`
}

function formatTaskEvent({ task, isFailure, lostTasks }: EarlierTaskEvent, { swarm: { reading } }: State): string {
  if (reading === null) return ''
  if (lostTasks !== undefined && task.lostWith !== null) {
    const names = lostTasks.map(lost => formatTaskName(lost, reading.cluster))
    return formatLoss(task, formatNodeName(task.nodeId, reading.cluster), names)
  }
  const name = formatTaskName(task, reading.cluster)
  const node = task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, reading.cluster)}`
  return isFailure
    ? `${name} ${task.state}${node}: ${shortenPullError(task.error)}`
    : `${name} created${node} with ${formatShortImage(task.image)}`
}

const newestFirst = memoize((journal: readonly JournalEntry[]) => journal.toReversed())
const withoutRoutine = memoize((journal: readonly JournalEntry[]) =>
  journal.filter(entry => !isRoutine(entry)).toReversed(),
)

const mergeEvents = memoizeLast(
  (entries: readonly JournalEntry[], events: readonly EarlierEvent[], offsetMs: number): readonly EventRow[] =>
    [...entries, ...events.map(event => ({ ...event, at: event.at + offsetMs }))].sort(
      (one, other) => other.at - one.at,
    ),
)

/** `at`: by the swarm's clock. */
const listEarlierEvents = memoizeLast((services: readonly ClusterService[], history: TaskHistory) => {
  const events = services
    .flatMap(entry => [...observedTasksBySlot(history, entry).values()])
    .flatMap(tasks => listTaskEvents(tasks, history.firstReadAt))
  const isLoss = ({ task, isFailure }: EarlierTaskEvent) => isFailure && toFailureFacts(task).lostWith !== null
  const losses = groupByCause(events.filter(isLoss), ({ task }) => toFailureFacts(task)).map(group => ({
    ...group[0],
    lostTasks: group.map(({ task }) => task),
  }))
  const changes = services.flatMap(({ service }): readonly EarlierChange[] => {
    const at = findChangeTime(service)
    return service.hasPreviousSpec && at < history.firstReadAt ? [{ kind: 'earlier', at, service }] : []
  })
  return [...events.filter(event => !isLoss(event)), ...losses, ...changes]
})

/** The journal has the failure of each task that was seen before its end, however old the failure is. */
const listTaskEvents = memoizeLast((tasks: readonly ObservedTask[], before: number): readonly EarlierTaskEvent[] =>
  tasks
    .filter(({ task }) => task.createdAt < before)
    .flatMap(({ task }) => {
      const created: EarlierTaskEvent = { kind: 'earlier', at: task.createdAt, task, isFailure: false }
      const isFailure = hasFailed(task) || task.lostWith === 'engine'
      const isUnseenFailure = isFailure && task.sighting.earlier === null && task.stateAt < before
      return isUnseenFailure ? [{ ...created, at: task.stateAt, isFailure: true }, created] : [created]
    }),
)
