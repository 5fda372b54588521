import { parseDuration } from '../../../../basics/durations.ts'
import { formatDateTime, parseTimes, type TimeZone } from '../../../state/calendar.ts'
import type { TimeSpan } from './visibility.ts'

/** The values of `--from` and `--to`. `null`: the start or the end of the recording. */
export type RequestedSpan = { readonly from: string | null; readonly to: string | null }

/** `isUsageError`: a value is wrong. Otherwise nothing was recorded in the span. */
type ParsedSpan =
  | { readonly ok: true; readonly span: TimeSpan }
  | { readonly ok: false; readonly text: string; readonly isUsageError: boolean }

/**
 * Parses the span and limits it to the recording. `recorderSpan`: for a simulation, the span of the recording by the
 * recorder's clock.
 */
export function parseSpan(
  given: RequestedSpan,
  recorded: TimeSpan,
  zone: TimeZone,
  recorderSpan: TimeSpan | null = null,
): ParsedSpan {
  const starts = given.from === null ? [recorded.from] : findTimes(given.from, recorded, zone)
  if (!isNotEmpty(starts)) return createUsageError('--from', given.from)
  const ends = given.to === null ? [recorded.to] : findTimes(given.to, recorded, zone)
  if (!isNotEmpty(ends)) return createUsageError('--to', given.to)
  const { from, to } = findLastSpan(given.from === null ? null : starts, ends, recorded)
  if (given.from !== null && given.to !== null && from >= to) {
    return { ok: false, isUsageError: true, text: `--from ${given.from} is not before --to ${given.to}` }
  }
  if (from >= recorded.to || to <= recorded.from) {
    const [simulated, real] = [recorded, recorderSpan ?? recorded].map(span => formatSpan(span, zone))
    const realSpan = real === simulated ? '' : ` in simulated time; it was recorded ${real}`
    const text = `Nothing was recorded in that time span: the recording goes ${simulated}${realSpan}`
    return { ok: false, isUsageError: false, text }
  }
  return { ok: true, span: { from: Math.max(from, recorded.from), to: Math.min(to, recorded.to) } }
}

const formatSpan = ({ from, to }: TimeSpan, zone: TimeZone): string =>
  `from ${formatDateTime(from, zone)} to ${formatDateTime(to, zone)}`

const createUsageError = (flag: string, value: string | null): ParsedSpan => ({
  ok: false,
  isUsageError: true,
  text: `${flag} needs a time like 12:30, 12:30:05 or 2026-11-21T12:30:05Z, or -15m for 15 minutes before the end, not "${value}"`,
})

type NotEmpty = readonly [number, ...number[]]

const isNotEmpty = (times: readonly number[]): times is NotEmpty => times.length > 0

/**
 * A time without a date matches each day of the recording. Returns the last span that starts in the recording.
 * `starts`: `null` for the start of the recording.
 */
function findLastSpan(starts: NotEmpty | null, ends: NotEmpty, recorded: TimeSpan): TimeSpan {
  if (starts === null) {
    const to = ends.findLast(at => recorded.from < at && at <= recorded.to) ?? ends.at(-1) ?? recorded.to
    return { from: recorded.from, to }
  }
  const latestEnd = Math.min(recorded.to, ends.at(-1) ?? recorded.to)
  const from = starts.findLast(at => at < latestEnd) ?? starts[0]
  const to = ends.find(at => at > from) ?? ends[0]
  return { from, to }
}

/**
 * Returns all times that the text can mean, oldest first; none if it is not a time. A duration needs a unit, because
 * `-15` could be minutes or seconds.
 */
function findTimes(text: string, recorded: TimeSpan, zone: TimeZone): readonly number[] {
  const offsetMs = /^-.*[a-z]$/i.test(text) ? parseDuration(text) : null
  return offsetMs === null ? parseTimes(text, recorded, zone) : [recorded.to + offsetMs]
}
