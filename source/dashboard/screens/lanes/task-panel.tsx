import type { ReactNode } from 'react'
import { formatShortDuration } from '../../../basics/durations.ts'
import { formatShortImage, formatTaskState } from '../../../swarm/cluster/docker-format.ts'
import { explainAbsence } from '../../../swarm/cluster/engines/absent-node.ts'
import {
  createFailureKey,
  type EndedTaskGroup,
  formatFailureCount,
  formatFailureTiming,
} from '../../../swarm/cluster/slots/failures.ts'
import { describeTaskEnd, formatFailureReason, shortenPullError } from '../../../swarm/cluster/slots/task-end.ts'
import { hasFailedOrWasLost } from '../../../swarm/life/outcome.ts'
import { measureRuntime, type ObservedTask, type Runtime, type TaskLife } from '../../../swarm/life/task-life.ts'
import { isLive, isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import type { Passage } from '../../../text/passage.ts'
import { joinRows, type Row, type Span, span } from '../../../text/row.ts'
import { DANGER, KEY, PLAIN, QUIET, STRONG, taskLook, WARNING } from '../../../text/theme/theme.ts'
import { BORDER_COLUMNS } from '../../components/area.ts'
import { useDashboardState, useTypesetter, useWidth } from '../../components/contexts.ts'
import { Line, Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { Passages } from '../../components/passages.tsx'
import { formatClockTime, formatDate, formatDateTime } from '../../state/calendar.ts'
import { swarmNow } from '../../state/clock.ts'
import { findShownActivity, formatLastKnownState } from '../../state/last-known.ts'
import { findTaskLife } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { findShownService } from '../shown-service.ts'
import { groupRecentFailures } from '../tasks/failure-groups.ts'
import type { Lane } from './lane-rows.ts'

type TaskPanelProps = {
  readonly height: number
  readonly lane: Lane
  readonly observed: ObservedTask | null
}

/**
 * Everything about a task: its state and node, its history, its full error with the meaning of the exit code, and how
 * often the service's tasks failed within the window of the time lines.
 */
export function TaskPanel({ height, lane, observed }: TaskPanelProps): ReactNode {
  const state = useDashboardState()
  const { fitDomain } = useTypesetter()
  const width = useWidth()
  const service = findShownService(state)
  const life = service && observed && findTaskLife(state, service, lane.tasks, observed)
  if (service === null || observed === null || !life) {
    return (
      <Panel width={width} height={height} title="Task">
        <Line look={QUIET}>No tasks in this slot yet</Line>
      </Panel>
    )
  }
  const title = [
    span(`Task ${service.service.name}.${lane.label}`, STRONG),
    span(observed.removedAt === null ? '' : ' no longer in Swarm', QUIET),
  ]
  return (
    <Panel width={width} height={height} title={title}>
      <Line>{fitDomain(statusRow(life, state), width - BORDER_COLUMNS)}</Line>
      <Line>{historyRow(life, state)}</Line>
      <Passages
        passages={describeFailures(observed, service.service, groupRecentFailures(state, service))}
        maxRows={height}
      />
      {lane.tasks.length > 1 && height >= MIN_HEIGHT_WITH_TASKS && (
        <Lines rows={[[], ...listTaskRows(state, lane, observed, height)]} />
      )}
    </Panel>
  )
}

const MIN_HEIGHT_WITH_TASKS = 8

/** The tasks of the slot, newest first. Newer tasks are left out until the selected one is visible. */
function listTaskRows(state: State, { tasks }: Lane, selected: ObservedTask, count: number): readonly Row[] {
  // The same arrow marks the task below its slot, which has the cursor.
  const { ascending } = typesetterOf(state).glyphs
  const newerCount = Math.max(0, count - MIN_HEIGHT_WITH_TASKS - 1)
  const first = Math.max(0, tasks.indexOf(selected) - newerCount)
  const timeWidth = formatTime(tasks.at(-1)?.task.createdAt ?? 0, state).length
  return tasks
    .slice(first, first + count)
    .map(({ task }) => [
      span(task === selected.task ? `${ascending} ` : '  ', KEY),
      span(`${formatTime(task.createdAt, state).padStart(timeWidth)}  `, QUIET),
      ...joinRows([
        [drawStateAndNode(task, state)],
        [span(formatShortImage(task.image))],
        ...(task.error === '' ? [] : [[span(task.error, QUIET)]]),
      ]),
    ])
}

function describeFailures(
  observed: ObservedTask,
  service: Service,
  groups: readonly EndedTaskGroup[],
): readonly Passage[] {
  const { task } = observed
  const hasFailed = hasFailedOrWasLost(task)
  const same = hasFailed ? groups.find(({ key }) => key === createFailureKey(task)) : undefined
  const hasError = task.error !== '' || task.exitCode !== null
  return [
    ...(hasError
      ? [{ text: formatFailureReason(describeTaskEnd(task, service)), look: hasFailed ? DANGER : WARNING }]
      : []),
    ...(same === undefined ? [] : [{ line: sameFailureRow(same) }]),
    ...groups
      .filter(group => group !== same)
      .map(group => ({
        text: `other tasks failed ${formatFailureCount(group)}: ${shortenPullError(formatFailureReason(group))}`,
        look: DANGER,
      })),
  ]
}

/** `Failed 12 s ago on w2 · ran 2 s · api:1.9 · 8ub2k…`. */
function statusRow(life: TaskLife, state: State): Row {
  const { task, removedAt } = life
  const runtime = measureRuntime(life)
  const cluster = state.swarm.reading?.cluster
  const absence = cluster === undefined ? null : explainAbsence(life, cluster, swarmNow(state))
  return joinRows([
    ...(absence === null
      ? [[drawStateAndNode(task, state)]]
      : [[span(absence, isLive(task.desired) ? DANGER : QUIET)], [span(`last known state: ${task.state}`)]]),
    ...(runtime === null ? [] : [[span(formatRuntime(runtime))]]),
    [span(formatShortImage(task.image))],
    [span(task.id, STRONG)],
    ...(removedAt === null ? [] : [[span('no longer in Swarm', QUIET)]]),
  ])
}

const formatRuntime = ({ precision, ms }: Runtime): string =>
  `ran ${precision === 'exact' ? '' : `${precision} `}${formatShortDuration(ms)}`

function drawStateAndNode(task: Task, state: State): Span {
  const cluster = state.swarm.reading?.cluster
  const node = task.nodeId === '' || cluster === undefined ? '' : ` on ${formatNodeName(task.nodeId, cluster)}`
  const activity = findShownActivity(state, task)
  const current = `${formatTaskState(task, activity, swarmNow(state), cluster)}${activity === 'ended' ? ' ago' : ''}`
  return span(`${formatLastKnownState(state, task) ?? current}${node}`, taskLook(task.state, activity))
}

/** `created 12:03:11 · running 12:03:13 · node lost 12:04:10 · failed`. A state has no time if that is unknown. */
function historyRow({ task, states, lostAt }: TaskLife, dashboard: State): Row {
  const seen = states.filter(({ state }) => state !== 'new' || task.state === 'new')
  const nodeLoss = lostAt === null ? [] : [{ state: 'node lost', at: lostAt }]
  const steps = isTerminal(task.state) ? [...seen.slice(0, -1), ...nodeLoss, ...seen.slice(-1)] : [...seen, ...nodeLoss]
  return joinRows(
    [{ state: 'created', at: task.createdAt }, ...steps].map(({ state, at }) =>
      at === null ? [span(state)] : [span(`${state} `), span(formatTime(at, dashboard), QUIET)],
    ),
  )
}

/** Other days have their date. */
function formatTime(at: number, state: State): string {
  const { timeZone } = state.ui.preferences
  const isToday = formatDate(at, timeZone) === formatDate(swarmNow(state), timeZone)
  return isToday ? formatClockTime(at, timeZone) : formatDateTime(at, timeZone)
}

function sameFailureRow(group: EndedTaskGroup): Row {
  const timing = formatFailureTiming(group)
  return [
    span('same failure ', QUIET),
    span(formatFailureCount(group), STRONG),
    span(timing === '' ? '' : `, ${timing}`, PLAIN),
  ]
}
