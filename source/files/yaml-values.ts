import { z } from 'zod'
import { parseBoolean, parseChance, parseMemory, parseNumber } from '../basics/amounts.ts'
import { parseDuration } from '../basics/durations.ts'
import { MILLISECOND_NS } from '../basics/time-units.ts'

/**
 * A schema for a text that `parse` converts. `expected` completes the error message `NAME should be …`. `parse` returns
 * null for a text that is not valid.
 */
export function textSchema<T>(expected: string, parse: (text: string) => T | null) {
  return z.string().transform((text, context) => {
    const value = parse(text)
    if (value !== null) return value
    context.addIssue({ code: 'custom', message: `should be ${expected}, not ${quoteForMessage(text)}` })
    return z.NEVER
  })
}

export const nonEmptyText = textSchema('some text', text => (text === '' ? null : text))
export const labelText = z.string()

/** Milliseconds. */
export const durationMs = textSchema('a duration like 250ms, 10s or 1m30s', text => rejectNegative(parseDuration(text)))
/** Milliseconds. Times before the start are negative. */
export const timeOffsetMs = textSchema('a time like 10s or 1m30s, or -3h for a time before the start', parseDuration)
export const durationNs = durationMs.transform(ms => ms * MILLISECOND_NS)
export const memoryBytes = textSchema('an amount of memory with a unit, like 256MiB or 8GiB', parseMemory)
export const nanoCpus = textSchema('a number of CPUs like 4 or 0.25', text => {
  const cpus = parseNumber(text)
  return cpus === null || cpus > 10_000 ? null : Math.round(cpus * 1e9)
})
export const chance = textSchema('a number from 0 to 1, like 0.25', parseChance)
export const booleanText = textSchema('true or false', parseBoolean)

export function integerBetween(min: number, max: number) {
  return textSchema(`a whole number from ${min} to ${max}`, text => {
    const number = /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN
    return number >= min && number <= max ? number : null
  })
}

/** Accepts the words in any letter case. `words` are in lower case. */
export function enumOf<const Words extends readonly string[]>(words: Words) {
  return textSchema(
    `one of ${words.join(', ')}`,
    (text): Words[number] | null => words.find(word => word === text.toLowerCase()) ?? null,
  )
}

/** A list with at least one entry. A single entry needs no brackets. */
export function nonEmptyListOf<T extends z.ZodType>(entry: T) {
  return z.preprocess(value => (typeof value === 'string' && value !== '' ? [value] : value), z.array(entry).min(1))
}

/** A list that can be empty. A single entry needs no brackets. */
export function possiblyEmptyListOf<T extends z.ZodType>(entry: T) {
  return z.preprocess(
    value => (typeof value === 'string' ? [value].filter(text => text !== '') : value),
    z.array(entry),
  )
}

/**
 * A map with these keys. The message about an unknown key contains the known keys, from which `explainSchemaIssue`
 * makes a suggestion.
 */
export function mapWithKeys<Shape extends z.ZodRawShape>(shape: Shape) {
  return z.strictObject(shape, {
    error: issue => (issue.code === 'unrecognized_keys' ? Object.keys(shape).join(' ') : undefined),
  })
}

/** A map whose keys are names that the user chooses. */
export function mapByName<T extends z.ZodType>(value: T) {
  return z.preprocess(input => (input === '' ? {} : input), z.record(z.string(), value))
}

export function quoteForMessage(text: string): string {
  return JSON.stringify(text.length > 40 ? `${text.slice(0, 39)}…` : text)
}

function rejectNegative(ms: number | null): number | null {
  return ms === null || ms < 0 ? null : ms
}
