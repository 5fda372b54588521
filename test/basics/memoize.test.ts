import assert from 'node:assert/strict'
import { test } from 'node:test'
import v8 from 'node:v8'
import vm from 'node:vm'
import { memoizeByTime, memoizeLast, memoizeText } from '../../source/basics/memoize.ts'

test('computes the result again only if an argument has changed', () => {
  let count = 0
  const describe = memoizeLast((_: object, other: object, number: number) => [other, number, ++count].length && count)
  const [one, other] = [{}, {}]
  assert.equal(describe(one, other, 1), 1)
  assert.equal(describe(one, other, 1), 1)
  assert.equal(describe(one, {}, 1), 2)
  assert.equal(describe(one, other, 2), 3)
})

test('does not keep the other arguments in memory', async () => {
  v8.setFlagsFromString('--expose-gc')
  const collect = vm.runInNewContext('gc') as () => void
  const measure = memoizeLast((_: object, reading: { readonly size: number }) => reading.size)
  const service = {}
  const reading = new WeakRef({ size: 7 })
  assert.equal(measure(service, reading.deref() ?? { size: 0 }), 7)
  // After `deref`, the object stays in memory until the end of the current event loop task.
  await new Promise(resolve => setImmediate(resolve))
  collect()
  assert.equal(reading.deref(), undefined)
})

test('a result by time stays until the clock crosses a compared time, in either direction', () => {
  let count = 0
  const passedAt = memoizeByTime(isBefore => [[20, 30, 10].filter(at => !isBefore(at)).length, ++count])
  const cases = [
    // now, passed times, computations
    [0, 0, 1],
    [9, 0, 1],
    [10, 1, 2],
    [19, 1, 2],
    [10, 1, 2],
    [99, 3, 3],
    [30, 3, 3],
    [29, 2, 4],
  ]
  for (const [now, ...expected] of cases) assert.deepEqual(passedAt(now), expected, `at ${now}`)
})

test('a result by text stays until many other texts have filled the cache', () => {
  const wrap = memoizeText(text => ({ text }))
  const first = wrap('web')
  assert.deepEqual(wrap('db'), { text: 'db' })
  assert.equal(wrap('web'), first)
  for (let number = 0; number < 1000; number += 1) wrap(String(number))
  assert.notEqual(wrap('web'), first)
  assert.deepEqual(wrap('web'), first)
})
