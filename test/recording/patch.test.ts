import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { applyPatch, diffJson, type Json, type Patch } from '../../source/recording/patch.ts'
import { seeded } from '../helpers/properties.ts'

const CASES: readonly (readonly [before: Json, after: Json, patch: Patch | null])[] = [
  [1, 1, null],
  [1, 2, { is: 2 }],
  [null, {}, { is: {} }],
  [{ a: 1 }, { a: 1 }, null],
  [{ a: 1 }, [1], { is: [1] }],
  [[1, { a: 2 }], [1, { a: 2 }], null],
  [[1, 2], [1, 2, 3], { is: [1, 2, 3] }],
  [
    { a: 1, b: 2 },
    { a: 1, c: 3 },
    { set: { c: { is: 3 } }, gone: ['b'] },
  ],
  [
    { a: { b: { c: 1, d: 2 } } },
    { a: { b: { c: 3, d: 2 } } },
    { set: { a: { set: { b: { set: { c: { is: 3 } } } } } } },
  ],
  [{ is: 1 }, { is: 2, set: 3 }, { set: { is: { is: 2 }, set: { is: 3 } } }],
  [{ toString: 1 }, {}, { gone: ['toString'] }],
  [{}, { constructor: 1 }, { set: { constructor: { is: 1 } } }],
]

test('a patch contains only what differs', () => {
  for (const [before, after, patch] of CASES) {
    assert.deepEqual(diffJson(before, after), patch)
    if (patch !== null) assert.deepEqual(applyPatch(before, patch), after)
  }
})

test('an undefined field counts as missing', () => {
  assert.equal(diffJson({ a: 1, b: undefined }, { a: 1 }), null)
  assert.deepEqual(diffJson({ a: 1 }, { a: undefined }), { gone: ['a'] })
})

test('unchanged parts stay the same objects, and nothing is changed in place', () => {
  const before = { nodes: { m1: { state: 'ready' }, w1: { state: 'ready' } }, services: { web: { replicas: 1 } } }
  const original = structuredClone(before)
  const after = applyPatch(before, { set: { nodes: { set: { w1: { set: { state: { is: 'down' } } } } } } })
  assert.equal(after.nodes.w1.state, 'down')
  assert.equal(after.nodes.m1, before.nodes.m1)
  assert.equal(after.services, before.services)
  assert.deepEqual(before, original)
  assert.equal(applyPatch(before, { set: { nodes: {} } }), before)
  assert.equal(applyPatch(before, {}), before)
})

test('a field can have any name', () => {
  const before = JSON.parse('{"__proto__": {"a": 1}, "constructor": 2}')
  const after = JSON.parse('{"__proto__": {"a": 3, "__proto__": 4}, "hasOwnProperty": 5}')
  const patch = diffJson(before, after)
  assert.ok(patch !== null)
  const applied = applyPatch(before, JSON.parse(JSON.stringify(patch)))
  assert.equal(JSON.stringify(applied), JSON.stringify(after))
  assert.equal(Object.getPrototypeOf(applied), Object.prototype)
  assert.equal(({} as { a?: unknown }).a, undefined)
})

const key = fc.oneof(
  fc.constantFrom('a', 'b', 'c', 'is', 'set', 'gone', '__proto__', 'constructor', 'toString', '1', ''),
  fc.string(),
)

/** Values as they are read from a file: without -0, and with `__proto__` as a normal name. */
const json = fc
  .letrec(tie => ({
    value: fc.oneof(
      { maxDepth: 4, withCrossShrink: true },
      fc.constantFrom(null, true, false, 0, 1, 'x'),
      fc.double({ noNaN: true, noDefaultInfinity: true }),
      fc.string(),
      fc.array(tie('value'), { maxLength: 4 }),
      fc.array(fc.tuple(key, tie('value')), { maxLength: 5 }).map(fields => Object.fromEntries(fields)),
    ),
  }))
  .value.map(value => JSON.parse(JSON.stringify(value)) as Json)

test('the patch between two values turns the first into the second, also after it was written to a file', async () => {
  await fc.assert(
    fc.property(json, json, (before, after) => {
      const original = JSON.stringify(before)
      const patch = diffJson(before, after)
      if (patch === null) return assert.deepEqual(before, after)
      assert.deepEqual(applyPatch(before, JSON.parse(JSON.stringify(patch)) as Patch), after)
      assert.equal(JSON.stringify(before), original)
    }),
    seeded(3000),
  )
})

test('a valid patch can be applied to any value', async () => {
  await fc.assert(
    fc.property(json, json, (value, patch) => void applyPatch(value, asPatch(patch))),
    seeded(1000),
  )
})

/** Converts any JSON value to a valid patch. */
function asPatch(json: Json): Patch {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return { is: json }
  const set = Object.entries(json).map(([key, value]) => [key, asPatch(value)] as const)
  return { set: Object.fromEntries(set), gone: Object.keys(json).filter(key => key.length % 2 === 0) }
}
