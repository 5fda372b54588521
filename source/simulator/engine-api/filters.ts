import type { Labels } from '../../swarm/api/field.ts'
import { type Filters, hasLabel } from '../events/filters.ts'
import { type Answer, granted, refused } from '../state/answer.ts'

/**
 * Reads `?filters=` in either format, `{"role":{"manager":true}}` and `{"role":["manager"]}`.
 * Source: moby/moby api/types/filters/parse.go
 */
export function readFilters(
  call: { readonly query: URLSearchParams },
  accepted: readonly string[] | 'any',
): Answer<Filters> {
  const text = call.query.get('filters') ?? ''
  if (text === '') return granted({})
  const filters = parseFilters(text)
  if (filters === null) return refused(400, 'invalid filter')
  const unknown = accepted === 'any' ? undefined : Object.keys(filters).find(key => !accepted.includes(key))
  if (unknown !== undefined) return refused(400, `invalid filter '${unknown}'`)
  return granted(filters)
}

/**
 * Returns `null` if the client has not set the filter.
 * Source: moby/moby api/types/filters/parse.go (GetBoolOrDefault)
 */
export function readBooleanFilter(filters: Filters, key: string): Answer<boolean | null> {
  const values = filters[key]
  if (values === undefined) return granted(null)
  const isTrue = values.includes('1') || values.includes('true')
  const isFalse = values.includes('0') || values.includes('false')
  if (isTrue !== isFalse) return granted(isTrue)
  return refused(400, `invalid filter '${key}${values.length === 0 ? '' : `=[${values.join(' ')}]`}'`)
}

/** All labels must match. Source: moby/swarmkit manager/controlapi/common.go (filterMatchLabels) */
export function matchesLabels(filters: Filters, key: string, labels: Labels): boolean {
  return (filters[key] ?? []).every(label => label === '' || hasLabel(labels, label.replace(/=$/, '')))
}

function parseFilters(text: string): Filters | null {
  try {
    const value: unknown = JSON.parse(text)
    if (value === null) return {}
    if (typeof value !== 'object' || Array.isArray(value)) return null
    const entries = Object.entries(value)
    const isSet = entries.every(([, values]) => isRecordOfBooleans(values))
    const isList = entries.every(([, values]) => isArrayOfStrings(values))
    if (!isSet && !isList) return null
    return Object.fromEntries(entries.map(([key, values]) => [key, isSet ? Object.keys(values ?? {}) : (values ?? [])]))
  } catch {
    return null
  }
}

function isRecordOfBooleans(values: unknown): boolean {
  if (values === null) return true
  return (
    typeof values === 'object' &&
    !Array.isArray(values) &&
    Object.values(values).every(flag => flag === null || typeof flag === 'boolean')
  )
}

function isArrayOfStrings(values: unknown): boolean {
  return values === null || (Array.isArray(values) && values.every(one => typeof one === 'string'))
}
