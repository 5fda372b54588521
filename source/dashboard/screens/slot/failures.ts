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
import { hasHealthCheck, hasRecycledItself } from '../../../swarm/cluster/service-kind.ts'
import { isUnlikelyToRun } from '../../../swarm/cluster/slot-condition.ts'
import { describeTaskEnd, formatFailureReason } from '../../../swarm/cluster/task-end.ts'
import { explainError } from '../../../swarm/errors/explain-error.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { DANGER, type Look, PLAIN, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { healthCheckFacts } from '../service/service-facts.ts'
import { MAX_FAILURE_AGE_MS } from './explained-error.ts'
import { findOwnUpdateFailure, type SlotContext } from './slot-context.ts'

/** The slot's failures, equal errors in one group. `hasCause`: the page names the cause of the latest one, which takes its colour. */
export function failureFacts(context: SlotContext, hasCause: boolean): readonly Fact[] {
  const { service, tasks, cluster, now } = context
  const groups = groupFailures(
    tasks.map(({ task }) => task),
    cluster,
  ).filter(group => isRelevant(group, context))
  return groups.slice(0, MAX_FAILURE_GROUPS).flatMap((group, index) => {
    const timing = formatFailureTiming(group)
    const look = index > 0 ? WARNING : hasCause ? PLAIN : findFailureLook(context)
    return [
      {
        id: `failed-${group.key}`,
        label: group.state,
        parts: [
          span(`${formatFailureCount(group)}: `, STRONG),
          span(formatFailureReason(group), look),
          span(`; last ${formatShortDuration(now - group.lastAt)} ago`, QUIET),
          ...(timing === '' ? [] : [span(`, ${timing}`, QUIET)]),
        ],
        opens: { kind: 'lanes', ref: { kind: 'service', id: service.service.id } } as const,
      },
      ...imageFacts(group, context),
    ]
  })
}

/**
 * The tasks of a server that exited with code 0. A task that fails its health check ends like this too, if its program
 * handles SIGTERM.
 */
export function completedTaskFacts(context: SlotContext): readonly Fact[] {
  const { slot, tasks, cluster, now } = context
  const { service, kind } = context.service
  const group = groupCompletedTasks(
    tasks.map(({ task }) => task),
    cluster,
  )
  if (group === null || kind !== 'server' || !isRelevant(group, context)) return []
  const timing = formatFailureTiming(group)
  const last = tasks.find(({ task }) => task.state === 'complete')?.task
  const check = last?.template.healthCheck ?? (hasHealthCheck(service) ? service.settings.healthCheck : null)
  const end = last === undefined ? group : describeTaskEnd(last, service)
  const isRecycled = last !== undefined && hasRecycledItself(last) && !isUnlikelyToRun(slot)
  const look = isRecycled ? PLAIN : findFailureLook(context)
  return [
    {
      id: 'ended',
      label: 'exited',
      parts: [
        span(`${formatFailureCount(group)}: `, STRONG),
        span(formatFailureReason(end), look),
        span(last?.lostWith === 'engine' ? ', probably at a restart of its engine' : ''),
        span(`; last ${formatShortDuration(now - group.lastAt)} ago`, QUIET),
        ...(timing === '' ? [] : [span(`, ${timing}`, QUIET)]),
      ],
      opens: { kind: 'lanes', ref: { kind: 'service', id: service.id } },
    },
    ...(check === null ? [] : healthCheckFacts(check, false)),
  ]
}

export const findFailureLook = ({ slot }: SlotContext): Look => (slot.downReason === null ? WARNING : DANGER)

/** Old failures of a running slot are hidden, unless they explain its last update. */
function isRelevant({ lastAt }: EndedTaskGroup, context: SlotContext): boolean {
  if (context.slot.downReason !== null || context.now - lastAt < MAX_FAILURE_AGE_MS) return true
  return lastAt >= (findOwnUpdateFailure(context)?.stateAt ?? Number.POSITIVE_INFINITY)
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
