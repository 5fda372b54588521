import { memoize } from '../../../basics/memoize.ts'
import type { TrendSample, UsageSample } from '../../state/observations.ts'
import { findPointIndex, isAtStart, type TimeRange } from './trend-points.ts'

/**
 * The use of one node or service in `count` equal parts of the time. A part has the peak of its measurements. Parts
 * between two measurements lie on a straight line. Parts in which nothing was measured are `null`. Before such a
 * part, the graph ends with its last measurement.
 */
export function usagePoints(
  samples: readonly TrendSample[],
  range: TimeRange,
  count: number,
  read: (usage: UsageSample) => number | null,
): readonly (number | null)[] {
  const points = Array<number | null>(count).fill(null)
  let next: { readonly from: number; readonly value: number } | undefined
  for (const { from, measuredAt, to, usage } of listRounds(samples).toReversed()) {
    const value = to > range.from ? read(usage) : null
    const isEnd = next?.from !== to && to !== samples.at(-1)?.at
    const end = isEnd ? measuredAt : to
    if (value === null || end === null || (isEnd && read(usage.fresh ?? usage) === null)) continue
    const nextValue = next?.from === to ? next.value : value
    next = { from, value }
    const first =
      from >= range.from && isAtStart(range, from) ? 0 : findPointIndex(range, count, Math.min(from + 1, to))
    const last = findPointIndex(range, count, end)
    for (let point = Math.max(0, first); point <= last; point += 1) {
      const share = (point - first) / Math.max(1, last - first)
      points[point] = Math.max(points[point] ?? 0, value + (nextValue - value) * share)
    }
  }
  return points
}

/** The time during which a measurement was the latest one. `measuredAt`: `null` if it only continues after a gap. */
type Round = { readonly from: number; readonly measuredAt: number | null; to: number; usage: UsageSample }

const listRounds = memoize((samples: readonly TrendSample[]): readonly Round[] => {
  const rounds: Round[] = []
  for (const { from, at, usage } of samples) {
    const last = rounds.at(-1)
    if (usage === undefined) continue
    if (last?.to === from && (last.usage === usage || isCompletedBy(last.usage, usage)))
      Object.assign(last, { to: at, usage })
    else rounds.push({ from, measuredAt: last?.usage === usage ? null : at, to: at, usage })
  }
  return rounds
})

/** Nodes answer one after another at first. The sums of the first answers would look like a steep rise. */
const isCompletedBy = (partial: UsageSample, next: UsageSample): boolean =>
  next.nodes.ids.length > partial.nodes.ids.length && next.takenAt - partial.takenAt < MAX_ANSWER_GAP_MS

const MAX_ANSWER_GAP_MS = 5000
