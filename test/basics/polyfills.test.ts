import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { runInNewContext } from 'node:vm'
import { transformSync } from 'rolldown/utils'
import packageJson from '../../package.json' with { type: 'json' }

const readScript = file => transformSync(file, readFileSync(file, 'utf8')).code.replace(/^export /gm, '')
const SOURCE = readScript('source/basics/polyfills.ts') + readScript('source/basics/exact-json.ts')
const REMOVE_BUILT_INS = 'delete Map.groupBy; delete Object.groupBy; delete Promise.withResolvers; delete JSON.rawJSON;'

const JSON_TEXT = String.raw`{"a":18446744073709551615,"한\"":[-9007199254740993,"\\",9007199254740991],
  "text":"x\" 18446744073709551615 ","fraction":0.12345678901234567890,"power":12345678901234567e-3}`

for (const expression of [
  'Map.groupBy(new Set([1, 2, 3, 4]), (item, index) => index === 0 ? null : item % 2)',
  'Object.entries(Object.groupBy(["__proto__", "a", "a"], name => name))',
  'Object.groupBy([], String).constructor',
  '{ const { promise, resolve } = Promise.withResolvers(); resolve(1); promise }',
  '{ const { promise, reject } = Promise.withResolvers(); reject(1); promise.catch(String) }',
  'parseExactJson(JSON_TEXT)',
  'JSON.stringify(parseExactJson(JSON_TEXT), null, 2)',
  'JSON.stringify(undefined)',
  '["1", "2"].map(JSON.parse)',
]) {
  test(`the polyfills and the built-in functions agree on ${expression}`, async () => {
    const evaluate = async start =>
      structuredClone(await runInNewContext(`${start}${SOURCE};${expression}`, { JSON_TEXT }))
    assert.deepEqual(await evaluate(REMOVE_BUILT_INS), await evaluate(''))
  })
}

test('the source is checked against the types of the oldest supported Node', () => {
  assert.equal(`>=${packageJson.devDependencies['@types/node'].replace(/\.\d+$/, '')}`, packageJson.engines.node)
})
