import type { TrendSample } from '../../state/observations.ts'
import { findWorstRequests } from '../../state/trends.ts'

/** The values of one part of the time. `null` if the engine could not be read. */
export type TrendPoint = Omit<TrendSample, 'from' | 'at' | 'usage'> | null

/** Milliseconds since 1970, after `from` and up to `to`. */
export type TimeRange = { readonly from: number; readonly to: number }

/**
 * The time that charts show: the window, or less if no earlier sample has their numbers. `null` if no sample in the
 * window has them. The end moves in steps, because each move rewrites the charts. Later samples count in the last point.
 */
export function trendRange(
  samples: readonly TrendSample[],
  windowMs: number | null,
  hasNumbers: (sample: TrendSample) => boolean = () => true,
): TimeRange | null {
  const now = samples.at(-1)?.at ?? 0
  const earliest = now - (windowMs ?? Number.POSITIVE_INFINITY)
  const earlierCount = countSamplesUntil(samples, earliest)
  const first = samples.slice(earlierCount).find(hasNumbers)
  if (first === undefined) return null
  const start = first.at - MIN_SPAN_MS
  const stepMs =
    STEP_MS * 2 ** Math.max(0, Math.floor(Math.log2(Math.min(now - start, now - earliest) / MIN_STEPS / STEP_MS)))
  const to = now - first.at < STEP_MS ? now : Math.max(first.at, now - (now % stepMs))
  const isFull = samples.slice(0, earlierCount).some(hasNumbers)
  return { from: isFull ? to - (now - earliest) : Math.max(Math.min(first.from, first.at - 1), start), to }
}

/** Searches from the end, because most samples of a long watch are older than the window. */
const countSamplesUntil = (samples: readonly TrendSample[], until: number): number =>
  samples.findLastIndex(({ at }) => at <= until) + 1

/** The nodes are measured this often. */
const STEP_MS = 10_000
/** A long span moves less often, by at most this fraction of its length. */
const MIN_STEPS = 100
const MIN_SPAN_MS = 1000

/** The first sample has no length. The range begins 1 ms before it, and the sample covers that time. */
export const isAtStart = ({ from }: TimeRange, at: number): boolean => at <= from + 1

/** The point of a time, of `count` points. Times after the range belong to the last one. */
export const findPointIndex = ({ from, to }: TimeRange, count: number, at: number): number =>
  Math.min(count - 1, Math.ceil(((at - from) / (to - from)) * count) - 1)

/**
 * Divides the time into `count` equal parts, oldest first, each with the worst values of its samples. A sample that
 * covers several parts counts in each of them, but its failures count only once. The last part reaches to `end`.
 */
export function trendPoints(
  samples: readonly TrendSample[],
  range: TimeRange,
  count: number,
  end = range.to,
): readonly TrendPoint[] {
  const partMs = (range.to - range.from) / count
  let next = countSamplesUntil(samples, range.from)
  return Array.from({ length: count }, (_, index) => {
    const from = range.from + index * partMs
    const to = index === count - 1 ? end : from + partMs
    while (next < samples.length && (samples[next]?.at ?? 0) <= from) next += 1
    const present: TrendSample[] = []
    for (let position = next; position < samples.length; position += 1) {
      const sample = samples[position]
      if (sample === undefined || (sample.at > to && sample.from >= to && !isAtStart(range, sample.from))) break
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
    ...findWorstRequests(samples),
  }
}

const missingTasks = ({ desired, running }: TrendSample): number => desired - running
