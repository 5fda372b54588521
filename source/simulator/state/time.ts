import {
  DAY_MS,
  HOUR_MINUTES,
  HOUR_SECONDS,
  MILLISECOND_NS,
  MINUTE_SECONDS,
  SECOND_MS,
} from '../../basics/time-units.ts'
import type { World } from './world.ts'

/** Go's zero time, which engines send in place of a missing time. */
export const ZERO_TIME = '0001-01-01T00:00:00Z'

/** RFC 3339 in UTC, without trailing zeros in the fraction, as Go formats it. */
export function formatTime(world: World, at: number): string {
  const ms = Math.trunc(world.epochMs + at)
  const day = Math.floor(ms / DAY_MS)
  const msOfDay = ms - day * DAY_MS
  const seconds = Math.floor(msOfDay / SECOND_MS)
  const clock = `${twoDigits(seconds / HOUR_SECONDS)}:${twoDigits((seconds / MINUTE_SECONDS) % HOUR_MINUTES)}:${twoDigits(seconds % MINUTE_SECONDS)}`
  return `${formatDay(day)}T${clock}${formatFraction(msOfDay % SECOND_MS)}Z`
}

let lastDay = { day: Number.NaN, text: '' }

/** `toISOString` is slow, and a list of 100,000 tasks has 300,000 times, most of them on the same day. */
function formatDay(day: number): string {
  if (day !== lastDay.day) lastDay = { day, text: new Date(day * DAY_MS).toISOString().replace(/T.*/, '') }
  return lastDay.text
}

function twoDigits(value: number): string {
  return `${value < 10 ? '0' : ''}${Math.floor(value)}`
}

function formatFraction(ms: number): string {
  if (ms === 0) return ''
  if (ms % 100 === 0) return `.${ms / 100}`
  return `.${twoDigits(ms / 10)}${ms % 10 || ''}`
}

/**
 * Nanoseconds since 1970. They exceed the safe integers, but are printed without loss because the milliseconds are
 * whole.
 */
export function unixNanoseconds(world: World, at: number): number {
  return (world.epochMs + at) * MILLISECOND_NS
}
