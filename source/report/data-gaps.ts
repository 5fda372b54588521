import { formatRoundedDuration } from '../basics/durations.ts'
import type { TimeSpan, Visibility, VisibilityPeriod } from '../dashboard/features/history/replay/visibility.ts'
import { totalDurationMs } from './facts.ts'

/** An unbroken time without data, however its causes alternate. */
export type DataGap = TimeSpan & {
  /** The worst known one. */
  readonly cause: Exclude<Visibility, 'seen'>
  /** The part in which swarmtop was paused, or did not run. */
  readonly unrecordedMs: number
}

export function listDataGaps(periods: readonly VisibilityPeriod[]): readonly DataGap[] {
  const groups: VisibilityPeriod[][] = [[]]
  for (const period of periods) {
    if (period.visibility === 'seen') groups.push([])
    else groups.at(-1)?.push(period)
  }
  return groups.flatMap(group => {
    const [first, last] = [group[0], group.at(-1)]
    if (first === undefined || last === undefined) return []
    const cause = WORST_FIRST.find(one => group.some(({ visibility }) => visibility === one)) ?? 'unseen'
    return { from: first.from, to: last.to, cause, unrecordedMs: totalDurationMs(group, 'unseen') }
  })
}

/**
 * The times in which a task can have ended unseen. A recording that begins without answers may begin in a long outage, so that
 * gap has no start. The wait for a quick first reading is none.
 */
export const listHidingGaps = (periods: readonly VisibilityPeriod[]): readonly DataGap[] =>
  listDataGaps(periods).flatMap(gap => {
    if (gap.from > (periods[0]?.from ?? 0)) return gap
    return gap.cause === 'unseen' ? [] : { ...gap, from: 0 }
  })

const WORST_FIRST = ['no-quorum', 'election', 'no-answer'] as const

/** The gap that contains this time, or that ended at most `delayMs` before it. */
export const findDataGap = (gaps: readonly DataGap[], at: number, delayMs = 0): DataGap | undefined =>
  gaps.find(({ from, to }) => from <= at && at <= to + delayMs)

/** `no data for 2 min 24 s (no quorum)`. */
export function formatDataGap(gap: DataGap): string {
  const duration = formatRoundedDuration(gap.to - gap.from)
  return gap.cause === 'unseen' ? `not recorded for ${duration}` : `no data for ${duration} (${formatGapCause(gap)})`
}

/** Names the unrecorded part, so that a short fault after a night's suspend does not look like a fault of hours. */
export const formatGapCause = ({ cause, unrecordedMs }: DataGap): string =>
  cause === 'unseen' || unrecordedMs === 0
    ? CAUSES[cause]
    : `${CAUSES[cause]}, and ${formatRoundedDuration(unrecordedMs)} not recorded`

const CAUSES: Readonly<Record<DataGap['cause'], string>> = {
  election: 'no leader',
  'no-quorum': 'no quorum',
  'no-answer': 'no engine answered',
  unseen: 'not recorded',
}
