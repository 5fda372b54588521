import assert from 'node:assert/strict'
import { globSync, readdirSync } from 'node:fs'
import { test } from 'node:test'
import { findTests, type Tests } from './find-tests.ts'

function testsIn(paths: readonly string[], isFast: boolean): Tests {
  const found = findTests(paths, isFast)
  assert.ok(found.ok)
  return found.tests
}

test('a path in source/ stands for its tests', () => {
  const { fast } = testsIn(['source/dashboard/components/text/row.ts', 'source/swarm/logs/'], false)
  assert.deepEqual(fast, [
    'test/dashboard/components/text/row.test.ts',
    'test/swarm/logs/line.test.ts',
    'test/swarm/logs/merge-lines.test.ts',
  ])
})

test('fast tests are all but those of the built program and of real engines', () => {
  const all = testsIn([], false)
  const { fast, program, engines } = testsIn([], true)
  assert.deepEqual([fast, program, engines], [all.fast, [], []])
  const others = [...all.program, ...all.engines]
  assert.ok(others.includes('test/lab/lab.test.ts') && others.includes('test/terminal/status.test.ts'))
  assert.equal(others.length + fast.length, globSync('test/**/*.test.{ts,tsx}').length)
})

test('every folder of source/ has fast tests', () => {
  const folders = readdirSync('source', { withFileTypes: true }).filter(entry => entry.isDirectory())
  for (const { name } of folders) assert.ok(findTests([`source/${name}`], true).ok, name)
})

test('a path without tests is told in one sentence', () => {
  const explain = (path: string, isFast: boolean): string => {
    const found = findTests([path], isFast)
    return found.ok ? '' : found.text
  }
  assert.equal(explain('source/nowhere', false), 'There is no source/nowhere.')
  assert.equal(explain('test/media', true), 'test/media has no fast tests. Run its tests with: npm test -- test/media')
  assert.match(explain('source/swarm/api', false), /^source\/swarm\/api has no test of its own\. /)
})
