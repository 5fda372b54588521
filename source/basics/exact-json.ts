/**
 * A 64-bit integer of the Engine API: a bigint only if a number cannot hold it exactly. So `===` compares two of them,
 * and `Number()` prepares one for arithmetic. Ansible writes such values into `ForceUpdate`.
 */
export type Integer = number | bigint

/** Adds one to an unsigned counter. It wraps around, as in Go. */
export function incrementCounter(counter: Integer): Integer {
  const next = BigInt.asUintN(64, BigInt(counter) + 1n)
  return Number.isSafeInteger(Number(next)) ? Number(next) : next
}

export const isInteger = (value: unknown): value is Integer => typeof value === 'bigint' || Number.isInteger(value)

/** Like `JSON.parse`, but integers stay exact. `JSON.stringify` writes the same digits again. */
export function parseExactJson(text: string): unknown {
  // A reviver makes the parser several times slower.
  return LONG_DIGITS.test(text) && LARGE_NUMBER.test(text) ? JSON.parse(text, reviveInteger) : JSON.parse(text)
}

/** 2^53 has 16 digits. V8 searches for them much faster without a quantifier. */
const LONG_DIGITS = new RegExp('\\d'.repeat(16))

/** 2^53 begins with a 9. Most long runs of digits are in container IDs, or are the 90 days of `NodeCertExpiry`. */
const LARGE_NUMBER = /(?<![\w"])(?:9\d{15}|\d{17})/

function reviveInteger(_key: string, value: unknown, { source = '' }: { readonly source?: string } = {}): unknown {
  return typeof value === 'number' && !Number.isSafeInteger(value) && /^-?\d{1,20}$/.test(source)
    ? BigInt(source)
    : value
}

// Specs are serialised in many places, and without this method each of them would throw for a bigint.
Object.defineProperty(BigInt.prototype, 'toJSON', {
  value(this: bigint): unknown {
    return (JSON as JSON & { rawJSON(text: string): unknown }).rawJSON(String(this))
  },
  configurable: true,
  writable: true,
})
