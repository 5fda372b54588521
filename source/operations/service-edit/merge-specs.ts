import { getField, isJsonObject, type JsonObject } from '../../basics/objects.ts'
import type { Field } from '../../swarm/api/field.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { SERVICE_SPEC } from '../../swarm/api/service-spec.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { asObject } from '../../swarm/snapshot/read-field.ts'
import type { Service } from '../../swarm/snapshot/service.ts'

/** The spec with which an edit began, and the edited one. Both contain secrets: never show or store them. */
export type SpecEdit = { readonly before: ApiServiceSpec; readonly after: ApiServiceSpec }

/** The names of fields and the indexes of items that lead to a part of a spec. */
export type SpecPath = readonly (string | number)[]

/** `conflicts`: the parts that someone else has changed too, in another way. `spec` has the edited values there. */
export type MergedSpec = { readonly spec: ApiServiceSpec; readonly conflicts: readonly SpecPath[] }

/** Makes the changes of an edit in the present spec of the service. All other parts stay as they are there. */
export function mergeEdit({ before, after }: SpecEdit, present: ApiServiceSpec): MergedSpec {
  const conflicts: SpecPath[] = []
  return { spec: merge([before, after, present], SERVICE_SPEC, []) as ApiServiceSpec, conflicts }

  function merge(versions: readonly unknown[], field: Field | undefined, path: SpecPath): unknown {
    const [base, ours, theirs] = versions
    if (isSameSpec(base, ours) || isSameSpec(ours, theirs)) return theirs
    if (isSameSpec(base, theirs)) return ours
    if (field?.type === 'list' || field?.type === 'variables') return mergeItems(versions, field, path)
    if (isJsonObject(ours) && isJsonObject(theirs)) {
      const entries = Object.keys({ ...theirs, ...ours }).map(name => {
        const parts = versions.map(version => readPath(version, [name]))
        return [name, merge(parts, findInnerField(field, name), [...path, name])]
      })
      return Object.fromEntries(entries.filter(([, value]) => value !== undefined))
    }
    conflicts.push(path)
    return ours
  }

  function mergeItems(versions: readonly unknown[], field: Field, path: SpecPath): readonly unknown[] {
    const groups = versions.map(list => Map.groupBy(Array.isArray(list) ? list : [], item => nameItem(item, field)))
    const names = new Set(groups.toReversed().flatMap(group => [...group.keys()]))
    const hasItemOnlyIn = (own: (typeof groups)[number]): boolean =>
      [...own.keys()].some(name => groups.every(other => other === own || !other.has(name)))
    // Both sides have replaced the same item, each by another one.
    if (groups.every(hasItemOnlyIn)) conflicts.push(path)
    return [...names].flatMap(name => {
      const items = groups.map(group => group.get(name))
      return merge(items, undefined, path) ?? []
    })
  }
}

/** Identifies an item of a list when its position or its value changes. */
export function nameItem(item: unknown, list: Field | undefined): string {
  if (list?.type === 'variables' && typeof item === 'string') return nameOfVariable(item)
  const naming = list?.type === 'list' ? list.namedBy : []
  return JSON.stringify(naming.length === 0 ? item : naming.map(name => readPath(item, [name])))
}

export const nameOfVariable = (variable: string): string => variable.replace(/=.*/s, '')

export const findInnerField = (field: Field | undefined, name: string): Field | undefined =>
  field?.type === 'struct' ? getField(field.fields, name) : undefined

/** The smallest parts that differ. A list with another length is one part. */
export function listChangedPaths(before: unknown, after: unknown): readonly SpecPath[] {
  if (isSameSpec(before, after)) return []
  const listInner = (key: string | number): readonly SpecPath[] =>
    listChangedPaths(readPath(before, [key]), readPath(after, [key])).map(path => [key, ...path])
  if (isJsonObject(before) && isJsonObject(after)) return Object.keys({ ...after, ...before }).flatMap(listInner)
  const isSameLength = Array.isArray(before) && Array.isArray(after) && before.length === after.length
  return isSameLength ? after.flatMap((_, index) => listInner(index)) : [[]]
}

export const readPath = (value: unknown, path: SpecPath): unknown =>
  path.reduce(
    (part, key) => (typeof part === 'object' && part !== null ? getField(part as JsonObject, String(key)) : undefined),
    value,
  )

/** Returns a copy with this value. `undefined` removes a field. */
export const writePath = (spec: ApiServiceSpec, path: SpecPath, value: unknown): ApiServiceSpec =>
  replacePart(spec, path, value) as ApiServiceSpec

function replacePart(whole: unknown, [key, ...rest]: SpecPath, value: unknown): unknown {
  if (key === undefined) return value
  const part = replacePart(readPath(whole, [key]), rest, value)
  if (Array.isArray(whole)) return whole.with(Number(key), part)
  const fields = Object.entries({ ...(isJsonObject(whole) && whole), [key]: part })
  return Object.fromEntries(fields.filter(([, inner]) => inner !== undefined))
}

export const specOf = ({ specs }: Service): ApiServiceSpec => asObject(specs.present as ApiServiceSpec)
