import { formatRoundedDuration } from '../basics/durations.ts'
import { formatCount } from '../basics/text.ts'
import type { Visibility } from '../dashboard/features/history/replay/visibility.ts'
import type { EntryText } from '../dashboard/state/journal-text.ts'
import { formatFailureReason } from '../swarm/cluster/task-end.ts'
import { maskTextStrictly } from '../swarm/masking/mask-text.ts'
import { describeMaskedEntry } from './commands.ts'
import type { ReportFacts } from './facts.ts'
import { formatEndState } from './failures.ts'
import { formatFencedLine, type TimeFormat } from './markdown.ts'

/** Formats the most important events in order of time. */
export function formatEvents(facts: ReportFacts, time: TimeFormat): readonly string[] {
  const all = [
    ...createOutageLines(facts),
    ...createChangeLines(facts),
    ...createFailureLines(facts, time),
    ...createCommandLines(facts),
  ]
  if (all.length === 0) return []
  const ranked = all.map((line, index) => ({ line, index })).toSorted((one, other) => rank(one.line) - rank(other.line))
  const shown = ranked
    .slice(0, MAX_LINES)
    .toSorted((one, other) => one.line.at - other.line.at || one.index - other.index)
  const hiddenCount = all.length - shown.length
  return [
    '## Events',
    '',
    '```text',
    ...shown.map(({ line }) => `${time.format(line.at)}  ${formatFencedLine(line.text)}`),
    '```',
    ...(hiddenCount > 0 ? ['', `${formatCount(hiddenCount, 'less important event')} not shown.`] : []),
  ]
}

const MAX_LINES = 60

/** `text` is masked. */
type Line = { readonly at: number; readonly weight: EntryText['weight']; readonly text: string }

/** The most important lines have the lowest rank. */
const rank = ({ weight }: Line): number => ({ danger: 0, warning: 1, good: 2, info: 3 })[weight]

function createOutageLines({ visibilityPeriods }: ReportFacts): readonly Line[] {
  return visibilityPeriods.flatMap(({ visibility, from, to }): readonly Line[] => {
    if (visibility === 'seen') return []
    const weight = visibility === 'unseen' ? 'warning' : 'danger'
    return [{ at: from, weight, text: `${OUTAGES[visibility]} for ${formatRoundedDuration(to - from)}` }]
  })
}

const OUTAGES: Readonly<Record<Exclude<Visibility, 'seen'>, string>> = {
  election: 'no leader',
  'no-quorum': 'no quorum',
  'no-answer': 'no engine answered',
  unseen: 'not recorded',
}

/** Swarm tries to place a pending task again and again. Its line appears only once. */
function createChangeLines({ changes }: ReportFacts): readonly Line[] {
  const lines = new Map<string, Line>()
  for (const { at, event } of changes) {
    const { weight, text } = describeMaskedEntry({ kind: 'happening', at, happening: event })
    const key = event.kind === 'task-pending' ? text : String(lines.size)
    if (!lines.has(key)) lines.set(key, { at, weight, text })
  }
  return [...lines.values()]
}

function createFailureLines({ failures }: ReportFacts, time: TimeFormat): readonly Line[] {
  return failures.flatMap(({ service, groups }) =>
    groups.map(group => {
      const { count, slots, firstAt, lastAt, state, reportedAt } = group
      const subject = slots.length === 1 ? slots[0] : `${service} (${formatCount(slots.length, 'slot')})`
      const duration = firstAt === lastAt ? '' : ` in ${formatRoundedDuration(lastAt - firstAt)}`
      const frequency = count === 1 ? '' : ` (${count} times${duration})`
      const late = reportedAt === null ? '' : `, ${count === 1 ? '' : 'first '}reported at ${time.format(reportedAt)}`
      return {
        at: firstAt,
        weight: 'danger',
        text: `${maskTextStrictly(subject ?? '')} ${formatEndState(state)}: ${maskTextStrictly(formatFailureReason(group))}${frequency}${late}`,
      } as const
    }),
  )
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
