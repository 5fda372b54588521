import { assertNever } from '../../../basics/assert-never.ts'
import { formatShortDuration, SHORT_DURATION_WIDTH } from '../../../basics/durations.ts'
import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import { capitalise, capitaliseFirstLetter } from '../../../basics/text.ts'
import { HOUR_MS, MINUTE_MS } from '../../../basics/time-units.ts'
import type { Cluster, ClusterService, DownReason, Slot } from '../../../swarm/cluster/cluster.ts'
import { formatAge, formatIdleReason, formatTaskState } from '../../../swarm/cluster/docker-format.ts'
import { explainAbsence, findAbsentNodeState } from '../../../swarm/cluster/engines/absent-node.ts'
import { withPendingCause } from '../../../swarm/cluster/placement/pending-tasks.ts'
import type { ServiceKind } from '../../../swarm/cluster/service-kind.ts'
import {
  explainDownReason,
  findCurrentDownReason,
  findFailingReason,
  findReplacementBlocker,
  formatLastState,
} from '../../../swarm/cluster/slots/down-reason.ts'
import { formatMinimum } from '../../../swarm/cluster/slots/failure-series.ts'
import { findActivity } from '../../../swarm/cluster/slots/find-activity.ts'
import { findActiveTask } from '../../../swarm/cluster/slots/slot-task.ts'
import { formatRestarted, shortenPullError } from '../../../swarm/cluster/slots/task-end.ts'
import { formatNodesOf } from '../../../swarm/doctor/check-extra-tasks.ts'
import { hasFailedOrWasLost } from '../../../swarm/life/outcome.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import type { TaskState } from '../../../swarm/rules/task-states.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { type Row, span } from '../../../text/row.ts'
import { downReasonLook, PLAIN, QUIET, taskStateLook, WARNING } from '../../../text/theme/theme.ts'
import { findKnownUntil, findStoppedNodes, formatLastKnownState } from '../../state/last-known.ts'
import { findTaskLife } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'

type ObservedSlot = { readonly service: ClusterService; readonly slot: Slot; readonly tasks: readonly ObservedTask[] }

/** The current state of the slot, and its last failure if `width` has room for it. */
export function slotStatusRow(
  state: State,
  cluster: Cluster,
  { service, slot, tasks }: ObservedSlot,
  width: number,
): Row {
  const { back, cross, leaving, slot: signs } = typesetterOf(state).glyphs
  const now = findKnownUntil(state)
  const isNarrow = width < MIN_WIDTH_WITH_REASON
  const explain = (reason: DownReason): string =>
    explainDownReason(withPendingCause(reason, slot.liveTask, cluster), id => formatNodeName(id, cluster), now)
  const current = findCurrentDownReason(slot, now)
  const downReason =
    current?.kind === 'failing' ? (countFailures(tasks, service.service, service.kind) ?? current) : current
  const task = findActiveTask(slot) ?? slot.tasks[0]
  const present = tasks.find(observed => observed.task === task)
  const absence = present === undefined ? null : explainAbsence(present, cluster, now)
  if (absence !== null && task !== undefined) {
    const text = isNarrow && absence.length > width ? `Node ${findAbsentNodeState(task, cluster)}` : absence
    return [span(text, downReason !== null ? downReasonLook(downReason) : slot.liveTask === null ? QUIET : WARNING)]
  }
  const lastKnown = task === undefined ? null : formatLastKnownState(state, task)
  if (task !== undefined && lastKnown !== null && findStoppedNodes(state).has(task.nodeId)) {
    const text = `${lastKnown}: ${formatNodeName(task.nodeId, cluster)} has stopped`
    return [span(text.length <= width ? text : lastKnown, QUIET)]
  }
  if (downReason !== null) {
    const text = isNarrow ? formatShortReason(downReason, now, width) : explain(downReason)
    return [span(text, downReasonLook(downReason))]
  }
  if (task === undefined) return [span('no task', QUIET)]
  if (slot.idleReason !== null)
    return [span(capitaliseFirstLetter(formatIdleReason(slot.idleReason, now, width)), QUIET)]
  if (lastKnown !== null) return [span(lastKnown, QUIET)]
  const activity = findActivity(task, cluster)
  const taskState = formatTaskState(task, activity, now, cluster)
  if (activity === 'stopping') return [span(taskState, WARNING)]
  const { runningTasks, stoppingTasks } = slot
  if (runningTasks.length > 1)
    return [
      span(`${runningTasks.length} tasks run${isNarrow ? '' : ` on ${formatNodesOf(runningTasks, cluster)}`}`, WARNING),
    ]
  if (stoppingTasks.length > 0)
    return [
      span(taskState),
      span(` ${leaving}${isNarrow ? '' : ` old task stopping on ${formatNodesOf(stoppingTasks, cluster)}`}`, WARNING),
    ]
  const paddedState = taskState.padEnd(task.state.length + 1 + SHORT_DURATION_WIDTH)
  if (slot.liveTask !== null && slot.liveTask !== task) {
    const { liveTask } = slot
    const blocker = findReplacementBlocker(slot)
    const which = liveTask.nodeId === '' ? 'task' : `on ${formatNodeName(liveTask.nodeId, cluster)}`
    if (width < MIN_WIDTH_WITH_NEW_TASK) {
      const news = blocker === null ? `new ${which}` : 'new task waits'
      const fits = typesetterOf(state).measure(`Running, ${news}`) <= width
      if (!fits) return [span(blocker === null ? 'New task starts' : 'New task waits', WARNING)]
      return [span('Running, '), span(news, WARNING)]
    }
    const newTask =
      blocker === null ? formatTaskState(liveTask, findActivity(liveTask, cluster), now, cluster) : explain(blocker)
    return [span(paddedState), span(` ${back} new ${which}: ${newTask}`, WARNING)]
  }
  const failure = listFailures(tasks).find(({ task: failed }) => failed !== task && now - failed.stateAt < RECENT_MS)
  const formatEarlier = (observed: ObservedTask) => {
    const { task: failed } = observed
    const isLost = findTaskLife(state, service, tasks, observed)?.lostAt != null
    if (isNarrow) return ` ${isLost ? signs.lost : cross} ${formatAge(failed.stateAt, now)}`
    return ` ${back} ${isLost ? `Node ${formatNodeName(failed.nodeId, cluster)} was down` : formatFailure(failed, cluster)}`
  }
  const failureLook = failure !== undefined && now - failure.task.stateAt < LOUD_MS ? WARNING : QUIET
  return [
    span(
      width < MIN_WIDTH_WITH_FAILURE ? taskState : paddedState,
      activity === 'running' ? PLAIN : taskStateLook(task.state),
    ),
    ...(failure === undefined || width < MIN_WIDTH_WITH_FAILURE ? [] : [span(formatEarlier(failure), failureLook)]),
  ]
}

/** Includes the failures that Swarm has deleted. */
const countFailures = memoizeLast((tasks: readonly ObservedTask[], service: Service, kind: ServiceKind) =>
  findFailingReason(
    tasks.map(({ task }) => task),
    { service, kind },
  ),
)

/** The failures that Swarm still lists. */
const listFailures = memoize((tasks: readonly ObservedTask[]) =>
  tasks.filter(({ task, removedAt }) => removedAt === null && (hasFailedOrWasLost(task) || task.lostWith === 'engine')),
)

function formatShortReason(reason: DownReason, now: number, width: number): string {
  switch (reason.kind) {
    case 'pending':
      return withAge('pending', now - reason.since, width)
    case 'under-way':
      return withAge(reason.state, now - reason.since, width)
    case 'waiting-to-start':
      return 'Waiting'
    case 'stopping':
      return withAge('stopping', now - reason.since, width)
    case 'unreported':
      return 'Unknown'
    case 'on-down-node':
      return 'Node down'
    case 'failing':
      if (reason.times === 1) return 'Failed once'
      return formatFailures(formatMinimum(reason.times, reason.isMinimum), now - reason.since, width)
    case 'ended':
      return reason.state === 'complete' ? 'Exited' : formatLastState(reason.state)
    case 'no-task':
      return 'No task'
    default:
      return assertNever(reason)
  }
}

/** The count can reach back much further than the time line beside it, so it never stands without its span. */
function formatFailures(times: string, spanMs: number, width: number): string {
  const within = `in ${formatShortDuration(spanMs)}`
  const texts = [
    `Failed ${times} times ${within}`,
    `${times} fails ${within}`,
    `${times} fails/${formatShortDuration(spanMs)}`,
  ]
  return texts.find(text => text.length <= width) ?? 'Keeps failing'
}

function withAge(taskState: TaskState | 'stopping', ageMs: number, width: number): string {
  const text = `${capitalise(taskState)} ${formatShortDuration(ageMs)}`
  return text.length <= width ? text : capitalise(taskState)
}

/** The first words of a reason help nobody. The problems and `w` have all of it. */
const MIN_WIDTH_WITH_REASON = 29

/** Fits `Running 119 min ← new on node4: Starting 9 s`. */
const MIN_WIDTH_WITH_NEW_TASK = 44

/** Fits `Running 39 min x 40 min ago`. */
export const MIN_WIDTH_WITH_FAILURE = 27

const RECENT_MS = HOUR_MS

/** Older failures of a slot that runs again are grey. */
const LOUD_MS = 5 * MINUTE_MS

function formatFailure(task: Task, cluster: Cluster): string {
  if (task.lostWith === 'engine')
    return `The engine of ${formatNodeName(task.nodeId, cluster)} ${formatRestarted(task)}`
  const where = task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, cluster)}`
  const error = task.error === '' ? '' : `: ${shortenPullError(task.error)}`
  return `${capitalise(task.state)}${where}${error}`
}
