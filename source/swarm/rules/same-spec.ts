import { getField, isJsonObject } from '../../basics/objects.ts'

/**
 * Compares two parts of a spec, as the engine sends them, by their meaning. The order of fields does not matter. Null
 * and an empty list mean the same as a missing field. An empty object, zero and false do not: Swarm compares pointers,
 * and replaces the tasks of a service if `Init` becomes false or `Resources` becomes `{}`.
 */
export function isSameSpec(one: unknown, other: unknown): boolean {
  if (one === other || (isMissing(one) && isMissing(other))) return true
  if (Array.isArray(one) && Array.isArray(other)) {
    return one.length === other.length && one.every((item, index) => isSameSpec(item, other[index]))
  }
  return (
    isJsonObject(one) &&
    isJsonObject(other) &&
    Object.keys(one).every(key => isSameSpec(one[key], getField(other, key))) &&
    Object.keys(other).every(key => Object.hasOwn(one, key) || isMissing(other[key]))
  )
}

/** A key for maps. Parts of specs have the same one if `isSameSpec` is true for them. */
export function identifySpec(part: unknown): string {
  if (Array.isArray(part)) return `[${part.map(identifySpec)}]`
  if (!isJsonObject(part)) return JSON.stringify(part)
  const keys = Object.keys(part).filter(key => !isMissing(part[key]))
  return `{${keys.toSorted().map(key => `${key}:${identifySpec(part[key])}`)}}`
}

const isMissing = (value: unknown): boolean =>
  value === undefined || value === null || (Array.isArray(value) && value.length === 0)
