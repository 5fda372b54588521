import { isJsonObject, isSameList, type JsonObject, setField } from '../basics/objects.ts'

export type Json = null | boolean | number | bigint | string | readonly Json[] | { readonly [key: string]: Json }

/**
 * The difference between two JSON values. `is` replaces the whole value. Otherwise the value is an object: `set` has a
 * patch for each new or changed field, and `gone` lists the removed fields.
 */
export type Patch =
  { readonly is: Json } | { readonly set?: Readonly<Record<string, Patch>>; readonly gone?: readonly string[] }

/**
 * Returns the patch that turns `before` into `after`, or `null` if they are equal. Both are JSON values, in which an
 * undefined field counts as missing. A changed list is replaced as a whole.
 *
 * An object that is the same in both values is skipped. So two states of a large swarm are compared quickly if they
 * share their unchanged objects.
 */
export function diffJson(before: unknown, after: unknown): Patch | null {
  if (before === after) return null
  if (isJsonObject(before) && isJsonObject(after)) return diffFields(before, after)
  if (Array.isArray(before) && Array.isArray(after) && isSameList(before, after, isSameJson)) return null
  return { is: after as Json }
}

function diffFields(before: JsonObject, after: JsonObject): Patch | null {
  const set: Record<string, Patch> = {}
  let differs = false
  let keptCount = 0
  for (const key of Object.keys(after)) {
    const value = after[key]
    if (value === undefined) continue
    const isNew = !hasField(before, key)
    if (!isNew) keptCount += 1
    const patch = isNew ? { is: value as Json } : diffJson(before[key], value)
    if (patch === null) continue
    setField(set, key, patch)
    differs = true
  }
  const old = Object.keys(before)
  const gone = keptCount === old.length ? [] : old.filter(key => hasField(before, key) && !hasField(after, key))
  if (!differs && gone.length === 0) return null
  return { ...(differs ? { set } : {}), ...(gone.length === 0 ? {} : { gone }) }
}

const isSameJson = (before: unknown, after: unknown): boolean => diffJson(before, after) === null

/**
 * Returns the value with the patch applied. Unchanged parts are the same objects as before. A patch from a file must be
 * checked first: the result can have any shape, whatever `Value` says.
 */
export function applyPatch<Value>(before: Value, patch: Patch): Value {
  if ('is' in patch) return patch.is as Value
  const old: JsonObject = isJsonObject(before) ? before : {}
  const set = Object.entries(patch.set ?? {}).flatMap(([key, inner]) => {
    const value = applyPatch(hasField(old, key) ? old[key] : undefined, inner)
    return hasField(old, key) && value === old[key] ? [] : [[key, value] as const]
  })
  const gone = (patch.gone ?? []).filter(key => hasField(old, key))
  if (set.length === 0 && gone.length === 0) return old as Value
  const copy: Record<string, unknown> = { ...old }
  for (const [key, value] of set) setField(copy, key, value)
  for (const key of gone) delete copy[key]
  return copy as Value
}

const hasField = (fields: JsonObject, key: string): boolean => Object.hasOwn(fields, key) && fields[key] !== undefined
