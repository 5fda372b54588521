import {
  DAY_HOURS,
  DAY_MS,
  DAY_SECONDS,
  HOUR_MINUTES,
  HOUR_MS,
  HOUR_SECONDS,
  MINUTE_MS,
  MINUTE_SECONDS,
  SECOND_MS,
  WEEK_MS,
} from './time-units.ts'

/** Formats a duration exactly, as for a setting: `1 min 30 s`, `1.5 s`, `500 ms`, `2 h`. */
export function formatDuration(ms: number): string {
  if (ms < SECOND_MS) return ms === 0 ? '0 s' : `${ms} ms`
  const belowMinute = ms % MINUTE_MS
  const parts: readonly (readonly [amount: number, unit: string])[] = [
    [Math.floor(ms / HOUR_MS), 'h'],
    [Math.floor(ms / MINUTE_MS) % HOUR_MINUTES, 'min'],
    belowMinute < SECOND_MS ? [belowMinute, 'ms'] : [belowMinute / SECOND_MS, 's'],
  ]
  return parts
    .filter(([amount]) => amount > 0)
    .map(([amount, unit]) => `${amount} ${unit}`)
    .join(' ')
}

/** Formats a measured duration, rounded to at most two units: `0.4 s`, `14 s`, `3 min 20 s`, `1 h 2 min`, `2 d 3 h`. */
export function formatRoundedDuration(ms: number): string {
  const seconds = Math.max(0, ms) / SECOND_MS
  if (seconds === 0) return '0 s'
  if (seconds < 9.95) return `${Math.max(0.1, Math.round(seconds * 10) / 10)} s`
  const whole = Math.round(seconds)
  if (whole < MINUTE_SECONDS) return `${whole} s`
  if (whole < HOUR_SECONDS) return formatTwoUnits(whole, [MINUTE_SECONDS, 'min'], [1, 's'])
  return whole < DAY_SECONDS
    ? formatTwoUnits(whole, [HOUR_SECONDS, 'h'], [MINUTE_SECONDS, 'min'])
    : formatTwoUnits(whole, [DAY_SECONDS, 'd'], [HOUR_SECONDS, 'h'])
}

type Unit = readonly [seconds: number, name: string]

function formatTwoUnits(seconds: number, [large, largeName]: Unit, [small, smallName]: Unit): string {
  const rounded = Math.round(seconds / small) * small
  const rest = (rounded % large) / small
  return `${Math.floor(rounded / large)} ${largeName}${rest === 0 ? '' : ` ${rest} ${smallName}`}`
}

/** Formats a duration with one unit, for places with little room: `42 s`, `2 min`, `3 h`. */
export function formatShortDuration(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / SECOND_MS))
  if (seconds < 2 * MINUTE_SECONDS) return `${seconds} s`
  if (seconds < 2 * HOUR_SECONDS) return `${Math.floor(seconds / MINUTE_SECONDS)} min`
  return seconds < 2 * DAY_SECONDS
    ? `${Math.floor(seconds / HOUR_SECONDS)} h`
    : `${Math.floor(seconds / DAY_SECONDS)} d`
}

/** The longest result of `formatShortDuration`: `119 min`. */
export const SHORT_DURATION_WIDTH = 7

/**
 * Formats a duration as the docker CLI does, in lower case as in its CURRENT STATE column: `about a minute`, `3 hours`.
 * A negative duration counts as 0: the clock of another machine can be ahead.
 * Source: docker/go-units duration.go (HumanDuration).
 */
export function formatDockerDuration(ms: number): string {
  const seconds = Math.floor(Math.max(0, Number.isFinite(ms) ? ms : 0) / SECOND_MS)
  if (seconds < 1) return 'less than a second'
  if (seconds === 1) return '1 second'
  if (seconds < MINUTE_SECONDS) return `${seconds} seconds`

  const minutes = Math.floor(seconds / MINUTE_SECONDS)
  if (minutes === 1) return 'about a minute'
  if (minutes < HOUR_MINUTES) return `${minutes} minutes`

  const hours = Math.floor(ms / HOUR_MS + 0.5)
  if (hours === 1) return 'about an hour'
  if (hours < 48) return `${hours} hours`
  if (hours < 2 * WEEK_HOURS) return `${Math.floor(hours / DAY_HOURS)} days`
  if (hours < 2 * MONTH_HOURS) return `${Math.floor(hours / WEEK_HOURS)} weeks`
  if (hours < 2 * YEAR_HOURS) return `${Math.floor(hours / MONTH_HOURS)} months`
  return `${Math.floor(Math.floor(ms / HOUR_MS) / YEAR_HOURS)} years`
}

const WEEK_HOURS = 7 * DAY_HOURS
const MONTH_HOURS = 30 * DAY_HOURS
const YEAR_HOURS = 365 * DAY_HOURS

/**
 * Parses a duration into milliseconds: `250ms`, `1m30s`, `1.5h`, `2 days`, `-3h`. A number without a unit means
 * seconds. Returns null for any other text.
 */
export function parseDuration(text: string): number | null {
  const [, sign, rest = ''] = /^([+-]?)(.*)$/.exec(text) ?? []
  const ms = parseExactDuration(rest)
  return ms === null ? null : Math.round(ms) * (sign === '-' && ms > 0 ? -1 : 1)
}

/** The same without a sign, and with fractions of a millisecond. */
export const parseExactDuration = (text: string): number | null =>
  NUMBER.test(text) ? Number(text) * SECOND_MS : sumNumbersWithUnits(text)

const NUMBER = /^(?:\d{1,9}(?:\.\d{1,9})?|\.\d{1,9})$/
const NUMBERS_WITH_UNITS = /^(?:(?:\d{1,9}(?:\.\d{1,9})?|\.\d{1,9}) ?[a-z]{1,7}(?: (?=\S)|(?=[\d.])|$))+$/i

function sumNumbersWithUnits(text: string): number | null {
  if (!NUMBERS_WITH_UNITS.test(text)) return null
  let sum = 0
  for (const [, number, unit = ''] of text.matchAll(/([\d.]+) ?([a-z]+)/gi)) {
    const ms = UNITS.find(([name]) => name.test(unit))?.[1]
    if (ms === undefined) return null
    sum += Number(number) * ms
  }
  return sum
}

const UNITS: readonly (readonly [name: RegExp, ms: number])[] = [
  [/^ms$/i, 1],
  [/^s(?:ec(?:ond)?s?)?$/i, SECOND_MS],
  // `5M` can mean months.
  [/^(?:m|min(?:ute)?s?)$/, MINUTE_MS],
  [/^h(?:(?:ou)?rs?)?$/i, HOUR_MS],
  [/^d(?:ays?)?$/i, DAY_MS],
  [/^w(?:eeks?)?$/i, WEEK_MS],
]

/**
 * Parses a time stamp of the API (RFC 3339) into milliseconds since 1970. Smaller fractions are cut off. Returns 0 if
 * the text is missing or not a time, and for Go's zero time, which the API sends for events that have not happened.
 */
export function parseTime(text: string | undefined): number {
  if (text === undefined || !RFC_3339.test(text)) return 0
  return Math.max(0, Date.parse(text) || 0)
}

const RFC_3339 = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$/

/** An estimated duration, without false precision: `a moment`, `6 s`, `1 min 20 s`, `12 min`. */
export function formatRoughDuration(ms: number): string {
  const seconds = Math.round(ms / SECOND_MS)
  if (seconds < 2) return A_MOMENT
  if (seconds < MINUTE_SECONDS) return `${seconds} s`
  if (seconds < 10 * MINUTE_SECONDS) {
    const rest = Math.floor((seconds % MINUTE_SECONDS) / 10) * 10
    return `${Math.floor(seconds / MINUTE_SECONDS)} min${rest === 0 ? '' : ` ${rest} s`}`
  }
  return `${Math.round(seconds / MINUTE_SECONDS)} min`
}

export const A_MOMENT = 'a moment'
