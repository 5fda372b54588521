import { capitalise } from '../../../basics/text.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { explainAbsence } from '../../../swarm/cluster/engines/absent-node.ts'
import { explainDownReason } from '../../../swarm/cluster/slots/down-reason.ts'
import { explainKillAtStop, explainTaskState } from '../../../swarm/cluster/slots/explain-state.ts'
import { createFailureKey, formatFailureCount, formatFailureTiming } from '../../../swarm/cluster/slots/failures.ts'
import { describeTaskEnd, formatFailureReason } from '../../../swarm/cluster/slots/task-end.ts'
import { formatErrorCause } from '../../../swarm/errors/explain-error.ts'
import { hasFailedOrWasLost } from '../../../swarm/life/outcome.ts'
import { isLive } from '../../../swarm/rules/task-states.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { cutRows } from '../../../text/command.ts'
import type { Passage, Prose } from '../../../text/passage.ts'
import { type Row, toRow } from '../../../text/row.ts'
import { DANGER, downReasonLook, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { type Area, BORDER_COLUMNS, TABLE_ROWS } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { FOOTER_MARGINS } from '../../components/panel.tsx'
import { swarmNow } from '../../state/clock.ts'
import { findKnownUntil } from '../../state/last-known.ts'
import { observeTask } from '../../state/node-absences.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { slotKeyOf } from '../../state/task-history.ts'
import { explainSlot } from '../slot/explanation.ts'
import { findFocusedContext, isErrorExplained } from '../slot/shown-slot.ts'
import { describeTaskTrend, explainMissingMemory } from '../usage/task-usage.ts'
import { explainMissingUsage } from '../usage/usage-table.ts'
import { groupRecentFailures } from './failure-groups.ts'
import { isPastFailure, type TaskRow } from './task-rows.ts'

/** The rows below a table of tasks: the problems of the selected task, or else its CPU and memory. */
type TaskFooter = {
  /** Inside the border. */
  readonly reasons: readonly Row[]
  /** Below the border, because it can have a command to copy. */
  readonly usage: readonly Row[]
}

export function useTaskFooter(selected: TaskRow | null, area: Area): TaskFooter {
  const state = useDashboardState()
  const { layOut, wrap } = useTypesetter()
  if (selected === null) return { reasons: [], usage: [] }
  if (area.height < MIN_HEIGHT_WITH_REASONS) {
    // On the why page, the engine's error is worth more than further tasks.
    const [error] = findFocusedContext(state) === null ? [] : listReasons(state, selected)
    const maxRows = area.height - TABLE_ROWS - 1
    const rows =
      error === undefined || maxRows < 1
        ? []
        : wrap(toRow(error.text, error.look), area.width - BORDER_COLUMNS, { maxRows })
    return { reasons: rows, usage: [] }
  }
  const reasons = listReasons(state, selected).map(reason => layOut([reason], area.width - BORDER_COLUMNS))
  if (reasons.length === 0) {
    const width = area.width - FOOTER_MARGINS
    return {
      reasons: [],
      usage: cutRows(layOut(describeUsage(state, selected.task, width), width), MAX_REASON_ROWS + 1),
    }
  }
  // Reasons are shown in full or not at all, except the first one.
  const room = area.height >= HEIGHT_FOR_MORE ? MAX_REASON_ROWS + 2 : MAX_REASON_ROWS
  const fitting = reasons.filter((_, index) => index === 0 || reasons.slice(0, index + 1).flat().length <= room)
  return { reasons: fitting.flat().slice(0, room), usage: [] }
}

/** The same and more, for the details of a task. */
export const describeTask = (state: State, row: TaskRow, width: number): readonly Passage[] => [
  ...listReasons(state, row),
  ...(row.task.state === 'running' ? describeUsage(state, row.task, width) : []),
]

const describeUsage = (state: State, task: Task, width: number): readonly Passage[] => [
  ...describeTaskTrend(state, task, width),
  ...explainMissingMemory(state, task),
  ...explainMissingUsage(state, task.nodeId),
]

const MIN_HEIGHT_WITH_REASONS = 9
const MAX_REASON_ROWS = 4
const HEIGHT_FOR_MORE = 12

/** Explains why a task failed, how often that happened, and why its slot is not running. */
function listReasons(state: State, { task, name }: TaskRow): readonly Prose[] {
  const cluster = state.swarm.reading?.cluster
  const service = cluster?.serviceById.get(task.serviceId)
  if (cluster === undefined) return []
  const listedAs = task.exitCode === 0 ? 'Complete' : 'Failed'
  if (task.isRestarted) return [{ text: `${name}: you restarted it. Docker lists it as ${listedAs}`, look: PLAIN }]
  const key = createFailureKey(task)
  const group =
    service && hasFailedOrWasLost(task)
      ? groupRecentFailures(state, service).find(other => other.key === key)
      : undefined
  const slotKey = slotKeyOf(task, cluster)
  const slot = service?.slots.find(other => other.key === slotKey)
  const why = slot?.downReason ?? null
  const now = swarmNow(state)
  const absence = explainAbsence(observeTask(state.swarm.taskHistory, task), cluster, now)
  if (absence !== null) {
    const text = `${name}: ${absence}. Its last known state: ${capitalise(task.state)} ${formatAge(task.stateAt, now)}`
    return [{ text, look: isLive(task.desired) ? DANGER : PLAIN }]
  }
  const end = describeTaskEnd(task, service?.service ?? null)
  const failure = formatFailureReason(end)
  const kill = explainKillAtStop(task)
  if (kill !== '') return [{ text: `${name}: ${kill}`, look: PLAIN }]
  // The page above has the state, the cause and the count. It quotes the error only if nothing explains it.
  const page = findFocusedContext(state)
  if (page !== null && (task === slot?.liveTask || isErrorExplained(state, task.error))) {
    const { error, cause } = explainSlot(page)
    return ['', error, cause].includes(task.error) ? [] : [{ text: `${name}: ${task.error}`, look: PLAIN }]
  }
  const look = hasFailedOrWasLost(task) ? DANGER : WARNING
  const isExplained = why === null || why.kind === 'failing' || (why.kind === 'pending' && why.error === task.error)
  const ofTask =
    hasFailedOrWasLost(task) || task.error !== '' || end.isProbablyUnhealthy
      ? [{ text: `${name}: ${failure}`, look: isPastFailure(state, task) ? PLAIN : look }]
      : []
  const nodeName = (id: string): string => formatNodeName(id, cluster)
  const ofSlot = isExplained
    ? []
    : [{ text: `${name}: ${explainDownReason(why, nodeName, findKnownUntil(state))}`, look: downReasonLook(why) }]
  const hasSlotSameError = why?.kind === 'ended' && formatFailureReason(why) === failure
  return [
    ...(hasSlotSameError ? ofSlot : ofTask),
    ...(group === undefined || group.count < 2
      ? []
      : [
          { text: `same failure ${formatFailureCount(group)}${prependComma(formatFailureTiming(group))}`, look: PLAIN },
        ]),
    ...(task.id === slot?.liveTask?.id || currentView(state).screen.kind !== 'slot'
      ? []
      : explainEnded(task, service?.service ?? null, cluster)),
    ...(hasSlotSameError ? [] : ofSlot),
    ...(service === undefined ? [{ text: explainRemovedService(task), look: QUIET }] : []),
  ]
}

/** The cause of the error with which a task ended, or the meaning of its state. */
function explainEnded(task: Task, service: Service | null, cluster: Cluster): readonly Prose[] {
  const { meaning, causes } = explainTaskState(task, { service, node: formatNodeName(task.nodeId, cluster) })
  if (meaning === '') return []
  const cause = formatErrorCause(task, cluster)
  const text = `${capitalise(task.state)}: ${cause || `${meaning}${causes && `; usually ${causes}`}`}`
  return [{ text, look: PLAIN }]
}

/** Source: moby/swarmkit manager/orchestrator/taskinit/init.go (CheckTasks) */
const explainRemovedService = ({ serviceId }: Task): string =>
  serviceId === ''
    ? 'A container that docker run attached to a network of the swarm'
    : 'Its service was removed. Swarm deletes this task when it has stopped, at the latest when the leader changes'

const prependComma = (text: string): string => (text === '' ? '' : `, ${text}`)
