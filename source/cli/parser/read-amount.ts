import { parseDuration } from '../../basics/durations.ts'
import { HOUR_MS, SECOND_MS } from '../../basics/time-units.ts'
import { UsageError } from './parse-flags.ts'

/** Returns `defaultValue` without a text. */
export function readNumber<Default extends number | null>(
  name: string,
  text: string | undefined,
  { defaultValue, min, max, unit, isWhole = false }: Limits<Default>,
): number | Default {
  if (text === undefined) return defaultValue
  const number = text.trim() === '' ? Number.NaN : Number(text)
  if (number >= min && number <= max && (!isWhole || Number.isInteger(number))) return number
  throw new UsageError(`${name} must be ${min} to ${max} ${unit}, not "${text}"`)
}

type Limits<Default> = {
  readonly defaultValue: Default
  readonly min: number
  readonly max: number
  readonly unit: string
  readonly isWhole?: boolean
}

/** Reads a duration such as `1m30s`, or a number of seconds. Returns milliseconds, or `defaultMs` without a text. */
export function readDuration<Default extends number | null>(
  name: string,
  text: string | undefined,
  { defaultMs, minMs, maxMs }: { readonly defaultMs: Default; readonly minMs: number; readonly maxMs: number },
): number | Default {
  if (text === undefined) return defaultMs
  const seconds = text.trim() === '' ? Number.NaN : Number(text)
  const ms = Number.isNaN(seconds) ? parseDuration(text) : Math.round(seconds * SECOND_MS)
  if (ms !== null && ms >= minMs && ms <= maxMs) return ms
  const limits = `from ${formatLimit(minMs)} to ${formatLimit(maxMs)}`
  throw new UsageError(`${name} must be a duration ${limits}, like 30s or 1m30s, not "${text}"`)
}

const formatLimit = (ms: number): string => (ms >= HOUR_MS ? `${ms / HOUR_MS}h` : `${ms / SECOND_MS}s`)
