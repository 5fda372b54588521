import { isJsonObject } from '../../basics/objects.ts'
import { NOT_RECORDED } from '../../swarm/masking/masking.ts'
import type { Json } from '../patch.ts'
import type { NameReplacer } from './names.ts'
import type { ScrubText } from './scrub-text.ts'

/** The replacements in one recording. They are the same in all its lines. */
export type Replacers = {
  readonly names: NameReplacer
  readonly replaceSentences: ScrubText
  /** Returns PEM certificates that contain nothing of the given ones but their expiry times. */
  readonly replaceCertificates: (pem: string) => string
}

/**
 * Returns the replacement of a value from an engine, or undefined to leave the value out. A rule keeps only values that
 * it lists, so that new fields of the API reveal nothing. `parent`: the object with the value.
 */
export type Rule = (value: unknown, parent?: unknown) => Json | undefined

export const keepFlag: Rule = value => (typeof value === 'boolean' ? value : undefined)

export const keepNumber: Rule = value =>
  typeof value === 'bigint' || (typeof value === 'number' && Number.isFinite(value)) ? value : undefined

/** RFC 3339, as Go writes it. */
export const keepTime: Rule = value => (typeof value === 'string' && TIME.test(value) ? value : undefined)
const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:\d\d)$/

/** The numbers at the start of a version. The rest may contain a private name. */
export const keepVersion: Rule = value =>
  typeof value === 'string' ? /^v?\d{1,4}(?:\.\d{1,4}){0,3}/.exec(value)?.[0] : undefined

export const keepWord =
  (...words: readonly string[]): Rule =>
  value =>
    words.find(known => known === value)

export const replaceText =
  (replace: (text: string) => string | undefined): Rule =>
  value =>
    typeof value === 'string' ? replace(value) : undefined

/** Keeps the text that a recording contains instead of a list that is not recorded. */
export const keepNotRecordedSign: Rule = value =>
  Array.isArray(value) && value.length > 0 ? [NOT_RECORDED] : undefined

/** An object with these fields. A field that is null stays null. */
export function replaceFields(fields: Readonly<Record<string, Rule>>): Rule {
  const rules = Object.entries(fields)
  return value => {
    if (!isJsonObject(value)) return undefined
    const entries: [string, Json][] = []
    for (const [name, rule] of rules) {
      if (!Object.hasOwn(value, name)) continue
      const field = value[name] === null ? null : rule(value[name], value)
      if (field !== undefined) entries.push([name, field])
    }
    return Object.fromEntries(entries)
  }
}

export const replaceList =
  (rule: Rule): Rule =>
  value =>
    Array.isArray(value) ? value.map(element => rule(element)).filter(element => element !== undefined) : undefined

/** An object whose field names are data. Entries for which `nameOf` returns an empty name are left out. */
export const replaceEntries =
  (nameOf: (name: string) => string, rule: (name: string) => Rule): Rule =>
  value => {
    if (!isJsonObject(value)) return undefined
    const entries: [string, Json][] = []
    for (const [name, element] of Object.entries(value)) {
      const [newName, replaced] = [nameOf(name), rule(name)(element)]
      if (newName !== '' && replaced !== undefined) entries.push([newName, replaced])
    }
    return Object.fromEntries(entries)
  }
