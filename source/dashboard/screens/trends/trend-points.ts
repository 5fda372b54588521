import type { TrendSample } from '../../state/observations.ts'
import { findPeakUse, findWorstRequests } from '../../state/trends.ts'

/** The values of one part of the time. `null` if the engine could not be read. */
export type TrendPoint = Omit<TrendSample, 'from' | 'at'> | null

/** Milliseconds since 1970, after `from` and up to `to`. */
export type TimeRange = { readonly from: number; readonly to: number }

/**
 * The time that the charts show: the window, or less if the samples do not reach back that far. `null` with too few
 * samples.
 */
export function trendRange(samples: readonly TrendSample[], windowMs: number | null): TimeRange | null {
  const [first] = samples
  const to = samples.at(-1)?.at
  if (first === undefined || to === undefined || samples.length < 2) return null
  const from = Math.max(first.from - 1, windowMs === null ? Number.NEGATIVE_INFINITY : to - windowMs)
  return to - from > 1 ? { from, to } : null
}

/**
 * Divides the time into `count` equal parts, oldest first, each with the worst values of its samples. A sample that
 * covers several parts counts in each of them, but its failures count only once.
 */
export function trendPoints(samples: readonly TrendSample[], range: TimeRange, count: number): readonly TrendPoint[] {
  const partMs = (range.to - range.from) / count
  let next = 0
  return Array.from({ length: count }, (_, index) => {
    const from = range.from + index * partMs
    const to = index === count - 1 ? range.to : from + partMs
    while (next < samples.length && (samples[next]?.at ?? 0) <= from) next += 1
    const present: TrendSample[] = []
    for (let position = next; position < samples.length; position += 1) {
      const sample = samples[position]
      if (sample === undefined || (sample.at > to && sample.from >= to)) break
      present.push(sample)
      if (sample.at > to) break
    }
    return mergeSamples(present, to)
  })
}

function mergeSamples(samples: readonly TrendSample[], to: number): TrendPoint {
  const [first] = samples
  if (first === undefined) return null
  const worstSample = samples.reduce(
    (worst, sample) => (missingTasks(sample) > missingTasks(worst) ? sample : worst),
    first,
  )
  return {
    running: worstSample.running,
    desired: worstSample.desired,
    failures: samples.reduce((sum, { at, failures }) => sum + (at <= to ? failures : 0), 0),
    roundTripMs: Math.max(...samples.map(({ roundTripMs }) => roundTripMs)),
    ...findPeakUse(samples),
    ...findWorstRequests(samples),
  }
}

const missingTasks = ({ desired, running }: TrendSample): number => desired - running
