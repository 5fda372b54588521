import { formatShortDuration } from '../../../basics/durations.ts'
import { formatImage } from '../../../swarm/cluster/docker-format.ts'
import {
  createFailureKey,
  type EndedTaskGroup,
  formatFailureCount,
  formatFailureTiming,
  groupCompletedTasks,
  groupFailures,
} from '../../../swarm/cluster/failures.ts'
import { countsAsFailure, hasHealthCheck, hasRecycledItself } from '../../../swarm/cluster/service-kind.ts'
import { isUnlikelyToRun } from '../../../swarm/cluster/slot-condition.ts'
import { describeTaskEnd, formatFailureReason } from '../../../swarm/cluster/task-end.ts'
import { explainError } from '../../../swarm/errors/explain-error.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { type Row, span } from '../../../text/row.ts'
import { DANGER, type Look, PLAIN, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import type { Fact } from '../../components/facts/fact.ts'
import type { ScreenRef } from '../../state/screen.ts'
import { healthCheckFacts } from '../service/service-facts.ts'
import { MAX_FAILURE_AGE_MS } from './explained-error.ts'
import { withContainerEnd } from './failed-container.ts'
import { findOwnUpdateFailure, type SlotContext } from './slot-context.ts'

/** `unexplained`: the failure that the page is about, if no cause explains it. `others`: they follow the fixes. */
type FailureFacts = { readonly unexplained: readonly Fact[]; readonly others: readonly Fact[] }

/** The slot's failures, equal errors in one group. `troubled`: the task that the page explains. */
export function failureFacts(context: SlotContext, troubled: Task | null, hasCause: boolean): FailureFacts {
  const tasks = context.tasks.map(({ task }) => task)
  const groups = groupFailures(tasks, context.cluster)
    .filter(group => isRelevant(group, context))
    .slice(0, MAX_FAILURE_GROUPS)
  const open = hasCause ? null : troubled
  const isExit = open?.state === 'complete'
  const own = groups.find(({ key }) => open !== null && key === createFailureKey(open))
  const exits = completedTaskFacts(context, isExit)
  return {
    unexplained: isExit ? exits : own === undefined ? [] : groupFacts(own, context, findFailureLook(context)),
    others: [
      ...groups.flatMap(group => (group === own ? [] : groupFacts(group, context, PLAIN))),
      ...(isExit ? [] : exits),
    ],
  }
}

function groupFacts(group: EndedTaskGroup, context: SlotContext, look: Look): readonly Fact[] {
  const parts = describeEnds(group, [span(formatFailureReason(group), look)], context.now)
  return [
    { id: `failed-${group.key}`, label: group.state, parts, opens: openHistory(context) },
    ...imageFacts(group, context),
  ]
}

/** `3 × in 40 s on w1: REASON; last 2 s ago, about every 7 s`. */
function describeEnds(group: EndedTaskGroup, reason: Row, now: number): Row {
  const timing = formatFailureTiming(group)
  return [
    span(`${formatFailureCount(group)}: `, STRONG),
    ...reason,
    span(`; last ${formatShortDuration(now - group.lastAt)} ago${timing && `, ${timing}`}`, QUIET),
  ]
}

const openHistory = ({ service: { service } }: SlotContext): ScreenRef => ({
  kind: 'lanes',
  ref: { kind: 'service', id: service.id },
})

/**
 * The tasks of a server that exited with code 0. A task that fails its health check ends like this too, if its program
 * handles SIGTERM.
 */
function completedTaskFacts(context: SlotContext, isUnexplained: boolean): readonly Fact[] {
  const { slot, tasks, cluster, now } = context
  const { service, kind } = context.service
  const group = groupCompletedTasks(
    tasks.map(({ task }) => task),
    cluster,
  )
  if (group === null || kind !== 'server' || !isRelevant(group, context)) return []
  const last = tasks.find(({ task }) => task.state === 'complete')?.task
  const check = last?.template.healthCheck ?? (hasHealthCheck(service) ? service.settings.healthCheck : null)
  const read = last && withContainerEnd(last, context)
  // With the container, the health check is the cause or is ruled out.
  const end =
    read === undefined || read.containerEnd !== undefined ? { error: '', exitCode: 0 } : describeTaskEnd(read, service)
  const isRecycled = last !== undefined && hasRecycledItself(last) && !isUnlikelyToRun(slot)
  const reason = [
    span(formatFailureReason(end), isRecycled || !isUnexplained ? PLAIN : findFailureLook(context)),
    span(last?.lostWith === 'engine' ? ', probably at a restart of its engine' : ''),
  ]
  return [
    { id: 'ended', label: 'exited', parts: describeEnds(group, reason, now), opens: openHistory(context) },
    ...(check === null ? [] : healthCheckFacts(check, false)),
  ]
}

export const findFailureLook = ({ slot }: SlotContext): Look => (slot.downReason === null ? WARNING : DANGER)

/** Old failures of a running slot are hidden, except the last one and those that explain its last update. */
function isRelevant({ lastAt }: EndedTaskGroup, context: SlotContext): boolean {
  if (context.slot.downReason !== null || context.now - lastAt < MAX_FAILURE_AGE_MS) return true
  const last = context.tasks.find(({ task }) => countsAsFailure(task, context.service.kind))?.task
  return [last, findOwnUpdateFailure(context)].some(task => task != null && lastAt >= task.stateAt)
}

const MAX_FAILURE_GROUPS = 3

/** For a missing image: its name, and the images that the service's running tasks use, by node. */
function imageFacts(group: EndedTaskGroup, { service, tasks, cluster }: SlotContext): readonly Fact[] {
  const latest = tasks.find(({ task }) => createFailureKey(task) === group.key)?.task
  if (latest === undefined || explainError(latest, cluster).step !== 'pull') return []
  const running = service.slots.flatMap(({ runningTasks }) => runningTasks)
  const byImage = [...Map.groupBy(running, ({ image }) => image)]
  const runningImages = byImage.map(([image, tasks]) => {
    const nodes = [...new Set(tasks.map(({ nodeId }) => formatNodeName(nodeId, cluster)))]
    return `${formatImageWithDigest(image, byImage.length > 1)} on ${nodes.slice(0, 4).join(', ')}`
  })
  return [
    {
      id: `image-${group.key}`,
      label: 'image',
      parts: [
        span(group.images.map(image => formatImageWithDigest(image, group.images.length > 1)).join(', '), STRONG),
        span(
          runningImages.length === 0
            ? ' is not running anywhere in this service'
            : `; running tasks use ${runningImages.join('; ')}`,
        ),
      ],
    },
  ]
}

/** The digest distinguishes two images with the same tag. */
function formatImageWithDigest(image: string, withDigest: boolean): string {
  const digest = /@sha256:([0-9a-f]{1,12})/.exec(image)?.[1]
  return withDigest && digest !== undefined ? `${formatImage(image)} (sha256:${digest})` : formatImage(image)
}
