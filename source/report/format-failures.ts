import { formatRoundedDuration } from '../basics/durations.ts'
import { formatList } from '../basics/name-lists.ts'
import { formatCount } from '../basics/text.ts'
import { formatFailureTiming } from '../swarm/cluster/slots/failures.ts'
import { formatFailureReason } from '../swarm/cluster/slots/task-end.ts'
import { SLACK_MS } from '../swarm/life/node-times.ts'
import { mayHaveBeenStopped } from '../swarm/life/outcome.ts'
import type { TaskState } from '../swarm/rules/task-states.ts'
import type { FailureGroup, ReportDuration, ReportFacts } from './facts.ts'
import { codeSpan, formatReportDuration, formatReportTime, type TimeFormat } from './markdown.ts'

/**
 * Formats the failures of each service by cause: how often, when and where they happened, and how the slots recovered.
 */
export function formatFailures({ failures }: ReportFacts, time: TimeFormat): readonly string[] {
  if (failures.length === 0) return []
  const shown = failures.slice(0, MAX_SERVICES)
  const hiddenCount = failures.length - shown.length
  return [
    '## Failures',
    '',
    ...shown.flatMap(({ service, count, groups }) => [
      `### ${codeSpan(service)}: ${formatCount(count, 'failure')}`,
      '',
      ...groups.slice(0, MAX_CAUSES).flatMap(group => formatCause(group, time)),
      ...(groups.length > MAX_CAUSES ? [`- and ${formatCount(groups.length - MAX_CAUSES, 'more cause')}`] : []),
      '',
    ]),
    ...(hiddenCount > 0 ? [`And ${formatCount(hiddenCount, 'more service')} with fewer failures.`] : []),
  ]
}

const MAX_SERVICES = 50
const MAX_CAUSES = 10

/** The task of a server that is `complete` has failed too. */
export const formatEndState = (state: TaskState): string => (state === 'complete' ? 'exited' : state)

function formatGroupEnd(group: FailureGroup): string {
  if (group.lostWith === 'node') return 'lost with its node'
  if (group.lostWith === 'engine')
    return `${mayHaveBeenStopped(group) ? 'probably ' : ''}ended by a restart of its engine`
  return `${formatEndState(group.state)}: ${codeSpan(formatFailureReason(group))}`
}

function formatCause(group: FailureGroup, time: TimeFormat): readonly string[] {
  const { count, lostWith, firstAt, lastAt, first, last, slots, nodes, images } = group
  const timing = formatFailureTiming(group)
  const onNodes = nodes.length === 0 ? '' : ` on ${formatList(nodes.map(codeSpan))}`
  const withImages =
    images.length === 0 ? '' : `, ${images.length === 1 ? 'image' : 'images'} ${formatList(images.map(codeSpan))}`
  const when =
    count === 1 || (lostWith !== null && lastAt - firstAt < SLACK_MS)
      ? `${count === 1 ? 'once' : `${count} tasks`}, ${formatReportTime(first, time)}`
      : `${count} times, first ${formatReportTime(first, time)}, last ${formatReportTime(last, time)}`
  return [
    `- ${formatGroupEnd(group)}`,
    `  - ${when}${timing === '' ? '' : `, ${timing}`}`,
    `  - ${formatList(slots.map(codeSpan))}${onNodes}${withImages}`,
    `  - ${formatRecovery(group)}`,
  ]
}

/** Seen, estimated and bounded times each get their own part, so that one gap does not blur the others. */
function formatRecovery({ count, recovery }: FailureGroup): string {
  const { replacedCount, durations, unseenCount, stillDown } = recovery
  const formatFrequency = (part: number) =>
    count === 1 ? '' : part === count ? ' each time' : ` ${part} of ${count} times`
  const byPrecision = Map.groupBy(durations, ({ minMs, maxMs, isEstimate }) => (minMs < maxMs ? 'range' : isEstimate))
  const parts = [
    ...Array.from(byPrecision.values(), alike => {
      const frequency = formatFrequency(alike.length)
      return `running again${frequency}${frequency && ','} ${formatDelay(alike)}`
    }),
    ...(replacedCount === 0 ? [] : [`another task was already running${formatFrequency(replacedCount)}`]),
    ...(unseenCount === 0 ? [] : [`may have run again while there was no data${formatFrequency(unseenCount)}`]),
    ...(stillDown.length === 0 ? [] : [`${formatList(stillDown.map(codeSpan))} not running again in this time span`]),
  ]
  return parts.length === 0 ? 'not replaced' : parts.join('; ')
}

/** `durations`: equally precise, the shortest first. */
function formatDelay(durations: readonly ReportDuration[]): string {
  const [shortest, median, longest] = [0, Math.floor((durations.length - 1) / 2), -1].map(index => durations.at(index))
  if (shortest === undefined || median === undefined || longest === undefined) return ''
  if (median.minMs < median.maxMs) {
    const maxMs = durations.reduce((ms, one) => Math.max(ms, one.maxMs), 0)
    return `after ${formatReportDuration({ ...shortest, maxMs })}`
  }
  const usual = formatReportDuration(median)
  return usual === formatReportDuration(longest)
    ? `after ${usual}`
    : `usually after ${usual}, at most ${formatRoundedDuration(longest.maxMs)}`
}
