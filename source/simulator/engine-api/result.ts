import type { Answer } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'

export const EMPTY_RESULT: RouteResult = { kind: 'empty', status: 200 }
export const NO_CONTENT: RouteResult = { kind: 'empty', status: 204 }

export function jsonResult(value: unknown, status = 200): RouteResult {
  return { kind: 'json', status, value }
}

/** A JSON array of items that are JSON already. */
export function jsonListResult(items: readonly string[]): RouteResult {
  // The brackets are joined with the items. Adding them afterwards would copy up to 70 MB once more.
  const parts = items.length === 0 ? [''] : [...items]
  parts[0] = `[${parts[0]}`
  parts[parts.length - 1] += ']\n'
  return { kind: 'text', status: 200, text: parts.join(','), headers: { 'Content-Type': 'application/json' } }
}

export function errorResult(status: number, message: string): RouteResult {
  return jsonResult({ message }, status)
}

/** Returns the error of a refusal, or the rendered value. */
export function toResult<T>(answer: Answer<T>, render: (value: T) => RouteResult = jsonResult): RouteResult {
  return answer.ok ? render(answer.value) : errorResult(answer.refusal.status, answer.refusal.message)
}
