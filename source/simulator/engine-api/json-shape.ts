import { type Integer, isInteger } from '../../basics/exact-json.ts'
import { isJsonObject } from '../../basics/objects.ts'

/**
 * Reads a JSON value as Go's `encoding/json` reads it into a type. Field names match in any letter case, unknown fields
 * are ignored, and `null` counts as missing. A value of the wrong type is reported with Go's error message. Empty
 * values are omitted from the result, as Go omits them when it writes the value again.
 *
 * Source: Go encoding/json/decode.go
 */
export type Shape<T> = (value: unknown, context: ReadContext, path: string) => T | undefined

/** The state of one `readShape` call. `problem`: the first error. Like Go, reading continues after it. */
type ReadContext = { readonly root: string; problem: string | null }

/** `root`: Go's name of the type. `problem`: Go's error message; null if all values have the right type. */
export function readShape<T>(
  shape: Shape<T>,
  root: string,
  value: unknown,
): { readonly value: T | undefined; readonly problem: string | null } {
  const context: ReadContext = { root, problem: null }
  return { value: shape(value, context, ''), problem: context.problem }
}

export const goString: Shape<string> = (value, context, path) => {
  if (typeof value === 'string') return value === '' ? undefined : value
  return reportMismatch(value, context, path, 'string')
}

export const goBool: Shape<boolean> = (value, context, path) => {
  if (typeof value === 'boolean') return value || undefined
  return reportMismatch(value, context, path, 'bool')
}

export const goInt64 = integer('int64', -(2 ** 63), 2 ** 63)
export const goUint64 = integer('uint64', 0, 2 ** 64)
export const goUint32 = integer('uint32', 0, 2 ** 32) as Shape<number>
export const goDuration = integer('time.Duration', -(2 ** 63), 2 ** 63)

export const goFloat32: Shape<number> = (value, context, path) => {
  if (typeof value === 'bigint') return Number(value)
  if (typeof value === 'number' && Number.isFinite(value)) return value === 0 ? undefined : value
  return reportMismatch(value, context, path, 'float32')
}

/** Go's `[]byte`. The base64 text is checked and stays encoded. */
export const goBytes: Shape<string> = (value, context, path) => {
  if (typeof value !== 'string') return reportMismatch(value, context, path, '[]uint8')
  const clean = value.replace(/[\r\n]/g, '')
  if (!/^[A-Za-z0-9+/]*={0,2}$/.test(clean) || clean.length % 4 !== 0) {
    const invalidAt = clean.search(/[^A-Za-z0-9+/]/)
    context.problem ??= `illegal base64 data at input byte ${invalidAt < 0 ? clean.length - (clean.length % 4) : invalidAt}`
  }
  return clean === '' ? undefined : clean
}

/** A Go pointer to a simple value. It keeps `0`, `false` and `''`, which other fields omit. */
export function goPointer<T extends Integer | boolean | string>(shape: Shape<T>): Shape<T> {
  return (value, context, path) => {
    const read = shape(value, context, path)
    if (read !== undefined || value === null || value === undefined) return read
    return value === 0 || value === false || value === '' ? (value as T) : undefined
  }
}

/** `name`: Go's name of the item type. */
export function goSlice<T>(name: string, itemShape: Shape<T>): Shape<readonly T[]> {
  return (value, context, path) => {
    if (!Array.isArray(value)) return reportMismatch(value, context, path, `[]${name}`)
    const items = value.map(item => itemShape(item, context, path)).filter(item => item !== undefined)
    return items.length === 0 ? undefined : items
  }
}

/** Keeps empty strings, which `goSlice('string', goString)` would omit. */
export const goStrings: Shape<readonly string[]> = goSlice('string', (value, context, path) => {
  if (value === null) return ''
  return typeof value === 'string' ? value : reportMismatch(value, context, path, 'string')
})

/** `name`: Go's name of the value type. Keys can be any text, even `__proto__`. */
export function goMap<T>(name: string, itemShape: Shape<T>): Shape<Readonly<Record<string, T>>> {
  return (value, context, path) => {
    if (!isJsonObject(value)) return reportMismatch(value, context, path, `map[string]${name}`)
    const entries = Object.entries(value).map(([key, item]) => [key, itemShape(item, context, path)] as const)
    const kept = entries.filter((entry): entry is [string, T] => entry[1] !== undefined)
    return kept.length === 0 ? undefined : Object.fromEntries(kept)
  }
}

export const goStringMap: Shape<Readonly<Record<string, string>>> = goMap('string', (value, context, path) => {
  if (value === null) return ''
  return typeof value === 'string' ? value : reportMismatch(value, context, path, 'string')
})

type Fields = Readonly<Record<string, Shape<unknown>>>
type Struct<F extends Fields> = { readonly [K in keyof F]?: F[K] extends Shape<infer T> ? T : never }

/**
 * The result has its fields in the order of `fields`. An object without known fields becomes `{}` and is not omitted.
 */
export function goStruct<F extends Fields>(name: string, fields: F): Shape<Struct<F>> {
  const known = Object.entries(fields).map(([field, shape], position) => ({ field, shape, position }))
  const byName = new Map(
    known.flatMap(entry => [[entry.field, entry] as const, [entry.field.toLowerCase(), entry] as const]),
  )
  return (value, context, path) => {
    if (!isJsonObject(value)) return reportMismatch(value, context, path, name)
    const found: unknown[] = []
    for (const key in value) {
      const entry = byName.get(key) ?? byName.get(key.toLowerCase())
      const read = entry?.shape(value[key], context, joinPath(path, entry.field))
      if (entry !== undefined && read !== undefined) found[entry.position] = read
    }
    const result: Record<string, unknown> = {}
    for (const { field, position } of known) if (found[position] !== undefined) result[field] = found[position]
    return result as Struct<F>
  }
}

function integer(name: string, min: number, limit: number): Shape<Integer> {
  return (value, context, path) => {
    if (isInteger(value) && value >= min && value < limit) {
      return value === 0 ? undefined : value
    }
    return reportMismatch(value, context, path, name)
  }
}

function reportMismatch(value: unknown, context: ReadContext, path: string, type: string): undefined {
  if (value === null || value === undefined) return undefined
  const target = path === '' ? `Go value of type ${type}` : `Go struct field ${context.root}.${path} of type ${type}`
  context.problem ??= `json: cannot unmarshal ${describeValue(value)} into ${target}`
  return undefined
}

function describeValue(value: unknown): string {
  if (Array.isArray(value)) return 'array'
  if (typeof value === 'number' || typeof value === 'bigint') return `number ${value}`
  return typeof value === 'boolean' ? 'bool' : typeof value
}

function joinPath(path: string, field: string): string {
  return path === '' ? field : `${path}.${field}`
}
