import { parseExactJson } from './exact-json.ts'

export type JsonObject = Readonly<Record<string, unknown>>

export const isObjectOrArray = (value: unknown): value is JsonObject => typeof value === 'object' && value !== null

export const isJsonObject = (value: unknown): value is JsonObject => isObjectOrArray(value) && !Array.isArray(value)

/** Parses JSON. Returns `null` if the text is not JSON. */
export function parseJsonOrNull(text: string): unknown {
  try {
    return parseExactJson(text)
  } catch {
    return null
  }
}

/** Reads a field whose name comes from outside. Every object inherits fields such as `constructor`. */
export function getField<Value>(fields: Readonly<Record<string, Value>>, name: string): Value | undefined {
  return Object.hasOwn(fields, name) ? fields[name] : undefined
}

/** Sets a field whose name comes from outside. Assigning to `__proto__` would change the prototype instead. */
export function setField<Value>(fields: Record<string, Value>, name: string, value: Value): void {
  if (name !== '__proto__') fields[name] = value
  else Object.defineProperty(fields, name, { value, enumerable: true, writable: true, configurable: true })
}

/** Sorts the fields by their names, as Go prints a map. */
export function sortFields<Value>(fields: Readonly<Record<string, Value>>): Readonly<Record<string, Value>> {
  return Object.fromEntries(Object.entries(fields).toSorted(([one], [other]) => (one < other ? -1 : 1)))
}

/** Compares two lists item by item, by identity if `isSame` is not given. */
export function isSameList<Item>(
  before: readonly Item[],
  after: readonly Item[],
  isSame: (was: Item, is: Item) => boolean = Object.is,
): boolean {
  return before.length === after.length && after.every((item, index) => isSame(before[index] as Item, item))
}

/**
 * Compares lists and plain objects by their content. Parts that are the same objects are not entered. Parts below
 * `MAX_DEPTH` count as different, so that an answer of an engine cannot overflow the stack.
 */
export const isSameData = (one: unknown, other: unknown): boolean => isSameToDepth(one, other, MAX_DEPTH)

const MAX_DEPTH = 200

function isSameToDepth(one: unknown, other: unknown, depth: number): boolean {
  if (Object.is(one, other)) return true
  if (depth === 0) return false
  const isSamePart = (was: unknown, is: unknown) => isSameToDepth(was, is, depth - 1)
  if (Array.isArray(one) && Array.isArray(other)) return isSameList(one, other, isSamePart)
  if (!isPlainObject(one) || !isPlainObject(other)) return false
  const names = Object.keys(one)
  return isSameList(names, Object.keys(other)) && names.every(name => isSamePart(one[name], other[name]))
}

const isPlainObject = (value: unknown): value is JsonObject =>
  isJsonObject(value) && Object.getPrototypeOf(value) === Object.prototype

/**
 * A table without a prototype, for keys that come from outside. With thousands of keys, V8 also fills it faster than
 * `{}`.
 */
export function newRecord<T>(entries: Iterable<readonly [string, T]> = []): Record<string, T> {
  const record: Record<string, T> = Object.create(null)
  for (const [key, value] of entries) record[key] = value
  return record
}

/**
 * Accepts 1 to 64 digits and letters. Swarm's own IDs have 25. A text like `constructor` is refused, because every
 * object has that key.
 */
export const isId = (id: unknown): id is string =>
  typeof id === 'string' && /^[0-9a-z]{1,64}$/i.test(id) && !(id in Object.prototype)
