import { HOUR_MS } from '../../../../basics/time-units.ts'
import type { RecordedLine } from '../../../../recording/line.ts'
import type { OpenSegment, OpenSegments } from '../../../../recording/open-segments.ts'
import { readFirstLines, readLastLine } from '../../../../recording/read-segment-ends.ts'
import type { TimeZone } from '../../../state/calendar.ts'
import { fromDisplayTime, isMonotonic, toDisplayTime } from '../../../state/display-clock.ts'
import type { ReplayStart } from '../../../state/state.ts'
import { ClockHistory } from './clock-history.ts'
import { type LoadOptions, loadTimeline } from './load-timeline.ts'
import { parseSpan } from './parse-span.ts'
import type { Timeline } from './timeline.ts'

/** The value of `--from`, and the time zone in which the user means it. */
export type RequestedTime = { readonly text: string; readonly zone: TimeZone }

/** `isUsageError`: the value of `--from` is no time. */
type LoadedReplay =
  | { readonly ok: true; readonly timeline: Timeline; readonly notices: readonly string[]; readonly start: ReplayStart }
  | { readonly ok: false; readonly text: string; readonly isUsageError?: boolean }

/** The slots and the events at the requested time show this much of their past, if it was recorded. */
const LEAD_MS = HOUR_MS

/** Loads a recording. With a time, it begins at the segment that has the hour before that time. */
export async function loadReplay(
  file: string,
  time: RequestedTime | null,
  options: LoadOptions & { readonly segments: OpenSegments },
): Promise<LoadedReplay> {
  const { segments } = options
  const skipped = time === null ? 0 : await countEarlySegments(segments.list, time)
  if (skipped > 0) {
    const later = { ...segments, list: segments.list.slice(skipped) }
    const loaded = await loadAndFindTime(file, time, { ...options, segments: later })
    if (loaded.ok && loaded.start.at !== null) return { ...loaded, start: { ...loaded.start, hasUnreadPast: true } }
    // The estimate was wrong, because a clock was set back or a simulation changed its speed.
  }
  return loadAndFindTime(file, time, options)
}

async function loadAndFindTime(file: string, time: RequestedTime | null, options: LoadOptions): Promise<LoadedReplay> {
  const loaded = await loadTimeline(file, options)
  if (!loaded.ok) return loaded
  if (time === null) return { ...loaded, start: { at: null, hasUnreadPast: false } }
  const outline = loaded.timeline.outline()
  // As in a report, the times of a simulation count unless they are ambiguous.
  const clock = isMonotonic(outline.clock) ? outline.clock : []
  const recorded = { from: toDisplayTime(clock, outline.from), to: toDisplayTime(clock, outline.to) }
  const parsed = parseSpan({ from: time.text, to: null }, recorded, time.zone, outline)
  if (!parsed.ok) return parsed
  const { from } = parsed.span
  const at = from === recorded.from ? null : Math.round(fromDisplayTime(clock, from)[0])
  return { ...loaded, start: { at, hasUnreadPast: false } }
}

/** Estimates from the first lines of each segment and the last line of all how many segments the replay does not need. */
async function countEarlySegments(segments: readonly OpenSegment[], { text, zone }: RequestedTime): Promise<number> {
  if (segments.length < 2) return 0
  const clockHistory = new ClockHistory()
  const dateLast = (lines: readonly RecordedLine[]): number | null => {
    for (const line of lines) clockHistory.add(line, line.at)
    const last = lines.at(-1)
    return last === undefined ? null : toDisplayTime(clockHistory.clock, last.at)
  }
  const starts: (number | null)[] = []
  for (const segment of segments) starts.push(dateLast(await readFirstLines(segment)))
  const known = starts.filter(at => at !== null)
  const newest = segments[starts.findLastIndex(at => at !== null)]
  if (newest === undefined) return 0
  const last = await readLastLine(newest)
  const recorded = { from: Math.min(...known), to: Math.max(...known, dateLast(last === null ? [] : [last]) ?? 0) }
  const parsed = parseSpan({ from: text, to: null }, recorded, zone)
  if (!parsed.ok) return 0
  const isEarlyEnough = (at: number | null): boolean => at !== null && at <= parsed.span.from - LEAD_MS
  return Math.max(0, starts.findLastIndex(isEarlyEnough))
}
