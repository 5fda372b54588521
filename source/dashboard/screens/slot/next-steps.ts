import { assertNever } from '../../../basics/assert-never.ts'
import { formatShortDuration } from '../../../basics/durations.ts'
import { formatCount } from '../../../basics/text.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import type { DownReason } from '../../../swarm/cluster/cluster.ts'
import { findUnusedNode, mayBeDropped } from '../../../swarm/cluster/placement/pending-tasks.ts'
import { SLOW_STARTUP_MS } from '../../../swarm/cluster/slots/down-reason.ts'
import { explainJobOnDownNode, FAILED_JOB_RUNS_AGAIN } from '../../../swarm/cluster/slots/jobs.ts'
import { isSameVersion } from '../../../swarm/cluster/updates/task-version.ts'
import { MAX_STOP_WAIT_MS } from '../../../swarm/life/task-times.ts'
import { findFirstReportTimeoutMs } from '../../../swarm/rules/heartbeat.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import { isJob, type Service } from '../../../swarm/snapshot/service.ts'
import { readSwarmSettings } from '../../../swarm/snapshot/swarm-settings.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { explainSlot } from './explanation.ts'
import type { SlotContext } from './slot-context.ts'
import { findHeldUpTask, isOnItsWay } from './troubled-task.ts'

/**
 * The next steps of Swarm.
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (Restart, shouldRestart)
 */
export function nextStepFacts(context: SlotContext): readonly Fact[] {
  const { downReason } = context.slot
  const isBetweenFailures = downReason === null && explainSlot(context).isFailing
  if (isBetweenFailures) return nextFacts(explainNextAttempt(context))
  // The state of a task that is on its way already says what comes next.
  if (downReason === null || downReason.kind === 'under-way' || isOnItsWay(downReason)) return []
  return findHeldUpTask(context) === null ? nextFacts(explainNextSteps(downReason, context)) : []
}

const nextFacts = (lines: readonly string[]): readonly Fact[] =>
  lines.map((text, index) => ({ id: `next-${index}`, label: index === 0 ? 'next' : '', parts: [span(text)] }))

function explainNextSteps(
  reason: Exclude<DownReason, { readonly kind: 'under-way' }>,
  context: SlotContext,
): readonly string[] {
  switch (reason.kind) {
    case 'pending':
      return [explainDroppedTask(context) ?? 'Starts once a node fits']
    case 'waiting-to-start':
    case 'stopping':
      return explainDelayedStart(context)
    case 'unreported':
      return [`Swarm keeps the task until it marks the node as down${formatGracePeriod(reason.since, context)}`]
    case 'on-down-node':
      return explainNodeDown(reason.nodeId, context)
    case 'failing':
      return explainNextAttempt(context)
    case 'ended':
      return [explainNoRestart(context), ...(context.service.kind === 'job' ? [FAILED_JOB_RUNS_AGAIN] : [])]
    case 'no-task':
      return ['Swarm creates tasks only while it has a leader. Check whether an update is running.']
    default:
      return assertNever(reason)
  }
}

/** How long a new leader waits for a node. `''` if the heartbeat period is unknown, or if that time has passed. */
function formatGracePeriod(since: number, { cluster, now }: SlotContext): string {
  const graceMs = findFirstReportTimeoutMs(readSwarmSettings(cluster.snapshot.apiCluster)?.heartbeatMs ?? 0)
  return graceMs === 0 || now - since > graceMs ? '' : `, usually within ${formatShortDuration(graceMs)}`
}

function explainDroppedTask({ service: { service }, slot: { liveTask }, cluster }: SlotContext): string | null {
  if (liveTask === null || !mayBeDropped(liveTask, service)) return null
  return findUnusedNode(liveTask, service, cluster) === null
    ? 'May need a force update once a node fits: Swarm drops pending tasks when their service changes'
    : 'Probably never starts by itself: Swarm drops pending tasks when their service changes'
}

function explainDelayedStart(context: SlotContext): readonly string[] {
  const { service, slot, cluster, now } = context
  const { liveTask, downReason } = slot
  const afterStop =
    downReason?.kind === 'stopping' &&
    `Starts when the task on ${formatNodeName(downReason.nodeId, cluster)} has stopped`
  // A task without a node waits for the room of the old one, without a time limit.
  if (afterStop && liveTask?.state === 'pending') return [explainDroppedTask(context) ?? afterStop]
  const startsBy = (liveTask?.createdAt ?? now) + Math.max(service.service.settings.restart.delayMs, MAX_STOP_WAIT_MS)
  if (now - startsBy > SLOW_STARTUP_MS) {
    return [
      `It should have started ${formatShortDuration(now - startsBy)} ago. Check the managers, then force update the service.`,
    ]
  }
  if (afterStop) return [`${afterStop}, within a minute`]
  return [`Starts ${formatStartTime(liveTask?.createdAt ?? now, service.service, now)}`]
}

/** The restart delay begins when the previous task ends. Swarm creates the new task at that moment. */
function formatStartTime(createdAt: number, { settings }: Service, now: number): string {
  const left = createdAt + settings.restart.delayMs - now
  return left > 0 ? `in ${Math.ceil(left / SECOND_MS)} s` : 'now'
}

/** Source: moby/swarmkit manager/dispatcher/dispatcher.go (markNodeNotReady, moveTasksToOrphaned) */
function explainNodeDown(nodeId: string, { service, cluster }: SlotContext): readonly string[] {
  const { service: spec } = service
  const node = cluster.nodeById.get(nodeId)
  const name = formatNodeName(nodeId, cluster)
  if (node === undefined) {
    return spec.mode.kind === 'global-job'
      ? ['The job keeps waiting for this node. To run it again, force update it.']
      : ['Swarm starts a new task on another node, unless the restart condition is none']
  }
  const warning = `The container may still be running on ${name}`
  if (isJob(spec)) return [warning, explainJobOnDownNode(spec)]
  if (spec.mode.kind === 'global')
    return [warning, `Global service, one task per node: it will restart when ${name} is back`]
  if (spec.restartCondition === 'none') return [warning, 'Not replaced: the restart condition is none']
  return [
    warning,
    `Swarm starts a new task on another node ${formatShortDuration(spec.settings.restart.delayMs)} after ${name} went down. The old one is stopped when ${name} is back.`,
  ]
}

function explainNextAttempt(context: SlotContext): readonly string[] {
  const { service, slot, tasks, now } = context
  const { restart } = service.service.settings
  const { liveTask } = slot
  const hasNewAttempt = liveTask !== null && !isTerminal(liveTask.state)
  const latest = tasks.find(({ task }) => isTerminal(task.state))
  const timing = hasNewAttempt
    ? liveTask.desired === 'ready'
      ? `Swarm tries again ${formatStartTime(liveTask.createdAt, service.service, now)}`
      : `New attempt: ${liveTask.state} for ${formatShortDuration(now - liveTask.stateAt)}`
    : `Swarm tries again ${formatStartTime(latest?.task.createdAt ?? now, service.service, now)}`
  const attempts = restart.maxAttempts === 0 ? '' : ` (${formatUsedAttempts(context)})`
  return [`${timing}${attempts}`]
}

/** Swarm counts every replacement, whatever its cause. A new spec restarts the count. */
function formatUsedAttempts({ service, slot, tasks }: SlotContext): string {
  if (service.service.mode.kind === 'global-job') return 'max_attempts has no effect on a global job'
  const { maxAttempts, windowMs } = service.service.settings.restart
  const latest = slot.liveTask ?? slot.tasks[0]
  const created = tasks.filter(
    ({ task }) => latest !== undefined && isSameVersion(task, latest, service.service),
  ).length
  const within = windowMs === 0 ? '' : ` within ${formatShortDuration(windowMs)}`
  return `${Math.min(maxAttempts, Math.max(0, created - 1))} of ${formatCount(maxAttempts, 'attempt')} used${within}`
}

function explainNoRestart(context: SlotContext): string {
  const { service, slot, tasks } = context
  const { restartCondition: condition, settings } = service.service
  const state = tasks[0]?.task.state
  if (condition === 'none') return 'Not restarted: the restart condition is none'
  if (state === 'complete' && condition === 'on-failure') {
    return 'Not restarted: it exited with code 0, and the restart condition is on-failure'
  }
  if (settings.restart.maxAttempts > 0) {
    return `Not restarted: ${formatUsedAttempts(context)} (max_attempts)`
  }
  return slot.liveTask === null ? 'Not replaced' : 'Stopped. What happens next is unknown.'
}
