import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { compareNaturally, findClosestWord } from '../../source/basics/text.ts'
import { seeded } from '../helpers/properties.ts'

const WORDS = ['memory', 'cpus', 'role', 'name', 'max-per-node']

test('finds the word that was probably meant', () => {
  const meant = ['memroy', 'Memory', 'cpu', 'roles', 'nmae', 'max-per-nodes'].map(word => findClosestWord(word, WORDS))
  assert.deepEqual(meant, ['memory', 'memory', 'cpus', 'role', 'name', 'max-per-node'])
})

test('a swap of two letters is closer than any other edit', () => {
  assert.equal(findClosestWord('sotp', ['top', 'sort', 'stop']), 'stop')
  assert.equal(findClosestWord('puase', ['pulse', 'pause']), 'pause')
  assert.equal(findClosestWord('sp', ['ls', 'ps']), 'ps')
})

test('finds nothing for a word that is too different', () => {
  for (const word of ['', 'x', 'disk', 'replicas', 'max']) assert.equal(findClosestWord(word, WORDS), null, word)
})

const ASCENDING: readonly (readonly string[])[] = [
  ['web.1', 'web.2', 'web.10'],
  ['w1', 'w2', 'w02', 'w002', 'w10'],
  ['', '0', '00', 'a', 'a0', 'a00', 'a1', 'a1b', 'ab'],
  ['ab1', 'abc1'],
  ['Z', 'a', 'z', 'é', '\uffee', '😀'],
  ['1.9', '1.10', '1.010'],
  ['n99999999999999999998', 'n99999999999999999999', 'n100000000000000000000'],
]

for (const texts of ASCENDING) {
  test(texts.join(' < '), () => {
    assert.deepEqual(texts.toReversed().sort(compareNaturally), texts)
  })
}

test('the order is consistent: antisymmetric and transitive, and only equal texts compare as equal', async () => {
  const text = fc.stringMatching(/^[a0-2.]{0,6}$/)
  await fc.assert(
    fc.property(text, text, text, (a, b, c) => {
      assert.equal(Math.sign(compareNaturally(a, b)), -Math.sign(compareNaturally(b, a)) || 0)
      assert.equal(compareNaturally(a, b) === 0, a === b)
      const [first = '', , last = ''] = [a, b, c].sort(compareNaturally)
      assert.ok(compareNaturally(first, last) <= 0)
    }),
    seeded(),
  )
})
