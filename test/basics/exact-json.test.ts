import assert from 'node:assert/strict'
import { test } from 'node:test'
import { incrementCounter, parseExactJson } from '../../source/basics/exact-json.ts'

for (const [digits, value] of [
  ['9007199254740991', 9007199254740991],
  ['9007199254740992', 9007199254740992n],
  ['17667615201234567', 17667615201234567n],
  ['-9223372036854775808', -9223372036854775808n],
  ['18446744073709551615', 18446744073709551615n],
  ['1234567890123456.5', 1234567890123456.5],
  ['"a:17667615201234567"', 'a:17667615201234567'],
]) {
  test(`${digits} is read and written exactly`, () => {
    assert.deepEqual(parseExactJson(`{"a": ${digits}}`), { a: value })
    assert.equal(JSON.stringify({ a: value }), `{"a":${digits}}`)
  })
}

test('a large integer is exact wherever JSON allows a number, also beside long digits in texts', () => {
  const large = 9007199254740993n
  assert.equal(parseExactJson(`${large}`), large)
  for (const before of ['[', '[ ', '[\n\t', '[1,', '["",', '["ab12345678901234567",', '[7776000000000000,'])
    assert.equal(parseExactJson(`${before}${large}]`).at(-1), large, before)
  assert.deepEqual(parseExactJson(`{"a":${large}}`), { a: large })
})

test('a counter passes 2^53, and wraps around at 2^64', () => {
  assert.deepEqual([0, 2 ** 53 - 2, 2 ** 53 - 1, 2n ** 64n - 1n].map(incrementCounter), [1, 2 ** 53 - 1, 2n ** 53n, 0])
})
