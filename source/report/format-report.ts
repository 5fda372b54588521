import { formatRoundedDuration } from '../basics/durations.ts'
import { formatList, listNames } from '../basics/name-lists.ts'
import { showMaskedValues } from '../basics/shell-command.ts'
import { formatCount } from '../basics/text.ts'
import type { TimeSpan, Visibility, VisibilityPeriod } from '../dashboard/features/history/replay/visibility.ts'
import type { TimeZone } from '../dashboard/state/calendar.ts'
import { formatFailureReason, formatRestarted } from '../swarm/cluster/slots/task-end.ts'
import { formatMarkdownTable } from '../text/tables.ts'
import { countLeaderChanges, formatChanges, hasUpdateFailed, isNodeDownEvent } from './changes.ts'
import { formatSentCommands } from './commands.ts'
import { type DataGap, formatDataGap, listDataGaps } from './data-gaps.ts'
import { formatEvents } from './events.ts'
import { type ReportFacts, type ServiceShortage, totalDurationMs } from './facts.ts'
import { formatFailures } from './format-failures.ts'
import { formatProblemObject, formatRecordedProblems } from './format-problems.ts'
import { formatShortages } from './format-shortages.ts'
import { codeSpan, createTimeFormat, formatLowerBound, type TimeFormat } from './markdown.ts'

/**
 * Formats the report as Markdown. Equal facts in the same time zone give the same text. Text from the swarm is in code
 * spans, which it cannot leave. The caller must make its control characters visible before printing. `recorderSpan`:
 * for a simulation, the span by the recorder's clock.
 */
export function formatReport(facts: ReportFacts, zone: TimeZone, recorderSpan: TimeSpan | null = null): string {
  const time = createTimeFormat(facts.span, zone)
  const sections = [
    formatSummary(facts, time, recorderSpan),
    formatRecordedProblems(facts, time),
    formatEvents(facts, time),
    formatAvailability(facts, time),
    formatShortages(facts, time),
    formatFailures(facts, time),
    formatChanges(facts, time),
    formatSentCommands(facts, time),
  ]
  const texts = sections.filter(lines => lines.length > 0).map(lines => lines.join('\n').trimEnd())
  return showMaskedValues(`${texts.join('\n\n')}\n`)
}

function formatSummary(facts: ReportFacts, time: TimeFormat, recorderSpan: TimeSpan | null): readonly string[] {
  const { header, span } = facts
  return [
    `# What happened: ${codeSpan(header.source.name || header.clusterId)}`,
    '',
    `- **Span:** ${time.span} (${formatRoundedDuration(span.to - span.from)})`,
    `- **Swarm:** ${describeSwarm(facts)}`,
    `- **Verdict:** ${formatVerdict(facts)}`,
    ...(header.isScrubbed
      ? ['- Names, addresses, labels and images have been replaced: this is an anonymised copy']
      : []),
    ...(facts.hasCustomPace ? [`- The simulation did not run in real time: ${explainTimes(time, recorderSpan)}`] : []),
  ]
}

const explainTimes = (time: TimeFormat, recorderSpan: TimeSpan | null): string =>
  recorderSpan === null
    ? 'times and durations are in real time, except how long tasks ran'
    : `times and durations are simulated; it was recorded from ${time.format(recorderSpan.from)} to ${time.format(recorderSpan.to)}`

function describeSwarm({ header, hosts, size, readingCount }: ReportFacts): string {
  const lastSize =
    size === null
      ? []
      : [`${formatCount(size.nodes, 'node')} and ${formatCount(size.services, 'service')} when last seen`]
  const simulation = header.source.kind === 'simulator' ? ['a simulation'] : []
  const cluster = header.clusterId === '' ? [] : [`cluster ${codeSpan(header.clusterId)}`]
  const fromHosts = hosts.length === 0 ? '' : ` from ${formatList(hosts.map(codeSpan))}`
  const reader = `read ${readingCount === 1 ? 'once' : `${readingCount} times`}${fromHosts} by swarmtop ${codeSpan(header.tool)}`
  return [...simulation, ...cluster, ...lastSize, reader].join(', ')
}

/** The most serious problem comes first. Time without a recording is added even if there was no problem. */
function formatVerdict(facts: ReportFacts): string {
  const { services, failureEpisodes, visibilityPeriods, changes, updates, commands } = facts
  const gaps = listDataGaps(visibilityPeriods).toSorted((one, other) => other.to - other.from - (one.to - one.from))
  const formatGaps = (isRecorded: boolean): readonly string[] => {
    const texts = gaps
      .filter(({ cause }) => (cause !== 'unseen') === isRecorded)
      .map(gap => formatGapWithLosses(gap, facts))
    return texts.length === 0 ? [] : [listNames(texts, MAX_PERIODS)]
  }
  const belowTarget = services.filter(({ belowTargetMs }) => belowTargetMs > 0)
  const crashes = failureEpisodes.filter(({ lostWith }) => lostWith === null)
  const failureCount = crashes.reduce((sum, { count }) => sum + count, 0)
  const causeCount = new Set(crashes.map(formatFailureReason)).size
  const leaderChanges = countLeaderChanges(changes)
  const losses = failureEpisodes.filter(
    ({ lostWith, state, firstAt }) => lostWith === 'node' && state !== 'orphaned' && firstAt >= facts.span.from,
  )
  const markedDown = changes.flatMap(({ event }) => (isNodeDownEvent(event) ? event.node : []))
  const downNodes = new Set([...markedDown, ...losses.flatMap(({ nodes }) => nodes)].map(codeSpan))
  const restarts = failureEpisodes.filter(({ lostWith }) => lostWith === 'engine')
  const restarted = new Set(restarts.flatMap(({ nodes }) => nodes.map(codeSpan)))
  const notUpdated = new Set(updates.filter(hasUpdateFailed).map(({ service }) => codeSpan(service)))
  const failedCommands = commands.filter(({ outcome }) => outcome.kind === 'failed').length
  const named = new Set([...downNodes, ...restarted, ...notUpdated, ...belowTarget.map(({ name }) => codeSpan(name))])
  const others = [...new Set(facts.problems.map(formatProblemObject))].filter(name => !named.has(name))
  const problems = [
    ...formatGaps(true),
    ...(leaderChanges === 0 ? [] : [`the leader changed ${leaderChanges === 1 ? 'once' : `${leaderChanges} times`}`]),
    ...(downNodes.size === 0 ? [] : [`${formatList([...downNodes])} went down`]),
    ...restarts.slice(0, 1).map(first => `the engine of ${formatList([...restarted])} ${formatRestarted(first)}`),
    ...(belowTarget.length === 0 ? [] : [formatBelowTarget(belowTarget, services.length)]),
    ...(failureCount === 0
      ? []
      : [`${formatCount(failureCount, 'task')} failed (${formatCount(causeCount, 'cause')})`]),
    ...(notUpdated.size === 0 ? [] : [`updating ${formatList([...notUpdated])} failed`]),
    ...(others.length === 0
      ? []
      : [`${listNames(others, MAX_NAMED_OBJECTS)} had ${others.length === 1 ? 'a problem' : 'problems'}`]),
    ...(failedCommands === 0 ? [] : [`${formatCount(failedCommands, 'command')} failed`]),
  ]
  const verdict = problems.length === 0 ? 'no problems recorded' : problems.join('; ')
  return [verdict, ...formatGaps(false)].join('; ')
}

const MAX_NAMED_OBJECTS = 5

/** A service can be dead for a whole gap, and run again at the first reading after it. */
function formatGapWithLosses(gap: DataGap, { taskLosses }: ReportFacts): string {
  const inGap = taskLosses.filter(({ earliest, latest }) => earliest < gap.to && latest > gap.from)
  const { size } = new Set(inGap.map(({ serviceId }) => serviceId))
  return `${formatDataGap(gap)}${size === 0 ? '' : ` while ${formatCount(size, 'service')} lost tasks`}`
}

function formatBelowTarget(belowTarget: readonly ServiceShortage[], serviceCount: number): string {
  const [longest, ...others] = belowTarget.toSorted((one, other) => other.belowTargetMs - one.belowTargetMs)
  if (longest === undefined) return ''
  const name = codeSpan(longest.name)
  const duration = formatLowerBound(longest.belowTargetMs, longest.isBelowTargetMinimum, longest.isEstimate)
  if (others.length === 0) return `${name} was below target for ${duration}`
  return `${belowTarget.length} of ${formatCount(serviceCount, 'service')} were below target, ${name} the longest: ${duration}`
}

/** Formats when the swarm answered and when it did not. Left out if it answered all the time. */
function formatAvailability({ visibilityPeriods }: ReportFacts, time: TimeFormat): readonly string[] {
  if (visibilityPeriods.every(({ visibility }) => visibility === 'seen')) return []
  const rows = VISIBILITIES.map(visibility => ({
    visibility,
    periods: visibilityPeriods.filter(period => period.visibility === visibility),
  }))
    .filter(({ periods }) => periods.length > 0)
    .map(({ visibility, periods }) => [
      LABELS[visibility],
      formatRoundedDuration(totalDurationMs(visibilityPeriods, visibility)),
      visibility === 'seen' ? '' : formatPeriods(periods, time),
    ])
  return ['## When the swarm answered', '', ...formatMarkdownTable(['', 'Total', 'When'], rows, new Set(['Total'])), '']
}

/** In the order of the rows. */
const VISIBILITIES: readonly Visibility[] = ['seen', 'election', 'no-quorum', 'no-answer', 'unseen']

const LABELS: Readonly<Record<Visibility, string>> = {
  seen: 'The swarm answered',
  election: 'No leader: an engine answered, the swarm did not',
  'no-quorum': 'No quorum: calls failed',
  'no-answer': 'No engine answered',
  unseen: 'Not recorded',
}

const formatPeriods = (periods: readonly VisibilityPeriod[], time: TimeFormat): string =>
  listNames(
    periods.map(({ from, to }) => `${time.format(from)} (${formatRoundedDuration(to - from)})`),
    MAX_PERIODS,
  )

const MAX_PERIODS = 8
