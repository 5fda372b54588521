import { assertNever } from '../../../../basics/assert-never.ts'
import type { ConnectionStatus } from '../../../../recording/entry.ts'
import type { HeaderLine, RecordedLine } from '../../../../recording/line.ts'

/**
 * Whether the swarm was visible. `election`: an engine answered, but had no leader. `no-quorum`: a majority of the
 * managers was known to be lost. `no-answer`: no engine answered. `unseen`: nothing was recorded.
 */
export type Visibility = 'seen' | 'election' | 'no-quorum' | 'no-answer' | 'unseen'

/** `from` and `to` are in milliseconds since 1970. */
export type TimeSpan = { readonly from: number; readonly to: number }

/**
 * A period of constant visibility. `isBelowDesired`: the swarm was visible, and a service had fewer running slots than
 * desired.
 */
export type VisibilityPeriod = TimeSpan & { readonly visibility: Visibility; readonly isBelowDesired: boolean }

/** `recorded`: from the first line to the last. `periods` cover it without a gap. */
export type VisibilityHistory = { readonly recorded: TimeSpan; readonly periods: readonly VisibilityPeriod[] }

/**
 * Follows the lines of a recording and tracks when the swarm was visible. A reading is valid until the next one. A
 * problem begins with the reading that got no answer, not when the recorder noticed it. The swarm is `unseen` between
 * two runs, and while lines are missing for much longer than the refresh interval. `at` is always monotonic time.
 */
export function createVisibilityTracker() {
  let periods: VisibilityPeriod[] = []
  let header: HeaderLine | null = null
  let visibility: Visibility = 'unseen'
  let isBelowDesired = false
  let wasLate = false
  let periodStart = 0
  let lastLineAt = 0
  let lastReadingAt = 0
  let lastSeenAt = 0
  const setVisibility = (next: Visibility, at: number, isNextBelowDesired = false) => {
    wasLate = false
    if (next === visibility && isNextBelowDesired === isBelowDesired) return
    if (at > periodStart) periods.push({ visibility, isBelowDesired, from: periodStart, to: at })
    visibility = next
    isBelowDesired = isNextBelowDesired
    periodStart = Math.max(periodStart, at)
  }
  const checkGap = (at: number, isBetweenRuns: boolean, isAnswered: boolean) => {
    const gap = { isBetweenRuns, isAnswered, intervalMs: header?.intervalMs ?? 0 }
    if (header !== null && isRecordingGap(at - lastLineAt, gap)) setVisibility('unseen', lastLineAt)
    // The readings after a damaged line are missing. The other lines don't show the state of the swarm.
    else if (visibility === 'seen' && isRecordingGap(at - lastSeenAt, gap)) setVisibility('unseen', lastSeenAt)
    lastLineAt = at
  }
  const applyLink = (link: ConnectionStatus, at: number, begunAt: number) => {
    const next = visibilityOf(link)
    // The reading was late or failed because there was no leader, so the whole period counts as without a leader.
    if (link.kind === 'no-leader' && (wasLate || isTooShortToCount(visibility, at - periodStart))) visibility = next
    setVisibility(
      next,
      visibility === 'seen' ? Math.min(at, Math.max(lastReadingAt, begunAt)) : at,
      next === 'seen' && isBelowDesired,
    )
    wasLate = link.kind === 'late'
  }
  return {
    add(line: RecordedLine, at: number): void {
      if (header === null) periodStart = at
      const isNewRun = line.kind === 'header' && line.begunAt !== header?.begunAt
      const isResumed = line.kind === 'link' && line.link.kind === 'connecting'
      checkGap(at, isNewRun || isResumed, visibility === 'seen')
      if (line.kind === 'header') header = line
      if (line.kind === 'full' || (line.kind === 'difference' && line.reading !== null)) {
        setVisibility('seen', at, (line.reading?.short ?? 0) > 0)
        lastReadingAt = at
        lastSeenAt = at
      }
      if (line.kind === 'link')
        applyLink(line.link, at, line.link.kind === 'live' ? at : at - (line.at - line.link.since))
    },
    /** Extends the last period: swarmtop was running at this time, and there was nothing to record. */
    extendTo(at: number): void {
      lastSeenAt = at
      checkGap(at, false, true)
    },
    /** Drops the periods that end before this time. */
    dropBefore(before: number): void {
      periods = periods.filter(({ to }) => to > before)
    },
    result(): VisibilityHistory {
      const [first] = periods
      const current: VisibilityPeriod[] =
        lastLineAt > periodStart ? [{ visibility, isBelowDesired, from: periodStart, to: lastLineAt }] : []
      const recorded = { from: first?.from ?? periodStart, to: lastLineAt }
      return { recorded, periods: mergeBriefPeriods([...periods, ...current]) }
    },
  }
}

/** Merges periods that are too short to count into an unrecorded time that follows, or else into the period before. */
function mergeBriefPeriods(periods: readonly VisibilityPeriod[]): readonly VisibilityPeriod[] {
  const merged: VisibilityPeriod[] = []
  for (const [index, period] of periods.entries()) {
    const [last, next] = [merged.at(-1), periods[index + 1]]
    const neighbour = next?.visibility === 'unseen' ? next : last
    const isIgnored = isTooShortToCount(period.visibility, period.to - period.from)
    const { visibility, isBelowDesired } = isIgnored
      ? (neighbour ?? { visibility: 'seen', isBelowDesired: false })
      : period
    if (last?.visibility === visibility && last.isBelowDesired === isBelowDesired)
      merged[merged.length - 1] = { ...last, to: period.to }
    else merged.push({ ...period, visibility, isBelowDesired })
  }
  return merged
}

/** Returns the parts of the periods that are within the span. */
export function clipPeriods(periods: readonly VisibilityPeriod[], span: TimeSpan): readonly VisibilityPeriod[] {
  return periods
    .map(period => ({ ...period, from: Math.max(period.from, span.from), to: Math.min(period.to, span.to) }))
    .filter(({ from, to }) => to > from)
}

/** A late reading counts as no answer. If it arrives soon, `isTooShortToCount` drops the period. */
function visibilityOf(link: ConnectionStatus): Visibility {
  switch (link.kind) {
    case 'connecting':
      return 'unseen'
    case 'live':
      return 'seen'
    case 'late':
    case 'failed':
      return 'no-answer'
    case 'no-leader':
      return link.phase
    default:
      return assertNever(link)
  }
}

/** A single late or missing answer is not a problem. */
const isTooShortToCount = (visibility: Visibility, ms: number): boolean =>
  visibility === 'no-answer' && ms < MIN_NO_ANSWER_MS

const MIN_NO_ANSWER_MS = 5000

/**
 * Whether swarmtop was not running, or the machine was suspended, during a gap of this length between two lines. A long
 * gap alone proves it only if the swarm answered before: without answers there is little to write. `intervalMs`: the
 * refresh interval.
 */
function isRecordingGap(
  ms: number,
  gap: { readonly isBetweenRuns: boolean; readonly isAnswered: boolean; readonly intervalMs: number },
): boolean {
  const allowedMs = Math.max(ALLOWED_SILENCE_MS, ALLOWED_SILENT_INTERVALS * gap.intervalMs)
  return gap.isBetweenRuns || (gap.isAnswered && ms > allowedMs)
}

const ALLOWED_SILENCE_MS = 30_000
const ALLOWED_SILENT_INTERVALS = 5
