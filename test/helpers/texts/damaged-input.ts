import assert from 'node:assert/strict'
import * as fc from 'fast-check'

/** One of these valid samples with up to three faults. A fault can leave the sample valid. */
export const damagedBytes = (samples: readonly (string | Buffer)[]): fc.Arbitrary<Buffer> =>
  fc
    .tuple(fc.constantFrom(...samples), fc.array(anyDamage, { minLength: 1, maxLength: 3 }))
    .map(([sample, damages]) => Buffer.from(damages.reduce(applyDamage, toByteText(sample)), 'latin1'))

export const damagedText = (samples: readonly string[]): fc.Arbitrary<string> => damagedBytes(samples).map(String)

/** Without `noBias`, many positions are near the start. */
const anyPosition = fc.noBias(fc.nat())

export const anyCuts = fc.array(anyPosition, { maxLength: 8 })

/** Splits the bytes at these positions, which wrap around at the end. */
export function splitIntoChunks(bytes: Buffer, cuts: readonly number[]): readonly Buffer[] {
  const places = [...new Set([0, ...cuts.map(cut => cut % (bytes.length + 1)), bytes.length])].toSorted((a, b) => a - b)
  return places.slice(1).map((end, index) => bytes.subarray(places[index], end))
}

/** Asserts that a message has words, and no trace of JavaScript. It has one line if `input` has one. */
export function assertClearSentence(message: string, input = ''): void {
  assert.match(message, /\w+ \S+ \S/)
  assert.doesNotMatch(message, TRACES)
  if (!/\n|\\n/.test(input)) assert.doesNotMatch(message, /\n/)
}

const TRACES =
  /undefined|NaN|Infinity|\[object|\[native code|[a-z]Error\b|Cannot read|is not (?:a function|iterable)|\n +at /

/** Asserts that a result has no value that JSON would lose, such as `NaN` or a method of `Object.prototype`. */
export function assertPlainData(result: unknown): void {
  JSON.stringify(result, (key, value) => {
    const isLost = typeof value === 'number' ? !Number.isFinite(value) : typeof value === 'function'
    assert.ok(!isLost && value !== Object.prototype, `The result has an invalid value in "${key}"`)
    return value
  })
}

const ODD_NAMES = ['__proto__', 'constructor', 'toString']
const ODD_NUMBERS = ['0', '-1', '0.5', '1e999', '4294967296', '9'.repeat(25), '9'.repeat(400)]
const ODD_VALUES = ['null', 'true', '""', '[]', '[null]', '{}', '{"toString":1}', '{"__proto__":{}}', '"constructor"']
const ODD_SIGNS = [...' \n\r\t\0\u001b"\'`\\/=,:.@%$#-+()[]{}蜂🐝\ufeff']

const damageOf = (kind: string, texts: readonly string[] = ['']) =>
  fc.record({ kind: fc.constant(kind), at: anyPosition, other: anyPosition, text: fc.constantFrom(...texts) })

const anyDamage = fc.oneof(
  damageOf('cut'),
  damageOf('splice'),
  damageOf('flip'),
  damageOf('insert', ODD_SIGNS),
  damageOf('word', ['', ...ODD_NAMES]),
  damageOf('number', ODD_NUMBERS),
  damageOf('value', [...ODD_VALUES, ...ODD_NUMBERS]),
)

/** A `value` is a string, a number, or a flat list or object of JSON. */
const REPLACED_PARTS = {
  word: /[a-z_]+/gi,
  number: /\d+/g,
  value: /(?<=[:,[ =])(?:"[^"]*"(?!:)|[\w.]+|[[{][^[\]{}]*[\]}])/g,
}

/** Has one character for each byte, so that a fault can split a character of UTF-8. */
const toByteText = (sample: string | Buffer): string => Buffer.from(sample).toString('latin1')

function applyDamage(bytes: string, { kind, at, other, text }): string {
  const start = at % (bytes.length + 1)
  const before = bytes.slice(0, start)
  switch (kind) {
    case 'cut':
      return before
    // Drops or repeats a part.
    case 'splice':
      return before + bytes.slice(other % (bytes.length + 1))
    case 'flip':
      return before + String.fromCharCode(bytes.charCodeAt(start) ^ (1 << (other % 8))) + bytes.slice(start + 1)
    case 'insert':
      return before + toByteText(text) + bytes.slice(start)
    default: {
      const parts = [...bytes.matchAll(REPLACED_PARTS[kind])]
      const part = parts[at % parts.length]
      return part === undefined ? bytes : bytes.slice(0, part.index) + text + bytes.slice(part.index + part[0].length)
    }
  }
}
