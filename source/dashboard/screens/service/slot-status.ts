import { SHORT_DURATION_WIDTH } from '../../../basics/durations.ts'
import { capitalise } from '../../../basics/text.ts'
import { explainAbsence } from '../../../swarm/cluster/absent-node.ts'
import type { Cluster, Slot } from '../../../swarm/cluster/cluster.ts'
import { formatTaskState } from '../../../swarm/cluster/docker-format.ts'
import {
  explainDownReason,
  findCurrentDownReason,
  findDownReasonFromHistory,
  findReplacementBlocker,
} from '../../../swarm/cluster/down-reason.ts'
import type { ObservedTask } from '../../../swarm/cluster/task-life.ts'
import { findCurrentTask, hasFailedOrWasLost } from '../../../swarm/cluster/task-life.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import type { Row } from '../../components/text/row.ts'
import { span } from '../../components/text/row.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { downReasonLook, PLAIN, QUIET, taskStateLook, WARNING } from '../../components/theme/theme.ts'
import { swarmNow } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'

/** The current state of the slot, and its last failure. */
export function slotStatusRow(state: State, cluster: Cluster, slot: Slot, tasks: readonly ObservedTask[]): Row {
  const { back } = typesetterOf(state).glyphs
  const now = swarmNow(state)
  const downReason = findDownReasonFromHistory(
    { ...slot, downReason: findCurrentDownReason(slot, now) },
    tasks.map(observed => observed.task),
  )
  const task = findCurrentTask(slot) ?? slot.tasks[0]
  const present = tasks.find(observed => observed.task === task)
  const absence = present === undefined ? null : explainAbsence(present, cluster, now)
  if (absence !== null)
    return [span(absence, downReason !== null ? downReasonLook(downReason) : slot.liveTask === null ? QUIET : WARNING)]
  if (downReason !== null)
    return [
      span(
        explainDownReason(downReason, nodeId => formatNodeName(nodeId, cluster), now),
        downReasonLook(downReason),
      ),
    ]
  if (task === undefined) return [span('no task', QUIET)]
  const taskState = formatTaskState(task, now)
  const paddedState = taskState.padEnd(task.state.length + 1 + SHORT_DURATION_WIDTH)
  if (slot.liveTask !== null && slot.liveTask !== task) {
    const blocker = findReplacementBlocker(slot)
    const newTask =
      blocker === null
        ? formatTaskState(slot.liveTask, now)
        : explainDownReason(blocker, nodeId => formatNodeName(nodeId, cluster), now)
    return [span(paddedState), span(` ${back} new task: ${newTask}`, WARNING)]
  }
  const failure = tasks.find(
    observed =>
      observed.task !== task &&
      observed.removedAt === null &&
      hasFailedOrWasLost(observed.task) &&
      now - observed.task.stateAt < RECENT_MS,
  )
  const isStopping = slot.liveTask === null && !isTerminal(task.state)
  const failureLook = failure !== undefined && now - failure.task.stateAt < LOUD_MS ? WARNING : QUIET
  return [
    span(isStopping ? taskState : paddedState, task.state === 'running' ? PLAIN : taskStateLook(task.state)),
    ...(isStopping ? [span(', stopping', WARNING)] : []),
    ...(failure === undefined ? [] : [span(` ${back} ${formatFailure(failure, cluster)}`, failureLook)]),
  ]
}

const RECENT_MS = 3_600_000

/** Older failures of a slot that runs again are grey. */
const LOUD_MS = 5 * 60_000

function formatFailure({ task, nodeLostAt }: ObservedTask, cluster: Cluster): string {
  if (nodeLostAt !== null) return `Node ${formatNodeName(task.nodeId, cluster)} was down`
  const where = task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, cluster)}`
  const error = task.error === '' ? '' : `: ${task.error}`
  return `${capitalise(task.state)}${where}${error}`
}
