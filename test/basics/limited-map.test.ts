import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LimitedMap } from '../../source/basics/limited-map.ts'

function keysAfter(keys: string) {
  const map = new LimitedMap(3)
  for (const key of keys) map.set(key, true)
  return [...map.keys()].join('')
}

test('a full map drops the key that was set longest ago', () => {
  assert.deepEqual(['abc', 'abcd', 'abcb', 'abcad'].map(keysAfter), ['abc', 'bcd', 'acb', 'cad'])
})
