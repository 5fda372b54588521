import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { parseExactJson } from '../../../source/basics/exact-json.ts'
import { runToEnd } from '../../../source/basics/steps.ts'
import { ListParser } from '../../../source/engine/http/list-parser.ts'
import { seeded } from '../../helpers/properties.ts'
import { damagedBytes } from '../../helpers/texts/damaged-input.ts'
import { anyCharacter } from '../../helpers/texts/hostile-text.ts'

type Item = { readonly ID: string; readonly [field: string]: unknown }

const a: Item = { ID: 'a', State: 'running' }
const b: Item = { ID: 'b', State: 'running' }
const c: Item = { ID: 'c', State: 'pending' }

/** Go's encoder ends an answer with a line break. */
const answer = (items: readonly object[]) => `${JSON.stringify(items)}\n`

const parseAll = (list: ListParser<Item>, text: string): readonly Item[] | null =>
  runToEnd(list.parse(Buffer.from(text)))

test('an unchanged object is reused', () => {
  const list = new ListParser<Item>()
  const before = parseAll(list, answer([a, b]))

  const after = parseAll(list, answer([a, { ...b, State: 'failed' }, c]))

  assert.deepEqual(after, [a, { ...b, State: 'failed' }, c])
  assert.equal(after?.[0], before?.[0])
})

test('an object is reused at another index, and after an answer that is not a list', () => {
  const list = new ListParser<Item>()
  const before = parseAll(list, answer([a, b, c]))

  assert.equal(parseAll(list, '{"message":"no leader"}'), null)
  const after = parseAll(list, answer([c, a]))

  assert.deepEqual(after, [c, a])
  assert.equal(after?.[0], before?.[2])
  assert.equal(after?.[1], before?.[0])
})

test('an object that only begins like the last one is parsed again', () => {
  const list = new ListParser<Item>()
  parseAll(list, answer([{ ID: 'a', Slot: 1 }]))
  assert.deepEqual(parseAll(list, '[{"ID":"a","Slot":12}]'), [{ ID: 'a', Slot: 12 }])
})

const INVALID = ['', '[', '[{"ID":"a"}', '[{"ID":"a"},]', '[{"ID":"a"}]x', '[,]', '[1]', '[{"ID":1}]', '[{}]', 'null']

for (const text of INVALID) {
  test(`${JSON.stringify(text)} is not a list of objects with an ID`, () => {
    assert.equal(parseAll(new ListParser(), text), null)
  })
}

test('an empty list is accepted', () => assert.deepEqual(parseAll(new ListParser(), '[]\n'), []))

test('every list is parsed as it is in one piece, whatever was parsed before', async () => {
  const items = fc.uniqueArray(
    fc.record({ ID: fc.string({ unit: anyCharacter, maxLength: 3 }), Spec: fc.jsonValue({ maxDepth: 2 }) }),
    { selector: ({ ID }) => ID, maxLength: 8 },
  )
  await fc.assert(
    fc.property(fc.array(items, { maxLength: 5 }), readings => {
      const list = new ListParser<Item>()
      for (const reading of readings) assert.deepEqual(parseAll(list, answer(reading)), parseExactJson(answer(reading)))
    }),
    seeded(),
  )
})

test('a text that is changed or cut anywhere is never parsed as the last one', async () => {
  const whole = answer([a, { ID: 'b', Labels: { 'a"}]': '\\"', é: '数' } }, c])
  const place = fc.nat({ max: whole.trimEnd().length - 1 })
  await fc.assert(
    fc.property(place, fc.constantFrom(...'{}[],:"\\ x0'), (at, character) => {
      const list = new ListParser<Item>()
      parseAll(list, whole)
      const changed = whole.slice(0, at) + character + whole.slice(at + 1)
      const found = parseAll(list, changed)
      if (found !== null) assert.deepEqual(found, JSON.parse(changed))
      assert.equal(parseAll(list, whole.slice(0, at)), null)
    }),
    seeded(),
  )
})

test('a damaged list is refused or parsed as JSON, and does not affect the next list', async () => {
  const items = [a, { ID: 'b', Version: { Index: 12 }, Networks: [a, c], Labels: { 'a"}]': '\\"数' } }, c]
  const property = fc.property(damagedBytes([answer(items)]), fc.boolean(), (bytes, isPart) => {
    const list = new ListParser<Item>()
    parseAll(list, answer(items))
    const found = runToEnd(list.parse(bytes, isPart))
    if (found !== null) assert.deepEqual(found, parseExactJson(bytes.toString().trimEnd()))
    assert.deepEqual(parseAll(list, answer(items)), items)
  })
  await fc.assert(property, seeded(200))
})
