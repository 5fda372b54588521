import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type FailedTest, formatCommand, formatFailure, listFailures, toFailedTest } from './format-failures.ts'

const FILE = 'test/app/keys.test.ts'

function failed(
  testId: number,
  parentId: number,
  name: string,
  failureType: string,
  { type = 'test', cause }: { readonly type?: string; readonly cause?: Error } = {},
): FailedTest {
  const error = Object.assign(new Error(`${name} has failed`, { cause }), { failureType })
  return toFailedTest({ name, testId, parentId, details: { type, error } })
}

const formatFailures = (file: string, tests: readonly FailedTest[]) =>
  listFailures(file, tests).map(formatFailure).join('')

const file = failed(1, 0, FILE, 'subtestsFailed', { type: 'suite' })

test('a failure names its suites, its reason, and the command that repeats it', () => {
  const cause = new Error('no such key')
  const suite = failed(2, 1, 'keys', 'subtestsFailed', { type: 'suite' })
  const text = formatFailures(FILE, [failed(3, 2, "it's bound", 'testCodeFailure', { cause }), suite, file])
  const lines = text.split('\n')
  assert.equal(lines[0], `✖ ${FILE} › keys › it's bound`)
  assert.equal(lines[1], '  Error: no such key')
  assert.match(lines[2] ?? '', /^ {6}at .*format-failures\.test\.ts:\d+/)
  assert.equal(lines.at(-3), `  Repeat it: ${formatCommand([FILE])} --name='keys it'\\''s bound'`)
})

test('a part of a test is repeated with the whole test', () => {
  const whole = failed(2, 1, 'a story', 'subtestsFailed')
  const text = formatFailures(FILE, [failed(3, 2, 'its end', 'testCodeFailure'), whole, file])
  assert.match(text, /^✖ \S+ › a story › its end\n/)
  assert.match(text, / --name='a story'\n/)
})

test('tests that a failed hook cancelled are left out, and told where nothing else has failed', () => {
  const cancelled = failed(3, 2, 'a test', 'cancelledByParent')
  const hook = failed(2, 1, 'a suite', 'hookFailed', { type: 'suite' })
  assert.equal(formatFailures(FILE, [cancelled, hook, file]).match(/^✖.*$/gm)?.join(), `✖ ${FILE} › a suite`)
  const parent = failed(2, 1, 'a suite', 'subtestsFailed', { type: 'suite' })
  assert.equal(formatFailures(FILE, [cancelled, parent, file]).match(/^✖.*$/gm)?.join(), `✖ ${FILE} › a suite › a test`)
})

test('the command repeats the seed and the number of runs, if they are set', () => {
  assert.equal(formatCommand([FILE], {}), `npm test -- ${FILE}`)
  assert.equal(formatCommand([FILE], { SEED: '7', RUNS: '' }), `SEED=7 npm test -- ${FILE}`)
  assert.equal(formatCommand([FILE], { SEED: '7', RUNS: '900' }), `SEED=7 RUNS=900 npm test -- ${FILE}`)
})
