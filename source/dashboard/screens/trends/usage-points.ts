import { memoize } from '../../../basics/memoize.ts'
import type { TrendSample, UsageSample } from '../../state/observations.ts'
import { findPointIndex, isAtStart, type TimeRange } from './trend-points.ts'

/**
 * The use of one node or service in `count` equal parts of the time. A part has the peak of its measurements. Parts
 * between two measurements lie on a straight line. Parts in which nothing was measured are `null`.
 */
export function usagePoints(
  samples: readonly TrendSample[],
  range: TimeRange,
  count: number,
  read: (usage: UsageSample) => number | null,
): readonly (number | null)[] {
  const points = Array<number | null>(count).fill(null)
  const rounds = listRounds(samples)
  rounds.forEach(({ from, to, usage }, index) => {
    const value = to > range.from ? read(usage) : null
    if (value === null) return
    const next = rounds[index + 1]
    const nextValue = next?.from === to ? (read(next.usage) ?? value) : value
    const first =
      from >= range.from && isAtStart(range, from) ? 0 : findPointIndex(range, count, Math.min(from + 1, to))
    const last = findPointIndex(range, count, to)
    for (let point = Math.max(0, first); point <= last; point += 1) {
      const share = (point - first) / Math.max(1, last - first)
      points[point] = Math.max(points[point] ?? 0, value + (nextValue - value) * share)
    }
  })
  return points
}

/** The time during which a measurement was the latest one. */
type Round = { readonly from: number; to: number; usage: UsageSample }

const listRounds = memoize((samples: readonly TrendSample[]): readonly Round[] => {
  const rounds: Round[] = []
  for (const { from, at, usage } of samples) {
    const last = rounds.at(-1)
    if (usage === undefined) continue
    if (last?.to === from && (last.usage === usage || isCompletedBy(last.usage, usage)))
      Object.assign(last, { to: at, usage })
    else rounds.push({ from, to: at, usage })
  }
  return rounds
})

/** Nodes answer one after another at first. The sums of the first answers would look like a steep rise. */
const isCompletedBy = (partial: UsageSample, next: UsageSample): boolean =>
  next.nodes.ids.length > partial.nodes.ids.length && next.takenAt - partial.takenAt < MAX_ANSWER_GAP_MS

const MAX_ANSWER_GAP_MS = 5000
