import { assertNever } from '../basics/assert-never.ts'
import { formatRoundedDuration } from '../basics/durations.ts'
import { formatCount } from '../basics/text.ts'
import { describeEntry, type EntryText, formatOperationResult } from '../dashboard/state/journal-text.ts'
import type { RecordedEntry } from '../recording/line.ts'
import { maskTexts } from '../recording/mask-texts.ts'
import type { ReportFacts, SentCommand } from './facts.ts'
import { codeSpan, commandSpan, maskedSpan, type TimeFormat } from './markdown.ts'

/** Matches commands with their results. `from`: the start of the span. Commands that ended earlier are left out. */
export function trackCommands(from: number) {
  const commands: TrackedCommand[] = []
  return {
    add(entry: RecordedEntry & { readonly kind: 'operation' }, at: number): void {
      const { operation, command, result } = entry
      const key = JSON.stringify(operation)
      if (result.kind === 'asked') {
        commands.push({ sentAt: at, command, outcome: { kind: 'open' }, key })
        return
      }
      const replaced = result.kind === 'converged' && result.isAfterFailure ? 'failed' : 'open'
      const sent = commands.findLast(other => other.key === key && other.outcome.kind === replaced)
      const outcome =
        result.kind === 'left'
          ? { kind: result.kind, at }
          : { kind: result.kind, at, text: formatOperationResult(result) }
      if (sent !== undefined) sent.outcome = outcome
      // The entry about sending it was in an old segment that has been deleted.
      else commands.push({ sentAt: at, command, outcome, key })
    },
    /** When swarmtop quits, it stops tracking its commands. */
    stopTracking(at: number): void {
      for (const command of commands) if (command.outcome.kind === 'open') command.outcome = { kind: 'left', at }
    },
    result(): readonly SentCommand[] {
      return commands
        .filter(({ sentAt, outcome }) => sentAt >= from || outcome.kind === 'open' || outcome.at >= from)
        .map(({ sentAt, command, outcome }) => ({ sentAt, command, outcome }))
    },
  }
}

type TrackedCommand = { sentAt: number; command: string; outcome: SentCommand['outcome']; readonly key: string }

/** Formats the commands with their results, and the other actions of swarmtop, in order of time. */
export function formatSentCommands({ commands, journalEntries }: ReportFacts, time: TimeFormat): readonly string[] {
  const lines = [
    ...commands.map(command => ({
      at: command.sentAt,
      text: `${commandSpan(command.command)}: ${formatOutcome(command, time)}`,
    })),
    ...journalEntries.map(({ at, entry }) => ({ at, text: maskedSpan(describeMaskedEntry(entry).text) })),
  ].toSorted((one, other) => one.at - other.at)
  if (lines.length === 0) return []
  const hiddenCount = lines.length - MAX_LINES
  return [
    '## Commands sent from swarmtop',
    '',
    ...lines.slice(0, MAX_LINES).map(({ at, text }) => `- ${time.format(at)} ${text}`),
    ...(hiddenCount > 0 ? [`- and ${formatCount(hiddenCount, 'more line')}`] : []),
  ]
}

const MAX_LINES = 200

/** Masks the data and not the sentence, in which `db_password: done` would look like a password. */
export const describeMaskedEntry = (entry: RecordedEntry): EntryText => describeEntry(maskTexts(entry))

function formatOutcome({ sentAt, outcome }: SentCommand, time: TimeFormat): string {
  switch (outcome.kind) {
    case 'converged':
      return `${codeSpan(outcome.text)} after ${formatRoundedDuration(outcome.at - sentAt)}`
    case 'failed':
      return `**failed** after ${formatRoundedDuration(outcome.at - sentAt)}: ${codeSpan(outcome.text)}`
    case 'left':
      return `no longer tracked after ${time.format(outcome.at)}`
    case 'open':
      return 'not finished in this time span'
    default:
      return assertNever(outcome)
  }
}
