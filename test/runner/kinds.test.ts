import assert from 'node:assert/strict'
import { globSync } from 'node:fs'
import { test } from 'node:test'
import { isAt, kindOf, needsEngines, PLACES } from './kinds.ts'
import { schedulePhases } from './schedule-batches.ts'

const FILES = globSync('test/**/*.test.{ts,tsx}').toSorted()
const LAB = 'test/real-engines/main-job.test.ts'

for (const [name, kind] of [
  ['stored/stored', 'fast'],
  ['end-to-end/program/package', 'fast'],
  ['end-to-end/program/package-size', 'steady'],
  ['end-to-end/walkthroughs/by-keys/new', 'steady'],
  ['end-to-end/walkthroughs/new', 'extra'],
  ['real-engines/new', 'extra'],
  ['real-engines-old/new', 'fast'],
]) {
  test(`${name} is ${kind}`, () => assert.equal(kindOf(`test/${name}.test.ts`), kind))
}

test('every listed place has tests', () => {
  const places = Object.values(PLACES).flat()
  assert.deepEqual(
    places.filter(place => !FILES.some(file => isAt(place, file))),
    [],
  )
})

test('.ci/run has one file on real engines', () => {
  assert.deepEqual(
    FILES.filter(file => needsEngines(file) && kindOf(file) !== 'extra'),
    [LAB],
  )
})

for (const processors of [1, 2, 3, 16]) {
  test(`on ${processors} processors every file is in one phase, and real engines run beside no other tests`, () => {
    const phases = schedulePhases(FILES, processors).map(({ batches }) => [...new Set(batches.flat())])
    assert.deepEqual(phases.flat().toSorted(), FILES)
    for (const files of phases) assert.equal(files.some(needsEngines), files.every(needsEngines))
    assert.deepEqual(
      phases.find(files => files.includes(LAB)),
      [LAB],
    )
  })
}
