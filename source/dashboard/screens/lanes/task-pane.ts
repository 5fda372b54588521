import { formatShortDuration } from '../../../basics/durations.ts'
import { capitalise } from '../../../basics/text.ts'
import { explainAbsence } from '../../../swarm/cluster/absent-node.ts'
import { formatImage } from '../../../swarm/cluster/docker-format.ts'
import {
  createFailureKey,
  type EndedTaskGroup,
  formatFailureCount,
  formatFailureReason,
  formatFailureTiming,
} from '../../../swarm/cluster/failures.ts'
import { hasFailedOrWasLost, measureRuntime, type ObservedTask } from '../../../swarm/cluster/task-life.ts'
import { isLive, isTerminal } from '../../../swarm/rules/task-states.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { joinRows, type Row, span, wrapText } from '../../components/text/row.ts'
import {
  DANGER,
  glyphsOf,
  type Looks,
  PLAIN,
  QUIET,
  STRONG,
  taskStateLook,
  WARNING,
} from '../../components/theme/theme.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { swarmNow } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'

import { findShownService } from '../shown-service.ts'
import { groupRecentFailures } from '../tasks/failure-groups.ts'

/**
 * Everything about a task: its state and node, its history, its full error with the meaning of the exit code, and how
 * often the service's tasks failed within the window of the time lines.
 */
export function taskPane(state: State, observed: ObservedTask, width: number, looks: Looks): readonly Row[] {
  const { task } = observed
  const groups = groupsOf(state)
  const sameFailure = hasFailedOrWasLost(task)
    ? groups.find(({ key }) => key === createFailureKey(observed))
    : undefined
  const others = groups.filter(group => group !== sameFailure)
  const error =
    task.error === '' && task.exitCode === null
      ? []
      : wrapText(formatFailureReason(task), width, looks).map(line => [
          span(line, hasFailedOrWasLost(task) ? DANGER : WARNING),
        ])
  return [
    statusRow(observed, state, looks),
    historyRow(observed, state, looks),
    ...error,
    ...(sameFailure === undefined ? [] : [sameFailureRow(sameFailure)]),
    ...others.flatMap(group =>
      wrapText(`other tasks failed ${formatFailureCount(group)}: ${formatFailureReason(group)}`, width, looks).map(
        line => [span(line, DANGER)],
      ),
    ),
  ]
}

function groupsOf(state: State): readonly EndedTaskGroup[] {
  const service = findShownService(state)
  return service === null ? [] : groupRecentFailures(state, service)
}

/** `Failed 12 s ago on w2 · ran 2 s · api:1.9 · 8ub2k…`. */
function statusRow(observed: ObservedTask, state: State, looks: Looks): Row {
  const { task, removedAt } = observed
  const isStopping = !isTerminal(task.state) && (task.desired === 'shutdown' || task.desired === 'remove')
  const runtime = measureRuntime(observed)
  const cluster = state.swarm.reading?.cluster
  const absence = cluster === undefined ? null : explainAbsence(observed, cluster, swarmNow(state))
  return joinRows(
    [
      ...(absence === null
        ? [
            [span(formatStateAndNode(task, state), taskStateLook(task.state))],
            ...(isStopping ? [[span('stopping', WARNING)]] : []),
          ]
        : [[span(absence, isLive(task.desired) ? DANGER : QUIET)], [span(`last known state: ${task.state}`)]]),
      ...(runtime === null ? [] : [[span(formatRuntime(runtime))]]),
      [span(formatImage(task.image))],
      [span(task.id, STRONG)],
      ...(removedAt === null ? [] : [[span('no longer in Swarm', QUIET)]]),
    ],
    span(` ${glyphsOf(looks).separator} `, QUIET),
  )
}

const formatRuntime = ({ precision, ms }: NonNullable<ReturnType<typeof measureRuntime>>): string =>
  `ran ${precision === 'exact' ? '' : `${precision} `}${formatShortDuration(ms)}`

function formatStateAndNode(task: Task, state: State): string {
  const cluster = state.swarm.reading?.cluster
  const node = task.nodeId === '' || cluster === undefined ? '' : ` on ${formatNodeName(task.nodeId, cluster)}`
  const age = formatShortDuration(swarmNow(state) - task.stateAt)
  return `${capitalise(task.state)} ${age}${isTerminal(task.state) ? ' ago' : ''}${node}`
}

/** `created 12:03:11 · running 12:03:13 · node lost 12:04:10 · failed 12:09:40`. */
function historyRow(
  { task, earlierStates, nodeLostAt }: ObservedTask,
  { ui: { preferences } }: State,
  looks: Looks,
): Row {
  const time = (at: number) => span(formatClockTime(at, preferences.timeZone), QUIET)
  const observed = earlierStates.filter(({ state }) => state !== 'new')
  const isCurrentKnown = observed.at(-1)?.state === task.state
  const states = isCurrentKnown ? observed : [...observed, { state: task.state, at: task.stateAt }]
  const nodeLoss = nodeLostAt === null || nodeLostAt === 0 ? [] : [{ state: 'node lost', at: nodeLostAt }]
  const steps = isTerminal(task.state)
    ? [...states.slice(0, -1), ...nodeLoss, ...states.slice(-1)]
    : [...states, ...nodeLoss]
  return joinRows(
    [[span('created '), time(task.createdAt)], ...steps.map(({ state, at }) => [span(`${state} `), time(at)])],
    span(` ${glyphsOf(looks).separator} `, QUIET),
  )
}

function sameFailureRow(group: EndedTaskGroup): Row {
  const timing = formatFailureTiming(group)
  return [
    span('same failure ', QUIET),
    span(formatFailureCount(group), STRONG),
    span(timing === '' ? '' : `, ${timing}`, PLAIN),
  ]
}
