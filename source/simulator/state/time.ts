import type { World } from './world.ts'

/** Go's zero time, which engines send in place of a missing time. */
export const ZERO_TIME = '0001-01-01T00:00:00Z'

/** RFC 3339 in UTC, without trailing zeros in the fraction, as Go formats it. */
export function formatTime(world: World, at: number): string {
  const ms = Math.trunc(world.epochMs + at)
  const day = Math.floor(ms / DAY_MS)
  const msOfDay = ms - day * DAY_MS
  const seconds = Math.floor(msOfDay / 1_000)
  const clock = `${twoDigits(seconds / 3_600)}:${twoDigits((seconds / 60) % 60)}:${twoDigits(seconds % 60)}`
  return `${formatDay(day)}T${clock}${formatFraction(msOfDay % 1_000)}Z`
}

const DAY_MS = 86_400_000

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
  return (world.epochMs + at) * 1e6
}
