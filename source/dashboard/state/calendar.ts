import { HOUR_MINUTES } from '../../basics/time-units.ts'
import type { Preferences } from './state.ts'

/** `local`: the time zone of this machine. */
export type TimeZone = Preferences['timeZone']

/** `2026-11-21` */
export function formatDate(at: number, zone: TimeZone): string {
  const { year, month, day } = toDateParts(at, zone)
  return `${String(year).padStart(4, '0')}-${padToTwoDigits(month)}-${padToTwoDigits(day)}`
}

/** `Nov 05` */
export function formatDayOfMonth(at: number, zone: TimeZone): string {
  const { month, day } = toDateParts(at, zone)
  return `${MONTHS[month - 1]} ${padToTwoDigits(day)}`
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** `12:03:11` */
export function formatClockTime(at: number, zone: TimeZone): string {
  const { hours, minutes, seconds } = toDateParts(at, zone)
  return [hours, minutes, seconds].map(padToTwoDigits).join(':')
}

/** `2026-11-21 12:03:11` */
export const formatDateTime = (at: number, zone: TimeZone): string =>
  `${formatDate(at, zone)} ${formatClockTime(at, zone)}`

const padToTwoDigits = (number: number): string => String(number).padStart(2, '0')

/**
 * `UTC`, or `local time, UTC+02:00`. If the offset changes between `from` and `to`, both offsets: `local time,
 * UTC+02:00, then UTC+01:00`.
 */
export function formatTimeZone({ from, to }: { readonly from: number; readonly to: number }, zone: TimeZone): string {
  if (zone === 'utc') return 'UTC'
  const [first, last] = [formatUtcOffset(from), formatUtcOffset(to)]
  return `local time, ${first}${first === last ? '' : `, then ${last}`}`
}

function formatUtcOffset(at: number): string {
  const minutes = -new Date(at).getTimezoneOffset()
  const absolute = Math.abs(minutes)
  return `UTC${minutes < 0 ? '-' : '+'}${padToTwoDigits(Math.floor(absolute / HOUR_MINUTES))}:${padToTwoDigits(absolute % HOUR_MINUTES)}`
}

/**
 * The times that the text may mean, in order, as milliseconds since 1970. Empty for an invalid text.
 * `12:03` and `12:03:11` mean that time on each day of the period `between`. A date means midnight, or the time that
 * follows it.
 */
export function parseTimes(
  text: string,
  between: { readonly from: number; readonly to: number },
  zone: TimeZone,
): readonly number[] {
  const at = parseDate(text, zone)
  return at === null ? parseTimeOfDay(text, between, zone) : [at]
}

type DateParts = {
  readonly year: number
  /** 1 to 12. */
  readonly month: number
  readonly day: number
  readonly hours: number
  readonly minutes: number
  readonly seconds: number
}

function toDateParts(at: number, zone: TimeZone): DateParts {
  const date = new Date(at)
  return zone === 'utc'
    ? {
        year: date.getUTCFullYear(),
        month: date.getUTCMonth() + 1,
        day: date.getUTCDate(),
        hours: date.getUTCHours(),
        minutes: date.getUTCMinutes(),
        seconds: date.getUTCSeconds(),
      }
    : {
        year: date.getFullYear(),
        month: date.getMonth() + 1,
        day: date.getDate(),
        hours: date.getHours(),
        minutes: date.getMinutes(),
        seconds: date.getSeconds(),
      }
}

/** Milliseconds since 1970. A day after the end of the month counts into the next month. */
function toTimestamp({ year, month, day, hours, minutes, seconds }: DateParts, zone: TimeZone): number {
  return zone === 'utc'
    ? Date.UTC(year, month - 1, day, hours, minutes, seconds)
    : new Date(year, month - 1, day, hours, minutes, seconds).getTime()
}

/** ISO 8601. Without an offset, the time is in the user's time zone. */
function parseDate(text: string, zone: TimeZone): number | null {
  const [, date = '', time = '00:00', offset = zone === 'utc' ? 'Z' : ''] = ISO_8601.exec(text) ?? []
  // `Date.parse` reads 31 February as 3 March.
  if (formatDate(Date.parse(date), 'utc') !== date) return null
  const at = Date.parse(`${date}T${time}${offset}`)
  return Number.isNaN(at) ? null : at
}

const ISO_8601 = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:\d\d)?)?$/

function parseTimeOfDay(
  text: string,
  { from, to }: { readonly from: number; readonly to: number },
  zone: TimeZone,
): readonly number[] {
  if (!TIME_OF_DAY.test(text)) return []
  const [hours = 0, minutes = 0, seconds = 0] = text.split(':').map(Number)
  const { year, month, day } = toDateParts(from, zone)
  const end = toTimestamp({ ...toDateParts(to, zone), hours: 23, minutes: 59, seconds: 59 }, zone)
  return Array.from({ length: MAX_DAYS }, (_, index) =>
    toTimestamp({ year, month, day: day + index, hours, minutes, seconds }, zone),
  ).filter(at => at <= end)
}

const TIME_OF_DAY = /^([01]?\d|2[0-3])(:[0-5]\d){1,2}$/

/** In longer recordings, the user must type a date. */
const MAX_DAYS = 400
