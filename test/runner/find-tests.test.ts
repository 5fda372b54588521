import assert from 'node:assert/strict'
import { globSync, readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { test } from 'node:test'
import { findTests, hasProperties } from './find-tests.ts'
import { kindOf, needsEngines } from './kinds.ts'

function testsIn(...paths: readonly string[]): readonly string[] {
  const found = findTests(paths)
  assert.ok(found.ok)
  return found.files
}

test('a path in source/ stands for its tests', () => {
  assert.deepEqual(testsIn(resolve('source/text/row.ts'), './source/swarm/logs/'), [
    'test/swarm/logs/find-error-line.test.ts',
    'test/swarm/logs/line.test.ts',
    'test/swarm/logs/merge-lines.test.ts',
    'test/text/row.test.ts',
  ])
})

test('without a path, every test file is found', () => {
  assert.deepEqual(testsIn(), globSync('{source,test}/**/*.test.*').toSorted())
})

test('every folder of source/ has fast tests', () => {
  const folders = readdirSync('source', { withFileTypes: true }).filter(entry => entry.isDirectory())
  for (const { name } of folders) assert.ok(testsIn(`source/${name}`).map(kindOf).includes('fast'), name)
})

test('a path without tests is told in one sentence', () => {
  const explain = (path: string): string => {
    const found = findTests([path])
    return found.ok ? '' : found.text
  }
  assert.equal(explain('source/nowhere'), 'There is no source/nowhere.')
  assert.match(explain('source/swarm/api'), /^source\/swarm\/api has no test of its own\. /)
})

test('every property takes the shared seed, in a file that test:properties runs', () => {
  const found = testsIn().filter(hasProperties)
  assert.ok(found.includes('test/engine/http/list-parser.test.ts'))
  assert.deepEqual(found.filter(needsEngines), [])
  const exclude = ['test/bench/**', 'test/runner/**', 'test/helpers/properties.ts']
  for (const file of globSync('test/**/*.{ts,tsx}', { exclude })) {
    const code = readFileSync(file, 'utf8')
    const count = (pattern: RegExp): number => code.match(pattern)?.length ?? 0
    const properties = count(/\bfc\s*\.(?:assert|check|sample)\(/g)
    assert.equal(count(/\bseeded(?:Count)?\(/g), properties, `${file} needs seeded() once for each property`)
    assert.equal(count(/\bawait fc\s*\./g), properties, `${file} must await each property, or a failure gets lost`)
    const ownChance = /env\.\w*(?:SEED|RUNS)\b|\bnumRuns\b|Math\.random\(|seeded\(\w*\),\s+seed: \d/g
    assert.equal(count(ownChance), 0, `${file} must take its seed and its runs from helpers/properties.ts`)
    const isRandom = properties > 0 || (file.includes('.test.') && count(/\b(?:seedRandom|monkey)\(/g) > 0)
    assert.ok(!isRandom || found.includes(file), `${file} must be a test file that imports helpers/properties.ts`)
  }
})
