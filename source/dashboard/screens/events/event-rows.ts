import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import { formatAge, formatShortImage } from '../../../swarm/cluster/docker-format.ts'
import { groupByCause, toFailureFacts } from '../../../swarm/cluster/failure-series.ts'
import { formatLoss, shortenPullError } from '../../../swarm/cluster/task-end.ts'
import { hasFailed } from '../../../swarm/life/outcome.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import { formatNodeName, formatTaskName, type Task } from '../../../swarm/snapshot/task.ts'
import { displayNow, swarmNow } from '../../state/clock.ts'
import { isRoutine } from '../../state/journal.ts'
import type { JournalEntry } from '../../state/observations.ts'
import { currentView } from '../../state/screen.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import type { TaskHistory } from '../../state/task-history.ts'

export type EventRow = JournalEntry | EarlierEvent

/**
 * The creation or the failure of a task before the first reading. `at`: by the swarm's clock. `lostTasks`: the tasks that
 * were lost together with this one, itself included.
 */
export type EarlierEvent = {
  readonly kind: 'earlier'
  readonly at: number
  readonly task: Task
  readonly isFailure: boolean
  readonly lostTasks?: readonly Task[]
}

/** The journal, then the earlier events, the newest first. Only the events screen has routine events. */
export function listEventRows(state: State): readonly EventRow[] {
  const { journal, reading, taskHistory } = state.swarm
  const isComplete = currentView(state).screen.kind === 'events'
  const entries = (isComplete ? newestFirst : withoutRoutine)(journal)
  if (reading === null || (!isComplete && reading.cluster.snapshot.tasks.length > MAX_TASKS_ON_OVERVIEW)) return entries
  return appendEvents(entries, listEarlierEvents(reading.cluster.services, taskHistory))
}

/** Sorting the events of more tasks would delay each reading. */
const MAX_TASKS_ON_OVERVIEW = 2_000

/** `at`: by the clock of the journal. */
export const toSwarmTime = (state: State, at: number): number => at - displayNow(state) + swarmNow(state)

export function formatEarlierEvent(
  { task, isFailure, lostTasks }: EarlierEvent,
  { swarm: { reading } }: State,
): string {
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

/** Seconds would redraw the row in each frame. */
export function formatEventAge({ at }: EarlierEvent, state: State): string {
  const now = swarmNow(state)
  if (now - at >= 2 * MINUTE_MS) return formatAge(at, now)
  return now - at < MINUTE_MS ? '<1 min ago' : '1 min ago'
}

const newestFirst = memoize((journal: readonly JournalEntry[]) => journal.toReversed())
const withoutRoutine = memoize((journal: readonly JournalEntry[]) =>
  journal.filter(entry => !isRoutine(entry)).toReversed(),
)

const appendEvents = memoizeLast(
  (entries: readonly JournalEntry[], events: readonly EarlierEvent[]): readonly EventRow[] =>
    events.length === 0 ? entries : [...entries, ...events],
)

const listEarlierEvents = memoizeLast((services: readonly ClusterService[], history: TaskHistory) => {
  const events = services
    .flatMap(entry => [...observedTasksBySlot(history, entry).values()])
    .flatMap(tasks => listTaskEvents(tasks, history.firstReadAt))
  const isLoss = ({ task, isFailure }: EarlierEvent) => isFailure && toFailureFacts(task).lostWith !== null
  const losses = groupByCause(events.filter(isLoss), ({ task }) => toFailureFacts(task)).map(group => ({
    ...group[0],
    lostTasks: group.map(({ task }) => task),
  }))
  return [...events.filter(event => !isLoss(event)), ...losses].sort((one, other) => other.at - one.at)
})

/** The journal has the failure of each task that was seen before its end, however old the failure is. */
const listTaskEvents = memoizeLast((tasks: readonly ObservedTask[], before: number): readonly EarlierEvent[] =>
  tasks
    .filter(({ task }) => task.createdAt < before)
    .flatMap(({ task }) => {
      const created: EarlierEvent = { kind: 'earlier', at: task.createdAt, task, isFailure: false }
      const isFailure = hasFailed(task) || task.lostWith === 'engine'
      const isUnseenFailure = isFailure && task.sighting.earlier === null && task.stateAt < before
      return isUnseenFailure ? [{ ...created, at: task.stateAt, isFailure: true }, created] : [created]
    }),
)
