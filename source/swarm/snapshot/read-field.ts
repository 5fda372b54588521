/**
 * Functions that read the fields of an untrusted answer. A field of the wrong type is treated like a missing field. The
 * types of the API describe what a daemon sends, but a broken proxy or a hostile server can send anything.
 */

import type { Integer } from '../../basics/exact-json.ts'
import { maskMessage } from '../masking/mask-message.ts'

/** Returns `{}` if the value is not an object. */
export const asObject = <T extends object>(value: T | null | undefined): Partial<T> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? value : {}

/** Returns `''` if the value is not a text, or longer than any name, message or label of a swarm can be. */
export const asText = (value: unknown): string =>
  typeof value === 'string' && value.length <= MAX_TEXT_LENGTH ? value : ''

/** Swarm accepts objects up to 1.5 MB, but the screen shows only one line of a text. */
const MAX_TEXT_LENGTH = 65_536

/** For errors and status messages, which can quote a password. It can't be recognised once the text is cut or wrapped. */
export const asMessage = (value: unknown): string => maskMessage(asText(value))

export const asNumber = (value: unknown, fallback = 0): number =>
  typeof value === 'bigint' || Number.isFinite(value) ? Number(value) : fallback

/** Like `asCount`, but keeps all 64 bits: for `ForceUpdate` and for durations. */
export const asUint64 = (value: unknown): Integer => (typeof value === 'bigint' && value > 0 ? value : asCount(value))

/** For counts, versions and bytes. Returns `fallback` for negative numbers and fractions. */
export const asCount = (value: unknown, fallback = 0): number =>
  Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : fallback

/** Returns the first of `words` if the value is not one of them. */
export const asOneOf = <W extends string>(value: unknown, words: readonly [W, ...W[]]): W =>
  words.find(word => word === value) ?? words[0]

export const asList = <T>(value: readonly T[] | null | undefined): readonly T[] => (Array.isArray(value) ? value : [])

export const asTexts = (value: readonly string[] | null | undefined): readonly string[] =>
  asList(value).map(asText).filter(Boolean)

/** Reads labels by name. A name can be any text, even `__proto__`, so read it with `getField`. */
export function asLabels(value: Readonly<Record<string, string>> | null | undefined): Readonly<Record<string, string>> {
  const entries = Object.entries(asObject(value))
  return entries.length === 0 ? NO_LABELS : Object.fromEntries(entries.map(([name, text]) => [name, asText(text)]))
}

const NO_LABELS: Readonly<Record<string, string>> = {}

/** Removes items without an ID and items with the ID of an earlier item, so that an ID selects exactly one item. */
export function dropDuplicates<T>(items: readonly T[], idOf: (item: T) => string): readonly T[] {
  const seen = new Set([''])
  return items.filter(item => !seen.has(idOf(item)) && seen.add(idOf(item)) !== undefined)
}

/** Returns the IDs of the objects in a list. Networks have `Id` instead of `ID`. */
export function readIds(list: readonly object[]): readonly string[] {
  return list.map(entry => {
    const { ID, Id } = asObject(entry as { readonly ID?: string; readonly Id?: string })
    return asText(ID ?? Id)
  })
}
