import { formatRoundedDuration } from '../basics/durations.ts'
import type { TimeSpan } from '../dashboard/features/history/replay/visibility.ts'
import {
  formatClockTime,
  formatDate,
  formatDateTime,
  formatTimeZone,
  type TimeZone,
} from '../dashboard/state/calendar.ts'
import { maskTextStrictly } from '../swarm/masking/mask-text.ts'
import { toCellCode, toInlineCode } from '../text/markdown.ts'
import type { ReportDuration, ReportTime } from './facts.ts'

/**
 * Puts untrusted text into a code span, so that it cannot become HTML, a link or a mention, and cannot end the span or
 * the line. Control characters stay: they are made visible when the report is printed. Passwords are masked, because
 * recordings of older versions can contain some.
 */
export const codeSpan = (text: string): string => maskedSpan(maskTextStrictly(text))

/** Like `codeSpan`, for a sentence whose data is masked already. */
export const maskedSpan = (text: string): string => toInlineCode(formatFencedLine(text))

/** Commands are never cut, because a shortened command could do something else. */
export const commandSpan = (command: string): string => toInlineCode(toSingleLine(maskTextStrictly(command)))

/** Like `codeSpan`, for a cell of a table. */
export const tableCodeSpan = (text: string): string => toCellCode(formatFencedLine(maskTextStrictly(text)))

/** Formats masked text for a fenced block. Put a time before it, because at the start of a line it could close the block. */
export const formatFencedLine = (text: string): string => shorten(toSingleLine(text))

const toSingleLine = (text: string): string =>
  text.replace(VARIATION_SELECTORS, '').replace(LINE_ENDS, end => LINE_END_SYMBOLS[end] ?? ' ')

/**
 * Printing removes these characters. If they were still in the text, backticks on both sides would become one longer
 * run, which could end the code span.
 */
const VARIATION_SELECTORS = /[\ufe0e\ufe0f]/g

/** All characters that a Markdown parser or a printer may treat as the end of a line. */
const LINE_ENDS = /\r\n|[\n\r\v\f\u0085\u2028\u2029\0]/g

const LINE_END_SYMBOLS: Readonly<Record<string, string>> = { '\r\n': '␍␊', '\n': '␊', '\r': '␍', '\v': '␋', '\f': '␌' }

function shorten(text: string): string {
  if (text.length <= MAX_LENGTH) return text
  return `${text.slice(0, MAX_LENGTH).toWellFormed()}…`
}

/** Some errors fill a page. Their cause is at the beginning. */
const MAX_LENGTH = 300

/** Formats the times of one report. If the span is within one day, times of that day have no date. */
export type TimeFormat = {
  readonly format: (at: number) => string
  /** `2026-11-21 12:00:00 to 12:30:00, UTC`. */
  readonly span: string
}

export function createTimeFormat(span: TimeSpan, zone: TimeZone): TimeFormat {
  const { from, to } = span
  const isOneDay = formatDate(from, zone) === formatDate(to, zone)
  const needsNoDate = (at: number) => isOneDay && formatDate(at, zone) === formatDate(from, zone)
  return {
    format: at => (needsNoDate(at) ? formatClockTime(at, zone) : formatDateTime(at, zone).slice('2026-'.length)),
    span: `${formatDateTime(from, zone)} to ${isOneDay ? formatClockTime(to, zone) : formatDateTime(to, zone)}, ${formatTimeZone(span, zone)}`,
  }
}

/**
 * Groups lines with equal texts, the most frequent first, until there are at most `maxLines` groups. All other lines are
 * groups of one. The groups are in the order of their first lines.
 */
export function foldEqual<Line extends { readonly text: string }>(
  lines: readonly Line[],
  maxLines: number,
): readonly (readonly [Line, ...Line[]])[] {
  const folded = new Map<string, readonly Line[]>()
  let count = lines.length
  for (const [text, equal] of [...Map.groupBy(lines, line => line.text)].sort(([, a], [, b]) => b.length - a.length)) {
    if (count <= maxLines) break
    folded.set(text, equal)
    count -= equal.length - 1
  }
  return lines.flatMap((line): (readonly [Line, ...Line[]])[] => {
    const equal = folded.get(line.text) ?? [line]
    return equal[0] === line ? [[line, ...equal.slice(1)]] : []
  })
}

/** `at least 2 min` for a time that may have been longer, `about 2 min` for an estimate. */
export function formatLowerBound(ms: number, isMinimum: boolean, isEstimate = false): string {
  const duration = formatRoundedDuration(ms)
  if (isEstimate) return `about ${duration}${isMinimum ? ' or more' : ''}`
  return isMinimum ? `at least ${duration}` : duration
}

/** `7 s`, `about 2 min`, `at most 2 min`, or `at least 7 s, up to 2 min`. */
export function formatReportDuration({ minMs, maxMs, isEstimate }: ReportDuration): string {
  const [min, max] = [formatRoundedDuration(minMs), formatRoundedDuration(maxMs)]
  if (min === max) return formatLowerBound(maxMs, false, isEstimate)
  return minMs === 0 ? `at most ${max}` : `at least ${min}, up to ${max}`
}

/** `at 12:00:05`, `at about 12:00:05`, or `between 12:00:05 and 12:10:00`. */
export const formatReportTime = ({ at, earliest, latest, isEstimate }: ReportTime, time: TimeFormat): string =>
  earliest < latest
    ? `between ${time.format(earliest)} and ${time.format(latest)}`
    : `at ${isEstimate ? 'about ' : ''}${time.format(at)}`
