import { formatRoundedDuration } from '../basics/durations.ts'
import { formatList, formatNames } from '../basics/name-lists.ts'
import { compareNaturally, formatCount } from '../basics/text.ts'
import { toEventFacts } from '../dashboard/state/journal.ts'
import type { EntryText } from '../dashboard/state/journal-text.ts'
import type { SwarmEvent } from '../swarm/cluster/cluster.ts'
import { groupByCause } from '../swarm/cluster/slots/failure-series.ts'
import { formatFailureReason, formatLoss, shortenPullError } from '../swarm/cluster/slots/task-end.ts'
import { maskTextStrictly } from '../swarm/masking/mask-text.ts'
import { describeMaskedEntry } from './commands.ts'
import { formatDataGap, listDataGaps } from './data-gaps.ts'
import type { FailureGroup, ReportFacts, SwarmChange } from './facts.ts'
import { formatEndState } from './format-failures.ts'
import { foldEqual, formatFencedLine, formatReportTime, type TimeFormat } from './markdown.ts'

/** Formats the most important events in order of time. Equal events are folded before any is left out. */
export function formatEvents(facts: ReportFacts, time: TimeFormat): readonly string[] {
  const lines = [
    ...createGapLines(facts),
    ...createSettingLines(facts),
    ...createChangeLines(facts),
    ...createPendingLines(facts),
    ...createFailureLines(facts, time),
    ...createCommandLines(facts),
  ].sort((one, other) => one.at - other.at)
  if (lines.length === 0) return []
  const all = foldEqual(lines, MAX_LINES).map(([first, ...others]): Line => {
    const last = others.at(-1)
    if (last === undefined) return first
    return { ...first, text: `${first.text} (${others.length + 1} times, last at ${time.format(last.at)})` }
  })
  const shown = new Set(all.toSorted((one, other) => rank(one) - rank(other)).slice(0, MAX_LINES))
  const hiddenCount = all.length - shown.size
  return [
    '## Events',
    '',
    '```text',
    ...all.filter(line => shown.has(line)).map(({ at, text }) => `${time.format(at)}  ${formatFencedLine(text)}`),
    '```',
    ...(hiddenCount > 0 ? ['', `${formatCount(hiddenCount, 'less important event')} not shown.`] : []),
  ]
}

const MAX_LINES = 60

/** `text` is masked. */
type Line = { readonly at: number; readonly weight: EntryText['weight']; readonly text: string }

/** The most important lines have the lowest rank. */
const rank = ({ weight }: Line): number => ({ danger: 0, warning: 1, good: 2, info: 3 })[weight]

const createGapLines = ({ visibilityPeriods }: ReportFacts): readonly Line[] =>
  listDataGaps(visibilityPeriods).map(gap => ({
    at: gap.from,
    weight: gap.cause === 'unseen' ? 'warning' : 'danger',
    text: formatDataGap(gap),
  }))

const createSettingLines = ({ specChanges }: ReportFacts): readonly Line[] =>
  specChanges.map(({ at, service, settings }) => ({
    at,
    weight: 'warning',
    text: `${maskTextStrictly(service)} changed: ${formatNames(settings.map(maskTextStrictly))}`,
  }))

/** Services that are created or removed one after the other, as by a stack, share a line. */
function createChangeLines({ changes }: ReportFacts): readonly Line[] {
  const groups: [SwarmChange, ...SwarmChange[]][] = []
  for (const change of changes.filter(({ event }) => event.kind !== 'task-pending')) {
    const [group, { event, at }] = [groups.at(-1), change]
    const isFollowing = group?.[0].event.kind === event.kind && at - group[0].at < MAX_DEPLOY_MS
    if (isFollowing && (event.kind === 'service-created' || event.kind === 'service-removed')) group.push(change)
    else groups.push([change])
  }
  return groups.map(group => {
    const [{ at, event }] = group
    const names = group.flatMap(change => ('service' in change.event ? change.event.service : []))
    const happening = 'service' in event ? { ...event, service: formatList(names) } : event
    const line = { at, ...describeMaskedEntry({ kind: 'happening', at, happening }) }
    return RISKY_CHANGES.has(event.kind) ? { ...line, weight: 'warning' } : line
  })
}

const MAX_DEPLOY_MS = 30_000

/** The dashboard shows these as routine, but they often explain what follows. */
const RISKY_CHANGES: ReadonlySet<SwarmEvent['kind']> = new Set([
  'node-joined',
  'node-removed',
  'node-availability-changed',
  'service-removed',
  'service-image-changed',
])

/** Swarm tries to place a pending task again and again. Its line appears only once. */
function createPendingLines({ changes }: ReportFacts): readonly Line[] {
  const pending = changes.flatMap(({ at, event }) => (event.kind === 'task-pending' ? { ...event, at } : []))
  return groupByCause(pending, toEventFacts).map(group => {
    const first = group.at(-1) ?? group[0]
    const task = formatList([...new Set(group.map(event => event.task))].sort(compareNaturally))
    return { at: first.at, ...describeMaskedEntry({ kind: 'happening', at: first.at, happening: { ...first, task } }) }
  })
}

function createFailureLines({ failureEpisodes }: ReportFacts, time: TimeFormat): readonly Line[] {
  return failureEpisodes.map(group => {
    const { count, firstAt, reportedAt, lostWith, nodes, slots } = group
    const first = count === 1 || lostWith !== null ? '' : 'first '
    const isSeen = group.first.earliest === group.first.latest && !group.first.isEstimate
    const when = isSeen ? '' : `, ${first}${formatReportTime(group.first, time)}`
    const late = reportedAt === null ? '' : `, ${first}reported at ${time.format(reportedAt)}`
    const text =
      lostWith === null
        ? formatCrashes(group)
        : formatLoss(group, maskTextStrictly(nodes[0] ?? ''), slots.map(maskTextStrictly))
    return { at: firstAt, weight: 'danger', text: `${text}${when}${late}` }
  })
}

function formatCrashes(group: FailureGroup): string {
  const { service, count, slots, firstAt, lastAt, state } = group
  const duration = firstAt === lastAt ? '' : ` in ${formatRoundedDuration(lastAt - firstAt)}`
  const frequency = count === 1 ? '' : ` (${count} times${duration})`
  const subject = slots.length === 1 ? slots.join() : `${service} (${formatCount(slots.length, 'slot')})`
  const reason = maskTextStrictly(shortenPullError(formatFailureReason(group)))
  return `${maskTextStrictly(subject)} ${formatEndState(state)}: ${reason}${frequency}`
}

function createCommandLines({ commands, journalEntries, span }: ReportFacts): readonly Line[] {
  return [
    ...commands.flatMap(({ sentAt, command, outcome }): readonly Line[] => [
      ...(sentAt < span.from ? [] : [{ at: sentAt, weight: 'warning' as const, text: maskTextStrictly(command) }]),
      ...(outcome.kind === 'failed'
        ? [
            {
              at: outcome.at,
              weight: 'danger' as const,
              text: `${maskTextStrictly(command)} failed: ${maskTextStrictly(outcome.text)}`,
            },
          ]
        : []),
    ]),
    ...journalEntries.map(({ at, entry }): Line => ({ at, ...describeMaskedEntry(entry) })),
  ]
}
